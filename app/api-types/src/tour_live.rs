//! Responses for the live dashboard of a tour.

use serde::{Deserialize, Serialize};

use crate::events::CountsView;
use crate::live::{AttentionView, LiveQueueView, SoldInSteps, SpanView};
use crate::sale_health::SaleHealth;
use crate::schema::ToSchema;
use crate::tours::{NightView, PhaseView};

/// The figures of a tour. They cover only the nights that the caller may see, and count no extras as tickets.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LiveTour {
    pub tour_id: String,
    /// When the figures were read.
    pub at: String,
    /// False for a member who lacks access to a night. Estimates are then null.
    pub has_all_nights: bool,
    /// Those that are not archived, the earliest first.
    pub nights: Vec<LiveNight>,
    /// In the order in which they open.
    pub phases: Vec<LivePhase>,
    /// Those with visits or tickets, the one with the most tickets first.
    pub sources: Vec<LiveSource>,
    /// Valid tickets of orders without a source.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub without_source: u64,
    /// Buyers per minute whom the payment accounts of the house can serve; null if they have no limit.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub served_per_minute: Option<u32>,
    /// Null after the end of all sales, and for a member who lacks access to a night.
    pub health: Option<SaleHealth>,
    /// Alerts of all nights; empty if there are none.
    pub attention: Vec<AttentionView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LiveNight {
    #[serde(flatten)]
    pub night: NightView,
    /// ISO 4217.
    pub currency: String,
    /// Revenue less refunds, in minor units. Chargebacks can make it negative. Absent without the right `revenue`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub income: Option<i64>,
    /// As in the night's own live figures.
    pub counts: CountsView,
    /// The night's own waiting room, which opens after all sale phases. Null if it has none.
    pub queue: Option<LiveQueueView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LivePhase {
    #[serde(flatten)]
    pub phase: PhaseView,
    /// Null if it sells all seats.
    #[schema(minimum = 1, maximum = 100)]
    pub share_percent: Option<u8>,
    /// People who have joined or registered.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub registered: u64,
    /// The valid tickets that were bought with its passes, in the order of `nights`.
    pub sold: Vec<u64>,
    /// The same tickets by the time of their payment.
    pub over_time: SoldInSteps,
    /// Null while its waiting room is being installed.
    pub queue: Option<LiveQueueView>,
    /// The waiting people whose chance is `good`. Null unless the phase is open and no ballot.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub likely_served: Option<u64>,
    /// Estimated time at which the phase sells out; null if there is no estimate, or if it ends before.
    pub sold_out: Option<SpanView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LiveSource {
    /// `other` stands for the sources that exceed the limit of an event.
    pub name: String,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub visits: u64,
    /// Valid tickets.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub tickets: u64,
}
