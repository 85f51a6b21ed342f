//! Implements openraft's state machine: applies committed entries, passes the outcomes to the callers, and
//! builds and installs snapshots.
//!
//! The state is only in memory. After a restart it is restored from the newest snapshot and the log entries
//! behind it, which openraft replays. A caller is answered after the applied index was published, so a read
//! that waits for that index sees the caller's write.
//!
//! If the state machine panics, the replica [halts](crate::halt). openraft counts the following entries as
//! applied; [`Applied`] does not.

mod quarantine;

use std::io;
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex, MutexGuard};

use bytes::Bytes;
use futures::{Stream, StreamExt};
use openraft::storage::{ApplyResponder, EntryResponder, RaftStateMachine};
use openraft::{AsyncRuntime, EntryPayload, OptionalSend, RaftSnapshotBuilder};
use probes::planted;

use crate::check_state::{Checks, is_checkpoint};
use crate::entry_observer::{AppliedEntry, AppliedProposal, EntryObserver, RestoredState};
use crate::error::StartError;
use crate::feed::{Facts, Feed, Files};
use crate::halt::{self, Halt};
use crate::machine::{self, FrozenState, Machine, UnsupportedEntry};
use crate::runtime::UsherRuntime;
use crate::storage::{HaltRecord, LogStore, QuarantineFiles, SnapshotData, SnapshotStore, codec};
use crate::types::{Batch, Entry, LogId, Outcomes, SnapshotMeta, SnapshotOf, StoredMembership, TypeConfig};
use crate::{skip_marker, watch};

/// How far a replica has applied its log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Applied {
    /// Index of the last applied entry; 0 before the first one.
    pub index: u64,
    pub term: u64,
    /// Time of the newest stamp in the state, in ms since the Unix epoch; 0 before the first one.
    pub at_ms: u64,
    /// See [`Machine::next_due_ms`].
    pub next_due_ms: Option<u64>,
}

/// A replica's state machine and the position up to which it has applied the log.
#[derive(Clone)]
pub(crate) struct Replica {
    inner: Arc<Mutex<Inner>>,
}

struct Inner {
    machine: Box<dyn Machine>,
    last: Option<LogId>,
    membership: StoredMembership,
    at_ms: u64,
    /// The ranges of the log that applied skip markers have voided.
    skipped: Vec<RangeInclusive<u64>>,
}

impl Replica {
    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner
            .lock()
            .expect("a panic of the state machine must end the replica")
    }

    /// The last applied index, and the digest of the state.
    pub(crate) fn digest(&self) -> (u64, [u8; 32]) {
        let inner = self.lock();
        (index_of(&inner.last), inner.machine.digest())
    }

    /// The ranges of the log that applied skip markers have voided.
    pub(crate) fn skipped(&self) -> Vec<RangeInclusive<u64>> {
        self.lock().skipped.clone()
    }

    /// See [`Machine::is_checkable`].
    pub(crate) fn is_checkable(&self) -> bool {
        self.lock().machine.is_checkable()
    }

    /// See [`Machine::first_command`].
    pub(crate) fn first_command(&self) -> Option<Bytes> {
        self.lock().machine.first_command()
    }

    /// See [`Machine::reset_clock_command`].
    pub(crate) fn reset_clock_command(&self) -> Option<Bytes> {
        self.lock().machine.reset_clock_command()
    }

    /// See [`Machine::stamped_ms`]; also covers state machines that do not store it.
    pub(crate) fn stamped_ms(&self) -> u64 {
        let inner = self.lock();
        inner.at_ms.max(inner.machine.stamped_ms())
    }

    /// See [`Machine::tick_command`].
    pub(crate) fn tick_command(&self) -> Bytes {
        self.lock().machine.tick_command()
    }
}

impl Inner {
    fn next_index(&self) -> u64 {
        self.last.map_or(0, |last| last.index() + 1)
    }

    fn snapshot_meta(&self) -> SnapshotMeta {
        SnapshotMeta {
            last_log_id: self.last,
            last_membership: self.membership.clone(),
        }
    }

    fn applied(&self) -> Applied {
        Applied {
            index: index_of(&self.last),
            term: self.last.as_ref().map_or(0, |id| id.committed_leader_id().term),
            at_ms: self.at_ms.max(self.machine.stamped_ms()),
            next_due_ms: self.machine.next_due_ms(),
        }
    }

