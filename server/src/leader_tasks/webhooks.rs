//! Sends the webhooks of all houses while this node leads the system group.

use std::sync::Arc;

use after_sale::subscriptions::{WebhookTransport, send_webhooks};
use base::Context;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};

pub struct WebhookTask {
    pub transport: Arc<dyn WebhookTransport>,
    pub context: Context,
}

impl LeaderTask for WebhookTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (transport, context) = (self.transport.clone(), self.context.clone());
        Box::pin(async move {
            if lead.group == cluster::SYSTEM_GROUP {
                send_webhooks(context, transport).await;
            }
        })
    }
}
