//! The blobs on a node's disk. Methods block on the disk, so callers pass them to [`Files::run`].
//!
//! A blob is written under a temporary name, synced and renamed, and enters the index only after its directory is
//! synced.

use std::collections::BTreeSet;
use std::io;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bytes::Bytes;
use sha2::{Digest, Sha256};
use tokio::sync::Semaphore;

use super::index::{Index, StoredBlob};
use super::{BlobError, BlobKey, BlobKind};
use crate::platform::disk::File;
use crate::platform::{Disk, Platform};
use crate::storage::DiskSpace;

/// Threads that work with blobs at once, so that a disk that hangs takes no more.
const THREADS_MAX: usize = 16;
/// Bytes that are hashed or written at once.
const CHUNK_BYTES: usize = 1 << 20;
/// A large file is synced in steps, because one large sync would delay those of the log.
const SYNC_BYTES: u64 = 8 << 20;
const TEMPORARY: &str = ".tmp";
const DAMAGED: &str = ".damaged";

pub(super) struct Files {
    platform: Platform,
    disk_space: Arc<DiskSpace>,
    keep_free_bytes: u64,
    index: Mutex<Index>,
    /// Held while the name of a blob changes, so that the index and the directory change in the same order.
    names: futures::lock::Mutex<()>,
    threads: Arc<Semaphore>,
    next_temporary: AtomicU64,
    /// Bytes written and verified since the node started.
    progress: AtomicU64,
}

/// A blob that is being written.
pub(super) struct Unfinished {
    kind: BlobKind,
    path: String,
    file: Arc<dyn File>,
    hash: Sha256,
    pub(super) written: u64,
}

impl Files {
    /// Lists the blobs, and deletes the temporary files of interrupted writes.
    pub(super) async fn open(
        platform: &Platform,
        disk_space: Arc<DiskSpace>,
        keep_free_bytes: u64,
    ) -> io::Result<Arc<Self>> {
        let files = Self {
            platform: platform.clone(),
            disk_space,
            keep_free_bytes,
            index: Mutex::default(),
            names: futures::lock::Mutex::new(()),
            threads: Arc::new(Semaphore::new(THREADS_MAX)),
            next_temporary: AtomicU64::new(0),
            progress: AtomicU64::new(0),
        };
        for kind in BlobKind::ALL {
            let names = files.scan(kind).await?;
            for name in names.iter().filter(|name| name.ends_with(TEMPORARY)) {
                files.delete(&format!("{}/{name}", kind.directory())).await?;
            }
        }
        Ok(Arc::new(files))
    }

    /// Runs work beside the runtime's workers. Once begun, it finishes even if the returned future is dropped.
    pub(super) async fn run<T, Work>(self: &Arc<Self>, work: impl FnOnce(Arc<Self>) -> Work) -> Result<T, BlobError>
    where
        T: Send + 'static,
        Work: Future<Output = io::Result<T>> + Send + 'static,
    {
        let thread = self.threads.clone().acquire_owned().await;
        let thread = thread.expect("the semaphore is never closed");
        let work = work(self.clone());
        let work = async move {
            let _thread = thread;
            work.await
        };
        Ok(self.platform.spawner.run_io("blobs", work).await?)
    }

    pub(super) fn index(&self) -> MutexGuard<'_, Index> {
        self.index.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn progress(&self) -> u64 {
        self.progress.load(Ordering::Relaxed)
    }

    /// Checks that `bytes` leave this many times the space that the node keeps free for its log.
    pub(super) fn require_space(&self, bytes: u64, reserves: u64) -> Result<(), BlobError> {
        let is_full = self.disk_space.capacity().is_some_and(|capacity| {
            let reserve = capacity.reserve(self.keep_free_bytes);
            capacity.free < bytes.saturating_add(reserve.saturating_mul(reserves))
        });
        if is_full { Err(BlobError::DiskFull) } else { Ok(()) }
    }

    fn disk(&self) -> &dyn Disk {
        &*self.platform.disk
    }