    fn apply(&mut self, entry: &Entry, awaited: bool) -> Result<Outcomes, UnsupportedEntry> {
        let log_id = entry.log_id;
        let outcomes = match &entry.payload {
            EntryPayload::Blank => Outcomes::default(),
            EntryPayload::Membership(membership) => {
                self.membership = StoredMembership::new(Some(log_id), membership.clone());
                Outcomes::default()
            }
            EntryPayload::Normal(batch) => {
                let outcomes = self.machine.apply(machine_entry(log_id, batch, awaited))?;
                self.at_ms = batch.stamp.at_ms;
                assert!(
                    !awaited || outcomes.len() == batch.commands.len(),
                    "a state machine answers every command"
                );
                Outcomes(outcomes)
            }
        };
        self.last = Some(log_id);
        Ok(outcomes)
    }
}

fn machine_entry(log_id: LogId, batch: &Batch, awaited: bool) -> machine::Entry<'_> {
    machine::Entry {
        index: log_id.index(),
        term: log_id.committed_leader_id().term,
        stamp: batch.stamp,
        commands: &batch.commands,
        awaited,
    }
}

/// The entry that a skip marker names; `None` for all other entries.
fn skipped_from(entry: &Entry) -> Option<u64> {
    match &entry.payload {
        EntryPayload::Normal(batch) => skip_marker::named_entry(batch),
        _ => None,
    }
}

/// openraft with this state machine.
pub(crate) type Raft = openraft::Raft<TypeConfig, Applier>;

/// A group's state machine, as openraft calls it.
pub struct Applier {
    group: u32,
    replica: Replica,
    log: LogStore,
    snapshots: SnapshotStore,
    feed: Feed,
    applied: watch::Sender<Applied>,
    halt: watch::Sender<Option<Halt>>,
    halt_record: HaltRecord,
    /// The entries that the markers in the log named at the start. They are not applied even if this release
    /// could, because the other replicas have skipped them.
    marked: Vec<u64>,
    /// While the replica is halted: the last entry that openraft has passed, and the membership as of it.
    passed: Option<(Option<LogId>, StoredMembership)>,
    checks: Arc<Checks>,
    /// The state is not copied at checkpoints before this index.
    next_checkpoint: u64,
    observer: Option<Arc<dyn EntryObserver>>,
}

/// What a replica keeps on disk.
pub(crate) struct ReplicaStores {
    pub log: LogStore,
    pub snapshots: SnapshotStore,
    pub feed_files: Arc<Files>,
    pub halt_record: HaltRecord,
}

impl Applier {
    /// Restores the newest snapshot into an empty state machine.
    pub(crate) async fn open(
        group: u32,
        mut machine: Box<dyn Machine>,
        stores: ReplicaStores,
        halt: watch::Sender<Option<Halt>>,
        checks: Arc<Checks>,
        observer: Option<Arc<dyn EntryObserver>>,
    ) -> Result<(Self, Replica, watch::Receiver<Applied>), StartError> {
        let ReplicaStores {
            log,
            snapshots,
            feed_files,
            halt_record,
        } = stores;
        let mut last = None;
        let mut membership = StoredMembership::default();
        if let Some(reader) = snapshots.reader().await? {
            probes::reached(probes::Mark::StartedFromSnapshot);
            let meta = reader.meta.clone();
            let restore = move || (reader.restore(&mut *machine), machine);
            let ended = UsherRuntime::spawn_blocking(restore).await;
            let restored;
            (restored, machine) = ended.map_err(|error| StartError::Group {
                group,
                reason: format!("its snapshot cannot be restored: {error}"),
            })?;
            restored?.map_err(|source| StartError::Restore { group, source })?;
            last = meta.last_log_id;
            membership = meta.last_membership;
        }
        if let Some(observer) = &observer {
            observer.restored(RestoredState {
                group,
                index: index_of(&last),
                at_start: true,
                digest: &|| machine.digest(),
            });
        }
        let feed = Feed::open(feed_files, group, machine.feed_end()).await;
        let feed = feed.map_err(|error| StartError::Group {
            group,
            reason: format!("its feed cannot be opened: {error}"),
        })?;
        let markers = skip_marker::ranges(&log.read_encoded(.., usize::MAX));
        let (skipped, marked): (Vec<_>, Vec<_>) =
            markers.into_iter().partition(|range| *range.end() <= index_of(&last));
        let inner = Inner {
            at_ms: machine.stamped_ms(),
            machine,
            last,
            membership,
            skipped,
        };
        let (sender, receiver) = watch::channel(inner.applied());
        let replica = Replica {
            inner: Arc::new(Mutex::new(inner)),
        };
        let snapshot = last.as_ref().map(codec::entry_id);
        let quarantine = QuarantineFiles::read(checks.files.disk(), group, snapshot).await?;
        let mut applier = Self {
            group,
            replica: replica.clone(),
            log,
            snapshots,
            feed,
            applied: sender,
            halt,
            halt_record,
            marked: marked.iter().map(|range| *range.start()).collect(),
            passed: None,
            checks,
            next_checkpoint: 0,
            observer,
        };
        if let Some(record) = quarantine.filter(|_| !planted!(QuarantineForgotten)) {
            applier.hide(record);
        }
        Ok((applier, replica, receiver))
    }

