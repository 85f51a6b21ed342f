//! Sends emails while this node leads a group: the outbox of the people's store, organizers' announcements and reminders of
//! reservations in the system group, and emails about its orders in each shard.
//!
//! Writing an email reads other shards, which a shard node lacks. So the system group's leader sends those of the shards that shard
//! nodes lead.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use back_office::letters::LetterMails;
use back_office::office::ReminderMails;
use base::Context;
use catalogue::backend::read_catalogue;
use futures::future::BoxFuture;
use ledger::ShardId;
use mail::{Gate, MailSource, MailTransport, PeopleMails, serve_mails};
use raft_node::{Client, LeaderTask, Leadership};
use sale::mails::{HolderMails, OrderMails};

use super::{PROPOSAL_TIMEOUT, RETRY_PAUSE, ledger_shard};
use crate::background_task::BackgroundTask;

/// Pause between two looks at the leaders of the shards.
const LEADERS_PAUSE: Duration = Duration::from_millis(250);

#[derive(Clone)]
pub struct MailTask {
    pub transport: Arc<dyn MailTransport>,
    pub gate: Arc<Gate>,
    pub context: Context,
}

impl LeaderTask for MailTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let task = self.clone();
        Box::pin(async move {
            let context = &task.context;
            if let Some(shard) = ledger_shard(lead.group) {
                return task.serve(OrderMails::new(context.clone(), shard)).await;
            }
            let codes = PeopleMails {
                backend: context.backend.clone(),
                secrets: context.config.people.clone(),
                tickets: Arc::new(HolderMails {
                    context: context.clone(),
                }),
            };
            let letters = LetterMails {
                context: context.clone(),
            };
            let reminders = ReminderMails {
                context: context.clone(),
            };
            tokio::join!(
                task.serve(codes),
                task.serve(letters),
                task.serve(reminders),
                task.serve_for_shard_nodes(&lead.client)
            );
        })
    }
}

impl MailTask {
    async fn serve(&self, source: impl MailSource) {
        let (transport, gate) = (self.transport.clone(), self.gate.clone());
        let origin = self.context.config.cluster.clone();
        let metrics = self.context.metrics.mails.clone();
        serve_mails(source, transport, gate, origin, metrics).await;
    }

    async fn serve_for_shard_nodes(&self, client: &Client) {
        let backend = &*self.context.backend;
        let mut workers = BTreeMap::new();
        loop {
            for shard in backend.router().into_iter().flat_map(|it| it.shards()) {
                let leader = client.leader(shard.0.into());
                // During an election the worker stays, because it remembers the emails that are sent and not yet recorded.
                let Some(leader) = leader.and_then(|leader| leader.borrow().node) else {
                    continue;
                };
                if read_catalogue(backend, |it| it.registry().is_shard_node(leader)) {
                    workers.entry(shard).or_insert_with(|| self.spawn(shard));
                } else {
                    workers.remove(&shard);
                }
            }
            tokio::time::sleep(LEADERS_PAUSE).await;
        }
    }

    fn spawn(&self, shard: ShardId) -> BackgroundTask {
        let task = self.clone();
        BackgroundTask::spawn(async move {
            // A replica that is behind would show emails as due that the previous worker has sent.
            while let Err(error) = task.context.backend.catch_up(shard, PROPOSAL_TIMEOUT).await {
                tracing::debug!(%shard, %error, "its emails are sent later");
                tokio::time::sleep(RETRY_PAUSE).await;
            }
            task.serve(OrderMails::new(task.context.clone(), shard))
                .await;
        })
    }
}
