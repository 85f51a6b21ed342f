//! Measures people who wait: who answers their polls, and what their connections cost.

use std::time::{Duration, Instant};

use http_client::{Connection, Request};
use server::config::Role;

use super::results::{Connections, Fronts, Polls, ShardNodeLoad};
use super::usage::{Start, Used};
use super::{Plan, SETTLE_TIME, start_cluster};
use crate::load::waiting_room::WaitingRoomLoad;
use crate::local_cluster::{Cluster, Roles};
use crate::progress::Progress;
use crate::scaling::Error;
use crate::scaling::resource_usage::ResourceUsage;

const SHARDS: u16 = 8;
/// Divisible by every number of fronts up to 6, so that each gets the same number of clients.
const CLIENTS: usize = 60;
const LOBBY: Duration = Duration::from_secs(2);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

pub(super) async fn measure(plan: &Plan, progress: &Progress) -> Result<Fronts, Error> {
    let roles = Roles {
        shard_nodes: 3,
        fronts: 0,
    };
    let mut cluster = start_cluster(plan, SHARDS, roles).await?;
    let mut ready_s = add_fronts(&mut cluster, 1).await?;
    let mut room = WaitingRoomLoad::new("usher", &cluster.http_addresses(), &[], LOBBY).await?;
    let buyers = room.create_buyers(plan.people).await?;
    let tokens = room.queue_tokens(&buyers, CLIENTS).await?;
    room.await_draw().await?;
    progress.print(&format!("{} people wait", tokens.len()));
    tokio::time::sleep(SETTLE_TIME).await;

    let start = Start::now(&cluster).await?;
    tokio::time::sleep(plan.time).await;
    let without_polls = shard_node_load(&start.end(&cluster).await?);
    let mut polls = Vec::new();
    for &fronts in &plan.fronts {
        ready_s = ready_s.max(add_fronts(&mut cluster, fronts).await?);
        room.set_targets(cluster.http_addresses());
        polls.push(poll(&cluster, &room, &tokens).await?);
        progress.print(&format!("finished the polls with {fronts} fronts"));
    }
    cluster.add_node(Role::Front).await?;
    let connections = open_connections(&cluster, &room, plan.connections).await?;
    cluster.stop().await;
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
    let start = Start::now(cluster).await?;
    room.poll_once(tokens, CLIENTS).await?;
    let used = start.end(cluster).await?;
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

fn shard_node_load(used: &Used) -> ShardNodeLoad {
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
    count: usize,
) -> Result<Connections, Error> {
    let front = cluster.with_role(Role::Front).last();
    let front = front.ok_or_else(|| Error::Missing("a front".to_owned()))?;
    let path = room.document_request().path;
    let connect = async || {
        let mut connection = Connection::new(front.http);
        let reply = connection
            .call(&Request::get(&path), REQUEST_TIMEOUT)
            .await?;
        match reply.status {
            200 => Ok(connection),
            _ => Err(Error::Missing(path.clone())),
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
