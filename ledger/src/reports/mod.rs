//! Figures and queries for dashboards, lists and the fraud review. No decision of the ledger depends on them.

mod count_sales;
mod instruments;
mod orders;
mod takings;

pub use takings::{Sold, Takings};
