//! The clients' record of their orders and the responses to them. It includes every acknowledged order.

/// The seats of one order, as the 201 response named them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OrderSeats {
    /// Ids of numbered seats.
    pub numbered: Vec<String>,
    /// Standing sections, with the number of seats in each.
    pub standing: Vec<(String, u64)>,
}

impl OrderSeats {
    pub fn count(&self) -> u64 {
        let standing = self.standing.iter().map(|(_, count)| count).sum::<u64>();
        self.numbered.len() as u64 + standing
    }
}

/// The last outcome that a client knows for certain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OrderOutcome {
    /// Held, and neither paid nor cancelled: the hold has expired by the time of the verification.
    Held,
    /// Cancelled by the buyer.
    Cancelled,
    Paid {
        /// Ids of the tickets.
        tickets: Vec<String>,
    },
    /// Ended without a charge: declined, expired or abandoned.
    Closed,
    /// A payment was requested, and no response was final.
    Unknown,
}

/// An order that a client was granted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientOrder {
    pub order: String,
    pub event: String,
    pub seats: OrderSeats,
    /// Price in minor units.
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
    pub outcome: OrderOutcome,
}

impl ClientOrder {
    /// The numbered seats, as [`seat_key`] writes them.
    pub fn seat_keys(&self) -> impl Iterator<Item = String> {
        let seats = self.seats.numbered.iter();
        seats.map(|seat| seat_key(&self.event, seat))
    }

    /// All numbered seats and standing sections of the order, with the number of places in each.
    pub fn places(&self) -> impl Iterator<Item = (String, u64)> {
        let standing = self.seats.standing.iter();
        let standing = standing.map(|(name, count)| (standing_key(&self.event, name), *count));
        self.seat_keys().map(|seat| (seat, 1)).chain(standing)
    }
}

/// A name for a seat that is unique among all events. Seat ids are unique only within one event.
pub fn seat_key(event: &str, seat: &str) -> String {
    format!("seat {seat} of {}", plain_id(event))
}

/// A name for the places of a standing section, unique like [`seat_key`].
pub fn standing_key(event: &str, section: &str) -> String {
    format!("place in {section} of {}", plain_id(event))
}

/// An id in lower case and without hyphens, for comparisons.
pub fn plain_id(id: &str) -> String {
    id.replace('-', "").to_ascii_lowercase()
}
