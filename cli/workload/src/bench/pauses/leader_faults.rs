//! Kills or transfers the leaders of shards, and measures how long the shards were unavailable.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use serde_json::json;

use super::writers::Writers;
use crate::bench::harness::{Error, Wait};
use crate::local_cluster::node_monitor::group_leaders;
use crate::local_cluster::{Cluster, call};
use crate::statistics::millis;

const RESTART_TIMEOUT: Duration = Duration::from_secs(60);
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(20);
const TRANSFER_PAUSE: Duration = Duration::from_millis(20);
/// Time after each fault, so that delayed effects count for it and not for the next one.
const RECOVERY_TIME: Duration = Duration::from_millis(700);
/// A shard counts as available after this number of answers, because the first ones may belong to earlier
/// requests.
const ANSWERS: usize = 4;

/// Kills the node that leads the most shards with SIGKILL, and restarts it. Returns the longest pause of
/// these shards in milliseconds.
pub(super) async fn kill_leader(cluster: &mut Cluster, writers: &Writers) -> Result<u64, Error> {
    let leaders = await_leaders(cluster, writers).await?;
    let victim = (0..cluster.nodes.len())
        .filter(|index| cluster.nodes[*index].pid().is_some())
        .max_by_key(|index| led_by(&leaders, cluster.nodes[*index].id).len())
        .expect("a cluster has nodes");
    let groups = led_by(&leaders, cluster.nodes[victim].id);
    let killed_at = Instant::now();
    cluster.kill_node(victim);
    writers.await_answers(&groups, ANSWERS).await?;
    tokio::time::sleep(RECOVERY_TIME).await;
    let pause_ms = longest_pause_ms(writers, &groups, killed_at);
    cluster.restart_node(victim, RESTART_TIMEOUT).await?;
    tokio::time::sleep(RECOVERY_TIME).await;
    Ok(pause_ms)
}

/// Transfers the leadership of one shard to the next node. Returns the shard's longest pause in milliseconds.
/// Successive numbers select the shards in turn.
pub(super) async fn transfer_leader(cluster: &Cluster, writers: &Writers, number: usize) -> Result<u64, Error> {
    let leaders = await_leaders(cluster, writers).await?;
    let (group, leader) = leaders
        .into_iter()
        .nth(number % writers.groups().count())
        .expect("every shard has a leader");
    let members: Vec<u64> = cluster.members().map(|node| node.id).collect();
    let index = members.iter().position(|id| *id == leader).unwrap_or(0);
    let target = members[(index + 1) % members.len()];
    let start = Instant::now();
    request_transfer(cluster, group, target).await?;
    let wait = Wait::new(TRANSFER_TIMEOUT, TRANSFER_PAUSE);
    while group_leaders(&cluster.admin_addresses()).await.get(&group) != Some(&target) {
        let what = format!("node {target} to lead group {group}");
        wait.pause(&what).await?;
    }
    writers.await_answers(&[group], ANSWERS).await?;
    tokio::time::sleep(RECOVERY_TIME).await;
    Ok(longest_pause_ms(writers, &[group], start))
}

async fn request_transfer(cluster: &Cluster, group: u32, target: u64) -> Result<(), Error> {
    let wait = Wait::new(TRANSFER_TIMEOUT, RECOVERY_TIME);
    let admin = cluster.admin_addresses()[0];
    let body = json!({"group": group, "to": target}).to_string();
    while let Err(last) = call(admin, "POST", "/admin/move-leader", &body, TRANSFER_TIMEOUT).await {
        let what = format!("the transfer of group {group} to node {target} ({last})");
        wait.pause(&what).await?;
    }
    Ok(())
}

/// Waits until each shard with a writer has a leader, and returns the leaders by group.
async fn await_leaders(cluster: &Cluster, writers: &Writers) -> Result<BTreeMap<u32, u64>, Error> {
    let wait = Wait::new(RESTART_TIMEOUT, RECOVERY_TIME);
    loop {
        let mut leaders = group_leaders(&cluster.admin_addresses()).await;
        leaders.retain(|group, _| writers.groups().any(|written| written == *group));
        if leaders.len() == writers.groups().count() {
            return Ok(leaders);
        }
        wait.pause("every shard to have a leader").await?;
    }
}

fn led_by(leaders: &BTreeMap<u32, u64>, node: u64) -> Vec<u32> {
    let led = leaders.iter().filter(|(_, leader)| **leader == node);
    led.map(|(group, _)| *group).collect()
}

fn longest_pause_ms(writers: &Writers, groups: &[u32], from: Instant) -> u64 {
    let now = Instant::now();
    let pause_ms = |group: &u32| millis(writers.longest_pause(*group, from, now));
    groups.iter().map(pause_ms).max().unwrap_or(0)
}
