//! Puts the consents to news of paid orders into force while this node leads the system group.

use base::Context;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};
use sale::checkout::news_consent;

pub struct PendingConsentTask {
    pub context: Context,
}

impl LeaderTask for PendingConsentTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        if lead.group == cluster::SYSTEM_GROUP {
            news_consent::run(self.context.clone())
        } else {
            Box::pin(async {})
        }
    }
}
