//! Probes of the payment provider and the mail server (ADR 0107).
//!
//! A call without an answer may only be slow, so it leads to a probe: a new connection without a request. The result is
//! part of the node's health, by which its leaderships move to a node that reaches the service.

use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt;
use futures::future::{BoxFuture, select_ok};
use mail::{MailAnswer, MailTransport, Message, Obstacle, Refusal};
use payments::{Accounts, CallProgress};
use raft_node::Node;
use raft_node::health::Service;
use tokio::time::{Instant, sleep, timeout};

use crate::background_task::BackgroundTask;

/// Time between probes while this node does not reach the service.
const RETRY_INTERVAL: Duration = Duration::from_secs(2);
/// Limit of a probe for which no call waits.
const PATIENT_TIMEOUT: Duration = Duration::from_secs(4);

type Probe<'a> = BoxFuture<'a, Result<(), String>>;

struct Watch {
    node: Arc<Node>,
    service: Service,
    progress: CallProgress,
    /// Limit of a probe while calls wait. It begins after about a third of this time without an answer.
    timeout: Duration,
    /// Time without calls after which a probe is made, so that a fault is known before the next sale.
    idle_interval: Duration,
    /// The accounts whose refusal makes a probe due at once, even while other calls are answered.
    accounts: Option<Accounts>,
}

pub(crate) fn payments(node: Arc<Node>, accounts: Accounts, progress: CallProgress) -> BackgroundTask {
    let watch = Watch {
        node,
        service: Service::Payments,
        progress,
        timeout: Duration::from_secs(1),
        idle_interval: Duration::from_secs(20),
        accounts: Some(accounts.clone()),
    };
    BackgroundTask::spawn(async move { watch.run(|| accounts.probe().boxed()).await })
}

/// Also returns the transport through which mails have to be sent.
pub(crate) fn mail(node: Arc<Node>, transport: Arc<dyn MailTransport>) -> (Arc<dyn MailTransport>, BackgroundTask) {
    let progress = CallProgress::default();
    let watched = WatchedMail {
        transport: transport.clone(),
        progress: progress.clone(),
    };
    let watch = Watch {
        node,
        service: Service::Mail,
        progress,
        timeout: PATIENT_TIMEOUT,
        idle_interval: Duration::from_secs(300),
        accounts: None,
    };
    (
        Arc::new(watched),
        BackgroundTask::spawn(async move { watch.run(|| transport.probe()).await }),
    )
}

impl Watch {
    async fn run<'a>(&self, probe: impl Fn() -> Probe<'a> + Sync) {
        let (health, service) = (self.node.health(), self.service);
        loop {
            let limit = if health.reaches(service) {
                self.until_doubt().await
            } else {
                sleep(RETRY_INTERVAL).await;
                PATIENT_TIMEOUT
            };
            let answers = self.progress.answers();
            // One lost packet delays a connection by a second.
            let second = sleep(limit / 3).then(|()| probe()).boxed();
            let failure = match timeout(limit, select_ok([probe(), second])).await {
                Ok(result) => result.err(),
                Err(_) => Some(format!("no connection within {} s", limit.as_secs())),
            };
            let failure = failure.filter(|_| self.progress.answers() == answers);
            match (&failure, health.reaches(service)) {
                (Some(reason), true) => tracing::warn!(
                    reason,
                    "this node cannot reach {service}; a node that can takes over its work"
                ),
                (None, false) => tracing::info!("this node reaches {service} again"),
                _ => {}
            }
            health.set_reaches(service, failure.is_none());
            if failure.is_none() {
                self.progress.record_answer();
            }
        }
    }

    /// Waits until a probe is due, and returns its limit.
    async fn until_doubt(&self) -> Duration {
        let health = self.node.health();
        let (mut heard, mut was_missed) = (Instant::now(), health.is_missed_by_peer(self.service));
        loop {
            let (answers, was_waiting) = (self.progress.answers(), self.progress.is_waiting());
            sleep(self.timeout / 4).await;
            if self.accounts.as_ref().is_some_and(Accounts::has_refused) {
                return self.timeout;
            }
            let is_missed = health.is_missed_by_peer(self.service);
            if self.progress.answers() != answers {
                heard = Instant::now();
            } else if was_waiting || (is_missed && !was_missed) {
                return self.timeout;
            } else if heard.elapsed() >= self.idle_interval {
                return PATIENT_TIMEOUT;
            }
            was_missed = is_missed;
        }
    }
}

struct WatchedMail {
    transport: Arc<dyn MailTransport>,
    progress: CallProgress,
}

impl WatchedMail {
    fn watch<'a>(&'a self, sending: BoxFuture<'a, MailAnswer>) -> BoxFuture<'a, MailAnswer> {
        Box::pin(async move {
            self.progress.begin();
            let answer = sending.await;
            if !matches!(
                answer,
                MailAnswer::Later {
                    obstacle: Obstacle::Connection,
                    ..
                } | MailAnswer::Refused {
                    obstacle: Obstacle::Connection,
                    ..
                }
            ) {
                self.progress.record_answer();
            }
            answer
        })
    }
}

impl MailTransport for WatchedMail {
    fn send<'a>(&'a self, id: &'a str, message: &'a Message) -> BoxFuture<'a, MailAnswer> {
        self.watch(self.transport.send(id, message))
    }

    fn send_first<'a>(&'a self, id: &'a str, message: &'a Message) -> BoxFuture<'a, MailAnswer> {
        self.watch(self.transport.send_first(id, message))
    }

    fn probe(&self) -> Probe<'_> {
        self.transport.probe()
    }

    fn try_login(&self) -> BoxFuture<'_, Option<Result<(), Refusal>>> {
        self.transport.try_login()
    }
}
