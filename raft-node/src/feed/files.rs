//! The segment files of all groups of a node, and a cache of those that were used last.

use std::collections::VecDeque;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bytes::Bytes;

use super::index::Cleanup;
use super::segment::{self, DIRECTORY, SegmentName};
use super::{Facts, FeedOptions};
use crate::platform::{Disk, Platform};
use crate::storage::file::{read_whole, replace_atomically, temporary_path};
use crate::storage::read_back::{damage, read_back};
use crate::storage::{DiskSpace, StorageError};

const CACHED_SEGMENTS: usize = 8;
/// About 2 MB of audit records.
const RESTORED_SEGMENT_ENTRIES: usize = 8_192;

type Cache = VecDeque<((u32, SegmentName), Arc<[Facts]>)>;

pub(crate) struct Files {
    pub(super) options: FeedOptions,
    pub(super) cluster: u128,
    platform: Platform,
    disk_space: Arc<DiskSpace>,
    /// The most recently used segment is last.
    cache: Mutex<Cache>,
    /// Held while a file is read, so that a disk that hangs takes one thread.
    reading: Arc<futures::lock::Mutex<()>>,
}

impl Files {
    pub(crate) fn new(
        platform: &Platform,
        cluster: u128,
        options: FeedOptions,
        disk_space: Arc<DiskSpace>,
    ) -> Arc<Self> {
        Arc::new(Self {
            options,
            cluster,
            platform: platform.clone(),
            disk_space,
            cache: Mutex::default(),
            reading: Arc::default(),
        })
    }

    /// The durable segments of a group, oldest first. Deletes the temporary files of interrupted writes.
    pub(super) async fn list(&self, group: u32) -> io::Result<Vec<SegmentName>> {
        let disk = &self.platform.disk;
        let mut names = Vec::new();
        for file in disk.list(DIRECTORY).await? {
            names.extend(SegmentName::parse(&file, group));
            let unfinished = file.strip_suffix(".tmp");
            if unfinished.is_some_and(|file| SegmentName::parse(file, group).is_some()) {
                disk.remove(&format!("{DIRECTORY}/{file}")).await?;
            }
        }
        if !names.is_empty() {
            // The process before this one may have been killed between renaming a file and syncing the directory.
            disk.sync_dir(DIRECTORY).await?;
        }
        Ok(names)
    }

    /// Writes a segment durably. On a full disk it waits for space.
    pub(super) async fn store(&self, group: u32, name: SegmentName, entries: Arc<[Facts]>) -> io::Result<()> {
        let (disk, path) = (&*self.platform.disk, name.path(group));
        let bytes = segment::encode(self.cluster, group, &entries);
        let write = || async {
            let written = replace_atomically(disk, DIRECTORY, &path, vec![bytes.clone()]).await;
            if written.is_err() {
                // If this fails, the next attempt empties the file, and the next start deletes it.
                let _ = disk.remove(&temporary_path(&path)).await;
            }
            written.map_err(StorageError::into_io)
        };
        self.disk_space.retry_while_full(write).await?;
        self.remember((group, name), entries);
        Ok(())
    }

    /// The number before which a group's facts were lost when the node ran last. Without an intact record, peers are
    /// asked again.
    pub(super) async fn read_first(&self, group: u32) -> io::Result<u64> {
        let bytes = read_whole(&*self.platform.disk, &first_path(group)).await;
        let bytes = bytes.map_err(StorageError::into_io)?.unwrap_or_default();
        Ok(decode_first(&bytes).unwrap_or(1))
    }

    /// Returns the size of the record that [`Self::read_first`] reads; 0 if there is none.
    pub(super) async fn verify_first(&self, group: u32) -> io::Result<u64> {
        match read_back(&*self.platform.disk, &first_path(group)).await {
            Ok(bytes) if decode_first(&bytes).is_some() => Ok(bytes.len() as u64),
            Ok(_) => Err(damage("its checksum does not match")),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(0),
            Err(error) => Err(error),
        }
    }

    /// Reads a segment past all caches. Errors are those of [`Self::load`].
    pub(super) async fn verify(&self, group: u32, name: SegmentName) -> io::Result<()> {
        let bytes = read_back(&*self.platform.disk, &name.path(group)).await?;
        self.decode(group, name, bytes).map(drop)
    }

    fn decode(&self, group: u32, name: SegmentName, bytes: Bytes) -> io::Result<Vec<Facts>> {
        let entries = segment::decode(self.cluster, group, bytes);
        let entries = entries.filter(|entries| SegmentName::of(entries) == Some(name));
        entries.ok_or_else(|| damage("its checksum or its name does not match"))
    }

    /// A damaged file is kept under another name, because it may be the only copy.
    pub(super) async fn clean_up(&self, group: u32, cleanup: Cleanup) -> io::Result<()> {
        let disk = &*self.platform.disk;
        self.remove(group, &cleanup.expired).await?;
        for name in cleanup.damaged {
            let path = name.path(group);
            match disk.rename(&path, &format!("{path}.damaged")).await {
                Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
                _ => {}
            }
        }
        let Some(first) = cleanup.first else {
            return Ok(());
        };
        let path = first_path(group);
        let write = || async {
            let written = replace_atomically(disk, DIRECTORY, &path, vec![encode_first(first).into()]).await;
            written.map_err(StorageError::into_io)
        };
        self.disk_space.retry_while_full(write).await
    }

