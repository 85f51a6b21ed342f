//! `usher demo`: runs a sale on a real cluster and verifies the result.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::parser::ValueSource;
use workload::demo::report::Report;
use workload::demo::{self, Error, Options, Show};
use workload::local_cluster::{self, Cluster, Roles};
use workload::one_thread::on_one_thread;
use workload::progress::Progress;
use workload::sandbox::Faults;

use super::{interrupted, print_line};

const EXIT_PROMISE_BROKEN: u8 = 1;
const EXIT_NOT_SOLD_OUT: u8 = 4;
/// The sale that a debug build finishes in about a minute on two cores.
const DEBUG_SEATS: u32 = 3_000;
const DEBUG_BUYERS: u32 = 200;

/// Starts a cluster, sells out a stadium, and verifies the result.
///
/// The nodes are processes on this machine, and simulated buyers use the HTTP API.
///
/// Exit codes: 0 every promise held and the event sold out; 1 a promise was broken; 4 every promise held, but
/// the event did not sell out.
#[derive(Clone, Debug, clap::Args)]
pub struct Args {
    /// Number of core nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    pub nodes: u64,
    /// Number of shard nodes. With --chaos one more joins, the shards are doubled, and the first one leaves.
    #[arg(long, default_value_t = 0, value_name = "COUNT", conflicts_with_all = ["scale_to", "panic"], value_parser = clap::value_parser!(u64).range(..=24))]
    pub shard_nodes: u64,
    /// Number of fronts, which then get all requests of buyers. With --chaos one more is added, and one is killed.
    #[arg(long, default_value_t = 0, value_name = "COUNT", conflicts_with_all = ["scale_to", "panic"], value_parser = clap::value_parser!(u64).range(..=9))]
    pub fronts: u64,
    /// Number of shards.
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u16).range(1..=64))]
    pub shards: u16,
    /// Seats of the stadium, including those that are not for sale. A debug build takes 3000 instead of the default.
    #[arg(long, default_value_t = 70_000, default_value_if("festival", "true", "60000"), value_parser = clap::value_parser!(u32).range(10..=1_000_000))]
    pub seats: u32,
    /// Concurrent buyers. A buyer who has finished is replaced by a new one. A debug build takes 200 instead of the
    /// default.
    #[arg(long, default_value_t = 2_000, value_parser = clap::value_parser!(u32).range(1..=50_000))]
    pub buyers: u32,
    /// Sell a tour: three nights, each with a third of the seats, in a ballot, a presale with single codes, and a
    /// general sale. Also verifies the limit per person over all nights, and the shares of the phases.
    #[arg(long, conflicts_with_all = ["upgrade_from", "panic", "lose_shard"])]
    pub tour: bool,
    /// Sell a festival: three days, each with --seats places (by default 60000), as day tickets and passes in price
    /// tiers, with extras. Also verifies that no day or tier is oversold, and that no place is withheld.
    #[arg(long, conflicts_with_all = ["tour", "upgrade_from", "panic", "lose_shard"])]
    pub festival: bool,
    /// Kill leaders with SIGKILL during the sale, and finally all nodes at once.
    #[arg(long)]
    pub chaos: bool,
    /// Number of leaders to kill with --chaos.
    #[arg(long, default_value_t = 5, value_name = "COUNT", value_parser = clap::value_parser!(u64).range(1..=100))]
    pub kills: u64,
    /// What the payment provider does wrong. `heavy`: lost answers, errors, declined cards, banks that ask the buyer or
    /// decide later, and webhooks that arrive twice or in another order.
    #[arg(long, default_value = "none", value_name = "HOW_MUCH")]
    pub provider_faults: ProviderFaults,
    /// Use two payment providers, and stop the first one for a minute. The second one takes over, and the books of each
    /// are compared with the journal.
    #[arg(long, conflicts_with_all = ["chaos", "provider_faults", "scale_to", "upgrade_from", "panic", "lose_shard"])]
    pub provider_outage: bool,
    /// Add nodes up to this number during the sale, rebalance, and then drain, remove and stop the first
    /// node.
    #[arg(long, value_name = "NODES", conflicts_with = "chaos", value_parser = clap::value_parser!(u64).range(2..=9))]
    pub scale_to: Option<u64>,
    /// Start with this program, the previous release of `usher`, and upgrade node by node to this release during the
    /// sale. One node is also downgraded and upgraded again. Shard nodes and fronts are added afterwards.
    #[arg(long, value_name = "PROGRAM", conflicts_with_all = ["chaos", "scale_to"])]
    pub upgrade_from: Option<PathBuf>,
    /// Plant a panic in one shard. The other shards go on selling, and `usher cluster skip-entry` restores it.
    #[arg(long, conflicts_with_all = ["chaos", "scale_to", "upgrade_from"])]
    pub panic: bool,
    /// Destroy the voters of one shard, and repair it with `usher cluster repair-shard` while an event in another shard
    /// sells.
    #[arg(long, requires = "shard_nodes", conflicts_with_all = ["chaos", "upgrade_from", "panic"])]
    pub lose_shard: bool,
    /// Duration of a hold.
    #[arg(long, default_value_t = 20, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(5..=600))]
    pub hold_seconds: u64,
    /// End the sale after this time, even if it has not sold out.
    #[arg(long, default_value_t = 600, value_name = "SECONDS")]
    pub seconds: u64,
    /// Write the results to this file as JSON.
    #[arg(long, value_name = "FILE")]
    pub json: Option<PathBuf>,
    /// Keep the cluster running until Ctrl-C.
    #[arg(long)]
    pub keep: bool,
    /// Directory for data, logs and the provider's payments. Default: a temporary directory, which is removed
    /// if every promise held.
    #[arg(long, value_name = "DIR")]
    pub dir: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum ProviderFaults {
    None,
    Heavy,
}

