//! The raise of data from before the previous release to [`PREVIOUS`], the oldest cluster version at which this release
//! serves (ADR 0015).
//!
//! The system group's leader raises the catalogue once every member runs this release, and the leader of each shard
//! follows it. Until then a node replicates and changes members, but is not ready, refuses public requests, and runs no
//! jobs. Members of an earlier release may still be selling, so it is also [idle](Node::set_idle): a shard whose leader
//! runs no jobs would take orders, but no payments.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use catalogue::version::{NEWEST, PREVIOUS};
use catalogue::{Actor, AuditEntry, CatalogueCommand};
use cluster::SYSTEM_GROUP;
use futures::future::BoxFuture;
use ledger::ShardId;
use prometheus_client::metrics::gauge::ConstGauge;
use prometheus_client::registry::Registry;
use raft_node::{Client, LeaderTask, Leadership, Node};

use super::survey::survey;
use crate::background_task::BackgroundTask;
use crate::ledgers::SharedLedger;
use crate::machines::Replicas;

/// Pause between two looks at this node's replicas.
const LOOK_PAUSE: Duration = Duration::from_millis(20);
/// Pause between two surveys of the members.
pub(super) const SURVEY_PAUSE: Duration = Duration::from_millis(500);
const TIMEOUT: Duration = Duration::from_secs(5);

/// The progress of the raise, as this node's replicas show it.
pub struct Raise {
    replicas: Arc<Replicas>,
    /// What the latest survey has found against raising the catalogue.
    obstacle: Mutex<Option<String>>,
    /// Set when the catalogue was raised, so that later requests take no lock.
    is_done: AtomicBool,
    /// The same for all shards that this node had then.
    are_shards_done: AtomicBool,
}

impl Raise {
    pub(crate) fn new(replicas: Arc<Replicas>) -> Arc<Self> {
        Arc::new(Self {
            replicas,
            obstacle: Mutex::default(),
            is_done: AtomicBool::new(false),
            are_shards_done: AtomicBool::new(false),
        })
    }

    /// Why this node must not serve its data yet, for operators. Shards are no reason: services cannot use one that is
    /// not raised, and one that has lost its voters must not close the others.
    pub(crate) fn pending(&self) -> Option<String> {
        if self.is_done.load(Ordering::Relaxed) {
            return None;
        }
        let catalogue = &self.replicas.catalogue;
        let version = catalogue.read(|it, _, _| it.router().map(|_| it.version()))?;
        if version >= PREVIOUS {
            self.is_done.store(true, Ordering::Relaxed);
            return None;
        }
        let obstacle = self.obstacle.lock().unwrap_or_else(PoisonError::into_inner);
        let obstacle = obstacle.as_deref().unwrap_or("the members are being asked");
        Some(format!(
            "the data has cluster version {version}, and is raised to {PREVIOUS} when every member runs this release: {obstacle}"
        ))
    }

    /// Whether this node's replica of a group is at [`PREVIOUS`] or later.
    pub(crate) fn has_reached(&self, group: u32) -> bool {
        let Replicas { catalogue, ledgers, .. } = &*self.replicas;
        let version = match u16::try_from(group) {
            Ok(0) => Some(catalogue.read(|it, _, _| it.version())),
            Ok(shard) => ledgers
                .get(ShardId(shard))
                .map(|ledger| ledger.read(|it, _, _| it.version())),
            Err(_) => None,
        };
        version.is_some_and(|version| version >= PREVIOUS)
    }

    /// Whether a shard is known to decide by older rules than services expect. A replica without entries tells nothing.
    pub(crate) fn is_behind(&self, shard: ShardId) -> bool {
        let is_old = |ledger: SharedLedger| ledger.read(|it, index, _| index > 0 && it.version() < PREVIOUS);
        !self.are_shards_done.load(Ordering::Relaxed) && self.replicas.ledgers.get(shard).is_some_and(is_old)
    }

    /// Resolves when both the catalogue and `group` have reached [`PREVIOUS`].
    pub(crate) async fn wait_for(&self, group: u32) {
        let groups = [SYSTEM_GROUP, group];
        while !groups.iter().all(|it| self.has_reached(*it)) {
            tokio::time::sleep(LOOK_PAUSE).await;
        }
    }

    /// The same job, which begins only after the raise.
    pub(crate) fn before(self: &Arc<Self>, job: Arc<dyn LeaderTask>) -> Arc<dyn LeaderTask> {
        let raise = self.clone();
        Arc::new(AfterRaise { raise, job })
    }

