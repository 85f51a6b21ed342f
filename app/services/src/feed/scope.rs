//! The part of the feed that a reader gets: an event, a house, or everything.

use api_types::problem::Problem;
use catalogue::feed::{Fact, FeedLine};
use ledger::EventId;
use people::HouseId;

use crate::Context;
use crate::auth::{Caller, ChosenHouse, Role, Task};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    Event(EventId),
    House(HouseId),
    All,
}

impl Scope {
    /// The scope of a request. Without an event it is the event of the caller's key, or the caller's house. Operators and read-only
    /// keys get all houses unless they choose one.
    ///
    /// # Errors
    /// The event does not exist, or the caller lacks the right `orders` for it or for the house.
    pub(super) async fn of_request(
        context: &Context,
        caller: &Caller,
        chosen: ChosenHouse,
        event: Option<EventId>,
    ) -> Result<Self, Problem> {
        if let Some(event) = event.or(caller.event) {
            let record = context.event_to_change(event).await?;
            context.require(caller, Task::Orders, &record)?;
            return Ok(Self::Event(event));
        }
        match (caller.role, chosen.0) {
            (Role::Operator | Role::ReadOnly, None) => Ok(Self::All),
            _ => {
                let house = context.rights(caller).house(chosen, Task::Orders)?;
                Ok(Self::House(house))
            }
        }
    }

    /// Call it within [`read`](super::read()), which first brings the local catalogue up to date. The changes of a deleted event
    /// belong to no house.
    pub fn contains(&self, context: &Context, line: &FeedLine) -> bool {
        let (event, organizer) = match &line.fact {
            Fact::Change(change) => (change.event(), None),
            Fact::Audit(audit) => match &audit.event {
                Some(fact) => (fact.event, Some(fact.organizer)),
                None => return false,
            },
        };
        match self {
            Self::Event(only) => *only == event,
            Self::House(house) => {
                let known = || Some(context.backend.event(event)?.organizer);
                organizer.or_else(known) == Some(house.0)
            }
            Self::All => true,
        }
    }
}
