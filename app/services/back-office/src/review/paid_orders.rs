//! Snapshot of a house's paid orders for a review.

use ledger::{BuyerId, Instrument, OrderId, Timestamp};

/// An event with what its orders are measured by.
pub struct KnownEvent {
    pub name: String,
    /// `None` if unknown. The event then counts as unattended, and is never over.
    pub starts_at: Option<Timestamp>,
    /// Seats that a person may have.
    pub seats_max: u16,
    /// The start of seat selection for all buyers at once; `None` for an event with a waiting room.
    pub opens_at: Option<Timestamp>,
}

/// Smallest seat limit at which reaching it is a risk signal. Ordinary buyers reach lower limits too.
const SEATS_MAX_MIN: u16 = 4;

impl KnownEvent {
    /// Whether a buyer with this number of seats has reached a limit that ordinary buyers stay below.
    pub fn is_at_limit(&self, seats: u32) -> bool {
        self.seats_max >= SEATS_MAX_MIN && seats >= u32::from(self.seats_max)
    }
}

/// An order that was paid online and not refunded.
#[derive(Clone, Debug)]
pub struct PaidOrder {
    pub id: OrderId,
    pub buyer: BuyerId,
    /// Index of the event in [`PaidOrders`].
    pub event: usize,
    pub opened_at: Timestamp,
    /// `None` for an order that cost nothing.
    pub paid_at: Option<Timestamp>,
    pub seats: u16,
    /// Payments that were declined before, also for orders that ended because of that.
    pub refused: u8,
    pub card: Option<Instrument>,
    /// Number of tickets that have been checked in.
    pub used: u16,
    /// The present holder of each ticket that was transferred.
    pub recipients: Vec<BuyerId>,
}

impl PaidOrder {
    /// Whether the buyer has come, and not only people to whom they have passed tickets on.
    pub fn has_come(&self) -> bool {
        usize::from(self.used) > self.recipients.len()
    }

    /// How long choosing and paying took.
    pub fn paid_within_ms(&self) -> Option<u64> {
        Some(self.paid_at?.since_ms(self.opened_at))
    }
}

pub struct PaidOrders {
    pub events: Vec<KnownEvent>,
    /// By buyer, and then by time.
    orders: Vec<PaidOrder>,
}

impl PaidOrders {
    pub fn new(events: Vec<KnownEvent>, mut orders: Vec<PaidOrder>) -> Self {
        orders.sort_unstable_by_key(|order| (order.buyer, order.opened_at, order.id));
        Self { events, orders }
    }

    /// The orders of an event by its index.
    pub fn of_event(&self, event: usize) -> impl Iterator<Item = &PaidOrder> {
        self.orders.iter().filter(move |order| order.event == event)
    }

    /// The orders of a person for all events, oldest first.
    pub fn of_buyer(&self, buyer: BuyerId) -> &[PaidOrder] {
        let from = self.orders.partition_point(|order| order.buyer < buyer);
        let count = self.orders[from..].partition_point(|order| order.buyer == buyer);
        &self.orders[from..from + count]
    }

    pub fn starts_at(&self, order: &PaidOrder) -> Option<Timestamp> {
        self.events[order.event].starts_at
    }
}
