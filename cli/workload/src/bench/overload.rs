//! `usher bench overload`: purchases while many more clients send requests than a cluster can answer.
//!
//! The clients of the storm send the next request as soon as the last one was answered, whatever `Retry-After` says.
//! One tenth of them is enough to use all processors. Beside them, some buyers reserve and pay at a constant rate.

use std::fmt;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use api_types::client::calls;
use http_client::{Connection, Request};
use serde::Serialize;

use super::harness::{Error, RepeatBuyer, Setup, join_task, positive, print, section_map};
use crate::statistics::{millis, percentiles};

/// Clients that use all processors of the nodes.
const SATURATING: usize = 64;
const OVERLOAD: usize = 10;
const BUYERS: usize = 8;
/// Each buyer begins a purchase this often.
const PURCHASE_INTERVAL: Duration = Duration::from_millis(250);
/// A purchase that takes longer is of no use to its buyer.
const USEFUL: Duration = Duration::from_secs(5);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Duration of each of the four phases.
    #[arg(long, default_value_t = 10.0)]
    seconds: f64,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    nodes: u64,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Phase {
    pub clients: usize,
    /// Answers to the storm's requests per second, refusals included.
    pub answered_per_s: u64,
    /// Purchases that were completed in useful time, of those that were begun.
    pub goodput: f64,
    pub purchase_p50_ms: u64,
    pub purchase_p99_ms: u64,
}

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    let time = positive(options.seconds)?;
    let setup = Setup::new(dir, options.nodes, 8);
    let phases = setup.run(async |cluster| measure(&cluster.http_addresses(), time).await);
    for phase in phases.await? {
        print(options.json, &phase);
    }
    Ok(())
}

/// Measures without a storm, with one that saturates the cluster, with ten times as many clients, and again without
/// one.
async fn measure(nodes: &[SocketAddr], time: Duration) -> Result<Vec<Phase>, Error> {
    let mut buyers = Vec::new();
    for _ in 0..BUYERS {
        buyers.push(RepeatBuyer::new(nodes).await?);
    }
    let event = buyers[0].event().to_owned();
    let mut phases = Vec::new();
    for clients in [0, SATURATING, OVERLOAD * SATURATING, 0] {
        let storm = Storm::start(nodes, &event, clients);
        let start = Instant::now();
        let spawn = |buyer| tokio::spawn(buy(buyer, start + time));
        let tasks: Vec<_> = buyers.drain(..).map(spawn).collect();
        let (mut took, mut begun) = (Vec::new(), 0);
        for task in tasks {
            let (buyer, latencies, count) = join_task(task).await;
            buyers.push(buyer);
            took.extend(latencies);
            begun += count;
        }
        let answered = storm.answered.load(Ordering::Relaxed);
        storm.stop.store(true, Ordering::Relaxed);
        let goodput = took.len() as f64 / f64::from(begun);
        let [purchase_p50_ms, purchase_p99_ms] = percentiles(took, [50, 99]);
        phases.push(Phase {
            clients,
            answered_per_s: (answered as f64 / start.elapsed().as_secs_f64()) as u64,
            goodput,
            purchase_p50_ms,
            purchase_p99_ms,
        });
    }
    Ok(phases)
}

/// Returns the buyer, the useful purchases' durations in ms, and the number of purchases.
async fn buy(mut buyer: RepeatBuyer, end: Instant) -> (RepeatBuyer, Vec<u64>, u32) {
    let (mut took, mut begun) = (Vec::new(), 0);
    let mut next = Instant::now();
    while next < end {
        tokio::time::sleep_until(next.into()).await;
        next += PURCHASE_INTERVAL;
        begun += 1;
        // A refused purchase is not repeated. It counts as begun.
        if let Ok(latency) = buyer.purchase().await
            && latency <= USEFUL
        {
            took.push(millis(latency));
        }
    }
    (buyer, took, begun)
}

struct Storm {
    stop: Arc<AtomicBool>,
    answered: Arc<AtomicU64>,
}

impl Storm {
    fn start(nodes: &[SocketAddr], event: &str, clients: usize) -> Self {
        let storm = Self {
            stop: Arc::default(),
            answered: Arc::default(),
        };
        // The storm reads no answers.
        for number in 0..clients {
            let (stop, answered) = (storm.stop.clone(), storm.answered.clone());
            let mut connection = Connection::new(nodes[number % nodes.len()]);
            let path = match number % 4 {
                0 => calls::event_show(event).target().to_owned(),
                1 => section_map(event, "S1"),
                2 => calls::events_list().target().to_owned(),
                _ => "/".to_owned(),
            };
            tokio::spawn(async move {
                let request = Request::get(&path);
                while !stop.load(Ordering::Relaxed) {
                    match connection.call(&request, REQUEST_TIMEOUT).await {
                        Ok(_) => _ = answered.fetch_add(1, Ordering::Relaxed),
                        Err(_) => tokio::time::sleep(Duration::from_millis(10)).await,
                    }
                }
            });
        }
        storm
    }
}

impl fmt::Display for Phase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} clients, {} answers/s: {:.1} % of the purchases useful, {} ms (median), {} ms (p99)",
            self.clients,
            self.answered_per_s,
            100.0 * self.goodput,
            self.purchase_p50_ms,
            self.purchase_p99_ms
        )
    }
}
