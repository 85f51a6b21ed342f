//! Archives and restores events while this node leads the system group.

use back_office::archive::worker::run_archive;
use base::Context;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};

pub struct ArchiveTask {
    pub context: Context,
}

impl LeaderTask for ArchiveTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        if lead.group == cluster::SYSTEM_GROUP {
            run_archive(self.context.clone())
        } else {
            Box::pin(async {})
        }
    }
}
