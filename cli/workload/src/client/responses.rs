//! Responses of the HTTP API, reduced to the fields that the tools here read.

use serde::Deserialize;

/// `POST /dev/token`
#[derive(Clone, Debug, Deserialize)]
pub struct Token {
    /// A JWT.
    pub token: String,
}

/// `POST /api/v1/events`
#[derive(Clone, Debug, Deserialize)]
pub struct CreatedEvent {
    pub event_id: String,
}

/// `POST /api/v1/queue/join`
#[derive(Clone, Debug, Deserialize)]
pub struct JoinedQueue {
    /// The signed proof of the queue position.
    pub queue_token: String,
    /// `None` until the draw.
    pub queue_position: Option<u64>,
}

/// `GET /api/v1/queue/status`
#[derive(Clone, Debug, Deserialize)]
pub struct QueueStatus {
    /// `waiting`, `admitted`, `sold_out`, `expired`, `closed`.
    pub status: String,
    /// `None` until the draw.
    pub queue_position: Option<u64>,
}

/// `GET /api/v1/events/{id}/queue`
#[derive(Clone, Debug, Default, Deserialize)]
pub struct WaitingRoom {
    /// `lobby`, `drawing`, `open`, `paused`, `sold_out`, `closed`.
    pub state: String,
    /// The highest queue position that was admitted so far.
    #[serde(default)]
    pub admitted: u64,
    /// Buyers who have joined.
    #[serde(default)]
    pub joined: u64,
}

/// Number of seats of an event by state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct SeatCounts {
    /// The sum of all states.
    pub capacity: u64,
    pub available: u64,
    /// Held seats, including those whose payment is in progress.
    pub held: u64,
    pub sold: u64,
    /// Seats that are not for sale.
    pub blocked: u64,
}

/// `GET /api/v1/events/{id}`
#[derive(Clone, Debug, Deserialize)]
pub struct Event {
    pub counts: SeatCounts,
}

/// `GET /api/v1/events/{id}/seats`
#[derive(Clone, Debug, Default, Deserialize)]
pub struct SeatMap {
    pub sections: Vec<SectionMap>,
}

#[derive(Clone, Debug, Default, Deserialize)]
pub struct SectionMap {
    pub name: String,
    /// 0 for a standing section.
    #[serde(default)]
    pub rows: u32,
    /// One letter for each seat, row by row: `A` is available. `None` for a standing section.
    #[serde(default)]
    pub states: Option<String>,
    /// Free capacity of a standing section.
    #[serde(default)]
    pub available: u64,
}

impl SectionMap {
    /// 0 for a standing section.
    pub fn seats_per_row(&self) -> usize {
        let seats = self.states.as_ref().map_or(0, String::len);
        seats.checked_div(self.rows as usize).unwrap_or_default()
    }

    /// The id of the seat at this index of `states`.
    pub fn seat_id(&self, index: usize) -> String {
        let width = self.seats_per_row().max(1);
        format!("{}-{}-{}", self.name, index / width + 1, index % width + 1)
    }
}

/// An element of [`Reservation::seats`]: one numbered seat, or several standing tickets of a section.
#[derive(Clone, Debug, Deserialize)]
pub struct ReservedSeat {
    /// `None` for standing tickets.
    #[serde(default)]
    pub seat_id: Option<String>,
    pub section: String,
    /// Number of standing tickets.
    #[serde(default)]
    pub count: Option<u64>,
}

#[derive(Clone, Debug, Deserialize)]
pub struct Price {
    /// In minor units of the currency.
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
}

/// `POST /api/v1/seats/reserve`, status 201
#[derive(Clone, Debug, Deserialize)]
pub struct Reservation {
    pub order_id: String,
    /// The deadline of the hold, in RFC 3339.
    pub held_until: String,
    pub seats: Vec<ReservedSeat>,
    pub price: Price,
}

/// `POST /api/v1/seats/reserve`, status 409
#[derive(Clone, Debug, Default, Deserialize)]
pub struct ReservationRejected {
    /// The error code.
    #[serde(default)]
    pub error: String,
    /// Ids of free seats near the requested ones.
    #[serde(default)]
    pub available_alternatives: Vec<String>,
}

/// `POST /api/v1/orders/{id}/pay`, status 200 and 202
#[derive(Clone, Debug, Deserialize)]
pub struct Payment {
    /// `paid`, `processing` or `action_required`.
    pub status: String,
    /// Empty until the order is paid.
    #[serde(default)]
    pub ticket_ids: Vec<String>,
}

/// `GET /api/v1/orders/{id}`
#[derive(Clone, Debug, Deserialize)]
pub struct Order {
    /// `pending`, `processing`, `paid`, `failed`, `expired`, `cancelled`, `refunded`.
    pub status: String,
    /// Empty until the order is paid.
    #[serde(default)]
    pub ticket_ids: Vec<String>,
}

/// `GET /api/v1/tickets/{id}`
#[derive(Clone, Debug, Deserialize)]
pub struct Ticket {
    pub ticket_id: String,
    pub order_id: String,
    /// The signed text that the ticket's QR code contains.
    pub token: String,
}
