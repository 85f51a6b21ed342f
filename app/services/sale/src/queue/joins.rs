//! Buffer of requests to join a waiting room, which are proposed to the log in batches.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use api_types::problem::{Code, Problem};
use ledger::limits::JOINS_PER_COMMAND_MAX;
use ledger::queue::Mailbox;
use ledger::{BuyerId, EventId};
use tokio::sync::oneshot;
use tokio::time::timeout;

/// The result of a join: the number of the buyer's entry in the waiting room's list of people.
pub type JoinResult = Result<u64, Problem>;

/// The maximum time for which requests to join a waiting room are collected before they are proposed to the log as one
/// batch.
const WAIT_MAX: Duration = Duration::from_millis(10);

/// A batch of waiting room joins is delayed to collect more joins only if the batch is expected to reach at least this
/// size.
const WAITING_BATCH_MIN: usize = 16;

/// The target size of a batch of waiting room joins with unverified email addresses. These joins may wait longer for a
/// full batch than verified joins do. They make up most of a large crowd, and their clients have already spent time on
/// a proof-of-work challenge.
const UNVERIFIED_BATCH: usize = 64;
const UNVERIFIED_WAIT_MAX: Duration = Duration::from_millis(50);

/// The joins that wait for the next batch, by event. Verified and unverified joins have separate instances.
pub struct Joins {
    waiting_max: usize,
    /// The next batch of waiting room joins for each event. An entry is added when the task that proposes the event's
    /// batches starts, and removed when that task ends. The entry's batch can be empty.
    by_event: Mutex<HashMap<EventId, NextBatch>>,
}

#[derive(Default)]
struct NextBatch {
    joins: Vec<PendingJoin>,
    /// The number of joins at which this batch is full, and the channel that then wakes the task that proposes the
    /// batch.
    complete: Option<(usize, oneshot::Sender<()>)>,
}

/// The way in which a person joins a waiting room. All joins of a batch are of one kind.
#[derive(Clone, Copy)]
pub enum JoinKind {
    Verified,
    /// A join with a single-use access code, which has this number.
    WithCode(u64),
    /// A join with an unverified email address. The value identifies the proof-of-work challenge that the client has
    /// solved, so that sending the same solution again gains no second entry in the waiting room.
    Unverified(u32),
}

pub struct PendingJoin {
    pub(super) buyer: BuyerId,
    pub(super) mailbox: Mailbox,
    pub(super) kind: JoinKind,
    pub(super) result: oneshot::Sender<JoinResult>,
}

impl Joins {
    /// Creates empty queues of joins. At most `waiting_max` joins can wait for each event.
    pub fn new(waiting_max: usize) -> Self {
        Self {
            waiting_max,
            by_event: Mutex::default(),
        }
    }

    /// Adds a buyer to the next batch of joins. Returns a receiver for the join's result, and `true` if the caller has
    /// to start the task that proposes the event's batches.
    #[doc(hidden)]
    pub fn enqueue(
        &self,
        event: EventId,
        buyer: BuyerId,
        mailbox: Mailbox,
        kind: JoinKind,
    ) -> Result<(oneshot::Receiver<JoinResult>, bool), Problem> {
        let (result, receiver) = oneshot::channel();
        let mut by_event = self.by_event();
        let is_first = !by_event.contains_key(&event);
        let next = by_event.entry(event).or_default();
        if next.joins.len() >= self.waiting_max {
            return Err(Problem::new(
                Code::OVERLOADED,
                "too many people are joining at the moment",
            ));
        }
        next.joins.push(PendingJoin {
            buyer,
            mailbox,
            kind,
            result,
        });
        let count = next.joins.len();
        if let Some((_, complete)) = next.complete.take_if(|(wanted, _)| count >= *wanted) {
            // Fails when the batch no longer waits.
            let _ = complete.send(());
        }
        Ok((receiver, is_first))
    }

    /// Takes the next batch of requests to join an event's waiting room. `previous` is the size of the previous batch.
    /// If the returned batch is empty, the event's queue of requests is removed and the calling task must end.
    ///
    /// Each batch is one log entry, whose overhead equals the cost of dozens of joins. So under high load, the function
    /// waits briefly for the batch to fill.
    #[doc(hidden)]
    pub async fn next_batch(&self, event: EventId, previous: usize) -> Vec<PendingJoin> {
        if let Some((wait_max, complete)) = self.expect_joins(event, previous) {
            let _ = timeout(wait_max, complete).await;
        }
        let mut by_event = self.by_event();
        let Some(next) = by_event.get_mut(&event) else {
            return Vec::new();
        };
        if next.joins.is_empty() {
            by_event.remove(&event);
            return Vec::new();
        }
        let count = next.joins.len().min(JOINS_PER_COMMAND_MAX);
        next.joins.drain(..count).collect()
    }

    /// Decides whether the next batch of waiting room joins should wait for more joins. Returns the maximum wait, and a
    /// receiver that resolves when the batch is full. Returns `None` if the batch should be proposed at once.
    fn expect_joins(&self, event: EventId, previous: usize) -> Option<(Duration, oneshot::Receiver<()>)> {
        let mut by_event = self.by_event();
        let next = by_event.get_mut(&event)?;
        let count = next.joins.len();
        let (wanted, wait_max) = match next.joins.first().map(|join| join.kind) {
            Some(JoinKind::Unverified(_)) => (UNVERIFIED_BATCH, UNVERIFIED_WAIT_MAX),
            _ => ((previous + count) * 3 / 4, WAIT_MAX),
        };
        if wanted < WAITING_BATCH_MIN || count >= wanted {
            return None;
        }
        let (complete, completed) = oneshot::channel();
        next.complete = Some((wanted, complete));
        Some((wait_max, completed))
    }

    fn by_event(&self) -> MutexGuard<'_, HashMap<EventId, NextBatch>> {
        self.by_event.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
