//! `usher bench scaling`: the cost of clusters of different sizes.

use std::path::Path;

use super::{Error, positive};
use crate::print_line;
use workload::progress::Progress;
use workload::scaling::{self, Experiment};

#[derive(Clone, Debug, clap::Args)]
pub struct Scaling {
    /// Measurements to make. Default: all.
    #[arg(long, value_enum, value_delimiter = ',')]
    pub only: Vec<Experiment>,
    /// Numbers of nodes.
    #[arg(long, value_delimiter = ',', default_value = "3,5,7,9", value_parser = clap::value_parser!(u64).range(1..=9))]
    pub nodes: Vec<u64>,
    /// Numbers of shards.
    #[arg(long, value_delimiter = ',', default_value = "1,8,64", value_parser = clap::value_parser!(u16).range(1..=64))]
    pub shards: Vec<u16>,
    /// Numbers of seats of an event.
    #[arg(long, value_delimiter = ',', default_value = "1000,10000,100000,1000000", value_parser = clap::value_parser!(u32).range(100..=10_000_000))]
    pub seats: Vec<u32>,
    /// Number of held seats.
    #[arg(long, default_value_t = 200_000, value_parser = clap::value_parser!(u32).range(0..=1_000_000))]
    pub held: u32,
    /// Number of buyers in a waiting room.
    #[arg(long, default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(1..=2_000_000))]
    pub people: u32,
    /// Number of idle connections.
    #[arg(long, default_value_t = 8_000, value_parser = clap::value_parser!(u16).range(1..))]
    pub connections: u16,
    /// Duration of each measurement.
    #[arg(long, default_value_t = 8.0)]
    pub seconds: f64,
    /// Print JSON instead of tables.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn measure(args: Scaling, dir: &Path) -> Result<(), Error> {
    let plan = scaling::Plan {
        experiments: match args.only.is_empty() {
            true => Experiment::ALL.to_vec(),
            false => args.only,
        },
        dir: dir.to_owned(),
        nodes: args.nodes,
        shards: args.shards,
        seats: args.seats,
        held: args.held,
        buyers: args.people as usize,
        connections: args.connections.into(),
        time: positive(args.seconds)?,
    };
    let figures = scaling::run(&plan, &Progress::plain_lines()).await?;
    print_line(&match args.json {
        true => serde_json::to_string(&figures).expect("plain data under plain keys"),
        false => figures.tables(),
    });
    Ok(())
}
