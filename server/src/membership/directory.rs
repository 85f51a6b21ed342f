//! Builds the directory with which a node without replicas finds the leaders of shards.

use cluster::SYSTEM_GROUP;
use cluster::members::Registry;
use raft_node::Directory;

/// For each shard: its preferred leader, its desired voters, and then the core nodes, which know the leader also during
/// a move.
pub(crate) fn directory(registry: &Registry) -> Directory {
    let shards = registry.placement().groups.iter();
    let shards = shards.filter(|(group, _)| **group != SYSTEM_GROUP);
    let replicas = shards.map(|(group, desired)| {
        let mut replicas = Vec::new();
        let voters = desired.voters.iter().copied();
        for node in desired.leader.into_iter().chain(voters).chain(registry.core_nodes()) {
            if !replicas.contains(&node) {
                replicas.push(node);
            }
        }
        (*group, replicas)
    });
    Directory {
        addresses: registry.nodes().map(|(node, it)| (node, it.peer.clone())).collect(),
        replicas: replicas.collect(),
    }
}
