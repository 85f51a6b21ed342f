//! The back office's home page: alerts, the sales of the last days, and the caller's events with their progress.

use serde::{Deserialize, Serialize};

use crate::gauge::Gauge;
use crate::live::AttentionKind;
use crate::schema::{IntoParams, ToSchema};
use crate::season::{SeasonRevenue, SeasonTotals};

/// The length of every series of days. The last day is today.
pub const DAYS: usize = 30;

pub const ROWS_PER_PAGE: usize = 25;

/// The parameters limit the list of events. Alerts and sales by day are always those of all events.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct HomeQuery {
    /// `next` of the previous page.
    #[param(format = "uuid")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    /// Words in the name or the venue.
    #[param(max_length = 100)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub search: Option<String>,
    /// Events that are not over, those that are, or both. The default is `upcoming`, and `all` with any other filter.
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
    /// Only the dates of this production, each in a row of its own.
    #[param(format = "uuid")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub production: Option<String>,
}

impl HomeQuery {
    /// Whether a parameter other than `period` and `after` limits the list.
    pub fn is_filtered(&self) -> bool {
        let (first, last) = (&self.first_day, &self.last_day);
        let filters = [&self.search, first, last, &self.state, &self.production];
        filters.into_iter().any(Option::is_some)
    }

    /// The value of `period`, or its default.
    pub fn period(&self) -> &str {
        match &self.period {
            Some(period) => period,
            None if self.is_filtered() => "all",
            None => "upcoming",
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct HomeView {
    /// When the figures were read.
    pub at: String,
    /// The zone in which days begin: that of most of the caller's events. Null for UTC.
    pub time_zone: Option<String>,
    /// All events of the caller, whatever the filter.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub events: u64,
    /// The most urgent first, and at most 100.
    pub alerts: Vec<HomeAlert>,
    /// Null if no payment on the house's bank account needs a clerk, or if the caller may not see the account.
    pub bank: Option<BankAlert>,
    /// The decisions that are open after a restore. 0 for callers who are no admins of the shop.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub restore_decisions: u64,
    /// The number of problems that `GET /api/v1/organizer/problems` lists. 0 for callers who are no admins of the shop.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(default)]
    pub shop_problems: u64,
    /// Valid tickets by day of purchase, without extras.
    pub tickets: DailySales,
    /// Revenue by day of purchase for each currency that has any, without the events whose money the caller may not
    /// see. A refund or a chargeback lowers the day of its order.
    pub revenue: Vec<DailySales>,
    /// Archived events that may have had sales on these days. Their sales are not included.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub archived_with_sales: u64,
    /// The number of rows that the filter has with the `period` `upcoming`.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub upcoming: u64,
    /// The number of rows that the filter has with the `period` `past`.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub past: u64,
    /// Up to 25. Live sales come first, and then the others by date; with the `period` `past`, the latest first.
    pub rows: Vec<HomeRow>,
    /// Of all matching events, on all pages.
    pub totals: SeasonTotals,
    /// The value of `after` for the next page; null on the last one.
    pub next: Option<String>,
}

/// Tickets, or revenue in minor units, on each of the last 30 days.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct DailySales {
    /// ISO 4217; null for tickets.
    pub currency: Option<String>,
    /// Today last.
    pub days: Vec<i64>,
    /// The part of each day that was sold in sale phases.
    pub in_phases: Vec<i64>,
    /// The sum of the 30 days before. Null unless sales are known for all 60 days.
    pub before: Option<i64>,
    /// Up to two days on which one event or phase stands out, the highest first.
    pub peaks: Vec<SalesPeak>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SalesPeak {
    /// The index in `days`.
    #[schema(minimum = 0, maximum = 29)]
    pub day: u8,
    /// The name of the event.
    pub name: String,
    /// The name of its sale phase; null for its own sale.
    pub phase: Option<String>,
}

/// An alert of `GET /api/v1/events/{id}/live` that the caller's role can resolve.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct HomeAlert {
    /// As in `AttentionView`.
    #[schema(value_type = String)]
    pub kind: AttentionKind,
    /// As in `AttentionView`.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub count: u64,
    /// One of the orders; null if it is not about orders.
    pub order_id: Option<String>,
    /// For `large_group` in the waiting room of a sale phase.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phase_id: Option<String>,
    /// Null for `not_ready`.
    pub event: Option<AlertEvent>,
    /// The sum of failed or waiting refunds; null for other kinds, and if the caller may not see the event's money.
    pub amount: Option<SeasonRevenue>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AlertEvent {
    pub event_id: String,
    pub name: String,
    /// When the event begins; null if it is not known.
    pub starts_at: Option<String>,
    pub time_zone: Option<String>,
}

/// The entries of bank statements that need a clerk.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct BankAlert {
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub count: u64,
    /// The incoming money among them that belongs to no order, for each currency.
    pub unmatched: Vec<SeasonRevenue>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum HomeRowKind {
    /// One event.
    Date,
    /// Several dates of a production.
    Dates,
    /// Several nights of a tour.
    Tour,
    /// One event with days.
    Festival,
}

/// The matching dates of a production or a tour.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct HomeRow {
    pub kind: HomeRowKind,
    pub production_id: String,
    /// The first date, which also gives the row its name and picture.
    pub event_id: String,
    pub name: String,
    /// Null if the dates have different venues.
    pub venue: Option<String>,
    /// The id of the uploaded picture; null without one, and for an archived event.
    pub picture: Option<String>,
    /// The first date or day; null if it is not known.
    pub first: Option<VenueTime>,
    /// The last date or day.
    pub last: Option<VenueTime>,
    /// The state of the date whose sale is most active: `open`, `paused`, `scheduled`, `sold_out`, `closed` or
    /// `cancelled`.
    pub sale: String,
    /// When the sale or its next phase opens, or has opened. Null if all dates are archived.
    pub opens_at: Option<String>,
    /// Whether all dates are unlisted.
    pub unlisted: bool,
    /// Whether the event or its tour has sale phases that have not ended.
    pub sells_in_phases: bool,
    /// Null unless a sale phase is open, or people are in a waiting room.
    pub live: Option<RunningSale>,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub dates_sold_out: u64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub dates_paused: u64,
    /// The name of the price tier that has just been followed by the next one, if it is sold out.
    pub tier_sold_out: Option<String>,
    /// One for each date that is not cancelled, or for each day of a festival. Empty if a date is archived.
    pub gauges: Vec<Gauge>,
    /// Valid tickets on each of the last 30 days.
    pub tickets_by_day: Vec<u32>,
    pub totals: SeasonTotals,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct VenueTime {
    pub at: String,
    pub time_zone: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RunningSale {
    /// The name of the open phase; null for the event's own sale.
    pub phase: Option<String>,
    /// People in the waiting room.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub waiting: u64,
}
