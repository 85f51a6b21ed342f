//! Requests and responses for the live dashboard of a sale.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use crate::events::{CountsView, SaleState};
use crate::sale_health::SaleHealth;
use crate::schema::ToSchema;

/// The values of `kind` in an [`AttentionView`], ordered by how many people they concern.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AttentionKind {
    NotReady,
    DrawWaits,
    BallotWaits,
    LargeGroup,
    SuspiciousOrders,
    PaymentsStuck,
    Chargebacks,
    PaymentsSuspended,
    RefundsFailed,
    RefundsWait,
    PayoutsOwed,
    MailsRefused,
    MailsWait,
}

/// An alert. Each kind appears at most once.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct AttentionView {
    /// `not_ready`: this node cannot sell now, see `GET /readyz`. `draw_waits`: the value that decides the draw is
    /// missing, so no buyer is admitted. `payments_stuck`: the payment provider has given no final answer for two
    /// minutes. `refunds_failed`, `refunds_wait`: refunds have not reached their buyers. `mails_refused`: tickets could
    /// not be delivered. `mails_wait`: they were bought more than ten minutes ago, and the mail server has not accepted
    /// them. `payouts_owed`: the box office has to pay out refunds. `chargebacks`: banks have reversed payments after
    /// disputes that are open or lost. `payments_suspended`: orders have `suspensions`. `ballot_waits`: a restore or a
    /// repair may have lost the draw of a ballot, which waits for `phase_lost_draw`. `large_group`: an email domain
    /// that is not exempt has more than 16 entries in a waiting room before its draw. `suspicious_orders`: undecided
    /// entries of the fraud review have a tenth of the sold tickets.
    #[schema(value_type = String)]
    pub kind: AttentionKind,
    /// Number of orders, at most 1,000 for each shard; 1 if it is not about orders. For `large_group`, the entries of
    /// the largest group; for `suspicious_orders`, the tickets.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub count: u64,
    /// One of the orders; null if it is not about orders.
    pub order_id: Option<String>,
    /// For `suspicious_orders` and `large_group`: the event, or in a tour one of the nights concerned. Absent with
    /// `phase_id`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
    /// For `large_group` in the waiting room of a sale phase.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phase_id: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LiveSale {
    pub event_id: String,
    /// The event's page is `/e/{slug}` as well as `/e/{event_id}`. Absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slug: Option<String>,
    /// Whether only the event's link finds it. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub unlisted: bool,
    pub name: String,
    /// When the figures were read.
    pub at: String,
    /// The figures include all changes up to this many milliseconds before `at`.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub age_ms: u64,
    /// When the event begins; null if it is not known.
    pub starts_at: Option<String>,
    pub time_zone: Option<String>,
    /// When the sale opens.
    pub opens_at: String,
    /// The hall plan; null for an event with rectangular sections.
    pub chart_id: Option<String>,
    /// `scheduled`, `open`, `paused`, `closed`, `cancelled` or `sold_out`.
    pub sale: Cow<'static, str>,
    /// Absent unless the event is a night of a tour or has sale phases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tour: Option<crate::events::TourMembership>,
    /// ISO 4217.
    pub currency: String,
    /// Revenue less refunds, in minor units. Chargebacks can make it negative. Absent without the right `revenue`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub income: Option<i64>,
    /// Without extras. A place that several areas share counts once, and as blocked unless it is on public sale now. A
    /// ticket that is listed for resale counts as sold.
    pub counts: CountsView,
    /// Seats that are being paid. `counts.held` contains them.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub paying: u64,
    /// The price zones, the best one first, and then the areas with tickets. Areas can share places, so their
    /// capacities do not add up.
    pub categories: Vec<CategoryView>,
    /// Extras and donations. Of the other figures, only `income` contains them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub extras: Vec<CategoryView>,
    /// The days of the event, each with the tickets that admit on it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub event_days: Vec<NamedCounts>,
    /// Further figures by day, product and price tier. Absent unless the event has days.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub festival: Option<crate::festival::FestivalFigures>,
    /// Valid tickets by day of purchase, latest first.
    pub days: Vec<DayView>,
    /// Valid tickets that were bought in each of the last 60 minutes, the present one last.
    pub by_minute: Vec<u32>,
    /// Valid tickets since the opening of the sale, by the time of their payment.
    pub over_time: SoldInSteps,
    /// Estimated time at which the event sells out; null if there is no estimate yet.
    pub sold_out: Option<SpanView>,
    /// The event's own waiting room, which opens after all sale phases. Null if it has none.
    pub queue: Option<LiveQueueView>,
    /// The waiting rooms of the sale phases that have not ended, in the order in which they open. Absent if there are
    /// none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub phase_queues: Vec<PhaseQueueView>,
    /// The people in the event's own waiting room whose chance is `good`. Null unless it is open.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub likely_served: Option<u64>,
    /// Buyers per minute whom the payment accounts of the house can serve; null if they have no limit.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub served_per_minute: Option<u32>,
    /// Null after the end of the sale, and during sale phases for a member who lacks access to a night.
    pub health: Option<SaleHealth>,
    /// Alerts; empty if there are none.
    pub attention: Vec<AttentionView>,
}

