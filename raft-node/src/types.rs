//! openraft's generic types with this crate's parameters. Other crates never use openraft (ADR 0003).

use std::fmt;

use bytes::Bytes;
use openraft::raft::responder::Responder;
use openraft::{OptionalSend, RaftTypeConfig};

use crate::machine::Stamp;
use crate::runtime::UsherRuntime;

/// The type parameters of openraft.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct TypeConfig;

// openraft's macro cannot declare a responder.
impl RaftTypeConfig for TypeConfig {
    type D = Batch;
    type R = Outcomes;
    type NodeId = u64;
    type Node = Peer;
    type Term = u64;
    type LeaderId = openraft::impls::leader_id_std::LeaderId<u64, u64>;
    type Vote = openraft::impls::Vote<Self::LeaderId>;
    type Membership = Membership;
    type MembershipEdit = openraft::ChangeMembers<u64, Peer>;
    type Payload = openraft::EntryPayload<Batch, Membership>;
    type Entry = openraft::Entry<CommittedLeaderId, Self::Payload>;
    type AsyncRuntime = UsherRuntime;
    type Responder<T>
        = Callback<T>
    where
        T: OptionalSend + 'static;
    type Batch<T>
        = openraft::impls::InlineBatch<T>
    where
        T: OptionalSend + 'static;
    type ErrorSource = openraft::impls::BoxedErrorSource;
}

/// Receives the result of a write on the task that applied it, which saves a channel and a wake-up.
pub struct Callback<T>(pub Box<dyn FnOnce(T) + Send>);

impl<T: OptionalSend + 'static> Responder<TypeConfig, T> for Callback<T> {
    fn on_complete(self, result: T) {
        (self.0)(result);
    }
}

/// The content of a log entry: the commands that were queued while the previous one was in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Batch {
    pub stamp: Stamp,
    pub commands: Vec<Bytes>,
    /// The entry's payload, which the log and all followers get. The other fields must not change afterwards.
    pub(crate) encoded: Bytes,
}

impl fmt::Display for Batch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} commands at {} ms", self.commands.len(), self.stamp.at_ms)
    }
}

/// The outcomes of an entry, one per command and in their order. Empty where no caller awaits them.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Outcomes(pub Vec<Bytes>);

/// A member of a group: its address.
pub type Peer = openraft::impls::BasicNode;

/// `(term, node, committed)`.
pub type Vote = openraft::alias::VoteOf<TypeConfig>;
/// `(term, index)`.
pub type LogId = openraft::alias::LogIdOf<TypeConfig>;
pub type CommittedLeaderId = <LeaderId as openraft::vote::RaftLeaderId>::Committed;
pub type LeaderId = openraft::impls::leader_id_std::LeaderId<u64, u64>;
pub type Entry = openraft::alias::EntryOf<TypeConfig>;
pub type Payload = openraft::alias::PayloadOf<TypeConfig>;
/// The voters and learners of a group.
pub type Membership = openraft::Membership<u64, Peer>;
/// A membership with the log id of its entry.
pub type StoredMembership = openraft::alias::StoredMembershipOf<TypeConfig>;
pub type SnapshotMeta = openraft::alias::SnapshotMetaOf<TypeConfig>;
/// A snapshot in memory: its metadata and the parts of the state.
pub type Snapshot = SnapshotOf<Vec<Bytes>>;
/// A snapshot that openraft sends or installs: its metadata, and `Data`, which refers to its file.
pub type SnapshotOf<Data> = openraft::alias::SnapshotOf<TypeConfig, Data>;
/// Called when a write to the log is durable.
pub type IoFlushed = openraft::storage::IOFlushed<TypeConfig>;
pub type LogState = openraft::LogState<TypeConfig>;
pub type RaftMetrics = openraft::RaftMetrics<TypeConfig>;
