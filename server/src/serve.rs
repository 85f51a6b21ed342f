//! A node's listeners, from the first request to the last: serves HTTP until the node is asked to stop or
//! fails, then stops in good order.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use raft_node::platform::tls::Expiry;
use raft_node::watch;
use tokio::task::JoinSet;

use super::config::ListenerLimits;
use super::http_server::{
    AdminTls, HttpServer, HttpThreads, Kind, PublicTls, public_connections_max,
};
use super::run::{RunError, Server};
use super::tls::reload_changed;
use super::{metrics, origin_cluster};

/// How long a stopping node serves requests of proxies after it has reported that it is not ready. They find that out with their
/// next health check, and requests that they send here until then would fail.
const PROXIES_NOTICE: Duration = Duration::from_secs(5);

/// Reported to the service manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerState {
    /// Both listeners accept requests.
    Serving,
    /// The node transfers its leaderships and finishes pending requests.
    Stopping,
}

impl Server {
    /// Serves HTTP until `stop` resolves, then reports to load balancers that it is not ready, transfers its
    /// leaderships, finishes pending requests and stops.
    ///
    /// # Errors
    /// [`RunError::Stuck`] means that the node was not stopped: the process must exit at once.
    pub async fn serve(
        self,
        stop: impl Future<Output = ()> + Send + 'static,
    ) -> Result<(), RunError> {
        self.serve_and_report(stop, |_| ()).await
    }

    /// Like [`Self::serve`], and calls `report` on every change of the state.
    pub async fn serve_and_report(
        self,
        stop: impl Future<Output = ()> + Send + 'static,
        report: impl Fn(ServerState) + Send + Sync + 'static,
    ) -> Result<(), RunError> {
        self.serve_until(Box::pin(stop), Box::new(report)).await
    }

    /// Boxed, like the other entrances of the node, so that callers do not compile their implementation again.
    fn serve_until(
        self,
        stop: BoxFuture<'static, ()>,
        report: Box<dyn Fn(ServerState) + Send + Sync>,
    ) -> BoxFuture<'static, Result<(), RunError>> {
        Box::pin(async move {
            let admin_tls = self.tls.as_ref().map(|tls| AdminTls {
                tls: tls.admin.clone(),
                cluster: self.config.cluster_id.as_u128(),
            });
            let https = self.config.https.clone().map(PublicTls::load).transpose()?;
            let https = https.map(Arc::new);
            let public = Kind::Public {
                tls: https.clone(),
                connections_max: connections_max(&self.config.listener),
            };
            let public = bind(self.config.http, public).await?;
            let admin = bind(self.config.admin, Kind::Admin(admin_tls)).await?;
            let own = self.tls.as_ref().map(|tls| tls.admin.clone());
            let shop = https.clone();
            let passes = self.config.apple_wallet.as_ref();
            let passes = passes.zip(self.state.config.wallets.apple.as_ref());
            let passes = passes.map(|(settings, certificate)| Expiry {
                path: settings.certificate.clone(),
                at_s: certificate.expires_at_s(),
            });
            self.state.metrics.add(move |registry| {
                let own = own.iter().flat_map(|tls| tls.expiry());
                let all = own.chain(shop.iter().filter_map(|tls| tls.expiry()));
                let all = all.chain(passes.clone());
                metrics::certificates(&all.collect::<Vec<_>>(), registry);
            });
            let threads = HttpThreads::start().map_err(RunError::Threads)?;
            let mut reloading = JoinSet::new();
            if let Some(tls) = &self.tls {
                let tls = tls.admin.clone();
                reloading.spawn(reload_changed(move || tls.reload()));
            }
            if let Some(tls) = https {
                reloading.spawn(reload_changed(move || tls.reload()));
            }
            let (stopping, stopped) = watch::channel(false);
            let api = self.state.clone();
            let public = threads.spawn(public.run(self.router(), api.clone(), stopped.clone()));
            let admin = tokio::spawn(admin.run(self.admin_router(), api, stopped));
            tracing::info!(
                node = self.config.node_id,
                http = %self.config.http,
                peer = %self.config.peer,
                admin = %self.config.admin,
                "serving"
            );
            report(ServerState::Serving);
            let failure = tokio::select! {
                biased;
                reason = self.registration.rejected() => Some(reason),
                failure = self.node.failed() => match failure.stuck {
                    // A stop in good order would wait for what makes no progress.
                    true => return Err(RunError::Stuck(failure.reason)),
                    false => Some(failure.reason),
                },
                mismatch = self.origin_mismatch() => Some(mismatch.to_string()),
                () = stop => None,
            };
            report(ServerState::Stopping);
            self.backend.drain();
            let noticed = tokio::time::sleep(PROXIES_NOTICE);
            // Before the listeners close: requests that arrive meanwhile are forwarded to the new leaders.
            self.node.transfer_all_leaderships().await;
            let proxies = self.config.trusted_proxies.iter().flatten();
            if failure.is_none() && proxies.count() > 0 {
                noticed.await;
            }
            stopping.publish(true);
            for listener in [public, admin] {
                if let Err(error) = listener.await {
                    tracing::error!(%error, "a listener failed");
                }
            }
            drop(reloading);
            self.node.shutdown().await;
            if let Some(read_model) = &self.read_model {
                read_model.stop().await;
            }
            match failure {
                Some(reason) => Err(RunError::Failed(reason)),
                None => Ok(()),
            }
        })
    }

    /// Returns only if this node derives its keys from the wrong cluster id.
    async fn origin_mismatch(&self) -> origin_cluster::OriginMismatch {
        let (client, catalogue) = (self.node.client(), &self.replicas.catalogue);
        match origin_cluster::wait_and_check(&client, catalogue, &self.config).await {
            Ok(()) => std::future::pending().await,
            Err(mismatch) => mismatch,
        }
    }
}

/// Warns if the operator has asked for more connections than the process may open.
fn connections_max(limits: &ListenerLimits) -> usize {
    let configured = limits.connections_max;
    let served = public_connections_max(configured);
    if served < configured && configured != ListenerLimits::default().connections_max {
        let what = "the limit of open files (ulimit -n) is too low for listener.connections_max";
        tracing::warn!(configured, served, "{what}");
    }
    served
}

async fn bind(addr: SocketAddr, kind: Kind) -> Result<HttpServer, RunError> {
    HttpServer::bind(addr, kind)
        .await
        .map_err(|source| RunError::Listen { addr, source })
}
