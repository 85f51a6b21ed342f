//! Delivers the messages of a shard's outboxes to other shards, and acknowledges them in the shard's own log.
//!
//! Delivery is at least once: a delivery whose outcome is unknown is repeated, and the receiver's inbox skips
//! messages it has. It is in order: one delivery to each receiver runs at a time.

mod delivery_progress;

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use futures::StreamExt;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use ledger::messages::Message;
use ledger::messages::Outbox;
use ledger::{Acceptance, Command, Ledger, Rejection, ShardId};
use probes::planted;
use raft_node::{Client, LeaderTask, Leadership, ProposeError};
use tokio::time::{Instant, sleep_until};

use super::{RETRY_PAUSE, propose, try_propose};
use crate::machines::Replicas;
use delivery_progress::DeliveryProgress;

pub struct OutboxRelay {
    replicas: Arc<Replicas>,
}

impl OutboxRelay {
    pub fn new(replicas: Arc<Replicas>) -> Self {
        Self { replicas }
    }
}

impl LeaderTask for OutboxRelay {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let replicas = self.replicas.clone();
        Box::pin(async move {
            let Ok(from) = u16::try_from(lead.group).map(ShardId) else {
                return;
            };
            let Some(ledger) = replicas.ledgers.get(from) else {
                return;
            };
            let Some(mut applied) = lead.client.applied(lead.group) else {
                return;
            };
            let mut relay = Relay {
                from,
                client: lead.client,
                progress: BTreeMap::new(),
                proposals: FuturesUnordered::new(),
            };
            loop {
                // Taken from `applied`, not from the ledger: entries of consensus itself raise only the
                // former, and waiting for an index above the ledger's would then end at once, again and
                // again.
                let index = applied.borrow().index;
                let now = Instant::now();
                let next_due = ledger.read(|ledger, _, _| relay.start_due(ledger, now));
                let due = async {
                    match next_due {
                        Some(at) => sleep_until(at).await,
                        None => std::future::pending().await,
                    }
                };
                tokio::select! {
                    biased;
                    Some((to, finished)) = relay.proposals.next(), if !relay.proposals.is_empty() => {
                        relay.finish(to, finished);
                    }
                    _ = applied.eventually(|now| now.index > index) => {}
                    () = due => {}
                }
            }
        })
    }
}

struct Relay {
    from: ShardId,
    client: Client,
    /// By receiver.
    progress: BTreeMap<ShardId, DeliveryProgress>,
    /// Running deliveries and acknowledgements, with their receivers.
    proposals: FuturesUnordered<BoxFuture<'static, (ShardId, Finished)>>,
}

enum Finished {
    /// The receiver has every message up to this number; `None` if the outcome is unknown.
    Delivery(Option<u64>),
    /// Nothing was delivered: this number of messages does not fit into one command.
    TooLarge(usize),
    /// Committed or lost.
    Acknowledgement,
}

impl Relay {
    /// Starts every delivery and acknowledgement that is due. Returns when the next acknowledgement will be
    /// due.
    fn start_due(&mut self, ledger: &Ledger, now: Instant) -> Option<Instant> {
        let mut next_due: Option<Instant> = None;
        for (to, outbox) in ledger.outboxes() {
            if outbox.is_empty() {
                continue;
            }
            let progress = self.progress.entry(to).or_default();
            let retained = outbox.first()..outbox.next();
            let (client, from) = (self.client.clone(), self.from);
            if let Some(undelivered) = progress.undelivered(&retained) {
                progress.start_delivery();
                let (first, messages) = next_batch(outbox, undelivered, progress.messages_max());
                let delivery = deliver(client.clone(), from, to, first, messages);
                self.proposals.push(Box::pin(delivery));
            }
            if let Some(through) = progress.due_acknowledgement(&retained, now) {
                progress.start_acknowledgement();
                let acknowledgement = acknowledge(client, from, to, through);
                self.proposals.push(Box::pin(acknowledgement));
            }
            let due = progress.next_acknowledgement_at(&retained);
            next_due = next_due.into_iter().chain(due).min();
        }
        next_due
    }

    fn finish(&mut self, to: ShardId, finished: Finished) {
        let progress = self.progress.entry(to).or_default();
        match finished {
            Finished::Delivery(through) => {
                progress.finish_delivery(through, Instant::now());
            }
            Finished::TooLarge(messages) => {
                probes::reached(probes::Mark::DeliverySplit);
                progress.split_delivery(messages);
            }
            Finished::Acknowledgement => progress.finish_acknowledgement(),
        }
    }
}

/// The first messages of `undelivered`, and the number of the first of them.
fn next_batch(outbox: &Outbox, undelivered: Range<u64>, messages_max: usize) -> (u64, Vec<Message>) {
    let (first, messages) = outbox.from(undelivered.start, messages_max);
    let mut messages: Vec<Message> = messages.cloned().collect();
    if messages.len() > 1 {
        planted!(RelaySkipsMessage => messages.remove(0));
    }
    (first, messages)
}

async fn deliver(
    client: Client,
    from: ShardId,
    to: ShardId,
    first: u64,
    messages: Vec<Message>,
) -> (ShardId, Finished) {
    let count = messages.len();
    let deliver = Command::Deliver { from, first, messages };
    match try_propose(&client, to, &deliver).await {
        // Also when this view of the outbox is stale: the receiver then skips messages and names the last it
        // has.
        Ok(Ok(Acceptance::Delivered { through })) => {
            return (to, Finished::Delivery(Some(through)));
        }
        Ok(Err(Rejection::Repairing)) => {}
        Ok(outcome) => {
            tracing::error!(%from, %to, first, ?outcome, "a delivery was rejected");
        }
        Err(ProposeError::TooLarge { bytes, max }) if count > 1 && !planted!(LargeDeliveryRepeated) => {
            tracing::info!(%from, %to, count, bytes, max, "a delivery is split, because it is too large for one command");
            return (to, Finished::TooLarge(count));
        }
        Err(error @ ProposeError::TooLarge { .. }) => {
            tracing::error!(%from, %to, first, %error, "a message cannot be delivered, and blocks those behind it");
        }
        Err(_) => {}
    }
    tokio::time::sleep(RETRY_PAUSE).await;
    (to, Finished::Delivery(None))
}

async fn acknowledge(client: Client, from: ShardId, to: ShardId, through: u64) -> (ShardId, Finished) {
    // If it is lost, this leader repeats it, or the next one does after a delivery that changes nothing.
    let outcome = propose(&client, from, &Command::Acknowledge { to, through }).await;
    if !matches!(outcome, Some(Ok(Acceptance::Acknowledged))) {
        probes::reached(probes::Mark::AcknowledgementLost);
        tokio::time::sleep(RETRY_PAUSE).await;
    }
    (to, Finished::Acknowledgement)
}
