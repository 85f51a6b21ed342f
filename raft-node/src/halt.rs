//! Containment of a state machine's panic: the replica halts, and the process goes on (ADR 0077).
//!
//! ```text
//!   log    … N-1 │ N (panics) … │ skip marker │ …
//!   state  applied │ not applied: the replica is halted │ applied
//! ```
//! A halted replica has the state before entry N, rebuilt from its snapshot and its log. It still votes and
//! stores entries, but applies none, proposes none and builds no snapshot, so the log keeps entry N. It goes
//! on when a corrected release applies the entry, when the leader sends a later snapshot, or at a
//! [skip marker](crate::skip_marker).
//!
//! A replica that a [check](crate::check) has quarantined is halted too, but has no state.

use std::any::Any;
use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};

use openraft::AsyncRuntime;

use crate::machine::{Entry, FrozenState, Machine};
use crate::runtime::UsherRuntime;
use crate::storage::{LogStore, SnapshotStore, codec};
use crate::types::Payload;

/// The entry at which a replica has halted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Halt {
    /// Index of the first entry that is not applied.
    pub index: u64,
    /// Term of that entry.
    pub term: u64,
    /// The message of the panic.
    pub reason: String,
    /// Whether the state before the entry has been rebuilt. Until then the replica has no state.
    pub has_state: bool,
    /// Whether this node has proposed the entry, and it panicked here before its callers were answered.
    pub is_unanswered: bool,
    /// Whether a majority of the voters has applied the entry, so that the group works without this replica.
    pub is_left_behind: bool,
    /// Set if the cause is no panic, but a difference between the replicas.
    pub quarantine: Option<Quarantine>,
}

/// The stage of a replica whose state differs from that of others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quarantine {
    /// Its state is wrong, and is replaced by a peer's.
    Rebuilding,
    /// No state is known to be right. It waits for a further voter or for an operator.
    NoMajority,
}

impl Halt {
    /// Index of the entry that has panicked; `None` in a quarantine.
    #[must_use]
    pub fn panicked_at(&self) -> Option<u64> {
        self.quarantine.is_none().then_some(self.index)
    }
}

/// Runs `apply`, and returns the payload of its panic as the error. In the simulator a panic fails the run.
pub(crate) fn contain<T>(apply: impl FnOnce() -> T) -> Result<T, Box<dyn Any + Send>> {
    if cfg!(madsim) {
        Ok(apply())
    } else {
        // The caller discards the state after a panic.
        catch_unwind(AssertUnwindSafe(apply))
    }
}

/// The message of a panic.
pub(crate) fn message(panic: &(dyn Any + Send)) -> String {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    let text = text.or_else(|| panic.downcast_ref::<&str>().copied());
    text.unwrap_or("a panic without a message").to_owned()
}

/// Applies the newest snapshot and the entries before `index` to an empty machine, and returns its
/// state. `is_skipped` tells the entries that an earlier skip marker has voided.
pub(crate) async fn state_before(
    index: u64,
    mut machine: Box<dyn Machine>,
    log: &LogStore,
    snapshots: &SnapshotStore,
    is_skipped: impl Fn(u64) -> bool,
) -> io::Result<Box<dyn FrozenState>> {
    // The log is read first: a snapshot that is being written may complete, and the log is purged then.
    let mut entries = log.read_encoded(..index, usize::MAX);
    let snapshot = snapshots.reader().await.map_err(io::Error::other)?;
    let last = snapshot.as_ref().and_then(|found| found.meta.last_log_id);
    let first = last.map_or(0, |last| last.index() + 1);
    entries.retain(|(id, _)| id.index >= first);
    if first + entries.len() as u64 != index {
        let text = format!("the log lacks entries between {first} and {index}");
        return Err(io::Error::other(text));
    }
    entries.retain(|(id, _)| !is_skipped(id.index));
    let rebuild = move || {
        if let Some(found) = snapshot {
            let restored = found.restore(&mut *machine).map_err(io::Error::other)?;
            restored.map_err(io::Error::other)?;
        }
        for (id, payload) in entries {
            let payload = codec::decode_payload(payload).map_err(io::Error::other)?;
            let Payload::Normal(batch) = payload else {
                continue;
            };
            let entry = Entry {
                index: id.index,
                term: id.term,
                stamp: batch.stamp,
                commands: &batch.commands,
                awaited: false,
            };
            machine.apply(entry).map_err(io::Error::other)?;
        }
        Ok(machine.freeze())
    };
    UsherRuntime::spawn_blocking(rebuild).await?
}
