//! Queries for totals and lists of orders in the journal's index, and the functions that keep this index up to date.

use std::collections::BTreeSet;
use std::ops::{Bound, Range};

use super::index::{Entry, Index};
use super::posting::Posting;
use super::totals::Totals;
use crate::Money;
use crate::ids::*;
use crate::orders::Order;
use crate::state::Ledger;

/// The orders that `index` lists for an event, sorted by id.
pub(crate) fn of_event(index: &BTreeSet<(EventId, OrderId)>, event: EventId) -> impl Iterator<Item = OrderId> + '_ {
    let all = (event, OrderId(0))..=(event, OrderId(u128::MAX));
    index.range(all).map(|(_, order)| *order)
}

impl Ledger {
    /// Sums of all postings of an event's orders in this shard; `None` without postings.
    pub fn totals(&self, event: EventId) -> Option<&Totals> {
        Some(&self.journal.index.events.get(&event)?.totals)
    }

    /// The money that would be refunded if an event were cancelled now. Example: orders have paid 500, of which 50 were
    /// refunded, so the result is 450.
    pub fn refundable(&self, event: EventId) -> Money {
        let event = self.journal.index.events.get(&event);
        event.map_or(Money::ZERO, |event| super::totals::unsigned(event.refundable))
    }

    /// Orders of an event for which a clerk has to pay out money, by id.
    pub fn orders_with_debts(&self, event: EventId) -> impl Iterator<Item = OrderId> + '_ {
        of_event(&self.journal.index.debts, event)
    }

    /// Orders of an event with a chargeback that was not won, by id.
    pub fn orders_with_chargebacks(&self, event: EventId) -> impl Iterator<Item = OrderId> + '_ {
        of_event(&self.journal.index.disputes, event)
    }

    pub(crate) fn orders_without_money(&self, event: EventId) -> impl Iterator<Item = OrderId> + '_ {
        of_event(&self.journal.index.without_money, event)
    }

    /// The orders that have granted store credit to a buyer, by id.
    pub fn orders_with_granted_credit(&self, buyer: BuyerId) -> impl Iterator<Item = &Order> {
        let all = (buyer, OrderId(0))..=(buyer, OrderId(u128::MAX));
        let keys = self.journal.index.credits.range(all);
        keys.filter_map(|(_, order)| self.order(*order))
    }

    /// The times within `period` at which a till has taken or paid money, each with its order, oldest first. `after` is
    /// the last entry of the previous page.
    pub fn till_movements(
        &self,
        period: Range<Timestamp>,
        after: Option<(Timestamp, OrderId)>,
    ) -> impl Iterator<Item = (Timestamp, OrderId)> + '_ {
        let first = Bound::Included((period.start, OrderId(0)));
        let from = (after.map_or(first, Bound::Excluded), Bound::Unbounded);
        let keys = self.journal.index.tills.range(from).copied();
        keys.take_while(move |(at, _)| *at < period.end)
    }

    fn index_entry(&self, order: &Order, postings: Vec<Posting>) -> Entry {
        Entry {
            event: order.event,
            order: order.id,
            postings,
            refundable: if order.is_paid() {
                self.payments.kept_of(order)
            } else {
                Money::ZERO
            },
            is_disputed: self.has_chargeback(order.id),
            has_lost_its_money: self.has_lost_its_money(order),
            credited: order
                .credit()
                .filter(|it| it.granted.is_positive())
                .map(|_| order.buyer),
        }
    }

    /// Adds an order to the totals of the journal and to the sales figures.
    pub(crate) fn count_order(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id) {
            let entry = self.index_entry(order, self.postings(order).into_owned());
            self.journal.index.add(&entry);
            self.on_order_counted(id, entry.income());
        }
    }

    /// Subtracts an order from the journal's totals and from the sales figures, because the order is about to change.
    /// `derived` are the postings that are computed from the order's state. They are used if the order has no stored
    /// postings.
    pub(super) fn uncount_order(&mut self, id: OrderId, derived: &[Posting]) {
        if let Some(order) = self.orders.get(&id) {
            let postings = self.journal.stored.get(&id).map_or(derived, Vec::as_slice);
            let entry = self.index_entry(order, postings.to_vec());
            self.journal.index.remove(&entry);
            self.before_paid_order_changes(id, entry.income());
        }
    }

    /// Removes an event and its orders from the journal's index. Called when the event leaves the shard.
    pub(crate) fn unindex_postings(&mut self, event: EventId) {
        for (_, order) in self.orders.of_event(event, 0) {
            let entry = self.index_entry(order, self.postings(order).into_owned());
            self.journal.index.unlist(&entry);
        }
        self.journal.index.events.remove(&event);
    }

    /// Adds all paid orders to the journal's totals and to the sales figures, after the ledger was restored from a
    /// snapshot.
    pub(crate) fn count_orders(&mut self) {
        let paid = |order: &Order| order.was_paid().then_some(order.id);
        for order in self.orders.find_some(usize::MAX, paid) {
            self.count_order(order);
        }
    }

    pub(crate) fn journal_index_is_consistent(&self) -> bool {
        let mut expected = Index::default();
        self.orders.any(|order| {
            expected.add(&self.index_entry(order, self.postings(order).into_owned()));
            false
        });
        expected == self.journal.index
    }
}
