//! `usher bench scaling`: measures the cost of a node, a shard, a seat, a waiting buyer, a connection and a
//! reservation as a cluster grows, with real processes on this machine.
//!
//! Each experiment starts its own clusters. `docs/operators/sizing.md` derives from the results what larger clusters
//! would cost.

mod buyers;
mod idle;
mod measurements;
mod reservations;
pub(crate) mod resource_usage;
mod seats;

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

pub use self::measurements::Measurements;
use crate::client::open_event;
use crate::local_cluster::{self, Cluster};
use crate::progress::Progress;
use crate::{load, pauses};
use futures::future::BoxFuture;

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Experiment {
    /// Clusters without load: the cost of a node and of a shard
    Idle,
    /// Events of growing size, and held seats
    Seats,
    /// Joins, reads and open connections
    #[value(name = "people")]
    Buyers,
    /// Reservations
    #[value(name = "reserve")]
    Reservations,
}

impl Experiment {
    pub const ALL: [Self; 4] = [Self::Idle, Self::Seats, Self::Buyers, Self::Reservations];
}

#[derive(Clone, Debug)]
pub struct Plan {
    pub experiments: Vec<Experiment>,
    /// Directory for the clusters, of which only one exists at a time.
    pub dir: PathBuf,
    /// Numbers of nodes to compare.
    pub nodes: Vec<u64>,
    /// Numbers of shards to compare.
    pub shards: Vec<u16>,
    /// Numbers of seats of an event to compare.
    pub seats: Vec<u32>,
    /// Number of held seats.
    pub held: u32,
    /// Number of buyers who join a waiting room.
    pub buyers: usize,
    /// Number of connections that stay open.
    pub connections: usize,
    /// Duration of each measurement of a rate.
    pub time: Duration,
}

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Cluster(#[from] local_cluster::Error),
    #[error(transparent)]
    Event(#[from] open_event::Error),
    #[error(transparent)]
    Load(#[from] load::Error),
    #[error(transparent)]
    Hold(#[from] pauses::Error),
    #[error(transparent)]
    Call(#[from] http_client::Error),
    #[error("cannot read the resource usage of processes: {0}")]
    System(#[from] std::io::Error),
    #[error("{0} is not available")]
    Missing(String),
}

pub fn run<'a>(
    plan: &'a Plan,
    progress: &'a Progress,
) -> BoxFuture<'a, Result<Measurements, Error>> {
    Box::pin(async move {
        let mut measurements = Measurements::default();
        for experiment in &plan.experiments {
            match experiment {
                Experiment::Idle => idle::measure(plan, &mut measurements, progress).await?,
                Experiment::Seats => seats::measure(plan, &mut measurements, progress).await?,
                Experiment::Buyers => buyers::measure(plan, &mut measurements, progress).await?,
                Experiment::Reservations => {
                    reservations::measure(plan, &mut measurements, progress).await?
                }
            }
        }
        Ok(measurements)
    })
}

/// Starts a cluster with empty data, and returns the seconds until it was ready.
pub(crate) async fn start_cluster(
    dir: &Path,
    nodes: u64,
    shards: u16,
) -> Result<(Cluster, f64), Error> {
    let dir = dir.join("cluster");
    if dir.exists() {
        std::fs::remove_dir_all(&dir)?;
    }
    let start = Instant::now();
    let cluster = Cluster::start(&local_cluster::Plan::new(nodes, shards, dir)).await?;
    Ok((cluster, start.elapsed().as_secs_f64()))
}

/// Kills and restarts a node, and returns the seconds until it was ready.
async fn restart(cluster: &mut Cluster, index: usize) -> Result<f64, Error> {
    const READY_TIMEOUT: Duration = Duration::from_secs(120);
    cluster.kill_node(index);
    let start = Instant::now();
    cluster.start_node(index)?;
    cluster
        .await_probe(index, "/readyz", "ready again", READY_TIMEOUT)
        .await?;
    Ok(start.elapsed().as_secs_f64())
}
