//! `usher bench years`: the growth of a node's memory, files and costs with the number of events that have passed
//! through it.
//!
//! Two processes take turns on one data directory. A [`stage`] is a node that also sells and archives events, by
//! commands instead of requests. Then `usher start` runs there, and is measured without anything of the generator in
//! it.
//!
//! The node has eight shards. Events are created over HTTP, and the newest 200 stay in memory. Each order has two seats
//! and another buyer, without an account. With `--stadiums`, the one organizer creates 1,000 events of 70,000 seats
//! with 10 orders each.
//!
//! The node is measured after a tenth of the events, and after all. The resident memory of the stage is "while
//! running". Both measured stages start from snapshots with 200 live events; one that starts empty needs less. The
//! generator keeps only the batches in flight and the sampled orders. The difference to a restarted node is mostly
//! freed memory that the allocator keeps.
//!
//! The stage then writes new snapshots and stops, and its files are measured. The time until `usher start` is ready is
//! the median of five starts, and includes reading the log, but almost no replay. That process answers 1,000 sign-ins
//! (a request for a code and the start of a session) and 1,000 reservations. Their cost is its CPU time, less what it
//! uses while idle.
//!
//! One order of every sixteenth event is read before it is archived, afterwards, and after each restart. The benchmark
//! fails if the answers differ.
//!
//! The read model may be behind, so its size on disk is a lower bound. The full size needs several GiB in the directory
//! for temporary files.

mod costs;
mod orders;
mod silent_gateway;
mod stage;
mod table;

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::events::CreateRequest;
use clap::value_parser;
use http_client::bearer;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use self::stage::{Outcome, Stage};
use super::harness::{Error, Grid, Setup, Wait, expect, print_line, process, time_restart};
use crate::client::requests::TicketLimits;
use crate::client::{Buyer, ClusterClient, open_event, requests};
use crate::local_cluster::Cluster;
use crate::progress::Progress;
use crate::statistics::{fractional_millis, percentiles};

const GRID: Grid = Grid::new(20, 50, 4_500);
/// For each thing that is waited for: a start, a command, an event's archive.
const TIMEOUT: Duration = Duration::from_secs(300);
/// Starts of which the median is reported.
const STARTS: usize = 5;
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// One node with eight shards is started on this machine.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Number of events. The node is measured after a tenth of them, and after all.
    #[arg(long, default_value_t = 5_000, default_value_if("stadiums", "true", "1000"), value_parser = value_parser!(u32).range(10..))]
    events: u32,
    /// Number of events that stay in memory. Older ones are archived.
    #[arg(long, default_value_t = 200, default_value_if("stadiums", "true", "100"))]
    live_events: u32,
    /// Numbered seats of each event.
    #[arg(long, default_value_t = 2_000, default_value_if("stadiums", "true", "70000"), value_parser = value_parser!(u32).range(2..=100_000))]
    seats: u32,
    /// Paid orders of each event, with two seats each.
    #[arg(long, default_value_t = 1_000, default_value_if("stadiums", "true", "10"), value_parser = value_parser!(u32).range(1..))]
    orders_per_event: u32,
    /// Other defaults: 1,000 events of 70,000 seats with 10 orders each, of which 100 stay in memory.
    #[arg(long)]
    stadiums: bool,
    /// Number of sign-ins, and of reservations, whose cost is measured.
    #[arg(long, default_value_t = 1_000, value_parser = value_parser!(u32).range(1..=10_000))]
    requests: u32,
    /// Print JSON.
    #[arg(long)]
    json: bool,
    /// Runs a part of the sale, as a child process of the benchmark.
    #[arg(long, hide = true, value_name = "JSON", value_parser = parse_stage)]
    stage: Option<Stage>,
}

fn parse_stage(text: &str) -> Result<Stage, serde_json::Error> {
    serde_json::from_str(text)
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

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    if let Some(stage) = options.stage {
        print_line(json!(stage::run(stage).await?));
        return Ok(());
    }
    let size = Size {
        events: options.events,
        live_events: options.live_events,
        seats: options.seats,
        orders_per_event: options.orders_per_event,
        requests: options.requests,
    };
    let measured = Setup::new(dir, 1, 8).run(async |cluster| measure(cluster, size).await);
    let [first, last] = measured.await?;
    if options.json {
        print_line(json!({ "first": first, "last": last }));
    } else {
        table::print(&first, &last);
    }
    Ok(())
}

/// Measures the single node of a new cluster after a tenth of the events, and after all.
async fn measure(cluster: &mut Cluster, size: Size) -> Result<[Measured; 2], Error> {
    if size.orders_per_event > size.seats / 2 {
        let reason = "an event has too few seats: each order takes two";
        return Err(Error::Failed(reason.to_owned()));
    }
    let (dir, http) = (cluster.nodes[0].dir.clone(), cluster.nodes[0].http);
    let (mut all, mut samples) = (Vec::new(), Vec::new());
    let (mut first, mut orders, mut seconds) = (0, 0, 0.0);
    // Both measured processes start from snapshots: one that starts empty needs less memory for the same state.
    let warm_up = size.live_events.min(size.events / 20);
    let stages = [(warm_up, false), (size.events / 10, true), (size.events, true)];
    for (end, is_measured) in stages {
        cluster.kill_node(0);
        let stage = Stage {
            config: dir.with_extension("toml"),
            events: first..end,
            size,
        };
        let started = Instant::now();
        let outcome = run_stage(&stage).await?;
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
        let restarted_mib = process::memory_mib(pid);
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
}

/// Leaves the node running.
async fn median_start_ms(cluster: &mut Cluster) -> Result<f64, Error> {
    let mut times = Vec::new();
    for _ in 0..STARTS {
        times.push(time_restart(cluster, TIMEOUT).await?);
    }
    Ok(fractional_millis(percentiles(times, [50])[0]))
}

async fn run_stage(stage: &Stage) -> Result<Outcome, Error> {
    let argument = serde_json::to_string(stage).map_err(io::Error::other)?;
    let mut command = Command::new(std::env::current_exe()?);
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
        let view = expect(&format!("order {order}"), 200, answer)?.json();
        Ok(Self { order, view })
    }

    async fn compare(&self, organizer: &mut Buyer) -> Result<(), Error> {
        let (before, now) = (&self.view, Self::read(organizer, self.order.clone()).await?);
        if now.view == *before {
            Ok(())
        } else {
            Err(Error::Failed(format!(
                "an archived order has changed from {before} to {}",
                now.view
            )))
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
    let sections = GRID.sections(seats.div_ceil(GRID.seats()));
    requests::event(
        name,
        "Stadium",
        600,
        TicketLimits {
            per_order: 2,
            per_buyer: 2,
        },
        sections,
    )
}

async fn until(what: &str, is_done: impl Fn() -> bool) -> Result<(), Error> {
    let wait = Wait::new(TIMEOUT, POLL_INTERVAL);
    while !is_done() {
        wait.pause(what).await?;
    }
    Ok(())
}

fn sizes_of_folders(dir: &Path) -> Result<BTreeMap<String, u64>, Error> {
    let mut sizes = BTreeMap::new();
    for entry in std::fs::read_dir(dir)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            let name = entry.file_name().to_string_lossy().into_owned();
            sizes.insert(name, process::bytes_below(&entry.path())?);
        }
    }
    Ok(sizes)
}
