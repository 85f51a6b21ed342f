//! Applies the log of a stopped node to empty state machines, for offline verification.
//!
//! Opening the data directory repairs a torn tail of the log, as a start of the node would. Nothing else is
//! written.

use std::collections::BTreeMap;

use openraft::EntryPayload;
use openraft::storage::{RaftLogReader, RaftLogStorage};

use crate::machine::{self, Machine, RestoreError, UnsupportedEntry};
use crate::platform::Platform;
use crate::storage::{Storage, StorageError, StorageOptions};
use crate::types::Snapshot;

/// Why a directory could not be replayed.
#[derive(Debug, thiserror::Error)]
pub enum ReplayError {
    #[error(transparent)]
    Storage(#[from] StorageError),
    #[error("this is not a node's data directory: it has no identity file")]
    NoIdentity,
    #[error("group {group}: {source}")]
    Restore { group: u32, source: RestoreError },
    #[error("group {group}: {source}")]
    UnsupportedEntry { group: u32, source: UnsupportedEntry },
    #[error("group {group}: {source}")]
    Log { group: u32, source: std::io::Error },
}

/// The extent of one group's replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replayed {
    pub group: u32,
    /// Index of the last entry in the snapshot; 0 without one.
    pub snapshot_index: u64,
    /// Index of the last applied entry, which is the newest that the node knew to be committed.
    pub applied: u64,
    /// Number of later entries in the log. They were not applied, because perhaps no quorum has them.
    pub uncommitted: u64,
}

/// The ids of the cluster and the node to which a data directory belongs.
pub async fn owner(platform: &Platform) -> Result<(u128, u64), ReplayError> {
    let owner = Storage::owner(platform).await?;
    owner.ok_or(ReplayError::NoIdentity)
}

/// Replays the groups of `machines` up to the last entry that the node knew to be committed.
pub async fn replay<M: Machine>(
    platform: Platform,
    machines: &mut BTreeMap<u32, M>,
) -> Result<Vec<Replayed>, ReplayError> {
    let (cluster, node) = owner(&platform).await?;
    let storage = Storage::open(platform, cluster, node, StorageOptions::default()).await?;
    let mut done = Vec::new();
    for (&group, machine) in machines.iter_mut() {
        let (mut log, snapshots) = storage.group(group);
        let mut applied = 0;
        if let Some(Snapshot { meta, snapshot }) = snapshots.load().await? {
            machine
                .restore(snapshot)
                .map_err(|source| ReplayError::Restore { group, source })?;
            applied = meta.last_log_id.map_or(0, |id| id.index);
        }
        let snapshot_index = applied;
        let unreadable = |source| ReplayError::Log { group, source };
        let committed = log.read_committed().await.map_err(unreadable)?.map_or(0, |id| id.index);
        let last = log.get_log_state().await.map_err(unreadable)?.last_log_id;
        let last = last.map_or(0, |id| id.index);
        while applied < committed {
            let entries = log
                .limited_get_log_entries(applied + 1, committed + 1)
                .await
                .map_err(unreadable)?;
            if entries.is_empty() {
                break;
            }
            for entry in entries {
                applied = entry.log_id.index;
                let EntryPayload::Normal(batch) = entry.payload else {
                    continue;
                };
                let entry = machine::Entry {
                    index: applied,
                    term: entry.log_id.committed_leader_id().term,
                    stamp: batch.stamp,
                    commands: &batch.commands,
                    awaited: true,
                };
                machine
                    .apply(entry)
                    .map_err(|source| ReplayError::UnsupportedEntry { group, source })?;
            }
        }
        let uncommitted = last.saturating_sub(applied);
        done.push(Replayed {
            group,
            snapshot_index,
            applied,
            uncommitted,
        });
    }
    storage.close().await;
    Ok(done)
}
