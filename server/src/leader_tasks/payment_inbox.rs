//! Applies stored payment webhooks, ends expired suspensions and voids test orders while this node leads the system
//! group, which has the inbox and the accounts.

use std::sync::Arc;
use std::time::Duration;

use base::Context;
use futures::future::{BoxFuture, join3};
use raft_node::{LeaderTask, Leadership};
use sale::payment_notices::{DoubtWorker, InboxWorker, end_expired_suspensions};
use sale::test_orders::run_voiding;

use crate::config::Config;
use crate::machines::Replicas;
use crate::origin_cluster;

const PAUSE: Duration = Duration::from_millis(500);
/// Looks at the inbox for each look at the suspensions.
const LOOKS_PER_ROUND: u32 = 20;
/// The pause between two looks for doubtful failures. The worker has longer pauses between its downloads of settlement
/// reports.
const DOUBTS_PAUSE: Duration = Duration::from_secs(1);

pub struct PaymentInboxTask {
    pub context: Context,
    pub replicas: Arc<Replicas>,
    pub config: Config,
}

impl LeaderTask for PaymentInboxTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let context = self.context.clone();
        let (replicas, config) = (self.replicas.clone(), self.config.clone());
        Box::pin(async move {
            if lead.group != cluster::SYSTEM_GROUP {
                return;
            }
            // With the keys of another cluster, no call would be recognized.
            let checked = origin_cluster::wait_and_check(&lead.client, &replicas.catalogue, &config);
            if config.origin_cluster_id() != config.cluster_id && checked.await.is_err() {
                return;
            }
            join3(serve_inbox(&context), serve_doubts(&context), run_voiding(&context)).await;
        })
    }
}

async fn serve_inbox(context: &Context) {
    let mut worker = InboxWorker::default();
    loop {
        for _ in 0..LOOKS_PER_ROUND {
            worker.apply_stored(context).await;
            tokio::time::sleep(PAUSE).await;
        }
        end_expired_suspensions(context).await;
    }
}

async fn serve_doubts(context: &Context) {
    // The replicas of a node that has just started need time to catch up.
    tokio::time::sleep(PAUSE * LOOKS_PER_ROUND).await;
    let mut worker = DoubtWorker::default();
    loop {
        worker.decide_due(context).await;
        tokio::time::sleep(DOUBTS_PAUSE).await;
    }
}
