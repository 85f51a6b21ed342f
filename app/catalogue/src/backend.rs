//! The port through which payments and the HTTP API use the cluster: they propose commands and read local replicas.
//! A node implements it with Raft, tests implement it with plain ledgers.

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use cluster::route::Router;
use futures::future::{BoxFuture, try_join_all};
use ledger::queue::RoomView;
use ledger::seats::SeatsView;
use ledger::{Command, EventId, Ledger, Outcome, ShardId, Timestamp};
use people::{HouseId, People, PeopleCommand, PeopleOutcome};

use crate::archive::{ArchiveKey, ArchivedEvent, Found};
use crate::blobs::BlobStore;
use crate::feed::{FeedError, FeedLine};
use crate::subscriptions::{Subscription, SubscriptionId, Subscriptions};
use crate::{
    AuditEntry, AuditRecord, Catalogue, CatalogueCommand, CatalogueOutcome, Closing, Drafts, EventRecord, House, KeyId,
    KeyRecord, Lookup, Restore,
};

/// The system group, where a method of [`Backend`] or a [`BackendError`] names a shard.
pub const SYSTEM: ShardId = ShardId(cluster::SYSTEM_GROUP as u16);

/// A command's outcome and its log entry.
#[derive(Clone, Debug)]
pub struct Committed<T> {
    pub index: u64,
    /// The entry's time stamp.
    pub at: Timestamp,
    pub outcome: T,
}

/// A command was not decided, or its outcome is unknown.
///
/// Only [`BackendError::OutcomeUnknown`] leaves open whether the command was applied; after all others it was not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BackendError {
    /// No leader was found before the deadline.
    #[error("no leader for shard {shard}")]
    NoLeader { shard: ShardId },
    /// The leader's queue is full.
    #[error("shard {shard} is overloaded")]
    Overloaded { shard: ShardId },
    /// The command is larger than a log entry may be.
    #[error("the command is too large")]
    TooLarge,
    /// The command may or may not have been applied. Repeating it with the same ids is safe and returns its outcome.
    #[error("outcome unknown")]
    OutcomeUnknown,
    #[error("the node is stopping")]
    Stopping,
    /// The disk of the shard's leader is almost full.
    #[error("the disk of shard {shard}'s leader is full")]
    DiskFull { shard: ShardId },
    /// This node's replica has halted at an entry that panics, until an operator acts.
    #[error("shard {shard} has halted; its operators have to restore it")]
    Halted { shard: ShardId },
    /// The command changes an archived event, which has not returned before the deadline.
    #[error("the event is being restored from the archive; try again in a moment")]
    Restoring,
    /// The command changes an archived event, which would exceed a cap.
    #[error("there is no room to restore this archived event; archive others first")]
    NoRoomToRestore,
    #[error(transparent)]
    NoReplica(#[from] NoReplica),
}

/// This node cannot read a shard: it has no replica, or rebuilds its state after a panic. That says nothing about the
/// shard's data, so no caller may take it for an empty result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("this node has no replica of shard {shard}")]
pub struct NoReplica {
    pub shard: ShardId,
}

/// A reason why a node is not ready.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Missing {
    /// Stable name for programs.
    pub what: &'static str,
    /// Explanation and remedy for operators.
    pub detail: String,
}

/// How fresh a local replica is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Freshness {
    /// Last log index applied by this replica.
    pub index: u64,
    /// The replica contains everything that was committed at least this many milliseconds ago.
    pub age_ms: u64,
}

