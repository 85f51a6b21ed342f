//! Reservations of seats.

use serde::{Deserialize, Serialize};

use crate::orders::{Price, SeatView};
use crate::schema::ToSchema;

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BuyerChangeRequest {
    /// A token of the new buyer. The request itself is sent with that of the present one.
    #[schema(max_length = 8192)]
    pub token: String,
}

/// A reservation: either `best_available`, or `seat_ids` and/or `general_admission`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReserveRequest {
    #[schema(format = "uuid")]
    pub event_id: String,
    /// Numbered seats, `<section>-<row>-<number>`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 64)]
    pub seat_ids: Vec<String>,
    /// Places in standing sections.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 8)]
    pub general_admission: Vec<StandingWant>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub best_available: Option<BestAvailable>,
    /// Ticket types of places in `seat_ids` and `general_admission`. The other places get the ordinary type. If a type
    /// is not possible, nothing is reserved. After `best_available`, set the types on the order.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 64)]
    pub ticket_types: Option<Vec<TicketTypeWant>>,
    /// Needed when the event has a waiting room, except for extras and for areas that a promo code unlocks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub queue_token: Option<String>,
    /// An unpaid order of the same person for the same event. It ends when the new one has its seats, and stays as it
    /// is if the reservation is refused. If only extras differ, ticket types and prices are kept.
    #[schema(format = "uuid")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replaces: Option<String>,
    /// A promo code. `best_available` prefers seats that are reserved for its holders. The promo code of a replaced
    /// order is kept.
    #[schema(max_length = 100)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voucher: Option<String>,
    /// The name of a tracking link, or `source/medium/campaign`, for the sales by source. No text is refused: one that
    /// is no valid name is changed into one. The source of a replaced order is kept.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
}

impl ReserveRequest {
    /// Whether the seats depend on which ones are free at the moment of the request.
    pub fn has_exceptions(&self) -> bool {
        let best = self.best_available.as_ref();
        best.is_some_and(|best| !best.except.is_empty())
    }
}

/// Places in one standing section.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StandingWant {
    /// Name of the section. For an area, buyers name the section of its tier; the box office gets the present tier by
    /// any of its names.
    pub section: String,
    #[schema(minimum = 1, maximum = 64)]
    pub count: u8,
}

/// The ticket type of a seat, or of some places in a standing section.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TicketTypeWant {
    /// The id of a seat, or the name of a standing section.
    pub place: String,
    pub ticket_type: String,
    #[schema(minimum = 1, maximum = 64)]
    pub count: u8,
}

/// The best available adjacent seats in one section. More than 16 are found in groups of 16, which can be in different
/// sections.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BestAvailable {
    #[schema(minimum = 1, maximum = 64)]
    pub count: u8,
    /// Names of the sections to search; all when absent.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 2000)]
    pub sections: Vec<String>,
    /// Highest price of one seat, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_price: Option<u64>,
    /// One seat must be for a wheelchair user; the others are next to it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub accessible: bool,
    /// Seats that the buyer has seen and does not want.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 64)]
    pub except: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ReserveAnswer {
    pub order_id: String,
    /// When the hold expires.
    pub held_until: String,
    pub seats: Vec<SeatView>,
    pub price: Price,
}

/// An earlier order of the same buyer and event, which may have ended long ago.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EarlierOrder {
    #[schema(format = "uuid")]
    pub order_id: String,
    /// Its tickets, in the sequence of its answers. `ticket_type` is empty if the event has no ticket types.
    #[schema(max_items = 64)]
    pub tickets: Vec<TicketTypeWant>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CopiedEntries {
    /// Whether some names or answers have no ticket in this order, or no longer fit their question.
    pub answers_left_out: bool,
}
