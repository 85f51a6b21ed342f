//! Progress and delivery log of subscriptions, as the sender reports them (ADR 0092).

use std::sync::Arc;

use ledger::{ShardId, Timestamp};

use super::Catalogue;
use super::commands::CatalogueOutcome;
use super::subscriptions::{NAME_BYTES_MAX, State, Subscription, SubscriptionId, UPDATED};

/// Lines of a delivery log in each of three classes: delivered facts, failed facts, and other messages. A busy
/// receiver's successes therefore do not evict its failures.
pub const LOG_LINES_PER_CLASS: usize = 20;
const CLASSES: usize = 3;

/// A cursor of the feed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeedPosition {
    /// Fingerprint of the cluster that has numbered the facts.
    pub cluster: u64,
    /// The next fact of each group, beginning with the system group. Shards that were added later are absent, and begin
    /// with 1.
    pub next: Vec<u64>,
}

impl FeedPosition {
    pub(crate) fn fits(&self, shards: u16) -> bool {
        (2..=usize::from(shards) + 1).contains(&self.next.len()) && !self.next.contains(&0)
    }

    fn advance(&mut self, to: &Self) {
        if self.cluster != to.cluster {
            // The cluster was restored from a backup.
            self.clone_from(to);
        }
        self.next.resize(self.next.len().max(to.next.len()), 1);
        for (next, to) in self.next.iter_mut().zip(&to.next) {
            *next = (*next).max(*to);
        }
    }
}

/// The failures of the message that is next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retry {
    pub since: Timestamp,
    pub failures: u32,
    pub next_at: Timestamp,
}

/// A message that a member has requested. It is attempted once, outside the order of the feed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Message {
    /// Also the id of its attempt.
    pub id: u128,
    /// `None`: a test message.
    pub fact: Option<FactNumber>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FactNumber {
    pub group: ShardId,
    pub number: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AttemptOutcome {
    Delivered,
    Rejected,
    Timeout,
    ConnectionFailed,
    DestinationRefused,
    FactUnavailable,
}

/// A line of the delivery log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// Random, so that a repeated report is recorded once.
    pub id: u128,
    pub at: Timestamp,
    pub message_id: String,
    pub kind: String,
    /// False for test messages and notices of gaps.
    pub is_fact: bool,
    /// Counts the attempts of the message from 1.
    pub number: u32,
    pub outcome: AttemptOutcome,
    /// HTTP status; 0 without an answer.
    pub status: u16,
    pub duration_ms: u32,
}

impl Attempt {
    fn class(&self) -> usize {
        match (self.is_fact, self.outcome) {
            (true, AttemptOutcome::Delivered) => 0,
            (true, _) => 1,
            (false, _) => 2,
        }
    }

    /// Appends the attempt to a log that does not have it, and evicts the oldest line of a full class.
    pub fn append_to(self, log: &mut Vec<Self>) {
        if log.iter().any(|known| known.id == self.id) {
            return;
        }
        let is_of_class = |known: &Self| known.class() == self.class();
        if log.iter().filter(|known| is_of_class(known)).count() >= LOG_LINES_PER_CLASS
            && let Some(oldest) = log.iter().position(is_of_class)
        {
            log.remove(oldest);
        }
        log.push(self);
    }
}

/// What the sender has done for a subscription since its last report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    pub subscription: SubscriptionId,
    /// `position`, `retry` and `state` apply only to this revision.
    pub revision: u64,
    pub position: FeedPosition,
    pub retry: Option<Retry>,
    /// Anything but [`State::Enabled`] disables the subscription.
    pub state: State,
    pub attempts: Vec<Attempt>,
    /// Ids of the queued messages that have had their attempt.
    pub dequeued: Vec<u128>,
}

impl Subscription {
    /// The latest attempt at the message that holds up all others. `None` unless one has failed.
    pub fn failed_attempt(&self) -> Option<&Attempt> {
        let retry = self.retry?;
        let mut attempts = self
            .log
            .iter()
            .filter(|it| it.number == retry.failures && it.outcome != AttemptOutcome::Delivered);
        // Tests and resends have the number 1 too.
        match retry.failures {
            1 => attempts.find(|it| it.at == retry.since),
            _ => attempts.next_back(),
        }
    }

    pub(crate) fn has_bounded_log(&self) -> bool {
        let lines = |class| self.log.iter().filter(|line| line.class() == class).count();
        (0..CLASSES).all(|class| lines(class) <= LOG_LINES_PER_CLASS)
    }

    fn record(&mut self, report: &Report, shards: u16) {
        self.queued.retain(|message| !report.dequeued.contains(&message.id));
        for attempt in &report.attempts {
            if attempt.message_id.len().max(attempt.kind.len()) <= NAME_BYTES_MAX {
                attempt.clone().append_to(&mut self.log);
            }
        }
        if report.revision != self.revision || !self.is_enabled() || !report.position.fits(shards) {
            return;
        }
        self.position.advance(&report.position);
        self.retry = report.retry;
        // It had stopped for lack of its admin, who has the role again.
        self.is_reported = false;
        if report.state != State::Enabled {
            self.settings.state = report.state;
            self.start_revision();
        }
    }
}

impl Catalogue {
    /// Reports about deleted subscriptions are ignored.
    pub(crate) fn record_deliveries(&mut self, reports: &[Report]) -> CatalogueOutcome {
        for report in reports {
            if let Some(known) = self.subscriptions.get_mut(&report.subscription) {
                Arc::make_mut(known).record(report, self.shards);
            }
        }
        UPDATED
    }
}
