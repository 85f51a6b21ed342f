//! Reads the groups of a stopped node for a recovery after the loss of a majority (ADR 0012): where each log
//! ends, which nodes voted, and the whole state.
//!
//! Opening takes the lock of the data directory, so it fails while the node runs. It repairs a torn tail of
//! the log, as a start of the node would. Nothing else is changed.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bytes::Bytes;
use openraft::EntryPayload;
use openraft::storage::{RaftLogReader, RaftLogStorage};

use super::{LogEntry, LogPosition};
use crate::platform::{Disk, Platform};
use crate::replay::ReplayError;
use crate::skip_marker;
use crate::storage::{EntryId, LogStore, Origin, QuarantineFiles, SnapshotStore, Storage, StorageOptions};
use crate::types::Membership;

/// The data directory of a stopped node.
pub struct SurvivingData {
    storage: Storage,
    disk: Arc<dyn Disk>,
    pub cluster: u128,
    pub node: u64,
    pub origin: Option<Origin>,
}

/// The data of one group.
#[derive(Clone, Debug, Default)]
pub struct SurvivingGroup {
    /// The latest term in which the node voted.
    pub term: u64,
    /// The leader of that term; `None` if the node did not know one.
    pub leader: Option<u64>,
    /// The last entry of the log or the snapshot.
    pub last: Option<LogPosition>,
    /// Index of the last entry that the node knew to be committed.
    pub committed: u64,
    /// The last entry in its snapshot.
    pub snapshot: Option<LogPosition>,
    /// The sets of voters as of the last entry: one, or two during joint consensus.
    pub configs: Vec<BTreeSet<u64>>,
    /// All members with their addresses.
    pub members: BTreeMap<u64, String>,
    /// The parts of the snapshot.
    pub parts: Option<Vec<Bytes>>,
    /// The entries behind the snapshot, committed or not. Those that an operator has skipped are blank.
    pub entries: Vec<LogEntry>,
    /// Whether the replica was quarantined because its state differs from that of the majority.
    pub is_outvoted: bool,
}

impl SurvivingData {
    pub async fn open(platform: Platform) -> Result<Self, ReplayError> {
        let owner = Storage::owner(&platform).await?;
        let (cluster, node) = owner.ok_or(ReplayError::NoIdentity)?;
        let origin = Origin::read(&*platform.disk).await?;
        let (options, disk) = (StorageOptions::default(), platform.disk.clone());
        let storage = Storage::open(platform, cluster, node, options).await?;
        Ok(Self {
            storage,
            disk,
            cluster,
            node,
            origin,
        })
    }

    /// The groups of which the node has data, in order.
    #[must_use]
    pub fn groups(&self) -> Vec<u32> {
        self.storage.groups()
    }

    /// Reads a group; empty if the node never had a replica of it.
    pub async fn group(&self, group: u32) -> Result<SurvivingGroup, ReplayError> {
        let (log, snapshots) = self.storage.group(group);
        let mut found = SurvivingGroup::read(group, log, &snapshots).await?;
        let snapshot = found
            .snapshot
            .map(|LogPosition { term, index }| EntryId { term, index });
        let quarantine = QuarantineFiles::read(&*self.disk, group, snapshot).await?;
        found.is_outvoted = quarantine.is_some_and(|record| record.is_outvoted);
        Ok(found)
    }

    /// Releases the data directory.
    pub async fn close(self) {
        self.storage.close().await;
    }
}

impl SurvivingGroup {
    /// Reads a replica, which may be running.
    pub(crate) async fn read(group: u32, mut log: LogStore, snapshots: &SnapshotStore) -> Result<Self, ReplayError> {
        let unreadable = |source| ReplayError::Log { group, source };
        let mut found = Self::default();
        if let Some(snapshot) = snapshots.load().await? {
            found.snapshot = snapshot.meta.last_log_id.map(LogPosition::from);
            found.set_membership(snapshot.meta.last_membership.membership());
            found.parts = Some(snapshot.snapshot);
        }
        found.last = found.snapshot;
        let first = found.snapshot.map_or(0, |last| last.index + 1);
        let mut entries = log.read_encoded(first.., usize::MAX);
        if entries.first().is_some_and(|(id, _)| id.index != first) {
            let purged = "a newer snapshot has replaced these entries: try again";
            return Err(unreadable(std::io::Error::other(purged)));
        }
        let skipped = skip_marker::ranges(&entries);
        skip_marker::blank_out(&mut entries, &skipped);
        for (id, payload) in entries {
            let at = LogPosition {
                term: id.term,
                index: id.index,
            };
            let entry = LogEntry { at, payload };
            let decoded = entry.decode();
            let decoded = decoded.map_err(|error| unreadable(std::io::Error::other(error)))?;
            if let EntryPayload::Membership(membership) = &decoded {
                found.set_membership(membership);
            }
            found.last = Some(at);
            found.entries.push(entry);
        }
        let vote = log.read_vote().await.map_err(unreadable)?;
        if let Some(vote) = vote {
            found.term = vote.leader_id.term;
            found.leader = vote.committed.then_some(vote.leader_id.voted_for);
        }
        let committed = log.read_committed().await.map_err(unreadable)?;
        let known = committed.map_or(0, |id| id.index());
        found.committed = known.max(found.snapshot.map_or(0, |last| last.index));
        Ok(found)
    }

    fn set_membership(&mut self, membership: &Membership) {
        self.configs = membership.get_joint_config().to_vec();
        let nodes = membership.nodes();
        self.members = nodes.map(|(node, peer)| (*node, peer.addr.clone())).collect();
    }

    /// Whether `survivors` contain a majority of every set of voters, so that no committed entry can be
    /// missing.
    pub fn has_majority(&self, survivors: &BTreeSet<u64>) -> bool {
        let quorum = |voters: &BTreeSet<u64>| 2 * voters.intersection(survivors).count() > voters.len();
        !self.configs.is_empty() && self.configs.iter().all(quorum)
    }
}
