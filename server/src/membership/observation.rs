//! One observation of the whole cluster: the registry of nodes, and every group as its leader describes it.

use std::collections::BTreeMap;
use std::time::Duration;

use cluster::SYSTEM_GROUP;
use cluster::members::Registry;
use cluster::plan::{GroupObservation, GroupObservations, ReplicaObservation};
use futures::StreamExt;
use raft_node::{Client, GroupDescription};

use crate::machines::Replicas;

/// A group whose leader does not answer within this time counts as having no leader.
const DESCRIBE_TIMEOUT: Duration = Duration::from_secs(1);
/// Groups that are asked at once.
const CONCURRENT_MAX: usize = 64;

#[derive(Clone, Debug)]
pub struct ClusterObservation {
    /// Number of shards that events can use.
    pub shards: u16,
    /// The cluster version.
    pub version: u16,
    /// Nodes and desired placement, from this node's replica of the catalogue.
    pub registry: Registry,
    /// By group number; `None` for a group without a leader that answers.
    pub groups: GroupObservations,
    /// Log index of the entry that holds each group's membership. A change names the index on which it was
    /// decided, and is rejected if the membership has changed since.
    pub membership_indexes: BTreeMap<u32, u64>,
}

/// Asks the leaders of all groups. `None` before the cluster is initialized.
pub async fn observe_cluster(client: &Client, replicas: &Replicas) -> Option<ClusterObservation> {
    let (router, version, registry) = replicas
        .catalogue
        .read(|it, _, _| (it.router(), it.version(), it.registry().clone()));
    let shards = router?.count();
    let last = registry.placement().last_group().max(shards.into());
    let requests = (SYSTEM_GROUP..=last).map(|group| async move {
        let described = client.describe(group, DESCRIBE_TIMEOUT).await;
        (group, described.ok())
    });
    let mut observed = ClusterObservation {
        shards,
        version,
        registry,
        groups: GroupObservations::new(),
        membership_indexes: BTreeMap::new(),
    };
    let mut answers = futures::stream::iter(requests).buffered(CONCURRENT_MAX);
    while let Some((group, described)) = answers.next().await {
        if let Some(described) = &described {
            let index = described.membership_index;
            observed.membership_indexes.insert(group, index);
        }
        observed.groups.insert(group, described.and_then(group_observation));
    }
    Some(observed)
}

fn group_observation(described: GroupDescription) -> Option<GroupObservation> {
    let replicas = described.replicas.into_iter().map(|(node, replica)| {
        let heard_ms = replica.heard.map(|ago| ago.as_millis() as u64);
        let replica = ReplicaObservation {
            peer: replica.address,
            matched: replica.matched,
            heard_ms,
        };
        (node, replica)
    });
    Some(GroupObservation {
        leader: described.leader?,
        configs: described.configs,
        settled: described.settled,
        last_log: described.last_log_index,
        replicas: replicas.collect(),
    })
}
