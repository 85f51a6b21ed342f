//! Blobs: immutable files that are named by their hash and replicated outside the log (ADR 0096).
//!
//! ```text
//!  <data directory>/archives/<id>            32 hexadecimal digits: the first 16 bytes of the SHA-256
//!                  /documents/<id>
//!                  /documents/<id>.damaged   a damaged copy, until an intact one replaces it
//! ```
//!
//! A blob counts as stored on a node once it is durable there. A copy that is found damaged leaves the index at once,
//! so it is neither served nor counted. Which blobs a node should have, and when one can be removed, is decided by the
//! caller.

mod files;
mod index;
mod key;
pub mod offline;
mod protocol;
mod transfer;

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bytes::Bytes;
use tokio::sync::Semaphore;

use self::files::Files;
pub use self::index::{BlobUsage, StoredBlob};
pub use self::key::{BlobKey, BlobKind};
use crate::config::NodeConfig;
use crate::group::Group;
use crate::platform::Platform;
use crate::storage::{DiskSpace, StorageError, is_out_of_space};
use crate::tasks::Task;
use crate::transport::link::Links;
use crate::watch;

/// Blobs of one kind that a node fetches at once.
const TRANSFERS_MAX: usize = 2;
/// New blobs leave twice the space that a node keeps free, so that uploads cannot stop a sale. Blobs that exist already
/// leave it once.
const NEW_BLOB_RESERVES: u64 = 2;

/// The number of nodes that have synced a blob when [`Blobs::store`] returns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Copies {
    /// As many as a majority of the first group's voters.
    Majority,
    /// Three, or all nodes of a smaller cluster.
    Three,
}

/// A blob was not stored or not read. Every call can be repeated.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BlobError {
    #[error("no reachable node has an intact copy of the file")]
    Unavailable,
    #[error("the file is stored on {stored} of the {required} required nodes")]
    TooFewCopies { stored: usize, required: usize },
    #[error("the disk is full")]
    DiskFull,
    /// Another error of this node's disk, as text.
    #[error("the disk has failed: {0}")]
    Disk(String),
}

impl From<io::Error> for BlobError {
    fn from(error: io::Error) -> Self {
        if is_out_of_space(&error) {
            Self::DiskFull
        } else {
            Self::Disk(error.to_string())
        }
    }
}

/// The result of [`Blobs::check`], with the size of the blob.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Checked {
    Intact {
        bytes: u64,
    },
    /// The copy was damaged or missing, and was fetched from a peer.
    Repaired {
        bytes: u64,
    },
}

/// The blobs of the cluster, through this node. Cheap to clone.
#[derive(Clone)]
pub struct Blobs(Arc<Shared>);

struct Shared {
    node: u64,
    /// The group whose members exchange blobs.
    group: Arc<Group>,
    links: Arc<Links>,
    files: Arc<Files>,
    archive_transfers: Semaphore,
    document_transfers: Semaphore,
    /// `None` after the node has stopped.
    checks: Mutex<Option<BTreeMap<BlobKey, RunningCheck>>>,
}

/// A [`Blobs::check`] that all its callers share, and that goes on without them.
struct RunningCheck {
    result: watch::Receiver<Option<Result<Checked, BlobError>>>,
    _task: Task,
}

impl Blobs {
    pub(crate) async fn open(
        config: &NodeConfig,
        platform: &Platform,
        disk_space: Arc<DiskSpace>,
        links: Arc<Links>,
        group: Arc<Group>,
    ) -> Result<Self, StorageError> {
        let files = Files::open(platform, disk_space, config.keep_free_bytes).await;
        Ok(Self(Arc::new(Shared {
            node: config.node_id,
            group,
            links,
            files: files.map_err(StorageError::io("list", "archives and documents"))?,
            archive_transfers: Semaphore::new(TRANSFERS_MAX),
            document_transfers: Semaphore::new(TRANSFERS_MAX),
            checks: Mutex::new(Some(BTreeMap::new())),
        })))
    }

    /// Ends all transfers to this node.
    pub(crate) fn close(&self) {
        // Dropped outside the lock.
        let _ended = self.checks().take();
    }

    /// The blobs of this node, in the order of their keys.
    #[must_use]
    pub fn list(&self) -> Vec<StoredBlob> {
        self.0.files.index().list()
    }

    /// Whether this node has a copy that is not known to be damaged.
    #[must_use]
    pub fn has(&self, key: BlobKey) -> bool {
        self.0.files.index().get(key).is_some()
    }

    #[must_use]
    pub fn usage(&self, kind: BlobKind) -> BlobUsage {
        self.0.files.index().usage(kind)
    }

    /// The blobs whose damaged copy is kept aside, because no intact one has replaced it yet.
    #[must_use]
    pub fn damaged(&self) -> Vec<BlobKey> {
        self.0.files.index().damaged.iter().copied().collect()
    }

    /// Names the blobs that this node should have, so that a scrub reports those that it lacks.
    pub fn set_referenced(&self, keys: BTreeSet<BlobKey>) {
        self.0.files.index().referenced = keys;
    }

    pub(crate) fn referenced(&self) -> BTreeSet<BlobKey> {
        self.0.files.index().referenced.clone()
    }

