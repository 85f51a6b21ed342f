//! The tour that a request of an organizer names, and the caller's right to it.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::events::parse_event_id;
use base::identity::Caller;
use catalogue::EventRecord;
use sale::events::tour::Members;

use crate::events::production::catch_up;

pub(crate) struct Tour {
    /// The night that the request names.
    pub(crate) night: Arc<EventRecord>,
    pub(crate) members: Members,
}

impl Tour {
    /// The tour with all acknowledged changes. A phase sells every night, so the caller needs the right for each.
    pub(crate) async fn authorized(
        context: &Context,
        caller: &Caller,
        task: Task,
        event_id: &str,
    ) -> Result<Self, Problem> {
        let event = parse_event_id(event_id)?;
        catch_up(context).await?;
        let night = context.event_to_change(event).await?;
        let members = Members::of(context, &night);
        let rights = context.rights(caller);
        for night in members.nights.iter().chain([&night]) {
            rights.require(task, night)?;
        }
        Ok(Self { night, members })
    }

    /// The phase with the number in a path.
    pub(super) fn phase(&self, number: &str) -> Result<&Arc<EventRecord>, Problem> {
        let mut phases = self.members.terms();
        let found = phases.find(|(_, phase)| number.parse() == Ok(phase.number));
        let found = found.map(|(record, _)| record);
        found.ok_or_else(|| Problem::new(Code::NOT_FOUND, "no such phase"))
    }
}
