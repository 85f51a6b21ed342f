//! `usher bench`: measures a running cluster, or one that is started for the measurement.

mod attackers;
mod beside;
mod door;
mod first_copy;
mod idle_clients;
mod overload;
mod pauses;
mod reservations;
mod sale;
mod scale_out;
mod scaling;
mod scalper;
mod stadium;
mod waiting_room;
mod years;

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use self::beside::Beside;
use self::door::Door;
use self::first_copy::FirstCopy;
use self::idle_clients::IdleClients;
use self::overload::Overload;
use self::pauses::Pauses;
use self::reservations::{Local, Rush};
use self::sale::{Counts, Sale};
use self::scale_out::ScaleOut;
use self::scaling::Scaling;
use self::stadium::Stadium;
use self::waiting_room::{Join, Reads};
use self::years::Years;
use super::demo::directory;
use super::print_line;
use workload::demo;
use workload::load::Row;
use workload::local_cluster::{self, Cluster, Plan, RequestLimits};

/// Measures the performance of a cluster.
#[derive(Clone, Debug, clap::Args)]
pub struct Args {
    #[command(subcommand)]
    pub command: Command,
}

#[derive(Clone, Debug, clap::Subcommand)]
pub enum Command {
    /// Measures reservations in a running cluster, which must have `dev = true`, or what attackers and resellers gain.
    Rush(Rush),
    /// Measures reservations in a cluster that is started on this machine.
    Local(Local),
    /// Measures each step of a sale to 200,000 signed-in people: joining, polling, reserving and paying.
    Sale(Sale),
    /// Counts the instructions and allocations of a join, a poll and a reservation.
    Counts(Counts),
    /// Measures how long shards are unavailable after leaders are transferred or killed, and how long it
    /// takes to replace a lost node.
    Pauses(Pauses),
    /// Measures purchases beside thousands of clients that keep connections open and send nothing.
    IdleClients(IdleClients),
    /// Measures purchases while ten times as many clients send requests as the cluster can answer.
    Overload(Overload),
    /// Measures requests of buyers who wait: polls and event pages.
    Reads(Reads),
    /// Measures how fast buyers can join a waiting room.
    Join(Join),
    /// Measures the cost of each node, shard, seat, buyer and reservation in clusters of different sizes, for
    /// docs/internals/resource-costs.md.
    Scaling(Scaling),
    /// Measures how shard nodes and fronts share the work, and calculates the cluster for 200,000 seat operations a second.
    ScaleOut(ScaleOut),
    /// Measures one event on up to 16 shards: commands per order, the work of shard nodes, and a rush for a promo code.
    Stadium(Stadium),
    /// Simulates an evening at the doors, with copied tickets and doors without a connection.
    Door(Door),
    /// Measures what the live page, searches at the box office, or tickets that change hands cost a sale.
    Beside(Beside),
    /// Measures time and memory of the first copy by `usher export postgres`.
    Export(FirstCopy),
    /// Measures how a node's memory, snapshots, start and costs grow while thousands of events are sold and archived.
    Years(Years),
}

#[derive(Clone, Debug, Default, clap::Args)]
pub struct Program {
    /// Another release of `usher` for the nodes, to compare it with this one.
    #[arg(long, value_name = "FILE")]
    pub program: Option<PathBuf>,
}

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("--{option} must be positive")]
    Option { option: &'static str },
    #[error(transparent)]
    Run(#[from] workload::load::Error),
    #[error(transparent)]
    Cluster(#[from] local_cluster::Error),
    #[error(transparent)]
    Counts(#[from] workload::counts::Error),
    #[error(transparent)]
    Pauses(#[from] workload::pauses::Error),
    #[error(transparent)]
    IdleClients(#[from] workload::idle_clients::Error),
    #[error(transparent)]
    Attackers(#[from] workload::attackers::Error),
    #[error(transparent)]
    Scalper(#[from] workload::scalper::Error),
    #[error(transparent)]
    Scaling(#[from] workload::scaling::Error),
    #[error(transparent)]
    Doors(#[from] workload::doors::Error),
    #[error(transparent)]
    Beside(#[from] workload::beside::Error),
    #[error(transparent)]
    FirstCopy(#[from] workload::first_copy::Error),
    #[error(transparent)]
    Years(#[from] workload::years::Error),
    #[error(transparent)]
    Directory(#[from] demo::Error),
}

pub async fn run(args: Args) -> Result<ExitCode, Error> {
    match args.command {
        Command::Rush(args) => reservations::rush(args).await?,
        Command::Local(args) => reservations::local(args).await?,
        Command::Sale(args) => sale::measure(args).await?,
        Command::Counts(args) => sale::count(args).await?,
        Command::Pauses(args) => pauses::measure(args).await?,
        Command::Overload(args) => overload::measure(args).await?,
        Command::IdleClients(args) => idle_clients::measure(args).await?,
        Command::Reads(args) => waiting_room::reads(args).await?,
        Command::Join(args) => waiting_room::join(args).await?,
        Command::Scaling(args) => scaling::measure(args).await?,
        Command::ScaleOut(args) => scale_out::measure(args).await?,
        Command::Stadium(args) => stadium::measure(args).await?,
        Command::Door(args) => door::measure(args).await?,
        Command::Beside(args) => beside::measure(args).await?,
        Command::Export(args) => first_copy::measure(args).await?,
        Command::Years(args) => years::measure(args).await?,
    }
    Ok(ExitCode::SUCCESS)
}

/// A cluster of child processes that runs for one measurement.
struct TemporaryCluster {
    cluster: Cluster,
    _directory: Option<tempfile::TempDir>,
}

impl TemporaryCluster {
    async fn start(nodes: u64, shards: u16) -> Result<Self, Error> {
        Self::start_with(nodes, shards, RequestLimits::LOAD).await
    }

    async fn start_with(nodes: u64, shards: u16, limits: RequestLimits) -> Result<Self, Error> {
        Self::start_program(nodes, shards, limits, &Program::default()).await
    }

    async fn start_program(
        nodes: u64,
        shards: u16,
        limits: RequestLimits,
        Program { program }: &Program,
    ) -> Result<Self, Error> {
        let (dir, temporary) = directory(None, "usher-bench-")?;
        let plan = Plan {
            limits,
            ..Plan::new(nodes, shards, dir)
        };
        Ok(Self {
            cluster: Cluster::start_adapted(&plan, |node| node.program.clone_from(program)).await?,
            _directory: temporary,
        })
    }

    async fn stop(self) {
        self.cluster.stop().await;
    }
}

fn positive(seconds: f64) -> Result<Duration, Error> {
    let time = Duration::try_from_secs_f64(seconds).unwrap_or_default();
    match time.is_zero() {
        true => Err(Error::Option { option: "seconds" }),
        false => Ok(time),
    }
}

fn print_row(row: &Row, json: bool) {
    print_line(&match json {
        true => serde_json::to_string(row).expect("plain data under plain keys"),
        false => row.table_line(),
    });
}
