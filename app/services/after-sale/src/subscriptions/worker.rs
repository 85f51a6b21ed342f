//! Delivery to one receiver: one request at a time, in the order of the inbox. A message that fails is repeated before
//! any later one.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use base::Context;
use base::metrics::Kind;
use catalogue::deliveries::{Attempt, AttemptOutcome, FactNumber, Message, Retry};
use catalogue::subscriptions::{State, Subscription};
use catalogue::text;
use ledger::Timestamp;
use tokio::time::{Instant, sleep_until, timeout};

use super::inbox::{Channel, Item};
use super::message::Payload;
use super::receiver;
use super::replay::read_fact;
use super::retry::{RETRY_PERIOD_MS, pause_ms};
use super::signing::signatures;
use super::transport::{WebhookAnswer, WebhookError, WebhookRequest, WebhookTransport};
use crate::feed::{ClusterMark, Scope};

/// Bounds the pause that an earlier leader has begun, whose clock may have been wrong.
const INHERITED_PAUSE_MS_MAX: u64 = 3_600_000;

/// Pause after the file of a fact's event could not be read. It is no failure of the receiver.
const ARCHIVE_PAUSE: Duration = Duration::from_secs(5);

pub(super) struct Worker {
    context: Context,
    transport: Arc<dyn WebhookTransport>,
    channel: Arc<Channel>,
    /// The end of the pause after a failure.
    due: Instant,
    /// Queued messages that were attempted, until the catalogue has removed them.
    attempted: BTreeSet<u128>,
}

impl Worker {
    pub fn new(context: Context, transport: Arc<dyn WebhookTransport>, channel: Arc<Channel>) -> Self {
        let (now, retry) = (context.backend.now(), channel.subscription.retry);
        let pause_ms = retry.map_or(0, |retry| retry.next_at.0.saturating_sub(now.0));
        let attempted = channel.lock().progress.dequeued.iter().copied().collect();
        Self {
            context,
            transport,
            channel,
            due: Instant::now() + Duration::from_millis(pause_ms.min(INHERITED_PAUSE_MS_MAX)),
            attempted,
        }
    }

    /// Ends when the subscription is deleted, has a new revision, or has lost its admin.
    pub async fn run(mut self) {
        while let Some(subscription) = self.subscription() {
            let queued = &subscription.queued;
            self.attempted
                .retain(|id| queued.iter().any(|message| message.id == *id));
            let waiting = queued.iter().find(|message| !self.attempted.contains(&message.id));
            match (waiting.copied(), self.first_item()) {
                (Some(message), _) => self.send_queued(&subscription, message).await,
                (None, Some(item)) if self.due <= Instant::now() => self.deliver(&subscription, &item).await,
                (None, Some(_)) => tokio::select! {
                    biased;
                    () = sleep_until(self.due) => {}
                    () = self.channel.wake_worker.notified() => {}
                },
                (None, None) => self.channel.wake_worker.notified().await,
            }
        }
    }

    /// Read before each request, so that a rotation, a deletion or the removal of a member takes effect at once.
    fn subscription(&self) -> Option<Arc<Subscription>> {
        let started = &self.channel.subscription;
        let present = self.context.backend.subscription(started.id);
        let present = present.filter(|present| present.revision == started.revision);
        present.filter(|present| !receiver::has_lost_its_admin(&self.context, present))
    }

    fn first_item(&self) -> Option<Item> {
        let inbox = self.channel.lock();
        inbox.items.front().filter(|_| inbox.is_enabled()).cloned()
    }

    async fn deliver(&mut self, subscription: &Subscription, item: &Item) {
        let context = &self.context;
        let payload = match item {
            Item::Fact(group, line) => match Payload::fact(context, *group, line).await {
                Ok(payload) => payload,
                Err(problem) => {
                    tracing::warn!(why = problem.detail(), "a webhook waits for the archive");
                    self.due = Instant::now() + ARCHIVE_PAUSE;
                    return;
                }
            },
            Item::Gap { kind, resume } => Some(Payload::gap(context, subscription.id, kind, resume)),
        };
        let Some(payload) = payload else {
            return self.channel.lock().pass_first();
        };
        let earlier = self.channel.lock().progress.retry;
        let number = earlier.map_or(1, |retry| retry.failures.saturating_add(1));
        let (attempt, answer) = self.post(subscription, payload, context.random_id(), number).await;

        // Under one lock, so that a report with the attempt also has its consequences.
        let (now, mut inbox) = (context.backend.now(), self.channel.lock());
        let (outcome, status, at) = (attempt.outcome, attempt.status, attempt.at);
        attempt.append_to(&mut inbox.progress.attempts);
        if outcome == AttemptOutcome::Delivered {
            return inbox.pass_first();
        }
        let pause_ms = pause_ms(number, answer.as_ref(), now, context.random_id() as u64);
        let since = earlier.map_or(at, |retry| retry.since);
        self.due = Instant::now() + Duration::from_millis(pause_ms);
        inbox.progress.retry = Some(Retry {
            since,
            failures: number,
            next_at: Timestamp(now.0.saturating_add(pause_ms)),
        });
        inbox.progress.state = match status {
            410 => State::DisabledByReceiver,
            _ if now.0.saturating_sub(since.0) >= RETRY_PERIOD_MS => State::DisabledAfterFailures,
            _ => return,
        };
        let (webhook, house) = (text::id(subscription.id.0), text::id(subscription.house.0));
        tracing::warn!(webhook, house, state = ?inbox.progress.state, "a webhook is disabled");
    }