    /// Makes the index match the directories, and measures the blobs that are new to it.
    pub(super) async fn rescan(&self) -> io::Result<()> {
        for kind in BlobKind::ALL {
            self.scan(kind).await?;
        }
        let blobs = self.index().list();
        for blob in blobs.into_iter().filter(|blob| blob.bytes == 0) {
            if let Some(file) = found(self.disk().open(&blob.key.to_string(), false).await)? {
                let bytes = file.len().await?;
                self.index().set_size(blob.key, bytes);
            }
        }
        Ok(())
    }

    /// Returns all names in the directory.
    async fn scan(&self, kind: BlobKind) -> io::Result<Vec<String>> {
        let _names = self.names.lock().await;
        let names = self.disk().list(kind.directory()).await?;
        let keys = |suffix: &str| -> BTreeSet<BlobKey> {
            let stems = names.iter().filter_map(|name| name.strip_suffix(suffix));
            stems.filter_map(|stem| BlobKey::parse(kind, stem)).collect()
        };
        let (mut added, damaged) = (keys(""), keys(DAMAGED));
        let mut gone = self.index().list();
        gone.retain(|blob| blob.key.kind == kind && !added.remove(&blob.key));
        if !added.is_empty() {
            // A process may have been killed between renaming a file and syncing the directory.
            self.disk().sync_dir(kind.directory()).await?;
        }
        let mut index = self.index();
        for key in added {
            index.insert(key, 0);
        }
        for blob in gone {
            tracing::error!(file = %blob.key, "a file has disappeared");
            index.damage_count += u64::from(index.remove(blob));
        }
        index.damaged.retain(|key| key.kind != kind);
        index.damaged.extend(damaged);
        drop(index);
        Ok(names)
    }

    /// Writes a whole blob durably.
    pub(super) async fn write(&self, key: BlobKey, content: Bytes) -> io::Result<()> {
        let mut unfinished = self.create(key.kind).await?;
        for start in (0..content.len()).step_by(CHUNK_BYTES) {
            let chunk = content.slice(start..content.len().min(start + CHUNK_BYTES));
            unfinished = self.append(unfinished, chunk).await?;
        }
        if self.finish(unfinished, key).await? {
            Ok(())
        } else {
            Err(io::Error::other("the content has changed in memory"))
        }
    }

    pub(super) async fn create(&self, kind: BlobKind) -> io::Result<Unfinished> {
        let number = self.next_temporary.fetch_add(1, Ordering::Relaxed);
        let path = format!("{}/{number}{TEMPORARY}", kind.directory());
        Ok(Unfinished {
            kind,
            file: self.disk().open(&path, true).await?,
            path,
            hash: Sha256::new(),
            written: 0,
        })
    }

    /// After an error the temporary file is deleted.
    pub(super) async fn append(&self, mut unfinished: Unfinished, bytes: Bytes) -> io::Result<Unfinished> {
        let (offset, count) = (unfinished.written, bytes.len() as u64);
        unfinished.hash.update(&bytes);
        unfinished.written += count;
        let mut written = unfinished.file.write_at(offset, bytes).await;
        if written.is_ok() && offset / SYNC_BYTES != unfinished.written / SYNC_BYTES {
            written = unfinished.file.sync().await;
        }
        if let Err(error) = written {
            self.discard(unfinished).await?;
            return Err(error);
        }
        self.progress.fetch_add(count, Ordering::Relaxed);
        Ok(unfinished)
    }

    pub(super) async fn discard(&self, unfinished: Unfinished) -> io::Result<()> {
        self.delete(&unfinished.path).await
    }

    /// Makes a file the blob `key`, durably. Returns `false` and deletes it if it has another hash.
    pub(super) async fn finish(&self, unfinished: Unfinished, key: BlobKey) -> io::Result<bool> {
        if BlobKey::of_hash(unfinished.kind, unfinished.hash.clone()) != key {
            self.discard(unfinished).await?;
            return Ok(false);
        }
        if let Err(error) = self.publish(&unfinished, key).await {
            self.discard(unfinished).await?;
            return Err(error);
        }
        Ok(true)
    }

    async fn publish(&self, unfinished: &Unfinished, key: BlobKey) -> io::Result<()> {
        unfinished.file.sync().await?;
        let _names = self.names.lock().await;
        self.disk().rename(&unfinished.path, &key.to_string()).await?;
        self.disk().sync_dir(key.kind.directory()).await?;
        self.index().insert(key, unfinished.written);
        let was_damaged = self.index().damaged.remove(&key);
        if was_damaged {
            tracing::info!(file = %key, "a damaged file was replaced");
            self.delete(&format!("{key}{DAMAGED}")).await?;
        }
        Ok(())
    }

