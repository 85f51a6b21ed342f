//! Purchase limits for payment instruments, for example cards (P7, ADR 0031).
//!
//! One person with many accounts pays with few cards. The API server names the card of a payment by a keyed hash of the
//! provider's fingerprint. Orders of an event in another home shard are counted there, so with `n` shards a card can pay
//! for at most `n` times the limit.

use std::collections::BTreeMap;

use crate::event::EventRules;
use crate::ids::{EventId, Instrument, OrderId};
use crate::limits::BUYERS_PER_INSTRUMENT_MAX;
use crate::orders::Order;
use crate::outcome::Rejection;

/// The seats that each instrument has paid for, or is paying for.
#[derive(Clone, Debug, Default)]
pub(crate) struct Instruments {
    orders: BTreeMap<OrderId, Paid>,
    /// Sums of `orders`.
    seats: BTreeMap<(EventId, Instrument), u32>,
}

/// The part of an order in its instrument's sum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Paid {
    pub event: EventId,
    pub instrument: Instrument,
    pub seats: u16,
}

impl Instruments {
    /// Counts the seats of an order for the instrument with which it is being paid.
    pub(crate) fn pay(
        &mut self,
        order: &Order,
        instrument: Instrument,
        rules: &EventRules,
    ) -> Result<(), Rejection> {
        let paid = Paid {
            event: order.event,
            instrument,
            seats: order.seat_count(),
        };
        let before = self.orders.get(&order.id);
        let same = before.filter(|before| before.instrument == instrument);
        let others = self.seats(paid.event, instrument) - same.map_or(0, |paid| paid.seats.into());
        let max = u32::from(rules.buyer_seats_max) * BUYERS_PER_INSTRUMENT_MAX;
        if others + u32::from(paid.seats) > max {
            probes::reached(probes::Mark::InstrumentRefused);
            let left = u16::try_from(max.saturating_sub(others)).unwrap_or(u16::MAX);
            return Err(Rejection::InstrumentSeatsMax { left });
        }
        self.forget(order.id);
        self.restore(order.id, paid);
        Ok(())
    }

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
        let seats = self.seats.entry((paid.event, paid.instrument)).or_default();
        *seats += u32::from(paid.seats);
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (OrderId, Paid)> + '_ {
        // `seats` follows from the orders.
        let Self { orders, seats: _ } = self;
        orders.iter().map(|(order, paid)| (*order, *paid))
    }

    fn seats(&self, event: EventId, instrument: Instrument) -> u32 {
        let seats = self.seats.get(&(event, instrument));
        seats.copied().unwrap_or_default()
    }
}
