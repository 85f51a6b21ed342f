//! The orders of a shard that are not closed, with indexes by event. The indexes follow from the orders and the events' rules.

use std::collections::BTreeSet;

use super::order::{Order, OrderState};
use crate::ids::{EventId, OrderId};
use crate::slab::Slab;
use crate::slot_sets::SlotSets;

/// Reads go to the slab. An order's event never changes.
#[derive(Clone, Debug, Default)]
pub(crate) struct OrderTable {
    orders: Slab<Order>,
    by_event: SlotSets<EventId>,
    cancelled: BTreeSet<EventId>,
    /// Slots of the orders of `cancelled` whose refund has not begun. Beginning it removes the order and inserts it again.
    to_end: SlotSets<EventId>,
}

impl std::ops::Deref for OrderTable {
    type Target = Slab<Order>;

    fn deref(&self) -> &Slab<Order> {
        &self.orders
    }
}

fn can_end(order: &Order) -> bool {
    !matches!(order.state(), OrderState::Refunding | OrderState::Refunded)
}

impl OrderTable {
    pub(crate) fn get_mut(&mut self, id: &OrderId) -> Option<&mut Order> {
        self.orders.get_mut(id)
    }

    pub(crate) fn at_mut(&mut self, slot: u32) -> &mut Order {
        self.orders.at_mut(slot)
    }

    /// Adds an order with a new id.
    pub(crate) fn insert(&mut self, order: Order) {
        let event = order.event;
        let has_to_end = self.cancelled.contains(&event) && can_end(&order);
        let slot = self.orders.insert(order);
        self.by_event.insert(event, slot);
        if has_to_end {
            self.to_end.insert(event, slot);
        }
    }

    /// Adds an order, or replaces the one with the same id.
    pub(crate) fn put(&mut self, order: Order) {
        self.remove(&order.id);
        self.insert(order);
    }

    pub(crate) fn remove(&mut self, id: &OrderId) -> Option<Order> {
        let slot = self.orders.find(id)?;
        let order = self.orders.take(slot);
        self.by_event.remove(&order.event, slot);
        self.to_end.remove(&order.event, slot);
        Some(order)
    }

    /// The orders of an event with their slots, from the slot `first` on.
    pub(crate) fn of_event(
        &self,
        event: EventId,
        first: u32,
    ) -> impl Iterator<Item = (u32, &Order)> {
        let slots = self.by_event.starting_at(event, first);
        slots.map(|slot| (slot, self.orders.at(slot)))
    }

    pub(crate) fn set_cancelled(&mut self, event: EventId, is_cancelled: bool) {
        let has_changed = match is_cancelled {
            true => self.cancelled.insert(event),
            false => self.cancelled.remove(&event),
        };
        if !has_changed {
            return;
        }
        for slot in self.by_event.starting_at(event, 0) {
            match is_cancelled && can_end(self.orders.at(slot)) {
                true => self.to_end.insert(event, slot),
                false => self.to_end.remove(&event, slot),
            }
        }
    }

    /// The cancelled events with their orders whose refund has not begun, in no particular order.
    pub(crate) fn of_cancelled_events(
        &self,
    ) -> impl Iterator<Item = (EventId, impl Iterator<Item = &Order>)> {
        self.to_end.keys().map(|&event| {
            let slots = self.to_end.starting_at(event, 0);
            (event, slots.map(|slot| self.orders.at(slot)))
        })
    }

    /// `cancelled`: the events that are cancelled.
    pub(crate) fn indexes_are_consistent(&self, cancelled: &BTreeSet<EventId>) -> bool {
        let orders = self.orders.sorted();
        let events: BTreeSet<EventId> = orders.iter().map(|order| order.event).collect();
        let listed = events.into_iter().flat_map(|event| {
            let orders = self.of_event(event, 0);
            orders.filter(move |(_, order)| order.event == event)
        });
        let orders = orders
            .iter()
            .filter(|it| cancelled.contains(&it.event) && can_end(it));
        let mut to_end = SlotSets::default();
        for (event, slot) in orders.filter_map(|it| Some((it.event, self.orders.find(&it.id)?))) {
            to_end.insert(event, slot);
        }
        listed.count() == self.orders.len() && self.cancelled == *cancelled && self.to_end == to_end
    }
}
