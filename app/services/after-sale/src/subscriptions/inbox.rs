//! The state that scanner, worker and sender share about one revision of a subscription.
//!
//! ```text
//! feed -> scanner -> Inbox::items -> worker -> Inbox::report -> sender -> catalogue
//! ```
//!
//! Invariant: every wanted fact from the worker's cursor up to `Inbox::scanned` is in `items` or being delivered.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use catalogue::deliveries::Report;
use catalogue::feed::FeedLine;
use catalogue::subscriptions::{State, Subscription};
use ledger::ShardId;
use tokio::sync::Notify;

use super::view::{cursor_of, position_of};
use crate::feed::Cursor;

/// Facts in memory for one receiver. The others wait in the feed.
pub(super) const ITEMS_MAX: usize = 256;

#[derive(Clone)]
pub(super) enum Item {
    Fact(ShardId, Arc<FeedLine>),
    /// Facts that cannot be delivered, with the type of the message that reports them.
    Gap {
        kind: &'static str,
        resume: Cursor,
    },
}

pub(super) struct Channel {
    /// As it was when its revision was first seen.
    pub subscription: Arc<Subscription>,
    pub wake_worker: Notify,
    inbox: Mutex<Inbox>,
}

pub(super) struct Inbox {
    /// The worker removes an item after its delivery.
    pub items: VecDeque<Item>,
    pub scanned: Cursor,
    /// Behind the facts that were delivered.
    delivered: Cursor,
    /// Retry state and attempts that are not committed yet. [`Self::report`] fills in the position.
    pub progress: Report,
}

impl Channel {
    pub fn new(subscription: Arc<Subscription>) -> Self {
        let cursor = cursor_of(&subscription.position);
        let inbox = Inbox {
            items: VecDeque::new(),
            scanned: cursor.clone(),
            delivered: cursor,
            progress: Report {
                subscription: subscription.id,
                revision: subscription.revision,
                position: subscription.position.clone(),
                retry: subscription.retry,
                state: subscription.settings.state,
                attempts: Vec::new(),
                dequeued: Vec::new(),
            },
        };
        Self {
            subscription,
            wake_worker: Notify::new(),
            inbox: Mutex::new(inbox),
        }
    }

    pub fn lock(&self) -> MutexGuard<'_, Inbox> {
        self.inbox.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Inbox {
    pub fn is_enabled(&self) -> bool {
        self.progress.state == State::Enabled
    }

    /// Removes the first item, which the receiver has accepted.
    pub fn pass_first(&mut self) {
        match self.items.pop_front() {
            Some(Item::Fact(group, line)) => self.delivered.pass(group, line.number),
            Some(Item::Gap { resume, .. }) => self.delivered = resume,
            None => {}
        }
        self.progress.retry = None;
        if self.items.is_empty() {
            self.delivered.clone_from(&self.scanned);
        }
    }

    pub fn has_attempts(&self) -> bool {
        !self.progress.attempts.is_empty() || !self.progress.dequeued.is_empty()
    }

    pub fn report(&mut self) -> Report {
        if self.items.is_empty() || probes::planted!(CursorBeforeDelivery) {
            self.delivered.clone_from(&self.scanned);
        }
        self.progress.position = position_of(&self.delivered);
        self.progress.clone()
    }

    /// Forgets the attempts of a report that was committed.
    pub fn confirm(&mut self, report: &Report) {
        let is_reported = |id| report.attempts.iter().any(|attempt| attempt.id == id);
        self.progress.attempts.retain(|attempt| !is_reported(attempt.id));
        self.progress.dequeued.retain(|id| !report.dequeued.contains(id));
    }
}
