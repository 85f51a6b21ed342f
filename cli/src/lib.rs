//! The `usher` command line: arguments, output and exit codes of all commands. What the commands do is in the
//! crates `server`, `ops`, `export` and `workload`.

use std::io::{IsTerminal, Write};
use std::process::ExitCode;

use clap::{CommandFactory as _, FromArgMatches as _, Parser};
use raft_node::platform::private_files;
use rustix::process::{Resource, getrlimit, setrlimit};
use server::recent_log::RECENT;
use server::telemetry::{SPAN_BUFFER, SpanLayer};
use tracing_subscriber::filter::filter_fn;
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::util::SubscriberInitExt as _;
use tracing_subscriber::{EnvFilter, Layer as _};

mod admin_default;
mod audit_log;
mod backup;
pub mod bench;
mod cert;
mod chart;
mod cluster;
mod completions;
mod config;
mod debug;
pub mod demo;
pub mod dev;
mod doctor;
mod error;
mod event;
mod export_record;
mod gate_relay;
mod gate_setup;
mod house;
mod identity;
mod init;
mod key;
mod mail_check;
mod outgoing_proxy;
mod payments;
mod payments_check;
mod recover;
mod rehearse;
mod replacement;
pub mod sandbox_provider;
mod secret;
mod serve;
mod staff;
pub mod start;
mod systemd;
mod top;
mod trial;
mod trial_marker;
pub mod verify;
mod verify_draw;

pub use error::CliError;

/// Private parts that `cli/tests/parts/` tests on their own. Inline tests would make cargo compile this crate twice.
#[doc(hidden)]
pub mod parts {
    pub use crate::backup::history::{History as BackupHistory, Record as BackupRecord};
    pub use crate::backup::place_risk::{compare_mount, risk as place_risk};
    pub use crate::backup::resources::memory_percent;
    pub use crate::backup::schedule::guard_bootstrap;
    pub use crate::cluster::upgrade::table;
    pub use crate::debug::bundle::{directory_name, missing, readme, write_archive};
    pub use crate::debug::collect::CollectedNode;
    pub use crate::doctor::dns::ExpectedShop;
    pub use crate::key::parse_duration_s;
    pub use crate::serve::backup_place::without_bucket;
    pub use crate::serve::directory::ShopDir;
    pub use crate::serve::setup::link as setup_link;
    pub use crate::systemd::ServiceManager;
    pub use crate::top::sample::{NodeSample, Sample, pairs};
    pub use crate::verify_draw::event_in;
}

/// Ticketing engine for on-sales in which demand exceeds supply.
///
/// Try it:         usher try            a shop with sample events and sales; prints its address
/// Open a shop:    usher serve DOMAIN   one machine with HTTPS; prints a link to the setup
/// Check it:       usher doctor         says what is wrong, and what to do
/// Rehearse:       usher rehearse       a simulated crowd buys in a temporary copy of your event
/// See it work:    usher demo           three nodes sell out a stadium; the result is verified
/// Run a cluster:  usher start --config FILE on every node, then usher init once
///
/// Exit codes: 0 success; 1 failed, refused, or a promise was broken; 2 invalid command line or
/// configuration; 3 a node could not be reached; 4 the node was stuck and has to be started again.
#[derive(Debug, Parser)]
#[command(name = "usher", version, verbatim_doc_comment, arg_required_else_help = true)]
pub struct Cli {
    #[command(flatten)]
    identity: identity::Args,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, clap::Subcommand)]
pub enum Command {
    Try(trial::Args),
    Serve(Box<serve::Args>),
    SetupLink(serve::link_command::Args),
    Doctor(doctor::Args),
    Rehearse(rehearse::Args),
    /// Starts one node with a demo event, for programs and tests.
    Dev(dev::Args),
    /// Starts a cluster, sells out a stadium, and verifies the result.
    Demo(demo::Args),
    /// Measures the performance of a cluster.
    Bench(bench::Args),
    /// Runs one node.
    Start(start::Args),
    /// Initializes a new cluster, once.
    Init(init::Args),
    /// Shows the state of a cluster; adds, drains, removes and rebalances nodes.
    #[command(subcommand)]
    Cluster(cluster::Args),
    /// Shows load, latency and replication of a running cluster, continuously.
    Top(top::Args),
    /// Takes, verifies and restores backups.
    #[command(subcommand)]
    Backup(backup::Args),
    /// Last resort: makes a new cluster from the surviving nodes after the majority was lost for good.
    Recover(recover::Args),
    /// Keeps events, orders, tickets and postings up to date in a database.
    #[command(subcommand)]
    Export(export_record::Args),
    /// Compares the payment provider's books with the ledger, and exports them for accounting.
    #[command(subcommand)]
    Payments(payments::Args),
    #[command(subcommand)]
    Mail(mail_check::Args),
    /// Archives and restores events.
    #[command(subcommand)]
    Event(event::Args),
    /// Creates, lists and revokes API keys.
    #[command(subcommand)]
    Key(key::Args),
    /// Lists the houses that sell through the cluster.
    #[command(subcommand)]
    House(house::Args),
    /// Gives staff roles to people.
    #[command(subcommand)]
    Staff(staff::Args),
    /// Shows who changed what, and when.
    AuditLog(audit_log::Args),
    /// Checks and converts hall plans, and prints examples.
    #[command(subcommand)]
    Chart(chart::Args),
    GateSetup(gate_setup::Args),
    GateRelay(gate_relay::Args),
    /// Collects information for a problem report.
    #[command(subcommand)]
    Debug(debug::Args),
    /// Verifies that no promise was broken, for running nodes or for the data directory of a stopped node.
    Verify(verify::Args),
    VerifyDraw(verify_draw::Args),
    /// Creates the certificates of a cluster.
    #[command(subcommand)]
    Cert(cert::Args),
    /// Checks, shows and explains a node's settings.
    #[command(subcommand)]
    Config(config::Args),
    /// Replaces a cluster's secret that was lost or has leaked.
    #[command(subcommand)]
    Secret(secret::Args),
    /// Runs the payment provider for development and tests.
    SandboxProvider(sandbox_provider::Args),
    /// Prints a completion script for a shell.
    Completions(completions::Completions),
    /// Writes manual pages for all commands.
    #[command(hide = true)]
    Man(completions::Man),
}