impl Args {
    /// Replaces the default size by that of a debug build. The declared defaults stay, so that all builds have the same
    /// help.
    #[doc(hidden)]
    pub fn shrink_defaults(&mut self, parsed: &clap::ArgMatches) {
        let is_default = |option| parsed.value_source(option) == Some(ValueSource::DefaultValue);
        if is_default("seats") {
            self.seats = DEBUG_SEATS;
        }
        if is_default("buyers") {
            self.buyers = DEBUG_BUYERS;
        }
    }
}

/// Tells users of a debug build how to get a fast one. It goes to standard error, because scripts read standard output.
pub(super) fn announce_debug_build(command: &str) {
    if cfg!(debug_assertions) {
        // Standard error may be closed, which is not an error of the command.
        let _ = writeln!(
            std::io::stderr(),
            "This is a lightly optimized debug build. For full speed, use `cargo run --release -- {command}`."
        );
    }
}

pub async fn run(args: Args) -> Result<ExitCode, Error> {
    if args.scale_to.is_some_and(|to| to <= args.nodes) {
        let text = format!("--scale-to must be more than --nodes ({})", args.nodes);
        return Err(Error::Invalid(text));
    }
    let (dir, temporary) = directory(args.dir.as_deref(), "usher-demo-")?;
    if local_cluster::exists_in(&dir) {
        return Err(local_cluster::Error::OtherCluster(dir).into());
    }
    announce_debug_build("demo");
    let options = Options {
        nodes: args.nodes,
        roles: Roles {
            shard_nodes: args.shard_nodes,
            fronts: args.fronts,
        },
        shards: args.shards,
        seats: args.seats,
        show: match (args.tour, args.festival) {
            (true, _) => Show::Tour,
            (_, true) => Show::Festival,
            _ => Show::Stadium,
        },
        buyers: args.buyers as usize,
        kills: if args.chaos { args.kills } else { 0 },
        provider_faults: match args.provider_faults {
            ProviderFaults::None => Faults::NONE,
            ProviderFaults::Heavy => Faults::HEAVY,
        },
        scale_to: args.scale_to,
        upgrade_from: args.upgrade_from.clone(),
        plants_panic: args.panic,
        loses_shard: args.lose_shard,
        provider_outage: args.provider_outage,
        hold_seconds: args.hold_seconds,
        seconds_max: args.seconds,
        dir: dir.clone(),
        json: args.json.clone(),
    };
    let keep = args.keep;
    let outcome = on_one_thread(move || async move {
        tokio::select! {
            outcome = show(&options, keep) => outcome,
            () = interrupted() => Err(Error::Interrupted),
        }
    })
    .await;
    let clean = matches!(&outcome, Ok(report) if report.all_held());
    match temporary {
        Some(temporary) if clean || matches!(outcome, Err(Error::Interrupted)) => drop(temporary),
        Some(temporary) => print_line(&format!("data and logs are kept in {}", temporary.keep().display())),
        None => {}
    }
    let report = outcome?;
    Ok(match (report.all_held(), report.sold_out) {
        (true, true) => ExitCode::SUCCESS,
        (true, false) => ExitCode::from(EXIT_NOT_SOLD_OUT),
        (false, _) => ExitCode::from(EXIT_PROMISE_BROKEN),
    })
}

async fn show(options: &Options, keep: bool) -> Result<Report, Error> {
    let progress = Progress::new((options.nodes + options.roles.count()) as usize);
    let outcome = demo::run(options, &progress).await;
    progress.finish();
    let (report, cluster) = outcome?;
    report.lines().iter().for_each(|line| print_line(line));
    if keep {
        keep_running(&cluster).await;
    }
    cluster.stop().await;
    Ok(report)
}

/// Prints the addresses of all nodes, and waits for Ctrl-C.
pub(super) async fn keep_running(cluster: &Cluster) {
    for node in cluster.node_infos() {
        let pid = node.pid.map_or_else(|| "-".to_owned(), |pid| pid.to_string());
        print_line(&format!(
            "{}  admin {}  pid {pid}  {}",
            node.url,
            node.admin,
            node.dir.display()
        ));
    }
    print_line("running until Ctrl-C");
    interrupted().await;
}

/// The requested directory, or a temporary one that is deleted when the second value is dropped.
pub(super) fn directory(wanted: Option<&Path>, prefix: &str) -> Result<(PathBuf, Option<tempfile::TempDir>), Error> {
    if let Some(dir) = wanted {
        let dir = std::path::absolute(dir).map_err(|source| Error::File {
            path: dir.to_owned(),
            source,
        })?;
        return Ok((dir, None));
    }
    let path = std::env::temp_dir();
    let temporary = tempfile::Builder::new().prefix(prefix).tempdir();
    let temporary = temporary.map_err(|source| Error::File { path, source })?;
    Ok((temporary.path().to_owned(), Some(temporary)))
}
