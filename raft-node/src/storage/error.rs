//! Errors on opening a data directory. Each message names the file, the problem and what an operator can do.
//!
//! A directory that cannot be trusted is refused. A node that does not start is safe, because its peers hold
//! the same log; a node that starts with part of its log might vote twice in a term or lose acknowledged
//! entries (P3).

use std::io;

#[derive(Debug, thiserror::Error)]
pub enum StorageError {
    /// An operation of the disk failed.
    #[error("cannot {action} {path}: {source}")]
    Io {
        action: &'static str,
        /// A file or directory, relative to the data directory.
        path: String,
        source: io::Error,
    },

    /// Another process uses the directory.
    #[error(
        "the data directory cannot be locked: {source}. Stop that process, or give this node a directory of its own"
    )]
    InUse {
        /// Names the other process, if it is known.
        source: io::Error,
    },

    /// The directory belongs to another node or another cluster.
    #[error(
        "{path} belongs to node {found_node} of cluster {found_cluster:032x}, but this is node {expected_node} of cluster \
         {expected_cluster:032x}. Point this node at its own data directory"
    )]
    ForeignDirectory {
        /// The file that contains the other identity.
        path: String,
        found_cluster: u128,
        found_node: u64,
        expected_cluster: u128,
        expected_node: u64,
    },

    /// The cluster's version was raised above the newest that this release supports (ADR 0015).
    #[error(
        "this node's cluster is at version {needs}, and this release supports {supports}. Run the \
         release that it ran, or a newer one"
    )]
    NewerCluster { needs: u32, supports: u32 },

    /// A file has a format that this release does not know, most likely that of a newer one.
    #[error(
        "{path} has format version {found}, and this release reads up to {supported}. Run the release that wrote it, or a newer one"
    )]
    UnsupportedVersion { path: String, found: u32, supported: u32 },

    /// Data that was durable cannot be read any more.
    #[error(
        "{path} is damaged at offset {offset}{}: {reason}. Acknowledged entries may be lost, so it is not opened. \
         Restore the file from a copy, or run `usher start --replace`, which gets the data from the other nodes", of_group(*group)
    )]
    Damaged {
        path: String,
        offset: u64,
        /// The group to which the damaged record belongs, if that can still be read.
        group: Option<u32>,
        reason: String,
    },

    /// The sequence of log segments has a gap.
    #[error(
        "{path} is missing between its neighbours. Restore it from a copy, or run `usher start --replace`, which gets the data from the other nodes"
    )]
    MissingSegment { path: String },

    /// The directory has been in use, and its log does not exist.
    #[error(
        "{found} exists but the log (wal/) does not. Restore it from a copy, or run `usher start --replace`, which gets the data from the other nodes"
    )]
    MissingLog {
        /// The file or directory that proves the earlier use.
        found: String,
    },

    /// A checkpoint lists entries that no segment contains.
    #[error(
        "entry {index} of group {group} is in no log segment. Restore the missing segment from a copy, or run `usher start --replace`, which gets the data from the other nodes"
    )]
    MissingEntries {
        group: u32,
        /// Index of the first missing entry.
        index: u64,
    },

    /// The log was purged up to a snapshot that does not exist.
    #[error(
        "group {group} needs a snapshot up to entry {needed} (its log begins after it), and {}. Restore the snapshot from a copy, or run `usher start --replace`, which gets the data from the other nodes", newest(*found)
    )]
    MissingSnapshot {
        group: u32,
        /// Purge point of the group's log.
        needed: u64,
        /// Last entry in the newest snapshot; `None` when there is no snapshot.
        found: Option<u64>,
    },

    /// A value in [`StorageOptions`](super::StorageOptions) is out of range.
    #[error("storage option {option}: {reason}")]
    BadOption { option: &'static str, reason: &'static str },
}

impl StorageError {
    /// For `map_err`: adds the attempted action and the file to an error of the disk.
    pub(crate) fn io(action: &'static str, path: &str) -> impl FnOnce(io::Error) -> Self {
        let path = path.to_owned();
        move |source| Self::Io { action, path, source }
    }

    pub(crate) fn damaged(path: &str, offset: usize, group: Option<u32>, reason: impl Into<String>) -> Self {
        Self::Damaged {
            path: path.to_owned(),
            offset: offset as u64,
            group,
            reason: reason.into(),
        }
    }

    /// Converts to an `io::Error` of the same kind as the disk's, so that callers can recognize a full disk.
    pub(crate) fn into_io(self) -> io::Error {
        let kind = match &self {
            Self::Io { source, .. } => source.kind(),
            _ => io::ErrorKind::Other,
        };
        io::Error::new(kind, self)
    }
}

/// Awaits an operation of the disk, and adds the attempted action and the file to its error.
pub(crate) async fn attempt<T>(
    action: &'static str,
    path: &str,
    operation: impl Future<Output = io::Result<T>>,
) -> Result<T, StorageError> {
    operation.await.map_err(StorageError::io(action, path))
}

fn of_group(group: Option<u32>) -> String {
    group.map(|group| format!(" (group {group})")).unwrap_or_default()
}

fn newest(found: Option<u64>) -> String {
    found.map_or_else(
        || "there is none".to_owned(),
        |index| format!("the newest ends at {index}"),
    )
}
