//! Changes of fronts, shard nodes and shards during a sale, as an operator makes them or a failure causes them.

use std::time::Duration;

use server::config::Role;

use super::sale::Sale;
use crate::local_cluster::node_monitor::NodeMonitor;
use crate::local_cluster::{Cluster, Error, Roles};

const RESTART_TIMEOUT: Duration = Duration::from_secs(60);
/// Buyers notice that a killed front is missing before it returns.
const DOWNTIME: Duration = Duration::from_secs(1);
/// Estimated duration of [`add`].
pub const ESTIMATED_SECONDS_TO_ADD: u64 = 20;

#[derive(Clone, Copy, Debug)]
pub enum Change {
    AddFront,
    KillFront,
    AddShardNode,
    DoubleShards,
    RemoveShardNode,
}

/// The changes of `--chaos` in a cluster with these roles.
pub fn changes(roles: Roles) -> Vec<Change> {
    let mut changes = Vec::new();
    if roles.fronts > 0 {
        changes.extend([Change::AddFront, Change::KillFront]);
    }
    if roles.shard_nodes > 0 {
        changes.extend([Change::AddShardNode, Change::DoubleShards, Change::RemoveShardNode]);
    }
    changes
}

/// Makes a change, and returns its description once it is complete.
pub async fn apply(change: Change, cluster: &mut Cluster, sale: &Sale, monitor: &NodeMonitor) -> Result<String, Error> {
    let oldest = |cluster: &Cluster, role| {
        let index = cluster.nodes.iter().position(|node| node.role == role);
        index.expect("changes are chosen by the cluster's roles")
    };
    Ok(match change {
        Change::AddFront => {
            let index = cluster.add_node(Role::Front).await?;
            monitor.add_new_nodes(cluster);
            sale.client.add_node(cluster.nodes[index].http);
            format!("{} was added", cluster.nodes[index].name())
        }
        Change::KillFront => {
            let index = oldest(cluster, Role::Front);
            cluster.kill_node(index);
            monitor.set_running(index, false);
            tokio::time::sleep(DOWNTIME).await;
            cluster.restart_node(index, RESTART_TIMEOUT).await?;
            monitor.set_running(index, true);
            let name = cluster.nodes[index].name();
            format!("{name} was killed and is ready again")
        }
        Change::AddShardNode => {
            let index = cluster.add_node(Role::Shard).await?;
            monitor.add_new_nodes(cluster);
            cluster.rebalance().await?;
            let name = cluster.nodes[index].name();
            format!("{name} has joined and received shards")
        }
        Change::DoubleShards => {
            let before = cluster.shards();
            cluster.add_shards(2 * before).await?;
            format!("the shards went from {before} to {}", cluster.shards())
        }
        Change::RemoveShardNode => {
            let index = oldest(cluster, Role::Shard);
            cluster.remove_member(index).await?;
            monitor.set_running(index, false);
            format!("{} has left", cluster.nodes[index].name())
        }
    })
}

/// Gives a cluster of core nodes its shard nodes and fronts. From then on buyers use only the fronts, if there are any.
pub async fn add(roles: Roles, cluster: &mut Cluster, sale: &Sale, monitor: &NodeMonitor) -> Result<String, Error> {
    cluster.add_roles(roles).await?;
    monitor.add_new_nodes(cluster);
    if roles.fronts > 0 {
        let cores = sale.client.node_count();
        for front in cluster.http_addresses() {
            sale.client.add_node(front);
        }
        (0..cores).for_each(|core| sale.client.remove_node(core));
    }
    Ok(describe(roles))
}

pub fn describe(Roles { shard_nodes, fronts }: Roles) -> String {
    format!("{shard_nodes} shard nodes and {fronts} fronts were added")
}
