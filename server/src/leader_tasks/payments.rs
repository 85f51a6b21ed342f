//! Executes a shard's payment obligations (authorize, capture, refund) while this node leads the shard.
//!
//! It starts only after the replicated state has confirmed from which cluster id this node derives its
//! idempotency keys (see [`origin_cluster`]): with keys of another cluster, a buyer could be charged twice.

use std::sync::{Arc, OnceLock};

use futures::future::BoxFuture;
use payments::{PaymentGateway, PaymentTerms, serve_payments};
use raft_node::{LeaderTask, Leadership};
use services::Context;

use super::{ledger_shard, wait_for_api};
use crate::config::Config;
use crate::machines::Replicas;
use crate::origin_cluster;

pub struct PaymentTask {
    pub gateway: Arc<dyn PaymentGateway>,
    pub replicas: Arc<Replicas>,
    pub config: Config,
    /// Set after the node has started, because the API's state needs the running node.
    pub api: Arc<OnceLock<Context>>,
}

impl LeaderTask for PaymentTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (gateway, api) = (self.gateway.clone(), self.api.clone());
        let (replicas, config) = (self.replicas.clone(), self.config.clone());
        Box::pin(async move {
            let Some(shard) = ledger_shard(lead.group) else {
                return;
            };
            let api = wait_for_api(&api).await;
            if origin_cluster::wait_and_check(&lead.client, &replicas.catalogue, &config)
                .await
                .is_err()
            {
                return;
            }
            let terms = PaymentTerms {
                cluster: api.config.cluster.clone(),
                calls_max: config.payments.calls_max.into(),
                restored: config.origin_cluster_id() != config.cluster_id,
            };
            let (backend, metrics) = (api.backend.clone(), api.metrics.payments.clone());
            serve_payments(backend, gateway, shard, terms, metrics).await;
        })
    }
}
