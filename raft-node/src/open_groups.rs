//! Opens replicas: in parallel, first their snapshots, then their logs.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::identity;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use futures::future::{BoxFuture, join_all};

use crate::applier::{Applier, Raft, ReplicaStores};
use crate::check_state::Checks;
use crate::config::NodeConfig;
use crate::error::StartError;
use crate::failover::EndedLease;
use crate::feed::Files;
use crate::freshness::Freshness;
use crate::generation;
use crate::group::{Group, Leader};
use crate::machine::Machine;
use crate::platform::Platform;
use crate::proposal_queue::ProposalQueue;
use crate::storage::{DiskSpace, HaltRecord, LogStore, QuarantineFiles, Storage, codec};
use crate::transport::link::Links;
use crate::transport::network::Factory;
use crate::watch;

/// What all groups of a node share.
pub(crate) struct Opening {
    pub(crate) config: Arc<NodeConfig>,
    pub(crate) platform: Platform,
    pub(crate) storage: Storage,
    pub(crate) links: Arc<Links>,
    pub(crate) epoch: u64,
    pub(crate) disk_space: Arc<DiskSpace>,
    pub(crate) feed_files: Arc<Files>,
    pub(crate) snapshot_turn: Arc<tokio::sync::Mutex<()>>,
}

/// A group, and where its leader and its voters are published.
pub(crate) type OpenedGroup = (Arc<Group>, watch::Sender<Leader>, watch::Sender<BTreeSet<u64>>);

impl Opening {
    /// # Errors
    /// The data of a group cannot be trusted.
    pub(crate) async fn groups(
        &self,
        machines: BTreeMap<u32, Box<dyn Machine>>,
    ) -> Result<Vec<OpenedGroup>, StartError> {
        let ids: Vec<u32> = machines.keys().copied().collect();
        let restoring = machines.into_iter();
        let restoring: Vec<_> = restoring.map(|(id, it)| self.restore(id, it)).collect();
        // No group takes part in consensus before all snapshots are verified.
        let restored: Result<Vec<_>, _> = join_all(restoring).await.into_iter().collect();
        let starting: Vec<_> = restored?.into_iter().map(tokio::spawn).collect();
        let mut groups = Vec::new();
        for (started, group) in join_all(starting).await.into_iter().zip(ids) {
            let started = started.map_err(|error| error.to_string()).and_then(identity);
            groups.push(started.map_err(|reason| StartError::Group { group, reason })?);
        }
        Ok(groups)
    }

    /// Restores a group's snapshot. Returns the work that replays its log and starts consensus.
    async fn restore(
        &self,
        id: u32,
        machine: Box<dyn Machine>,
    ) -> Result<BoxFuture<'static, Result<OpenedGroup, String>>, StartError> {
        let (config, snapshot_turn) = (self.config.clone(), self.snapshot_turn.clone());
        let (log, snapshots) = self.storage.group(id);
        let (halt, _) = watch::channel(None);
        let checks = Checks::new(QuarantineFiles::new(&self.platform, &self.disk_space, id));
        let stores = ReplicaStores {
            log: log.clone(),
            snapshots: snapshots.clone(),
            feed_files: self.feed_files.clone(),
            halt_record: HaltRecord::new(self.platform.disk.clone(), id),
        };
        let opened = Applier::open(
            id,
            machine,
            stores,
            halt.clone(),
            checks.clone(),
            config.entry_observer.clone(),
        );
        let (applier, replica, applied) = opened.await?;
        let (voters, known_voters) = watch::channel(BTreeSet::new());
        let network = Factory {
            config: config.clone(),
            epoch: self.epoch,
            group: id,
            links: self.links.clone(),
            appended: log.appended(),
            voters: known_voters,
            snapshots: snapshots.clone(),
            transfers: Arc::default(),
            checks: checks.clone(),
        };
        let proposals = ProposalQueue::new(id, config.clone(), self.platform.clock.clone(), self.disk_space.clone());
        Ok(Box::pin(async move {
            let (feed, transfers) = (applier.feed().clone(), network.transfers.clone());
            let raft = start_consensus(&config, network, log.clone(), applier).await?;
            let (publisher, leader) = watch::channel(Leader::default());
            let group = Group {
                id,
                config,
                raft,
                replica,
                applied,
                halt,
                checks,
                skip_attempt: AtomicU64::new(0),
                leader,
                ended_lease: EndedLease::default(),
                proposals,
                freshness: Freshness::default(),
                log,
                snapshots,
                transfers,
                snapshot_turn,
                feed,
                stamper: std::sync::Mutex::default(),
            };
            Ok((Arc::new(group), publisher, voters))
        }))
    }
}

async fn start_consensus(
    config: &NodeConfig,
    network: Factory,
    log: LogStore,
    applier: Applier,
) -> Result<Raft, String> {
    let settings = config.raft().validate();
    let settings = Arc::new(settings.map_err(|error| error.to_string())?);
    let last = log.last_id().map(codec::log_id);
    let is_superseded = generation::is_superseded(log.promises().term, last.as_ref());
    let raft = Raft::new(config.node_id, settings, network, log, applier).await;
    let raft = raft.map_err(|error| error.to_string())?;
    // The only voter need not wait for an election timeout.
    let voters: Vec<u64> = raft.voter_ids().collect();
    if voters == [config.node_id] && !is_superseded {
        let elected = raft.trigger().elect(false).await;
        elected.map_err(|error| error.to_string())?;
    }
    Ok(raft)
}
