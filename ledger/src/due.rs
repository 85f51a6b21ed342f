//! The index of all deadlines of a shard, sorted by time (P5).
//!
//! The `Tick` command handles passed deadlines in the order (time, kind, id), so all replicas handle the same
//! deadlines. The code that adds a deadline also removes it when it is no longer needed. It is harmless to handle a
//! deadline late, because each decision compares the relevant deadline with the clock again.

use std::collections::BTreeSet;

use crate::ids::{EventId, LegKey, OrderId, PackedId, TicketId, Timestamp};

/// The kind of a deadline, with the id of the object to which it belongs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Due {
    /// A deadline of an order: its hold expires, or it has waited too long for its seats to be pinned or for its
    /// payment.
    Order(OrderId),
    /// The expiry of seats that this shard holds for an order whose home is another shard.
    Leg(LegKey),
    /// The draw of a waiting room, or the next step of its admission cursor.
    WaitingRoom(EventId),
    /// The time at which this shard reports its number of remaining tickets (stock) to an event's waiting room.
    Stock(EventId),
    /// The end of a ticket's resale listing.
    Resale(TicketId),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DueIndex {
    entries: BTreeSet<Entry>,
}

/// An entry of the deadline index: a timestamp and the [`Due`] item that is due at that time. The pair is packed to
/// save memory, because every hold has an entry. Entries sort in the same order as the unpacked pairs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Entry {
    at: u64,
    kind: u8,
    id: PackedId,
    leg: u8,
}

const _: () = assert!(size_of::<Entry>() <= 32);

impl Entry {
    fn new(at: Timestamp, due: Due) -> Self {
        let (kind, id, leg) = match due {
            Due::Order(order) => (0, order.0, 0),
            Due::Leg(LegKey { order, leg }) => (1, order.0, leg),
            Due::WaitingRoom(event) => (2, event.0, 0),
            Due::Stock(event) => (3, event.0, 0),
            Due::Resale(ticket) => (4, ticket.0, 0),
        };
        Self {
            at: at.0,
            kind,
            id: PackedId::of(id),
            leg,
        }
    }

    fn due(self) -> (Timestamp, Due) {
        let id = self.id.id();
        let due = match self.kind {
            0 => Due::Order(OrderId(id)),
            1 => Due::Leg(LegKey {
                order: OrderId(id),
                leg: self.leg,
            }),
            2 => Due::WaitingRoom(EventId(id)),
            3 => Due::Stock(EventId(id)),
            _ => Due::Resale(TicketId(id)),
        };
        (Timestamp(self.at), due)
    }
}

impl DueIndex {
    /// Adds the deadline `due` at the time `at` to the index. Adding the same deadline with the same time again has no
    /// effect.
    pub fn set(&mut self, at: Timestamp, due: Due) {
        self.entries.insert(Entry::new(at, due));
    }

    pub fn clear(&mut self, at: Timestamp, due: Due) {
        self.entries.remove(&Entry::new(at, due));
    }

    /// The earliest deadline.
    pub fn next(&self) -> Option<Timestamp> {
        self.entries.first().map(|entry| Timestamp(entry.at))
    }

    /// Removes and returns the first entry that is due at `now`.
    pub fn pop_due(&mut self, now: Timestamp) -> Option<(Timestamp, Due)> {
        if self.next()? > now {
            return None;
        }
        self.entries.pop_first().map(Entry::due)
    }

    pub fn contains(&self, at: Timestamp, due: Due) -> bool {
        self.entries.contains(&Entry::new(at, due))
    }

    /// All deadlines with the work that is due at each, earliest first.
    pub fn iter(&self) -> impl Iterator<Item = (Timestamp, Due)> + '_ {
        let Self { entries } = self;
        entries.iter().map(|entry| entry.due())
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Goal: the index of deadlines stores its entries in a compact form, but returns them unchanged. They are sorted
    /// by timestamp, and then by their [`Due`] value.
    #[test]
    fn packed_entries_sort_by_timestamp_and_then_as_due_does() {
        let ids = [0u128, 1, u128::from(u64::MAX), 1 << 64, u128::MAX];
        let dues = ids.into_iter().flat_map(|id| {
            let order = OrderId(id);
            let leg = |leg| Due::Leg(LegKey { order, leg });
            let (room, stock) = (Due::WaitingRoom(EventId(id)), Due::Stock(EventId(id)));
            let resale = Due::Resale(TicketId(id));
            [Due::Order(order), leg(0), leg(255), room, stock, resale]
        });
        let mut plain: Vec<(Timestamp, Due)> = dues
            .flat_map(|due| [3, 1, u64::MAX].map(|at| (Timestamp(at), due)))
            .collect();
        let mut index = DueIndex::default();
        plain.iter().for_each(|(at, due)| index.set(*at, *due));
        plain.sort_unstable();
        assert!(index.iter().eq(plain));
    }

    #[test]
    fn entries_come_due_in_order_of_time_and_kind_and_never_early() {
        let mut due = DueIndex::default();
        let order = OrderId(5);
        due.set(Timestamp(20), Due::Order(order));
        due.set(Timestamp(10), Due::WaitingRoom(EventId(1)));
        due.set(Timestamp(10), Due::Leg(LegKey { order, leg: 0 }));
        due.set(Timestamp(10), Due::Leg(LegKey { order, leg: 1 }));
        due.clear(Timestamp(10), Due::Leg(LegKey { order, leg: 1 }));
        assert_eq!(due.next(), Some(Timestamp(10)));
        assert_eq!(due.pop_due(Timestamp(9)), None);
        let first = Due::Leg(LegKey { order, leg: 0 });
        assert_eq!(due.pop_due(Timestamp(10)), Some((Timestamp(10), first)));
        assert_eq!(
            due.pop_due(Timestamp(10)),
            Some((Timestamp(10), Due::WaitingRoom(EventId(1))))
        );
        assert_eq!(due.pop_due(Timestamp(19)), None);
        assert_eq!(due.pop_due(Timestamp(25)), Some((Timestamp(20), Due::Order(order))));
        assert!(due.is_empty());
    }
}
