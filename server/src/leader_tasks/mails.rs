//! Sends emails while this node leads the system group: sign-in codes, the outbox of the people's store, announcements,
//! reminders, and the emails about the orders and ballots of every shard. One sender can keep to the limits of the
//! provider's account (ADR 0134).

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use back_office::letters::run_reminders;
use back_office::mail_sources;
use base::Context;
use catalogue::backend::read_people;
use cluster::SYSTEM_GROUP;
use futures::future::{BoxFuture, join_all};
use ledger::ShardId;
use mail::{AnySource, Gate, MailSource, MailTransport, PeopleMails};
use people::PeopleCommand;
use raft_node::{LeaderTask, Leadership};
use sale::accounts::code_queue::CodeMails;
use sale::mails::HolderMails;

use super::{PROPOSAL_TIMEOUT, RETRY_PAUSE};
use crate::background_task::BackgroundTask;

/// Pause between two looks for added shards.
const SHARDS_PAUSE: Duration = Duration::from_millis(250);
/// Pause between two comparisons of the measured time per email with the recorded one.
const MEASURE_PAUSE: Duration = Duration::from_secs(2);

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
            if lead.group != SYSTEM_GROUP {
                return;
            }
            let outbox = PeopleMails {
                backend: context.backend.clone(),
                secrets: context.config.people.clone(),
                tickets: Arc::new(HolderMails {
                    context: context.clone(),
                }),
            };
            let others = mail_sources::of_system_group(context).map(|it| task.serve_any(it));
            tokio::join!(
                task.serve(CodeMails::<false> {
                    context: context.clone()
                }),
                task.serve(CodeMails::<true> {
                    context: context.clone()
                }),
                task.serve(outbox),
                join_all(others),
                run_reminders(context.clone()),
                task.serve_shards(),
                task.record_mail_time()
            );
        })
    }
}

impl MailTask {
    async fn serve(&self, source: impl MailSource) {
        self.serve_any(Box::new(source)).await;
    }

    fn serve_any(&self, source: Box<dyn AnySource>) -> BoxFuture<'static, ()> {
        let (transport, gate) = (self.transport.clone(), self.gate.clone());
        let origin = self.context.config.cluster.clone();
        let metrics = self.context.metrics.mails.clone();
        source.serve(transport, gate, origin, metrics)
    }

    /// Records the time per email whenever it has changed by more than a fifth.
    async fn record_mail_time(&self) {
        let backend = &*self.context.backend;
        loop {
            tokio::time::sleep(MEASURE_PAUSE).await;
            let Some(time) = self.gate.code_time() else {
                continue;
            };
            let ms = time.as_millis() as u32 + 1;
            let known = read_people(backend, |people, _| people.mail_time_ms());
            if known.is_none_or(|known| known.abs_diff(ms) > known / 5 + 1) {
                let command = PeopleCommand::SetMailTime { ms };
                if let Err(error) = backend.propose_people(None, command, PROPOSAL_TIMEOUT).await {
                    tracing::debug!(%error, "the time per email is recorded later");
                }
            }
        }
    }

    async fn serve_shards(&self) {
        let mut workers = BTreeMap::new();
        loop {
            let router = self.context.backend.router();
            for shard in router.into_iter().flat_map(|it| it.shards()) {
                workers.entry(shard).or_insert_with(|| self.spawn(shard));
            }
            tokio::time::sleep(SHARDS_PAUSE).await;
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
            let workers = mail_sources::of_shard(&task.context, shard).map(|it| task.serve_any(it));
            join_all(workers).await;
        })
    }
}
