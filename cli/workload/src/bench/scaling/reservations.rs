//! Measures reservations: their cost by the number of commands in a log entry, of nodes and of shards.

use std::time::Duration;

use super::measurements::Reservations;
use super::{Measurements, Plan};
use crate::bench::harness::{Error, Setup, usage};
use crate::bench::load;
use crate::local_cluster::Cluster;
use crate::local_cluster::node_monitor::group_leaders;

/// The number of clients determines the number of commands in a log entry, which separates the cost of both.
const CLIENTS: [usize; 4] = [1, 16, 64, 256];
/// Shards of the clusters in which the event is on several of them.
const SHARDS: u16 = 64;
/// Shards of the event when clusters of different sizes are compared.
const SPREAD: u16 = 8;

pub(super) async fn measure(plan: &Plan<'_>, results: &mut Measurements) -> Result<(), Error> {
    for &nodes in &plan.options.nodes {
        let mut spreads = &[SPREAD][..];
        if nodes == 3 {
            let runs = ["all", "leader"].map(|targets| CLIENTS.map(|clients| (1, clients, targets)));
            run_all(plan, nodes, 1, runs.concat(), results).await?;
            spreads = &plan.options.shards;
        }
        let runs = spreads.iter().map(|&spread| (spread, 64, "all")).collect();
        run_all(plan, nodes, SHARDS, runs, results).await?;
    }
    Ok(())
}

/// The shards of the event, the number of clients, and the nodes to which they send requests.
type Run = (u16, usize, &'static str);

async fn run_all(
    plan: &Plan<'_>,
    nodes: u64,
    shards: u16,
    runs: Vec<Run>,
    results: &mut Measurements,
) -> Result<(), Error> {
    let measured = Setup::next(plan.dir, nodes, shards)?.run(async |cluster| {
        for run in runs {
            let it = measure_run(cluster, run, plan.time).await?;
            plan.progress.print(&format!(
                "{nodes} nodes, event on {} shards, {} clients, requests to {}: {:.0} per second, {:.0} µs of CPU time each",
                it.spread, it.row.clients, it.targets, it.row.requests_per_s, it.row.server_cpu_us
            ));
            results.reservations.push(it);
        }
        Ok(())
    });
    measured.await
}

async fn measure_run(
    cluster: &Cluster,
    (spread, clients, targets): Run,
    time: Duration,
) -> Result<Reservations, Error> {
    let mut plan = load::Plan {
        spread,
        pids: cluster.node_pids(),
        ..load::Plan::holds(cluster.http_addresses(), clients, time)
    };
    if targets == "leader" {
        // The event is on one shard, so the leader of group 1 forwards no request.
        let leader = group_leaders(&cluster.admin_addresses()).await.remove(&1);
        let leader = cluster.members().find(|node| Some(node.id) == leader);
        let leader = leader.ok_or_else(|| Error::missing("the leader of group 1"))?;
        plan.targets = vec![leader.http];
    }
    let (row, used) = usage::during(cluster, load::run(plan)).await?;
    let (entries, commands) = (used.entries.max(1.0), used.commands.max(1.0));
    Ok(Reservations {
        nodes: cluster.nodes.len() as u64,
        spread,
        targets,
        row,
        commands_per_entry: commands / entries,
        syncs_per_entry: used.syncs / entries,
        log_bytes_per_command: used.log_bytes / used.nodes / commands,
        link_bytes_per_command: used.link_bytes / commands,
        frames_per_command: used.frames / commands,
    })
}
