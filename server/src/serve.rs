//! A node's listeners, from the first request to the last: serves HTTP until the node is asked to stop or
//! fails, then stops in good order.

use std::pin::pin;
use std::time::Duration;

use axum::Router;
use futures::future::{BoxFuture, join};
use tokio::time::{Instant, timeout};

use super::listeners::Listeners;
use super::origin_cluster;
use super::routes::Routes;
use super::run::{RunError, Server};

/// How long a stop waits for the emails that are being sent, and for their records in the log.
const MAILS_RECORDED_WITHIN: Duration = Duration::from_secs(2);

/// Reported to the service manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerState {
    /// Both listeners accept requests.
    Serving,
    /// The node transfers its leaderships and finishes pending requests.
    Stopping,
}

/// Work at a stop in good order, after the last request and while the replicas still run. Its argument is the time at
/// which the stop began.
pub type LastStep = Box<dyn FnOnce(Instant) -> BoxFuture<'static, Result<(), RunError>> + Send>;

impl Server {
    /// Serves HTTP until `stop` resolves, then reports to load balancers that it is not ready, transfers its
    /// leaderships, finishes pending requests and stops.
    ///
    /// # Errors
    /// [`RunError::Stuck`] means that the node was not stopped: the process must exit at once.
    pub async fn serve(self, stop: impl Future<Output = ()> + Send + 'static) -> Result<(), RunError> {
        self.serve_and_report(stop, |_| (), None).await
    }

    /// Like [`Self::serve`], and calls `report` on every change of the state. If `last_step` fails, the node
    /// stops as usual, and returns that error.
    pub async fn serve_and_report(
        self,
        stop: impl Future<Output = ()> + Send + 'static,
        report: impl Fn(ServerState) + Send + Sync + 'static,
        last_step: Option<LastStep>,
    ) -> Result<(), RunError> {
        let routes = self.routes();
        self.serve_until(routes, Box::pin(stop), Box::new(report), last_step)
            .await
    }

    /// Like [`Self::serve`], but the public listener answers with `router`, which adds to [`Self::router`].
    pub async fn serve_router(
        self,
        router: Router,
        stop: impl Future<Output = ()> + Send + 'static,
    ) -> Result<(), RunError> {
        self.serve_until(router.into(), Box::pin(stop), Box::new(|_| ()), None)
            .await
    }

    /// Boxed, like the other entrances of the node, so that callers do not compile their implementation again.
    fn serve_until(
        self,
        routes: Routes,
        stop: BoxFuture<'static, ()>,
        report: Box<dyn Fn(ServerState) + Send + Sync>,
        last_step: Option<LastStep>,
    ) -> BoxFuture<'static, Result<(), RunError>> {
        Box::pin(async move {
            let (public, admin) = (routes.clone(), self.admin_router());
            let listeners = Listeners::open(&self.config, &self.state, self.tls.as_ref(), public, admin);
            let listeners = listeners.await?;
            self.forwarded.serve(routes, listeners.threads.spawner());
            tracing::info!(
                node = self.config.node_id,
                http = %self.config.http,
                peer = %self.config.peer,
                admin = %self.config.admin,
                "serving"
            );
            report(ServerState::Serving);
            let mut failure = tokio::select! {
                biased;
                error = self.unregistered() => Some(error),
                reason = self.keeper.failed() => Some(RunError::Failed(reason)),
                failure = self.node.failed() => if failure.stuck {
                    // A stop in good order would wait for what makes no progress.
                    return Err(RunError::Stuck(failure.reason));
                } else if failure.refuses_data {
                    Some(RunError::Damaged(failure.reason))
                } else {
                    Some(RunError::Failed(failure.reason))
                },
                mismatch = self.origin_mismatch() => Some(RunError::Failed(mismatch.to_string())),
                () = self.checks.secret_refused.notified() => Some(super::secret_fingerprint::refusal().into()),
                () = stop => None,
            };
            let stopping_since = Instant::now();
            // Otherwise the service manager would wait for the end of a process that starts again.
            if !matches!(failure, Some(RunError::NewId(_) | RunError::Damaged(_))) {
                report(ServerState::Stopping);
            }
            self.backend.drain();
            let noticed = Listeners::notice_by_proxies(&self.config);
            // It outlives its time limit, because dropping it would let further emails start.
            let mut mails = pin!(self.mail_gate.stop());
            if failure.is_none() && timeout(MAILS_RECORDED_WITHIN, &mut mails).await.is_err() {
                tracing::warn!("emails are still being sent; the next leader can repeat them");
            }
            // Before the listeners close: requests that arrive meanwhile are forwarded to the new leaders.
            self.node.transfer_all_leaderships().await;
            if failure.is_none() {
                noticed.await;
            }
            let (_threads, ()) = join(listeners.close(), self.forwarded.close()).await;
            super::visit_reports::send_last(&self.state).await;
            if failure.is_none()
                && let Some(last_step) = last_step
            {
                failure = last_step(stopping_since).await.err();
            }
            self.node.shutdown().await;
            if let Some(read_model) = &self.read_model {
                read_model.stop().await;
            }
            failure.map_or(Ok(()), Err)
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
