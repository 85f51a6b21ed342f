//! The live figures of an event with days: by day, product and price tier.

use serde::{Deserialize, Serialize};

use crate::events::{AreaKind, Audience};
use crate::gauge::Gauge;
use crate::schema::ToSchema;

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct FestivalFigures {
    pub days: Vec<FestivalDay>,
    /// In the order of the sale's `categories`.
    pub tickets: Vec<ProductFigures>,
    /// In the order of the sale's `extras`.
    pub extras: Vec<ProductFigures>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct FestivalDay {
    pub starts_at: String,
    pub gauge: Gauge,
}

/// A category of seats, an area or an extra.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct ProductFigures {
    pub kind: AreaKind,
    pub audience: Audience,
    /// The days on which its tickets admit.
    pub days: Vec<String>,
    /// The begin of its online sale, if that is after the event's.
    pub opens_at: Option<String>,
    /// The most that it can sell if no other product sells anything; null without a limit.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub capacity: Option<u64>,
    /// The price of its valid tickets, in minor units. Absent without the right `revenue`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub revenue: Option<u64>,
    /// In the order of their sale, and then the removed ones that have tickets. Empty for a category of seats.
    pub tiers: Vec<TierFigures>,
    /// Valid tickets that were bought in each hour since midnight at the venue, the present one last.
    pub by_hour: Vec<u32>,
    /// Valid tickets that were bought in each of the last 60 minutes, the present one last.
    pub by_minute: Vec<u32>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TierFigures {
    /// Null for the only tier of a product.
    pub name: Option<String>,
    /// In minor units, including fees.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price: u64,
    pub state: TierState,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub sold: u64,
    /// The places that it can still sell, by its quantity and the shared capacities.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub available: u64,
    /// When its latest valid ticket was bought; null without any.
    pub last_sold_at: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum TierState {
    /// It follows another tier, or its product is not on sale yet.
    Upcoming,
    /// It is the current tier of its product.
    Current,
    SoldOut,
    /// Its time has passed, or it was removed.
    Ended,
}
