//! The writer's work for one group: following its feed, and indexing the facts that a rebuild has skipped.

use std::time::Duration;

use catalogue::feed::FeedError;
use ledger::{OrderId, ShardId, shard_generation};
use raft_node::Client;
use raft_node::feed::Feed;

use super::batch::{Batch, Lines, atomic};
use super::pacer::Pacer;
use super::progress::Progress;
use super::rebuild::Rebuild;
use super::store::Slot;
use super::{differed, histories, holds};
use crate::feed;
use crate::machines::Replicas;

/// From this number of new facts on, a round waits for more
/// ([`Schedule::rush_interval`](super::pacer::Schedule::rush_interval)).
const RUSH_FACTS_MIN: u64 = 500;
/// The lines of such a batch take about 2 MB.
const BATCH_FACTS_MAX: u64 = 32_000;
/// Facts per read. Between reads the writer checks whether it may go on.
const STEP_FACTS: u64 = 500;
/// The same for the histories alone, which take few of the facts.
const BACKFILL_STEP_FACTS: u64 = 1_000;

/// It lives as long as one open database. After a failed write its progress is ahead, but that database is closed then.
pub struct Follower {
    group: ShardId,
    feed: Feed,
    progress: Progress,
    /// Whether the group's unpaid orders were read from its ledger.
    has_holds: bool,
    /// The facts after those of `progress`, while they are read and written. That can take several rounds.
    batch: Option<Batch>,
    batch_begun_at: Option<Duration>,
    /// Since when the next fact cannot be read.
    unavailable_since: Option<Duration>,
    rebuilt_at: Option<Duration>,
    /// When none of the skipped facts could be read.
    backfill_failed_at: Option<Duration>,
}

impl Follower {
    pub fn new(group: ShardId, feed: Feed, progress: Progress) -> Self {
        Self {
            group,
            feed,
            progress,
            has_holds: false,
            batch: None,
            batch_begun_at: None,
            unavailable_since: None,
            rebuilt_at: None,
            backfill_failed_at: None,
        }
    }

    /// Starts over if the replica was rebuilt after a difference that the database has not handled. Returns whether it
    /// has.
    pub fn start_over_if_rebuilt(&mut self, client: &Client, slot: &Slot, pacer: &mut Pacer) -> bool {
        let group = self.group;
        let Some(checkpoint) = client.rebuilt_after(group.0.into()) else {
            return false;
        };
        if slot.with(|store| differed::is_handled(store, group, checkpoint)) != Some(false) {
            return false;
        }
        slot.set_complete(false);
        *self = Self::new(group, self.feed.clone(), Progress::default());
        let (first, pause) = (self.feed.range().start, || !pacer.has_time() && pacer.pause());
        let removed = slot.with(|store| differed::remove_lines(store, group, checkpoint, first, pause));
        if removed == Some(true) {
            tracing::info!(shard = %group, "the read model follows the rebuilt replica anew");
        }
        true
    }

    /// Adds new facts until a pause is due. Returns whether the database has all that the feed had before the call.
    pub async fn follow(&mut self, slot: &Slot, replicas: &Replicas, pacer: &mut Pacer) -> bool {
        self.has_holds = self.has_holds || pacer.has_time() && self.refill_holds(slot, replicas);
        if !self.has_holds {
            return false;
        }
        let end = self.feed.range().end;
        while self.progress.last + 1 < end {
            if !pacer.has_time() {
                return false;
            }
            let Some(batch) = self.batch.take().or_else(|| self.begin_batch(end, replicas, pacer)) else {
                return false;
            };
            let can_continue = if batch.added < batch.last {
                self.read_step(batch, slot, replicas, pacer).await
            } else {
                self.write_step(batch, slot)
            };
            if !can_continue {
                return false;
            }
        }
        true
    }

    /// Returns false while the replica replays entries that the database includes, or if the database is closed.
    fn refill_holds(&self, slot: &Slot, replicas: &Replicas) -> bool {
        let Some(ledger) = replicas.ledgers.get(self.group) else {
            return true;
        };
        if ledger.read(|it, _, _| it.feed_sequence()) < self.progress.last {
            return false;
        }
        let refilled = slot.with(|store| {
            store.holds.refill(&ledger.copy().0);
            Ok(())
        });
        refilled.is_some()
    }

    /// A batch for the facts before number `end`; `None` while a rush is left to make it larger.
    fn begin_batch(&mut self, end: u64, replicas: &Replicas, pacer: &Pacer) -> Option<Batch> {
        let after = self.progress.last;
        let count = end - 1 - after;
        if (RUSH_FACTS_MIN..BATCH_FACTS_MAX).contains(&count)
            && !pacer.is_due(self.batch_begun_at, pacer.schedule.rush_interval)
        {
            return None;
        }
        self.batch_begun_at = Some(pacer.now());
        let ledger = replicas.ledgers.get(self.group);
        let stores_holds = ledger.is_some_and(|it| it.read(|it, _, _| holds::are_stored(it)));
        Some(Batch::new(after, after + count.min(BATCH_FACTS_MAX), stores_holds))
    }

