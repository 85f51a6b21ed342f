//! A front's views: copies of the seats and waiting rooms of the events that its buyers ask for, with their part of the
//! catalogue.
//!
//! Invariants: a view never goes back to an earlier log index, and its age is an upper bound. The age counts from when
//! the front *asked*, plus the age of the replica that answered.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};
use std::time::Duration;

use catalogue::backend::Freshness;
use catalogue::{Catalogue, EventRecord};
use ledger::queue::{RoomCopy, RoomImage};
use ledger::seats::SeatsCopy;
use ledger::{EventId, ShardId, shard_generation};
use probes::planted;
use proto::error::required;
use proto::wire::Wire;
use proto::{DecodeError, v1};
use raft_node::platform::Clock;
use raft_node::watch;

use super::service::house_revision;
use super::wire;

/// With more, those that were used least recently are dropped.
const VIEWS_MAX: usize = 256;
/// Events that one query adds. Any client can ask for events that do not exist.
const WANTED_MAX: usize = 64;
/// A view that is not read for this long is dropped.
const IDLE_MS_MAX: u64 = 60_000;
/// A view is replaced after this time, which drops old marks of the waiting room and repairs what no revision shows.
const REPLACED_AFTER_MS: u64 = 30_000;
/// The clocks of two machines may drift apart by one part in this many.
const DRIFT_DIVISOR: u64 = 1_000;

pub(super) struct Views {
    clock: Arc<dyn Clock>,
    state: RwLock<State>,
    wanted: Mutex<BTreeSet<EventId>>,
    /// Counts the updates.
    updates: watch::Sender<u64>,
}

#[derive(Default)]
struct State {
    /// It has exactly the events of `events`.
    catalogue: Catalogue,
    system_index: u64,
    events: BTreeMap<EventId, EventView>,
}

/// Times are in ms of the monotonic clock.
struct EventView {
    record: Arc<EventRecord>,
    /// Of the house when the view was made: views share the catalogue's houses.
    house_revision: u64,
    shards: BTreeMap<ShardId, ShardView>,
    made_ms: u64,
    used_ms: AtomicU64,
}

pub(super) struct ShardView {
    pub(super) seats: SeatsCopy,
    pub(super) room: Option<RoomCopy>,
    index: u64,
    asked_ms: u64,
    /// The age of the replica that has answered.
    replica_age_ms: u64,
}

impl ShardView {
    fn freshness(&self, now_ms: u64) -> Freshness {
        let mut since_ms = now_ms.saturating_sub(self.asked_ms);
        planted!(ViewUnderstatesAge => since_ms = 0);
        let since_ms = since_ms + since_ms / DRIFT_DIVISOR + 1;
        Freshness {
            index: self.index,
            age_ms: self.replica_age_ms.saturating_add(since_ms),
        }
    }

    fn update(&mut self, record: &EventRecord, wire: v1::ShardView, asked_ms: u64) -> Result<(), DecodeError> {
        let v1::ReplicaAge { index, age_ms } = required(wire.age, "age")?;
        if !wire.is_unchanged {
            for section in wire.sections {
                let updated = self.seats.update(&wire::decode_section(section)?);
                required(updated.ok(), "a section of the plan")?;
            }
            self.seats.standby_sections = Wire::decode(wire.standby_sections, "standby_sections")?;
            // The first image after a repair has all cursor marks.
            let is_continued = shard_generation::of(index) == shard_generation::of(self.index);
            let earlier = self.room.take().filter(|_| is_continued);
            if let Some(saved) = wire.room {
                let image = RoomImage {
                    saved: Wire::decode(saved, "room")?,
                    joined: wire.joined,
                    moved: wire.moved,
                };
                self.room = Some(RoomCopy::new(&record.plan, image, earlier));
            }
        }
        (self.index, self.asked_ms, self.replica_age_ms) = (index, asked_ms, age_ms);
        Ok(())
    }
}

