//! `usher bench scale-out`: measures how shard nodes and fronts share the work, with real processes on this machine.
//!
//! All processes share this machine's CPU, so throughput cannot grow with their number. What is measured is the work of each node
//! at a fixed load: if that halves, twice the machines carry twice the load.

mod fronts;
pub(crate) mod results;
mod shard_nodes;
pub(crate) mod usage;

use std::path::PathBuf;
use std::time::Duration;

use futures::future::BoxFuture;

pub use self::results::Results;
use crate::local_cluster::{Cluster, Roles};
use crate::progress::Progress;
use crate::scaling::{self, Error};

pub(crate) const CORE_NODES: u64 = 3;
/// Time until snapshots, elections and the work of earlier requests are over.
pub(crate) const SETTLE_TIME: Duration = Duration::from_secs(2);

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Experiment {
    /// A fixed rate of reservations with more and more shard nodes
    ShardNodes,
    /// CPU time of each role in a busy shard, and the calculation for 200,000 operations a second
    Cost,
    /// People who wait and poll, with more and more fronts, and open connections
    Fronts,
}

impl Experiment {
    pub const ALL: [Self; 3] = [Self::ShardNodes, Self::Cost, Self::Fronts];
}

#[derive(Clone, Debug)]
pub struct Plan {
    pub experiments: Vec<Experiment>,
    /// Directory for the clusters, of which only one exists at a time.
    pub dir: PathBuf,
    /// Number of shards, and of events.
    pub shards: u16,
    /// Numbers of shard nodes to compare.
    pub shard_nodes: Vec<u64>,
    /// Numbers of fronts to compare, in ascending order.
    pub fronts: Vec<u64>,
    /// Reservations per second, in all events together.
    pub rate: f64,
    /// Number of people in the waiting room.
    pub people: usize,
    /// Number of open connections to one front.
    pub connections: usize,
    /// Duration of each measurement of a rate.
    pub time: Duration,
}

pub fn run<'a>(plan: &'a Plan, progress: &'a Progress) -> BoxFuture<'a, Result<Results, Error>> {
    Box::pin(async move {
        let mut results = Results::default();
        for experiment in &plan.experiments {
            match experiment {
                Experiment::ShardNodes => {
                    for &count in &plan.shard_nodes {
                        let row = shard_nodes::at_fixed_rate(plan, count).await?;
                        progress.print(&format!(
                            "{count} shard nodes: the busiest one applied {:.0} commands",
                            row.busiest.commands
                        ));
                        results.shard_nodes.push(row);
                    }
                }
                Experiment::Cost => results.cost = Some(shard_nodes::in_busy_shard(plan).await?),
                Experiment::Fronts => results.fronts = Some(fronts::measure(plan, progress).await?),
            }
        }
        Ok(results)
    })
}

async fn start_cluster(plan: &Plan, shards: u16, roles: Roles) -> Result<Cluster, Error> {
    let (mut cluster, _) = scaling::start_cluster(&plan.dir, CORE_NODES, shards).await?;
    cluster.add_roles(roles).await?;
    Ok(cluster)
}
