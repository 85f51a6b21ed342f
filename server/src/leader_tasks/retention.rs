//! Erases personal data at the end of its retention period while this node leads the system group.

use back_office::retention::{RetentionPeriods, run_retention};
use base::Context;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};

pub struct RetentionTask {
    pub context: Context,
    pub periods: RetentionPeriods,
}

impl LeaderTask for RetentionTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        if lead.group == cluster::SYSTEM_GROUP {
            run_retention(self.context.clone(), self.periods)
        } else {
            Box::pin(async {})
        }
    }
}
