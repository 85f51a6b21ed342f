//! The task of the system group's leader: it runs a worker for each subscription, scans the feed for them, and commits
//! their progress.
//!
//! Every entry of the system group costs the shards' leaders work. Progress of all subscriptions is therefore one
//! command a second at most, and positions that have only skipped facts are committed rarely. A new leader repeats what
//! was not committed.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use base::Context;
use base::metrics::Kind;
use catalogue::CatalogueCommand;
use catalogue::deliveries::Report;
use catalogue::subscriptions::{Subscription, SubscriptionId};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep};

use super::disabled_mail::Reporter;
use super::inbox::Channel;
use super::receiver;
use super::scanner::Scanner;
use super::transport::WebhookTransport;
use super::worker::Worker;

/// Pause between commits, and between looks at a catalogue without subscriptions.
const SCAN_PAUSES_PER_COMMIT: u32 = 5;
/// Time between commits of positions that have only skipped facts.
const SKIPPED_COMMIT_PAUSE: Duration = Duration::from_secs(300);
/// A log entry has at most 1 MiB. Further reports wait for the next command.
const COMMAND_BYTES_MAX: usize = 512 << 10;

type Channels = Vec<Arc<Channel>>;

/// Sends webhooks until it is dropped. At most one node may run it for long; an overlap only repeats deliveries.
pub async fn send_webhooks(context: Context, transport: Arc<dyn WebhookTransport>) {
    let (channels_tx, channels_rx) = watch::channel(Channels::new());
    let mut workers = Workers {
        context: context.clone(),
        transport,
        running: BTreeMap::new(),
    };
    let scan_pause = context.config.limits.webhook_scan_pause;
    let scanning = async {
        let mut scanner = Scanner::default();
        loop {
            let channels = workers.update();
            channels_tx.send_replace(channels.clone());
            if channels.is_empty() {
                sleep(scan_pause * SCAN_PAUSES_PER_COMMIT).await;
                continue;
            }
            scanner.round(&context, &channels).await;
            sleep(scan_pause).await;
        }
    };
    let reporting = async {
        let mut reporter = Reporter::default();
        loop {
            sleep(scan_pause * SCAN_PAUSES_PER_COMMIT).await;
            reporter.report_all(&context).await;
        }
    };
    futures::future::join3(scanning, commit_progress(&context, channels_rx), reporting).await;
}

struct Workers {
    context: Context,
    transport: Arc<dyn WebhookTransport>,
    running: BTreeMap<SubscriptionId, Running>,
}

/// Dropping it ends the worker.
struct Running {
    channel: Arc<Channel>,
    task: JoinHandle<()>,
}

impl Drop for Running {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl Workers {
    /// Makes the workers match the catalogue, and returns their channels in the order of ids.
    fn update(&mut self) -> Channels {
        let mut subscriptions = self.context.backend.subscriptions();
        let total = subscriptions.len();
        subscriptions.retain(|_, one| !receiver::has_lost_its_admin(&self.context, one));
        self.running.retain(|id, _| subscriptions.contains_key(id));
        for (id, present) in &subscriptions {
            // A repeated request can create a deleted subscription again, with the same id and revision.
            let is_current = |running: &&Running| {
                let started = &running.channel.subscription;
                (started.revision, started.created_at) == (present.revision, present.created_at)
                    && !running.task.is_finished()
            };
            match self.running.get(id).filter(is_current) {
                Some(_) if present.queued.is_empty() => {}
                Some(running) => running.channel.wake_worker.notify_one(),
                None => self.start(present.clone()),
            }
        }
        let count = |has: fn(&Subscription) -> bool| subscriptions.values().filter(|one| has(one)).count();
        let counts = [
            ("active", count(|one| one.is_enabled() && one.retry.is_none())),
            ("failing", count(|one| one.is_enabled() && one.retry.is_some())),
            ("disabled", total - count(Subscription::is_enabled)),
        ];
        for (kind, count) in counts {
            self.context
                .metrics
                .webhooks
                .get_or_create(&Kind { kind })
                .set(count as i64);
        }
        self.running.values().map(|running| running.channel.clone()).collect()
    }

    fn start(&mut self, subscription: Arc<Subscription>) {
        let id = subscription.id;
        let channel = Arc::new(Channel::new(subscription));
        // The attempts of the previous revision still belong in the log.
        if let Some(previous) = self.running.remove(&id) {
            let previous = previous.channel.lock().report();
            let mut inbox = channel.lock();
            inbox.progress.attempts = previous.attempts;
            inbox.progress.dequeued = previous.dequeued;
        }
        let worker = Worker::new(self.context.clone(), self.transport.clone(), channel.clone());
        let task = tokio::spawn(worker.run());
        self.running.insert(id, Running { channel, task });
    }
}

impl Drop for Workers {
    /// Only the leader reports the gauge.
    fn drop(&mut self) {
        self.context.metrics.webhooks.clear();
    }
}

async fn commit_progress(context: &Context, channels: watch::Receiver<Channels>) {
    let mut skipped_due = Instant::now() + SKIPPED_COMMIT_PAUSE;
    let mut last_reported = None;
    loop {
        sleep(context.config.limits.webhook_scan_pause * SCAN_PAUSES_PER_COMMIT).await;
        receiver::complete_earlier(context).await;
        let mut channels = channels.borrow().clone();
        // In turn, in case that they do not fit into one command.
        let first = channels.partition_point(|one| Some(one.subscription.id) <= last_reported);
        channels.rotate_left(first);
        let with_skipped = skipped_due <= Instant::now();
        let (due, is_complete) = due_reports(context, &channels, with_skipped);
        if with_skipped && is_complete {
            skipped_due = Instant::now() + SKIPPED_COMMIT_PAUSE;
        }
        let Some((_, last)) = due.last() else {
            continue;
        };
        last_reported = Some(last.subscription);
        let reports = due.iter().map(|(_, report)| report.clone()).collect();
        let command = CatalogueCommand::RecordDeliveries { reports };
        let committed = context
            .backend
            .propose_own_change(command, context.config.limits.deadline);
        match committed.await.map(|committed| committed.outcome) {
            Ok(Ok(_)) => due.iter().for_each(|(channel, report)| channel.lock().confirm(report)),
            Ok(Err(error)) => tracing::warn!(%error, "the progress of webhooks was rejected"),
            Err(error) => tracing::debug!(%error, "the progress of webhooks is committed later"),
        }
    }
}

/// The reports for one command, and whether all that are due fit into it.
fn due_reports(
    context: &Context,
    channels: &[Arc<Channel>],
    with_skipped: bool,
) -> (Vec<(Arc<Channel>, Report)>, bool) {
    let (mut due, mut bytes) = (Vec::new(), 0);
    for channel in channels {
        let has_attempts = channel.lock().has_attempts();
        if !has_attempts && !with_skipped {
            continue;
        }
        let report = channel.lock().report();
        let stored = context.backend.subscription(report.subscription);
        if !has_attempts && stored.is_none_or(|stored| stored.position == report.position) {
            continue;
        }
        // An upper bound of the encoded size.
        bytes += 300 + 10 * report.position.next.len() + 200 * report.attempts.len();
        if bytes > COMMAND_BYTES_MAX {
            return (due, false);
        }
        due.push((channel.clone(), report));
    }
    (due, true)
}
