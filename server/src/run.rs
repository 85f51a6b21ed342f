//! The composition root: starts a node's parts in order and connects them.

use std::sync::Arc;

use api::AppState;
use api_types::problem::{Code, Problem};
use axum::Router;
use base::Context;
use catalogue::version;
use cluster::members::NodeRole;
use futures::future::BoxFuture;
use payments::PaymentTerms;
use raft_node::error::StartError;
use raft_node::front::FrontService;
use raft_node::platform::Platform;
use raft_node::platform::tls::Tls;
use raft_node::scrub::{self, Scrubber};
use raft_node::{LeaderTask, Node};

use super::admin::{self, Admin};
use super::archive_index::Indexer;
use super::backend::NodeBackend;
use super::background_task::BackgroundTask;
use super::backup_status::BackupStatus;
use super::backup_violations::BackupViolations;
use super::blobs::BlobTasks;
#[cfg(not(madsim))]
use super::clock_watch::{ClockWatch, Follower};
use super::closed_shop::{self, ResumeOrder};
use super::config::{Config, ConfigError, Role};
use super::front::service::{CoreParts, ForwardedRequests, ServiceForFronts};
use super::leader_tasks::{
    AlarmMailTask, ArchiveTask, CancelledEvents, CatalogueSync, CorrectedAddressTask, DocumentFilesTask, DrawTask,
    MailTask, OutboxRelay, PassNoticeTask, PaymentInboxTask, PaymentTask, PendingConsentTask, PlacementReconciler,
    ReconciliationTask, ResaleWatchTask, RetentionTask, StandbyTask, TimedReleaseTask, WebhookTask,
};
use super::machines::{MachineFactory, Replicas};
use super::membership::{Kept, ReconcilerStatus, RegistrationTask, ReplicaKeeper, Unregistered};
use super::metrics::NodeMetrics;
use super::node_config::{Instruments, node_config, scrub_options};
#[cfg(not(madsim))]
use super::os_setup::OsSetup;
use super::planted_panic::PlantedPanic;
use super::providers::Providers;
use super::public_api;
use super::read_model::ReadModel;
use super::readiness::Readiness;
use super::routes::Routes;
#[cfg(not(madsim))]
use super::secret_fingerprint;
use super::service_watch;
use super::shared_settings::{self, Reporter, key_fingerprint};
use super::start_checks::StartChecks;
#[cfg(not(madsim))]
use super::tls::NodeTls;
use super::version::{Raise, VersionRecorder};

