//! Registration of this node in the catalogue.
//!
//! A node that joins a cluster registers itself through any member that answers, and retries until it is
//! accepted or rejected for good; the placement reconciler then gives it replicas. A founding member
//! registers only its zone, if it has one: the reconciler registers everything else about it.

use std::fmt::Display;
use std::sync::Arc;
use std::time::Duration;

use catalogue::{CatalogueCommand, CatalogueRejection};
use cluster::SYSTEM_GROUP;
use cluster::members::{NodeRecord, NodeRole};
use raft_node::{BootstrapError, Client, Node, watch};
use tokio::task::JoinHandle;

use crate::config::Config;
use crate::machines::Replicas;

const PROPOSAL_TIMEOUT: Duration = Duration::from_secs(10);
const RETRY_PAUSE: Duration = Duration::from_secs(1);

/// The field `shards` of [`CatalogueCommand::AddNode`].
pub fn shards_to_register(role: NodeRole, shards: u16) -> u16 {
    match role {
        NodeRole::Core => shards,
        NodeRole::Shard => 0,
    }
}

/// Registers the node in the background until it is dropped.
pub struct RegistrationTask {
    task: JoinHandle<()>,
    rejection: watch::Receiver<Option<String>>,
}

impl RegistrationTask {
    /// `supports` is the newest cluster version that this node supports.
    pub fn spawn(config: &Config, supports: u16, node: &Node, replicas: &Arc<Replicas>) -> Self {
        let peer = config.peer_map().remove(&config.node_id);
        let role = config.role.of_member().unwrap_or_default();
        let registration = Registration {
            node: config.node_id,
            record: NodeRecord {
                peer: peer.unwrap_or_default(),
                zone: config.zone.clone(),
                role,
                ..NodeRecord::default()
            },
            shards: shards_to_register(role, config.shards),
            supports,
            joins: config.joins(),
        };
        let (sender, rejection) = watch::channel(None);
        let (client, replicas) = (node.client(), replicas.clone());
        let task = tokio::spawn(async move {
            if let Err(reason) = registration.run(client, &replicas).await {
                tracing::error!(reason, "this node should exit");
                sender.publish(Some(reason));
            }
        });
        Self { task, rejection }
    }

    /// Resolves with the reason if the cluster rejects this node for good; never otherwise.
    pub async fn rejected(&self) -> String {
        match self.rejection.clone().until(Option::is_some).await {
            Some(Some(reason)) => reason,
            _ => std::future::pending().await,
        }
    }
}

impl Drop for RegistrationTask {
    fn drop(&mut self) {
        self.task.abort();
    }
}

struct Registration {
    node: u64,
    record: NodeRecord,
    /// Number of shards according to this node's settings.
    shards: u16,
    supports: u16,
    /// Whether the node joins an existing cluster, instead of being a founding member.
    joins: bool,
}

impl Registration {
    /// Returns when nothing is left to register, or the reason why the cluster will never accept this node.
    async fn run(&self, client: Client, replicas: &Replicas) -> Result<(), String> {
        if !self.joins && self.record.zone.is_empty() {
            return Ok(());
        }
        let node = self.node;
        let command = catalogue::codec::encode_command(&CatalogueCommand::AddNode {
            node,
            record: self.record.clone(),
            shards: self.shards,
            supports: self.supports,
        });
        let mut logged = String::new();
        while !self.is_registered(replicas) {
            let proposed = client
                .propose_via_any_member(SYSTEM_GROUP, command.clone(), PROPOSAL_TIMEOUT)
                .await;
            let reason = match proposed {
                Ok(committed) => match catalogue::codec::decode_outcome(&committed.outcome) {
                    Ok(Ok(_)) => {
                        tracing::info!(node, "registered with the cluster");
                        return Ok(());
                    }
                    Ok(Err(CatalogueRejection::NoShards)) => {
                        "the cluster has not been initialized (usher init)".to_owned()
                    }
                    Ok(Err(rejection)) => return self.reject(&rejection),
                    Err(error) => error.to_string(),
                },
                Err(error @ BootstrapError::AnotherCluster { .. }) => return self.reject(&error),
                Err(error) => error.to_string(),
            };
            if logged != reason {
                tracing::info!(node, reason, "not registered yet");
                logged = reason;
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        }
        Ok(())
    }

    /// Whether this node's replica of the catalogue has the same record already.
    fn is_registered(&self, replicas: &Replicas) -> bool {
        replicas.catalogue.read(|catalogue, _, _| {
            let registered = catalogue.registry().node(self.node);
            registered.is_some_and(|registered| {
                let zone = self.record.zone.is_empty() || registered.zone == self.record.zone;
                registered.peer == self.record.peer && zone
            })
        })
    }

    /// A joining node cannot go on without being registered; a founding member can, without its zone.
    fn reject(&self, reason: &dyn Display) -> Result<(), String> {
        let node = self.node;
        if self.joins {
            return Err(format!("node {node} may not join: {reason}"));
        }
        tracing::warn!(node, %reason, "the cluster rejected this node's zone");
        Ok(())
    }
}
