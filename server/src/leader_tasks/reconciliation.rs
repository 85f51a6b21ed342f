//! Reconciles repaired shards with the others, and them or a restored cluster with the payment provider, while this
//! node leads the system group ([`services::restore`]).

use std::sync::Arc;
use std::time::Duration;

use after_sale::restore::{BankRecords, RepairWait, ReportWait};
use back_office::bank_statements::Comparison;
use base::Context;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};

use crate::config::Config;
use crate::machines::Replicas;
use crate::origin_cluster;
use crate::repair_wait::WaitRecorder;

/// The first pause after a failure. Each further one is twice as long.
const PAUSE_MIN: Duration = Duration::from_millis(200);
const PAUSE_MAX: Duration = Duration::from_secs(30);
const REPAIR_PAUSE: Duration = Duration::from_secs(1);
const FOLLOW_UP_PAUSE: Duration = Duration::from_secs(3);

pub struct ReconciliationTask {
    pub context: Context,
    pub replicas: Arc<Replicas>,
    pub config: Config,
}

impl LeaderTask for ReconciliationTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (context, bank) = (self.context.clone(), Comparison(self.context.clone()));
        let (replicas, config) = (self.replicas.clone(), self.config.clone());
        Box::pin(async move {
            let applied = lead.client.applied(lead.group);
            let Some(mut applied) = applied.filter(|_| lead.group == cluster::SYSTEM_GROUP) else {
                return;
            };
            // With the keys of another cluster, no payment would be recognized.
            let checked = origin_cluster::wait_and_check(&lead.client, &replicas.catalogue, &config);
            if config.origin_cluster_id() != config.cluster_id && checked.await.is_err() {
                return;
            }
            let (mut pause, mut reports) = (PAUSE_MIN, ReportWait::default());
            let (mut waits, mut is_compared) = (WaitRecorder::default(), false);
            let is_repairing = || replicas.catalogue.read(|it, _, _| it.repairs().is_running);
            let reconcile = async {
                loop {
                    let index = applied.borrow().index;
                    if is_repairing() {
                        (pause, reports) = (PAUSE_MIN, ReportWait::default());
                        let start = tokio::time::Instant::now();
                        match after_sale::restore::repair_shards(&context, &bank).await {
                            Ok(()) => (waits, is_compared) = (WaitRecorder::default(), true),
                            Err(RepairWait { cause, problem }) => {
                                tracing::warn!(cause, ?problem, "the repair of a shard has to wait");
                                waits.note(&context, cause, start).await;
                                tokio::time::sleep(REPAIR_PAUSE).await;
                            }
                        }
                    } else if !context.backend.awaits_reconciliation() {
                        reports = ReportWait::default();
                        applied.eventually(|now| now.index > index).await;
                    } else if !is_compared {
                        // A restore can take a shard further back than the system group.
                        match bank.compare().await {
                            Ok(()) => is_compared = true,
                            Err(problem) => {
                                tracing::warn!(?problem, "the comparison of bank records has to wait");
                                tokio::time::sleep(REPAIR_PAUSE).await;
                            }
                        }
                    } else {
                        let wait = match after_sale::restore::reconcile(&context, &mut reports).await {
                            Ok(None) => continue,
                            Ok(Some(wait)) => wait,
                            Err(problem) => {
                                tracing::warn!(
                                    ?problem,
                                    "refunds wait until the restored state is reconciled with the provider; see `usher backup skip-reconciliation --help`"
                                );
                                pause
                            }
                        };
                        // The cause can be a lost shard, whose repair must not wait for the pause.
                        let repair = async {
                            while !is_repairing() {
                                tokio::time::sleep(REPAIR_PAUSE).await;
                            }
                        };
                        drop(tokio::time::timeout(wait, repair).await);
                        pause = (pause * 2).min(PAUSE_MAX);
                    }
                }
            };
            tokio::join!(reconcile, follow_up(&context));
        })
    }
}

async fn follow_up(context: &Context) {
    loop {
        tokio::time::sleep(FOLLOW_UP_PAUSE).await;
        if let Err(problem) = Box::pin(after_sale::restore::follow_up(context)).await {
            tracing::debug!(?problem, "what a restore has left open is looked at later");
        }
    }
}
