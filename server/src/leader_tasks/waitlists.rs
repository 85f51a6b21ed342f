//! Offers seats of sold-out events to their waiting lists while this node leads the system group, which stores the lists.

use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};
use services::Context;
use services::standby::serve_waitlists;

pub struct WaitlistTask {
    pub context: Context,
}

impl LeaderTask for WaitlistTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let context = self.context.clone();
        Box::pin(async move {
            if lead.group == cluster::SYSTEM_GROUP {
                serve_waitlists(context).await;
            }
        })
    }
}
