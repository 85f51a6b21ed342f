//! The season at a glance: an organizer's events by production, with tickets and revenue.

use serde::{Deserialize, Serialize};

use crate::events::CountsView;
use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct SeasonQuery {
    /// `next` of the previous page.
    #[param(format = "uuid")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    /// Dates on a page; 100 by default.
    #[param(minimum = 1, maximum = 500, value_type = Option<u16>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<usize>,
    /// Words in the name or the venue.
    #[param(max_length = 100)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub search: Option<String>,
    /// Events that are not over, those that are, or both. Without any filter, archived events are left out.
    #[param(pattern = "^(upcoming|past|all)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub period: Option<String>,
    /// Only events that begin on this day or later, at their venue. Events without a date count from their creation.
    #[param(format = "date")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first_day: Option<String>,
    /// Only events that begin on this day or earlier.
    #[param(format = "date")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_day: Option<String>,
    /// Only events with this `sale`, or those that are `unlisted` or `archived`.
    #[param(pattern = "^(scheduled|open|paused|sold_out|closed|cancelled|unlisted|archived)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SeasonView {
    /// By their first matching date; with the `period` `past`, the latest first. A production can continue on the next
    /// page.
    pub productions: Vec<SeasonProduction>,
    /// Of all matching events, on all pages.
    pub totals: SeasonTotals,
    /// The value of `after` for the next page; null on the last one.
    pub next: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SeasonProduction {
    pub production_id: String,
    /// The name of its first matching date.
    pub name: String,
    /// Of its matching dates, on all pages.
    pub totals: SeasonTotals,
    pub dates: Vec<SeasonDate>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SeasonDate {
    pub event_id: String,
    pub name: String,
    pub venue: String,
    /// When the event begins; null if it is not known.
    pub starts_at: Option<String>,
    /// Name of the venue's time zone; null if it is not known.
    pub time_zone: Option<String>,
    /// `scheduled`, `open`, `paused`, `closed`, `cancelled` or `sold_out`.
    pub sale: String,
    /// Absent for an archived event.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub live: Option<SeasonSale>,
    /// Of this date alone.
    pub totals: SeasonTotals,
}

/// The sale of an event that is not archived.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SeasonSale {
    /// When the sale opens.
    pub opens_at: String,
    /// Whether the event sells only in the phases of its tour.
    pub sells_in_phases: bool,
    pub unlisted: bool,
    pub counts: CountsView,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct SeasonTotals {
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub events: u64,
    /// Sold admissions, without extras and refunded tickets.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub tickets: u64,
    /// Events that are missing in `tickets`, because they were archived below cluster version 6.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub events_not_counted: u64,
    /// One entry for each currency, without the events whose money the caller may not see.
    pub revenue: Vec<SeasonRevenue>,
}

/// Payments less refunds, failed payments and chargebacks, as the journal has them.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SeasonRevenue {
    /// ISO 4217.
    pub currency: String,
    /// Minor units. Negative if banks have taken back money that was refunded already.
    pub amount: i64,
}
