//! Record of the legs that have ended, so that a late `HoldLeg` request cannot hold seats for them again.
//!
//! A leg is remembered until every hold that was requested for it would have expired. At most [`ENDED_LEGS_MAX`] legs
//! are remembered. Forgetting a leg too early does no lasting harm: a late hold ends at its own deadline, and the home
//! shard releases it again.

use std::collections::BTreeSet;

use crate::digest::Digest;
use crate::ids::{LegKey, Timestamp};
use crate::limits::ENDED_LEGS_MAX;
use crate::table::Table;

#[derive(Clone, Debug, Default)]
pub(super) struct EndedLegs {
    until: Table<LegKey, Timestamp>,
    by_time: BTreeSet<(Timestamp, LegKey)>,
}

impl EndedLegs {
    /// Maximum number of outdated records of ended legs that are removed whenever a new record is added. The limit
    /// keeps each command fast.
    const PRUNED_PER_INSERT_MAX: usize = 4;

    pub(super) fn contains(&self, leg: LegKey) -> bool {
        !self.until.is_empty() && self.until.contains(&leg)
    }

    /// Remembers until the time `until` that `leg` has ended. If the leg is already remembered until a later time, the
    /// later time is kept.
    pub(super) fn insert(&mut self, leg: LegKey, until: Timestamp, now: Timestamp) {
        if let Some(before) = self.until.get(&leg).copied() {
            if before >= until {
                return;
            }
            self.by_time.remove(&(before, leg));
        }
        self.until.insert(leg, until);
        self.by_time.insert((until, leg));
        self.prune(now);
    }

    /// Ensures that every ended leg is forgotten at the time `latest` or earlier.
    pub(super) fn forget_by(&mut self, latest: Timestamp) {
        while let Some((until, leg)) = self.by_time.last().copied()
            && until > latest
        {
            self.by_time.pop_last();
            self.by_time.insert((latest, leg));
            self.until.insert(leg, latest);
        }
    }

    fn prune(&mut self, now: Timestamp) {
        for _ in 0..Self::PRUNED_PER_INSERT_MAX {
            let Some((until, leg)) = self.by_time.first().copied() else {
                return;
            };
            if until > now && self.by_time.len() <= probes::limit(ENDED_LEGS_MAX, 6) {
                return;
            }
            self.by_time.pop_first();
            self.until.remove(&leg);
        }
    }

    /// All ended legs in the order in which they will be forgotten.
    pub(super) fn iter(&self) -> impl Iterator<Item = (Timestamp, LegKey)> + '_ {
        self.by_time.iter().copied()
    }

    pub(super) fn digest(&self, digest: &mut Digest) {
        // `until` has the same entries by leg.
        let Self { by_time, until: _ } = self;
        digest.put_table("ended legs", by_time.len());
        for &(until, leg) in by_time {
            digest.put_time(until);
            digest.put_leg(leg);
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.until.heap_bytes() + self.by_time.len() * size_of::<(Timestamp, LegKey)>() * 3 / 2
    }
}
