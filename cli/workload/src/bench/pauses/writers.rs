//! Clients that write to every shard without interruption: for each shard, one buyer repeatedly reserves and
//! releases one seat. The times of the answers show when a shard was unavailable.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use api_types::client::Call;
use api_types::reserve::ReserveAnswer;
use tokio::task::JoinHandle;

use super::buyer::{Buyer, create_event, reservation};
use crate::bench::harness::{Error, Grid, Wait, join_tasks};
use crate::statistics::longest_gap_around;

/// Time between two writes: short enough to measure pauses to a few milliseconds, long enough not to cause
/// any.
const WRITE_INTERVAL: Duration = Duration::from_millis(4);
/// The nodes choose the shard of an event. At most so many are created until every shard has one.
const EVENTS_MAX: usize = 400;
const GRID: Grid = Grid::new(1, 50, 1_000);
const ANSWERS_TIMEOUT: Duration = Duration::from_secs(60);

pub(super) struct Writers {
    /// By Raft group.
    answers: BTreeMap<u32, Answers>,
    tasks: Vec<JoinHandle<Result<(), Error>>>,
    stopped: Arc<AtomicBool>,
}

/// The times of a writer's answers, in ascending order.
#[derive(Clone, Default)]
struct Answers(Arc<Mutex<Vec<Instant>>>);

impl Answers {
    fn lock(&self) -> MutexGuard<'_, Vec<Instant>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Writers {
    /// Creates events until every shard has one, and starts a writer for each shard.
    pub(super) async fn start(addresses: &[SocketAddr], shards: u16) -> Result<Self, Error> {
        let mut writers = Self {
            answers: BTreeMap::new(),
            tasks: Vec::new(),
            stopped: Arc::default(),
        };
        for _ in 0..EVENTS_MAX {
            if writers.answers.len() == usize::from(shards) {
                return Ok(writers);
            }
            writers.add_event(addresses).await?;
        }
        Err(Error::Failed(format!(
            "not all {shards} shards have an event after {EVENTS_MAX} were created"
        )))
    }

    /// Creates an event, and starts a writer if its shard has none yet.
    async fn add_event(&mut self, addresses: &[SocketAddr]) -> Result<(), Error> {
        let event = create_event(addresses, GRID.sections(1)).await?;
        let buyer = Buyer::new(addresses, 2, &format!("writer-{event}")).await?;
        let call = reservation(&event, GRID.seat_ids("S0", 0, 1));
        let order = buyer.reserve_when_open(&call).await?;
        buyer.release(order).await?;
        let group = u32::from(ledger::OrderId(order.as_u128()).home().0);
        if let Entry::Vacant(entry) = self.answers.entry(group) {
            let answers = entry.insert(Answers::default()).clone();
            let stopped = self.stopped.clone();
            self.tasks.push(tokio::spawn(write(buyer, call, answers, stopped)));
        }
        Ok(())
    }

    /// The groups of the shards that have a writer.
    pub(super) fn groups(&self) -> impl Iterator<Item = u32> {
        self.answers.keys().copied()
    }

    /// The longest time without an answer of a shard, including the gap that contains `from`.
    pub(super) fn longest_pause(&self, group: u32, from: Instant, to: Instant) -> Duration {
        longest_gap_around(&self.answers[&group].lock(), from, from, to)
    }

    /// Waits until each of these shards has answered another `count` times. Returns early if a writer has
    /// failed; [`stop`](Self::stop) then returns its error.
    pub(super) async fn await_answers(&self, groups: &[u32], count: usize) -> Result<(), Error> {
        let answered = |group: &u32| self.answers[group].lock().len();
        let wait = Wait::new(ANSWERS_TIMEOUT, Duration::from_millis(20));
        let targets: Vec<usize> = groups.iter().map(|group| answered(group) + count).collect();
        let behind = |(group, target): (&u32, &usize)| answered(group) < *target;
        while groups.iter().zip(&targets).any(behind) {
            if self.tasks.iter().any(JoinHandle::is_finished) {
                return Ok(());
            }
            wait.pause(&format!("answers of shards {groups:?}")).await?;
        }
        Ok(())
    }

    /// Stops all writers. Fails if one of them got an answer that contradicts an earlier one.
    pub(super) async fn stop(self) -> Result<(), Error> {
        self.stopped.store(true, Ordering::Relaxed);
        join_tasks(self.tasks).await.map(drop)
    }
}

/// Reserves and releases one seat until `stopped` is set. No other buyer requests the seat, so any refusal is
/// an error.
async fn write(
    buyer: Buyer,
    call: Call<ReserveAnswer>,
    answers: Answers,
    stopped: Arc<AtomicBool>,
) -> Result<(), Error> {
    while !stopped.load(Ordering::Relaxed) {
        let order = buyer.reserve(&call).await?;
        answers.lock().push(Instant::now());
        tokio::time::sleep(WRITE_INTERVAL).await;
        buyer.release(order).await?;
        answers.lock().push(Instant::now());
        tokio::time::sleep(WRITE_INTERVAL).await;
    }
    Ok(())
}
