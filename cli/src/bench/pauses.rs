//! `usher bench pauses`: how long shards are unavailable after a leader change.

use std::path::Path;

use super::{Error, start};
use crate::print_line;
use workload::pauses;
use workload::progress::Progress;

#[derive(Clone, Debug, clap::Args)]
pub struct Pauses {
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(3..=9))]
    pub nodes: u64,
    /// Number of shards.
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u16).range(1..=64))]
    pub shards: u16,
    /// Number of leaders to kill, one after the other.
    #[arg(long, default_value_t = 20)]
    pub kills: usize,
    /// Number of leaders to transfer, one after the other.
    #[arg(long, default_value_t = 20)]
    pub moves: usize,
    /// Number of held seats in the cluster when a node and its disk are lost. 0: skip this measurement.
    #[arg(long, default_value_t = 100_000, value_name = "SEATS")]
    pub lost: u32,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn measure(args: Pauses, dir: &Path) -> Result<(), Error> {
    let mut cluster = start(dir, args.nodes, args.shards).await?;
    let plan = pauses::Plan {
        kills: args.kills,
        moves: args.moves,
        seats: args.lost,
    };
    let progress = Progress::plain_lines();
    let figures = pauses::run(&mut cluster, &plan, &progress).await;
    cluster.stop().await;
    let figures = figures?;
    match args.json {
        true => print_line(&serde_json::to_string(&figures).expect("plain data under plain keys")),
        false => figures.lines().iter().for_each(|line| print_line(line)),
    }
    Ok(())
}
