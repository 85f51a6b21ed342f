//! Measures buyers who wait: joins, reads and open connections.

use std::time::Duration;

use super::measurements::{Connections, Joins};
use super::resource_usage::ResourceUsage;
use super::{Error, Measurements, Plan, start_cluster};
use crate::load::waiting_room::{Read, WaitingRoomLoad};
use crate::local_cluster::Cluster;
use crate::progress::Progress;
use http_client::{Connection, Request};

const NODES: u64 = 3;
const SHARDS: u16 = 8;
/// Number of concurrent clients.
const CLIENTS: usize = 64;
/// For the measurement of joins the waiting room never opens.
const LONG_LOBBY: Duration = Duration::from_secs(86_400);
/// For the measurement of reads it opens soon.
const SHORT_LOBBY: Duration = Duration::from_secs(2);
const SETTLE_TIME: Duration = Duration::from_secs(3);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

pub(super) async fn measure(
    plan: &Plan,
    measurements: &mut Measurements,
    progress: &Progress,
) -> Result<(), Error> {
    let (cluster, _) = start_cluster(&plan.dir, NODES, SHARDS).await?;
    let (targets, pids) = (cluster.http_addresses(), cluster.node_pids());
    tokio::time::sleep(SETTLE_TIME).await;

    let room = WaitingRoomLoad::new("usher", &targets, &pids, LONG_LOBBY).await?;
    let buyers = room.create_buyers(plan.buyers).await?;
    tokio::time::sleep(SETTLE_TIME).await;
    let before = ResourceUsage::read(&cluster).await?;
    let row = room.join(&buyers, CLIENTS).await?;
    tokio::time::sleep(SETTLE_TIME).await;
    let used = ResourceUsage::read(&cluster).await?.since(&before);
    let count = buyers.len() as f64;
    let joins = Joins {
        buyers: buyers.len(),
        joins_per_entry: count / used.entries.max(1.0),
        log_bytes: used.log_bytes / used.nodes / count,
        rss_bytes: used.rss_bytes / used.nodes / count,
        row,
    };
    progress.print(&format!(
        "{} buyers joined, {:.0} per second, {:.0} µs of CPU time each",
        joins.buyers, joins.row.requests_per_s, joins.row.server_cpu_us
    ));
    measurements.joins = Some(joins);

    let room = WaitingRoomLoad::new("usher", &targets, &pids, SHORT_LOBBY).await?;
    let mut tokens = Vec::new();
    for bearer in buyers.iter().take(CLIENTS) {
        tokens.push(room.queue_token(bearer).await?);
    }
    room.await_draw().await?;
    for what in Read::ALL {
        let row = room.read(what, &tokens, CLIENTS, plan.time).await?;
        progress.print(&format!(
            "read {}: {:.0} per second, {:.0} µs of CPU time each",
            row.mode, row.requests_per_s, row.server_cpu_us
        ));
        measurements.reads.push(row);
    }
    measurements.connections = Some(measure_connections(&cluster, plan).await?);
    cluster.stop().await;
    Ok(())
}

/// Opens connections to the first node with one request each, and keeps them open.
async fn measure_connections(cluster: &Cluster, plan: &Plan) -> Result<Connections, Error> {
    let node = cluster.nodes[0].http;
    let before = ResourceUsage::read(cluster).await?;
    let mut open = Vec::new();
    for _ in 0..plan.connections {
        let mut connection = Connection::new(node);
        connection
            .call(&Request::get("/livez"), REQUEST_TIMEOUT)
            .await?;
        open.push(connection);
    }
    tokio::time::sleep(SETTLE_TIME).await;
    let opened = ResourceUsage::read(cluster).await?;
    tokio::time::sleep(plan.time).await;
    let later = ResourceUsage::read(cluster).await?;
    // The memory of the other nodes, which have no such connections, hardly changes.
    let grown = opened.since(&before).rss_bytes.max(0.0);
    let idle = later.since(&opened);
    let count = open.len();
    Ok(Connections {
        count,
        rss_bytes: grown / count.max(1) as f64,
        cpu_percent: idle.cpu_s / idle.nodes / idle.seconds * 100.0,
    })
}
