//! The request that creates an event, and its answer.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize, Serializer};

use crate::events::{About, Area, CategoryPrice, Day, HeldBack};
use crate::schema::{IntoParams, ToSchema};

/// The total of 64 seats at this price is still below 2^53, which JSON clients can represent exactly.
pub const PRICE_MAX: u64 = 1_000_000_000_000;

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateRequest {
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    pub name: String,
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    pub venue: String,
    /// When the sale opens automatically, RFC 3339.
    #[schema(format = "date-time")]
    pub opens_at: String,
    /// ISO 4217.
    #[schema(pattern = "^[A-Z]{3}$")]
    pub currency: String,
    /// How long seats stay reserved without a payment.
    #[serde(default = "default_hold_seconds")]
    #[schema(minimum = 1, maximum = 86400, default = 600)]
    pub hold_seconds: u32,
    /// Maximum number of seats per order.
    #[schema(minimum = 1, maximum = 64)]
    pub max_per_order: u16,
    /// Maximum number of seats per buyer.
    #[schema(minimum = 1, maximum = 65535)]
    pub max_per_buyer: u16,
    /// Null for an event without a waiting room.
    pub queue: Option<QueueRequest>,
    /// Number of shards that the sections are spread over, or all when the cluster has fewer; by default it follows
    /// from the event's capacity and the cluster's nodes. With more shards, more nodes can sell in parallel.
    #[schema(minimum = 1, maximum = 4095)]
    pub spread: Option<u16>,
    /// Rectangular sections. Required for an event without a hall plan and without areas.
    #[serde(default, serialize_with = "list_or_empty")]
    #[schema(max_items = 2000, value_type = Vec<SectionRequest>, required = false)]
    pub sections: Option<Vec<SectionRequest>>,
    /// Seats of an unpaid hold become available at a random time within this many seconds after its end, so that bots
    /// that wait for them gain nothing. With 0 they are available immediately. The default is 20 with a waiting room
    /// and 0 without.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 600)]
    pub release_window_seconds: Option<u16>,
    // A repeated request is recognised by its fields, so those that older releases did not have are left out.
    /// The hall plan, see `POST /api/v1/charts`. It replaces `sections`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub chart: Option<String>,
    /// With a hall plan: the price of each of its categories, in minor units and including fees.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub prices: BTreeMap<String, CategoryPrice>,
    /// With a hall plan: seats that are not for sale.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 1000)]
    pub held_back: Vec<HeldBack>,
    /// The ticket types, the ordinary one first. Optional.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 8)]
    pub ticket_types: Vec<TicketTypeRequest>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<About>,
    /// The readable name in the path of the event's page, `/e/{slug}`. By default it is made from `name`, unless the
    /// event is unlisted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 80)]
    pub slug: Option<String>,
    /// Id of an event of the same house. The new event joins its production and inherits its shared promo codes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub date_of: Option<String>,
    /// An event of the same house and currency. The new event becomes a night of its tour, which cannot be changed
    /// later. It shares the tour's phases and shards, and gets its `max_per_buyer`, which counts over all nights.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub night_of: Option<String>,
    /// Tickets without numbered seats, extras and donations.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 200)]
    pub areas: Vec<Area>,
    /// The days of an event that lasts several, in their order. The event ends no earlier than the last one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 31)]
    pub days: Vec<Day>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TicketTypeRequest {
    /// 1 to 64 characters.
    #[schema(min_length = 1, max_length = 64)]
    pub name: String,
    /// Sold only beside a wheelchair space: one such ticket for each space.
    #[serde(default)]
    pub companion: bool,
    /// Sold only with a ticket of a type without this condition, or to its holder.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub needs_adult: bool,
    /// The categories, or without a hall plan the sections, in which it is sold; by default all. Areas list their types
    /// themselves.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 2000)]
    pub only_for: Option<Vec<String>>,
}

/// Repeated requests are recognised by their JSON, in which absent sections have been an empty list.
pub fn list_or_empty<S: Serializer>(sections: &Option<Vec<SectionRequest>>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(sections.iter().flatten())
}

pub fn default_hold_seconds() -> u32 {
    600
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct QueueRequest {
    /// Buyers admitted per minute.
    #[schema(minimum = 0, maximum = 10000000)]
    pub admit_per_minute: u32,
    /// `random`: one draw at the opening, first come first served after it.
    #[serde(default = "default_draw")]
    #[schema(pattern = "^random$", default = "random")]
    pub draw: String,
    // Unknown fields are refused, stored drafts have this one, and it is part of the hash that identifies a repeated
    // request.
    /// Has no effect: a public beacon decides the draw, see docs/organizers/fair-draw.md.
    #[schema(max_length = 1024)]
    pub beacon: Option<String>,
    /// People can join with their email address alone, and get a sign-in code when their turn is near.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub verify_at_turn: bool,
}

pub fn default_draw() -> String {
    "random".to_owned()
}

/// A section: `rows` and `seats_per_row`, or `capacity`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SectionRequest {
    /// Unique within the event, 1 to 64 letters, digits, spaces, `_`, `.` or `-`.
    #[schema(min_length = 1, max_length = 64)]
    pub name: String,
    /// Rows of numbered seats.
    #[schema(minimum = 1, maximum = 60000)]
    pub rows: Option<u16>,
    /// Seats in each row.
    #[schema(minimum = 1, maximum = 60000)]
    pub seats_per_row: Option<u16>,
    /// The row whose middle has the best seats. By default the first one, which is the front row.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 60000)]
    pub best_row: Option<u16>,
    /// Number of places in a standing section.
    #[schema(minimum = 1, maximum = 1000000)]
    pub capacity: Option<u32>,
    /// Price of one seat, in minor units.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    pub price: u64,
    /// Quality of the seats: smaller is better. `best_available` prefers better seats.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 65535, default = 0)]
    pub tier: u16,
    /// Prices of the ticket types after the first one, which costs `price`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 7, value_type = Vec<crate::events::Amount>)]
    pub type_prices: Vec<u64>,
    /// Ids of seats that are not for sale.
    #[serde(default)]
    pub blocked: Vec<String>,
    /// Ids of seats for wheelchair users.
    #[serde(default)]
    pub accessible: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CreatedAnswer {
    pub event_id: String,
    /// SHA-256 of the secret that decides the draw. Null if there is none: without a waiting room, and if a public
    /// beacon decides.
    pub draw_commitment: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
pub struct CreateQuery {
    /// Dry run: creates nothing, and returns the event as it would be created.
    #[serde(default)]
    pub check: bool,
}
