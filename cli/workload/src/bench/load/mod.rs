//! Load generation against a running cluster, from one thread, with a check of every seat afterwards.
//!
//! [`run`] measures reservations: its clients ([`client`]) share a [`run_state`], against which [`verify`]
//! compares the cluster. [`fixed_requests`] measures prepared requests, for example those of a
//! [`waiting_room`] or a [`whole_sale`].
//!
//! By default the load is a closed loop: each client sends the next request when the previous one was
//! answered. With a rate it is an open loop: orders begin at planned times, and latency is measured from
//! then, so that a server that stalls cannot hide it.

mod client;
mod fixed_requests;
mod read_models;
mod row;
mod run_state;
mod setup;
pub mod simultaneous_sales;
mod verify;
pub mod waiting_room;
pub mod watchers;
pub mod whole_sale;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use self::client::Client;
pub use self::fixed_requests::Servers;
pub use self::row::Row;
use self::run_state::Run;
use self::watchers::Watchers;
use super::harness::Error;
use super::harness::cpu::Meter;
use crate::one_thread::on_one_thread;

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Workload {
    /// Hold four random seats of one section; release the oldest order once 5 % of all seats are held
    Hold,
    /// The same, but pay every order and refund the oldest one
    Flow,
}

impl Workload {
    pub fn name(self) -> &'static str {
        match self {
            Self::Hold => "hold",
            Self::Flow => "flow",
        }
    }
}

#[derive(Clone, Debug)]
pub struct Plan {
    /// Name of the measured system in the row.
    pub label: String,
    /// HTTP addresses of nodes. Clients are spread over them.
    pub targets: Vec<SocketAddr>,
    pub workload: Workload,
    /// Number of concurrent clients.
    pub clients: usize,
    /// Duration of the measurement, which follows one second of warm-up.
    pub time: Duration,
    /// Orders that begin in a second (open loop). `None` for a closed loop.
    pub rate: Option<f64>,
    /// Number of shards that hold the event's seats.
    pub spread: u16,
    /// Server processes on this machine whose CPU time is measured.
    pub pids: Vec<u32>,
    /// HTTP addresses of nodes. CPU time is counted until their read models are complete.
    pub read_models: Vec<SocketAddr>,
    /// Organizers who watch the sale meanwhile.
    pub watchers: usize,
}

impl Plan {
    /// A closed loop of holds at an event on one shard.
    pub fn holds(targets: Vec<SocketAddr>, clients: usize, time: Duration) -> Self {
        Self {
            label: LABEL.to_owned(),
            targets,
            workload: Workload::Hold,
            clients,
            time,
            rate: None,
            spread: 1,
            pids: Vec::new(),
            read_models: Vec::new(),
            watchers: 0,
        }
    }
}

/// The measured system, in rows of benchmarks without `--label`.
const LABEL: &str = "usher";
const WARM_UP: Duration = Duration::from_secs(1);

/// Measures reservations from one thread, which leaves the other cores to the servers.
pub async fn run(plan: Plan) -> Result<Row, Error> {
    on_one_thread(move || measure(plan)).await
}

async fn measure(plan: Plan) -> Result<Row, Error> {
    let (event_id, mut clients) = setup::prepare(&plan).await?;
    let run = Arc::new(Run::new(plan.workload, event_id));
    let organizer = clients.first().map_or("", Client::organizer);
    let mut watchers = Watchers::start(&plan.targets, plan.watchers, &run.event_id, organizer);
    clients = client::run_all(clients, &run, WARM_UP, plan.rate).await?;
    let bearer = clients.first().map_or("", |it| &it.bearer).to_owned();
    read_models::await_complete(&plan.read_models, &bearer).await?;
    run.start_measuring();
    watchers.begin();
    let meter = Meter::start(&plan.pids)?;
    clients = client::run_all(clients, &run, plan.time, plan.rate).await?;
    let mut spent = meter.read()?;
    let ages = watchers.finish()?;
    drop(watchers);
    read_models::await_complete(&plan.read_models, &bearer).await?;
    let total = meter.stop()?;
    spent.cpu.server = total.cpu.server;
    let waited_ms = ((total.seconds - spent.seconds) * 1e3) as u64;
    let held = verify::verify(&mut clients, &run).await?;
    Ok(Row {
        figures_age_p50_ms: ages.map(|ages| ages.median),
        figures_age_max_ms: ages.map(|ages| ages.most),
        read_model_wait_ms: (!plan.read_models.is_empty()).then_some(waited_ms),
        ..run.row(&plan, &spent, held)
    })
}
