//! Limits a group's log, and with it memory and the time of a restart: decides when a snapshot is built and
//! the log is purged (ADR 0095).
//!
//! The groups of a node take turns, so that only one copy of a state is in memory. openraft's own policy for
//! snapshots is off. After each snapshot it purges all but [`NodeConfig::keep_log_entries`] of the entries in it.

use std::sync::Arc;
use std::time::Duration;

use openraft::EntryPayload;
use openraft::error::Fatal;
use tokio::time::{Instant, timeout};

use crate::applier::index_of;
use crate::config::NodeConfig;
use crate::error::AdminError;
use crate::group::Group;
use crate::storage::codec;
use crate::types::TypeConfig;

/// Time before another attempt. openraft postpones a purge while a follower is being sent the entries, and
/// ignores a request for a snapshot while it builds one.
const PAUSE: Duration = Duration::from_secs(1);
/// A snapshot that takes longer is not waited for.
const SNAPSHOT_TIMEOUT: Duration = Duration::from_secs(60);
/// A snapshot up to this size costs so little that it does not wait for the log to outgrow it.
const SMALL_SNAPSHOT_BYTES: u64 = 4 << 20;
/// The log of a smaller snapshot may still have this size, so that a rush does not cause a snapshot every second.
const LOG_BYTES_MIN: u64 = 16 << 20;
/// A snapshot is built at the latest after this many times [`NodeConfig::snapshot_every_entries`].
const INTERVALS_MAX: u64 = 5;

/// Sizes of a group's log and its newest snapshot.
#[derive(Clone, Copy)]
struct Sizes {
    /// Applied entries behind the snapshot.
    entries: u64,
    log_bytes: u64,
    snapshot_bytes: u64,
}

impl Sizes {
    fn is_snapshot_due(self, config: &NodeConfig) -> bool {
        let is_outgrown = self.snapshot_bytes <= self.log_bytes.max(SMALL_SNAPSHOT_BYTES);
        let intervals = if is_outgrown { 1 } else { INTERVALS_MAX };
        self.entries / intervals >= config.snapshot_every_entries
    }

    /// Size above which the log is purged to a quarter. A log that is larger than the snapshot is not worth its memory:
    /// sending the snapshot is the shorter way to catch up.
    fn log_bytes_max(self, config: &NodeConfig) -> u64 {
        let worth_keeping = self.snapshot_bytes.max(LOG_BYTES_MIN);
        worth_keeping.min(config.log_bytes_max)
    }

    fn is_log_too_large(self, config: &NodeConfig) -> bool {
        self.log_bytes > self.log_bytes_max(config)
    }

    /// Whether the log may still grow for a replica that receives the snapshot. Beyond that, a newer
    /// snapshot is the shorter transfer.
    fn may_keep_log(self, config: &NodeConfig) -> bool {
        self.log_bytes <= self.snapshot_bytes.saturating_add(config.log_bytes_max)
    }
}

/// Keeps a replica's log below its limits, and replaces a snapshot that was reported as damaged, until the task
/// is dropped.
pub(crate) async fn run(group: Arc<Group>) {
    let config = &*group.config;
    let (mut applied, newest) = (group.applied.clone(), group.snapshots.watch_newest());
    let mut damage = newest.clone();
    let sizes = |applied: u64| {
        let newest = newest.borrow();
        Sizes {
            entries: applied.saturating_sub(newest.index()),
            log_bytes: group.log.bytes(),
            snapshot_bytes: newest.bytes,
        }
    };
    let has_work = |now: Sizes| now.is_snapshot_due(config) || now.is_log_too_large(config);
    loop {
        tokio::select! {
            biased;
            _ = damage.eventually(|newest| newest.is_damaged) => {}
            _ = applied.eventually(|at| has_work(sizes(at.index))) => {}
        }
        let turn = group.snapshot_turn.lock().await;
        let index = applied.borrow().index;
        let now = sizes(index);
        let is_kept = group.transfers.is_log_needed() && now.may_keep_log(config);
        let is_too_large = !is_kept && now.is_log_too_large(config);
        let purge = is_too_large.then(|| group.log.last_beyond(now.log_bytes_max(config) / 4));
        let purge = purge.flatten();
        let is_wanted = newest.borrow().is_damaged
            || (!is_kept && now.is_snapshot_due(config))
            || purge.is_some_and(|last| newest.borrow().index() < last.min(index));
        // An error means that consensus has stopped; the group's supervisor reports it.
        let is_built = if is_wanted { build(&group).await } else { Ok(false) };
        let Ok(is_built) = is_built else { return };
        drop(turn);
        // openraft purges nothing that no snapshot contains.
        if let Some(last) = purge
            && group.raft.trigger().purge_log(last).await.is_err()
        {
            return;
        }
        if !is_built || purge.is_some() {
            tokio::time::sleep(PAUSE).await;
        }
    }
}

