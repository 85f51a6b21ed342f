//! Sends emails while this node leads a group: the outbox of the people's store, organizers' announcements and reminders of
//! reservations in the system group, and emails about its orders in each shard.

use std::sync::Arc;

use futures::future::BoxFuture;
use ledger::ShardId;
use mail::{Gate, MailTransport, PeopleMails, serve_mails};
use raft_node::{LeaderTask, Leadership};
use services::Context;
use services::letters::LetterMails;
use services::mails::{HolderMails, OrderMails};
use services::office::ReminderMails;

pub struct MailTask {
    pub transport: Arc<dyn MailTransport>,
    pub gate: Arc<Gate>,
    pub context: Context,
}

impl LeaderTask for MailTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (transport, gate) = (self.transport.clone(), self.gate.clone());
        let context = self.context.clone();
        Box::pin(async move {
            let (origin, metrics) = (
                context.config.cluster.clone(),
                context.metrics.mails.clone(),
            );
            if lead.group == cluster::SYSTEM_GROUP {
                let source = PeopleMails {
                    backend: context.backend.clone(),
                    secrets: context.config.people.clone(),
                    tickets: Arc::new(HolderMails {
                        context: context.clone(),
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
                    context: context.clone(),
                };
                let letters = serve_mails(
                    letters,
                    transport.clone(),
                    gate.clone(),
                    origin.clone(),
                    metrics.clone(),
                );
                let reminders = ReminderMails { context };
                let reminders = serve_mails(reminders, transport, gate, origin, metrics);
                tokio::join!(codes, letters, reminders);
            } else if let Ok(shard) = u16::try_from(lead.group) {
                let shard = ShardId(shard);
                let source = OrderMails::new(context, shard);
                serve_mails(source, transport, gate, origin, metrics).await;
            }
        })
    }
}
