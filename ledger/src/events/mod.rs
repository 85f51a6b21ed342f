//! The events that a shard knows: their plans, and the schedule of the waiting rooms that it keeps.

mod correct;
mod install;
mod plan;
mod remove;
mod validate;
mod waiting_room;

pub use plan::{
    AfterSale, DrawRules, EventPlan, EventRules, Grid, Law, Layout, QueueRules, ReturnTerms, Sale,
    SectionPlan,
};
pub(crate) use validate::valid_sections;

use crate::ids::Timestamp;

#[derive(Clone, Debug)]
pub struct EventState {
    pub plan: EventPlan,
    /// When the waiting room's next step is due; also in the due index.
    pub(crate) waiting_room_due: Option<Timestamp>,
}
