//! The sold part of a date or of a festival's day, for the home page and the live dashboard.

use serde::{Deserialize, Serialize};

use crate::schema::ToSchema;

/// The tickets of a date, or those that admit on a day of a festival.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Gauge {
    /// The name of the day; null for a date.
    pub day: Option<String>,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub sold: u64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub held: u64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub available: u64,
    /// It does not change with sales.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub capacity: u64,
}

impl Gauge {
    /// The sold part, rounded down, so that only a full gauge has 100.
    pub fn percent(&self) -> u64 {
        (self.sold.saturating_mul(100) / self.capacity.max(1)).min(100)
    }

    /// Whether a page names it as the day that will sell out.
    pub fn is_nearly_full(&self) -> bool {
        self.percent() >= 80
    }

    /// The first of the gauges with the largest sold part.
    pub fn fullest<'a>(gauges: impl IntoIterator<Item = &'a Self>) -> Option<&'a Self> {
        let part = |it: &Self| u128::from(it.sold) * 1_000_000 / u128::from(it.capacity.max(1));
        gauges.into_iter().min_by_key(|it| std::cmp::Reverse(part(it)))
    }
}
