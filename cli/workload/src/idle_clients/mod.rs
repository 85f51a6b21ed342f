//! `usher bench idle-clients`: how long a purchase takes while other clients keep connections open and use none of
//! them.
//!
//! The streams come from thousands of addresses, and half-open connections from one, as in an attack. [`connections`] opens
//! them, and [`purchases`] are measured first without and then with them.

mod connections;
mod purchases;

use std::time::{Duration, Instant};

use futures::future::BoxFuture;
use serde::Serialize;

use self::connections::IdleConnections;
pub(crate) use self::purchases::Buyer;
use crate::client::open_event;
use crate::local_cluster::Cluster;
use crate::progress::Progress;
use crate::statistics::nearest_rank;

#[derive(Clone, Copy, Debug)]
pub struct Plan {
    /// Streams of seat changes of the event whose seats are bought.
    pub streams: usize,
    /// Connections with half of a webhook request.
    pub half_open: usize,
    /// Purchases of each of the two measurements.
    pub purchases: usize,
}

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Event(#[from] open_event::Error),
    #[error(transparent)]
    Call(#[from] http_client::Error),
    #[error("cannot open connection {number}: {source}")]
    Open {
        number: usize,
        source: std::io::Error,
    },
    /// An answer that a correct server does not give here.
    #[error("{what} was answered {status}: {body}")]
    Unexpected {
        what: &'static str,
        status: u16,
        /// The first 300 characters.
        body: String,
    },
    #[error("{closed} of {opened} streams were closed by the node during the measurement")]
    StreamsClosed { closed: usize, opened: usize },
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

/// Measures purchases at the first node of a cluster without other load.
pub fn run<'a>(
    cluster: &'a Cluster,
    plan: &'a Plan,
    progress: &'a Progress,
) -> BoxFuture<'a, Result<Measurements, Error>> {
    Box::pin(async move {
        let node = cluster.http_addresses()[0];
        let mut buyer = Buyer::new(&cluster.http_addresses()).await?;
        let (alone, _) = measure(&mut buyer, plan.purchases).await?;
        progress.print(&format!("without idle clients: {alone}"));
        let start = Instant::now();
        let idle = IdleConnections::open(node, buyer.event(), plan).await?;
        progress.print(&format!(
            "{} streams and {} half-open connections opened in {:.1} s",
            plan.streams,
            plan.half_open,
            start.elapsed().as_secs_f64()
        ));
        let (beside, probe_max_us) = measure(&mut buyer, plan.purchases).await?;
        progress.print(&format!("beside idle clients: {beside}"));
        match idle.close().await? {
            0 => Ok(Measurements {
                streams: plan.streams,
                half_open: plan.half_open,
                alone,
                beside,
                probe_max_us,
            }),
            closed => Err(Error::StreamsClosed {
                closed,
                opened: plan.streams,
            }),
        }
    })
}

/// The latencies of purchases, and the highest one of a health probe before each of them.
async fn measure(buyer: &mut Buyer, purchases: usize) -> Result<(Latencies, u64), Error> {
    /// Long enough that the changes of one purchase are sent to the streams during the next one.
    const PAUSE: Duration = Duration::from_millis(50);
    let (mut all, mut probe_max_us) = (Vec::new(), 0);
    for _ in 0..purchases {
        tokio::time::sleep(PAUSE).await;
        probe_max_us = probe_max_us.max(micros(buyer.probe().await?));
        all.push(micros(buyer.purchase().await?));
    }
    all.sort_unstable();
    let percentile = |percent| nearest_rank(&all, percent).unwrap_or_default();
    let latencies = Latencies {
        p50_us: percentile(50),
        p90_us: percentile(90),
        max_us: percentile(100),
    };
    Ok((latencies, probe_max_us))
}

fn micros(duration: Duration) -> u64 {
    u64::try_from(duration.as_micros()).unwrap_or(u64::MAX)
}

impl std::fmt::Display for Latencies {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let [p50, p90, max] = [self.p50_us, self.p90_us, self.max_us].map(|us| us as f64 / 1e3);
        write!(
            f,
            "a purchase took {p50:.1} ms (median), {p90:.1} ms (p90), at most {max:.1} ms"
        )
    }
}