impl LiveSale {
    pub fn sale(&self) -> SaleState {
        SaleState::of(&self.sale)
    }
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CategoryView {
    /// Number of the price zone, from 0 for the best. Each standing area of a zone has an entry of its own.
    #[schema(minimum = 0, maximum = 255)]
    pub zone: u8,
    /// Name of the category or area; null for other sections without a hall plan, and for a standing one that shares
    /// its zone.
    pub name: Option<String>,
    /// Names of its sections.
    pub sections: Vec<String>,
    #[serde(flatten)]
    pub counts: CountsView,
    /// The lowest regular price of its sections, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price_min: u64,
    /// The highest one.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price_max: u64,
    /// The price of its valid tickets, in minor units. Absent for extras, and without the right `revenue`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub revenue: Option<u64>,
    /// The price tiers of an area that has several, removed ones last.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tiers: Vec<NamedCounts>,
}

/// The places of a day or of a price tier.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct NamedCounts {
    pub name: String,
    #[serde(flatten)]
    pub counts: CountsView,
}

/// Valid tickets by day of purchase, in the venue's time zone.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct DayView {
    #[schema(format = "date")]
    pub date: String,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub sold: u64,
    /// Their price in minor units. Absent without the right `revenue`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price: Option<u64>,
    /// Tickets of each category, in the order of `categories`.
    pub by_category: Vec<u32>,
}

/// Tickets in equal periods, from the opening of a sale or a phase until now, or until its last sale if it has ended.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SoldInSteps {
    /// The beginning of the first period.
    pub from: String,
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub step_minutes: u64,
    /// At most 60 periods; none before the opening.
    pub tickets: Vec<u32>,
}

/// The earliest and the latest likely time.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SpanView {
    pub from: String,
    pub to: String,
}

/// The waiting room of a sale phase, which serves all nights of its tour.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PhaseQueueView {
    pub phase_id: String,
    /// Unique within the tour.
    #[schema(minimum = 1, maximum = 8)]
    pub number: u8,
    pub name: String,
    /// Null if the phase lasts as long as the nights sell.
    pub ends_at: Option<String>,
    pub queue: LiveQueueView,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LiveQueueView {
    /// `lobby`, `drawing`, `open`, `paused`, `sold_out` or `closed`.
    pub state: Cow<'static, str>,
    /// Buyers who are waiting.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub waiting: u64,
    /// Buyers who have been admitted.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub admitted: u64,
    /// Maximum number of buyers admitted per minute.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub admit_per_minute: u32,
    /// Whether people can join with an unverified email address.
    pub verify_at_turn: bool,
    /// Sign-in codes that the cluster can send per minute.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub codes_per_minute: u64,
    /// Estimated time by which all waiting buyers are admitted; null if there is no estimate yet.
    pub empty: Option<SpanView>,
    /// What the organizer tells the people who wait.
    pub message: Option<crate::queue::QueueMessage>,
}
