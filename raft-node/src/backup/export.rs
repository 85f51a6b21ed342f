//! Gives a backup the newest snapshot file of a running node, and the log entries that the node has applied.

use std::sync::Arc;

use bytes::Bytes;

use super::{LogEntry, LogPosition};
use crate::group::Group;
use crate::node::Node;
use crate::skip_marker;
use crate::snapshot_file::SnapshotFile;
use crate::storage::{EntryId, StorageError};

#[derive(Debug, thiserror::Error)]
pub enum ExportError {
    #[error("this node has no running replica of group {0}")]
    NoGroup(u32),
    #[error("this node's replica of group {0} differs from others: use another node")]
    Quarantined(u32),
    /// The entry was purged from the log. The backup must begin with a newer snapshot.
    #[error("entry {wanted} of group {group} is no longer in the log, which begins at {first}")]
    Purged { group: u32, wanted: u64, first: u64 },
    #[error(transparent)]
    Storage(#[from] StorageError),
}

impl Node {
    fn exported(&self, id: u32) -> Result<Arc<Group>, ExportError> {
        match self.context.group(id) {
            None => Err(ExportError::NoGroup(id)),
            Some(group) if group.checks.is_quarantined() => Err(ExportError::Quarantined(id)),
            Some(group) => Ok(group),
        }
    }

    /// The newest snapshot of a group; `None` when there is none yet, so that the log still holds every
    /// entry.
    pub async fn backup_snapshot(&self, group: u32) -> Result<Option<SnapshotFile>, ExportError> {
        Ok(self.exported(group)?.snapshots.open_newest().await?)
    }

    /// The entries from `from` up to `upto` that this replica has applied, and which are therefore committed.
    /// Returns at most `bytes_max` bytes of payload, but at least one entry if there is one. Entries that an
    /// operator has skipped are blank.
    pub fn backup_entries(
        &self,
        group: u32,
        from: u64,
        upto: u64,
        bytes_max: usize,
    ) -> Result<Vec<LogEntry>, ExportError> {
        let held = self.exported(group)?;
        let upto = upto.min(held.applied.borrow().index);
        if from > upto {
            return Ok(Vec::new());
        }
        let mut read = held.log.read_encoded(from..upto + 1, bytes_max);
        skip_marker::blank_out(&mut read, &held.replica.skipped());
        let first = read.first().map_or(upto + 1, |(id, _)| id.index);
        if first != from {
            return Err(ExportError::Purged {
                group,
                wanted: from,
                first,
            });
        }
        let entry = |(id, payload): (EntryId, Bytes)| LogEntry {
            at: LogPosition {
                term: id.term,
                index: id.index,
            },
            payload,
        };
        Ok(read.into_iter().map(entry).collect())
    }
}
