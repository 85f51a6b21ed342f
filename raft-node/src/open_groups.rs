//! Opens the replicas of all groups when a node starts.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use crate::applier::{Applier, Raft};
use crate::config::NodeConfig;
use crate::error::StartError;
use crate::failover::EndedLease;
use crate::feed::Files;
use crate::freshness::Freshness;
use crate::group::{Group, Leader};
use crate::machine::Machine;
use crate::platform::Platform;
use crate::proposal_queue::ProposalQueue;
use crate::storage::{DiskSpace, HaltRecord, LogStore, SnapshotStore, Storage};
use crate::transport::link::Links;
use crate::transport::network::Factory;
use crate::watch;

/// What all groups of a node share.
pub(crate) struct Opening<'a> {
    pub(crate) config: &'a Arc<NodeConfig>,
    pub(crate) platform: &'a Platform,
    pub(crate) storage: &'a Storage,
    pub(crate) links: &'a Arc<Links>,
    pub(crate) epoch: u64,
    pub(crate) disk_space: &'a Arc<DiskSpace>,
}

/// A group, and where its leader and its voters are published.
pub(crate) type OpenedGroup = (
    Arc<Group>,
    watch::Sender<Leader>,
    watch::Sender<BTreeSet<u64>>,
);

impl Opening<'_> {
    /// # Errors
    /// A group has no state machine, or its data cannot be trusted.
    pub(crate) async fn groups(
        &self,
        mut machines: BTreeMap<u32, Box<dyn Machine>>,
    ) -> Result<Vec<OpenedGroup>, StartError> {
        let mut groups = Vec::new();
        let (cluster, options) = (self.config.cluster_id, self.config.feed.clone());
        let feed_files = Files::new(self.platform, cluster, options, self.disk_space.clone());
        for &id in &self.config.groups {
            let machine = machines
                .remove(&id)
                .ok_or(StartError::Machines { group: id })?;
            let (log, snapshots) = self.storage.group(id);
            let (voters, known_voters) = watch::channel(BTreeSet::new());
            let network = Factory {
                config: self.config.clone(),
                epoch: self.epoch,
                group: id,
                links: self.links.clone(),
                appended: log.appended(),
                voters: known_voters,
            };
            let proposals = ProposalQueue::new(
                id,
                self.config.clone(),
                self.platform.clock.clone(),
                self.disk_space.clone(),
            );
            let record = HaltRecord::new(self.platform.disk.clone(), id);
            let stores = (log, snapshots, record, feed_files.clone());
            let opened = open_group(self.config, stores, machine, network, proposals).await?;
            groups.push((Arc::new(opened.0), opened.1, voters));
        }
        Ok(groups)
    }
}

async fn open_group(
    config: &Arc<NodeConfig>,
    (log, snapshots, halt_record, feed_files): (LogStore, SnapshotStore, HaltRecord, Arc<Files>),
    machine: Box<dyn Machine>,
    network: Factory,
    proposals: Arc<ProposalQueue>,
) -> Result<(Group, watch::Sender<Leader>), StartError> {
    let id = network.group;
    let refused = |reason: String| StartError::Group { group: id, reason };
    let observer = config.entry_observer.clone();
    let (halt, _) = watch::channel(None);
    let opened = Applier::open(
        id,
        machine,
        (log.clone(), snapshots.clone(), feed_files),
        halt.clone(),
        halt_record,
        observer,
    );
    let (applier, replica, applied) = opened.await?;
    let feed = applier.feed().clone();
    let raft_config = config
        .raft()
        .validate()
        .map_err(|error| refused(error.to_string()))?;
    let raft_config = Arc::new(raft_config);
    let raft = Raft::new(config.node_id, raft_config, network, log.clone(), applier)
        .await
        .map_err(|error| refused(error.to_string()))?;
    // The only voter need not wait for an election timeout.
    let voters: Vec<u64> = raft.voter_ids().collect();
    if voters == [config.node_id] {
        let elected = raft.trigger().elect(false).await;
        elected.map_err(|error| refused(error.to_string()))?;
    }
    let (publisher, leader) = watch::channel(Leader::default());
    let group = Group {
        id,
        config: config.clone(),
        raft,
        replica,
        applied,
        halt,
        skip_attempt: AtomicU64::new(0),
        leader,
        ended_lease: EndedLease::default(),
        proposals,
        freshness: Freshness::default(),
        log,
        snapshots,
        feed,
        stamper: std::sync::Mutex::default(),
    };
    Ok((group, publisher))
}
