//! Synchronous callbacks for log entries, for tests and the simulator.
//!
//! Some crashes matter only between two steps: after a leader has passed an entry to consensus and before it
//! is applied, or after it is applied and before any caller is answered. A test that stops a node exactly
//! there must be called on the spot, so an observer runs on the task that does the work.

use bytes::Bytes;

use crate::machine::{Entry, Stamp};

/// An entry that a leader is about to pass to consensus. No node has it in its log yet.
#[derive(Clone, Copy, Debug)]
pub struct ProposedEntry<'a> {
    pub group: u32,
    pub stamp: Stamp,
    pub commands: &'a [Bytes],
}

/// An entry that the node which proposed it has applied. Its callers have not been answered yet.
#[derive(Clone, Copy, Debug)]
pub struct AppliedProposal<'a> {
    pub group: u32,
    pub entry: Entry<'a>,
    /// One outcome per command, in order.
    pub outcomes: &'a [Bytes],
}

/// A committed entry that a replica has applied. After a restart a replica applies entries again.
#[derive(Clone, Copy)]
pub struct AppliedEntry<'a> {
    pub group: u32,
    pub index: u64,
    pub term: u64,
    /// `None` for entries of consensus itself: blank ones and membership changes.
    pub entry: Option<Entry<'a>>,
    /// One outcome per command; empty where the entry's outcomes are not awaited.
    pub outcomes: &'a [Bytes],
    /// Computes the digest of the state after the entry, which reads all of the state.
    pub digest: &'a dyn Fn() -> [u8; 32],
}

/// The state with which a replica begins: empty, or from a snapshot.
#[derive(Clone, Copy)]
pub struct RestoredState<'a> {
    pub group: u32,
    /// Index of the last entry that the state contains; 0 when it is empty.
    pub index: u64,
    /// True when the node has just started, false when a leader sent the snapshot.
    pub at_start: bool,
    pub digest: &'a dyn Fn() -> [u8; 32],
}

/// What a replica has promised to its group: the term of its vote, and the index of its last entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StoredPromises {
    pub term: u64,
    pub last_index: u64,
}

/// Receives a node's log entries. Implementations must return quickly and must not call the node.
pub trait EntryObserver: Send + Sync {
    fn proposed(&self, entry: ProposedEntry<'_>);

    /// Called only on the node that proposed the entry, after [`EntryObserver::replicated`].
    fn applied(&self, entry: AppliedProposal<'_>);

    /// Called on every replica that applies the entry.
    fn replicated(&self, _entry: AppliedEntry<'_>) {}

    fn restored(&self, _state: RestoredState<'_>) {}

    /// This node starts to propose as the leader of `group` in `term`.
    fn elected(&self, _group: u32, _term: u64) {}

    /// A replica stops because its state has differed at a checkpoint.
    fn quarantined(&self, _group: u32, _checkpoint: u64) {}

    /// A replica is about to be opened while the node runs.
    fn opening(&self, _group: u32, _stored: StoredPromises) {}

    /// A replica was closed, and what it has stored is durable.
    fn closed(&self, _group: u32, _stored: StoredPromises) {}
}