    pub(crate) fn is_referenced(&self, key: BlobKey) -> bool {
        self.0.files.index().referenced.contains(&key)
    }

    /// How many copies were found damaged or gone since the node started, by any kind of read.
    #[must_use]
    pub fn damage_count(&self) -> u64 {
        self.0.files.index().damage_count
    }

    /// Stores a blob on this node and on as many others as `copies` requires. After an error some nodes may have it.
    ///
    /// With [`Copies::Three`] nothing is written while too few nodes answer. [`BlobError::TooFewCopies`] then counts
    /// those that do.
    pub async fn store(&self, kind: BlobKind, content: Bytes, copies: Copies) -> Result<BlobKey, BlobError> {
        if copies == Copies::Three {
            self.require_nodes(copies).await?;
        }
        let (files, hashed) = (&self.0.files, content.clone());
        let known = files.run(move |files| async move {
            let key = BlobKey::of(kind, &hashed);
            let is_intact = files.verify(key).await?.is_some();
            let is_stored = is_intact && files.index().renew(key);
            Ok((key, is_stored))
        });
        let (key, is_stored) = known.await?;
        if !is_stored {
            files.require_space(content.len() as u64, NEW_BLOB_RESERVES)?;
            files
                .run(move |files| async move { files.write(key, content).await })
                .await?;
        }
        self.replicate(key, copies).await?;
        Ok(key)
    }

    /// A whole blob, verified. A missing or damaged copy is replaced from a peer first.
    pub async fn read(&self, key: BlobKey) -> Result<Bytes, BlobError> {
        let read = || self.0.files.run(move |files| async move { files.read(key).await });
        if let Some(content) = read().await? {
            return Ok(content);
        }
        self.check(key).await?;
        read().await?.ok_or(BlobError::Unavailable)
    }

    /// A part of a blob, not verified, and shorter at its end. A missing blob is fetched first.
    pub async fn read_range(&self, key: BlobKey, range: Range<u64>) -> Result<Bytes, BlobError> {
        let read = |range| {
            self.0
                .files
                .run(move |files| async move { files.read_range(key, range).await })
        };
        if let Some((bytes, _)) = read(range.clone()).await? {
            return Ok(bytes);
        }
        self.check(key).await?;
        let (bytes, _) = read(range).await?.ok_or(BlobError::Unavailable)?;
        Ok(bytes)
    }

    /// Reads a blob back in bounded memory, and fetches it from a peer if it is damaged or missing.
    ///
    /// # Errors
    /// [`BlobError::Unavailable`] if no peer has sent an intact copy. A damaged one is then among [`Self::damaged`].
    pub async fn check(&self, key: BlobKey) -> Result<Checked, BlobError> {
        let mut result = self.start_check(key).ok_or(BlobError::Unavailable)?;
        let ended = result.until(Option::is_some).await;
        ended.flatten().unwrap_or(Err(BlobError::Unavailable))
    }

    /// `None` after the node has stopped.
    fn start_check(&self, key: BlobKey) -> Option<watch::Receiver<Option<Result<Checked, BlobError>>>> {
        let mut checks = self.checks();
        let running = checks.as_mut()?.entry(key).or_insert_with(|| {
            let (blobs, (sender, result)) = (self.clone(), watch::channel(None));
            let _task = Task::spawn(async move {
                let checked = blobs.verify_or_download(key).await;
                // Removed first, so that a caller who has seen the result starts a new check.
                let _ended = blobs.checks().as_mut().and_then(|checks| checks.remove(&key));
                sender.publish(Some(checked));
            });
            RunningCheck { result, _task }
        });
        Some(running.result.clone())
    }

    async fn verify_or_download(&self, key: BlobKey) -> Result<Checked, BlobError> {
        let verified = self.0.files.run(move |files| async move { files.verify(key).await });
        match verified.await? {
            Some(bytes) => Ok(Checked::Intact { bytes }),
            None => Ok(Checked::Repaired {
                bytes: self.download(key).await?,
            }),
        }
    }

    /// Makes sure of an intact copy that counts as newly stored.
    async fn confirm(&self, key: BlobKey) -> Result<(), BlobError> {
        self.check(key).await?;
        let is_present = self.0.files.index().renew(key);
        is_present.then_some(()).ok_or(BlobError::Unavailable)
    }

    /// Notices files that were added to or deleted from the directories by hand, and measures the sizes that are not
    /// known yet.
    pub async fn rescan(&self) -> Result<(), BlobError> {
        self.0.files.run(|files| async move { files.rescan().await }).await
    }

    /// Removes a blob from this node, unless it was stored again since [`Self::list`] returned it. Returns whether it
    /// did.
    pub async fn remove(&self, blob: StoredBlob) -> Result<bool, BlobError> {
        self.0
            .files
            .run(move |files| async move { files.remove(blob).await })
            .await
    }

    /// Removes the damaged copy of a blob that is no longer needed.
    pub async fn remove_damaged(&self, key: BlobKey) -> Result<(), BlobError> {
        self.0
            .files
            .run(move |files| async move { files.remove_damaged(key).await })
            .await
    }

    fn checks(&self) -> MutexGuard<'_, Option<BTreeMap<BlobKey, RunningCheck>>> {
        self.0.checks.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