    /// A part of a blob and the blob's size, not verified. `None` if there is no readable copy.
    pub(super) async fn read_range(&self, key: BlobKey, range: Range<u64>) -> io::Result<Option<(Bytes, u64)>> {
        self.inspect(key, |file| async move {
            let size = file.len().await?;
            let count = range.end.min(size).saturating_sub(range.start);
            let bytes = file.read_at(range.start.min(size), count as usize).await?;
            Ok(Some((bytes, size)))
        })
        .await
    }

    /// A verified blob; `None` if there is no intact copy.
    pub(super) async fn read(&self, key: BlobKey) -> io::Result<Option<Bytes>> {
        self.inspect(key, |file| async move {
            let size = file.len().await?;
            let content = file.read_at(0, size as usize).await?;
            Ok((BlobKey::of(key.kind, &content) == key).then_some(content))
        })
        .await
    }

    /// Reads a blob back in chunks. Returns its size; `None` if there is no intact copy.
    pub(super) async fn verify(&self, key: BlobKey) -> io::Result<Option<u64>> {
        self.inspect(key, |file| async move {
            file.evict_cache();
            let (mut hash, mut offset) = (Sha256::new(), 0);
            loop {
                let chunk = file.read_at(offset, CHUNK_BYTES).await?;
                if chunk.is_empty() {
                    return Ok((BlobKey::of_hash(key.kind, hash) == key).then_some(offset));
                }
                hash.update(&chunk);
                offset += chunk.len() as u64;
                self.progress.fetch_add(chunk.len() as u64, Ordering::Relaxed);
            }
        })
        .await
    }

    /// Passes the file of a blob to `read`. If that returns `None` or fails, as on a bad sector, the copy is set aside.
    async fn inspect<T, Reading>(
        &self,
        key: BlobKey,
        read: impl FnOnce(Arc<dyn File>) -> Reading,
    ) -> io::Result<Option<T>>
    where
        Reading: Future<Output = io::Result<Option<T>>>,
    {
        let Some(blob) = self.index().get(key) else {
            return Ok(None);
        };
        // Other errors of `open`, such as too many open files, say nothing about the file.
        let file = found(self.disk().open(&key.to_string(), false).await)?;
        let reason = match file {
            None => "it has disappeared".to_owned(),
            Some(file) => match read(file).await {
                Ok(Some(value)) => return Ok(Some(value)),
                Ok(None) => "it has another hash".to_owned(),
                Err(error) => error.to_string(),
            },
        };
        self.set_aside(blob, &reason).await?;
        Ok(None)
    }

    /// A damaged copy is kept under another name until an intact one replaces it, because it may be the only one.
    async fn set_aside(&self, blob: StoredBlob, reason: &str) -> io::Result<()> {
        let _names = self.names.lock().await;
        if !self.index().remove(blob) {
            return Ok(());
        }
        self.index().damage_count += 1;
        tracing::error!(file = %blob.key, reason, "a file is damaged");
        let path = blob.key.to_string();
        if found(self.disk().rename(&path, &format!("{path}{DAMAGED}")).await)?.is_some() {
            self.index().damaged.insert(blob.key);
        }
        Ok(())
    }

    /// Not durable: a blob that reappears after a power cut is removed again.
    pub(super) async fn remove(&self, blob: StoredBlob) -> io::Result<bool> {
        let _names = self.names.lock().await;
        let is_removed = self.index().remove(blob);
        if is_removed {
            self.delete(&blob.key.to_string()).await?;
        }
        Ok(is_removed)
    }

    pub(super) async fn remove_damaged(&self, key: BlobKey) -> io::Result<()> {
        let _names = self.names.lock().await;
        self.index().damaged.remove(&key);
        self.delete(&format!("{key}{DAMAGED}")).await
    }

    async fn delete(&self, path: &str) -> io::Result<()> {
        found(self.disk().remove(path).await).map(drop)
    }
}

/// `None` instead of the error of a missing file.
fn found<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}
