//! The last message applied from each shard.

use std::collections::BTreeMap;

use crate::ids::ShardId;
use crate::outcome::Rejection;

/// The number of the last message that was applied from each sending shard.
#[derive(Clone, Debug, Default)]
pub struct Inboxes {
    last: BTreeMap<ShardId, u64>,
}

impl Inboxes {
    pub(crate) fn last(&self, from: ShardId) -> u64 {
        self.last.get(&from).copied().unwrap_or(0)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (ShardId, u64)> + '_ {
        let Self { last } = self;
        last.iter().map(|(from, last)| (*from, *last))
    }

    pub(crate) fn restore(&mut self, from: ShardId, last: u64) {
        self.last.insert(from, last);
    }

    /// Records that a batch of `count` messages has arrived from the shard `from`. The messages are numbered
    /// consecutively from `first`. Returns how many messages at the start of the batch were already received earlier.
    /// The caller must skip these and apply the rest.
    pub(crate) fn accept(&mut self, from: ShardId, first: u64, count: usize) -> Result<usize, Rejection> {
        let last = self.last(from);
        if first > last + 1 {
            // A correct sender never leaves out a message that was not acknowledged.
            return Err(Rejection::DeliveryGap { expected: last + 1 });
        }
        let repeats = (last + 1).saturating_sub(first).min(count as u64);
        if repeats > 0 {
            probes::reached(probes::Mark::DeliveredAgain);
        }
        let through = first.saturating_add(count as u64).saturating_sub(1);
        if through > last {
            self.last.insert(from, through);
        }
        Ok(repeats as usize)
    }
}
