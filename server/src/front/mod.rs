//! Front nodes, which have no disk, no id and no vote (ADR 0100). `api::front_routes` decides which requests they
//! answer.
//!
//! | module | contents |
//! |---|---|
//! | `cores` | the state of the core nodes, and the cluster's directory |
//! | `views`, `view_updates` | copies of the events that buyers ask for |
//! | `ended_sessions` | a copy of the sessions that were ended |
//! | `backend` | the API's port to the cluster |
//! | `forward` | forwarding of requests |
//! | `admin`, `figures` | status and metrics |
//! | `service` | the other end: what members do for fronts |
//! | `wire` | the messages between both |

mod admin;
mod backend;
mod cores;
mod ended_sessions;
pub(crate) mod figures;
mod forward;
pub(crate) mod service;
mod view_updates;
mod views;
mod wire;

use std::sync::Arc;

use api::AppState;
use axum::Router;
use catalogue::version;
use futures::FutureExt;
use futures::future::{RemoteHandle, join3};
use raft_node::front::FrontClient;
use raft_node::platform::tls::Tls;
use raft_node::platform::{Clock, Entropy};
use raft_node::watch;

use self::admin::FrontAdmin;
use self::backend::FrontBackend;
use self::cores::Cores;
use self::ended_sessions::EndedSessions;
use self::forward::Forwarder;
use self::views::Views;
use crate::background_task::BackgroundTask;
use crate::config::Config;
use crate::node_config::{Instruments, node_config};
use crate::providers::Providers;
use crate::public_api::{self, front_context};
use crate::routes::Routes;
use crate::run::RunError;
use crate::shared_settings::{digests, key_fingerprint};
use crate::{incident_reports, visit_reports};

/// What a front uses of its machine.
pub struct FrontPlatform {
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
}

/// A running front. Dropping it stops it.
pub struct Front {
    config: Config,
    state: AppState,
    #[cfg_attr(madsim, expect(dead_code, reason = "only a front with real sockets is drained"))]
    backend: Arc<FrontBackend>,
    _tasks: RemoteHandle<((), (), ())>,
    _visit_reports: BackgroundTask,
    _incident_reports: BackgroundTask,
}

impl Front {
    /// Starts a front for a test, which sends requests to [`Self::router`] instead of a socket.
    pub fn start_with(
        config: Config,
        platform: FrontPlatform,
        providers: Providers,
        instruments: Instruments,
    ) -> Result<Self, RunError> {
        Self::start(config, platform, providers, instruments, None)
    }

    fn start(
        config: Config,
        FrontPlatform { clock, entropy }: FrontPlatform,
        providers: Providers,
        instruments: Instruments,
        peer_tls: Option<Arc<Tls>>,
    ) -> Result<Self, RunError> {
        config.validate()?;
        for setting in config.ignored_by_front() {
            tracing::warn!(setting, "a front ignores this setting");
        }
        let (options, _) = node_config(&config, Vec::new(), version::NEWEST, peer_tls.clone(), instruments);
        let client = FrontClient::new(options, clock.clone(), &*entropy);
        let views = Arc::new(Views::new(clock.clone()));
        let (fingerprint, peers) = (key_fingerprint(&config)?, config.peer_map().into_keys());
        let cores = Arc::new(Cores::new(
            client.clone(),
            clock.clone(),
            views.clone(),
            fingerprint,
            digests(&config)?,
            peers,
        ));
        let updates = view_updates::run(client.clone(), cores.clone(), views.clone(), entropy.next_u64());
        let (ended, affinity) = (Arc::new(EndedSessions::default()), entropy.next_u64());
        let endings = Arc::clone(&ended).follow(client.clone(), cores.clone(), clock, affinity);
        let (tasks, handle) = join3(cores.clone().run(), updates, endings).remote_handle();
        tokio::spawn(tasks);

        let forwarder = Arc::new(Forwarder::new(client.clone(), cores.clone(), ended));
        let backend = Arc::new(FrontBackend {
            client,
            cores,
            views,
            entropy,
            peer_tls,
            draining: watch::channel(false).0,
        });
        let state = AppState::of_front(front_context(&config, backend.clone(), &providers)?, forwarder.clone());
        let (checked, alarms) = (backend.clone(), state.alarms.clone());
        alarms.add_check(move || admin::alarm_checks(&checked));
        let (measured, role) = (backend.clone(), config.role);
        state.metrics.add(move |registry| {
            crate::metrics::problem_metrics(&alarms.found(), registry);
            crate::metrics::role(role, registry);
            admin::metrics(&measured, &forwarder, registry);
        });
        let reporter = backend.clone();
        let ask = move |query| {
            let backend = reporter.clone();
            async move {
                let nodes = backend.cores.in_order(affinity);
                let node = *nodes.first().ok_or("no core node is usable")?;
                let asked = backend.client.query(node, query, incident_reports::INTERVAL);
                asked.await.map_err(|error| error.to_string())
            }
        };
        Ok(Self {
            _incident_reports: incident_reports::spawn_with(base::SaleContext::clone(&state), ask),
            _visit_reports: visit_reports::spawn(base::SaleContext::clone(&state)),
            config,
            state,
            backend,
            _tasks: handle,
        })
    }

    /// As [`crate::Server::router`].
    pub fn router(&self) -> Router {
        self.routes().into_router()
    }

    fn routes(&self) -> Routes {
        let router = public_api::router(&self.state, &self.config);
        Routes::public(&self.state, router, None)
    }

    /// As [`crate::Server::admin_router`].
    pub fn admin_router(&self) -> Router {
        let (config, context) = (self.config.clone(), base::SaleContext::clone(&self.state));
        admin::router(FrontAdmin { config, context }, self.state.clone())
    }
}

/// Runs a front on this machine until `stop` resolves. It then reports that it is not ready, and finishes pending
/// requests.
#[cfg(not(madsim))]
pub fn serve_front(
    config: Config,
    providers: Providers,
    stop: futures::future::BoxFuture<'static, ()>,
    report: Box<dyn Fn(crate::ServerState) + Send + Sync>,
) -> futures::future::BoxFuture<'static, Result<(), RunError>> {
    use raft_node::platform::Platform;

    use crate::ServerState;
    use crate::listeners::Listeners;
    use crate::os_setup::OsSetup;

    Box::pin(async move {
        let (clock, entropy) = (Platform::os_clock(), Platform::os_entropy());
        let setup = OsSetup::begin(&config, &*entropy)?;
        let (platform, instruments) = (FrontPlatform { clock, entropy }, Instruments::default());
        let front = Front::start(config, platform, providers, instruments, setup.peer_tls())?;
        let tls = setup.finish(&front.state);
        let (public, admin) = (front.routes(), front.admin_router());
        let listeners = Listeners::open(&front.config, &front.state, tls.as_ref(), public, admin).await?;
        tracing::info!(http = %front.config.http, admin = %front.config.admin, "serving as a front");
        report(ServerState::Serving);
        stop.await;
        report(ServerState::Stopping);
        front.backend.draining.publish(true);
        Listeners::notice_by_proxies(&front.config).await;
        listeners.close().await;
        visit_reports::send_last(&front.state).await;
        Ok(())
    })
}