/// Runs the command that this process was started with.
pub fn main() -> ExitCode {
    let parsed = admin_default::of_shop(Cli::command()).get_matches();
    let mut cli = Cli::from_arg_matches(&parsed).unwrap_or_else(|error| error.exit());
    if cfg!(debug_assertions)
        && let (Command::Demo(args), Some((_, parsed))) = (&mut cli.command, parsed.subcommand())
    {
        args.shrink_defaults(parsed);
    }
    if let Command::Rehearse(args) = &cli.command
        && let Err(error) = args.yield_to_the_shop()
    {
        let reason = format!("cannot lower the priority: {error}");
        return run_to_exit(std::future::ready(Err(CliError::Failed(reason))));
    }
    let filter = match cli.command {
        Command::Try(_) | Command::Rehearse(_) => TRIAL_LOG_FILTER,
        _ => DEFAULT_LOG_FILTER,
    };
    run_with_log(filter, run(cli))
}

/// Runs a command to its end, with logging and a multi-threaded runtime, and returns the exit code. Errors
/// are printed to standard error. May be called once in a process.
pub fn run_to_exit(command: impl Future<Output = Result<ExitCode, CliError>>) -> ExitCode {
    run_with_log(DEFAULT_LOG_FILTER, command)
}

fn run_with_log(default_filter: &str, command: impl Future<Output = Result<ExitCode, CliError>>) -> ExitCode {
    init_logging(default_filter);
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build();
    let result = match runtime {
        Ok(runtime) => {
            let result = runtime.block_on(command);
            // Tasks that are blocked, for example on standard input, must not delay the exit.
            runtime.shutdown_background();
            result
        }
        Err(error) => Err(CliError::Failed(format!("cannot start the runtime: {error}"))),
    };
    result.unwrap_or_else(|error| {
        // Standard error may be closed; the exit code still shows the failure.
        let _ = writeln!(std::io::stderr(), "usher: {error}");
        ExitCode::from(error.exit_code())
    })
}

/// Each connection takes an open file, and a shell's soft limit is usually 1,024, far below the hard one.
fn raise_open_files_limit() {
    let mut limit = getrlimit(Resource::Nofile);
    // macOS reports no hard limit, but refuses an unlimited soft one.
    if limit.maximum.is_some() && limit.current != limit.maximum {
        limit.current = limit.maximum;
        if let Err(error) = setrlimit(Resource::Nofile, limit) {
            tracing::warn!(%error, "cannot raise the limit of open files");
        }
    }
}

