//! The applier's part of a [check](crate::check): the copy at a checkpoint, and hiding and replacing a state that
//! differs.

use std::io;
use std::time::Duration;

use probes::planted;

use super::{Applier, index_of};
use crate::check_state::{Checkpoint, is_checkpoint};
use crate::halt::{Halt, Quarantine};
use crate::skip_marker;
use crate::storage::{HiddenState, QuarantineRecord, SnapshotData, codec};
use crate::types::{Entry, LogId, SnapshotMeta};

/// A replica that differs serves for at most this long while its record is written.
const RECORD_TIMEOUT: Duration = Duration::from_secs(1);
/// An encoded checkpoint has only a stamp.
const CHECKPOINT_BYTES_MAX: usize = 64;

impl Applier {
    /// Copies the state at a checkpoint. A replica that replays its log copies it only at the last one.
    pub(super) fn submit_checkpoint(&mut self, at: LogId) {
        if at.index() < self.next_checkpoint {
            return;
        }
        let later = self.log.read_encoded(at.index() + 1.., usize::MAX);
        let last = later.into_iter().rfind(|(_, payload)| {
            payload.len() <= CHECKPOINT_BYTES_MAX
                && codec::decode_payload(payload.clone()).is_ok_and(|it| is_checkpoint(&it))
        });
        if let Some((last, _)) = last {
            self.next_checkpoint = last.index;
            return;
        }
        let inner = self.replica.lock();
        let (state, feed_end) = (inner.machine.freeze(), inner.machine.feed_end());
        self.checks.submit(Checkpoint { at, state, feed_end });
    }

    /// Stops the replica, durably, and returns its state.
    pub(crate) async fn quarantine(&mut self, mut record: QuarantineRecord) -> HiddenState {
        record.applied = self.replica.lock().last.as_ref().map(codec::entry_id);
        let stored = self.checks.files.store(Some(&record));
        if tokio::time::timeout(RECORD_TIMEOUT, stored).await.is_err() {
            tracing::warn!(group = self.group, "the quarantine is recorded late");
        }
        if let Some(observer) = &self.observer {
            observer.quarantined(self.group, record.checkpoint);
        }
        let hidden = {
            let inner = self.replica.lock();
            HiddenState {
                meta: inner.snapshot_meta(),
                state: inner.machine.freeze(),
            }
        };
        self.hide(record);
        hidden
    }

    /// Records that the state of a quarantined replica is wrong.
    pub(crate) async fn outvote(&mut self) {
        if let Some(mut record) = self.checks.quarantine() {
            record.is_outvoted = true;
            self.checks.files.store(Some(&record)).await;
            self.hide(record);
        }
    }

    pub(super) fn hide(&mut self, record: QuarantineRecord) {
        let mut inner = self.replica.lock();
        let last = inner.last.unwrap_or(LogId::new_term_index(0, 0));
        let membership = inner.membership.clone();
        self.passed.get_or_insert((inner.last, membership));
        let (checkpoint, is_outvoted) = (record.checkpoint, record.is_outvoted);
        if is_outvoted {
            self.checks.void_digests();
        }
        self.checks.set_quarantine(Some(record));
        self.feed.set_hidden(true);
        self.halt.publish(Some(Halt {
            index: last.index() + 1,
            term: last.committed_leader_id().term,
            reason: format!("replicas differ at entry {checkpoint}"),
            has_state: false,
            is_unanswered: false,
            is_left_behind: is_outvoted,
            quarantine: Some(if is_outvoted {
                Quarantine::Rebuilding
            } else {
                Quarantine::NoMajority
            }),
        }));
        inner.machine.discard();
    }

    /// Ends a quarantine with another replica's snapshot, or without one with the replica's own. Then applies the
    /// entries that it has passed over. Does nothing if the replica is not quarantined, and leaves it quarantined after
    /// an error.
    pub(crate) async fn reinstate(&mut self, copy: Option<(SnapshotMeta, SnapshotData)>) -> io::Result<()> {
        let (Some(record), Some(passed)) = (self.checks.quarantine(), self.passed.clone()) else {
            return Ok(());
        };
        let last = index_of(&passed.0);
        let reinstated = async {
            match copy {
                Some((meta, data)) => {
                    let own = record.applied.map_or(0, |applied| applied.index);
                    if !(own + 1..=last).contains(&index_of(&meta.last_log_id)) {
                        return Err(io::Error::other("the copy does not fit this replica's log"));
                    }
                    let applied = self.load(&meta, data).await?;
                    self.applied.publish(applied);
                }
                None => self.restore_own().await?,
            }
            self.replay(last).await
        };
        if let Err(error) = reinstated.await {
            self.passed = Some(passed);
            self.hide(record);
            return Err(error);
        }
        self.end_quarantine().await;
        // An entry may have panicked in the replay.
        if self.passed.is_none() {
            self.halt.publish(None);
        }
        Ok(())
    }

    /// Prepares for another replica's state: drops the facts that may follow from a wrong one. Peers fill the gap.
    pub(super) async fn drop_doubtful_facts(&mut self) -> io::Result<()> {
        let Some(record) = self.checks.quarantine() else {
            return Ok(());
        };
        self.checks.void_digests();
        if planted!(WrongFactsKept) {
            return Ok(());
        }
        self.feed.rewind(record.equal_feed_end).await
    }

    pub(super) async fn end_quarantine(&mut self) {
        if self.checks.is_quarantined() {
            self.checks.files.store(None).await;
            self.checks.set_quarantine(None);
            self.feed.set_hidden(false);
            tracing::warn!(group = self.group, "the quarantine has ended");
        }
    }

    async fn restore_own(&mut self) -> io::Result<()> {
        let (next, empty) = {
            let mut inner = self.replica.lock();
            (inner.next_index(), inner.machine.discard())
        };
        let empty = empty.ok_or_else(|| io::Error::other("the state cannot be rebuilt"))?;
        self.rebuild(next, empty).await
    }

    /// Applies the entries up to `last`, which openraft counts as applied.
    async fn replay(&mut self, last: u64) -> io::Result<()> {
        let next = self.replica.lock().next_index();
        let entries = self.log.read_encoded(next.., usize::MAX);
        let markers = skip_marker::ranges(&entries);
        self.marked.extend(markers.iter().map(|range| *range.start()));
        // The other members have compared these checkpoints long ago.
        self.next_checkpoint = self.next_checkpoint.max(last + 1);
        self.passed = None;
        let mut entries = entries.into_iter();
        for index in next..=last {
            let found = entries.next().filter(|(id, _)| id.index == index);
            let (id, payload) = found.ok_or_else(|| io::Error::other("the log lacks an entry"))?;
            let payload = codec::decode_payload(payload).map_err(io::Error::other)?;
            let log_id = codec::log_id(id);
            self.apply_entry(Entry { log_id, payload }, None).await?;
        }
        Ok(())
    }
}