    /// Runs until all groups are raised. `usher init` raises the catalogue of a new cluster, before it has shards.
    pub(crate) fn spawn(self: &Arc<Self>, id: u64, node: &Arc<Node>) -> BackgroundTask {
        // A strong reference would keep a stopping node alive.
        let (raise, client, node) = (self.clone(), node.client(), Arc::downgrade(node));
        let set_idle = move |is_idle| node.upgrade().inspect(|node| node.set_idle(is_idle)).is_some();
        BackgroundTask::spawn(async move {
            let attempts = async {
                while raise.pending().is_none() {
                    tokio::time::sleep(LOOK_PAUSE).await;
                }
                // Repeated, because a shard node may open further groups.
                while set_idle(true) {
                    raise.report(raise.attempt(id, &client).await.err());
                    tokio::time::sleep(SURVEY_PAUSE).await;
                }
            };
            tokio::select! {
                biased;
                () = raise.wait_for(SYSTEM_GROUP) => {}
                () = attempts => {}
            }
            set_idle(false);
            let ledgers = &raise.replicas.ledgers;
            while !ledgers.shards().all(|it| raise.has_reached(it.0.into())) {
                tokio::time::sleep(SURVEY_PAUSE).await;
            }
            raise.are_shards_done.store(true, Ordering::Relaxed);
        })
    }

    fn report(&self, obstacle: Option<String>) {
        let mut known = self.obstacle.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(obstacle) = obstacle.as_ref().filter(|_| obstacle != *known) {
            tracing::warn!(obstacle, "the data of an earlier release is not raised yet");
        }
        *known = obstacle;
    }

    /// Raises the catalogue if this node leads the system group.
    ///
    /// # Errors
    /// The obstacles, each with its remedy.
    async fn attempt(&self, id: u64, client: &Client) -> Result<(), String> {
        catch_up(client).await?;
        let found = survey(client, &self.replicas).await?;
        if found.version >= PREVIOUS {
            return Ok(());
        }
        // Also a member of the previous release is waited for: its operator may still want to go back.
        let obstacles = found.nodes.iter().filter_map(|it| it.obstacle(NEWEST));
        let obstacles: Vec<String> = obstacles.collect();
        if !obstacles.is_empty() {
            return Err(obstacles.join("; "));
        }
        let leader = client.leader(SYSTEM_GROUP);
        if leader.is_none_or(|leader| leader.borrow().node != Some(id)) {
            return Ok(());
        }
        propose_raise(client, PREVIOUS).await
    }
}

/// A replica that replays an old log has an old version and old members.
pub(super) async fn catch_up(client: &Client) -> Result<(), String> {
    let caught_up = async {
        let index = client.read_index(SYSTEM_GROUP, TIMEOUT).await?;
        client.wait_applied(SYSTEM_GROUP, index, TIMEOUT).await
    };
    let caught_up = caught_up.await.map(drop);
    caught_up.map_err(|error| format!("the system group does not answer ({error}): start the other nodes"))
}

pub(super) async fn propose_raise(client: &Client, to: u16) -> Result<(), String> {
    tracing::info!(to, "raising the data of an earlier release");
    let entry = AuditEntry {
        // Of two entries with the same id, only one is kept.
        id: u128::from(to),
        actor: Actor::Cluster,
        request: String::new(),
        action: "cluster.version".to_owned(),
        about: format!("version {to}"),
    };
    let command = CatalogueCommand::RaiseVersion { to };
    let command = catalogue::codec::encode_audited(Some(&entry), &command);
    let committed = client.propose(SYSTEM_GROUP, command, TIMEOUT).await;
    let committed = committed.map_err(|error| error.to_string())?;
    let outcome = catalogue::codec::decode_outcome(&committed.outcome);
    let outcome = outcome.map_err(|error| error.to_string())?;
    outcome.map(drop).map_err(|rejection| rejection.to_string())
}

pub(crate) fn register_metric(is_pending: bool, registry: &mut Registry) {
    let help = "1 while the node serves nothing, because the data of an older release is not raised yet";
    registry.register("usher_upgrade_waiting", help, ConstGauge::new(i64::from(is_pending)));
}

/// The reason why a node is not ready while a shard has not followed the catalogue.
pub(crate) fn shard_waits(shard: u32) -> String {
    format!("shard {shard} is not at cluster version {PREVIOUS} yet, for which it needs a leader")
}

struct AfterRaise {
    raise: Arc<Raise>,
    job: Arc<dyn LeaderTask>,
}

impl LeaderTask for AfterRaise {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (raise, job) = (self.raise.clone(), self.job.clone());
        Box::pin(async move {
            raise.wait_for(lead.group).await;
            job.run(lead).await;
        })
    }
}
