//! Requests and answers: events correct.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::events::Amount;

/// Fields that are absent stay as they are.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SectionCorrection {
    /// The section's name, which stays.
    pub name: String,
    /// Price of one seat, in minor units.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<u64>,
    /// Prices of the ticket types after the first one.
    #[schema(max_items = 7, value_type = Option<Vec<Amount>>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_prices: Option<Vec<u64>>,
    /// Number of places in a standing section. Tickets stay valid if there were more.
    #[schema(minimum = 1, maximum = 1000000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub capacity: Option<u32>,
    /// Ids of all seats that are not for sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocked: Option<Vec<String>>,
}
