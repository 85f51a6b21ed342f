//! `usher bench years`: the growth of a node's memory, files and costs with the number of events that have passed through it.
//!
//! Two processes take turns on one data directory. A [`stage`] is a node that also sells and archives events, by commands instead
//! of requests. Then `usher start` runs there, and is measured without anything of the generator in it.

mod costs;
mod orders;
mod silent_gateway;
pub mod stage;

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::events::CreateRequest;
use futures::future::LocalBoxFuture;
use http_client::bearer;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use self::stage::{Outcome, Stage};
use crate::client::{Answer, Buyer, ClusterClient, open_event, requests};
use crate::first_copy::mebibytes;
use crate::local_cluster::{self, Cluster};
use crate::progress::Progress;
use crate::statistics::nearest_rank;

const ROWS: u32 = 20;
const SEATS_PER_ROW: u32 = 50;
const SEATS_PER_SECTION: u32 = ROWS * SEATS_PER_ROW;
/// For each thing that is waited for: a start, a command, an event's archive.
const TIMEOUT: Duration = Duration::from_secs(300);
/// Starts of which the median is reported.
const STARTS: usize = 5;
const POLL_INTERVAL: Duration = Duration::from_millis(10);

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Cluster(#[from] local_cluster::Error),
    #[error(transparent)]
    Event(#[from] open_event::Error),
    #[error(transparent)]
    Config(#[from] server::config::ConfigError),
    #[error(transparent)]
    Node(#[from] server::RunError),
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error("{0}")]
    Failed(String),
}

impl Error {
    fn refused(what: &str, answer: &Answer) -> Self {
        let body = String::from_utf8_lossy(&answer.body);
        Self::Failed(format!("{what} was answered with {} {body}", answer.status))
    }
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Size {
    pub events: u32,
    /// Events that stay in memory. Older ones are archived.
    pub live_events: u32,
    /// Numbered seats of an event; rounded up to whole sections.
    pub seats: u32,
    /// Each has two seats.
    pub orders_per_event: u32,
    /// Number of sign-ins, and of reservations, whose cost is measured.
    pub requests: u32,
}

/// The node after a number of events. Memory is resident memory.
#[derive(Clone, Debug, Serialize)]
pub struct Measured {
    pub events: u32,
    pub archived_events: u64,
    pub orders: u64,
    /// Time in which these events were sold and archived.
    pub seconds: f64,
    pub running_mib: u64,
    pub running_peak_mib: u64,
    pub restarted_mib: u64,
    pub snapshot_bytes: u64,
    pub start_ms: f64,
    /// CPU time of the node.
    pub sign_in_us: f64,
    pub reservation_us: f64,
    /// By folder of the data directory.
    pub disk_bytes: BTreeMap<String, u64>,
    /// Archived orders that read as they did before, also after the restart.
    pub compared_orders: usize,
}

/// An order as its organizer saw it before its event was archived.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Sample {
    order: String,
    view: Value,
}

/// Measures the single node of a new cluster after a tenth of the events, and after all. `program` is `usher`.
pub fn measure<'a>(
    cluster: &'a mut Cluster,
    program: &'a Path,
    size: Size,
) -> LocalBoxFuture<'a, Result<[Measured; 2], Error>> {
    Box::pin(async move {
        if size.orders_per_event > size.seats / 2 {
            let reason = "an event has too few seats: each order takes two";
            return Err(Error::Failed(reason.to_owned()));
        }
        let (dir, http) = (cluster.nodes[0].dir.clone(), cluster.nodes[0].http);
        let (mut all, mut samples) = (Vec::new(), Vec::new());
        let (mut first, mut orders, mut seconds) = (0, 0, 0.0);
        // Both measured processes start from snapshots: one that starts empty needs less memory for the same state.
        let warm_up = size.live_events.min(size.events / 20);
        let stages = [
            (warm_up, false),
            (size.events / 10, true),
            (size.events, true),
        ];
        for (end, is_measured) in stages {
            cluster.kill_node(0);
            let stage = Stage {
                config: dir.with_extension("toml"),
                events: first..end,
                size,
            };
            let started = Instant::now();
            let outcome = run_stage(program, &stage).await?;
            seconds += started.elapsed().as_secs_f64();
            (first, orders) = (end, orders + outcome.orders);
            samples.extend(outcome.samples);
            if !is_measured {
                continue;
            }
            let disk_bytes = sizes_of_folders(&dir)?;

            Progress::plain_lines().print("measuring a restarted node");
            let start_ms = median_start_ms(cluster).await?;
            let pid = cluster.nodes[0].pid().expect("it was just started");
            let restarted_mib = mebibytes(pid, "VmRSS:");
            let costs = costs::measure(http, pid, size.requests).await?;
            let mut organizer = organizer(http).await?;
            for sample in &samples {
                sample.compare(&mut organizer).await?;
            }
            all.push(Measured {
                events: end,
                archived_events: outcome.archived_events,
                orders,
                seconds,
                running_mib: outcome.memory_mib,
                running_peak_mib: outcome.memory_peak_mib,
                restarted_mib,
                snapshot_bytes: disk_bytes.get("snapshots").copied().unwrap_or(0),
                start_ms,
                sign_in_us: costs.sign_in_us,
                reservation_us: costs.reservation_us,
                disk_bytes,
                compared_orders: samples.len(),
            });
        }
        Ok(all.try_into().expect("two stages are measured"))
    })
}

