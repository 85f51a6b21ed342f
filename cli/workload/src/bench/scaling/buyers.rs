//! Measures buyers who wait: joins, reads and open connections.

use std::time::Duration;

use tokio::time::sleep;

use super::measurements::{Connections, Joins};
use super::{Measurements, Plan, SETTLE_TIME};
use crate::bench::harness::usage::{self, ResourceUsage};
use crate::bench::harness::{CORE_NODES, Error, Setup, connections, get, settled};
use crate::bench::load::waiting_room::{LOBBY_FOR_JOINS, Read, WaitingRoomLoad};
use crate::local_cluster::Cluster;

const SHARDS: u16 = 8;
/// Number of concurrent clients.
const CLIENTS: usize = 64;
/// For the measurement of reads the waiting room opens soon.
const SHORT_LOBBY: Duration = Duration::from_secs(2);

pub(super) async fn measure(plan: &Plan<'_>, results: &mut Measurements) -> Result<(), Error> {
    let measured = Setup::next(plan.dir, CORE_NODES, SHARDS)?.run(async |cluster| {
        sleep(SETTLE_TIME).await;
        let room = WaitingRoomLoad::new(cluster, LOBBY_FOR_JOINS).await?;
        let buyers = room.create_buyers(plan.options.people as usize).await?;
        let joins = measure_joins(cluster, &room, &buyers).await?;
        plan.progress.print(&format!(
            "{} buyers joined, {:.0} per second, {:.0} µs of CPU time each",
            joins.buyers, joins.row.requests_per_s, joins.row.server_cpu_us
        ));
        results.joins = Some(joins);

        let room = WaitingRoomLoad::new(cluster, SHORT_LOBBY).await?;
        let tokens = room.enter(&buyers[..CLIENTS.min(buyers.len())], 1).await?;
        for &what in <Read as clap::ValueEnum>::value_variants() {
            let row = room.read(what, &tokens, CLIENTS, plan.time).await?;
            plan.progress.print(&format!(
                "read {}: {:.0} per second, {:.0} µs of CPU time each",
                row.mode, row.requests_per_s, row.server_cpu_us
            ));
            results.reads.push(row);
        }
        results.connections = Some(measure_connections(cluster, plan).await?);
        Ok(())
    });
    measured.await
}

async fn measure_joins(cluster: &Cluster, room: &WaitingRoomLoad, buyers: &[String]) -> Result<Joins, Error> {
    sleep(SETTLE_TIME).await;
    let (row, used) = usage::during(cluster, settled(SETTLE_TIME, room.join(buyers, CLIENTS))).await?;
    let count = buyers.len() as f64;
    Ok(Joins {
        buyers: buyers.len(),
        joins_per_entry: count / used.entries.max(1.0),
        log_bytes: used.log_bytes / used.nodes / count,
        rss_bytes: used.rss_bytes / used.nodes / count,
        row,
    })
}

/// Opens connections to the first node with one request each, and keeps them open.
async fn measure_connections(cluster: &Cluster, plan: &Plan<'_>) -> Result<Connections, Error> {
    let mut open = connections(&[cluster.nodes[0].http], plan.options.connections.into());
    let before = ResourceUsage::read(cluster).await?;
    for connection in &mut open {
        get(connection, "/livez").await?;
    }
    sleep(SETTLE_TIME).await;
    let opened = ResourceUsage::read(cluster).await?;
    sleep(plan.time).await;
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