impl EventView {
    fn known(&self, now_ms: u64) -> v1::KnownView {
        let mut revisions = vec![0; self.record.plan.sections.len()];
        for section in self.shards.values().flat_map(|it| it.seats.view().sections()) {
            revisions[usize::from(section.key().section.0)] = section.revision();
        }
        let shards = self.shards.iter().map(|(shard, view)| v1::KnownShard {
            shard: shard.encode(),
            index: view.index,
        });
        let room = self.shards.values().find_map(|view| view.room.as_ref());
        let is_due = now_ms.saturating_sub(self.made_ms) > REPLACED_AFTER_MS;
        v1::KnownView {
            event: self.record.plan.event.encode(),
            version: if is_due { 0 } else { self.record.plan.version },
            house_revision: self.house_revision,
            shards: shards.collect(),
            revisions,
            cursor: room.map_or(0, |room| room.view().progress()),
            has_draw: room.is_some_and(|room| room.view().draw().is_some()),
        }
    }

    fn update(&mut self, shards: Vec<v1::ShardView>, asked_ms: u64) -> Result<(), DecodeError> {
        for wire in shards {
            let shard = Wire::decode(wire.shard, "shard")?;
            let view = self.shards.entry(shard).or_insert_with(|| ShardView {
                seats: SeatsCopy::new(&self.record.plan, shard),
                room: None,
                index: 0,
                asked_ms,
                replica_age_ms: u64::MAX,
            });
            view.update(&self.record, wire, asked_ms)?;
        }
        Ok(())
    }
}

impl Views {
    pub(super) fn new(clock: Arc<dyn Clock>) -> Self {
        Self {
            clock,
            state: RwLock::default(),
            wanted: Mutex::default(),
            updates: watch::channel(0).0,
        }
    }

    pub(super) fn now_ms(&self) -> u64 {
        self.clock.monotonic().as_millis() as u64
    }

    pub(super) fn read_catalogue<T>(&self, look: impl FnOnce(&Catalogue) -> T) -> T {
        look(&self.read().catalogue)
    }

    /// `None` without a view, which the next query then asks for.
    pub(super) fn event(&self, event: EventId) -> Option<Arc<EventRecord>> {
        if let Some(view) = self.read().events.get(&event) {
            view.used_ms.store(self.now_ms(), Ordering::Relaxed);
            return Some(view.record.clone());
        }
        let mut wanted = self.wanted();
        if wanted.len() < WANTED_MAX {
            wanted.insert(event);
        }
        None
    }

    pub(super) fn read_shard<T>(
        &self,
        event: EventId,
        shard: ShardId,
        look: impl FnOnce(&ShardView, Freshness) -> T,
    ) -> Option<T> {
        let state = self.read();
        let view = state.events.get(&event)?.shards.get(&shard)?;
        Some(look(view, view.freshness(self.now_ms())))
    }

    /// Resolves when the view has a later index, or is dropped. The view counts as used meanwhile.
    pub(super) async fn changed(&self, event: EventId, shard: ShardId, index: u64) {
        let mut updates = self.updates.receiver();
        loop {
            let seen = *updates.borrow();
            let now = self
                .event(event)
                .and_then(|_| self.read_shard(event, shard, |it, _| it.index));
            if now.is_none_or(|now| now > index) {
                return;
            }
            updates.eventually(|count| *count > seen).await;
        }
    }

    pub(super) fn count(&self) -> usize {
        self.read().events.len()
    }

    /// The age of the oldest view; `None` without any.
    pub(super) fn age(&self) -> Option<Duration> {
        let (state, now_ms) = (self.read(), self.now_ms());
        let shards = state.events.values().flat_map(|view| view.shards.values());
        let age_ms = shards.map(|view| view.freshness(now_ms).age_ms).max();
        age_ms.map(Duration::from_millis)
    }

    pub(super) fn adopt_cluster(&self, excerpt: Catalogue) {
        self.write().catalogue.adopt_cluster(excerpt);
    }

