//! Tells phones that their tickets in Apple Wallet have changed, while this node leads the system group.

use std::sync::{Arc, OnceLock};

use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};
use services::Context;
use services::wallet::PassPushes;
use services::wallet::serve_notices;

use super::wait_for_api;

pub struct PassNoticeTask {
    pub pushes: Arc<dyn PassPushes>,
    pub api: Arc<OnceLock<Context>>,
}

impl LeaderTask for PassNoticeTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (pushes, api) = (self.pushes.clone(), self.api.clone());
        Box::pin(async move {
            if lead.group == cluster::SYSTEM_GROUP {
                serve_notices(wait_for_api(&api).await, pushes).await;
            }
        })
    }
}
