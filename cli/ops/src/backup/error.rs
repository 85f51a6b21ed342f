//! Errors of creating, verifying and restoring backups. Each message names the part concerned, what is wrong
//! with it, and what to do. Whatever is refused, nothing was written.

use std::path::{Path, PathBuf};

use raft_node::storage::StorageError;

use crate::admin_client::AdminError;

#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    #[error("{0}: not a backup, or an incomplete one: it has no manifest. Use another backup or take a new one")]
    NoManifest(PathBuf),
    #[error("{path}: {reason}. Use another backup")]
    Manifest { path: PathBuf, reason: String },
    /// A snapshot or log of the backup is damaged, missing or not part of it.
    #[error("{path}: {reason}. Use another backup, or another copy of this one")]
    Part { path: PathBuf, reason: String },
    /// The incremental backup in `path` does not continue the one that it names.
    #[error("{path}: {reason}")]
    Chain { path: PathBuf, reason: String },
    /// All files are as they were written, but this release derives another state from them.
    #[error(
        "group {group} has state {found} at entry {index}, but release {release}, which made the backup, had \
         {expected}. Restore the backup with that release"
    )]
    StateMismatch {
        group: u32,
        index: u64,
        /// The release that made the backup.
        release: String,
        /// Digest of the state derived here, hex.
        found: String,
        /// Digest in the manifest, hex.
        expected: String,
    },
    #[error("the states of the groups are inconsistent: {0}. Use another backup")]
    Inconsistent(String),
    /// A path that must not exist or be empty; `reason` also says what to do.
    #[error("{path}: {reason}")]
    NotEmpty { path: PathBuf, reason: String },
    /// An encrypted file was read without its key, or a plain one with a key.
    #[error("{path}: {reason}")]
    Key { path: PathBuf, reason: &'static str },
    /// The arguments or configuration files do not fit the backup or each other.
    #[error("{0}")]
    Invalid(String),
    #[error("{path}: {source}")]
    File { path: PathBuf, source: std::io::Error },
    #[error("cannot write the data directory {path}: {source}")]
    WriteDataDir { path: PathBuf, source: StorageError },
    /// The nodes, the payment provider or the object store did not deliver what was requested.
    #[error("{0}")]
    Cluster(String),
    #[error(transparent)]
    Node(#[from] AdminError),
}

impl BackupError {
    /// Whether a backup was read, and is not as it was written.
    pub fn is_damage(&self) -> bool {
        matches!(
            self,
            Self::NoManifest(_) | Self::Manifest { .. } | Self::Part { .. } | Self::Chain { .. }
        )
    }

    pub(super) fn file(path: &Path) -> impl FnOnce(std::io::Error) -> Self {
        let path = path.to_owned();
        move |source| Self::File { path, source }
    }

    pub(super) fn part(path: &Path, reason: impl ToString) -> Self {
        Self::Part {
            path: path.to_owned(),
            reason: reason.to_string(),
        }
    }
}
