//! Purchase limits for payment instruments, for example cards (P7).
//!
//! A person who evades the limit per buyer with many accounts usually has only a few cards. The API server identifies
//! the card of a payment by a keyed hash of the provider's card fingerprint. The card's home shard adds up the seats
//! that the card has paid for in all shards (`quotas/`).
//!
//! The limit is checked before the provider is called, because a cancelled authorization can block money for days.

use std::collections::BTreeMap;

use crate::ids::{EventId, Instrument, OrderId};
use crate::quotas::Counter;

/// The number of seats that each payment instrument, such as a card, has paid for or is paying for.
#[derive(Clone, Debug, Default)]
pub(crate) struct Instruments {
    orders: BTreeMap<OrderId, Paid>,
    /// Number of seats per event and instrument, summed from `orders`.
    seats: BTreeMap<(EventId, Instrument), u32>,
    /// The per-card counters that the present command has changed.
    pub(crate) changed: Vec<(EventId, Counter)>,
}

/// The number of seats that one order counts towards the purchase limit of its payment instrument, such as a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Paid {
    pub event: EventId,
    pub instrument: Instrument,
    pub seats: u16,
}

impl Instruments {
    /// Subtracts refunded seats of an order from the count of the card that has paid for them.
    pub(crate) fn give_back(&mut self, order: OrderId, seats: u16) {
        if let Some(paid) = self.forget(order) {
            let seats = paid.seats.saturating_sub(seats);
            if seats > 0 {
                self.restore(order, Paid { seats, ..paid });
            }
        }
    }

    /// Stops counting an order's seats for its card, because the order has ended unpaid or was refunded.
    pub(crate) fn forget(&mut self, order: OrderId) -> Option<Paid> {
        let paid = self.orders.remove(&order)?;
        self.changed.push((paid.event, Counter::card(paid.instrument)));
        let key = (paid.event, paid.instrument);
        let left = self.seats(paid.event, paid.instrument) - u32::from(paid.seats);
        match left {
            0 => self.seats.remove(&key),
            left => self.seats.insert(key, left),
        };
        Some(paid)
    }

    pub(crate) fn get(&self, order: OrderId) -> Option<Paid> {
        self.orders.get(&order).copied()
    }

    pub(crate) fn restore(&mut self, order: OrderId, paid: Paid) {
        self.orders.insert(order, paid);
        self.changed.push((paid.event, Counter::card(paid.instrument)));
        let seats = self.seats.entry((paid.event, paid.instrument)).or_default();
        *seats += u32::from(paid.seats);
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (OrderId, Paid)> + '_ {
        // `seats` follows from the orders.
        let Self {
            orders,
            seats: _,
            changed: _,
        } = self;
        orders.iter().map(|(order, paid)| (*order, *paid))
    }

    pub(crate) fn seats(&self, event: EventId, instrument: Instrument) -> u32 {
        let seats = self.seats.get(&(event, instrument));
        seats.copied().unwrap_or_default()
    }
}
