//! Reconciles a restored cluster with its payment provider while this node leads the system group ([`services::restore`]).

use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};
use services::Context;

use crate::config::Config;
use crate::machines::Replicas;
use crate::origin_cluster;

/// The first pause after a failure. Each further one is twice as long.
const PAUSE_MIN: Duration = Duration::from_millis(200);
const PAUSE_MAX: Duration = Duration::from_secs(30);

pub struct ReconciliationTask {
    pub context: Context,
    pub replicas: Arc<Replicas>,
    pub config: Config,
}

impl LeaderTask for ReconciliationTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let context = self.context.clone();
        let (replicas, config) = (self.replicas.clone(), self.config.clone());
        Box::pin(async move {
            if lead.group != cluster::SYSTEM_GROUP
                || config.origin_cluster_id() == config.cluster_id
            {
                return;
            }
            // With the keys of another cluster, no payment would be recognized.
            let checked =
                origin_cluster::wait_and_check(&lead.client, &replicas.catalogue, &config);
            if checked.await.is_err() {
                return;
            }
            let mut pause = PAUSE_MIN;
            // It also becomes due when the cluster version is raised.
            loop {
                if context.backend.awaits_reconciliation()
                    && let Err(problem) = services::restore::reconcile(&context).await
                {
                    tracing::warn!(
                        ?problem,
                        "refunds wait until the restored state is reconciled with the provider; see `usher backup skip-reconciliation --help`"
                    );
                }
                tokio::time::sleep(pause).await;
                pause = (pause * 2).min(PAUSE_MAX);
            }
        })
    }
}
