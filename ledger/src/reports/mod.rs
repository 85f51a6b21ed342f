//! Figures and queries for dashboards, lists and the fraud review. No decision of the ledger depends on them.

mod count_sales;
mod instruments;
mod orders;
mod takings;
mod visits;

pub use takings::{Sold, Takings};
pub use visits::{OTHER_SOURCE, SourceVisits};
