//! The raise of data from before the previous release to [`PREVIOUS`], the oldest cluster version at which this release serves (ADR 0015).
//!
//! The system group's leader raises the catalogue once every member runs this release, and the leader of each shard follows it. Until
//! then a node replicates and changes members, but is not ready, refuses public requests, and runs no jobs.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use catalogue::version::{NEWEST, PREVIOUS};
use catalogue::{Actor, AuditEntry, CatalogueCommand};
use cluster::SYSTEM_GROUP;
use futures::future::BoxFuture;
use ledger::ShardId;
use raft_node::{Client, LeaderTask, Leadership, Node};

use super::survey::{NodeRelease, survey};
use crate::background_task::BackgroundTask;
use crate::machines::Replicas;

/// Pause between two looks at this node's replicas.
const LOOK_PAUSE: Duration = Duration::from_millis(20);
/// Pause between two surveys of the members.
const SURVEY_PAUSE: Duration = Duration::from_millis(500);
const TIMEOUT: Duration = Duration::from_secs(5);

/// The progress of the raise, as this node's replicas show it.
pub struct Raise {
    replicas: Arc<Replicas>,
    /// What the latest survey has found against raising the catalogue.
    obstacle: Mutex<Option<String>>,
    /// Set when all replicas were raised, so that later requests take no locks.
    is_done: AtomicBool,
}

impl Raise {
    pub(crate) fn new(replicas: Arc<Replicas>) -> Arc<Self> {
        Arc::new(Self {
            replicas,
            obstacle: Mutex::default(),
            is_done: AtomicBool::new(false),
        })
    }

    /// Why this node must not serve its data yet, for operators. A replica without entries has no data, so it is no reason.
    pub(crate) fn pending(&self) -> Option<String> {
        if self.is_done.load(Ordering::Relaxed) {
            return None;
        }
        let catalogue = &self.replicas.catalogue;
        let (version, router) = catalogue.read(|it, _, _| Some((it.version(), it.router()?)))?;
        if !self.has_reached(SYSTEM_GROUP) {
            let obstacle = self.obstacle.lock().unwrap_or_else(PoisonError::into_inner);
            let obstacle = obstacle.as_deref().unwrap_or("the members are being asked");
            return Some(format!(
                "the data has cluster version {version}, and is raised to {PREVIOUS} when every member runs this release: {obstacle}"
            ));
        }
        let ledgers = self.replicas.ledgers.iter();
        let mut old = ledgers
            .filter(|(shard, _)| shard.0 <= router.count() && !self.has_reached(shard.0.into()))
            .peekable();
        self.is_done.store(old.peek().is_none(), Ordering::Relaxed);
        let (shard, _) = old.find(|(_, ledger)| ledger.read(|_, index, _| index > 0))?;
        Some(shard_waits(shard.0.into()))
    }

    /// Whether this node's replica of a group is at [`PREVIOUS`] or later.
    pub(crate) fn has_reached(&self, group: u32) -> bool {
        let Replicas {
            catalogue, ledgers, ..
        } = &*self.replicas;
        let version = match u16::try_from(group) {
            Ok(0) => Some(catalogue.read(|it, _, _| it.version())),
            Ok(shard) => ledgers
                .get(ShardId(shard))
                .map(|ledger| ledger.read(|it, _, _| it.version())),
            Err(_) => None,
        };
        version.is_some_and(|version| version >= PREVIOUS)
    }

    /// Resolves when nothing is [pending](Self::pending), and both the catalogue and `group` have reached [`PREVIOUS`].
    pub(crate) async fn wait_for(&self, group: u32) {
        let groups = [SYSTEM_GROUP, group];
        while self.pending().is_some() || !groups.iter().all(|it| self.has_reached(*it)) {
            tokio::time::sleep(LOOK_PAUSE).await;
        }
    }

