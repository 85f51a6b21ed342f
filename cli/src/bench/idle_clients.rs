//! `usher bench idle-clients`: purchases beside clients that keep connections open.

use std::path::Path;

use super::{Error, start};
use crate::print_line;
use workload::idle_clients;
use workload::progress::Progress;

/// This program and the first node need one open file for each connection (`ulimit -n`).
#[derive(Clone, Debug, clap::Args)]
pub struct IdleClients {
    /// Number of open streams of seat changes.
    #[arg(long, default_value_t = 10_000, value_parser = clap::value_parser!(u16).range(..=15_000))]
    pub streams: u16,
    /// Number of connections with half of a webhook request.
    #[arg(long, default_value_t = 2_000, value_parser = clap::value_parser!(u16).range(..=8_000))]
    pub half_open: u16,
    /// Number of purchases of each measurement.
    #[arg(long, default_value_t = 200, value_parser = clap::value_parser!(u16).range(1..=4_000))]
    pub purchases: u16,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    pub nodes: u64,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn measure(args: IdleClients, dir: &Path) -> Result<(), Error> {
    let cluster = start(dir, args.nodes, 8).await?;
    let plan = idle_clients::Plan {
        streams: args.streams.into(),
        half_open: args.half_open.into(),
        purchases: args.purchases.into(),
    };
    let progress = Progress::plain_lines();
    let measured = idle_clients::run(&cluster, &plan, &progress).await;
    cluster.stop().await;
    let measured = measured?;
    if args.json {
        print_line(&serde_json::to_string(&measured).expect("plain data under plain keys"));
    } else {
        print_line(&format!("without idle clients: {}", measured.alone));
        print_line(&format!("beside idle clients: {}", measured.beside));
    }
    Ok(())
}
