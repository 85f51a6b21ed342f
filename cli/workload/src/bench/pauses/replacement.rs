//! Measures how long it takes to replace a node whose disk is lost.

use std::time::{Duration, Instant};

use ops::verify::online::fetch;
use serde_json::json;
use server::admin::NodeView;
use server::config::Role;

use super::hold_seats::hold_all_seats;
use super::measurements::Replacement;
use crate::bench::harness::{Error, Wait};
use crate::local_cluster::Cluster;
use crate::progress::Progress;
use crate::statistics::millis;

const TRANSFER_TIMEOUT: Duration = Duration::from_secs(300);

/// Holds `seats` seats, kills the last node, deletes its data, and replaces it with a new node.
pub(super) async fn measure(cluster: &mut Cluster, seats: u32, progress: &Progress) -> Result<Replacement, Error> {
    let seats = hold_all_seats(&cluster.http_addresses(), seats).await?;
    progress.print(&format!("{seats} seats are held"));
    let lost = cluster.nodes.len() - 1;
    let lost_id = cluster.nodes[lost].id;
    cluster.kill_node(lost);
    std::fs::remove_dir_all(&cluster.nodes[lost].dir)?;
    cluster.nodes[lost].removed = true;
    progress.print(&format!("node {lost_id} was killed and its data deleted"));
    let start = Instant::now();
    let new = cluster.add_node(Role::Core).await?;
    await_same_state(cluster, new).await?;
    let state_ms = millis(start.elapsed());
    progress.print(&format!("the new node has all state after {state_ms} ms"));
    let new_id = cluster.nodes[new].id;
    cluster
        .admin_request("DELETE", &format!("/admin/members/{lost_id}"), &json!({}))
        .await?;
    cluster
        .await_members("the replacement", |members| {
            let voter = |node: &NodeView| node.id == new_id && node.votes == members.groups.len();
            members.gone.contains(&lost_id) && members.nodes.iter().any(voter)
        })
        .await?;
    Ok(Replacement {
        seats,
        state_ms,
        votes_ms: millis(start.elapsed()) - state_ms,
    })
}

/// Waits until all groups have the same digests on the new node as on another one.
async fn await_same_state(cluster: &Cluster, new: usize) -> Result<(), Error> {
    let wait = Wait::new(TRANSFER_TIMEOUT, Duration::from_millis(50));
    let other = cluster.members().next().expect("a cluster has nodes").admin;
    loop {
        let expected = fetch::digests(other);
        let actual = fetch::digests(cluster.nodes[new].admin);
        if let (Ok(expected), Ok(actual)) = tokio::join!(expected, actual)
            && !expected.is_empty()
            && expected == actual
        {
            return Ok(());
        }
        wait.pause("the new node to have all state").await?;
    }
}
