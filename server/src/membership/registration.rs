//! Registration of this node in the catalogue.
//!
//! A node that joins a cluster registers itself through any member that answers, and retries until it is
//! accepted or rejected for good; the placement reconciler then gives it replicas. A founding member
//! registers only its zone, if it has one: the reconciler registers everything else about it.
//!
//! With `bootstrap` or `replace`, an empty node claims an id that was never used instead (ADR 0108). A node whose data
//! directory returns after such a replacement ends when it has no vote left.

use std::fmt::Display;
use std::sync::Arc;
use std::time::Duration;

use catalogue::{CatalogueCommand, CatalogueOutcome, CatalogueRejection};
use cluster::SYSTEM_GROUP;
use cluster::members::{NodeRecord, NodeRole};
use raft_node::{BootstrapError, Client, Entrance, Node, Succession, node_id, watch};

use crate::background_task::BackgroundTask;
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

/// Why a process cannot go on as this node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unregistered {
    /// The cluster will never accept it, for this reason.
    Rejected(String),
    /// Its data is that of a node which was replaced; with the explanation.
    Replaced(String),
    /// The cluster has given it this id. It has to stop, store the id, and start again.
    NewId(u64),
}

/// Registers the node in the background until it is dropped.
pub struct RegistrationTask {
    _task: BackgroundTask,
    rejection: watch::Receiver<Option<Unregistered>>,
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
            claims_id: config.claims_id(),
        };
        let (sender, rejection) = watch::channel(None);
        let (client, replicas) = (node.client(), replicas.clone());
        let task = BackgroundTask::spawn(async move {
            if let Err(reason) = registration.run(client, &replicas).await {
                sender.publish(Some(reason));
            }
        });
        Self { _task: task, rejection }
    }

    /// Resolves if the process cannot go on as this node; never otherwise.
    pub async fn rejected(&self) -> Unregistered {
        let reason = self.rejection.clone().eventually(Option::is_some).await;
        reason.expect("it was awaited")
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
    claims_id: bool,
}

impl Registration {
    async fn run(&self, client: Client, replicas: &Replicas) -> Result<(), Unregistered> {
        if !self.claims_id || client.entrance().await == Entrance::Admitted {
            let registered = self.register(&client, replicas).await;
            registered.map_err(Unregistered::Rejected)?;
            return self.check_not_replaced(&client).await;
        }
        let claimed = self.claim(&client).await;
        let claimed =
            claimed.map_err(|reason| Unregistered::Rejected(format!("node {} may not join: {reason}", self.node)))?;
        tracing::info!(node = claimed, "registered with the cluster");
        if claimed == self.node {
            client.admit().await.map_err(Unregistered::Rejected)
        } else {
            Err(Unregistered::NewId(claimed))
        }
    }

    /// Returns when it is known that no other node has taken this node's place. While it runs, none can.
    async fn check_not_replaced(&self, client: &Client) -> Result<(), Unregistered> {
        loop {
            match client.succession().await {
                Some(Succession::NotReplaced) => return Ok(()),
                Some(Succession::Complete { successor }) => {
                    return Err(Unregistered::Replaced(format!(
                        "node {} was replaced by node {successor}, which ran here without this data directory, so this data is out \
                         of date. Run `usher start --replace`, or move the data aside: the node then gets it from the others",
                        self.node
                    )));
                }
                // Its groups may need its votes.
                Some(Succession::Begun { .. }) | None => tokio::time::sleep(RETRY_PAUSE).await,
            }
        }
    }

    /// Why this node may not replace its former self now.
    async fn obstacle(client: &Client) -> Option<String> {
        // Twice, because peers take a moment to notice the nodes that have failed together with this one.
        for pause in [Duration::ZERO, RETRY_PAUSE] {
            tokio::time::sleep(pause).await;
            match client.groups_needing_former_data().await {
                Some(groups) if groups.is_empty() => {}
                Some(groups) => {
                    return Some(format!(
                        "the data directory is empty, and groups {groups:?} have no majority without this node's data. If its disk is \
                         only not mounted, start it with the disk. Otherwise see `usher cluster status` at a core node"
                    ));
                }
                None => return Some("no peer with data answers".to_owned()),
            }
        }
        None
    }

    /// Tries this node's id and those of its replacements, until one is granted. An id whose answer was lost is
    /// skipped.
    async fn claim(&self, client: &Client) -> Result<u64, String> {
        let (mut node, mut logged) = (self.node, String::new());
        loop {
            let reason = match client.is_address_in_use().await {
                Some(true) => {
                    return Err(format!(
                        "another node with data runs at its address {}",
                        self.record.peer
                    ));
                }
                None => format!("this node does not reach itself at {}", self.record.peer),
                Some(false) => match self.propose_claim(client, node).await {
                    Ok(Ok(_)) => return Ok(node),
                    Ok(Err(CatalogueRejection::NodeIdTaken)) if node == self.node => {
                        return Err(CatalogueRejection::NodeIdTaken.to_string());
                    }
                    Ok(Err(
                        CatalogueRejection::NodeIdTaken
                        | CatalogueRejection::NodeWasRemoved
                        | CatalogueRejection::AddressTaken { .. },
                    )) => {
                        node = node_id::next(node).ok_or("give it an unused node_id below 1000")?;
                        continue;
                    }
                    Ok(Err(CatalogueRejection::NoShards | CatalogueRejection::NotPlaced)) => {
                        "the cluster is being formed".to_owned()
                    }
                    Ok(Err(rejection @ CatalogueRejection::ShardsAreFixed { .. })) => {
                        return Err(format!("{rejection}, or its upgrade is not finished"));
                    }
                    Ok(Err(rejection)) => return Err(rejection.to_string()),
                    Err(reason) => reason,
                },
            };
            if logged != reason {
                tracing::warn!(node, reason, "not registered yet");
                logged = reason;
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }

    async fn propose_claim(&self, client: &Client, node: u64) -> Result<CatalogueOutcome, String> {
        // The first id is granted only to a new node. A later one retires the former data for good.
        if node != self.node
            && let Some(obstacle) = Self::obstacle(client).await
        {
            return Err(obstacle);
        }
        let command = catalogue::codec::encode_command(&CatalogueCommand::ClaimNode {
            node,
            record: self.record.clone(),
            shards: self.shards,
            supports: self.supports,
        });
        let committed = client
            .propose_via_any_member(SYSTEM_GROUP, command, PROPOSAL_TIMEOUT)
            .await;
        let committed = committed.map_err(|error| error.to_string())?;
        catalogue::codec::decode_outcome(&committed.outcome).map_err(|error| error.to_string())
    }

    /// Returns when nothing is left to register, or the reason why the cluster will never accept this node.
    async fn register(&self, client: &Client, replicas: &Replicas) -> Result<(), String> {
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
