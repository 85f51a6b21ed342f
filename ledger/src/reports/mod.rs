//! Figures and queries for dashboards, lists and the fraud review. No decision of the ledger depends on them.

mod count_sales;
mod instruments;
mod orders;
mod recent;
mod sources;
mod takings;
mod visits;

pub use sources::{OTHER_SOURCE, SourceVisits};
pub use takings::{Earned, Origin, Sold, Takings};
