//! Orders of an event that belong together: those of one person, of one card, of one pattern of addresses, and those
//! whose tickets went to one recipient. So a ring of accounts is one entry.

use std::collections::{BTreeMap, BTreeSet};

use ledger::{BuyerId, Instrument};

use super::growth::HOUSEHOLD;
use super::paid_orders::PaidOrder;
use super::patterns::Pattern;

/// The orders of an event in groups, each by time. Two orders are in one group if a chain of these links connects them.
pub fn groups<'a>(orders: impl Iterator<Item = &'a PaidOrder>, patterns: &[Pattern]) -> Vec<Vec<&'a PaidOrder>> {
    let orders: Vec<&PaidOrder> = orders.collect();
    let mut sets = Sets((0..orders.len()).collect());
    let mut buyers: BTreeMap<BuyerId, usize> = BTreeMap::new();
    let mut cards: BTreeMap<Instrument, usize> = BTreeMap::new();
    for (at, order) in orders.iter().enumerate() {
        let same_buyer = *buyers.entry(order.buyer).or_insert(at);
        sets.join(at, same_buyer);
        if let Some(card) = order.card {
            let same_card = *cards.entry(card).or_insert(at);
            sets.join(at, same_card);
        }
    }
    let collectors = senders(orders.iter().copied()).into_values();
    let collectors = collectors.filter(|senders| senders.len() > HOUSEHOLD);
    let linked = patterns.iter().map(|pattern| pattern.buyers.clone());
    for linked in linked.chain(collectors.map(Vec::from_iter)) {
        let mut firsts = linked.iter().filter_map(|buyer| buyers.get(buyer));
        if let Some(first) = firsts.next() {
            firsts.for_each(|other| sets.join(*first, *other));
        }
    }
    let mut groups: BTreeMap<usize, Vec<&PaidOrder>> = BTreeMap::new();
    for (at, order) in orders.into_iter().enumerate() {
        groups.entry(sets.first(at)).or_default().push(order);
    }
    let mut groups: Vec<Vec<&PaidOrder>> = groups.into_values().collect();
    for group in &mut groups {
        group.sort_unstable_by_key(|order| (order.opened_at, order.id));
    }
    groups
}

/// For each recipient of tickets of these orders, the buyers from whom they are.
pub fn senders<'a>(orders: impl Iterator<Item = &'a PaidOrder>) -> BTreeMap<BuyerId, BTreeSet<BuyerId>> {
    let mut senders: BTreeMap<BuyerId, BTreeSet<BuyerId>> = BTreeMap::new();
    for order in orders {
        for recipient in order.recipients.iter().filter(|it| **it != order.buyer) {
            senders.entry(*recipient).or_default().insert(order.buyer);
        }
    }
    senders
}

/// Disjoint sets of numbers. Each number has an equal or smaller one of its set, and the smallest has itself.
struct Sets(Vec<usize>);

impl Sets {
    /// The smallest number of a set.
    fn first(&mut self, mut of: usize) -> usize {
        while self.0[of] != of {
            // Halves the way for the next search.
            self.0[of] = self.0[self.0[of]];
            of = self.0[of];
        }
        of
    }

    fn join(&mut self, one: usize, other: usize) {
        let (one, other) = (self.first(one), self.first(other));
        self.0[one.max(other)] = one.min(other);
    }
}
