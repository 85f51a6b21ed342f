//! `usher bench pauses`: measures how long shards are unavailable when their leader is killed or transferred,
//! and how long the replacement of a lost node takes.
//!
//! [`writers`] write to each shard without interruption while [`leader_faults`] are injected. No other client
//! requests their seats, so an answer that contradicts an earlier one proves a lost write, and ends the
//! measurement with an error.

mod buyer;
pub(crate) mod hold_seats;
mod leader_faults;
mod measurements;
mod replacement;
mod writers;

use std::time::{Duration, Instant};

pub use self::measurements::{Measurements, Pauses};
use futures::future::BoxFuture;

use self::writers::Writers;
use crate::client::open_event;
use crate::local_cluster::{self, Cluster};
use crate::progress::Progress;
use crate::statistics::millis;

/// How long shards are observed without faults.
const BASELINE_DURATION: Duration = Duration::from_secs(10);

#[derive(Clone, Debug)]
pub struct Plan {
    /// Number of leaders to kill, one after the other.
    pub kills: usize,
    /// Number of leadership transfers.
    pub moves: usize,
    /// Number of held seats in the cluster whose lost node is replaced. 0 omits this measurement.
    pub seats: u32,
}

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Cluster(#[from] local_cluster::Error),
    #[error(transparent)]
    Event(#[from] open_event::Error),
    /// An answer that a correct cluster does not give here.
    #[error("{what} was answered {status}: {body}")]
    Unexpected {
        what: &'static str,
        status: u16,
        /// The first 300 characters.
        body: String,
    },
    #[error("cannot delete the data of a node: {0}")]
    Disk(std::io::Error),
    #[error("not all {shards} shards have an event after {events} were created")]
    TooFewEvents { shards: u16, events: usize },
    /// `what` describes the state that did not end in time.
    #[error("{what} after {seconds} s")]
    Timeout { what: String, seconds: u64 },
}

/// The cluster must have at least three nodes and no other load.
pub fn run<'a>(
    cluster: &'a mut Cluster,
    plan: &'a Plan,
    progress: &'a Progress,
) -> BoxFuture<'a, Result<Measurements, Error>> {
    Box::pin(async move {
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
        for number in 0..plan.moves {
            let pause_ms = leader_faults::transfer_leader(cluster, &writers, number).await?;
            measurements.moves.push(pause_ms);
        }
        measurements.moves.print(progress, "leaders transferred");
        for killed in 1..=plan.kills {
            let pause_ms = leader_faults::kill_leader(cluster, &writers).await?;
            measurements.kills.push(pause_ms);
            if killed % 20 == 0 || killed == plan.kills {
                measurements.kills.print(progress, "leaders killed");
            }
        }
        writers.stop().await?;
        if plan.seats > 0 {
            let replacement = replacement::measure(cluster, plan.seats, progress).await?;
            measurements.replacement = Some(replacement);
        }
        Ok(measurements)
    })
}
