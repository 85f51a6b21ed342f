//! The entries that a running replica has applied.

use bytes::Bytes;

use super::{LogEntry, LogPosition};
use crate::group::Group;
use crate::skip_marker;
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

/// See [`crate::Node::backup_entries`].
pub(crate) fn applied_entries(
    held: &Group,
    from: u64,
    upto: u64,
    bytes_max: usize,
) -> Result<Vec<LogEntry>, ExportError> {
    let upto = upto.min(held.applied.borrow().index);
    if from > upto {
        return Ok(Vec::new());
    }
    let mut read = held.log.read_encoded(from..upto + 1, bytes_max);
    skip_marker::blank_out(&mut read, &held.replica.skipped());
    let first = read.first().map_or(upto + 1, |(id, _)| id.index);
    if first != from {
        return Err(ExportError::Purged {
            group: held.id,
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
