//! Short-lived cache of the dashboard's figures, by event and by tour.

use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::events::parse_event_id;
use base::identity::Caller;
use base::pools::{Calculations, SharedResults};
use bytes::Bytes;
use ledger::EventId;
use sale::events::tour::Members;
use serde::Serialize;

use super::{figures, tour};

/// Together with the pauses of those who ask, figures are less than a second old.
const LIFETIME_MS: u64 = 250;

/// A tour can have a hundred nights to read.
const TOUR_LIFETIME_MS: u64 = 1_000;

const EVENTS_MAX: usize = 256;

/// What depends on the caller's rights: whether the answer has amounts, whether it covers all nights, and its
/// `tour_id`.
type Visible = (bool, bool, String);

pub struct LiveSales {
    /// By event and by the sum of its and its phases' versions, so that a page shows a new rate or state right after
    /// saving it.
    answers: SharedResults<(EventId, u64, Visible), Bytes>,
    /// By tour, by the nights that the caller may see, and by the sum of the versions of all members.
    tours: SharedResults<(EventId, Vec<EventId>, u64, Visible), Bytes>,
}

impl Default for LiveSales {
    fn default() -> Self {
        Self {
            answers: SharedResults::new(LIFETIME_MS, EVENTS_MAX),
            tours: SharedResults::new(TOUR_LIFETIME_MS, EVENTS_MAX),
        }
    }
}

impl LiveSales {
    /// The [`LiveSale`](api_types::live::LiveSale) of an event as JSON, calculated once for all callers.
    pub async fn json(&self, context: &Context, caller: &Caller, event_id: &str) -> Result<Bytes, Problem> {
        let event = parse_event_id(event_id)?;
        let record = context.event_to_change(event).await?;
        let rights = context.rights(caller);
        rights.require(Task::Figures, &record)?;
        let has_amounts = rights.may(Task::Revenue, &record);
        let members = Members::of(context, &record);
        let has_all_nights = (members.nights.iter()).all(|it| rights.may(Task::Figures, it));
        let of_phases: u64 = members.phases.iter().map(|it| it.plan.version).sum();
        let tour_id = members.id_for(&rights, &record);
        let visible = (has_amounts, has_all_nights, tour_id.clone());
        let key = (event, record.plan.version + of_phases, visible);
        let calculations = Calculations::new(&context.pools.figures, context.tenant);
        let (context, now) = (context.clone(), context.backend.now());
        let calculate = move || {
            render(&figures::read(
                &context,
                &record,
                &members,
                has_all_nights,
                has_amounts,
                tour_id,
            )?)
        };
        self.answers.get(key, now, &calculations, None, calculate).await
    }

    /// The [`LiveTour`](api_types::tour_live::LiveTour) of an event as JSON, calculated once for all callers with the
    /// same nights.
    pub async fn tour_json(&self, context: &Context, caller: &Caller, event_id: &str) -> Result<Bytes, Problem> {
        let record = context.event_to_change(parse_event_id(event_id)?).await?;
        let rights = context.rights(caller);
        rights.require(Task::Figures, &record)?;
        let has_amounts = rights.may(Task::Revenue, &record);
        let mut members = Members::of(context, &record);
        let all = members.nights.iter().chain(&members.phases);
        let (versions, count) = (all.map(|it| it.plan.version).sum(), members.nights.len());
        members.nights.retain(|it| rights.may(Task::Figures, it));
        let has_all_nights = members.nights.len() == count;
        let nights = members.nights.iter().map(|it| it.plan.event);
        let tour_id = members.id_for(&rights, &record);
        let visible = (has_amounts, has_all_nights, tour_id.clone());
        let key = (members.tour, nights.collect(), versions, visible);
        let calculations = Calculations::new(&context.pools.figures, context.tenant);
        let (context, now) = (context.live(), context.backend.now());
        let calculate = move || {
            render(&tour::read(
                &context,
                &record,
                &members,
                has_all_nights,
                has_amounts,
                tour_id,
            )?)
        };
        self.tours.get(key, now, &calculations, None, calculate).await
    }
}

fn render(figures: &impl Serialize) -> Result<Bytes, Problem> {
    let bytes = serde_json::to_vec(figures).map(Bytes::from);
    bytes.map_err(|_| Problem::new(Code::INTERNAL, "the answer could not be rendered"))
}
