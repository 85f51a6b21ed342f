//! Applies a snapshot and the log entries behind it to a state machine outside any cluster. Backups are
//! verified and restored with it.

use bytes::Bytes;
use openraft::EntryPayload;

use super::{EntryError, LogEntry, LogPosition};
use crate::halt;
use crate::machine::{Entry, Machine, RestoreError, UnsupportedEntry};
use crate::storage::{StorageError, read_snapshot};

/// Why a snapshot or an entry could not be applied.
#[derive(Debug, thiserror::Error)]
pub enum OfflineReplicaError {
    /// The snapshot file is damaged, or belongs to another cluster or group.
    #[error(transparent)]
    Storage(#[from] StorageError),
    #[error(transparent)]
    Restore(#[from] RestoreError),
    #[error(transparent)]
    Entry(#[from] EntryError),
    #[error(transparent)]
    UnsupportedEntry(#[from] UnsupportedEntry),
    /// The state machine has panicked. Its state must not be used.
    #[error("entry {index} panics ({reason}): use a corrected release, or skip it in the running cluster")]
    Panicked { index: u64, reason: String },
    /// An entry is missing or repeated.
    #[error("entry {found} follows where entry {expected} should")]
    OutOfOrder { expected: u64, found: u64 },
    /// Terms never decrease along a log.
    #[error("entry {index} is of term {found}, behind one of term {before}")]
    LowerTerm { index: u64, found: u64, before: u64 },
}

/// A state machine with the position up to which it has applied a log.
pub struct OfflineReplica<M> {
    machine: M,
    last: Option<LogPosition>,
    stamped_ms: u64,
}

impl<M: Machine> OfflineReplica<M> {
    /// Begins before the first entry of the log.
    pub fn empty(machine: M) -> Self {
        Self {
            machine,
            last: None,
            stamped_ms: 0,
        }
    }

    /// Begins with the content of a snapshot file, after checking all of it.
    pub fn from_snapshot_file(cluster: u128, group: u32, file: Bytes, machine: M) -> Result<Self, OfflineReplicaError> {
        let snapshot = read_snapshot(cluster, group, file)?;
        let last = snapshot.meta.last_log_id.map(LogPosition::from);
        Self::from_snapshot_parts(machine, snapshot.snapshot, last)
    }

    /// Begins with the parts of a snapshot that contains the entries up to `last`.
    pub fn from_snapshot_parts(
        mut machine: M,
        parts: Vec<Bytes>,
        last: Option<LogPosition>,
    ) -> Result<Self, OfflineReplicaError> {
        machine.restore(parts)?;
        let stamped_ms = machine.stamped_ms();
        Ok(Self {
            machine,
            last,
            stamped_ms,
        })
    }

    /// Applies the next entry, which must be that of [`OfflineReplica::next`].
    pub fn apply(&mut self, entry: &LogEntry) -> Result<(), OfflineReplicaError> {
        let expected = self.next();
        let LogPosition { term, index } = entry.at;
        if index != expected {
            return Err(OfflineReplicaError::OutOfOrder { expected, found: index });
        }
        let before = self.last.map_or(0, |last| last.term);
        if term < before {
            return Err(OfflineReplicaError::LowerTerm {
                index,
                found: term,
                before,
            });
        }
        if let EntryPayload::Normal(batch) = entry.decode()? {
            self.stamped_ms = batch.stamp.at_ms;
            let entry = Entry {
                index,
                term,
                stamp: batch.stamp,
                commands: &batch.commands,
                awaited: false,
            };
            let applied = halt::contain(|| self.machine.apply(entry)).map_err(|panic| {
                let reason = halt::message(&*panic);
                OfflineReplicaError::Panicked { index, reason }
            })?;
            applied?;
        }
        self.last = Some(entry.at);
        Ok(())
    }

    /// Index of the next entry.
    pub fn next(&self) -> u64 {
        self.last.map_or(0, |last| last.index + 1)
    }

    /// The last applied entry.
    pub fn last(&self) -> Option<LogPosition> {
        self.last
    }

    /// Time of the newest stamp, in ms since the Unix epoch.
    pub fn stamped_ms(&self) -> u64 {
        self.stamped_ms
    }

    pub fn machine(&self) -> &M {
        &self.machine
    }
}