    pub(crate) fn feed(&self) -> &Feed {
        &self.feed
    }
}

/// The result of passing an entry to the state machine.
enum Step {
    Applied(Outcomes, Applied, Option<Facts>),
    /// The message of the panic, and an empty machine.
    Panicked(String, Box<dyn Machine>),
}

impl Applier {
    fn step(&self, entry: &Entry, awaited: bool) -> io::Result<Step> {
        let mut inner = self.replica.lock();
        match halt::contain(|| inner.apply(entry, awaited)) {
            Ok(Ok(outcomes)) => {
                let facts = inner.machine.take_facts();
                Ok(Step::Applied(outcomes, inner.applied(), facts))
            }
            Ok(Err(error)) => {
                tracing::error!(group = self.group, %error, "this replica stops");
                Err(io::Error::new(io::ErrorKind::Unsupported, error))
            }
            Err(panic) => match inner.machine.discard() {
                Some(empty) => Ok(Step::Panicked(halt::message(&*panic), empty)),
                None => std::panic::resume_unwind(panic),
            },
        }
    }

    /// `awaited`: callers on this node were waiting for the entry, so nobody has answered them.
    async fn halt_at(&mut self, log_id: LogId, reason: String, has_state: bool, awaited: bool) {
        let (index, term) = (log_id.index(), log_id.committed_leader_id().term);
        let is_recorded = if awaited {
            self.halt_record.write(index, term).await.map(|()| true)
        } else {
            self.halt_record.names(index, term).await
        };
        let is_unanswered = is_recorded.unwrap_or_else(|error| {
            tracing::warn!(group = self.group, %error, "the record of the halt is unavailable");
            awaited
        });
        self.passed = Some((Some(log_id), self.replica.lock().membership.clone()));
        self.halt.publish(Some(Halt {
            index,
            term,
            reason,
            has_state,
            is_unanswered,
            is_left_behind: false,
            quarantine: None,
        }));
    }

    /// Replaces the discarded state by the one before entry `index`.
    async fn rebuild(&self, index: u64, empty: Box<dyn Machine>) -> io::Result<()> {
        let skipped = self.replica.skipped();
        let is_skipped = |index| skipped.iter().any(|range| range.contains(&index));
        let state = halt::state_before(index, empty, &self.log, &self.snapshots, is_skipped).await?;
        let replica = self.replica.clone();
        let restore = move || {
            let mut parts = state.parts().map(Ok);
            replica.lock().machine.restore_from(&mut parts)
        };
        let restored = UsherRuntime::spawn_blocking(restore).await?;
        restored.map_err(io::Error::other)?;
        self.halt.publish_if(|halt| {
            if let Some(halt) = halt {
                halt.has_state = true;
            }
            true
        });
        Ok(())
    }

