//! The duties of a table of the ledger. No field has a default, so a table does not compile until each of them is decided.

use super::Ledger;
use crate::clock::Rewind;
use crate::digest::Digest;
use crate::ids::{EventId, OrderId};
use crate::orders::Order;
use crate::part::{PART_ENTRIES_MAX, Part, RestoreError};

pub(super) struct Table {
    /// Writes the table's parts of a snapshot, in an order that does not depend on its history. An empty table has none.
    pub(super) save: fn(&Ledger) -> Parts<'_>,
    /// Writes the table into the ledger's digest. A new table uses [`Digest::put_unless_empty`].
    pub(super) digest: fn(&Ledger, &mut Digest),
    pub(super) scope: Scope,
    /// Forgets an order that ends unpaid, just before it is removed.
    pub(super) close: Option<fn(&mut Ledger, OrderId)>,
    /// Copies what a refund of the order reads into the ledger of a dry run.
    pub(super) dry_run: Option<fn(&Ledger, &Order, &mut Ledger)>,
    /// Moves the table's times after a reset of the clock, except those of sealed events (`reset_clock.rs`).
    pub(super) rewind: Option<fn(&mut Ledger, Rewind)>,
    /// Prepares the table of a copy, which may lack the newest log entries, for the given generation of the shard (`repair/`).
    pub(super) repair: Option<fn(&mut Ledger, u8)>,
}

/// The effect on a table when an event leaves the shard, because it is archived or removed.
pub(super) enum Scope {
    /// The entries belong to the shard, and stay.
    Shard,
    /// The event's entries are in its slice, and return with it.
    Archived {
        slice: for<'a> fn(&'a Ledger, &'a Slice) -> Parts<'a>,
        drop: fn(&mut Ledger, &Slice),
    },
    /// The event's entries are deleted, and do not return with it.
    Discarded { drop: fn(&mut Ledger, &Slice) },
    /// The entries follow from the orders. `add` is called for each order of a snapshot or a slice, before the later rows are restored.
    Index {
        add: fn(&mut Ledger, OrderId),
        drop: fn(&mut Ledger, &Slice),
    },
}

/// An event with its orders in this shard.
pub(super) struct Slice {
    pub(super) event: EventId,
    /// The ids of the event's orders: sorted when the slice is written, and in no particular order when it is dropped.
    pub(super) orders: Vec<OrderId>,
}

pub(super) type Parts<'a> = Box<dyn Iterator<Item = Part> + Send + 'a>;
pub(super) type Restored = Result<(), RestoreError>;

/// Splits entries into parts of bounded size. They are taken when their part is requested.
pub(super) fn chunks<'a, T: 'a>(
    entries: impl IntoIterator<Item = T, IntoIter: Send + 'a>,
    part: fn(Vec<T>) -> Part,
) -> Parts<'a> {
    let mut entries = entries.into_iter();
    Box::new(std::iter::from_fn(move || {
        let chunk: Vec<T> = entries.by_ref().take(PART_ENTRIES_MAX).collect();
        (!chunk.is_empty()).then(|| part(chunk))
    }))
}

/// Builds a list when its first entry is requested, so that the sorted copies of one table's parts are in memory one after the other.
pub(super) fn later<List: IntoIterator>(
    list: impl FnOnce() -> List,
) -> impl Iterator<Item = List::Item> {
    std::iter::once_with(list).flatten()
}

pub(super) fn no_parts(_: &Ledger) -> Parts<'_> {
    Box::new(std::iter::empty())
}

/// Restores entries that cannot contradict others.
pub(super) fn add_all<T>(entries: Vec<T>, add: impl FnMut(T)) -> Restored {
    entries.into_iter().for_each(add);
    Ok(())
}
