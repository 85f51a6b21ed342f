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

use std::path::{Path, PathBuf};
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
use super::print_line;
use workload::load::Row;
use workload::local_cluster::{self, Cluster, Plan, RequestLimits, stall};

/// Measures the performance of a cluster.
#[derive(Clone, Debug, clap::Args)]
pub struct Args {
    #[command(subcommand)]
    pub command: Command,
    /// End with an error when a cluster that the benchmark has started is stalled for this time.
    #[arg(long, global = true, default_value_t = 30, value_name = "SECONDS", value_parser = clap::value_parser!(u16).range(1..))]
    pub stall_seconds: u16,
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
    #[error("cannot use a temporary directory: {0}")]
    Directory(#[from] std::io::Error),
    #[error("{cause}\nThe nodes' logs and data are in {dir}")]
    WithFiles { cause: Box<Error>, dir: PathBuf },
}

/// Runs a benchmark in a temporary directory, which is kept after an error.
pub async fn run(args: Args) -> Result<ExitCode, Error> {
    let dir = tempfile::Builder::new().prefix("usher-bench-").tempdir()?;
    // The instructions for the watch's requests would be counted. Its one node gets one request at a time, each with a deadline.
    let is_watched = !matches!(args.command, Command::Counts(_));
    let limit = Duration::from_secs(args.stall_seconds.into());
    let result = tokio::select! {
        biased;
        stalled = stall::watch(dir.path(), limit), if is_watched => Err(stalled.into()),
        result = Box::pin(measure(args.command, dir.path())) => result,
    };
    match result {
        Ok(()) => Ok(ExitCode::SUCCESS),
        Err(error @ Error::Option { .. }) => Err(error),
        Err(error)
            if dir
                .path()
                .read_dir()
                .is_ok_and(|mut files| files.next().is_none()) =>
        {
            Err(error)
        }
        Err(error) => Err(Error::WithFiles {
            cause: Box::new(error),
            dir: dir.keep(),
        }),
    }
}

async fn measure(command: Command, dir: &Path) -> Result<(), Error> {
    match command {
        Command::Rush(args) => reservations::rush(args, dir).await,
        Command::Local(args) => reservations::local(args, dir).await,
        Command::Sale(args) => sale::measure(args, dir).await,
        Command::Counts(args) => sale::count(args, dir).await,
        Command::Pauses(args) => pauses::measure(args, dir).await,
        Command::Overload(args) => overload::measure(args, dir).await,
        Command::IdleClients(args) => idle_clients::measure(args, dir).await,
        Command::Reads(args) => waiting_room::reads(args, dir).await,
        Command::Join(args) => waiting_room::join(args, dir).await,
        Command::Scaling(args) => scaling::measure(args, dir).await,
        Command::ScaleOut(args) => scale_out::measure(args, dir).await,
        Command::Stadium(args) => stadium::measure(args, dir).await,
        Command::Door(args) => door::measure(args, dir).await,
        Command::Beside(args) => beside::measure(args, dir).await,
        Command::Export(args) => first_copy::measure(args, dir).await,
        Command::Years(args) => years::measure(args, dir).await,
    }
}

async fn start(dir: &Path, nodes: u64, shards: u16) -> Result<Cluster, Error> {
    start_with(dir, nodes, shards, RequestLimits::LOAD).await
}

async fn start_with(
    dir: &Path,
    nodes: u64,
    shards: u16,
    limits: RequestLimits,
) -> Result<Cluster, Error> {
    start_program(dir, nodes, shards, limits, &Program::default()).await
}

async fn start_program(
    dir: &Path,
    nodes: u64,
    shards: u16,
    limits: RequestLimits,
    Program { program }: &Program,
) -> Result<Cluster, Error> {
    let plan = Plan {
        limits,
        ..Plan::new(nodes, shards, dir)
    };
    Ok(Cluster::start_adapted(&plan, |node| node.program.clone_from(program)).await?)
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
