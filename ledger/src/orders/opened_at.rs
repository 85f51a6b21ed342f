//! Opening time of an order, as its payment keys state it.

use std::hash::{Hash, Hasher};

use crate::ids::Timestamp;
use crate::version;

/// When an order was opened, in seconds since the Unix epoch; 0 for orders that were opened below version
/// [`PAYMENTS_TOLD_APART`](crate::version::PAYMENTS_TOLD_APART).
///
/// It is part of the idempotency keys of the order's payment calls. An order id is used again if a buyer repeats a
/// request after its order was forgotten, and the new order must not get the provider's answers about the old one.
/// A restore from a backup does not change it: an order that is paid again has the same keys, so its buyer is not charged
/// twice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OpenedAt(u32);

impl OpenedAt {
    pub(crate) fn at(now: Timestamp, version: u16) -> Self {
        match version >= version::PAYMENTS_TOLD_APART {
            true => Self((now.0 / 1_000) as u32),
            false => Self(0),
        }
    }

    /// Adds the shard's generation, which each repair raises, as seconds to the opening time. Payments after a repair thus get new
    /// idempotency keys. The repair has accounted for all payments under the earlier keys.
    pub(crate) fn in_generation(self, generation: u8) -> Self {
        match self.0 {
            0 => self,
            seconds => Self(seconds.saturating_add(generation.into())),
        }
    }

    pub fn seconds(self) -> u32 {
        self.0
    }

    /// Whether a payment answer can be about this order. `stated_s` is the time of opening that the answer states, if any.
    pub(crate) fn fits(self, stated_s: Option<u32>) -> bool {
        stated_s.is_none_or(|stated| stated == self.0)
    }
}

impl From<u32> for OpenedAt {
    fn from(seconds: u32) -> Self {
        Self(seconds)
    }
}

/// A zero is not hashed, so that replicas of releases without this field have the same digest.
impl Hash for OpenedAt {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self(seconds) = self;
        if *seconds > 0 {
            seconds.hash(state);
        }
    }
}
