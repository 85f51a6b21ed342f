//! Compact storage of an order's queue pass: the buyer's index in the waiting room in 4 bytes, and the owner of the
//! pass.

use std::hash::{Hash, Hasher};

use crate::ids::BuyerId;

/// The index of the queue pass with which an order was opened, which identifies the buyer in the waiting room.
/// `u32::MAX` means that the order has no queue pass. Four bytes suffice, because indexes are below
/// [`WAITING_ROOM_BUYERS_MAX`](crate::limits::WAITING_ROOM_BUYERS_MAX).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct PassIndex(u32);

impl PassIndex {
    pub(super) fn new(index: Option<u64>) -> Self {
        let largest = u32::MAX - 1;
        Self(index.map_or(u32::MAX, |index| {
            u32::try_from(index).map_or(largest, |index| index.min(largest))
        }))
    }

    pub(super) fn get(self) -> Option<u64> {
        (self.0 != u32::MAX).then_some(self.0.into())
    }
}

/// Hashes the 4-byte index as a `u64`, as earlier releases do, so that replicas of all releases compute the same state
/// digest.
impl Hash for PassIndex {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match *self {
            Self(u32::MAX) => u64::MAX.hash(state),
            Self(index) => u64::from(index).hash(state),
        }
    }
}

/// The owner of a queue pass: the buyer to whom it was issued, and the sale phase whose waiting room has issued it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PassOwner {
    pub buyer: BuyerId,
    /// The number of the sale phase; 0 for the event's own waiting room.
    pub phase: u8,
}
