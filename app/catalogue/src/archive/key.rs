//! Keys by which a node's index finds the archived events of an order, a ticket, a payment or a person.

use ledger::{BuyerId, EventId, Ledger, OrderId, TicketId};

/// A hash of an id. Different ids can have the same key, so a reader confirms each hit in the event's file.
///
/// Files contain these numbers: the calculation never changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ArchiveKey(pub u64);

/// The answer of an index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Found {
    /// The events that are archived now and have one of the keys. Sorted, without repetitions.
    pub hits: Vec<(ArchiveKey, EventId)>,
    /// Whether the index has covered all archived events of the local catalogue replica. Otherwise hits may be missing.
    pub is_complete: bool,
}

impl ArchiveKey {
    pub fn order(order: OrderId) -> Self {
        Self::of(1, order.0)
    }

    /// A sold ticket, also a void one.
    pub fn ticket(ticket: TicketId) -> Self {
        Self::of(2, ticket.0)
    }

    /// The buyer of an order, or the holder of a ticket.
    pub fn person(person: BuyerId) -> Self {
        Self::of(3, person.0)
    }

    /// The number that people read to a clerk: the last 24 bits of an order's id.
    pub fn order_number(number: u32) -> Self {
        Self::of(4, (number & 0xff_ffff).into())
    }

    /// An online payment, by its reference. Files of releases before 0.7.0 lack these keys.
    pub fn payment(reference: &str) -> Self {
        let hash = reference.bytes().fold(0_u64, |hash, byte| mix(hash ^ u64::from(byte)));
        Self::of(5, hash.into())
    }

    /// The keys of everything in the slices of one event. Sorted, without repetitions.
    pub fn all_of(slices: &[Ledger]) -> Vec<Self> {
        let mut keys = Vec::new();
        for slice in slices {
            for order in slice.orders() {
                let number = Self::order_number(order.id.0 as u32);
                keys.extend([Self::order(order.id), number, Self::person(order.buyer)]);
                keys.extend(slice.online_payment(order.id).map(|it| Self::payment(it)));
            }
            let tickets = slice.tickets();
            keys.extend(tickets.sorted().iter().map(|it| Self::ticket(it.id)));
            let holders = tickets.records().into_iter().filter_map(|it| it.holder);
            keys.extend(holders.map(Self::person));
        }
        keys.sort_unstable();
        keys.dedup();
        keys
    }

    fn of(kind: u64, id: u128) -> Self {
        Self(mix(mix(mix(kind) ^ (id >> 64) as u64) ^ id as u64))
    }
}

/// The output function of SplitMix64.
fn mix(word: u64) -> u64 {
    let word = (word ^ (word >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let word = (word ^ (word >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    word ^ (word >> 31)
}