async fn run(cli: Cli) -> Result<ExitCode, CliError> {
    // The variables may name files that are about to be created or renewed.
    // The backup worker gets its identity from its node.
    if !matches!(
        cli.command,
        Command::Cert(_)
            | Command::Serve(_)
            | Command::SetupLink(_)
            | Command::Doctor(_)
            | Command::Backup(backup::Args::Worker)
    ) {
        identity::set(&cli.identity)?;
    }
    // Certificates, completions and manual pages are for other users, too. All other files may contain secrets.
    let is_public = matches!(
        cli.command,
        Command::Cert(_) | Command::Chart(_) | Command::Completions(_) | Command::Man(_)
    );
    if !is_public {
        private_files::create_private_files();
    }
    if matches!(
        cli.command,
        Command::Try(_)
            | Command::Serve(_)
            | Command::Rehearse(_)
            | Command::Dev(_)
            | Command::Bench(_)
            | Command::Start(_)
            | Command::GateRelay(_)
    ) {
        raise_open_files_limit();
    }
    match cli.command {
        Command::Try(args) => trial::run(args).await,
        Command::Serve(args) => serve::run(*args).await,
        Command::SetupLink(args) => serve::link_command::run(&args),
        Command::Doctor(args) => doctor::run(args, &cli.identity).await,
        Command::Rehearse(args) => rehearse::run(args).await,
        Command::Dev(args) => dev::run(args).await.map_err(failed),
        Command::Demo(args) => demo::run(args).await.map_err(|error| match error {
            workload::demo::Error::Invalid(what) => CliError::Invalid(what),
            error => failed(error),
        }),
        Command::Bench(args) => bench::run(args).await,
        Command::Start(args) => {
            serve::check_before_start(&args)?;
            start::run(args).await
        }
        Command::Init(args) => init::run(args).await,
        Command::Cluster(args) => cluster::run(args).await,
        Command::Top(args) => top::run(args).await,
        Command::Backup(args) => {
            serve::check_not_copied(args.settings_file())?;
            backup::run(args).await
        }
        Command::Recover(args) => recover::run(args).await,
        Command::Export(args) => export_record::run(args).await,
        Command::Payments(args) => payments::run(args).await,
        Command::Mail(args) => mail_check::run(args).await,
        Command::Event(args) => event::run(args).await,
        Command::Key(args) => key::run(args).await,
        Command::House(args) => house::run(args).await,
        Command::Staff(args) => staff::run(args).await,
        Command::AuditLog(args) => audit_log::run(args).await,
        Command::GateSetup(args) => gate_setup::run(args).await,
        Command::GateRelay(args) => gate_relay::run(args).await,
        Command::Debug(args) => debug::run(args).await,
        Command::Verify(args) => verify::run(args).await.map_err(failed),
        Command::VerifyDraw(args) => {
            args.proxy.apply()?;
            verify_draw::run(args).await.map_err(failed)
        }
        Command::Cert(args) => cert::run(args),
        Command::Chart(args) => chart::run(args),
        Command::Config(args) => config::run(args),
        Command::Secret(args) => secret::run(args),
        Command::Completions(args) => completions::completions(&args),
        Command::Man(args) => completions::man(&args),
        Command::SandboxProvider(args) => sandbox_provider::run(args).await.map_err(failed),
    }
}

fn failed(error: impl std::error::Error) -> CliError {
    CliError::Failed(error.to_string())
}

/// Prints a line to standard output.
pub(crate) fn print_line(line: &str) {
    // Fails if the reader has exited (`usher ... | head`), which is not an error of the command.
    let _ = writeln!(std::io::stdout(), "{line}");
}

/// Writes a table to standard output, which people send to a file.
pub(crate) fn print_table(table: &spreadsheets::Table, kind: spreadsheets::Kind) -> Result<(), CliError> {
    let file = table.write(kind).map_err(|error| CliError::Failed(error.to_string()))?;
    // Fails if the reader has exited, as in `print_line`.
    let _ = std::io::stdout().write_all(&file);
    Ok(())
}

/// Creates a file that only its owner can read, and syncs it. Fails if the file exists.
pub(crate) fn write_private(path: &std::path::Path, bytes: &[u8]) -> std::io::Result<()> {
    use std::os::unix::fs::OpenOptionsExt;
    let mut options = std::fs::OpenOptions::new();
    let mut file = options.write(true).create_new(true).mode(0o600).open(path)?;
    file.write_all(bytes)?;
    file.sync_all()
}

/// Resolves on SIGTERM or Ctrl-C.
pub(crate) async fn interrupted() {
    use tokio::signal::unix::{SignalKind, signal};
    let mut terminate = signal(SignalKind::terminate()).expect("SIGTERM can be handled");
    tokio::select! {
        biased;
        _ = terminate.recv() => {}
        _ = tokio::signal::ctrl_c() => {}
    }
}

/// openraft logs every failed message. The node reports each condition once, and exits with the reason if consensus
/// fails.
const DEFAULT_LOG_FILTER: &str = "info,openraft=off";
/// The node of `usher try` shares its terminal with the instructions.
const TRIAL_LOG_FILTER: &str = "warn,openraft=off";

/// Writes logs to standard error, filtered by `RUST_LOG`, and as JSON with `USHER_LOG=json`. The last lines
/// are also kept in memory for `usher debug bundle`, and spans of traced requests are passed to the
/// OpenTelemetry exporter.
fn init_logging(default_filter: &str) {
    let filter = EnvFilter::try_from_default_env().unwrap_or_else(|_| EnvFilter::new(default_filter));
    let lines = tracing_subscriber::fmt::layer().with_writer(std::io::stderr);
    let json = std::env::var_os("USHER_LOG").is_some_and(|value| value == "json");
    let stderr = if json {
        lines.json().boxed()
    } else {
        lines.with_ansi(std::io::stderr().is_terminal()).boxed()
    };
    let recent = tracing_subscriber::fmt::layer()
        .with_ansi(false)
        .with_writer(&RECENT)
        .with_filter(EnvFilter::new(DEFAULT_LOG_FILTER));
    let spans = filter_fn(|metadata| metadata.target() == trace::SPAN_TARGET);
    tracing_subscriber::registry()
        .with(stderr.with_filter(filter))
        .with(recent)
        .with(SpanLayer(&SPAN_BUFFER).with_filter(spans))
        .init();
}