    /// Deletes segments durably, so that none reappears beside one that replaces it.
    pub(super) async fn remove(&self, group: u32, names: &[SegmentName]) -> io::Result<()> {
        if names.is_empty() {
            return Ok(());
        }
        self.cache()
            .retain(|((of, name), _)| *of != group || !names.contains(name));
        let disk = &self.platform.disk;
        for name in names {
            match disk.remove(&name.path(group)).await {
                Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
                _ => {}
            }
        }
        disk.sync_dir(DIRECTORY).await
    }

    /// # Errors
    /// `InvalidData` if the file is damaged, `NotFound` if it is missing.
    pub(super) async fn load(self: &Arc<Self>, group: u32, name: SegmentName) -> io::Result<Arc<[Facts]>> {
        if let Some(entries) = self.cached((group, name)) {
            return Ok(entries);
        }
        let reading = self.reading.clone().lock_owned().await;
        if let Some(entries) = self.cached((group, name)) {
            return Ok(entries);
        }
        let files = self.clone();
        self.run(async move {
            let _reading = reading;
            let bytes = read_whole(&*files.platform.disk, &name.path(group)).await;
            let bytes = bytes.map_err(StorageError::into_io)?;
            let bytes = bytes.ok_or(io::ErrorKind::NotFound)?;
            let entries: Arc<[Facts]> = files.decode(group, name, bytes)?.into();
            files.remember((group, name), entries.clone());
            Ok(entries)
        })
        .await
    }

    /// Runs work with files beside the runtime's workers. It finishes even if the returned future is dropped.
    pub(super) async fn run<T: Send + 'static>(
        &self,
        work: impl Future<Output = io::Result<T>> + Send + 'static,
    ) -> io::Result<T> {
        self.platform.spawner.run_io("feed", work).await
    }

    pub(super) fn spawn(&self, work: impl Future<Output = ()> + Send + 'static) {
        self.platform.spawner.spawn_io("feed", Box::pin(work));
    }

    fn cached(&self, key: (u32, SegmentName)) -> Option<Arc<[Facts]>> {
        let mut cache = self.cache();
        let at = cache.iter().position(|(known, _)| *known == key)?;
        let (key, entries) = cache.remove(at)?;
        cache.push_back((key, entries.clone()));
        Some(entries)
    }

    fn remember(&self, key: (u32, SegmentName), entries: Arc<[Facts]>) {
        let mut cache = self.cache();
        cache.push_back((key, entries));
        if cache.len() > CACHED_SEGMENTS {
            cache.pop_front();
        }
    }

    fn cache(&self) -> MutexGuard<'_, Cache> {
        self.cache.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Writes the feed of a new data directory: `entries` in ascending order, and that no node has earlier ones. Without
/// entries, the feed begins at `end`.
pub(crate) async fn write_beginning(
    disk: &dyn Disk,
    cluster: u128,
    group: u32,
    entries: &[Facts],
    end: u64,
) -> Result<(), StorageError> {
    let first = entries.first().map_or(end, |facts| facts.first);
    let record = vec![encode_first(first).into()];
    replace_atomically(disk, DIRECTORY, &first_path(group), record).await?;
    let runs = entries.chunk_by(|before, next| before.end() == next.first);
    let segments: Vec<&[Facts]> = runs.flat_map(|run| run.chunks(RESTORED_SEGMENT_ENTRIES)).collect();
    for entries in segments {
        let name = SegmentName::of(entries).expect("the entries are consecutive");
        let bytes = vec![segment::encode(cluster, group, entries)];
        replace_atomically(disk, DIRECTORY, &name.path(group), bytes).await?;
    }
    Ok(())
}

/// The entries in a stopped node's intact segments of a group.
pub async fn read_stored(disk: &dyn Disk, cluster: u128, group: u32) -> io::Result<Vec<Facts>> {
    let mut entries = Vec::new();
    for file in disk.list(DIRECTORY).await? {
        let Some(name) = SegmentName::parse(&file, group) else {
            continue;
        };
        let bytes = read_whole(disk, &name.path(group)).await;
        let bytes = bytes.map_err(StorageError::into_io)?.unwrap_or_default();
        match segment::decode(cluster, group, bytes) {
            Some(intact) => entries.extend(intact),
            None => tracing::warn!(group, file, "a segment of the feed is damaged"),
        }
    }
    Ok(entries)
}

pub(super) fn first_path(group: u32) -> String {
    format!("{DIRECTORY}/{group:08x}.first")
}

/// The number and its CRC-32.
fn encode_first(first: u64) -> Vec<u8> {
    let number = first.to_be_bytes();
    [&number[..], &crc32fast::hash(&number).to_be_bytes()].concat()
}

fn decode_first(bytes: &[u8]) -> Option<u64> {
    let number = bytes.first_chunk().copied().map(u64::from_be_bytes);
    number.filter(|first| bytes == encode_first(*first))
}