/// Commands to shards, and reads of their local replicas.
pub trait Shards: Send + Sync + 'static {
    /// Wall clock for deadlines and tokens. Business rules use the time in the log instead.
    fn now(&self) -> Timestamp;

    /// Proposes a command to a shard and waits for its outcome, at most for `deadline`. That includes the steps that
    /// it needs in other shards.
    ///
    /// # Errors
    /// See [`BackendError`] for which errors mean "not applied".
    fn propose(
        &self,
        shard: ShardId,
        command: Command,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Committed<Outcome>, BackendError>>;

    /// Calls `look` with the local replica of a shard. `look` has to be fast, because it holds a lock.
    ///
    /// # Errors
    /// `look` was not called.
    fn read(&self, shard: ShardId, look: &mut dyn FnMut(&Ledger, Freshness)) -> Result<(), NoReplica>;

    /// Resolves when the local replica of `shard` has applied an entry after `index`.
    fn changed(&self, shard: ShardId, index: u64) -> BoxFuture<'_, ()>;

    /// As [`Self::read`], for the seats of one event. This and the following methods also work on a front node.
    fn read_seats(
        &self,
        shard: ShardId,
        event: EventId,
        look: &mut dyn FnMut(SeatsView<'_>, Freshness),
    ) -> Result<(), NoReplica> {
        self.read(shard, &mut |ledger, freshness| {
            look(ledger.seats_view(event), freshness);
        })
    }

    /// As [`Self::read`], for the waiting room of one event: `None` if the shard has none.
    fn read_room(
        &self,
        shard: ShardId,
        event: EventId,
        look: &mut dyn FnMut(Option<RoomView<'_>>, Freshness),
    ) -> Result<(), NoReplica> {
        self.read(shard, &mut |ledger, freshness| {
            look(ledger.waiting_room(event).map(|it| it.view()), freshness);
        })
    }

    /// As [`Self::changed`], for readers of [`Self::read_seats`].
    fn seats_changed(&self, shard: ShardId, _: EventId, index: u64) -> BoxFuture<'_, ()> {
        self.changed(shard, index)
    }

    /// Answers from a replica, which may lag.
    fn look_up(&self, shard: ShardId, lookup: Lookup) -> BoxFuture<'_, Result<Option<u64>, NoReplica>> {
        Box::pin(async move {
            let mut answer = None;
            self.read(shard, &mut |ledger, _| answer = lookup.answer(ledger))?;
            Ok(answer)
        })
    }
}

/// The part of a [`Backend`] that a front has too: the state that the routes of a sale read.
pub trait SaleBackend: Shards {
    /// Fills `bytes` from a cryptographic random number generator.
    fn entropy(&self, bytes: &mut [u8]);

    /// Maps sections, buyers and orders to shards. `None` until the cluster is initialized.
    fn router(&self) -> Option<Router>;

    /// The cluster version in the local catalogue replica. Shards are told it a moment later.
    fn version(&self) -> u16;

    /// Calls `look` with the local catalogue replica. `look` has to be fast, because it holds a lock.
    fn read_catalogue(&self, look: &mut dyn FnMut(&Catalogue));

    /// The summary of an event that is archived or being restored, in the local catalogue replica.
    fn archived_event(&self, event: EventId) -> Option<Arc<ArchivedEvent>> {
        let mut archived = None;
        self.read_catalogue(&mut |catalogue| archived = catalogue.archive().event(event).cloned());
        archived
    }

    /// A live event or phase of the local catalogue replica.
    fn event(&self, event: EventId) -> Option<Arc<EventRecord>>;

    /// What a house says about itself, in the local catalogue replica.
    fn house(&self, house: HouseId) -> Option<Arc<House>>;

    /// The restores and the repairs of shards that this state has been through, oldest first.
    fn restores(&self) -> Vec<Restore>;

    /// Waits until the local replica of `shard` contains everything that was acknowledged before this call (ReadIndex),
    /// so that a following [`Shards::read`] is linearizable.
    fn catch_up(&self, shard: ShardId, deadline: Duration) -> BoxFuture<'_, Result<(), BackendError>>;

    /// Resolves when the node begins to stop. Endless responses end then.
    fn stopping(&self) -> BoxFuture<'_, ()> {
        Box::pin(std::future::pending())
    }

    /// Whether leaders have enough disk space to accept new orders. Orders in progress continue in any case.
    fn has_disk_space(&self) -> bool;

    /// # Errors
    /// All reasons why this node cannot serve buyers now: a group without a leader, an old replica, draining, and so
    /// on.
    fn ready(&self) -> Result<(), Vec<Missing>>;
}

/// Access to all replicated state machines through a core node.
pub trait Backend: SaleBackend {
    /// Looks keys up in this node's index of the archive. An incomplete index has the time `wait` to become complete.
    fn find_archived(&self, keys: Vec<ArchiveKey>, wait: Duration) -> BoxFuture<'_, Found>;

    /// All live events of the local catalogue replica, without the phases of tours.
    fn events(&self) -> Vec<Arc<EventRecord>>;

    /// The files to which the catalogue refers: archives, hall plans and pictures.
    fn blobs(&self) -> &dyn BlobStore;

    /// All drafts of events of the local catalogue replica.
    fn drafts(&self) -> Drafts;

    /// The closings of a house's tills with their numbers, in the local catalogue replica.
    fn closings(&self, house: HouseId) -> Vec<(u32, Arc<Closing>)>;

    /// All subscriptions of the local catalogue replica.
    fn subscriptions(&self) -> Subscriptions;

    /// A subscription of the local catalogue replica.
    fn subscription(&self, id: SubscriptionId) -> Option<Arc<Subscription>>;

    /// The records of the local audit log whose details contain this text, oldest first.
    fn audit_records(&self, text: &str) -> Vec<AuditRecord>;

