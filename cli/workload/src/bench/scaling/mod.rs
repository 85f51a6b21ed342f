//! `usher bench scaling`: measures the cost of a node, a shard, a seat, a waiting buyer, a connection and a
//! reservation as a cluster grows, with real processes on this machine.
//!
//! Each experiment starts its own clusters. `docs/operators/sizing.md` derives from the results what larger clusters
//! would cost.

mod buyers;
mod idle;
mod measurements;
mod reservations;
mod seats;

use std::path::Path;
use std::time::Duration;

use self::measurements::Measurements;
use super::harness::{Error, all_if_empty, positive, print};
use crate::progress::Progress;

/// Time until an event is installed in every shard and memory usage is stable.
const SETTLE_TIME: Duration = Duration::from_secs(3);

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

#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Measurements to make. Default: all.
    #[arg(long, value_enum, value_delimiter = ',')]
    only: Vec<Experiment>,
    /// Numbers of nodes.
    #[arg(long, value_delimiter = ',', default_value = "3,5,7,9", value_parser = clap::value_parser!(u64).range(1..=9))]
    nodes: Vec<u64>,
    /// Numbers of shards.
    #[arg(long, value_delimiter = ',', default_value = "1,8,64", value_parser = clap::value_parser!(u16).range(1..=64))]
    shards: Vec<u16>,
    /// Numbers of seats of an event.
    #[arg(long, value_delimiter = ',', default_value = "1000,10000,100000,1000000", value_parser = clap::value_parser!(u32).range(100..=10_000_000))]
    seats: Vec<u32>,
    /// Number of held seats.
    #[arg(long, default_value_t = 200_000, value_parser = clap::value_parser!(u32).range(0..=1_000_000))]
    held: u32,
    /// Number of buyers in a waiting room.
    #[arg(long, default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(1..=2_000_000))]
    people: u32,
    /// Number of idle connections.
    #[arg(long, default_value_t = 8_000, value_parser = clap::value_parser!(u16).range(1..))]
    connections: u16,
    /// Duration of each measurement.
    #[arg(long, default_value_t = 8.0)]
    seconds: f64,
    /// Print JSON instead of tables.
    #[arg(long)]
    json: bool,
}

/// The inputs of every experiment.
struct Plan<'a> {
    options: &'a Options,
    dir: &'a Path,
    /// Duration of each measurement of a rate.
    time: Duration,
    progress: Progress,
}

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    let plan = Plan {
        options: &options,
        dir,
        time: positive(options.seconds)?,
        progress: Progress::plain_lines(),
    };
    let mut results = Measurements::default();
    for experiment in all_if_empty(&options.only) {
        match experiment {
            Experiment::Idle => idle::measure(&plan, &mut results).await?,
            Experiment::Seats => seats::measure(&plan, &mut results).await?,
            Experiment::Buyers => buyers::measure(&plan, &mut results).await?,
            Experiment::Reservations => reservations::measure(&plan, &mut results).await?,
        }
    }
    print(options.json, &results);
    Ok(())
}
