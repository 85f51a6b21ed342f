//! The operations that every table of the ledger must define, such as saving, hashing and archiving. They are struct
//! fields without defaults, so a table that omits an operation does not compile.

use super::Ledger;
use crate::clock::Rewind;
use crate::digest::Digest;
use crate::ids::{EventId, OrderId};
use crate::orders::Order;
use crate::part::{PART_ENTRIES_MAX, Part, RestoreError};

pub(super) struct Table {
    /// Converts the table into snapshot parts; an empty table yields no parts. The sequence of the parts must depend
    /// only on the table's content, not on the sequence in which entries were added.
    pub(super) save: fn(&Ledger) -> Parts<'_>,
    /// Writes the table into the ledger's digest. A new table uses [`Digest::put_unless_empty`].
    pub(super) digest: fn(&Ledger, &mut Digest),
    pub(super) scope: Scope,
    /// Removes the table's entries for an order that ends unpaid. It is called just before the order itself is removed.
    pub(super) close: Option<fn(&mut Ledger, OrderId)>,
    /// Copies the entries that a refund of the order needs into a temporary ledger, on which the refund is tried first.
    pub(super) dry_run: Option<fn(&Ledger, &Order, &mut Ledger)>,
    /// Adjusts the timestamps in the table after the ledger's clock has been set back (`reset_clock.rs`). The
    /// timestamps of events that are sealed for archiving stay unchanged.
    pub(super) rewind: Option<fn(&mut Ledger, Rewind)>,
    /// The function that prepares the table for a repair of the shard (`repair/`). Its second argument is the shard
    /// generation that the repair starts. A repair works on a copy of the ledger, which may lack the newest log
    /// entries.
    pub(super) repair: Option<fn(&mut Ledger, u8)>,
}

/// The effect on a table when an event leaves the shard, because it is archived or removed.
pub(super) enum Scope {
    /// The table's entries belong to the shard as a whole, so they are kept when an event is archived or removed.
    Shard,
    /// The event's entries are archived with the event, and come back when it is restored.
    Archived {
        slice: for<'a> fn(&'a Ledger, &'a Slice) -> Parts<'a>,
        drop: fn(&mut Ledger, &Slice),
    },
    /// When an event is archived, its entries in the table are deleted. They are not recovered if the event is restored
    /// from the archive.
    Discarded { drop: fn(&mut Ledger, &Slice) },
    /// The table is an index that is derived from the orders. When a snapshot is restored, `add` rebuilds the index,
    /// one order at a time. The index is complete before the tables that are declared after the orders table are
    /// restored.
    Index {
        add: fn(&mut Ledger, OrderId),
        drop: fn(&mut Ledger, &Slice),
    },
}

/// An event and its orders in this shard. It selects the entries that each table archives or removes when the event
/// leaves the shard.
pub(super) struct Slice {
    pub(super) event: EventId,
    /// The ids of the event's orders. They are sorted when the event is archived, and in no particular order when the
    /// event is removed.
    pub(super) orders: Vec<OrderId>,
}

pub(super) type Parts<'a> = Box<dyn Iterator<Item = Part> + Send + 'a>;
pub(super) type Restored = Result<(), RestoreError>;

/// Splits entries into snapshot parts of bounded size. The entries of a part are read only when that part is requested.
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

/// Returns an iterator that calls `list` only when its first item is requested. Writing a snapshot uses this so that it
/// does not keep the sorted copies of several lists in memory at once.
pub(super) fn later<List: IntoIterator>(list: impl FnOnce() -> List) -> impl Iterator<Item = List::Item> {
    std::iter::once_with(list).flatten()
}

pub(super) fn no_parts(_: &Ledger) -> Parts<'_> {
    Box::new(std::iter::empty())
}

/// Restores each entry with `add`, for tables whose entries need no consistency check. It never fails.
pub(super) fn add_all<T>(entries: Vec<T>, add: impl FnMut(T)) -> Restored {
    entries.into_iter().for_each(add);
    Ok(())
}
