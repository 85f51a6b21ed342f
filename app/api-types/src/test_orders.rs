//! Orders that were paid with test money, and become void when the shop goes live.

use serde::{Deserialize, Serialize};

use crate::orders::Price;
use crate::schema::ToSchema;

pub const TEST_ORDERS_LISTED_MAX: usize = 200;

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TestOrderList {
    /// The newest 200.
    pub orders: Vec<TestOrderView>,
    /// Number of all test orders with valid tickets, also those that are not listed.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub total: u64,
    /// The newest 200 orders of houses in test mode that were paid online and are not marked as tests: with live keys,
    /// or with any keys before cluster version 8. They stay valid. Those of archived events are left out.
    pub unmarked: Vec<TestOrderView>,
    /// Number of all such orders with valid tickets.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub unmarked_total: u64,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TestOrderView {
    pub order_id: String,
    pub event_id: String,
    pub event_name: String,
    /// The buyer's email address. Null if it is not known.
    pub email: Option<String>,
    /// Number of valid tickets.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub tickets: u64,
    /// Includes what credit has paid.
    pub price: Price,
}
