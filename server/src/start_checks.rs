//! The results of the checks of a node's secret and clock. Readiness and jobs wait for them after a start.
//!
//! The checks need files, so a node that is started with [`crate::run_with`] has none.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use catalogue::backend::Missing;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};

const LOOK_PAUSE: Duration = Duration::from_millis(20);

#[derive(Default)]
pub(crate) struct StartChecks {
    /// The secret has not been compared with the cluster's state yet.
    pub(crate) awaits_secret: AtomicBool,
    /// The groups' clocks have not been compared with this machine's yet.
    pub(crate) awaits_clock: AtomicBool,
    /// Notified if the cluster's state belongs to another secret.
    #[cfg(not(madsim))]
    pub(crate) secret_refused: tokio::sync::Notify,
    /// See [`catalogue::backend::Backend::is_clock_doubtful`].
    pub(crate) is_clock_doubtful: Option<Box<dyn Fn() -> bool + Send + Sync>>,
}

impl StartChecks {
    /// The check that keeps the node from being ready.
    pub(crate) fn missing(&self) -> Option<Missing> {
        let checks = [("secret", &self.awaits_secret), ("clock", &self.awaits_clock)];
        let (what, _) = checks.into_iter().find(|(_, it)| it.load(Ordering::Relaxed))?;
        let detail = format!("this node's {what} is being compared with its data");
        Some(Missing { what, detail })
    }

    pub(crate) async fn passed(&self) {
        while self.missing().is_some() {
            tokio::time::sleep(LOOK_PAUSE).await;
        }
    }

    /// The same job, which begins only after the checks.
    pub(crate) fn before(self: &Arc<Self>, job: Arc<dyn LeaderTask>) -> Arc<dyn LeaderTask> {
        let checks = self.clone();
        Arc::new(AfterChecks { checks, job })
    }
}

struct AfterChecks {
    checks: Arc<StartChecks>,
    job: Arc<dyn LeaderTask>,
}

impl LeaderTask for AfterChecks {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (checks, job) = (self.checks.clone(), self.job.clone());
        Box::pin(async move {
            checks.passed().await;
            job.run(lead).await;
        })
    }
}