    /// Passes over an entry while the replica is halted. Returns true at the marker that ends the halt.
    fn pass(&mut self, entry: &Entry) -> bool {
        let Some((last, membership)) = &mut self.passed else {
            return false;
        };
        *last = Some(entry.log_id);
        if let EntryPayload::Membership(changed) = &entry.payload {
            *membership = StoredMembership::new(Some(entry.log_id), changed.clone());
        }
        let halted_at = self.halt.borrow().as_ref().and_then(Halt::panicked_at);
        let Some(first) = skipped_from(entry).filter(|first| Some(*first) == halted_at) else {
            return false;
        };
        let (group, marker) = (self.group, entry.log_id.index());
        let applied = {
            let mut inner = self.replica.lock();
            (inner.last, inner.membership) = (Some(entry.log_id), membership.clone());
            inner.skipped.push(first..=marker);
            inner.applied()
        };
        tracing::warn!(group, first, marker, "skipped entries for an operator");
        self.resume(applied);
        true
    }

    /// Publishes the position of a state that is valid again.
    fn resume(&mut self, applied: Applied) {
        self.applied.publish(applied);
        if self.passed.take().is_some() {
            self.halt.publish(None);
        }
    }

    async fn apply_entry(&mut self, entry: Entry, responder: Option<ApplyResponder<TypeConfig>>) -> io::Result<()> {
        let (group, index) = (self.group, entry.log_id.index());
        if self.passed.is_none() && self.marked.contains(&index) {
            let reason = "an operator is skipping it".to_owned();
            self.halt_at(entry.log_id, reason, true, false).await;
        }
        // A responder that is dropped tells its callers that the outcome is unknown.
        if self.passed.is_some() {
            if let (true, Some(responder)) = (self.pass(&entry), responder) {
                responder.send(Outcomes::default());
            }
            return Ok(());
        }
        if let Some(first) = skipped_from(&entry) {
            return Err(io::Error::other(format!(
                "this replica has applied entry {first}, which the others have skipped: replace this node"
            )));
        }
        let (outcomes, applied, facts) = match self.step(&entry, responder.is_some())? {
            Step::Applied(outcomes, applied, facts) => (outcomes, applied, facts),
            Step::Panicked(reason, empty) => {
                tracing::error!(group, index, reason, "an entry panicked: this group halts");
                self.halt_at(entry.log_id, reason, false, responder.is_some()).await;
                drop(responder);
                self.rebuild(index, empty).await?;
                return Ok(());
            }
        };
        // Before the entry is published: a caller that was answered finds its facts.
        if let Some(facts) = facts {
            self.feed.append(facts).await?;
        }
        if is_checkpoint(&entry.payload) {
            self.submit_checkpoint(entry.log_id);
        }
        self.notify_observer(&entry, applied, &outcomes, responder.is_some());
        tracing::trace!(group = self.group, index = applied.index, "applied");
        self.applied.publish(applied);
        if let Some(responder) = responder {
            responder.send(outcomes);
        }
        Ok(())
    }

    /// Replaces the state by another replica's snapshot.
    async fn load(&mut self, meta: &SnapshotMeta, data: SnapshotData) -> io::Result<Applied> {
        self.drop_doubtful_facts().await?;
        self.feed.seal();
        self.feed.write().await?;
        // It must be durable before openraft purges the log up to it.
        if let SnapshotData::Received(received) = data {
            received.keep().await?;
        }
        let reader = self.snapshots.reader().await.map_err(io::Error::other)?;
        let reader = reader.filter(|reader| reader.meta.last_log_id == meta.last_log_id);
        let reader = reader.ok_or_else(|| io::Error::other("another snapshot is newer"))?;
        let replica = self.replica.clone();
        let restore = move || {
            let (mut inner, meta) = (replica.lock(), reader.meta.clone());
            let restored = reader.restore(&mut *inner.machine);
            restored.map_err(io::Error::other)?.map_err(io::Error::other)?;
            // The clock may have been reset in an entry that the snapshot replaces.
            inner.at_ms = inner.machine.stamped_ms();
            inner.last = meta.last_log_id;
            inner.membership = meta.last_membership;
            io::Result::Ok((inner.applied(), inner.machine.feed_end()))
        };
        let (applied, feed_end) = UsherRuntime::spawn_blocking(restore).await??;
        self.feed.skip_to(feed_end);
        probes::reached(probes::Mark::SnapshotInstalled);
        if let Some(observer) = &self.observer {
            observer.restored(RestoredState {
                group: self.group,
                index: applied.index,
                at_start: false,
                digest: &|| self.replica.digest().1,
            });
        }
        tracing::info!(group = self.group, index = applied.index, "installed a snapshot");
        Ok(applied)
    }

