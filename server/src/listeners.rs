//! The listeners for buyers and for operators, with their threads and certificates.

use std::sync::Arc;
use std::time::Duration;

use api::AppState;
use axum::{Extension, Router};
use raft_node::platform::tls::Expiry;
use raft_node::watch;
use tokio::task::{JoinHandle, JoinSet};

use crate::acme::Acme;
use crate::admin::token::OperatorToken;
use crate::checks::probes::NodeProbes;
use crate::config::{Config, ListenerLimits};
use crate::http_server::{AdminTls, CertificateFiles, HttpServer, HttpThreads, Kind, PublicTls, bind};
use crate::metrics;
use crate::process_limits::open_files_max;
use crate::routes::Routes;
use crate::run::RunError;
use crate::tls::{NodeTls, reload_changed};

/// How long a stopping node serves requests of proxies after it has reported that it is not ready. They find that out
/// with their next health check, and requests that they send here until then would fail.
const PROXIES_NOTICE: Duration = Duration::from_secs(5);

pub(crate) struct Listeners {
    pub(crate) threads: HttpThreads,
    listeners: [JoinHandle<()>; 2],
    stopping: watch::Sender<bool>,
    acme: Option<Acme>,
    _reloading: JoinSet<()>,
}

impl Listeners {
    pub(crate) async fn open(
        config: &Config,
        state: &AppState,
        tls: Option<&NodeTls>,
        mut public_routes: Routes,
        mut admin_router: Router,
    ) -> Result<Self, RunError> {
        let own = tls.map(|tls| tls.admin.clone());
        let cluster = config.cluster_id.as_u128();
        let admin_tls = own.clone().map(|tls| AdminTls { tls, cluster });
        let https = config.https.clone().map(CertificateFiles::load).transpose()?;
        let https = https.map(Arc::new);
        let threads = HttpThreads::start(&state.office_threads).map_err(RunError::Threads)?;
        // Bound first, so that nothing is ordered for a node that cannot listen.
        let public = bind(config.http).await?;
        let admin = bind(config.admin).await?;
        if config.guards_locally(config.admin) {
            let token = OperatorToken::issue(&config.data_dir, config.admin, state.random_id());
            admin_router = admin_router.layer(Extension(token));
        }
        let acme = start_acme(config, state, &threads).await?;
        public_routes.guard = acme.as_ref().map(Acme::host_guard);
        let from_files = https.clone().map(|files| Arc::new(PublicTls::new(files)));
        let kind = Kind::Public {
            tls: from_files.or_else(|| acme.as_ref().map(Acme::tls)),
            connections_max: connections_max(&config.listener),
        };
        let public = HttpServer::new(public, kind);
        let admin = HttpServer::new(admin, Kind::Admin(admin_tls));
        let mut reloading = JoinSet::new();
        if let Some(tls) = own.clone() {
            reloading.spawn(reload_changed(move || tls.reload()));
        }
        if let Some(tls) = https.clone() {
            reloading.spawn(reload_changed(move || tls.reload()));
        }
        let passes = config.apple_wallet.as_ref();
        let passes = passes.zip(state.config.wallets.apple.as_ref());
        let passes = passes.map(|(settings, certificate)| Expiry {
            path: settings.certificate.clone(),
            at_s: certificate.expires_at_s(),
        });
        let of_pages = https.clone();
        let files = move || -> Vec<Expiry> {
            let own = own.iter().flat_map(|tls| tls.expiry());
            let all = own.chain(https.iter().filter_map(|tls| tls.expiry()));
            all.chain(passes.clone()).collect()
        };
        let statuses = acme.as_ref().map(Acme::statuses);
        let ordered = move || statuses.as_ref().map_or_else(Vec::new, |read| read());
        crate::checks::certificates::add(&state.alarms, files.clone(), ordered.clone());
        let of_hosts = ordered.clone();
        let probes = NodeProbes {
            config: config.clone(),
            certificate_ends_s: Box::new(move || {
                let files = of_pages.iter().filter_map(|tls| tls.expiry());
                let hosts = of_hosts().into_iter().filter_map(|host| host.validity);
                let ends = files.map(|it| it.at_s).chain(hosts.map(|it| it.until_s));
                ends.collect()
            }),
        };
        state.probes.get_or_init(|| Arc::new(probes));
        state.metrics.add(move |registry| {
            // A host without a certificate has the time 0, which raises the same alert.
            let ordered = ordered().into_iter().map(|host| Expiry {
                path: host.file,
                at_s: host.validity.map_or(0, |it| it.until_s),
            });
            let all = files().into_iter().chain(ordered);
            metrics::certificates(&all.collect::<Vec<_>>(), registry);
        });
        let (stopping, stopped) = watch::channel(false);
        let listeners = [
            threads.spawn(public.run(public_routes, state.clone(), stopped.clone())),
            tokio::spawn(admin.run(admin_router.into(), state.clone(), stopped)),
        ];
        Ok(Self {
            threads,
            listeners,
            stopping,
            acme,
            _reloading: reloading,
        })
    }

    /// Resolves when the trusted proxies have noticed that the node, which is not ready from now on, is stopping.
    pub(crate) fn notice_by_proxies(config: &Config) -> impl Future<Output = ()> + use<> {
        let has_proxies = config.trusted_proxies.iter().flatten().count() > 0;
        tokio::time::sleep(if has_proxies { PROXIES_NOTICE } else { Duration::ZERO })
    }

    /// Finishes the pending requests. Returns the threads, whose tasks end when they are dropped.
    pub(crate) async fn close(self) -> HttpThreads {
        self.stopping.publish(true);
        for listener in self.listeners {
            if let Err(error) = listener.await {
                tracing::error!(%error, "a listener failed");
            }
        }
        if let Some(acme) = self.acme {
            acme.stop().await;
        }
        self.threads
    }
}

/// Warns if the process may open too few files.
fn connections_max(limits: &ListenerLimits) -> usize {
    let open_files_max = open_files_max();
    if let Some(shortage) = limits.shortage(open_files_max) {
        tracing::warn!("{shortage}");
    }
    limits.connections_served(open_files_max)
}

/// Starts it on the threads for public requests, so that consensus waits neither for its listener nor for its files.
async fn start_acme(config: &Config, state: &AppState, threads: &HttpThreads) -> Result<Option<Acme>, RunError> {
    let Some(settings) = config.acme.clone() else {
        return Ok(None);
    };
    let origins = config.shop_origins();
    let opened = Box::pin(crate::closed_shop::opened(state.backend.clone()));
    let started = threads.spawn(async move {
        let started = Acme::start(&settings, &origins).await;
        started.map(|mut acme| {
            acme.order_for_houses_after(opened);
            acme
        })
    });
    let started = started.await;
    let started = started.map_err(|error| RunError::Failed(error.to_string()))?;
    Ok(Some(started?))
}
