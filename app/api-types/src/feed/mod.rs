//! The feed of an event or a house: its facts, and the request for them.

mod booking;
mod types;

pub use booking::{BookingView, DocumentNumberView, ItemView, PaymentView, PostingView};
use serde::{Deserialize, Serialize};
pub use types::{FACT_TYPES, FactType};

use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct FactsQuery {
    /// Only facts of this event. By default, those of the whole house.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
    /// `next` of the previous page, or `now` for the end of the feed. By default, the page starts at the oldest
    /// retained fact.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
    /// Types of facts, separated by commas; all by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub types: Option<String>,
    /// Facts per page; 200 by default.
    #[param(minimum = 1, maximum = 1000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<usize>,
    /// Seconds to wait for a fact if there is none yet. Requires the cursor of a previous page.
    #[param(minimum = 0, maximum = 30)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wait: Option<u8>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct FactPage {
    /// Oldest first. It can be empty although `has_more` is true.
    pub facts: Vec<FactView>,
    /// The value of `cursor` for the next request, at any node.
    pub next: String,
    /// Whether the next request should follow at once.
    pub has_more: bool,
}

/// A change. Fields that do not apply to its type are left out.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
// Generated clients know the schema by this name.
#[schema(as = FeedLineView)]
pub struct FactView {
    /// The same on every node, and never used for another fact. Use it to ignore duplicates.
    pub id: String,
    /// 0 for facts about the event itself.
    #[schema(minimum = 0, maximum = 4095)]
    pub shard: u16,
    /// Counts the shard's changes without gaps.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub number: u64,
    /// Index of the entry in the shard's log.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub index: u64,
    pub at: String,
    /// `order_opened`, `seats_held`, ...
    #[serde(rename = "type")]
    pub kind: String,
    /// The event, or the sale phase in facts about a phase and its waiting room.
    pub event_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order_id: Option<String>,
    /// The buyer's id in the ledger: 32 hexadecimal digits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub buyer: Option<String>,
    /// The person to whom a ticket was offered or transferred: an id like `buyer`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    /// Ids of numbered seats that changed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub seats: Vec<String>,
    /// Number of seats that changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 65535)]
    pub places: Option<u16>,
    /// Tickets that were issued or became void.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ticket_ids: Vec<String>,
    /// When the hold or the offer expires.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// Number of the payment attempt, from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 255)]
    pub attempt: Option<u8>,
    /// Minor units.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub amount: Option<u64>,
    /// ISO 4217, of `amount`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// Why an order ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why: Option<String>,
    /// When the door has scanned the ticket, by its own clock.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scanned_at: Option<String>,
    /// The event's version, the number of buyers in the waiting room, the admission cursor, or the revision of a
    /// ticket's code.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub value: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub booking: Option<BookingView>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<EventFactView>,
}

/// An event or a sale phase after a change, or before its deletion.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct EventFactView {
    pub house_id: String,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub version: u64,
    pub name: String,
    pub venue: String,
    pub starts_at: Option<String>,
    /// `scheduled` (it opens automatically), `open`, `paused`, `closed` or `cancelled`.
    pub sale: String,
    /// The tour of a night or a phase: the id of its first night, or without access to that night its public `tour_id`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tour_id: Option<String>,
}
