//! Reads a stopped node's data directory and replays the log of every group.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use catalogue::Catalogue;
use cluster::SYSTEM_GROUP;
use ledger::{Ledger, ShardId, Timestamp};
use people::People;
use raft_node::Machine;
use raft_node::backup::{LogPosition, OfflineReplica, SurvivingData, SurvivingGroup};
use raft_node::platform::Platform;
use server::machines::SystemMachine;
use server::shared_state::SharedState;

use super::Error;
use super::checked_ledger::CheckedLedger;

/// Which part of a group's log was replayed.
#[derive(Clone, Debug)]
pub(super) struct LogExtent {
    /// Index of the last entry in the snapshot, 0 without one. Entries up to it were not replayed.
    pub(super) snapshot: u64,
    /// The last entry of the log.
    pub(super) last: LogPosition,
    /// Time stamp of the last entry, in ms since the Unix epoch.
    pub(super) last_at_ms: u64,
    /// Index of the last entry that the node knew to be committed.
    pub(super) committed: u64,
    /// The sets of voters: one, or two during joint consensus.
    pub(super) voters: Vec<BTreeSet<u64>>,
    /// The latest term and its leader, if the node knew one.
    pub(super) leader: Option<(u64, u64)>,
}

/// The data of one node, and the states at the ends of its logs.
pub(super) struct StoppedNode {
    pub(super) dir: PathBuf,
    pub(super) cluster: u128,
    pub(super) node: u64,
    /// When the directory was read, by the clock of this machine.
    pub(super) read_at: Timestamp,
    /// By group. A group of which the node has no data is missing.
    pub(super) logs: BTreeMap<u32, LogExtent>,
    pub(super) catalogue: Arc<SharedState<Catalogue>>,
    pub(super) people: Arc<SharedState<People>>,
    pub(super) shards: BTreeMap<ShardId, OfflineReplica<CheckedLedger>>,
}

impl StoppedNode {
    /// All entries of the logs are replayed, also those that the node did not know to be committed: it learns
    /// that an entry is committed with the next one, so the last entry of each group would always be missing.
    pub(super) async fn read(dir: &Path) -> Result<Self, Error> {
        if !dir.is_dir() {
            return Err(Error::Missing);
        }
        let platform = Platform::os(dir)?;
        let read_at = Timestamp(platform.clock.now_ms());
        let data = SurvivingData::open(platform).await?;
        let machine = SystemMachine::default();
        let mut node = Self {
            dir: dir.to_owned(),
            cluster: data.cluster,
            node: data.node,
            read_at,
            logs: BTreeMap::new(),
            catalogue: machine.catalogue.clone(),
            people: machine.people.clone(),
            shards: BTreeMap::new(),
        };
        node.replay(SYSTEM_GROUP, machine, data.group(SYSTEM_GROUP).await?)?;
        let shards = node.catalogue.read(|catalogue, _, _| catalogue.router());
        for shard in (1..=shards.map_or(0, |router| router.count())).map(ShardId) {
            let log = data.group(shard.0.into()).await?;
            let machine = CheckedLedger::new(shard, log.snapshot.map_or(0, |last| last.term));
            let replica = node.replay(shard.0.into(), machine, log)?;
            node.shards.insert(shard, replica);
        }
        data.close().await;
        Ok(node)
    }

    fn replay<M: Machine>(&mut self, group: u32, machine: M, log: SurvivingGroup) -> Result<OfflineReplica<M>, Error> {
        let failed = |source| Error::Replay { group, source };
        let mut replica = match log.parts {
            Some(parts) => OfflineReplica::from_snapshot_parts(machine, parts, log.snapshot),
            None => Ok(OfflineReplica::empty(machine)),
        }
        .map_err(failed)?;
        for entry in &log.entries {
            replica.apply(entry).map_err(failed)?;
        }
        if let Some(last) = replica.last() {
            let extent = LogExtent {
                snapshot: log.snapshot.map_or(0, |last| last.index),
                last,
                last_at_ms: replica.stamped_ms(),
                committed: log.committed,
                voters: log.configs,
                leader: log.leader.map(|leader| (log.term, leader)),
            };
            self.logs.insert(group, extent);
        }
        Ok(replica)
    }

    pub(super) fn ledger(&self, shard: ShardId) -> Option<&Ledger> {
        let replica = self.shards.get(&shard)?;
        Some(&replica.machine().ledger)
    }
}
