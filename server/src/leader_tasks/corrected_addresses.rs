//! Finishes the moves of tickets to corrected email addresses while this node leads the system group.

use back_office::office::corrected_address::run_moves;
use base::Context;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};

pub struct CorrectedAddressTask {
    pub context: Context,
}

impl LeaderTask for CorrectedAddressTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        if lead.group == cluster::SYSTEM_GROUP {
            run_moves(self.context.clone())
        } else {
            Box::pin(async {})
        }
    }
}
