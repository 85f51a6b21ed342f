//! `usher bench idle-clients`: how long a purchase takes while other clients keep connections open and use none of
//! them.
//!
//! The streams come from thousands of addresses, and half-open connections from one, as in an attack. [`connections`]
//! opens them, and purchases are measured first without and then with them.
//!
//! One buyer reserves and pays for one seat after the other, at the node that has all event streams and half-sent
//! webhooks.

mod connections;

use std::fmt;
use std::net::SocketAddr;
use std::path::Path;
use std::time::{Duration, Instant};

use http_client::Connection;
use serde::Serialize;

use self::connections::IdleConnections;
use super::harness::{Error, RepeatBuyer, Setup, get, print};
use crate::progress::Progress;
use crate::statistics::{micros, percentiles};

/// This program and the first node need one open file for each connection (`ulimit -n`).
#[derive(Clone, Copy, Debug, clap::Args)]
pub struct Options {
    /// Number of open streams of seat changes.
    #[arg(long, default_value_t = 10_000, value_parser = clap::value_parser!(u16).range(..=15_000))]
    streams: u16,
    /// Number of connections with half of a webhook request.
    #[arg(long, default_value_t = 2_000, value_parser = clap::value_parser!(u16).range(..=8_000))]
    half_open: u16,
    /// Number of purchases of each measurement.
    #[arg(long, default_value_t = 200, value_parser = clap::value_parser!(u16).range(1..=4_000))]
    purchases: u16,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    nodes: u64,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Measurements {
    pub streams: usize,
    pub half_open: usize,
    /// Purchases without idle clients.
    pub alone: Latencies,
    /// Purchases beside them.
    pub beside: Latencies,
    /// Highest latency of `/livez` beside them, in microseconds.
    pub probe_max_us: u64,
}

/// Time from the request for a seat to the paid order, in microseconds.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Latencies {
    pub p50_us: u64,
    pub p90_us: u64,
    pub max_us: u64,
}

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    let setup = Setup::new(dir, options.nodes, 8);
    let measured = setup.run(async |cluster| compare(&cluster.http_addresses(), options).await);
    print(options.json, &measured.await?);
    Ok(())
}

/// Measures purchases at the first node of a cluster without other load.
async fn compare(nodes: &[SocketAddr], options: Options) -> Result<Measurements, Error> {
    let (streams, half_open) = (options.streams.into(), options.half_open.into());
    let progress = Progress::plain_lines();
    let mut buyer = RepeatBuyer::new(nodes).await?;
    let (alone, _) = measure(nodes[0], &mut buyer, options.purchases).await?;
    progress.print(&format!("without idle clients: {alone}"));
    let start = Instant::now();
    let idle = IdleConnections::open(nodes[0], buyer.event(), options).await?;
    progress.print(&format!(
        "{streams} streams and {half_open} half-open connections opened in {:.1} s",
        start.elapsed().as_secs_f64()
    ));
    let (beside, probe_max_us) = measure(nodes[0], &mut buyer, options.purchases).await?;
    progress.print(&format!("beside idle clients: {beside}"));
    match idle.close().await? {
        0 => Ok(Measurements {
            streams,
            half_open,
            alone,
            beside,
            probe_max_us,
        }),
        closed => Err(Error::Failed(format!(
            "{closed} of {streams} streams were closed by the node during the measurement"
        ))),
    }
}

/// The latencies of purchases, and the highest one of a health probe before each of them.
async fn measure(node: SocketAddr, buyer: &mut RepeatBuyer, purchases: u16) -> Result<(Latencies, u64), Error> {
    /// Long enough that the changes of one purchase are sent to the streams during the next one.
    const PAUSE: Duration = Duration::from_millis(50);
    let (mut all, mut probe_max_us) = (Vec::new(), 0);
    for _ in 0..purchases {
        tokio::time::sleep(PAUSE).await;
        probe_max_us = probe_max_us.max(micros(probe(node).await?));
        all.push(micros(buyer.purchase().await?));
    }
    let [p50_us, p90_us, max_us] = percentiles(all, [50, 90, 100]);
    let latencies = Latencies { p50_us, p90_us, max_us };
    Ok((latencies, probe_max_us))
}

/// The latency of a health probe on a new connection.
async fn probe(node: SocketAddr) -> Result<Duration, Error> {
    let (start, mut connection) = (Instant::now(), Connection::new(node));
    let reply = get(&mut connection, "/livez").await?;
    match reply.status {
        200 => Ok(start.elapsed()),
        status => Err(Error::unexpected("a probe", status, reply.body)),
    }
}

impl fmt::Display for Measurements {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "without idle clients: {}", self.alone)?;
        write!(f, "beside idle clients: {}", self.beside)
    }
}

impl fmt::Display for Latencies {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [p50, p90, max] = [self.p50_us, self.p90_us, self.max_us].map(|us| us as f64 / 1e3);
        write!(
            f,
            "a purchase took {p50:.1} ms (median), {p90:.1} ms (p90), at most {max:.1} ms"
        )
    }
}