    fn notify_observer(&self, entry: &Entry, applied: Applied, outcomes: &Outcomes, awaited: bool) {
        let Some(observer) = &self.observer else {
            return;
        };
        let entry = match &entry.payload {
            EntryPayload::Normal(batch) => Some(machine_entry(entry.log_id, batch, awaited)),
            _ => None,
        };
        observer.replicated(AppliedEntry {
            group: self.group,
            index: applied.index,
            term: applied.term,
            entry,
            outcomes: &outcomes.0,
            digest: &|| self.replica.digest().1,
        });
        // Only the node that proposed an entry has callers to answer.
        if let Some(entry) = entry.filter(|_| awaited) {
            observer.applied(AppliedProposal {
                group: self.group,
                entry,
                outcomes: &outcomes.0,
            });
        }
    }
}

impl RaftStateMachine<TypeConfig> for Applier {
    type SnapshotData = SnapshotData;
    type SnapshotBuilder = SnapshotBuilder;

    async fn applied_state(&mut self) -> Result<(Option<LogId>, StoredMembership), io::Error> {
        if let Some((last, membership)) = &self.passed {
            return Ok((*last, membership.clone()));
        }
        let inner = self.replica.lock();
        Ok((inner.last, inner.membership.clone()))
    }

    async fn apply<S>(&mut self, mut entries: S) -> Result<(), io::Error>
    where
        S: Stream<Item = Result<EntryResponder<TypeConfig>, io::Error>> + Unpin + OptionalSend,
    {
        while let Some(next) = entries.next().await {
            let (entry, responder) = next?;
            self.apply_entry(entry, responder).await?;
        }
        Ok(())
    }

    /// A halted replica builds no snapshot: openraft would purge the entries that it has not applied.
    async fn try_create_snapshot_builder(&mut self, _force: bool) -> Option<SnapshotBuilder> {
        match self.passed {
            Some(_) => None,
            None => Some(self.get_snapshot_builder().await),
        }
    }

    async fn get_snapshot_builder(&mut self) -> SnapshotBuilder {
        if !planted!(SnapshotBeforeFeed) {
            self.feed.seal();
        }
        let inner = self.replica.lock();
        SnapshotBuilder {
            group: self.group,
            meta: inner.snapshot_meta(),
            state: Some(inner.machine.freeze()),
            snapshots: self.snapshots.clone(),
            feed: self.feed.clone(),
        }
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMeta, data: SnapshotData) -> Result<(), io::Error> {
        let applied = self.load(meta, data).await?;
        self.end_quarantine().await;
        self.resume(applied);
        Ok(())
    }

    /// Reads no file, because an error here would stop the node.
    async fn get_current_snapshot(&mut self) -> io::Result<Option<SnapshotOf<SnapshotData>>> {
        Ok(self.snapshots.newest().map(|meta| SnapshotOf {
            meta,
            snapshot: SnapshotData::Newest,
        }))
    }
}

/// Writes a captured state as a snapshot while further entries are applied.
pub struct SnapshotBuilder {
    group: u32,
    meta: SnapshotMeta,
    state: Option<Box<dyn FrozenState>>,
    snapshots: SnapshotStore,
    feed: Feed,
}

impl RaftSnapshotBuilder<TypeConfig> for SnapshotBuilder {
    type SnapshotData = SnapshotData;

    async fn build_snapshot(&mut self) -> io::Result<SnapshotOf<SnapshotData>> {
        let state = self.state.take();
        let state = state.expect("openraft uses a snapshot builder once");
        // The log from which the facts follow is purged after the snapshot.
        self.feed.write().await?;
        self.snapshots.save_state(&self.meta, state).await?;
        tracing::info!(
            group = self.group,
            index = index_of(&self.meta.last_log_id),
            "built a snapshot"
        );
        Ok(SnapshotOf {
            meta: self.meta.clone(),
            snapshot: SnapshotData::Newest,
        })
    }
}

/// The index of a log id; 0 for `None`.
pub(crate) fn index_of(id: &Option<LogId>) -> u64 {
    id.as_ref().map_or(0, |id| id.index())
}