/// Implements [`Node::rewrite_snapshot`](crate::Node::rewrite_snapshot).
pub(crate) async fn rewrite(group: &Group) -> Result<(), AdminError> {
    let _turn = group.snapshot_turn.lock().await;
    match build(group).await {
        Ok(true) => Ok(()),
        Ok(false) => Err(AdminError::Refused(
            "the replica is halted, or its disk is full or too slow".to_owned(),
        )),
        Err(fatal) => Err(AdminError::Refused(fatal.to_string())),
    }
}

/// Replaces as much of the log as possible by a snapshot.
pub(crate) async fn shorten(group: &Group) -> Result<(), AdminError> {
    let applied = group.applied.borrow().index;
    shorten_through(group, applied).await
}

/// Implements [`Node::purge_until`](crate::Node::purge_until).
pub(crate) async fn purge_until(group: &Group, until_ms: u64) -> Result<(), AdminError> {
    let applied = group.applied.borrow().index;
    let mut entries = group.log.read_encoded(..=applied, usize::MAX).into_iter();
    // From the end, because stamps go back at a reset of the clock.
    let last = entries.rfind(|(_, payload)| {
        let payload = codec::decode_payload(payload.clone());
        matches!(payload, Ok(EntryPayload::Normal(batch)) if batch.stamp.at_ms <= until_ms)
    });
    drop(entries);
    shorten_through(group, last.map_or(0, |(id, _)| id.index)).await
}

/// Builds a snapshot, and purges the log up to the applied entry `last`.
async fn shorten_through(group: &Group, last: u64) -> Result<(), AdminError> {
    if last == 0 {
        return Ok(());
    }
    rewrite(group).await?;
    let purged = group.raft.trigger().purge_log(last).await;
    purged.map_err(|fatal| AdminError::Refused(fatal.to_string()))?;
    let mut metrics = group.raft.data_metrics();
    let is_purged = metrics.until(|now| index_of(&now.purged) >= last);
    let waited = timeout(PAUSE, is_purged).await;
    waited.map(drop).map_err(|_| AdminError::OutcomeUnknown)
}

/// Builds a snapshot, also if no entry was applied since the last one. The caller holds
/// [`Group::snapshot_turn`]. Returns false if the replica is halted, or the snapshot is not durable in time.
pub(crate) async fn build(group: &Group) -> Result<bool, Fatal<TypeConfig>> {
    let mut newest = group.snapshots.watch_newest();
    let (before, began) = (newest.borrow().saves, Instant::now());
    while group.halted().is_none() && began.elapsed() < SNAPSHOT_TIMEOUT {
        group.raft.trigger().snapshot().await?;
        if let Ok(saved) = timeout(PAUSE, newest.eventually(|now| now.saves > before)).await {
            let mut metrics = group.raft.data_metrics();
            let known = metrics.until(|now| index_of(&now.snapshot) >= saved.index());
            // If openraft learns of it later, a purge is incomplete, and is repeated.
            let _ = timeout(PAUSE, known).await;
            return Ok(true);
        }
    }
    Ok(false)
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    fn config() -> NodeConfig {
        let listen = "127.0.0.1:1".parse().unwrap();
        NodeConfig::new(7, 1, listen, [].into(), vec![0])
    }

    fn sizes(entries: u64, log_bytes: u64, snapshot_bytes: u64) -> Sizes {
        Sizes {
            entries,
            log_bytes,
            snapshot_bytes,
        }
    }

    #[test]
    fn a_large_snapshot_is_replaced_when_the_log_has_outgrown_it_or_has_five_times_the_entries() {
        let is_due = |entries, log, file| sizes(entries, log, file).is_snapshot_due(&config());
        assert!(!is_due(19_999, 30 * MIB, 0));
        assert!(is_due(20_000, 1, 4 * MIB), "a small snapshot");
        assert!(!is_due(20_000, 1, 4 * MIB + 1));
        assert!(!is_due(99_999, 30 * MIB - 1, 30 * MIB));
        assert!(is_due(20_000, 30 * MIB, 30 * MIB));
        assert!(is_due(100_000, 1, 1_000 * MIB));
    }

    #[test]
    fn a_log_of_few_entries_is_purged_when_it_has_outgrown_the_snapshot() {
        for (snapshot, limit) in [(0, 16), (14, 16), (30, 30), (1_000, 64)] {
            let with_log = |log| sizes(1, log, snapshot * MIB).is_log_too_large(&config());
            assert!(!with_log(limit * MIB) && with_log(limit * MIB + 1));
        }
    }

    #[test]
    fn the_log_that_is_kept_for_a_transfer_is_limited() {
        assert!(sizes(0, 164 * MIB, 100 * MIB).may_keep_log(&config()));
        assert!(!sizes(0, 164 * MIB + 1, 100 * MIB).may_keep_log(&config()));
    }
}