    /// Adds facts to the batch. Returns false if the feed does not have the first of them, or the database is closed.
    async fn read_step(&mut self, mut batch: Batch, slot: &Slot, replicas: &Replicas, pacer: &mut Pacer) -> bool {
        let limit = STEP_FACTS.min(batch.last - batch.added) as usize;
        match feed::read(&self.feed, self.group, batch.added + 1, limit).await {
            Ok(lines) if !lines.is_empty() => {
                self.unavailable_since = None;
                let ledger = replicas.ledgers.get(self.group);
                let is_renewable = |order: OrderId| {
                    let ledger = ledger.as_ref();
                    ledger.is_some_and(|it| it.read(|it, _, _| it.expired_reservation(order).is_some()))
                };
                let added = slot.with(|store| {
                    for line in &lines {
                        batch.add(self.group, line, &store.holds, is_renewable);
                    }
                    Ok(())
                });
                if added.is_none() {
                    return false;
                }
            }
            // The facts before a gap are written first.
            _ if batch.added > self.progress.last => batch.last = batch.added,
            Ok(_) => return false,
            Err(error) => {
                if self.is_rebuild_due(error, pacer) {
                    self.rebuild(slot, replicas, pacer);
                }
                return false;
            }
        }
        self.batch = Some(batch);
        true
    }

    /// Writes some lines of the batch, or completes it. Returns false if the database is closed.
    fn write_step(&mut self, mut batch: Batch, slot: &Slot) -> bool {
        let lines = batch.take_step();
        if !lines.is_empty() {
            self.batch = Some(batch);
            return slot.with(|store| store.insert_in_order(lines)).is_some();
        }
        self.progress.last = batch.last;
        let completed = slot.with(|store| {
            store.holds.apply(batch.holds);
            store.insert_in_order(self.progress.lines(self.group))
        });
        completed.is_some()
    }

    /// Adds skipped facts to the histories until a pause is due.
    pub async fn backfill(&mut self, slot: &Slot, pacer: &Pacer) {
        if !pacer.is_due(self.backfill_failed_at, pacer.schedule.fetch_wait) {
            return;
        }
        let mut position = 0;
        while let Some(range) = self.progress.unindexed.get(position).cloned() {
            if !pacer.has_time() {
                return;
            }
            let limit = BACKFILL_STEP_FACTS.min(range.end - range.start) as usize;
            let mut indexed = Lines::new();
            let end = match feed::read(&self.feed, self.group, range.start, limit).await {
                Ok(lines) if !lines.is_empty() => {
                    for line in &lines {
                        histories::put(&mut indexed, self.group, line);
                    }
                    range.start + lines.len() as u64
                }
                Err(FeedError::Gone { first }) => first,
                Ok(_) | Err(FeedError::Unavailable) => {
                    position += 1;
                    continue;
                }
            };
            self.progress.index_until(position, end);
            if !self.commit(slot, indexed) {
                return;
            }
        }
        self.backfill_failed_at = (position > 0).then(|| pacer.now());
    }

    fn is_rebuild_due(&mut self, error: FeedError, pacer: &Pacer) -> bool {
        let since = *self.unavailable_since.get_or_insert(pacer.now());
        let last = self.progress.last;
        // No fact leads from one generation to the next.
        let is_repaired = shard_generation::of(last) < shard_generation::of(self.feed.range().end);
        // Gaps are filled from their end, so the first fact of all would come last.
        let is_worth_waiting = error == FeedError::Unavailable && last > 0 && !is_repaired;
        (!is_worth_waiting || pacer.is_due(Some(since), pacer.schedule.fetch_wait))
            && pacer.is_due(self.rebuilt_at, pacer.schedule.retry_interval)
    }

    fn rebuild(&mut self, slot: &Slot, replicas: &Replicas, pacer: &mut Pacer) {
        let group = self.group;
        let written = slot.with(|store| {
            let rebuild = Rebuild::of(replicas, group);
            // A state that was discarded after a panic is empty.
            if rebuild.last() <= self.progress.last {
                return Ok(None);
            }
            let pause = || !pacer.has_time() && pacer.pause();
            let is_written = rebuild.write(store, self.progress.last, pause)?;
            Ok(is_written.then_some(rebuild.last()))
        });
        let Some(Some(last)) = written else {
            return;
        };
        (self.rebuilt_at, self.unavailable_since) = (Some(pacer.now()), None);
        self.progress.skip_to(last);
        if self.commit(slot, Lines::new()) {
            tracing::info!(shard = %group, changes = last, "the read model was rebuilt");
        }
    }

    /// Writes lines and the progress atomically. Returns false if the database is closed.
    fn commit(&self, slot: &Slot, lines: Lines) -> bool {
        let mut batch = atomic(lines);
        self.progress.put(&mut batch, self.group);
        slot.with(|store| Ok(store.db.apply_batch(batch)?)).is_some()
    }
}
