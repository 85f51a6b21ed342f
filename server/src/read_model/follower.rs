//! The writer's work for one group: following its feed, and indexing the facts that a rebuild has skipped.

use std::time::Duration;

use catalogue::feed::FeedError;
use ledger::ShardId;
use raft_node::feed::Feed;

use super::pacer::Pacer;
use super::progress::Progress;
use super::rebuild::Rebuild;
use super::store::Slot;
use super::{histories, lists};
use crate::feed;
use crate::machines::Replicas;

/// Facts per batch. Between batches the writer checks how long it has worked.
const STEP_FACTS: usize = 100;
/// The same for the histories alone, which take few of the facts.
const BACKFILL_STEP_FACTS: u64 = 1_000;

/// It lives as long as one open database. After a failed write its progress is ahead, but that database is closed then.
pub struct Follower {
    group: ShardId,
    feed: Feed,
    progress: Progress,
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
            unavailable_since: None,
            rebuilt_at: None,
            backfill_failed_at: None,
        }
    }

    /// Adds new facts until a pause is due. Returns whether the database has all that the feed had before the call.
    pub async fn follow(&mut self, slot: &Slot, replicas: &Replicas, pacer: &mut Pacer) -> bool {
        let end = self.feed.range().end;
        while self.progress.last + 1 < end {
            if !pacer.has_time() {
                return false;
            }
            let from = self.progress.last + 1;
            let lines = match feed::read(&self.feed, self.group, from, STEP_FACTS).await {
                Ok(lines) if lines.is_empty() => return false,
                Ok(lines) => lines,
                Err(error) => {
                    if self.is_rebuild_due(error, pacer) {
                        self.rebuild(slot, replicas, pacer);
                    }
                    return false;
                }
            };
            self.unavailable_since = None;
            let mut batch = sled::Batch::default();
            for line in &lines {
                lists::put(&mut batch, self.group, line);
                histories::put(&mut batch, self.group, line);
                self.progress.last = line.number;
            }
            if !self.commit(slot, batch) {
                return false;
            }
        }
        true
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
            let mut batch = sled::Batch::default();
            let end = match feed::read(&self.feed, self.group, range.start, limit).await {
                Ok(lines) if !lines.is_empty() => {
                    for line in &lines {
                        histories::put(&mut batch, self.group, line);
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
            if !self.commit(slot, batch) {
                return;
            }
        }
        self.backfill_failed_at = (position > 0).then(|| pacer.now());
    }

    fn is_rebuild_due(&mut self, error: FeedError, pacer: &Pacer) -> bool {
        let since = *self.unavailable_since.get_or_insert(pacer.now());
        // Gaps are filled from their end, so the first fact of all would come last.
        let is_worth_waiting = error == FeedError::Unavailable && self.progress.last > 0;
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
            let is_written = rebuild.write(store, || !pacer.has_time() && pacer.pause())?;
            Ok(is_written.then_some(rebuild.last()))
        });
        let Some(Some(last)) = written else {
            return;
        };
        (self.rebuilt_at, self.unavailable_since) = (Some(pacer.now()), None);
        self.progress.skip_to(last);
        if self.commit(slot, sled::Batch::default()) {
            tracing::info!(shard = %group, changes = last, "the read model was rebuilt");
        }
    }

    /// Writes a batch with the progress. Returns false if the database is closed.
    fn commit(&self, slot: &Slot, mut batch: sled::Batch) -> bool {
        self.progress.put(&mut batch, self.group);
        slot.with(|store| Ok(store.db.apply_batch(batch)?))
            .is_some()
    }
}
