//! Exports the state of a running group for a backup, and writes a restored state into an empty data
//! directory.
//!
//! ```text
//!  running node                                        anywhere                       empty directory
//!  newest snapshot file ─► SnapshotFile ─┐
//!                                        ├─► OfflineReplica ─► RestoredGroup ─► write_restored_directory
//!  applied log entries  ─► LogEntry … ───┘
//! ```
//! A backup costs a running node only reads: the snapshot is a file that exists already, the entries are in
//! memory, and the state machine is not involved.
//!
//! The formats do not depend on this release's openraft. Which groups are saved up to which entry (the
//! consistent cut), and where the bytes are stored, is decided elsewhere.

pub(crate) mod applied_entries;
mod entry;
mod export;
mod offline_replica;
pub(crate) mod replica_wire;
mod restored_directory;
mod running_survivor;
mod surviving_data;

pub use applied_entries::ExportError;
pub use entry::{EntryError, LogEntry};
pub use offline_replica::{OfflineReplica, OfflineReplicaError};
pub use restored_directory::{RestoredGroup, write_restored_directory};
pub use running_survivor::RunningSurvivor;
pub use surviving_data::{SurvivingData, SurvivingGroup};

pub use crate::snapshot_file::SnapshotFile;
use crate::types::LogId;

/// The position of an entry in a group's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogPosition {
    pub term: u64,
    pub index: u64,
}

impl From<LogId> for LogPosition {
    fn from(id: LogId) -> Self {
        Self {
            term: id.committed_leader_id().term,
            index: id.index(),
        }
    }
}