    /// The numbers of a group's feed, from the oldest fact that is kept to the next fact that the local replica will
    /// add. [`SYSTEM`] has a feed too. Empty for an unknown group.
    fn feed_range(&self, group: ShardId) -> Range<u64>;

    /// Consecutive facts of a group from number `from` on: at most `limit`, and at least one unless the local replica
    /// has not reached `from`. It may wait for the disk, so callers set a deadline.
    fn read_feed(&self, group: ShardId, from: u64, limit: usize) -> BoxFuture<'_, Result<Vec<FeedLine>, FeedError>>;

    /// As [`Catalogue::awaits_reconciliation`], in the local replica.
    fn awaits_reconciliation(&self) -> bool;

    /// Whether this node's clock has jumped and may be wrong. Nothing is archived or erased by schedule then.
    fn is_clock_doubtful(&self) -> bool {
        false
    }

    /// An API key of the local catalogue replica.
    fn api_key(&self, key: KeyId) -> Option<KeyRecord>;

    /// The keys with the role `gate` for the events of a house, in the local catalogue replica.
    fn gate_keys(&self, house: HouseId) -> Vec<(KeyId, KeyRecord)>;

    /// Whether all shards of an event have installed its newest version, according to the local replica.
    fn installed_everywhere(&self, event: EventId) -> bool;

    /// Proposes a command to the catalogue. If it is granted, the same log entry adds `by` to the audit log.
    fn propose_catalogue(
        &self,
        by: AuditEntry,
        command: CatalogueCommand,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Committed<CatalogueOutcome>, BackendError>>;

    /// Proposes a change of the catalogue that follows from the state. Nobody has asked for it, so it is not in the
    /// audit log.
    fn propose_own_change(
        &self,
        command: CatalogueCommand,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Committed<CatalogueOutcome>, BackendError>>;

    /// Proposes a command to the people's store. If it is accepted, the same log entry adds `by` to the audit log, if
    /// given.
    fn propose_people(
        &self,
        by: Option<AuditEntry>,
        command: PeopleCommand,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Committed<PeopleOutcome>, BackendError>>;

    /// Calls `look` with the local replica of the people's store. `look` has to be fast, because it holds a lock.
    fn read_people(&self, look: &mut dyn FnMut(&People, Freshness));
}

/// [`Shards::read`] with a result.
///
/// # Errors
/// `look` was not called.
pub fn read<T>(
    shards: &dyn Shards,
    shard: ShardId,
    look: impl FnOnce(&Ledger, Freshness) -> T,
) -> Result<T, NoReplica> {
    let (mut look, mut result) = (Some(look), None);
    shards.read(shard, &mut |ledger, freshness| {
        if let Some(look) = look.take() {
            result = Some(look(ledger, freshness));
        }
    })?;
    result.ok_or(NoReplica { shard })
}

/// [`Backend::read_people`] with a result.
pub fn read_people<T>(backend: &dyn Backend, look: impl FnOnce(&People, Freshness) -> T) -> T {
    let (mut look, mut result) = (Some(look), None);
    backend.read_people(&mut |people, freshness| {
        if let Some(look) = look.take() {
            result = Some(look(people, freshness));
        }
    });
    result.expect("every node has a replica of the system group")
}

/// The items of queues, one of each house, in turns from a random house on.
pub fn take_turns<Queue: Iterator>(
    backend: &dyn Backend,
    queues: impl IntoIterator<Item = Queue>,
) -> impl Iterator<Item = Queue::Item> {
    let (queues, mut start) = (Vec::from_iter(queues), [0; 8]);
    if queues.len() > 1 {
        backend.entropy(&mut start);
    }
    people::shares::in_turns(queues, u64::from_le_bytes(start))
}

/// [`SaleBackend::read_catalogue`] with a result.
pub fn read_catalogue<T>(backend: &dyn SaleBackend, look: impl FnOnce(&Catalogue) -> T) -> T {
    let (mut look, mut result) = (Some(look), None);
    backend.read_catalogue(&mut |catalogue| {
        if let Some(look) = look.take() {
            result = Some(look(catalogue));
        }
    });
    result.expect("every node has a replica of the system group")
}

/// Waits until the local replicas of all groups contain everything that was acknowledged before.
///
/// # Errors
/// As in [`SaleBackend::catch_up`].
pub async fn catch_up_all(backend: &dyn Backend, deadline: Duration) -> Result<(), BackendError> {
    let shards = backend.router().into_iter().flat_map(|it| it.shards());
    let groups: Vec<_> = shards.chain([SYSTEM]).collect();
    let all = groups.iter().map(|it| backend.catch_up(*it, deadline));
    try_join_all(all).await.map(drop)
}
