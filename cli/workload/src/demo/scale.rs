//! Scales the cluster during a sale as an operator does: nodes join one after the other, voters and leaders
//! are spread over them, and then the first node is drained, removed and stopped.

use serde_json::json;
use server::admin::NodeView;
use server::config::Role;

use super::maintenance::MaintenanceLog;
use super::sale::Sale;
use crate::local_cluster::node_monitor::NodeMonitor;
use crate::local_cluster::{Cluster, Error};
use crate::progress::Progress;

/// Estimated duration of the baseline measurement and of each change.
const SECONDS_BASELINE: u64 = 12;
const SECONDS_PER_CHANGE: u64 = 12;

/// Estimated duration of scaling by this number of additional nodes.
pub fn estimated_seconds(additional_nodes: u64) -> u64 {
    SECONDS_BASELINE + SECONDS_PER_CHANGE * (additional_nodes + 3)
}

/// Adds nodes until there are `target` of them, and then removes the first node.
pub async fn scale(
    cluster: &mut Cluster,
    sale: &Sale,
    monitor: &NodeMonitor,
    target: u64,
    progress: &Progress,
) -> Result<MaintenanceLog, Error> {
    let mut log = MaintenanceLog::start(sale).await;
    while (cluster.nodes.len() as u64) < target {
        let index = cluster.add_node(Role::Core).await?;
        let node = &cluster.nodes[index];
        let (id, http) = (node.id, node.http);
        monitor.add_new_nodes(cluster);
        cluster
            .await_members("joining", |members| {
                let joined = |node: &NodeView| node.id == id && node.replicas == members.groups.len();
                members.nodes.iter().any(joined)
            })
            .await?;
        sale.client.add_node(http);
        log.add(progress, format!("node {id} has joined"));
    }
    cluster.rebalance().await?;
    log.add(progress, "voters and leaders are rebalanced".to_owned());

    let id = cluster.nodes[0].id;
    cluster
        .admin_request("POST", &format!("/admin/members/{id}/drain"), &json!({}))
        .await?;
    cluster
        .await_members("draining", |members| {
            let drained = |node: &NodeView| node.id == id && node.votes == 0 && node.leads == 0;
            members.nodes.iter().any(drained)
        })
        .await?;
    log.add(progress, format!("node {id} is drained"));
    // A load balancer does the same when the node's readiness probe fails.
    sale.client.remove_node(0);
    cluster.remove_member(0).await?;
    monitor.set_running(0, false);
    log.add(
        progress,
        format!("node {id} is removed from all groups, and has stopped"),
    );
    Ok(log)
}
