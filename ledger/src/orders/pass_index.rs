//! The index of an order's pass in 4 bytes, and the owner of that pass.

use std::hash::{Hash, Hasher};

use crate::ids::BuyerId;

/// The index of a buyer in a waiting room; `u32::MAX` for an order without a pass. Real indexes are below
/// [`WAITING_ROOM_BUYERS_MAX`](crate::limits::WAITING_ROOM_BUYERS_MAX), so 4 bytes suffice.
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

/// Hashes as 8 bytes, so that replicas of earlier releases have the same digest.
impl Hash for PassIndex {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match *self {
            Self(u32::MAX) => u64::MAX.hash(state),
            Self(index) => u64::from(index).hash(state),
        }
    }
}

/// A person and the waiting room that has admitted them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PassOwner {
    pub buyer: BuyerId,
    /// The number of the sale phase; 0 for the event's own waiting room.
    pub phase: u8,
}
