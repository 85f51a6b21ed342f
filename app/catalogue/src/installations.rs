//! Tracks the installation of events in their shards.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cluster::route::own_shards;
use ledger::{EventId, ShardId, Timestamp};

use crate::{Catalogue, EventRecord, version};

impl Catalogue {
    /// The shards of a live or an archived event; `None` for other events. An event that is older than
    /// [`version::ROLES`] is in all shards that existed then.
    pub fn shards_of(&self, event: EventId) -> Option<BTreeSet<ShardId>> {
        let Some(record) = self.events.get(&event) else {
            let archived = self.archive.event(event)?;
            return Some(archived.contents.shards.iter().copied().collect());
        };
        if self.version() < version::ROLES {
            return Some(self.router()?.shards().collect());
        }
        let all = (event, ShardId(0))..=(event, ShardId(u16::MAX));
        let mut shards = own_shards(&record.plan);
        shards.extend(self.installed.range(all).map(|((_, shard), _)| *shard));
        Some(shards)
    }

    /// The version of each event that each shard has confirmed.
    pub fn installed(&self) -> impl Iterator<Item = (EventId, ShardId, u64)> {
        let installed = self.installed.iter();
        installed.map(|(&(event, shard), &version)| (event, shard, version))
    }

    /// Events of `shard` that are absent or outdated in it, at most `limit`.
    pub fn missing_installs(&self, shard: ShardId, limit: usize) -> Vec<Arc<EventRecord>> {
        let is_missing = |record: &&Arc<EventRecord>| {
            let plan = &record.plan;
            match self.installed.get(&(plan.event, shard)) {
                Some(version) => *version < plan.version,
                None => {
                    self.version() < version::ROLES
                        || plan.rules.waiting_room_shard == shard
                        || plan.sections.iter().any(|section| section.shard == shard)
                        || plan.rules.tour.iter().any(|it| it.registrars.contains(&shard))
                }
            }
        };
        let missing = self.events.values().filter(is_missing);
        missing.take(limit).cloned().collect()
    }

    /// Whether each of a live event's shards has confirmed its newest version.
    pub fn installed_everywhere(&self, event: EventId) -> bool {
        let Some((record, shards)) = self.events.get(&event).zip(self.shards_of(event)) else {
            return false;
        };
        shards.into_iter().all(|shard| {
            let installed = self.installed.get(&(event, shard));
            installed.is_some_and(|version| *version >= record.plan.version)
        })
    }

    /// The places that each shard has of events whose sale has not ended. Shards without any are absent.
    pub fn places_on_sale(&self, now: Timestamp) -> BTreeMap<ShardId, u64> {
        let mut places = BTreeMap::new();
        for record in self.events() {
            let rules = &record.plan.rules;
            let end = record.details.sale_end(rules.opens_at);
            if rules.sale.is_over() || end.is_some_and(|end| end <= now) {
                continue;
            }
            for section in &record.plan.sections {
                *places.entry(section.shard).or_default() += u64::from(section.layout.capacity());
            }
        }
        places
    }

    /// A shard may have installed an event whose confirmation was lost. Without an entry, that copy would never be
    /// updated or archived.
    pub(crate) fn keep_events_in_all_shards(&mut self) {
        for event in self.events.keys() {
            for shard in (1..=self.shards).map(ShardId) {
                self.installed.entry((*event, shard)).or_insert(0);
            }
        }
    }
}
