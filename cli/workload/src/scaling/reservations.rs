//! Measures reservations: their cost by the number of commands in a log entry, of nodes and of shards.

use super::measurements::Reservations;
use super::resource_usage::ResourceUsage;
use super::{Error, Measurements, Plan, start_cluster};
use crate::load::{self, Workload, on_one_thread};
use crate::local_cluster::Cluster;
use crate::local_cluster::node_monitor::group_leaders;
use crate::progress::Progress;

/// The number of clients determines the number of commands in a log entry, which separates the cost of both.
const CLIENTS: [usize; 4] = [1, 16, 64, 256];
/// Shards of the clusters in which the event is on several of them.
const SHARDS: u16 = 64;
/// Shards of the event when clusters of different sizes are compared.
const SPREAD: u16 = 8;

pub(super) async fn measure(
    plan: &Plan,
    measurements: &mut Measurements,
    progress: &Progress,
) -> Result<(), Error> {
    for &nodes in &plan.nodes {
        let mut spreads = vec![SPREAD];
        if nodes == 3 {
            let targets = ["all", "leader"].into_iter();
            let runs = targets.flat_map(|targets| {
                CLIENTS.map(|clients| Run {
                    spread: 1,
                    clients,
                    targets,
                })
            });
            run_all(plan, (nodes, 1), runs.collect(), measurements, progress).await?;
            spreads.clone_from(&plan.shards);
        }
        let runs = spreads.into_iter().map(|spread| Run {
            spread,
            clients: 64,
            targets: "all",
        });
        run_all(
            plan,
            (nodes, SHARDS),
            runs.collect(),
            measurements,
            progress,
        )
        .await?;
    }
    Ok(())
}

async fn run_all(
    plan: &Plan,
    (nodes, shards): (u64, u16),
    runs: Vec<Run>,
    measurements: &mut Measurements,
    progress: &Progress,
) -> Result<(), Error> {
    let (cluster, _) = start_cluster(&plan.dir, nodes, shards).await?;
    for run in runs {
        let reservations = run.measure(&cluster, nodes, plan).await?;
        progress.print(&format!(
            "{nodes} nodes, event on {} shards, {} clients, requests to {}: {:.0} per second, {:.0} µs of CPU time each",
            run.spread, run.clients, run.targets, reservations.row.requests_per_s, reservations.row.server_cpu_us
        ));
        measurements.reservations.push(reservations);
    }
    cluster.stop().await;
    Ok(())
}

struct Run {
    spread: u16,
    clients: usize,
    targets: &'static str,
}

impl Run {
    async fn measure(
        &self,
        cluster: &Cluster,
        nodes: u64,
        plan: &Plan,
    ) -> Result<Reservations, Error> {
        let mut targets = cluster.http_addresses();
        if self.targets == "leader" {
            // The event is on one shard, so the leader of group 1 forwards no request.
            let leader = group_leaders(&cluster.admin_addresses()).await.remove(&1);
            let leader = cluster.members().find(|node| Some(node.id) == leader);
            let leader =
                leader.ok_or_else(|| Error::Missing("the leader of group 1".to_owned()))?;
            targets = vec![leader.http];
        }
        let load = load::Plan {
            label: "usher".to_owned(),
            targets,
            workload: Workload::Hold,
            clients: self.clients,
            time: plan.time,
            rate: None,
            spread: self.spread,
            pids: cluster.node_pids(),
            watchers: 0,
        };
        let before = ResourceUsage::read(cluster).await?;
        let row = on_one_thread(move || async move { load::run(&load).await }).await?;
        let used = ResourceUsage::read(cluster).await?.since(&before);
        let (entries, commands) = (used.entries.max(1.0), used.commands.max(1.0));
        Ok(Reservations {
            nodes,
            spread: self.spread,
            targets: self.targets,
            row,
            commands_per_entry: commands / entries,
            syncs_per_entry: used.syncs / entries,
            log_bytes_per_command: used.log_bytes / used.nodes / commands,
            link_bytes_per_command: used.link_bytes / commands,
            frames_per_command: used.frames / commands,
        })
    }
}