/// Why a node did not start, or stopped.
#[derive(Debug, thiserror::Error)]
pub enum RunError {
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// Consensus or storage did not start.
    #[error(transparent)]
    Start(#[from] StartError),
    #[cfg(not(madsim))]
    #[error("tls: {0}")]
    Tls(#[from] raft_node::platform::tls::TlsError),
    #[cfg(not(madsim))]
    #[error(transparent)]
    Listen(#[from] super::http_server::ListenError),
    #[cfg(not(madsim))]
    #[error(transparent)]
    Acme(#[from] super::acme::AcmeError),
    #[error("cannot start threads for requests: {0}")]
    Threads(std::io::Error),
    #[error("role: a front has no data directory, and is not started like a member")]
    FrontWithoutDisk,
    #[error("--plant-panic is only for nodes with dev = true")]
    PanicWithoutDev,
    /// The node stopped in good order because it cannot go on.
    #[error("the node failed: {0}")]
    Failed(String),
    /// The node has stopped as requested, without the backup that a stop takes.
    #[error("the last backup failed, so the backups lack the latest changes. The data directory has them. Cause: {0}")]
    LastBackup(String),
    /// Like [`Self::Failed`], because a replica that was opened after the start is damaged, or the node's data was
    /// replaced.
    #[error("the node failed: {0}")]
    Damaged(String),
    /// The node stopped in good order, and has to start again after [`raft_node::storage::assign_id`].
    #[error("this node goes on as node {0}")]
    NewId(u64),
    /// A component makes no progress and only a new process helps. The node was not stopped in good order:
    /// the process must exit at once.
    #[error("the node is stuck: {0}")]
    Stuck(String),
}

/// A running node.
pub struct Server {
    pub(super) config: Config,
    pub(super) node: Arc<Node>,
    pub(super) replicas: Arc<Replicas>,
    #[cfg_attr(madsim, allow(dead_code, reason = "used to stop the listeners"))]
    pub(super) backend: Arc<NodeBackend>,
    context: Context,
    pub(super) state: AppState,
    #[cfg_attr(madsim, allow(dead_code, reason = "stopped with the listeners"))]
    pub(super) read_model: Option<Arc<ReadModel>>,
    #[cfg(not(madsim))]
    pub(super) tls: Option<NodeTls>,
    #[cfg(not(madsim))]
    pub(super) checks: Arc<StartChecks>,
    reconciler: Arc<ReconcilerStatus>,
    raise: Arc<Raise>,
    violations: Arc<BackupViolations>,
    backups: Arc<BackupStatus>,
    scrubber: Arc<Scrubber>,
    registration: RegistrationTask,
    #[cfg_attr(madsim, allow(dead_code, reason = "observed while listening"))]
    pub(super) keeper: ReplicaKeeper,
    pub(super) forwarded: Arc<ForwardedRequests>,
    #[cfg_attr(madsim, allow(dead_code, reason = "stopped with the listeners"))]
    pub(super) mail_gate: Arc<mail::Gate>,
    added_routes: std::sync::OnceLock<Router>,
    payment_keys: String,
    _fronts: Arc<dyn FrontService>,
    _version_recorder: VersionRecorder,
    _blob_tasks: BlobTasks,
    _archive_indexer: Indexer,
    /// Aborted when they are dropped.
    tasks: Vec<BackgroundTask>,
}

/// The parts that need real sockets or files. The simulator runs without them.
#[derive(Default)]
struct OsParts {
    peer_tls: Option<Arc<Tls>>,
    has_read_model: bool,
    planted: Option<PlantedPanic>,
    /// The hash of the payment accounts' key files.
    payment_keys: String,
    checks: Arc<StartChecks>,
    /// The length of a gap in time that may be a wrong clock. The feed keeps facts longer by this.
    gap_ms: u64,
}

/// How long a single node keeps its listeners closed for the check of its clock.
#[cfg(not(madsim))]
const CLOCK_CHECK_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(10);

/// The first of [`refusals`].
#[cfg(not(madsim))]
pub fn check_settings(config: &Config) -> Result<(), RunError> {
    refusals(config).into_iter().next().map_or(Ok(()), Err)
}

/// All reasons for which [`run`] and its caller refuse the settings. It opens the files that they name, and changes
/// nothing. Two checks can give the same reason.
#[cfg(not(madsim))]
pub fn refusals(config: &Config) -> Vec<RunError> {
    let invalid = config.invalid_fields();
    // These two rely on valid fields.
    let of_valid = invalid.is_empty().then(|| {
        let api = public_api::api_config(config, config.mail.is_some());
        [api.err().map(RunError::from), check_consensus(config).err()]
    });
    let https = config.https.clone();
    let https = https.map(super::http_server::CertificateFiles::load);
    let acme = config.acme.as_ref().map(super::acme::check_settings);
    let of_files = [
        secret_fingerprint::check_file(config).err().map(RunError::from),
        NodeTls::load(config).err().map(RunError::from),
        Providers::new(config).err().map(RunError::from),
        https.and_then(Result::err).map(RunError::from),
        acme.and_then(Result::err).map(RunError::from),
    ];
    let fields = invalid.into_iter().chain(config.exposures());
    let others = of_files.into_iter().chain(of_valid.into_iter().flatten());
    fields.map(RunError::from).chain(others.flatten()).collect()
}

#[cfg(not(madsim))]
fn check_consensus(config: &Config) -> Result<(), RunError> {
    if config.role == Role::Front {
        return Ok(());
    }
    let groups = vec![cluster::SYSTEM_GROUP];
    let (node_config, _) = node_config(config, groups, version::NEWEST, None, Instruments::default());
    node_config.validate().map_err(StartError::from)?;
    Ok(())
}

/// Starts a node on this machine. It does not listen for HTTP yet: see [`Server::serve`].
#[cfg(not(madsim))]
pub fn run(config: Config, platform: Platform, providers: Providers) -> BoxFuture<'static, Result<Server, RunError>> {
    run_with_panic(config, platform, providers, None)
}

/// Like [`run`]. A planted panic is refused without the setting `dev`.
#[cfg(not(madsim))]
pub fn run_with_panic(
    config: Config,
    platform: Platform,
    providers: Providers,
    planted: Option<PlantedPanic>,
) -> BoxFuture<'static, Result<Server, RunError>> {
    Box::pin(async move {
        config.validate()?;
        if planted.is_some() && !config.dev {
            return Err(RunError::PanicWithoutDev);
        }
        let setup = OsSetup::begin(&config, &*platform.entropy)?;
        let awaits_secret = !secret_fingerprint::check_file(&config)?;
        let beacon = providers.beacon.clone();
        let watch = ClockWatch::begin(&config, platform.clock.clone(), beacon).await;
        let (awaits_clock, watched) = (watch.is_doubtful(), watch.clone());
        let checks = Arc::new(StartChecks {
            awaits_secret: awaits_secret.into(),
            awaits_clock: awaits_clock.into(),
            is_clock_doubtful: Some(Box::new(move || watched.is_doubtful())),
            ..StartChecks::default()
        });
        let parts = OsParts {
            checks: checks.clone(),
            gap_ms: watch.gap_ms(),
            peer_tls: setup.peer_tls(),
            has_read_model: true,
            planted,
            payment_keys: super::payment_accounts::keys_fingerprint(&config),
        };
        let mut server = start(config, platform, providers, Instruments::default(), parts).await?;
        server.tls = setup.finish(&server.state);
        let refreshes = super::os_setup::refresh_provider_keys(&server.state);
        server.tasks.extend(refreshes);
        let (config, replicas) = (server.config.clone(), server.replicas.clone());
        let remembered = super::payment_accounts::remember_default(config, server.node.client(), replicas);
        server.tasks.push(BackgroundTask::spawn(remembered));
        let (client, replicas) = (server.node.client(), server.replicas.clone());
        let finished = super::version::finish_if_alone(client, replicas, server.raise.clone());
        server.tasks.push(BackgroundTask::spawn(finished));
        let purges = super::erasure_purge::run(server.node.clone(), server.replicas.clone());
        server.tasks.push(BackgroundTask::spawn(purges));
        if awaits_secret {
            let (config, replicas) = (server.config.clone(), server.replicas.clone());
            let (backend, checks) = (server.backend.clone(), checks.clone());
            let compared = secret_fingerprint::compare_with_state(config, backend, replicas, checks);
            server.tasks.push(BackgroundTask::spawn(compared));
        }
        let follower = Follower {
            watch,
            node: Arc::downgrade(&server.node),
            context: server.context.clone(),
            raise: server.raise.clone(),
            checks: checks.clone(),
        };
        server.tasks.push(BackgroundTask::spawn(follower.run()));
        // No load balancer holds a single node's requests back. After the timeout, its readiness still has the reason.
        if awaits_clock && server.config.peers.len() == 1 {
            let _ = tokio::time::timeout(CLOCK_CHECK_TIMEOUT, checks.passed()).await;
        }
        Ok(server)
    })
}

/// Starts a node for a test, which sends requests to [`Server::router`] instead of a socket.
pub fn run_with(
    config: Config,
    platform: Platform,
    providers: Providers,
    instruments: Instruments,
) -> BoxFuture<'static, Result<Server, RunError>> {
    Box::pin(async move { start(config, platform, providers, instruments, OsParts::default()).await })
}

async fn start(
    config: Config,
    platform: Platform,
    providers: Providers,
    instruments: Instruments,
    OsParts {
        peer_tls,
        has_read_model,
        planted,
        payment_keys,
        checks,
        gap_ms,
    }: OsParts,
) -> Result<Server, RunError> {
    config.validate()?;
    let supports = instruments.supports.unwrap_or(version::NEWEST);
    let role = config.role.of_member().ok_or(RunError::FrontWithoutDisk)?;
    let is_core = role == NodeRole::Core;
    let has_read_model = has_read_model && is_core;
    let digests = shared_settings::digests(&config)?;
    shared_settings::identify_briefly(&providers.payments).await;
    let factory = MachineFactory {
        supports,
        planted,
        wrap: instruments.machines.clone(),
    };
    let (machines, replicas) = factory.first(if is_core { config.shards } else { 0 });
    let replicas = Arc::new(replicas);

    let step_observer = instruments.step_observer.clone();
    let groups = machines.keys().copied().collect();
    let (mut options, storage) = node_config(&config, groups, supports, peer_tls.clone(), instruments);
    options.feed.awaits_import = has_read_model;
    options.feed.keep_ms = options.feed.keep_ms.saturating_add(gap_ms);
    let node = Node::start_with(options, platform.clone(), storage, machines).await?;
    let node = Arc::new(node);
    let kept = Kept {
        id: config.node_id,
        role,
        node: node.clone(),
        replicas: replicas.clone(),
        machines: factory,
    };
    let keeper = ReplicaKeeper::start(kept).await.map_err(RunError::Failed)?;
    let read_model = has_read_model.then(|| Arc::new(ReadModel::start(&config, &node, replicas.clone(), &platform)));

    let raise = Raise::new(replicas.clone());
    let resume_order = ResumeOrder::read(&config);
    let readiness = Readiness::new(
        config.node_id,
        role,
        read_model.clone(),
        peer_tls,
        raise.clone(),
        resume_order.clone(),
        checks.clone(),
    );
    let backend = NodeBackend::new(node.clone(), replicas.clone(), platform, readiness);
    let backend = Arc::new(backend);
    let context = public_api::context(&config, backend.clone(), &providers)?;
    if let Some(read_model) = &read_model {
        let set = context.history.set(read_model.clone());
        assert!(set.is_ok(), "the history is set only here");
    }

    let blob_tasks = BlobTasks::start(&node, &replicas, &context).await;
    let reconciler = Arc::new(ReconcilerStatus::default());
    let progress = context.metrics.payments.progress.clone();
    let mut tasks = vec![service_watch::payments(
        node.clone(),
        providers.payments.clone(),
        progress,
    )];
    let reporter = Reporter {
        node: config.node_id,
        client: node.client(),
        replicas: replicas.clone(),
        accounts: providers.payments.clone(),
        digests: digests.clone(),
        checks: checks.clone(),
    };
    tasks.push(reporter.spawn());
    // An imitation of the previous release takes no part in the raise.
    tasks.extend((supports == version::NEWEST).then(|| raise.spawn(config.node_id, &node)));
    let payments = PaymentTask {
        accounts: providers.payments,
        replicas: replicas.clone(),
        config: config.clone(),
        backend: backend.clone(),
        terms: PaymentTerms {
            cluster: context.config.cluster.clone(),
            calls_max: config.payments.calls_max.into(),
            restored: config.origin_cluster_id() != config.cluster_id,
            find_payer: sale::orders::payer::find_payer(&context),
            may_refund: if is_core {
                sale::outflows::may_refund(&context)
            } else {
                crate::refund_check::at_core_node(node.client(), &context)
            },
        },
        metrics: context.metrics.payments.clone(),
    };
    // These bring the cluster to the raise, for which all jobs wait.
    let mut leader_tasks: Vec<Arc<dyn LeaderTask>> = vec![
        Arc::new(CatalogueSync::new(replicas.clone())),
        Arc::new(PlacementReconciler {
            replicas: replicas.clone(),
            blobs: node.blobs().clone(),
            status: reconciler.clone(),
            step_observer,
        }),
    ];
    // A closed shop needs these to learn what it has lost. Its payment worker makes no calls.
    let always: Vec<Arc<dyn LeaderTask>> = vec![
        Arc::new(OutboxRelay::new(replicas.clone())),
        Arc::new(payments),
        Arc::new(PaymentInboxTask {
            context: context.clone(),
            replicas: replicas.clone(),
            config: config.clone(),
        }),
        Arc::new(ReconciliationTask {
            context: context.clone(),
            replicas: replicas.clone(),
            config: config.clone(),
        }),
        Arc::new(ArchiveTask {
            context: context.clone(),
        }),
    ];
    let mut jobs: Vec<Arc<dyn LeaderTask>> = vec![
        Arc::new(CancelledEvents {
            context: context.clone(),
        }),
        Arc::new(DocumentFilesTask {
            context: context.clone(),
        }),
        Arc::new(StandbyTask {
            context: context.clone(),
        }),
        Arc::new(TimedReleaseTask {
            context: context.clone(),
        }),
        Arc::new(ResaleWatchTask {
            context: context.clone(),
        }),
        Arc::new(PendingConsentTask {
            context: context.clone(),
        }),
        Arc::new(CorrectedAddressTask {
            context: context.clone(),
        }),
        Arc::new(RetentionTask {
            context: context.clone(),
            periods: config.retention.periods(),
        }),
        Arc::new(DrawTask {
            replicas: replicas.clone(),
            source: providers.beacon,
            backend: backend.clone(),
        }),
    ];
    let mail_limits = context.config.mail_limits.unwrap_or_default();
    let mail_gate = Arc::new(mail::Gate::new(mail_limits));
    if let Some(transport) = providers.mail.filter(|_| is_core) {
        let (transport, watch) = service_watch::mail(node.clone(), transport);
        tasks.push(watch);
        jobs.push(Arc::new(AlarmMailTask {
            transport: transport.clone(),
            context: context.clone(),
        }));
        let task = MailTask {
            transport,
            gate: mail_gate.clone(),
            context: context.clone(),
        };
        #[cfg(not(madsim))]
        {
            use super::checks::mail_server;
            mail_server::add(&context.alarms, task.gate.clone(), Arc::downgrade(&node));
            let logins = mail_server::watch_login(task.transport.clone(), task.gate.clone());
            tasks.push(BackgroundTask::spawn(logins));
        }
        jobs.push(Arc::new(task));
    }
    if let Some(pushes) = providers.pass_pushes {
        let context = context.clone();
        jobs.push(Arc::new(PassNoticeTask { pushes, context }));
    }
    if let Some(transport) = providers.webhooks {
        let context = context.clone();
        jobs.push(Arc::new(WebhookTask { transport, context }));
    }
    let jobs = jobs.into_iter();
    let jobs = jobs.map(|job| closed_shop::once_open(backend.clone(), job));
    let jobs = always.into_iter().chain(jobs);
    leader_tasks.extend(jobs.map(|job| raise.before(checks.before(job))));
    node.run_leader_tasks(leader_tasks);

    let forwarded = Arc::<ForwardedRequests>::default();
    let core = Arc::new(CoreParts {
        node: node.clone(),
        backend: backend.clone(),
        context: context.clone(),
        key_fingerprint: key_fingerprint(&config)?,
        digests,
        forwarded: forwarded.clone(),
    });
    let core = is_core.then_some(core);
    let fronts: Arc<dyn FrontService> = Arc::new(ServiceForFronts { core });
    node.serve_fronts(Arc::downgrade(&fronts));

    tasks.push(super::visit_reports::spawn(base::SaleContext::clone(&context)));
    let sale = base::SaleContext::clone(&context);
    tasks.push(super::incident_reports::spawn(sale, node.clone()));
    tasks.extend(closed_shop::spawn(&config, resume_order, &context, &raise));
    let state = AppState::new(context.clone());
    let violations = Arc::new(BackupViolations::default());
    let metrics = NodeMetrics {
        violations: violations.clone(),
        node: node.clone(),
        backend: backend.clone(),
        replicas: replicas.clone(),
        read_model: read_model.clone(),
    };
    state.metrics.add(move |registry| metrics.register(registry));
    let role = config.role;
    state.metrics.add(move |registry| super::metrics::role(role, registry));
    let compared = replicas.clone();
    state.metrics.add(move |registry| {
        let differences = compared.catalogue.read(|it, _, _| shared_settings::differences(it));
        shared_settings::register_metric(differences.len(), registry);
    });
    let raised = raise.clone();
    state
        .metrics
        .add(move |registry| super::version::register_metric(raised.pending().is_some(), registry));
    let caps = super::metrics::CapMetrics::new(backend.clone(), replicas.clone());
    state.metrics.add(move |registry| caps.register(registry));
    let archive_index = backend.archive_index.clone();
    state
        .metrics
        .add(move |registry| archive_index.register_metrics(registry));
    let index: Arc<dyn scrub::Source> = backend.archive_index.clone();
    let others = vec![(scrub::Kind::ArchiveIndex, index)];
    let scrubber = Arc::new(Scrubber::start(&node, scrub_options(&config), others));
    #[cfg(not(madsim))]
    tasks.extend(super::checks::start(&config, &context, &scrubber));
    let scrubbed = scrubber.clone();
    state
        .metrics
        .add(move |registry| super::metrics::scrub_metrics(&scrubbed.status(), registry));

    let mut server = Server {
        added_routes: std::sync::OnceLock::new(),
        payment_keys,
        tasks,
        scrubber,
        keeper,
        forwarded,
        mail_gate,
        _fronts: fronts,
        registration: RegistrationTask::spawn(&config, supports, &node, &replicas),
        _archive_indexer: Indexer::spawn(backend.archive_index.clone(), backend.clone(), node.client()),
        _version_recorder: VersionRecorder::spawn(&node, &replicas),
        _blob_tasks: blob_tasks,
        backups: Arc::default(),
        config,
        node,
        replicas,
        backend,
        context,
        state,
        read_model,
        #[cfg(not(madsim))]
        tls: None,
        #[cfg(not(madsim))]
        checks: checks.clone(),
        reconciler,
        raise,
        violations,
    };
    let alarms = super::alarm_reporter::spawn(server.admin(), checks);
    server.tasks.push(alarms);
    if server.config.forms_cluster() {
        server
            .tasks
            .push(BackgroundTask::spawn(admin::bootstrap(server.admin())));
    }
    Ok(server)
}

impl Server {
    /// The HTTP API for buyers and organizers, and the shop's pages.
    pub fn router(&self) -> Router {
        self.routes().into_router()
    }

