//! Measures people who wait: the nodes that answer their polls, and the cost of their connections.
//!
//! Each person reads their position and the public document once. A new front forwards requests until it has a view of
//! the event. The memory of a connection excludes the kernel's buffers.

use std::time::{Duration, Instant};

use futures::FutureExt as _;
use http_client::Connection;
use server::config::Role;

use super::Plan;
use super::results::{Connections, Fronts, Polls, ShardNodeLoad};
use crate::bench::harness::usage::{self, ByNode, ResourceUsage};
use crate::bench::harness::{CORE_NODES, Error, SETTLE_TIME, Setup, get};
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
    cluster.add_node(Role::Front).await?;
    let connections = open_connections(cluster, &room, plan.options.connections).await?;
    Ok(Fronts {
        people: tokens.len(),
        ready_s,
        without_polls,
        polls,
        connections,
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

async fn poll(
    cluster: &Cluster,
    room: &WaitingRoomLoad,
    tokens: &[String],
) -> Result<Polls, Error> {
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

/// Opens connections with one poll each to the newest front. It has served no requests, so it has no freed memory to use again.
async fn open_connections(
    cluster: &Cluster,
    room: &WaitingRoomLoad,
    count: u16,
) -> Result<Connections, Error> {
    let front = cluster.with_role(Role::Front).last();
    let front = front.ok_or_else(|| Error::missing("a front"))?;
    let path = room.document_request().path;
    let connect = async || {
        let mut connection = Connection::new(front.http);
        let status = get(&mut connection, &path).await?.status;
        match status {
            200 => Ok(connection),
            _ => Err(Error::missing(&path)),
        }
    };
    // The first request creates the event's view.
    connect().await?;
    let before = ResourceUsage::of(&[front]).await?;
    let mut open = Vec::new();
    for _ in 0..count {
        open.push(connect().await?);
    }
    let after = ResourceUsage::of(&[front]).await?;
    let files = |usage: &ResourceUsage| usage.mean(|process| process.files as f64);
    let count = (files(&after) - files(&before)).max(1.0);
    Ok(Connections {
        count,
        rss_bytes: after.since(&before).rss_bytes.max(0.0) / count,
    })
}
