//! Runs the automatic fraud review while this node leads the system group, which stores its results.

use back_office::resale_watch::run_resale_watch;
use base::Context;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};

pub struct ResaleWatchTask {
    pub context: Context,
}

impl LeaderTask for ResaleWatchTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        if lead.group == cluster::SYSTEM_GROUP {
            run_resale_watch(self.context.clone())
        } else {
            Box::pin(async {})
        }
    }
}
