//! Releases named blocks of seats at their time while this node leads the system group, which stores them.

use back_office::events::timed_release::run_timed_releases;
use base::Context;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};

pub struct TimedReleaseTask {
    pub context: Context,
}

impl LeaderTask for TimedReleaseTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        if lead.group == cluster::SYSTEM_GROUP {
            run_timed_releases(self.context.clone())
        } else {
            Box::pin(async {})
        }
    }
}
