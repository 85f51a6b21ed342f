//! The time at which an order was opened, as used in the idempotency keys of its payments.

use std::hash::{Hash, Hasher};

use crate::ids::Timestamp;
use crate::version;

/// When an order was opened, in seconds since the Unix epoch; 0 for orders that were opened below version
/// [`PAYMENTS_TOLD_APART`](crate::version::PAYMENTS_TOLD_APART).
///
/// This time is part of the idempotency keys of the order's payment calls, so that two orders with the same id get
/// different keys. An id is reused if a buyer repeats a request after the shard has forgotten the first order.
///
/// A restore from a backup does not change the time. An order that is paid again after a restore therefore has the same
/// keys, and its buyer is not charged twice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OpenedAt(u32);

impl OpenedAt {
    pub(crate) fn at(now: Timestamp, version: u16) -> Self {
        if version >= version::PAYMENTS_TOLD_APART {
            Self((now.0 / 1_000) as u32)
        } else {
            Self(0)
        }
    }

    /// The order's opening time plus one second for each shard generation, that is, for each repair of the shard. A
    /// time of 0 stays 0.
    ///
    /// This time is part of the idempotency keys that are sent to the payment provider, so payments after a repair get
    /// new keys. New keys cannot cause a double charge, because the repair has already accounted for all payments that
    /// were made with the earlier keys.
    pub(crate) fn in_generation(self, generation: u8) -> Self {
        match self.0 {
            0 => self,
            seconds => Self(seconds.saturating_add(generation.into())),
        }
    }

    pub fn seconds(self) -> u32 {
        self.0
    }

    /// Checks that an answer of the payment provider is about this order, and not about an earlier order with the same
    /// id. `stated_s` is the order's opening time according to the answer, and must equal `self`. An answer without an
    /// opening time is accepted.
    pub(crate) fn fits(self, stated_s: Option<u32>) -> bool {
        stated_s.is_none_or(|stated| stated == self.0)
    }
}

impl From<u32> for OpenedAt {
    fn from(seconds: u32) -> Self {
        Self(seconds)
    }
}

/// Hashes an order's opening time for the state digest that replicas compare. A time of 0 is not hashed, so that
/// replicas of older releases, which store no opening time, compute the same digest.
impl Hash for OpenedAt {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self(seconds) = self;
        if *seconds > 0 {
            seconds.hash(state);
        }
    }
}
