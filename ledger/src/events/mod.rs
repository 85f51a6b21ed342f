//! The events that a shard knows: their plans and tours, and the schedule of the waiting rooms that it keeps.

mod area;
mod area_queries;
mod correct;
mod install;
mod members;
mod pauses;
mod plan;
mod remove;
mod stock;
mod tour;
mod validate;
mod waiting_room;

pub(crate) use area::share_of;
pub use area::{Area, AreaKind, Audience, CapacityPool};
pub use plan::{
    AfterSale, BankTransferTerms, DrawRules, EventPlan, EventRules, Grid, Law, Layout, QueueRules, ReturnTerms, Sale,
    SectionPlan,
};
pub(crate) use tour::Tours;
pub use tour::{ALL_PERCENT, Ballot, NEVER, Phase, Tour};
pub(crate) use validate::valid_sections;

use crate::ids::Timestamp;

#[derive(Clone, Debug)]
pub struct EventState {
    pub plan: EventPlan,
    /// The time at which the event's waiting room next has work to do, such as admitting more buyers. The same time is
    /// stored in the shard's index of deadlines.
    pub(crate) waiting_room_due: Option<Timestamp>,
}
