//! `usher start`: runs one node.

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;

use futures::FutureExt as _;
use futures::future::BoxFuture;
use ops::exit_with_parent;
use raft_node::platform::{Platform, private_files};
use server::{RunError, Server, ServerState};
use tokio::sync::Notify;

use super::CliError;
use super::systemd::ServiceManager;
use crate::backup::worker::ShopBackups;
use crate::replacement;
use server::config::{Config, Role};
use server::providers::Providers;
use server::settings::Layers;
use server::telemetry;

/// Runs one node in the foreground.
///
/// To start a new cluster, write one configuration file for each node (the same cluster_id, secret, shards
/// and peers; a different node_id, data_dir and addresses), start all nodes, then run `usher init` once.
/// With `bootstrap = true` the nodes do that by themselves.
///
/// To add a node to a running cluster, write its file (the same cluster_id, secret and shards; a node_id that
/// was never used; `peers` with this node and one or more running nodes) and start it with --join. The node
/// registers itself, gets a replica of every group and serves reads. It becomes a voter with the next `usher
/// cluster rebalance`, or when it has to replace a node that is drained or removed.
///
/// With `role = "shard"` the node joins in the same way, and keeps only the shards in which it votes. With
/// `role = "front"` it needs no node_id, data_dir and peer, and can be started and stopped at any time.
///
/// On SIGTERM or Ctrl-C the node stops accepting new requests, finishes those in progress, transfers its
/// leaderships to other nodes, and exits with 0. If the cluster stops with it, it first takes a last backup,
/// and exits with 1 if that fails.
#[derive(Debug, Default, clap::Args)]
pub struct Args {
    /// The node's configuration file (TOML). Environment variables override it: USHER_HTTP sets `http`,
    /// USHER_RAFT__HEARTBEAT_MS sets `heartbeat_ms` in `[raft]`. Without a file they have to contain all
    /// settings.
    #[arg(long, value_name = "FILE", env = "USHER_CONFIG")]
    pub config: Option<PathBuf>,
    /// Overrides a setting of the file and the environment: `--set raft.heartbeat_ms=200`.
    #[arg(long, value_name = "KEY=VALUE")]
    pub set: Vec<String>,
    /// Join the running cluster to which the configured peers belong, instead of starting a new one. Has no
    /// effect on a node that has joined already.
    #[arg(long)]
    pub join: bool,
    /// If the data directory is empty or damaged, take the place of the member that has this node's address, under a
    /// new id. Damaged data, and that of a node which was replaced already, is moved aside. Has no effect on a member
    /// with intact data.
    #[arg(long)]
    pub replace: bool,
    /// Exit when standard input is closed, so that a child process does not outlive its parent.
    #[arg(long)]
    pub exit_with_parent: bool,
    /// Panic when this entry of this group is applied, for `usher demo --panic`. Needs `dev = true`.
    #[arg(long, value_name = "GROUP=INDEX", hide = true)]
    pub plant_panic: Option<server::PlantedPanic>,
}

/// Runs the node on the operating system's clock, disk and network until it is stopped.
pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    run_on(args, |platform| platform).await
}

/// Runs the node like [`run`], on the platform that `adapt` returns for the operating system's. Process tests
/// replace the disk with it.
pub async fn run_on(args: Args, adapt: impl FnOnce(Platform) -> Platform) -> Result<ExitCode, CliError> {
    let hooks = Hooks {
        before_listening: async |_: &Server| Ok(()),
        backups: None,
        listening: Arc::default(),
        stop: stop_signal(args.exit_with_parent).boxed(),
    };
    run_with(args, adapt, hooks).await
}

/// What another command adds to the run of a node.
pub(crate) struct Hooks<F> {
    /// Runs when the replicas have started, before the listeners and the backups. An error ends the run.
    pub before_listening: F,
    pub backups: Option<ShopBackups>,
    /// Notified when the listeners accept requests.
    pub listening: Arc<Notify>,
    /// The node stops in good order when this resolves.
    pub stop: BoxFuture<'static, ()>,
}

