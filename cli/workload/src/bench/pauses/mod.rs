//! `usher bench pauses`: measures how long shards are unavailable when their leader is killed or transferred,
//! and how long the replacement of a lost node takes.
//!
//! [`writers`] write to each shard without interruption while [`leader_faults`] are injected. No other client
//! requests their seats, so an answer that contradicts an earlier one proves a lost write, and ends the
//! measurement with an error.
//!
//! The pause is the longest time without an answer, in the worst of the affected shards. Writers send their requests
//! through all nodes.

mod buyer;
pub mod hold_seats;
mod leader_faults;
mod measurements;
mod replacement;
mod writers;

use std::path::Path;
use std::time::{Duration, Instant};

use self::measurements::Measurements;
use self::writers::Writers;
use super::harness::{Error, Setup, print};
use crate::local_cluster::Cluster;
use crate::progress::Progress;
use crate::statistics::millis;

/// How long shards are observed without faults.
const BASELINE_DURATION: Duration = Duration::from_secs(10);

#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(3..=9))]
    nodes: u64,
    /// Number of shards.
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u16).range(1..=64))]
    shards: u16,
    /// Number of leaders to kill, one after the other.
    #[arg(long, default_value_t = 20)]
    kills: usize,
    /// Number of leaders to transfer, one after the other.
    #[arg(long, default_value_t = 20)]
    moves: usize,
    /// Number of held seats in the cluster when a node and its disk are lost. 0: skip this measurement.
    #[arg(long, default_value_t = 100_000, value_name = "SEATS")]
    lost: u32,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    let setup = Setup::new(dir, options.nodes, options.shards);
    let measured = setup.run(async |cluster| measure(cluster, &options).await);
    print(options.json, &measured.await?);
    Ok(())
}

/// The cluster must have at least three nodes and no other load.
async fn measure(cluster: &mut Cluster, options: &Options) -> Result<Measurements, Error> {
    let progress = &Progress::plain_lines();
    let writers = Writers::start(&cluster.http_addresses(), cluster.shards()).await?;
    let start = Instant::now();
    tokio::time::sleep(BASELINE_DURATION).await;
    let quiet_ms = writers
        .groups()
        .map(|group| millis(writers.longest_pause(group, start, Instant::now())))
        .max();
    let mut measurements = Measurements {
        quiet_ms: quiet_ms.unwrap_or_default(),
        ..Measurements::default()
    };
    progress.print(&format!(
        "{} shards without faults for {} s: longest pause {} ms",
        writers.groups().count(),
        BASELINE_DURATION.as_secs(),
        measurements.quiet_ms
    ));
    for number in 0..options.moves {
        let pause_ms = leader_faults::transfer_leader(cluster, &writers, number).await?;
        measurements.moves.push(pause_ms);
    }
    measurements.moves.print(progress, "leaders transferred");
    for killed in 1..=options.kills {
        let pause_ms = leader_faults::kill_leader(cluster, &writers).await?;
        measurements.kills.push(pause_ms);
        if killed % 20 == 0 || killed == options.kills {
            measurements.kills.print(progress, "leaders killed");
        }
    }
    writers.stop().await?;
    if options.lost > 0 {
        let replacement = replacement::measure(cluster, options.lost, progress).await?;
        measurements.replacement = Some(replacement);
    }
    Ok(measurements)
}