    /// The same job, which begins only after the raise.
    pub(crate) fn before(self: &Arc<Self>, job: Arc<dyn LeaderTask>) -> Arc<dyn LeaderTask> {
        let raise = self.clone();
        Arc::new(AfterRaise { raise, job })
    }

    /// Runs until the catalogue is raised. `usher init` raises that of a new cluster, before it has shards.
    pub(crate) fn spawn(self: &Arc<Self>, id: u64, node: &Node) -> BackgroundTask {
        let (raise, client) = (self.clone(), node.client());
        BackgroundTask::spawn(async move {
            while !raise.has_reached(SYSTEM_GROUP) {
                if raise.pending().is_none() {
                    tokio::time::sleep(LOOK_PAUSE).await;
                    continue;
                }
                raise.report(raise.attempt(id, &client).await.err());
                tokio::time::sleep(SURVEY_PAUSE).await;
            }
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
        // A replica that replays an old log has an old version and old members.
        let caught_up = async {
            let index = client.read_index(SYSTEM_GROUP, TIMEOUT).await?;
            client.wait_applied(SYSTEM_GROUP, index, TIMEOUT).await
        };
        caught_up.await.map_err(|error| {
            format!("the system group does not answer ({error}): start the other nodes")
        })?;
        let found = survey(client, &self.replicas).await?;
        if found.version >= PREVIOUS {
            return Ok(());
        }
        // Also a member of the previous release is waited for: its operator may still want to go back.
        let obstacles = found.nodes.iter().filter_map(|it| it.obstacle(NEWEST));
        let obstacles: Vec<String> = obstacles.collect();
        if !obstacles.is_empty() {
            self.hand_over(id, client, &found.nodes).await;
            return Err(obstacles.join("; "));
        }
        if !leads(id, client, SYSTEM_GROUP) {
            return Ok(());
        }
        let entry = AuditEntry {
            // Of two entries with the same id, only one is kept.
            id: u128::from(PREVIOUS),
            actor: Actor::Cluster,
            request: String::new(),
            action: "cluster.version".to_owned(),
            about: format!("version {PREVIOUS}"),
        };
        let command = CatalogueCommand::RaiseVersion { to: PREVIOUS };
        let command = catalogue::codec::encode_audited(Some(&entry), &command);
        let committed = client.propose(SYSTEM_GROUP, command, TIMEOUT).await;
        let committed = committed.map_err(|error| error.to_string())?;
        let outcome = catalogue::codec::decode_outcome(&committed.outcome);
        let outcome = outcome.map_err(|error| error.to_string())?;
        outcome.map_err(|rejection| rejection.to_string())?;
        let (from, to) = (found.version, PREVIOUS);
        tracing::info!(from, to, "the data of an earlier release was raised");
        Ok(())
    }

    /// Passes this node's leaderships to members of an earlier release. They may still be selling, and a group whose leader runs no jobs
    /// would take no payments.
    async fn hand_over(&self, id: u64, client: &Client, nodes: &[NodeRelease]) {
        let is_earlier = |it: &&NodeRelease| it.release.is_some() && it.supports < NEWEST;
        let shards = self.replicas.ledgers.shards().map(|it| u32::from(it.0));
        for group in shards.chain([SYSTEM_GROUP]) {
            for to in nodes.iter().filter(is_earlier).map(|it| it.id) {
                if !leads(id, client, group) {
                    break;
                }
                match client.transfer_leadership(group, to, TIMEOUT).await {
                    Ok(()) => break,
                    Err(error) => tracing::debug!(group, to, %error, "the leadership stays"),
                }
            }
        }
    }
}

/// The reason why a node is not ready while a shard has not followed the catalogue.
pub(crate) fn shard_waits(shard: u32) -> String {
    format!("shard {shard} is not at cluster version {PREVIOUS} yet; its leader raises it")
}

fn leads(id: u64, client: &Client, group: u32) -> bool {
    let leader = client.leader(group);
    leader.is_some_and(|leader| leader.borrow().node == Some(id))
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
