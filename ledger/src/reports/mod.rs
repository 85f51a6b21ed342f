//! Figures and queries for dashboards, lists and the fraud review. No decision of the ledger depends on them.

mod count_sales;
mod instruments;
mod order_money;
mod orders;
mod takings;

pub use order_money::OrderMoney;
pub use orders::OrdersOfEvent;
pub use takings::{Sold, Takings};
