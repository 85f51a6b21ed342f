//! Reads that take several locks, and must not miss an event that enters or leaves the archive meanwhile.
//!
//! An event that the local catalogue shows as archived is read from its file, which never changes. A live one is read
//! from the shards, whose replicas may have dropped it already, or not have restored it yet. Such a read is watched,
//! and repeated if it has moved.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use catalogue::EventRecord;
use catalogue::backend::catch_up_all;
use futures::future::BoxFuture;
use ledger::archive::{ArchiveMark, MarkState};
use ledger::{EventId, Ledger, ShardId};

use super::any_event::AnyEvent;
use crate::Context;

const ATTEMPTS_MAX: usize = 5;

/// The marks of some live events in the local replicas of all shards, from before a read.
#[derive(Clone, Default)]
pub struct MoveWatch {
    events: Vec<EventId>,
    /// With the number of the shard's drops.
    shards: Vec<(ShardId, u64, Vec<Option<ArchiveMark>>)>,
}

impl MoveWatch {
    /// `None` if a replica lacks one of the events.
    pub fn begin(context: &Context, events: Vec<EventId>) -> Result<Option<Self>, Problem> {
        let mut shards = Vec::new();
        for shard in context.router()?.shards() {
            let (drops, marks) = context.read(shard, |it, _| (it.drops(), marks(it, &events)))?;
            if marks.iter().flatten().any(|it| it.state == MarkState::Dropped) {
                return Ok(None);
            }
            shards.push((shard, drops, marks));
        }
        Ok(Some(Self { events, shards }))
    }

    /// Whether a replica may have dropped one of the events since [`Self::begin`].
    pub fn has_moved(&self, context: &Context) -> Result<bool, Problem> {
        for (shard, drops, before) in &self.shards {
            let differs = |it: &Ledger| it.drops() != *drops && marks(it, &self.events) != *before;
            if context.read(*shard, |ledger, _| differs(ledger))? {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

fn marks(ledger: &Ledger, events: &[EventId]) -> Vec<Option<ArchiveMark>> {
    events.iter().map(|event| ledger.archive_mark(*event)).collect()
}

/// An event with the context that has its orders.
#[derive(Clone)]
pub struct OpenEvent {
    pub context: Context,
    pub record: Arc<EventRecord>,
    watch: MoveWatch,
}

impl OpenEvent {
    /// For readers that cannot begin again.
    ///
    /// # Errors
    /// `NOT_READY` if what was read so far may be incomplete.
    pub fn check_unmoved(&self) -> Result<(), Problem> {
        if self.watch.has_moved(&self.context)? {
            Err(moving())
        } else {
            Ok(())
        }
    }
}

impl Context {
    /// Repeats `attempt` while it returns `None`, which means that an event has moved. All replicas catch up in
    /// between.
    pub async fn until_unmoved<T, F: Future<Output = Result<Option<T>, Problem>>>(
        &self,
        attempt: impl Fn() -> F,
    ) -> Result<T, Problem> {
        let live = self.live();
        for _ in 0..ATTEMPTS_MAX {
            let attempt = attempt();
            if let Some(result) = attempt.await? {
                return Ok(result);
            }
            catch_up_all(&*live.backend, live.config.limits.deadline).await?;
        }
        Err(moving())
    }

    /// Loads the file of an archived event. `None` if there is no such event.
    pub fn open_event(&self, event: EventId) -> BoxFuture<'_, Result<Option<OpenEvent>, Problem>> {
        Box::pin(self.until_unmoved(move || async move {
            let (context, watch) = match self.any_event_or_phase(event) {
                None => return Ok(Some(None)),
                Some(AnyEvent::Live(_)) => {
                    let live = self.live();
                    let watch = MoveWatch::begin(&live, vec![event])?;
                    (live, watch)
                }
                Some(AnyEvent::Archived(it)) => (self.in_archive(&it).await?, Some(MoveWatch::default())),
            };
            let open = context.backend.event(event).zip(watch);
            Ok(open.map(|(record, watch)| Some(OpenEvent { context, record, watch })))
        }))
    }

    /// Reads one event wherever it is. `read` is repeated if the event has moved. `None` if there is no such event.
    pub async fn read_event<T, F: Future<Output = Result<T, Problem>>>(
        &self,
        event: EventId,
        read: impl Fn(OpenEvent) -> F,
    ) -> Result<Option<T>, Problem> {
        for _ in 0..ATTEMPTS_MAX {
            let Some(open) = self.open_event(event).await? else {
                return Ok(None);
            };
            let reading = read(open.clone());
            let result = reading.await;
            if !open.watch.has_moved(&open.context)? {
                return result.map(Some);
            }
        }
        Err(moving())
    }
}

fn moving() -> Problem {
    let detail = "an event is being archived or restored; try again in a moment";
    Problem::new(Code::NOT_READY, detail).retry_after_s(1)
}
