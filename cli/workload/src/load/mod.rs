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
pub(crate) mod cpu;
pub mod fixed_requests;
mod one_thread;
pub mod row;
mod run_state;
pub(crate) mod setup;
pub(crate) mod sign_in;
pub mod simultaneous_sales;
mod verify;
pub mod waiting_room;
pub(crate) mod watchers;
pub mod whole_sale;

pub use one_thread::on_one_thread;
pub use row::Row;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use self::client::Client;
use self::watchers::Watchers;
use crate::client::open_event;
use cpu::CpuUsage;
use futures::future::BoxFuture;
use run_state::Run;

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
    /// Organizers who watch the sale meanwhile.
    pub watchers: usize,
}

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Setup(#[from] open_event::Error),
    #[error("{what}: {source}")]
    Call {
        what: &'static str,
        source: http_client::Error,
    },
    /// An answer that a correct server does not give here.
    #[error("{what} was answered {status}: {body}")]
    Unexpected {
        what: &'static str,
        status: u16,
        /// The first 300 characters.
        body: String,
    },
    #[error("waited too long for {what}")]
    TimedOut { what: &'static str },
    /// The cluster's state after the run contradicts its answers.
    #[error(
        "{granted_twice} seats were granted twice, {seats} seats and {orders} orders are in the wrong state"
    )]
    Inconsistent {
        granted_twice: u64,
        seats: u64,
        orders: u64,
    },
    #[error(
        "a promo code for {tickets} tickets gave {discounted} discounts, and the organizer's count is {counted}"
    )]
    PromoCodeMiscounted {
        tickets: u32,
        discounted: u32,
        counted: u32,
    },
    #[error("cannot read the CPU time of processes: {0}")]
    Cpu(#[from] std::io::Error),
}

const WARM_UP: Duration = Duration::from_secs(1);

/// Measures reservations. Call it with [`on_one_thread`], so that the load generator leaves the other cores
/// to the servers.
pub fn run<'a>(plan: &'a Plan) -> BoxFuture<'a, Result<Row, Error>> {
    Box::pin(async move {
        let (event_id, mut clients) = setup::prepare(plan).await?;
        let run = Arc::new(Run::new(plan.workload, event_id));
        let organizer = clients.first().map_or("", Client::organizer);
        let mut watchers = Watchers::start(&plan.targets, plan.watchers, &run.event_id, organizer);
        clients = client::run_all(clients, &run, WARM_UP, plan.rate).await?;
        run.start_measuring();
        watchers.begin();
        let yardstick_ms = cpu::yardstick();
        let (before, start) = (CpuUsage::now(&plan.pids)?, Instant::now());
        clients = client::run_all(clients, &run, plan.time, plan.rate).await?;
        let time = start.elapsed();
        let cpu = CpuUsage::now(&plan.pids)?.since(&before);
        let ages = watchers.finish()?;
        drop(watchers);
        let held = verify::verify(&mut clients, &run).await?;
        Ok(Row {
            figures_age_p50_ms: ages.map(|ages| ages.median),
            figures_age_max_ms: ages.map(|ages| ages.most),
            ..run.row(plan, time, &cpu, yardstick_ms, held)
        })
    })
}
