//! A node of a restored shop that has not been resumed (ADR 0010): the wait of its jobs, and the operator's order to
//! resume.
//!
//! `usher backup reconcile --apply` runs before the first start, and must not change the restored state, which is equal
//! on all nodes. It leaves [`RECONCILED_FILE`] in one data directory, and that node resumes the shop.
//! `api/src/closed.rs` refuses requests meanwhile.

use std::io::ErrorKind;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use after_sale::restore::{Resume, resume};
use base::Context;
use catalogue::backend::{SYSTEM, SaleBackend, read_catalogue};
use catalogue::{Actor, AuditEntry};
use cluster::SYSTEM_GROUP;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};
use tokio::time::{Instant, sleep};

use crate::background_task::BackgroundTask;
use crate::config::Config;
use crate::version::Raise;

/// A file in the data directory: the id of the cluster that is to be resumed, and `force` in a second line if it was
/// given.
pub const RECONCILED_FILE: &str = "reconciled";

pub(crate) const WARNING: &str = "the shop was restored and is closed: only its doors work. Resume it in the back office, or with \
     `usher backup reconcile --admin HOST:PORT --apply`, unless it is a copy for a test";

const LOOK_PAUSE: Duration = Duration::from_millis(100);
const RETRY_PAUSE_MAX: Duration = Duration::from_secs(10);
const WARNING_INTERVAL: Duration = Duration::from_mins(10);
/// A node that needs longer to resume becomes ready, so that the doors work.
const UNREADY_MAX: Duration = Duration::from_secs(30);

/// Whether jobs may act on the outside world. A replica that is still empty cannot tell.
pub fn is_open(backend: &dyn SaleBackend) -> bool {
    read_catalogue(backend, |it| it.router().is_some() && !it.is_closed())
}

/// Only a restore closes a shop, so it stays open afterwards.
pub(crate) async fn opened(backend: Arc<dyn SaleBackend>) {
    while !is_open(&*backend) {
        sleep(LOOK_PAUSE).await;
    }
}

/// The same job, which begins only in an open shop.
pub(crate) fn once_open(backend: Arc<dyn SaleBackend>, job: Arc<dyn LeaderTask>) -> Arc<dyn LeaderTask> {
    Arc::new(OnceOpen { backend, job })
}

struct OnceOpen {
    backend: Arc<dyn SaleBackend>,
    job: Arc<dyn LeaderTask>,
}

impl LeaderTask for OnceOpen {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (backend, job) = (self.backend.clone(), self.job.clone());
        Box::pin(async move {
            opened(backend).await;
            job.run(lead).await;
        })
    }
}

/// The order in this node's [`RECONCILED_FILE`].
pub struct ResumeOrder {
    path: PathBuf,
    force: bool,
    read_at: Instant,
    is_done: AtomicBool,
}

impl ResumeOrder {
    /// `None` if there is none for this cluster.
    pub(crate) fn read(config: &Config) -> Option<Arc<Self>> {
        if config.origin_cluster_id() == config.cluster_id {
            return None;
        }
        let path = config.data_dir.join(RECONCILED_FILE);
        let text = match std::fs::read_to_string(&path) {
            Ok(text) => text,
            Err(error) if error.kind() == ErrorKind::NotFound => return None,
            Err(error) => {
                tracing::error!(%error, path = %path.display(), "the order to resume the shop cannot be read");
                return None;
            }
        };
        let mut lines = text.lines();
        (lines.next()? == config.cluster_id.to_string()).then(|| {
            Arc::new(Self {
                path,
                force: lines.next() == Some("force"),
                read_at: Instant::now(),
                is_done: AtomicBool::new(false),
            })
        })
    }

    /// Whether the node is not ready yet because of it.
    pub(crate) fn is_awaited(&self) -> bool {
        !self.is_done.load(Ordering::Relaxed) && self.read_at.elapsed() < UNREADY_MAX
    }

    /// Returns when the shop is open, or the order was refused. A refused order is not kept: a copy would open as soon
    /// as the real shop fails to answer.
    async fn carry_out(&self, context: &Context) {
        let options = Resume {
            force: self.force,
            accepts_unread: true,
            seen: None,
        };
        let by = AuditEntry {
            id: context.random_id(),
            actor: Actor::CommandLine,
            request: String::new(),
            action: String::new(),
            about: String::new(),
        };
        let mut pause = LOOK_PAUSE;
        while !is_open(&*context.backend) {
            match Box::pin(resume(context, by.clone(), options)).await {
                Ok(resumed) => {
                    match resumed.refusal {
                        Some(refusal) => tracing::error!(%refusal, "the shop was not resumed"),
                        None => opened(context.backend.clone()).await,
                    }
                    break;
                }
                Err(problem) => tracing::warn!(?problem, "the shop is resumed later"),
            }
            sleep(pause).await;
            pause = (pause * 2).min(RETRY_PAUSE_MAX);
        }
        if let Err(error) = std::fs::remove_file(&self.path) {
            tracing::error!(%error, path = %self.path.display(), "the order to resume the shop cannot be deleted");
        }
        self.is_done.store(true, Ordering::Relaxed);
    }
}

/// Carries out the order, and warns while the shop stays closed. `None` if the cluster was not restored.
pub(crate) fn spawn(
    config: &Config,
    order: Option<Arc<ResumeOrder>>,
    context: &Context,
    raise: &Arc<Raise>,
) -> Option<BackgroundTask> {
    if config.origin_cluster_id() == config.cluster_id {
        return None;
    }
    let (context, raise) = (context.clone(), raise.clone());
    Some(BackgroundTask::spawn(async move {
        // The replica is empty until it has loaded or received the restored state, and a later entry may have opened
        // the shop.
        raise.wait_for(SYSTEM_GROUP).await;
        let (backend, deadline) = (&context.backend, context.config.limits.deadline);
        while backend.catch_up(SYSTEM, deadline).await.is_err() {
            sleep(LOOK_PAUSE).await;
        }
        if let Some(order) = order {
            order.carry_out(&context).await;
        }
        while !is_open(&*context.backend) {
            tracing::warn!("{WARNING}");
            sleep(WARNING_INTERVAL).await;
        }
    }))
}
