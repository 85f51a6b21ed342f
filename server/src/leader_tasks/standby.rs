//! Offers seats of sold-out events to their waiting lists while this node leads the system group, which stores the
//! lists.

use after_sale::standby::serve_standby_lists;
use base::Context;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};

pub struct StandbyTask {
    pub context: Context,
}

impl LeaderTask for StandbyTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let context = self.context.clone();
        Box::pin(async move {
            if lead.group == cluster::SYSTEM_GROUP {
                serve_standby_lists(context).await;
            }
        })
    }
}
