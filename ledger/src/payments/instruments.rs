//! Purchase limits for payment instruments, for example cards (P7, ADR 0031).
//!
//! One person with many accounts pays with few cards. The API server names the card of a payment by a keyed hash of the
//! provider's fingerprint. The card's home shard adds up its orders in all shards (`quotas/`).

use std::collections::BTreeMap;

use crate::ids::{EventId, Instrument, OrderId};
use crate::quotas::Counter;

/// The seats that each instrument has paid for, or is paying for.
#[derive(Clone, Debug, Default)]
pub(crate) struct Instruments {
    orders: BTreeMap<OrderId, Paid>,
    /// Number of seats per event and instrument, summed from `orders`.
    seats: BTreeMap<(EventId, Instrument), u32>,
    /// Counters that the present command has changed.
    pub(crate) changed: Vec<(EventId, Counter)>,
}

/// The seats that one order counts towards the limit of its instrument.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Paid {
    pub event: EventId,
    pub instrument: Instrument,
    pub seats: u16,
}

impl Instruments {
    /// Subtracts seats that were refunded.
    pub(crate) fn give_back(&mut self, order: OrderId, seats: u16) {
        if let Some(paid) = self.forget(order) {
            let seats = paid.seats.saturating_sub(seats);
            if seats > 0 {
                self.restore(order, Paid { seats, ..paid });
            }
        }
    }

    /// Forgets an order that has ended unpaid or was refunded.
    pub(crate) fn forget(&mut self, order: OrderId) -> Option<Paid> {
        let paid = self.orders.remove(&order)?;
        self.changed
            .push((paid.event, Counter::card(paid.instrument)));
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
        self.changed
            .push((paid.event, Counter::card(paid.instrument)));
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
