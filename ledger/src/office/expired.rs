//! Table of expired reservations. Each is stored as it was just before it expired. An expired reservation no longer
//! holds seats or store credit, and does not count towards purchase limits or the uses of a promo code.

use std::collections::{BTreeMap, BTreeSet};

use crate::ids::*;
use crate::limits::EXPIRED_RESERVATIONS_PER_EVENT_MAX;
use crate::orders::Order;

#[derive(Clone, Debug, Default)]
pub(crate) struct ExpiredReservations {
    by_id: BTreeMap<OrderId, Order>,
    /// The deadline and id of each event's expired reservations, earliest deadline first.
    by_event: BTreeMap<EventId, BTreeSet<(Timestamp, OrderId)>>,
}

impl ExpiredReservations {
    pub(crate) fn get(&self, id: OrderId) -> Option<&Order> {
        self.by_id.get(&id)
    }

    pub(crate) fn of_event(&self, event: EventId) -> impl Iterator<Item = OrderId> {
        let all = self.by_event.get(&event).into_iter().flatten();
        all.map(|(_, id)| *id)
    }

    /// All expired reservations, sorted by id.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &Order> {
        self.by_id.values()
    }

    /// Remembers an expired reservation. If its event then has more than `EXPIRED_RESERVATIONS_PER_EVENT_MAX` expired
    /// reservations, the reservation with the earliest deadline is forgotten.
    pub(crate) fn insert(&mut self, order: Order) {
        self.remove(order.id);
        let of_event = self.by_event.entry(order.event).or_default();
        of_event.insert((order.until, order.id));
        self.by_id.insert(order.id, order);
        if of_event.len() > EXPIRED_RESERVATIONS_PER_EVENT_MAX
            && let Some((_, oldest)) = of_event.pop_first()
        {
            self.by_id.remove(&oldest);
        }
    }

    pub(crate) fn remove(&mut self, id: OrderId) -> Option<Order> {
        let order = self.by_id.remove(&id)?;
        if let Some(of_event) = self.by_event.get_mut(&order.event) {
            of_event.remove(&(order.until, id));
        }
        Some(order)
    }

    pub(crate) fn forget_event(&mut self, event: EventId) {
        for (_, id) in self.by_event.remove(&event).unwrap_or_default() {
            self.by_id.remove(&id);
        }
    }
}
