//! Sends mails while this node leads a group: those in the outbox of the people's store, letters of organizers and reminders of kept
//! seats in the system group, and those about its orders in each shard.

use std::sync::{Arc, OnceLock};

use futures::future::BoxFuture;
use ledger::ShardId;
use mail::{Gate, MailTransport, PeopleMails, serve_mails};
use raft_node::{LeaderTask, Leadership};
use services::Context;
use services::letters::LetterMails;
use services::mails::HolderMails;
use services::mails::OrderMails;
use services::office::ReminderMails;

use super::wait_for_api;

pub struct MailTask {
    pub transport: Arc<dyn MailTransport>,
    pub gate: Arc<Gate>,
    /// Set after the node has started, because the API's state needs the running node.
    pub api: Arc<OnceLock<Context>>,
}

impl LeaderTask for MailTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (transport, gate) = (self.transport.clone(), self.gate.clone());
        let api = self.api.clone();
        Box::pin(async move {
            let api = wait_for_api(&api).await;
            let (origin, metrics) = (api.config.cluster.clone(), api.metrics.mails.clone());
            if lead.group == cluster::SYSTEM_GROUP {
                let source = PeopleMails {
                    backend: api.backend.clone(),
                    secrets: api.config.people.clone(),
                    tickets: Arc::new(HolderMails {
                        context: api.clone(),
                    }),
                };
                let codes = serve_mails(
                    source,
                    transport.clone(),
                    gate.clone(),
                    origin.clone(),
                    metrics.clone(),
                );
                let letters = LetterMails {
                    context: api.clone(),
                };
                let letters = serve_mails(
                    letters,
                    transport.clone(),
                    gate.clone(),
                    origin.clone(),
                    metrics.clone(),
                );
                let reminders = ReminderMails { context: api };
                let reminders = serve_mails(reminders, transport, gate, origin, metrics);
                tokio::join!(codes, letters, reminders);
            } else if let Ok(shard) = u16::try_from(lead.group) {
                let shard = ShardId(shard);
                let source = OrderMails::new(api, shard);
                serve_mails(source, transport, gate, origin, metrics).await;
            }
        })
    }
}