    /// Drops the views that are not needed, and asks for the changes of the others and for the wanted ones. `None` if
    /// there are none.
    pub(super) fn next_query(&self) -> Option<v1::ViewsQuery> {
        let mut wanted = std::mem::take(&mut *self.wanted());
        let (mut state, now_ms) = (self.write(), self.now_ms());
        let mut by_use: Vec<_> = state
            .events
            .iter()
            .map(|(event, view)| (view.used_ms.load(Ordering::Relaxed), *event))
            .collect();
        by_use.sort_unstable();
        let excess = by_use.len().saturating_sub(VIEWS_MAX);
        let idle = by_use.partition_point(|(used_ms, _)| used_ms + IDLE_MS_MAX < now_ms);
        state.drop_views(by_use[..excess.max(idle)].iter().map(|(_, event)| *event));

        wanted.retain(|event| !state.events.contains_key(event));
        let new = wanted.into_iter().map(|event| v1::KnownView {
            event: event.encode(),
            ..v1::KnownView::default()
        });
        let known = state.events.values().map(|view| view.known(now_ms));
        let events: Vec<_> = known.chain(new).collect();
        let plans = state.catalogue.documents().iter().map(|(id, _)| id.encode());
        (!events.is_empty()).then(|| v1::ViewsQuery {
            events,
            system_index: state.system_index,
            plans: plans.collect(),
        })
    }

    /// Takes over the answer to the last query, which was sent at `asked_ms`.
    ///
    /// # Errors
    /// The answer about an event could not be read. Its view is dropped, so core nodes answer its requests.
    pub(super) fn update(&self, answer: v1::Views, asked_ms: u64) -> Result<(), DecodeError> {
        let mut dropped: Vec<EventId> = Wire::decode(answer.without_view, "without_view")?;
        let (mut result, mut has_excerpts) = (Ok(()), false);
        self.write().system_index = answer.system_index;
        for wire in answer.events {
            let event = Wire::decode(wire.event, "event")?;
            let updated = if wire.excerpt.is_empty() {
                self.update_view(event, wire.shards, asked_ms)
            } else {
                has_excerpts = true;
                self.replace_view(event, wire, asked_ms)
            };
            if updated.is_err() {
                dropped.push(event);
                result = updated;
            }
        }
        let mut state = self.write();
        state.drop_views(dropped.into_iter());
        if has_excerpts {
            state.drop_unused();
        }
        drop(state);
        self.updates.publish_if(|count| {
            *count += 1;
            true
        });
        result
    }

    fn update_view(&self, event: EventId, shards: Vec<v1::ShardView>, asked_ms: u64) -> Result<(), DecodeError> {
        required(self.write().events.get_mut(&event), "excerpt")?.update(shards, asked_ms)
    }

    /// The new view is made before the lock is taken.
    fn replace_view(&self, event: EventId, wire: v1::EventView, asked_ms: u64) -> Result<(), DecodeError> {
        let excerpt = wire::decode_excerpt(wire.excerpt)?;
        let record = required(excerpt.event(event), "event")?.clone();
        let chart = record.details.chart;
        let mut view = EventView {
            house_revision: house_revision(&excerpt, &record),
            record,
            shards: BTreeMap::new(),
            made_ms: asked_ms,
            used_ms: AtomicU64::new(asked_ms),
        };
        view.update(wire.shards, asked_ms)?;
        let mut state = self.write();
        let has_plan = |it: &Catalogue| chart.is_none_or(|chart| it.documents().contains(chart));
        required(
            (has_plan(&excerpt) || has_plan(&state.catalogue)).then_some(()),
            "hall plan",
        )?;
        if let Some(earlier) = state.events.get(&event) {
            *view.used_ms.get_mut() = earlier.used_ms.load(Ordering::Relaxed);
        }
        state.catalogue.adopt_event(excerpt);
        state.events.insert(event, view);
        Ok(())
    }

    // A panic leaves each view at a state that its shard has had, or between two of them.
    fn read(&self) -> RwLockReadGuard<'_, State> {
        self.state.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> RwLockWriteGuard<'_, State> {
        self.state.write().unwrap_or_else(PoisonError::into_inner)
    }

    fn wanted(&self) -> MutexGuard<'_, BTreeSet<EventId>> {
        self.wanted.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    fn drop_views(&mut self, events: impl Iterator<Item = EventId>) {
        let dropped = events.filter_map(|event| self.events.remove(&event));
        if dropped.count() > 0 {
            self.drop_unused();
        }
    }

    fn drop_unused(&mut self) {
        let events = &self.events;
        self.catalogue.retain_adopted(|event| events.contains_key(&event));
    }
}
