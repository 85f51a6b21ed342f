//! A buyer's orders and tickets, and an event's feed of changes.

use std::borrow::Cow;

use catalogue::seat_ids::parse_seat_id;
use serde::{Deserialize, Serialize};

use crate::feed::FactView;
use crate::halls::PlaceView;
use crate::orders::OrderState;
use crate::schema::{IntoParams, ToSchema};
use crate::tickets::TicketState;

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct FeedQuery {
    #[param(minimum = 1, maximum = 4095)]
    pub shard: u16,
    /// Number of the first change wanted. 1, the default, stands for the oldest one that is kept. Another number below
    /// that one is refused with `FEED_GONE`.
    #[param(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<u64>,
    #[param(minimum = 1, maximum = 1000, value_type = Option<u16>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<usize>,
}

/// A part of a shard's feed.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct FeedView {
    #[schema(minimum = 1, maximum = 4095)]
    pub shard: u16,
    /// Number of shards in the cluster. The changes of an event are spread over them.
    #[schema(minimum = 0, maximum = 4095)]
    pub shards: u16,
    /// Number of the oldest change that this node has.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub first: u64,
    /// Number that the next change will have.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub end: u64,
    /// Whether older changes are missing. Another node may have them, unless they are too old.
    pub rebuilt: bool,
    /// The value of `from` for the next request. `facts` has all changes of the event with numbers below it;
    /// missing numbers belong to other events.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub next: u64,
    pub facts: Vec<FactView>,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct ListQuery {
    #[param(pattern = "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    #[param(minimum = 1, maximum = 1000, value_type = Option<u16>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<usize>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OrderSummary {
    pub order_id: String,
    pub event_id: String,
    /// The same values as `status` of an order.
    pub status: Cow<'static, str>,
    /// When the order was opened, or ended.
    pub at: String,
}

/// An archived event in a buyer's list.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PastEvent {
    pub event_id: String,
    pub name: String,
    pub starts_at: Option<String>,
    /// IANA name.
    pub time_zone: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OrderList {
    /// Ordered by id.
    pub orders: Vec<OrderSummary>,
    /// The value of `after` for the next page; null on the last one.
    pub next: Option<String>,
    /// `false` while this node catches up: older orders may be missing, and a status may be old. The newest orders may
    /// always be missing.
    pub complete: bool,
    /// The events of this page that are archived. Requests about one of them take longer.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub archived_events: Vec<PastEvent>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TicketSummary {
    pub ticket_id: String,
    pub order_id: String,
    pub event_id: String,
    pub section: String,
    /// Null in a standing section.
    pub seat_id: Option<String>,
    /// Null in a standing section.
    pub place: Option<PlaceView>,
    /// `valid`, `void`, or `passed_on` if it was transferred.
    pub status: Cow<'static, str>,
    /// The code that can be typed at the door instead of scanning. It changes when the ticket gets a new code, and is
    /// empty for a transferred ticket and until a delayed delivery. With changing codes, digits follow it
    /// (`changing_code` of the ticket).
    pub short_code: String,
    /// When the holder gets the code. Absent if they have it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delivered_at: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TicketList {
    /// Ordered by id.
    pub tickets: Vec<TicketSummary>,
    /// The value of `after` for the next page; null on the last one.
    pub next: Option<String>,
    /// `false` while this node catches up: older tickets may be missing, and a status may be old. The newest tickets
    /// may always be missing.
    pub complete: bool,
    /// The events of this page that are archived. Requests about one of them take longer.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub archived_events: Vec<PastEvent>,
}

impl OrderSummary {
    pub fn state(&self) -> OrderState {
        OrderState::of(&self.status)
    }
}

impl TicketSummary {
    pub fn state(&self) -> TicketState {
        TicketState::of(&self.status)
    }

    /// A key that sorts tickets by section, row and seat. Standing places come first.
    pub fn seat_order(&self) -> Option<(&str, u16, u16)> {
        parse_seat_id(self.seat_id.as_deref()?)
    }
}
