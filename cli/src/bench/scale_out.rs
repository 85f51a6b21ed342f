//! `usher bench scale-out`: how shard nodes and fronts share the work.

use std::path::Path;

use super::{Error, positive};
use crate::print_line;
use workload::load::on_one_thread;
use workload::progress::Progress;
use workload::scale_out::{self, Experiment};

#[derive(Clone, Debug, clap::Args)]
pub struct ScaleOut {
    /// Measurements to make. Default: all.
    #[arg(long, value_enum, value_delimiter = ',')]
    pub only: Vec<Experiment>,
    /// Number of shards. One event is sold in each.
    #[arg(long, default_value_t = 24, value_parser = clap::value_parser!(u16).range(1..=64))]
    pub shards: u16,
    /// Numbers of shard nodes.
    #[arg(long, value_delimiter = ',', default_value = "3,6,12,24", value_parser = clap::value_parser!(u64).range(3..=48))]
    pub shard_nodes: Vec<u64>,
    /// Reservations per second, in all events together.
    #[arg(long, default_value_t = 480, value_parser = clap::value_parser!(u32).range(1..))]
    pub rate: u32,
    /// Numbers of fronts.
    #[arg(long, value_delimiter = ',', default_value = "2,4", value_parser = clap::value_parser!(u64).range(1..=6))]
    pub fronts: Vec<u64>,
    /// Number of people who wait and poll.
    #[arg(long, default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(1..=2_000_000))]
    pub people: u32,
    /// Number of open connections. This program and a front need one open file for each (`ulimit -n`).
    #[arg(long, default_value_t = 18_000, value_parser = clap::value_parser!(u16).range(1..=28_000))]
    pub connections: u16,
    /// Duration of each measurement.
    #[arg(long, default_value_t = 10.0)]
    pub seconds: f64,
    /// Print JSON instead of tables.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn measure(mut args: ScaleOut, dir: &Path) -> Result<(), Error> {
    args.fronts.sort_unstable();
    let plan = scale_out::Plan {
        experiments: match args.only.is_empty() {
            true => Experiment::ALL.to_vec(),
            false => args.only,
        },
        dir: dir.to_owned(),
        shards: args.shards,
        shard_nodes: args.shard_nodes,
        fronts: args.fronts,
        rate: args.rate.into(),
        people: args.people as usize,
        connections: args.connections.into(),
        time: positive(args.seconds)?,
    };
    let run = move || async move { scale_out::run(&plan, &Progress::plain_lines()).await };
    let results = on_one_thread(run).await?;
    print_line(&match args.json {
        true => serde_json::to_string(&results).expect("plain data under plain keys"),
        false => results.text(),
    });
    Ok(())
}
