//! `usher bench scale-out`: measures how shard nodes and fronts share the work, with real processes on this machine.
//!
//! All processes share this machine's CPU, so throughput cannot grow with their number. What is measured is the work of
//! each node at a fixed load: if that halves, twice the machines carry twice the load.

mod client_process;
mod connections;
mod fronts;
mod pollers;
mod results;
mod shard_nodes;

use std::path::{Path, PathBuf};
use std::time::Duration;

use self::results::Results;
pub use self::results::Work;
use super::harness::{Error, all_if_empty, positive, print};
use crate::one_thread::on_one_thread;
use crate::progress::Progress;

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Experiment {
    /// A fixed rate of reservations with more and more shard nodes
    ShardNodes,
    /// CPU time of each role in a busy shard, and the calculation for 200,000 operations a second
    Cost,
    /// People who wait and poll, with more and more fronts
    Fronts,
    /// A sale beside people who wait and poll, each with an open connection
    Connections,
}

#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Measurements to make. Default: all.
    #[arg(long, value_enum, value_delimiter = ',')]
    only: Vec<Experiment>,
    /// Number of shards. One event is sold in each.
    #[arg(long, default_value_t = 24, value_parser = clap::value_parser!(u16).range(1..=64))]
    shards: u16,
    /// Numbers of shard nodes.
    #[arg(long, value_delimiter = ',', default_value = "3,6,12,24", value_parser = clap::value_parser!(u64).range(3..=48))]
    shard_nodes: Vec<u64>,
    /// Reservations per second, in all events together.
    #[arg(long, default_value_t = 480, value_parser = clap::value_parser!(u32).range(1..))]
    rate: u32,
    /// Numbers of fronts.
    #[arg(long, value_delimiter = ',', default_value = "2,4", value_parser = clap::value_parser!(u64).range(1..=6))]
    fronts: Vec<u64>,
    /// Number of people who wait and poll.
    #[arg(long, default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(1..=2_000_000))]
    people: u32,
    /// Number of open connections. As many fronts and client processes are started as the limit of open files
    /// (`ulimit -Hn`) and the ephemeral ports require. Fewer connections are opened if memory does not suffice.
    #[arg(long, default_value_t = 18_000, value_parser = clap::value_parser!(u32).range(1..=2_000_000))]
    connections: u32,
    /// Duration of each measurement.
    #[arg(long, default_value_t = 10.0)]
    seconds: f64,
    /// Print JSON instead of tables.
    #[arg(long)]
    json: bool,
    /// Holds a part of the connections, as a child process of the benchmark.
    #[arg(long, hide = true)]
    client: bool,
}

/// The inputs of every experiment.
struct Plan {
    options: Options,
    dir: PathBuf,
    /// Duration of each measurement of a rate.
    time: Duration,
}

pub async fn run(mut options: Options, dir: &Path) -> Result<(), Error> {
    if options.client {
        return pollers::run().await;
    }
    options.fronts.sort_unstable();
    let (json, time, dir) = (options.json, positive(options.seconds)?, dir.to_owned());
    let results = on_one_thread(move || measure(Plan { options, dir, time })).await?;
    print(json, &results);
    Ok(())
}

async fn measure(plan: Plan) -> Result<Results, Error> {
    let (mut results, progress) = (Results::default(), Progress::plain_lines());
    for experiment in all_if_empty(&plan.options.only) {
        match experiment {
            Experiment::ShardNodes => {
                for &count in &plan.options.shard_nodes {
                    let row = shard_nodes::at_fixed_rate(&plan, count).await?;
                    progress.print(&format!(
                        "{count} shard nodes: the busiest one applied {:.0} commands",
                        row.busiest.commands
                    ));
                    results.shard_nodes.push(row);
                }
            }
            Experiment::Cost => results.cost = Some(shard_nodes::in_busy_shard(&plan).await?),
            Experiment::Fronts => results.fronts = Some(fronts::run(&plan, &progress).await?),
            Experiment::Connections => {
                results.connections = Some(connections::run(&plan, &progress).await?);
            }
        }
    }
    Ok(results)
}
