//! Opens and closes this node's replicas as the placement in its catalogue says, and founds added shards (ADR 0101) and
//! the generations of repaired ones (ADR 0117).
//!
//! A catalogue replica that is behind only repeats decisions that were right at their time: the placement keeps a
//! replica open until its node has left the group.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use catalogue::repairs::ShardGeneration;
use cluster::SYSTEM_GROUP;
use cluster::members::{NodeRole, Registry};
use ledger::ShardId;
use probes::planted;
use raft_node::Founding;
use raft_node::{Node, watch};
use tokio::task::JoinHandle;

use super::directory::directory;
use crate::machines::{MachineFactory, Replicas, first_state};

const RETRY_PAUSE: Duration = Duration::from_millis(200);

/// Runs until it is dropped.
pub struct ReplicaKeeper {
    task: JoinHandle<()>,
    failure: watch::Receiver<Option<String>>,
}

/// What the keeper needs of its node.
pub(crate) struct Kept {
    pub(crate) id: u64,
    pub(crate) role: NodeRole,
    pub(crate) node: Arc<Node>,
    pub(crate) replicas: Arc<Replicas>,
    pub(crate) machines: MachineFactory,
}

impl ReplicaKeeper {
    /// Returns when the replicas that the stored catalogue names are open.
    ///
    /// # Errors
    /// The node is registered with another role.
    pub(crate) async fn start(kept: Kept) -> Result<Self, String> {
        let mut done = kept.follow(None).await?;
        let (failed, failure) = watch::channel(None);
        let applied = kept.node.applied(SYSTEM_GROUP);
        let mut applied = applied.expect("every node has a replica of the system group");
        let task = tokio::spawn(async move {
            loop {
                let index = applied.borrow().index;
                done = match kept.follow(done).await {
                    Ok(done) => done,
                    Err(reason) => return failed.publish(Some(reason)),
                };
                match done {
                    Some(_) => drop(applied.eventually(|now| now.index > index).await),
                    None => tokio::time::sleep(RETRY_PAUSE).await,
                }
            }
        });
        Ok(Self { task, failure })
    }

    /// Resolves with the reason if the node cannot go on; never otherwise.
    pub async fn failed(&self) -> String {
        match self.failure.clone().until(Option::is_some).await {
            Some(Some(reason)) => reason,
            _ => std::future::pending().await,
        }
    }
}

impl Drop for ReplicaKeeper {
    fn drop(&mut self) {
        self.task.abort();
    }
}

/// A [revision of the catalogue](Replicas::catalogue_revision).
type Revision = (u64, u64);

impl Kept {
    /// Acts on the catalogue, unless it is still at revision `done`. Returns its revision; `None` if something has to
    /// be repeated.
    async fn follow(&self, done: Option<Revision>) -> Result<Option<Revision>, String> {
        let revision = self.replicas.catalogue_revision();
        if done == Some(revision) {
            return Ok(done);
        }
        let catalogue = &self.replicas.catalogue;
        let read = catalogue.read(|it, _, _| {
            let generations = it.repairs().generations.clone();
            (!catalogue.is_discarded()).then(|| (it.router(), it.registry().clone(), generations))
        });
        let Some((router, registry, generations)) = read else {
            return Ok(None);
        };
        self.check_role(&registry)?;
        for (node, record) in registry.nodes() {
            self.node.client().set_address(node, &record.peer);
        }
        let mut wanted = match registry.node(self.id) {
            Some(_) => registry.open_groups(self.id),
            None => BTreeSet::from([SYSTEM_GROUP]),
        };
        if self.role == NodeRole::Core {
            // A new or restored cluster has no placement yet.
            wanted.extend(router.iter().flat_map(|it| it.shards()).map(|it| u32::from(it.0)));
        } else {
            self.node.set_directory(directory(&registry));
        }
        let open: BTreeSet<u32> = self.node.groups().into_iter().collect();
        let is_open = self.open(wanted.difference(&open).copied()).await;
        let is_core = self.role == NodeRole::Core;
        self.node.set_has_all_groups(is_core && is_open);
        let mut is_done = is_open && self.found(&registry).await;
        for generation in generations.values() {
            is_done &= self.enter(generation).await;
        }
        for group in open.difference(&wanted).filter(|_| !is_core) {
            is_done &= self.close(*group).await;
        }
        Ok(is_done.then_some(revision))
    }

    fn check_role(&self, registry: &Registry) -> Result<(), String> {
        match registry.node(self.id).map(|record| record.role) {
            Some(role) if role != self.role => Err(format!(
                "role: node {} is registered as a {} node, and a role never changes. Correct the setting, or add a node with a new id",
                self.id,
                role.name()
            )),
            _ => Ok(()),
        }
    }

    async fn open(&self, groups: impl Iterator<Item = u32>) -> bool {
        let (mut machines, mut ledgers) = (BTreeMap::new(), Vec::new());
        for shard in groups.filter_map(|group| u16::try_from(group).ok().map(ShardId)) {
            let (machine, ledger) = self.machines.ledger(shard);
            // Before the replica opens, because its leader tasks look it up.
            ledger.set_loading(true);
            self.replicas.ledgers.insert(shard, ledger.clone());
            machines.insert(shard.0.into(), machine);
            ledgers.push((shard, ledger));
        }
        if machines.is_empty() {
            return true;
        }
        let opened = self.node.open_groups(machines).await;
        for (shard, ledger) in ledgers {
            match opened {
                Ok(()) => ledger.set_loading(false),
                Err(_) => self.replicas.ledgers.remove(shard),
            }
        }
        opened
            .inspect_err(|error| tracing::info!(%error, "replicas are opened later"))
            .is_ok()
    }

    async fn found(&self, registry: &Registry) -> bool {
        let placement = registry.placement();
        let Some((groups, new)) = placement.new_shards().zip(placement.new_shards.as_ref()) else {
            return true;
        };
        for group in groups {
            let mut founders = new.founders.clone();
            if planted!(GroupInitializedTwice) && !founders.contains_key(&self.id) {
                let desired = &placement.groups[&group].voters;
                let voters = registry.nodes().filter(|(node, _)| desired.contains(node));
                founders = voters.map(|(node, it)| (node, it.peer.clone())).collect();
            }
            if founders.contains_key(&self.id)
                && let Err(error) = self.node.found_group(group, &founders).await
            {
                tracing::warn!(group, %error, "an added shard is initialized later");
                return false;
            }
        }
        true
    }

    async fn enter(&self, generation: &ShardGeneration) -> bool {
        let ShardGeneration { shard, number, .. } = *generation;
        let Some(replica) = self.replicas.ledgers.get(shard) else {
            return true;
        };
        let founding = (generation.founder == self.id).then(|| Founding {
            voters: generation.voters.iter().cloned().collect(),
            state: Box::new(move || first_state(&replica, number)),
        });
        let entered = self.node.enter_generation(shard.0.into(), number, founding);
        entered
            .await
            .inspect_err(|error| tracing::warn!(%shard, %error, "a generation is entered later"))
            .is_ok()
    }

    async fn close(&self, group: u32) -> bool {
        let closed = self.node.close_group(group).await;
        if let Ok(shard) = u16::try_from(group)
            && !self.node.groups().contains(&group)
        {
            self.replicas.ledgers.remove(ShardId(shard));
        }
        closed
            .inspect_err(|error| tracing::warn!(group, %error, "a replica was not closed"))
            .is_ok()
    }
}
