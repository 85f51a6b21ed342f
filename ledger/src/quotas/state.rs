//! A shard's state for purchase limits: the known home shards of buyers and cards, and the ticket counts that other
//! shards have reported.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use super::{Claimant, Counter};
use crate::ids::{EventId, ShardId};

/// A placeholder shard id. Tickets that are reserved for an undecided cross-shard command are counted under it. No real
/// shard has this id.
const RESERVED: ShardId = ShardId(0);

#[derive(Clone, Debug, Default)]
pub(crate) struct Quotas {
    homes: BTreeMap<EventId, BTreeMap<Claimant, ShardId>>,
    /// The numbers of tickets that other shards have reported for the limits that this shard enforces, such as the
    /// limit per promo code. The keys are the event, the limit's counter and the reporting shard. Counts of 0 are not
    /// stored.
    counts: BTreeMap<EventId, BTreeMap<(Counter, ShardId), u32>>,
    /// Counters that the present command has changed. Empty between commands.
    pub(crate) changed: Vec<(EventId, Counter)>,
}

impl Quotas {
    pub(crate) fn home(&self, event: EventId, claimant: Claimant) -> Option<ShardId> {
        self.homes.get(&event)?.get(&claimant).copied()
    }

    pub(crate) fn set_home(&mut self, event: EventId, claimant: Claimant, home: ShardId) {
        self.homes.entry(event).or_default().insert(claimant, home);
    }

    /// The ticket counts that are stored for a range of counters: those that other shards have reported, and those that
    /// undecided transactions have reserved.
    pub(crate) fn range(
        &self,
        event: EventId,
        counters: RangeInclusive<Counter>,
    ) -> impl Iterator<Item = (Counter, u32)> + '_ {
        let keys = (*counters.start(), RESERVED)..=(*counters.end(), ShardId(u16::MAX));
        let counts = self.counts.get(&event).map(|counts| counts.range(keys));
        counts
            .into_iter()
            .flatten()
            .map(|((counter, _), count)| (*counter, *count))
    }

    /// How many tickets count towards the purchase limit `counter` in addition to those of this shard's own orders.
    /// These are the tickets that other shards have reported, and the tickets that undecided transactions have
    /// reserved.
    pub(crate) fn elsewhere(&self, event: EventId, counter: Counter) -> u32 {
        let counts = self.range(event, counter..=counter);
        counts.fold(0, |sum, (_, count)| sum.saturating_add(count))
    }

    pub(crate) fn change_count(&mut self, event: EventId, key: (Counter, ShardId), change: impl FnOnce(u32) -> u32) {
        let counts = self.counts.entry(event).or_default();
        let count = change(counts.remove(&key).unwrap_or(0));
        if count > 0 {
            counts.insert(key, count);
        }
    }

    pub(super) fn reserve(&mut self, event: EventId, limits: &[(Counter, u32)], tickets: u32) {
        for (counter, _) in limits {
            self.change_count(event, (*counter, RESERVED), |it| it.saturating_add(tickets));
        }
    }

    /// Ends a transaction's reservation of tickets against the purchase limits in `limits`. Called when the transaction
    /// is decided.
    ///
    /// If `used_by` names a shard, the tickets are added to that shard's count, until the shard next reports its own
    /// count. If `used_by` is `None`, the tickets no longer count towards the limits.
    pub(crate) fn end_reservation(
        &mut self,
        event: EventId,
        limits: &[(Counter, u32)],
        tickets: u32,
        used_by: Option<ShardId>,
    ) {
        for (counter, _) in limits {
            self.change_count(event, (*counter, RESERVED), |it| it.saturating_sub(tickets));
            if let Some(shard) = used_by {
                self.change_count(event, (*counter, shard), |it| it.saturating_add(tickets));
            }
        }
    }

    pub(crate) fn forget_event(&mut self, event: EventId) {
        self.homes.remove(&event);
        self.counts.remove(&event);
    }

    pub(crate) fn homes(&self) -> impl Iterator<Item = (EventId, Claimant, ShardId)> + '_ {
        self.homes.keys().flat_map(|event| self.homes_of(*event))
    }

    pub(crate) fn homes_of(&self, event: EventId) -> impl Iterator<Item = (EventId, Claimant, ShardId)> + '_ {
        let homes = self.homes.get(&event).into_iter().flatten();
        homes.map(move |(claimant, home)| (event, *claimant, *home))
    }

    pub(crate) fn counts(&self) -> impl Iterator<Item = (EventId, Counter, ShardId, u32)> + '_ {
        self.counts.keys().flat_map(|event| self.counts_of(*event))
    }

    pub(crate) fn counts_of(&self, event: EventId) -> impl Iterator<Item = (EventId, Counter, ShardId, u32)> + '_ {
        let counts = self.counts.get(&event).into_iter().flatten();
        counts.map(move |((counter, shard), count)| (event, *counter, *shard, *count))
    }
}