    /// A success shows that the receiver works again, and ends the pause.
    async fn send_queued(&mut self, subscription: &Subscription, message: Message) {
        let is_first = matches!(
            self.first_item(),
            Some(Item::Fact(group, line)) if message.fact == Some(FactNumber { group, number: line.number })
        );
        let attempt = if is_first {
            // Its next regular attempt is made now, so that the receiver does not get it twice.
            None
        } else {
            Some(self.attempt_once(subscription, message).await)
        };
        let outcome = attempt.as_ref().map(|attempt| attempt.outcome);
        if matches!(outcome, None | Some(AttemptOutcome::Delivered)) {
            self.due = Instant::now();
        }
        self.attempted.insert(message.id);
        let mut inbox = self.channel.lock();
        inbox.progress.dequeued.push(message.id);
        if let Some(attempt) = attempt {
            attempt.append_to(&mut inbox.progress.attempts);
        }
    }

    async fn attempt_once(&self, subscription: &Subscription, message: Message) -> Attempt {
        let context = &self.context;
        let Some(fact) = message.fact else {
            let payload = Payload::test(context, subscription.id, message.id);
            return self.post(subscription, payload, message.id, 1).await.0;
        };
        // After a restore the number may be that of another house's fact.
        let scope = Scope::House(subscription.house);
        let line = read_fact(context, fact).await.ok().flatten();
        let line = line.filter(|line| scope.contains(context, line));
        let payload = match line {
            Some(line) => Payload::fact(context, fact.group, &line).await.ok().flatten(),
            None => None,
        };
        match payload {
            Some(payload) => self.post(subscription, payload, message.id, 1).await.0,
            None => Attempt {
                id: message.id,
                at: context.backend.now(),
                message_id: ClusterMark::of(context).fact_id(fact.group, fact.number),
                kind: String::new(),
                is_fact: true,
                number: 1,
                outcome: AttemptOutcome::FactUnavailable,
                status: 0,
                duration_ms: 0,
            },
        }
    }

    async fn post(
        &self,
        subscription: &Subscription,
        payload: Payload,
        id: u128,
        number: u32,
    ) -> (Attempt, Option<WebhookAnswer>) {
        let (at, started) = (self.context.backend.now(), Instant::now());
        let key = &self.context.config.webhook_key;
        let url = receiver::url(&self.context, &subscription.settings).ok();
        let has_url = url.is_some();
        let request = WebhookRequest {
            url: url.unwrap_or_default(),
            timestamp: at.0 / 1_000,
            signature: signatures(key, subscription, &payload.id, at, &payload.body),
            id: payload.id,
            body: payload.body,
        };
        let deadline = self.context.config.limits.webhook_deadline;
        let answer = if has_url {
            timeout(deadline, self.transport.post(&request)).await
        } else {
            // The cause was logged.
            Ok(Err(WebhookError::ConnectionFailed))
        };
        let answer = answer.unwrap_or(Err(WebhookError::Timeout));
        let (outcome, kind) = match &answer {
            Ok(answer) if (200..300).contains(&answer.status) => (AttemptOutcome::Delivered, "delivered"),
            Ok(_) => (AttemptOutcome::Rejected, "rejected"),
            Err(WebhookError::Timeout) => (AttemptOutcome::Timeout, "timeout"),
            Err(WebhookError::ConnectionFailed) => (AttemptOutcome::ConnectionFailed, "connection_failed"),
            Err(WebhookError::DestinationRefused) => (AttemptOutcome::DestinationRefused, "destination_refused"),
        };
        self.context
            .metrics
            .webhook_attempts
            .get_or_create(&Kind { kind })
            .inc();
        let attempt = Attempt {
            id,
            at,
            message_id: request.id,
            kind: payload.kind,
            is_fact: payload.is_fact,
            number,
            outcome,
            status: answer.as_ref().map_or(0, |answer| answer.status),
            duration_ms: u32::try_from(started.elapsed().as_millis()).unwrap_or(u32::MAX),
        };
        (attempt, answer.ok())
    }
}
