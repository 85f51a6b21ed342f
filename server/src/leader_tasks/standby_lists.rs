//! Offers seats of sold-out events to the people on their standby lists while this node leads the system group, which keeps the lists.

use std::sync::{Arc, OnceLock};

use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};
use services::Context;
use services::standby::serve_standby_lists;

use super::wait_for_api;

pub struct StandbyTask {
    /// Set after the node has started, because the API's state needs the running node.
    pub api: Arc<OnceLock<Context>>,
}

impl LeaderTask for StandbyTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let api = self.api.clone();
        Box::pin(async move {
            if lead.group == cluster::SYSTEM_GROUP {
                serve_standby_lists(wait_for_api(&api).await).await;
            }
        })
    }
}
