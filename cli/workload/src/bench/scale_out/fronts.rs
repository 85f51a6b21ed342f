//! Measures people who wait: the nodes that answer their polls.
//!
//! Each person reads their position and the public document once. A new front forwards requests until it has a view of
//! the event.

use std::time::{Duration, Instant};

use futures::FutureExt as _;
use server::config::Role;

use super::Plan;
use super::results::{Fronts, Polls, ShardNodeLoad};
use crate::bench::harness::usage::{self, ByNode};
use crate::bench::harness::{CORE_NODES, Error, SETTLE_TIME, Setup};
use crate::bench::load::waiting_room::WaitingRoomLoad;
use crate::local_cluster::Cluster;
use crate::progress::Progress;

const SHARDS: u16 = 8;
/// Divisible by every number of fronts up to 6, so that each gets the same number of clients.
const CLIENTS: usize = 60;
const LOBBY: Duration = Duration::from_secs(2);

pub(super) async fn run(plan: &Plan, progress: &Progress) -> Result<Fronts, Error> {
    let setup = Setup::next(&plan.dir, CORE_NODES, SHARDS)?.roles(3, 0);
    let fronts = setup.run(async |cluster| measure(cluster, plan, progress).await);
    fronts.await
}

async fn measure(cluster: &mut Cluster, plan: &Plan, progress: &Progress) -> Result<Fronts, Error> {
    let mut ready_s = add_fronts(cluster, 1).await?;
    let mut room = WaitingRoomLoad::new(cluster, LOBBY).await?;
    let buyers = room.create_buyers(plan.options.people as usize).await?;
    let tokens = room.enter(&buyers, CLIENTS).await?;
    progress.print(&format!("{} people wait", tokens.len()));
    tokio::time::sleep(SETTLE_TIME).await;

    let (_, idle) = usage::by_node(cluster, tokio::time::sleep(plan.time).map(Ok)).await?;
    let without_polls = shard_node_load(&idle);
    let mut polls = Vec::new();
    for &fronts in &plan.options.fronts {
        ready_s = ready_s.max(add_fronts(cluster, fronts).await?);
        room.servers.targets = cluster.http_addresses();
        polls.push(poll(cluster, &room, &tokens).await?);
        progress.print(&format!("finished the polls with {fronts} fronts"));
    }
    Ok(Fronts {
        people: tokens.len(),
        ready_s,
        without_polls,
        polls,
    })
}

/// Adds fronts until there are `count`, and returns the longest time that one took to become ready, in seconds.
async fn add_fronts(cluster: &mut Cluster, count: u64) -> Result<f64, Error> {
    let mut longest = Duration::ZERO;
    while (cluster.with_role(Role::Front).count() as u64) < count {
        let start = Instant::now();
        cluster.add_node(Role::Front).await?;
        longest = longest.max(start.elapsed());
    }
    Ok(longest.as_secs_f64())
}

async fn poll(cluster: &Cluster, room: &WaitingRoomLoad, tokens: &[String]) -> Result<Polls, Error> {
    let (_, used) = usage::by_node(cluster, room.poll_once(tokens, CLIENTS)).await?;
    let reads = used.each(Role::Front, |node| node.requests);
    let total: f64 = reads.iter().sum();
    Ok(Polls {
        fronts: reads.len() as u64,
        reads: total,
        shares: reads.iter().map(|reads| reads / total).collect(),
        reads_at_core_nodes: used.total(Role::Core, |node| node.requests),
        front_cpu_us: used.total(Role::Front, |node| node.cpu_s) * 1e6 / total,
        shard_nodes: shard_node_load(&used),
    })
}

fn shard_node_load(used: &ByNode) -> ShardNodeLoad {
    ShardNodeLoad {
        commands_per_s: used.total(Role::Shard, |node| node.commands / node.seconds),
        log_bytes_per_s: used.total(Role::Shard, |node| node.log_bytes / node.seconds),
        sent_bytes_per_s: used.total(Role::Shard, |node| node.link_bytes / node.seconds),
        cpu_percent: used.total(Role::Shard, |node| node.cpu_s / node.seconds) * 100.0,
    }
}
