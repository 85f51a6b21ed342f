//! The table of a shard's orders, except those that have ended unpaid. Its indexes, such as the index by event, are
//! derived from the orders and from the rules of their events.

use std::collections::{BTreeMap, BTreeSet};

use super::order::{Order, OrderState};
use super::pass_index::PassOwner;
use crate::ids::{BuyerId, EventId, OrderId};
use crate::slab::Slab;
use crate::slot_sets::SlotSets;

/// All orders of a shard that are not closed. For reading, the table dereferences to the slab that stores the orders.
/// An order's event and the owner of its queue pass must not change while it is in the table, because both are indexed.
#[derive(Clone, Debug, Default)]
pub(crate) struct OrderTable {
    orders: Slab<Order>,
    by_event: SlotSets<EventId>,
    cancelled: BTreeSet<EventId>,
    /// Index of the orders that belong to a cancelled event and whose refund has not begun. When an order's refund
    /// begins, the order is inserted into the table again, which removes it from this index.
    to_end: SlotSets<EventId>,
    /// Index of orders by buyer, only for events with areas: the low 32 bits of the buyer's id, and the order's slot.
    by_buyer: BTreeMap<EventId, BTreeSet<(u32, u32)>>,
    /// Index of the orders whose seats were reserved with the queue pass of a person other than the buyer. Each entry
    /// has the event, the owner of the pass, and the order's slot in the order table.
    by_pass_owner: BTreeSet<(EventId, PassOwner, u32)>,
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

    /// All orders, in no particular order.
    pub(crate) fn into_orders(self) -> impl Iterator<Item = Order> {
        self.orders.into_records()
    }

    /// Adds an order with a new id.
    pub(crate) fn insert(&mut self, order: Order) {
        let (event, buyer) = (order.event, order.buyer);
        let has_to_end = self.cancelled.contains(&event) && can_end(&order);
        let owner = order.pass_owner();
        let slot = self.orders.insert(order);
        if let Some(owner) = owner {
            self.by_pass_owner.insert((event, owner, slot));
        }
        self.by_event.insert(event, slot);
        if let Some(index) = self.by_buyer.get_mut(&event) {
            index.insert((buyer.0 as u32, slot));
        }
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
        if let Some(owner) = order.pass_owner() {
            self.by_pass_owner.remove(&(order.event, owner, slot));
        }
        if let Some(index) = self.by_buyer.get_mut(&order.event) {
            index.remove(&(order.buyer.0 as u32, slot));
        }
        Some(order)
    }

    /// The orders of an event with their slots, from the slot `first` on.
    pub(crate) fn of_event(&self, event: EventId, first: u32) -> impl Iterator<Item = (u32, &Order)> {
        let slots = self.by_event.starting_at(event, first);
        slots.map(|slot| (slot, self.orders.at(slot)))
    }

    /// A buyer's orders at an event. If the event has no index by buyer, the function scans all of the event's orders.
    pub(crate) fn of_buyer(&self, event: EventId, buyer: BuyerId) -> Vec<&Order> {
        let (key, is_own) = (buyer.0 as u32, |it: &&Order| it.buyer == buyer);
        let Some(index) = self.by_buyer.get(&event) else {
            return self.of_event(event, 0).map(|(_, it)| it).filter(is_own).collect();
        };
        let slots = index.range((key, 0)..=(key, u32::MAX));
        slots.map(|(_, slot)| self.orders.at(*slot)).filter(is_own).collect()
    }

    pub(super) fn has_pass_owners(&self) -> bool {
        !self.by_pass_owner.is_empty()
    }

    /// The orders at an event that were reserved with the queue pass of `owner` and now belong to other buyers.
    pub(super) fn of_pass_owner(&self, event: EventId, owner: PassOwner) -> impl Iterator<Item = &Order> {
        let all = (event, owner, 0)..=(event, owner, u32::MAX);
        let slots = self.by_pass_owner.range(all);
        slots.map(|(.., slot)| self.orders.at(*slot))
    }

    pub(crate) fn index_buyers(&mut self, event: EventId, is_indexed: bool) {
        if !is_indexed {
            self.by_buyer.remove(&event);
        } else if !self.by_buyer.contains_key(&event) {
            let orders = self.of_event(event, 0);
            let index = orders.map(|(slot, it)| (it.buyer.0 as u32, slot)).collect();
            self.by_buyer.insert(event, index);
        }
    }

    pub(crate) fn set_cancelled(&mut self, event: EventId, is_cancelled: bool) {
        let has_changed = if is_cancelled {
            self.cancelled.insert(event)
        } else {
            self.cancelled.remove(&event)
        };
        if !has_changed {
            return;
        }
        for slot in self.by_event.starting_at(event, 0) {
            if is_cancelled && can_end(self.orders.at(slot)) {
                self.to_end.insert(event, slot);
            } else {
                self.to_end.remove(&event, slot);
            }
        }
    }

    /// Each cancelled event, together with those of its orders whose refund has not begun. The events are not sorted.
    pub(crate) fn of_cancelled_events(&self) -> impl Iterator<Item = (EventId, impl Iterator<Item = &Order>)> {
        self.to_end.keys().map(|&event| {
            let slots = self.to_end.starting_at(event, 0);
            (event, slots.map(|slot| self.orders.at(slot)))
        })
    }

    /// Whether the indexes match the orders and `cancelled`, the set of cancelled events.
    pub(crate) fn indexes_are_consistent(&self, cancelled: &BTreeSet<EventId>) -> bool {
        let orders = self.orders.sorted();
        let events: BTreeSet<EventId> = orders.iter().map(|order| order.event).collect();
        let listed = events.into_iter().flat_map(|event| {
            let orders = self.of_event(event, 0);
            orders.filter(move |(_, order)| order.event == event)
        });
        let owned = orders
            .iter()
            .filter_map(|it| Some((it.event, it.pass_owner()?, self.orders.find(&it.id)?)));
        if self.by_pass_owner != owned.collect::<BTreeSet<_>>() {
            return false;
        }
        let orders = orders.iter().filter(|it| cancelled.contains(&it.event) && can_end(it));
        let mut to_end = SlotSets::default();
        for (event, slot) in orders.filter_map(|it| Some((it.event, self.orders.find(&it.id)?))) {
            to_end.insert(event, slot);
        }
        listed.count() == self.orders.len() && self.cancelled == *cancelled && self.to_end == to_end
    }
}