/// Leaves the node running.
async fn median_start_ms(cluster: &mut Cluster) -> Result<f64, Error> {
    let mut times = [Duration::ZERO; STARTS];
    for time in &mut times {
        cluster.kill_node(0);
        let started = Instant::now();
        cluster.start_node(0)?;
        cluster.await_all_ready(TIMEOUT).await?;
        *time = started.elapsed();
    }
    times.sort_unstable();
    let median = nearest_rank(&times, 50).expect("the node was started");
    Ok(median.as_secs_f64() * 1e3)
}

async fn run_stage(program: &Path, stage: &Stage) -> Result<Outcome, Error> {
    let argument = serde_json::to_string(stage).map_err(io::Error::other)?;
    let mut command = Command::new(program);
    command.args(["bench", "years", "--stage", &argument]);
    if std::env::var_os("RUST_LOG").is_none() {
        command.env("RUST_LOG", "error");
    }
    let command = command.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command.spawn()?;
    // The stage ends when this is closed.
    let _input = child.stdin.take();
    let output = tokio::task::spawn_blocking(move || child.wait_with_output()).await;
    let output = output.map_err(io::Error::other)??;
    if !output.status.success() {
        return Err(Error::Failed(format!("the sale failed: {}", output.status)));
    }
    Ok(serde_json::from_slice(&output.stdout).map_err(io::Error::other)?)
}

impl Sample {
    async fn read(organizer: &mut Buyer, order: String) -> Result<Self, Error> {
        let answer = organizer.call(&calls::order_show(&order)).await;
        match answer.status {
            200 => Ok(Self {
                order,
                view: answer.json(),
            }),
            _ => Err(Error::refused(&format!("order {order}"), &answer)),
        }
    }

    async fn compare(&self, organizer: &mut Buyer) -> Result<(), Error> {
        let (before, now) = (&self.view, Self::read(organizer, self.order.clone()).await?);
        match now.view == *before {
            true => Ok(()),
            false => Err(Error::Failed(format!(
                "an archived order has changed from {before} to {}",
                now.view
            ))),
        }
    }
}

/// The organizer of all events.
async fn organizer(node: SocketAddr) -> Result<Buyer, Error> {
    let client = ClusterClient::new(&[node], 1);
    let token = open_event::token(&client, open_event::ORGANIZER, "organizer").await?;
    Ok(Buyer::new(node, bearer(&token), "").repeating())
}

fn event_request(name: &str, seats: u32) -> CreateRequest {
    let section =
        |number| requests::seated_section(format!("S{number}"), ROWS, SEATS_PER_ROW, 4_500);
    let sections = (0..seats.div_ceil(SEATS_PER_SECTION)).map(section);
    requests::event(name, "Stadium", 600, (2, 2), sections.collect())
}

async fn until(what: &str, mut is_done: impl AsyncFnMut() -> bool) -> Result<(), Error> {
    let started = Instant::now();
    while !is_done().await {
        if started.elapsed() > TIMEOUT {
            return Err(Error::Failed(format!("timed out waiting for {what}")));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    Ok(())
}

fn sizes_of_folders(dir: &Path) -> io::Result<BTreeMap<String, u64>> {
    let mut sizes = BTreeMap::new();
    for entry in std::fs::read_dir(dir)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            let name = entry.file_name().to_string_lossy().into_owned();
            sizes.insert(name, size_of_tree(&entry.path())?);
        }
    }
    Ok(sizes)
}

fn size_of_tree(path: &Path) -> io::Result<u64> {
    if !path.is_dir() {
        return Ok(path.metadata()?.len());
    }
    let entries = std::fs::read_dir(path)?;
    entries.map(|entry| size_of_tree(&entry?.path())).sum()
}