    /// Adds routes to [`Self::router`], before the node listens. They have no fallback and no path of the node. Only
    /// the first call counts.
    pub fn add_routes(&self, routes: Router) {
        self.added_routes.get_or_init(|| routes);
    }

    pub(crate) fn routes(&self) -> Routes {
        if self.config.role == Role::Shard {
            let detail = "this is a shard node: send requests to a core node or a front";
            let refusal = Problem::new(Code::NOT_READY, detail);
            return api::refusing_router(self.state.clone(), refusal).into();
        }
        let mut router = public_api::router(&self.state, &self.config);
        if let Some(added) = self.added_routes.get() {
            router = router.merge(added.clone());
        }
        let member = (self.replicas.clone(), self.raise.clone());
        Routes::public(&self.state, router, Some(member))
    }

    /// Answers the requests that fronts forward with `router`, in a test. [`Self::serve`] does that itself.
    pub fn serve_forwarded(&self, router: Router) {
        let spawn = |request| drop(tokio::spawn(request));
        self.forwarded.serve(router.into(), Box::new(spawn));
    }

    /// The routes for operators.
    pub fn admin_router(&self) -> Router {
        admin::router(self.admin())
    }

    /// The parts of the node that operators and scheduled backups use.
    pub fn admin(&self) -> Admin {
        Admin {
            config: self.config.clone(),
            node: self.node.clone(),
            replicas: self.replicas.clone(),
            reconciler: self.reconciler.clone(),
            raise: self.raise.clone(),
            violations: self.violations.clone(),
            scrubber: self.scrubber.clone(),
            backups: self.backups.clone(),
            api: self.state.clone(),
            context: self.context.clone(),
            payment_keys: self.payment_keys.clone(),
        }
    }

    /// Resolves if the cluster rejects this node or gives it another id; never otherwise.
    pub async fn unregistered(&self) -> RunError {
        match self.registration.rejected().await {
            Unregistered::Rejected(reason) => RunError::Failed(reason),
            Unregistered::Replaced(reason) => RunError::Damaged(reason),
            Unregistered::NewId(id) => RunError::NewId(id),
        }
    }

    pub fn node(&self) -> &Arc<Node> {
        &self.node
    }

    /// The context of the services, for a benchmark that calls them without HTTP.
    pub fn context(&self) -> &Context {
        &self.context
    }

    pub fn replicas(&self) -> &Arc<Replicas> {
        &self.replicas
    }
}
