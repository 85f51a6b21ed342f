//! Tables that store a list for each order or event. Saving, hashing, archiving and removal are generated from a
//! table's declaration in `mod.rs`.

use std::collections::BTreeMap;
use std::hash::Hash;

use super::Ledger;
use super::table::{Parts, Restored, Slice, add_all, chunks};
use crate::clock::Rewind;
use crate::digest::Digest;
use crate::ids::{EventId, OrderId};
use crate::orders::Order;
use crate::part::Part;

/// A table with one list for each order or event. An empty list is treated like a missing list.
///
/// A list is archived and restored with its event. An order's list is copied when a command on that order is tried in a
/// dry run, and is deleted if the order ends unpaid. A repair of the shard does not change the lists.
///
/// The declaration of such a table has these fields:
///
/// | field | meaning |
/// |---|---|
/// | `name` | the table's name in the ledger's digest, which must never change |
/// | `since` | the first cluster version in which commands may write to the table |
/// | `rewind` | adjusts an entry's times after a reset of the clock; `None` if it has at most times of past changes |
pub(super) type Lists<K, V> = BTreeMap<K, Vec<V>>;

/// The key of a table that stores one list for each order or event: an order id or an event id.
pub(super) trait Owner: Copy + Ord + Hash + Send + Sync {
    fn in_slice(slice: &Slice) -> &[Self];
    fn of(order: &Order) -> Self;
    /// Returns the key of the stored list that belongs to `order`, so that the list can be removed when the order ends
    /// unpaid. Returns `None` if lists with this key type belong to events instead of orders.
    fn ending_with(order: OrderId) -> Option<Self>;
    /// The event to which the list's owner belongs; `None` if the shard does not have that order or event.
    fn event(self, ledger: &Ledger) -> Option<EventId>;
}

impl Owner for OrderId {
    fn in_slice(slice: &Slice) -> &[Self] {
        &slice.orders
    }

    fn of(order: &Order) -> Self {
        order.id
    }

    fn ending_with(order: OrderId) -> Option<Self> {
        Some(order)
    }

    fn event(self, ledger: &Ledger) -> Option<EventId> {
        Some(ledger.order(self)?.event)
    }
}

impl Owner for EventId {
    fn in_slice(slice: &Slice) -> &[Self] {
        std::slice::from_ref(&slice.event)
    }

    fn of(order: &Order) -> Self {
        order.event
    }

    fn ending_with(_: OrderId) -> Option<Self> {
        None
    }

    fn event(self, ledger: &Ledger) -> Option<EventId> {
        ledger.event(self).map(|_| self)
    }
}

pub(super) fn save<K: Owner, V: Clone + Sync>(lists: &Lists<K, V>, part: fn(Vec<(K, V)>) -> Part) -> Parts<'_> {
    chunks(lists.iter().flat_map(entries), part)
}

pub(super) fn slice<'a, K: Owner, V: Clone + Sync>(
    lists: &'a Lists<K, V>,
    slice: &'a Slice,
    part: fn(Vec<(K, V)>) -> Part,
) -> Parts<'a> {
    let keys = K::in_slice(slice).iter();
    let wanted = keys.filter_map(|key| lists.get_key_value(key));
    chunks(wanted.flat_map(entries), part)
}

fn entries<'a, K: Copy, V: Clone>((key, list): (&'a K, &'a Vec<V>)) -> impl Iterator<Item = (K, V)> {
    list.iter().map(|entry| (*key, entry.clone()))
}

pub(super) fn restore<K: Owner, V>(lists: &mut Lists<K, V>, entries: Vec<(K, V)>) -> Restored {
    add_all(entries, |(key, it)| lists.entry(key).or_default().push(it))
}

pub(super) fn digest<K: Owner, V: Hash>(lists: &Lists<K, V>, name: &str, digest: &mut Digest) {
    // A snapshot does not keep an empty list.
    digest.put_unless_empty(name, lists.iter().filter(|(_, list)| !list.is_empty()));
}

pub(super) fn drop<K: Owner, V>(lists: &mut Lists<K, V>, slice: &Slice) {
    for key in K::in_slice(slice) {
        lists.remove(key);
    }
}

pub(super) fn close<K: Owner, V>(lists: &mut Lists<K, V>, order: OrderId) {
    if let Some(key) = K::ending_with(order) {
        lists.remove(&key);
    }
}

pub(super) fn copy<K: Owner, V: Clone>(lists: &Lists<K, V>, order: &Order, to: &mut Lists<K, V>) {
    if let Some((key, list)) = lists.get_key_value(&K::of(order)) {
        to.insert(*key, list.clone());
    }
}

pub(super) fn rewind<K: Owner, V>(
    ledger: &mut Ledger,
    field: fn(&mut Ledger) -> &mut Lists<K, V>,
    change: Option<fn(&mut V, Rewind)>,
    rewind: Rewind,
) {
    let Some(change) = change else { return };
    let mut lists = std::mem::take(field(ledger));
    for (key, list) in &mut lists {
        let event = key.event(ledger);
        if !event.is_some_and(|event| ledger.archive.is_sealed(event)) {
            list.iter_mut().for_each(|entry| change(entry, rewind));
        }
    }
    *field(ledger) = lists;
}

/// Whether the table contains a list that should not exist. That is any list while the cluster version is below
/// `since`, and any list for an order or event that the shard does not have.
pub(super) fn has_stray<K: Owner, V>(ledger: &Ledger, lists: &Lists<K, V>, since: u16) -> bool {
    let mut keys = lists.keys();
    keys.any(|key| ledger.version < since || key.event(ledger).is_none())
}
