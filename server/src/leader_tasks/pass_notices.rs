//! Notifies phones of changed tickets in Apple Wallet while this node leads the system group.

use std::sync::Arc;

use after_sale::wallet::{PassPushes, serve_notices};
use base::Context;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};

pub struct PassNoticeTask {
    pub pushes: Arc<dyn PassPushes>,
    pub context: Context,
}

impl LeaderTask for PassNoticeTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (pushes, context) = (self.pushes.clone(), self.context.clone());
        Box::pin(async move {
            if lead.group == cluster::SYSTEM_GROUP {
                serve_notices(context, pushes).await;
            }
        })
    }
}