pub(crate) async fn run_with(
    args: Args,
    adapt: impl FnOnce(Platform) -> Platform,
    hooks: Hooks<impl AsyncFnOnce(&Server) -> Result<(), CliError>>,
) -> Result<ExitCode, CliError> {
    let mut settings = args.set.clone();
    if args.replace {
        settings.push("replace=true".to_owned());
    }
    if args.join {
        settings.push("join=true".to_owned());
    }
    let config = Layers::from_process(args.config.clone(), settings).resolve()?.config;
    crate::trial_marker::refuse_settings(&config)?;
    for warning in server::texts::install_texts(&config)? {
        tracing::warn!(%warning, "a part of `texts_dir` is ignored");
    }
    let origin = telemetry::Origin {
        node: config.node_id,
        cluster: config.cluster_id,
    };
    let collector = config.telemetry.otlp.clone();
    if !collector.is_empty() {
        // Runs until the runtime is shut down at the end of the process.
        tokio::spawn(telemetry::export(collector, origin, &telemetry::SPAN_BUFFER));
    }
    let data_dir = config.data_dir.clone();
    match serve(&args, config, adapt, hooks).await {
        Err(CliError::Run(RunError::NewId(id))) => replacement::assign_id(&data_dir, id).await?,
        Err(CliError::Run(error)) if args.replace && replacement::is_damage(&error) => {
            replacement::move_aside(&data_dir, &error)?;
        }
        ended => return ended,
    }
    Err(replacement::restart())
}

async fn serve(
    args: &Args,
    mut config: Config,
    adapt: impl FnOnce(Platform) -> Platform,
    hooks: Hooks<impl AsyncFnOnce(&Server) -> Result<(), CliError>>,
) -> Result<ExitCode, CliError> {
    crate::backup::schedule::check(&config)?;
    crate::backup::schedule::guard_bootstrap(&mut config).await;
    let providers = Providers::new(&config)?;
    let server = match config.role {
        Role::Front => None,
        Role::Core | Role::Shard => {
            let platform = adapt(open_data_dir(&config)?);
            let (config, providers) = (config.clone(), providers.clone());
            Some(server::run_with_panic(config, platform, providers, args.plant_panic).await?)
        }
    };
    if let Some(server) = &server {
        (hooks.before_listening)(server).await?;
    }
    let start_backups = |server| crate::backup::schedule::start(server, hooks.backups);
    let last_backup = server.as_ref().and_then(start_backups);
    let _place_risk = server.as_ref().and_then(crate::backup::place_risk::watch);
    let manager = ServiceManager::from_env();
    let _watchdog = manager.as_ref().and_then(ServiceManager::start_watchdog);
    let (listening, stop) = (hooks.listening, hooks.stop);
    let notify = move |state| {
        manager.iter().for_each(|manager| manager.notify(state));
        if state == ServerState::Serving {
            listening.notify_one();
        }
    };
    match server {
        Some(server) => server.serve_and_report(stop, notify, last_backup).await?,
        None => server::serve_front(config, providers, stop, Box::new(notify)).await?,
    }
    Ok(ExitCode::SUCCESS)
}

fn open_data_dir(config: &Config) -> Result<Platform, CliError> {
    ops::backup::data_dir::check_not_interrupted(&config.data_dir)?;
    let opened = private_files::make_private(&config.data_dir)
        .and_then(|()| Platform::os(&config.data_dir))
        .and_then(|platform| server::payment_accounts::remember(config).map(|()| platform));
    opened.map_err(|source| CliError::File {
        path: config.data_dir.clone(),
        source,
    })
}

async fn stop_signal(exit_with_parent: bool) {
    tokio::select! {
        biased;
        () = super::interrupted() => {}
        () = exit_with_parent::parent_exited(), if exit_with_parent => {}
    }
}
