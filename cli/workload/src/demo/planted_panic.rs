//! Halts one shard during a sale with a planted panic, and brings it back as an operator does.

use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::queue::JoinQuery;
use http_client::{Connection, Request};
use serde_json::json;
use server::admin::{SkipRequest, StatusView};
use server::metric_rates::Scrape;

use super::Error;
use super::maintenance::MaintenanceLog;
use super::sale::Sale;
use crate::client::Buyer;
use crate::local_cluster::Cluster;
use crate::progress::Progress;

/// The entry that panics. It is far behind the elections and the installation of the event.
const ENTRY: u64 = 80;
/// For how long the sale is observed while the shard is halted.
const HALT_DURATION: Duration = Duration::from_secs(5);
const POLL_INTERVAL: Duration = Duration::from_millis(100);
const TIMEOUT: Duration = Duration::from_secs(60);

/// The shard that is to halt, and the arguments of `usher start` that make it halt.
pub struct Plant {
    shard: u32,
    arguments: [String; 1],
}

/// Restarts all nodes with a planted panic, in a shard that has seats of the event and not its waiting room.
pub async fn plant(cluster: &mut Cluster, event: &str) -> Result<Plant, Error> {
    join_waiting_room(cluster, event).await?;
    let shard = choose_shard(cluster).await?;
    let arguments = [format!("--plant-panic={shard}={ENTRY}")];
    let nodes: Vec<usize> = (0..cluster.nodes.len()).collect();
    cluster.kill_nodes(&nodes);
    for node in nodes {
        cluster.start_node_with(node, &arguments)?;
    }
    cluster.await_all_ready(TIMEOUT).await?;
    Ok(Plant { shard, arguments })
}

/// One person who waits shows which shard has the waiting room.
async fn join_waiting_room(cluster: &Cluster, event: &str) -> Result<(), Error> {
    let mut buyer = Buyer::sign_in(&cluster.http_addresses(), "first-to-wait", event).await?;
    let event_id = event.to_owned();
    let join = calls::queue_join().query(&JoinQuery { event_id, code: None });
    let status = buyer.call(&join).await.status;
    let start = Instant::now();
    while status == 200 && start.elapsed() < TIMEOUT {
        let metrics = get(cluster, 0, "/metrics").await.unwrap_or_default();
        if Scrape::parse(&metrics).sum("usher_ledger_people_waiting", &[]) > 0.0 {
            return Ok(());
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    Err(Error::Halt(format!("nobody waits after a join with status {status}")))
}

async fn choose_shard(cluster: &Cluster) -> Result<u32, Error> {
    let metrics = get(cluster, 0, "/metrics").await.unwrap_or_default();
    let metrics = Scrape::parse(&metrics);
    let mut seats = metrics.by_number("usher_ledger_places", "shard", &[("state", "available")]);
    seats.retain(|_, seats| *seats > 0.0);
    let waiting = metrics.by_number("usher_ledger_people_waiting", "shard", &[]);
    let has_no_room = |shard: &&u32| waiting.get(shard).is_none_or(|people| *people == 0.0);
    match seats.keys().find(has_no_room) {
        Some(&shard) if seats.len() > 1 => Ok(shard),
        _ => Err(Error::Invalid(
            "--panic needs an event with seats in two shards".to_owned(),
        )),
    }
}

/// Waits for the halt, shows that the sale goes on and that a node restarts, and skips the entry.
pub async fn halt_and_restore(
    cluster: &mut Cluster,
    sale: &Sale,
    plant: &Plant,
    progress: &Progress,
) -> Result<MaintenanceLog, Error> {
    let shard = plant.shard;
    sale.wait_until(|pages| pages.counts.sold > 0).await;
    let baseline_start = Instant::now();
    await_halt(cluster, shard, Some(ENTRY)).await?;
    let mut log = MaintenanceLog::after_baseline(baseline_start);
    let step = format!("shard {shard} has halted at entry {ENTRY} on every node");
    log.add(progress, step);

    let totals = || (sale.counts().sold, sale.record().grants.len());
    let before = totals();
    tokio::time::sleep(HALT_DURATION).await;
    cluster.kill_node(0);
    cluster.start_node_with(0, &plant.arguments)?;
    cluster.await_all_ready(TIMEOUT).await?;
    await_halt(cluster, shard, Some(ENTRY)).await?;
    let step = "a node was restarted with that entry in its log; all nodes are ready";
    log.add(progress, step.to_owned());
    let after = totals();
    let (sold, granted) = (after.0.saturating_sub(before.0), after.1 - before.1);
    if granted == 0 {
        return Err(Error::Halt("the other shards granted no reservation".to_owned()));
    }
    let step = format!("meanwhile the other shards granted {granted} reservations and sold {sold} seats");
    log.add(progress, step);

    let request = SkipRequest {
        group: shard,
        entry: ENTRY,
    };
    cluster
        .admin_request("POST", "/admin/skip-entry", &json!(request))
        .await?;
    await_halt(cluster, shard, None).await?;
    let step = format!("usher cluster skip-entry --group {shard} --entry {ENTRY}: the shard sells again");
    log.add(progress, step);
    Ok(log)
}

/// Waits until every node's replica of the shard has halted at this entry; with `None`, until none has.
async fn await_halt(cluster: &mut Cluster, shard: u32, entry: Option<u64>) -> Result<(), Error> {
    let start = Instant::now();
    for node in 0..cluster.nodes.len() {
        loop {
            cluster.check_running()?;
            let status = get(cluster, node, "/admin/status").await;
            let status = status.and_then(|text| serde_json::from_str::<StatusView>(&text).ok());
            let mut groups = status.iter().flat_map(|status| &status.groups);
            if groups.any(|group| group.group == shard && group.halted_at == entry) {
                break;
            }
            if start.elapsed() > TIMEOUT {
                return Err(Error::Halt(match entry {
                    Some(entry) => format!("shard {shard} did not halt at entry {entry}"),
                    None => format!("shard {shard} is still halted"),
                }));
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
    Ok(())
}

/// The body of an answer of a node's admin listener; `None` if there is none.
async fn get(cluster: &Cluster, node: usize, path: &str) -> Option<String> {
    let mut connection = Connection::new(cluster.nodes[node].admin);
    let reply = connection.call(&Request::get(path), TIMEOUT).await.ok()?;
    Some(String::from_utf8_lossy(reply.body).into_owned())
}
