//! The job of the system group's leader: it begins to archive what is due, and completes what the catalogue and the
//! shards show as begun.
//!
//! It keeps nothing that a new leader would need. Commands of a former leader are refused by their seal.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use api_types::problem::Problem;
use base::Context;
use base::archive::policy::is_premature;
use base::metrics::Kind;
use catalogue::archive::{ArchiveStatus, ArchivedEvent};
use catalogue::backend::{read, read_catalogue};
use catalogue::text;
use futures::StreamExt;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use ledger::{EventId, Timestamp};
use tokio::time::{Instant, sleep};

use super::{restore, seal};

/// Pause between two looks at the catalogue. A change of an archived event waits for it.
const POLL: Duration = Duration::from_millis(50);
/// Pause between two looks at the shards, for seals that a former leader has left.
const LEFTOVERS_PAUSE: Duration = Duration::from_secs(1);
/// Pause between two searches for events that are due.
const SEARCH_PAUSE_MS: u64 = 10 * 60_000;
/// Pause before the next job of an event whose job has failed.
const RETRY_PAUSE: Duration = Duration::from_secs(2);
/// Events that are archived at once. Each is in memory three times.
const ARCHIVING_MAX: usize = 2;
/// Jobs of all kinds, so restores never wait for archiving.
const JOBS_MAX: usize = 6;

enum Job {
    Restore(Arc<ArchivedEvent>),
    /// Drops or unseals an event in the shards.
    Settle {
        seal: u64,
    },
    Archive {
        seal: u64,
    },
    /// Begins to archive an event that is due.
    Begin,
    /// Begins to restore an event that a wrong clock has archived.
    Undo(Arc<ArchivedEvent>),
}

impl Job {
    fn is_archiving(&self) -> bool {
        matches!(self, Self::Archive { .. } | Self::Begin | Self::Undo(_))
    }

    async fn run(self, context: &Context, event: EventId) -> Result<(), Problem> {
        match self {
            Self::Restore(archived) => restore::restore(context, &archived).await,
            Self::Settle { seal } => seal::settle(context, event, seal).await,
            Self::Archive { seal } => seal::archive(context, event, seal).await,
            Self::Begin => seal::begin(context, event).await,
            Self::Undo(archived) => restore::begin(context, &archived).await,
        }
    }
}

struct Worker<'a> {
    context: &'a Context,
    jobs: FuturesUnordered<BoxFuture<'a, (EventId, Result<(), Problem>)>>,
    /// The events of `jobs`, and whether each is being archived.
    running: BTreeMap<EventId, bool>,
    /// Events whose last job has failed, until they are tried again.
    paused: BTreeMap<EventId, Instant>,
    due: VecDeque<(EventId, Job)>,
    searched_at: Option<Timestamp>,
    leftovers_at: Instant,
}

/// Runs until it is dropped.
pub fn run_archive(context: Context) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut worker = Worker {
            context: &context,
            jobs: FuturesUnordered::new(),
            running: BTreeMap::new(),
            paused: BTreeMap::new(),
            due: VecDeque::new(),
            searched_at: None,
            leftovers_at: Instant::now(),
        };
        loop {
            worker.start_jobs();
            let finished = tokio::select! {
                biased;
                Some(finished) = worker.jobs.next() => Some(finished),
                () = sleep(POLL) => None,
            };
            if let Some((event, result)) = finished {
                worker.finish(event, result);
            }
        }
    })
}

impl Worker<'_> {
    fn start_jobs(&mut self) {
        let now = Instant::now();
        self.paused.retain(|_, until| now < *until);
        let mut open: Vec<(EventId, Job)> = read_catalogue(&*self.context.backend, |catalogue| {
            let archive = catalogue.archive();
            let restores = archive.restoring();
            let restores = restores.map(|it| (it.event, Job::Restore(it.clone())));
            let seals = archive.sealing();
            let seals = seals.map(|(event, seal)| (event, Job::Archive { seal }));
            restores.chain(seals).collect()
        });
        if now >= self.leftovers_at {
            self.leftovers_at = now + LEFTOVERS_PAUSE;
            let seals = self.sealed_in_shards().into_iter();
            open.extend(seals.map(|(event, seal)| (event, Job::Settle { seal })));
        }
        let context = self.context;
        open.retain(|(event, _)| !self.running.contains_key(event));
        let queues = open.into_iter().map(|it| (it.0, std::iter::once(it)));
        for (event, job) in context.in_turns_by_house(queues) {
            self.start(event, job);
        }
        self.search_due();
        while self.has_room_for(&Job::Begin)
            && let Some((event, job)) = self.due.pop_front()
        {
            self.start(event, job);
        }
    }

    fn has_room_for(&self, job: &Job) -> bool {
        let archiving = self.running.values().filter(|is_archiving| **is_archiving);
        self.running.len() < JOBS_MAX && (!job.is_archiving() || archiving.count() < ARCHIVING_MAX)
    }

    fn start(&mut self, event: EventId, job: Job) {
        let is_busy = self.running.contains_key(&event) || self.paused.contains_key(&event);
        if is_busy || !self.has_room_for(&job) {
            return;
        }
        self.running.insert(event, job.is_archiving());
        let context = self.context;
        let run = async move { (event, job.run(context, event).await) };
        self.jobs.push(Box::pin(run));
    }

    fn finish(&mut self, event: EventId, result: Result<(), Problem>) {
        let was_archiving = self.running.remove(&event) == Some(true);
        if let Err(problem) = result {
            // The others would fail for the same reason. The next search finds them again.
            if was_archiving && problem.code().is_temporary() {
                self.due.clear();
            }
            let (id, why) = (text::id(event.0), problem.detail());
            tracing::warn!(event = id, why, "cannot archive or restore an event");
            let failed = &self.context.metrics.archive_jobs;
            failed.get_or_create(&Kind { kind: "failed" }).inc();
            self.paused.insert(event, Instant::now() + RETRY_PAUSE);
        }
    }

    fn sealed_in_shards(&self) -> BTreeSet<(EventId, u64)> {
        let backend = &*self.context.backend;
        let mut sealed = BTreeSet::new();
        for shard in backend.router().into_iter().flat_map(|it| it.shards()) {
            match read(backend, shard, |it, _| it.sealed_events().collect::<Vec<_>>()) {
                Ok(events) => sealed.extend(events),
                Err(error) => tracing::debug!(%error, "its leftover seals are found later"),
            }
        }
        sealed
    }

    /// Nothing leaves a restored cluster before its reconciliation, which reads the ledgers.
    fn search_due(&mut self) {
        let (backend, policy) = (&*self.context.backend, self.context.config.archive);
        let now = backend.now();
        let is_recent = |at: Timestamp| now.0.abs_diff(at.0) < SEARCH_PAUSE_MS;
        if self.searched_at.is_some_and(is_recent) || backend.is_clock_doubtful() {
            return;
        }
        self.searched_at = Some(now);
        if backend.awaits_reconciliation() || !backend.has_disk_space() {
            return self.due.clear();
        }
        self.due = read_catalogue(backend, |catalogue| {
            let archive = catalogue.archive();
            let records = catalogue.events();
            let due = records.filter(|record| policy.is_due(catalogue, record, now));
            let due = due.map(|record| record.plan.event);
            let due = due.filter(|event| archive.status(*event) == ArchiveStatus::Live);
            let early = archive.events().filter(|it| is_premature(it, now));
            let early = early.map(|it| (it.event, Job::Undo(it.clone())));
            early.chain(due.map(|event| (event, Job::Begin))).collect()
        });
    }
}
