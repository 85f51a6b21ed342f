//! Saving, finding and reading snapshots. A snapshot holds a group's whole state up to an entry, so that the
//! log can be purged up to there.
//!
//! Files are named `snapshots/<group>-<entries covered>.snap`; [`super::snapshot_format`] defines their
//! contents. A file has its final name only when it is complete and durable. One that cannot be read is
//! therefore damaged. It is refused and never skipped, because the log may begin after it.
//!
//! A node never has a whole snapshot in memory. Its own and received ones are written part by part to a
//! temporary file, which is then renamed. That work runs in the platform's [`Spawner`].
//!
//! A snapshot becomes durable after all earlier changes of its group's log. Otherwise a power cut could keep a
//! snapshot together with log entries that were truncated because they conflict with it.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use bytes::Bytes;
use futures::channel::{mpsc, oneshot};
use futures::{SinkExt, StreamExt};
use probes::planted;

use super::disk_space::DiskSpace;
use super::error::{StorageError, attempt};
use super::identity::Identity;
use super::snapshot_format::{SnapshotReader, SnapshotWriter};
use super::wal::GroupWal;
use crate::machine::FrozenState;
use crate::platform::{Disk, Platform, Spawner};
use crate::snapshot_file::SnapshotFile;
use crate::types::{Snapshot, SnapshotMeta};
use crate::watch;

pub(crate) const DIRECTORY: &str = "snapshots";
/// Parts that wait between the disk and the network.
const QUEUED_PARTS_MAX: usize = 4;

/// The newest durable snapshot of a group.
#[derive(Clone, Default)]
pub(crate) struct Newest {
    /// `None` if the group has no snapshot.
    pub(crate) meta: Option<SnapshotMeta>,
    /// Length of the file.
    pub(crate) bytes: u64,
    /// Number of snapshots that this process has saved.
    pub(crate) saves: u64,
    /// Whether the file could not be read for a peer.
    pub(crate) is_damaged: bool,
}

impl Newest {
    /// Index of the last entry in the snapshot; 0 without one.
    pub(crate) fn index(&self) -> u64 {
        let last = self.meta.as_ref().and_then(|meta| meta.last_log_id);
        last.map_or(0, |last| last.index)
    }
}

/// A snapshot as openraft passes it around: a reference to a file.
pub enum SnapshotData {
    /// The newest one in the group's store.
    Newest,
    Received(ReceivedSnapshot),
}

/// A leader's snapshot in a complete temporary file. Dropping it deletes the file.
pub struct ReceivedSnapshot(oneshot::Sender<oneshot::Sender<io::Result<()>>>);

impl ReceivedSnapshot {
    /// Makes it the newest snapshot, with the guarantees of [`SnapshotStore::save_state`].
    pub(crate) async fn keep(self) -> io::Result<()> {
        let (done, kept) = oneshot::channel();
        self.0.send(done).map_err(|_| ended_early())?;
        kept.await.map_err(|_| ended_early())?
    }
}

/// The snapshots of one group. Clones share them.
#[derive(Clone)]
pub struct SnapshotStore {
    disk: Arc<dyn Disk>,
    spawner: Arc<dyn Spawner>,
    identity: Identity,
    disk_space: Arc<DiskSpace>,
    group: u32,
    log: GroupWal,
    newest: watch::Sender<Newest>,
    /// Numbers the temporary files, because several snapshots may be written at once.
    temporaries: Arc<AtomicU64>,
    /// Held while the newest file is replaced or opened.
    replacing: Arc<futures::lock::Mutex<()>>,
}

impl SnapshotStore {
    pub(super) fn new(
        platform: &Platform,
        identity: Identity,
        disk_space: &Arc<DiskSpace>,
        log: GroupWal,
        newest: Newest,
    ) -> Self {
        Self {
            disk: platform.disk.clone(),
            spawner: platform.spawner.clone(),
            identity,
            disk_space: disk_space.clone(),
            group: log.group(),
            log,
            newest: watch::channel(newest).0,
            temporaries: Arc::default(),
            replacing: Arc::default(),
        }
    }

    /// Metadata of the newest durable snapshot.
    pub fn newest(&self) -> Option<SnapshotMeta> {
        self.newest.borrow().meta.clone()
    }

    pub(crate) fn watch_newest(&self) -> watch::Receiver<Newest> {
        self.newest.receiver()
    }

    /// [`SnapshotStore::save_state`] of parts that are in memory.
    pub async fn save(&self, meta: &SnapshotMeta, parts: Vec<Bytes>) -> io::Result<()> {
        self.save_state(meta, Box::new(parts)).await
    }

    /// Saves a snapshot and deletes the older ones. The snapshot is durable on return, also after a power
    /// cut. It replaces one of the same entry, and is discarded when a newer one exists.
    ///
    /// The work finishes even when the returned future is dropped. On a full disk it waits for space;
    /// meanwhile no partial file takes up space, and the group keeps its log.
    ///
    /// # Errors
    /// The previous snapshot is still there, or the new one is: never neither.
    pub async fn save_state(&self, meta: &SnapshotMeta, state: Box<dyn FrozenState>) -> io::Result<()> {
        let (store, meta) = (self.clone(), meta.clone());
        let work = async move {
            let temporary = store.temporary_path();
            let write = || store.write_state(&temporary, &meta, &*state);
            let written = store.disk_space.retry_while_full(write).await;
            drop(state);
            store.replace_newest(&temporary, meta, written?).await
        };
        self.spawner.run_io("snapshot", work).await
    }

    /// Writes the `count` parts that are sent into the returned channel to a temporary file. The channel is
    /// closed after an error, which the returned future then tells.
    pub(crate) fn receive(
        &self,
        meta: SnapshotMeta,
        count: u32,
    ) -> (
        mpsc::Sender<Bytes>,
        impl Future<Output = io::Result<ReceivedSnapshot>> + use<>,
    ) {
        let (sender, mut parts) = mpsc::channel::<Bytes>(QUEUED_PARTS_MAX);
        let (done, received) = oneshot::channel();
        let store = self.clone();
        let work = async move {
            let temporary = store.temporary_path();
            let write = async {
                let mut writer = store.create(&temporary, &meta).await?;
                for _ in 0..count {
                    let part = parts.next().await.ok_or(io::ErrorKind::UnexpectedEof)?;
                    writer.add(&part).await?;
                }
                writer.finish().await
            };
            let written = write.await;
            drop(parts);
            // Sending fails only when the caller was dropped.
            let bytes = match store.remove_after_error(&temporary, written).await {
                Ok(bytes) => bytes,
                Err(error) => return drop(done.send(Err(error))),
            };
            let (keep, decision) = oneshot::channel();
            drop(done.send(Ok(ReceivedSnapshot(keep))));
            match decision.await {
                Ok(kept) => drop(kept.send(store.replace_newest(&temporary, meta, bytes).await)),
                Err(oneshot::Canceled) => store.remove_temporary(&temporary).await,
            }
        };
        self.spawner.spawn_io("snapshot", Box::pin(work));
        (sender, async { received.await.map_err(|_| ended_early())? })
    }

    /// All releases delete files with this suffix when they start.
    fn temporary_path(&self) -> String {
        let number = self.temporaries.fetch_add(1, Ordering::Relaxed);
        format!("{DIRECTORY}/{:08x}-{number}.snap.tmp", self.group)
    }

    async fn create(&self, temporary: &str, meta: &SnapshotMeta) -> io::Result<SnapshotWriter> {
        let file = self.disk.open(temporary, true).await?;
        file.set_len(0).await?;
        Ok(SnapshotWriter::new(file, self.identity, self.group, meta))
    }

    pub(super) async fn write_state(
        &self,
        temporary: &str,
        meta: &SnapshotMeta,
        state: &dyn FrozenState,
    ) -> io::Result<u64> {
        let write = async {
            let mut writer = self.create(temporary, meta).await?;
            for part in state.parts() {
                writer.add(&part).await?;
            }
            writer.finish().await
        };
        let written = write.await;
        self.remove_after_error(temporary, written).await
    }

    async fn remove_after_error(&self, temporary: &str, written: io::Result<u64>) -> io::Result<u64> {
        if written.is_err() {
            self.remove_temporary(temporary).await;
        }
        written.map_err(|error| StorageError::io("write", temporary)(error).into_io())
    }

    async fn remove_temporary(&self, path: &str) {
        match self.disk.remove(path).await {
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                tracing::warn!(path, %error, "a temporary file remains until the next start");
            }
            _ => {}
        }
    }

    /// Gives a complete and synced temporary file its final name, and deletes the older snapshots.
    async fn replace_newest(&self, temporary: &str, meta: SnapshotMeta, bytes: u64) -> io::Result<()> {
        if !planted!(SnapshotBeforeTruncation) {
            self.log.sync().await?;
        }
        let _replacing = self.replacing.lock().await;
        let covered = covered(&meta);
        if self.newest().is_some_and(|newest| self::covered(&newest) > covered) {
            self.remove_temporary(temporary).await;
            return Ok(());
        }
        let (disk, space, path) = (&*self.disk, &self.disk_space, path(self.group, covered));
        let rename = async {
            space.retry_while_full(|| disk.rename(temporary, &path)).await?;
            space.retry_while_full(|| disk.sync_dir(DIRECTORY)).await
        };
        let renamed = attempt("rename", temporary, rename).await;
        renamed.map_err(StorageError::into_io)?;
        let saves = self.newest.borrow().saves + 1;
        self.newest.publish(Newest {
            meta: Some(meta),
            bytes,
            saves,
            is_damaged: false,
        });
        for name in disk.list(DIRECTORY).await? {
            if parse_name(&name).is_some_and(|(group, older)| group == self.group && older < covered) {
                disk.remove(&format!("{DIRECTORY}/{name}")).await?;
            }
        }
        Ok(())
    }

    /// Opens the newest snapshot's file for a backup. It stays readable when a newer snapshot replaces it.
    pub(crate) async fn open_newest(&self) -> Result<Option<SnapshotFile>, StorageError> {
        let _replacing = self.replacing.lock().await;
        let Some(newest) = self.newest() else {
            return Ok(None);
        };
        let next = covered(&newest);
        let path = path(self.group, next);
        let file = attempt("open", &path, self.disk.open(&path, false)).await?;
        let bytes = attempt("measure", &path, file.len()).await?;
        Ok(Some(SnapshotFile::new(next, bytes, file)))
    }

    /// Opens the newest snapshot. It stays readable when a newer one replaces it.
    pub(crate) async fn reader(&self) -> Result<Option<SnapshotReader>, StorageError> {
        let _replacing = self.replacing.lock().await;
        let Some(newest) = self.newest() else {
            return Ok(None);
        };
        let opened = open(&*self.disk, self.identity, self.group, covered(&newest));
        opened.await.map(Some)
    }

    /// The parts of an open snapshot, read a few ahead of the consumer. Nothing follows an error.
    pub(crate) fn stream(&self, mut reader: SnapshotReader) -> mpsc::Receiver<Result<Bytes, StorageError>> {
        let (mut sender, parts) = mpsc::channel(QUEUED_PARTS_MAX);
        let work = async move {
            while let Some(part) = reader.next_part().await.transpose() {
                let is_error = part.is_err();
                if sender.send(part).await.is_err() || is_error {
                    return;
                }
            }
        };
        self.spawner.spawn_io("snapshot", Box::pin(work));
        parts
    }

    /// Records that the newest file cannot be read, so that the group writes a new one.
    pub(crate) fn report_damage(&self, error: &StorageError) {
        self.newest.publish_if(|newest| {
            let is_new = !std::mem::replace(&mut newest.is_damaged, true);
            if is_new {
                tracing::error!(group = self.group, %error, "a snapshot is unreadable: writing a new one");
            }
            is_new
        });
    }

    /// Reads the newest snapshot back in bounded memory, and verifies all checksums.
    pub async fn verify(&self) -> Result<(), StorageError> {
        self.verify_paced(|_| std::future::ready(())).await
    }

    /// [`SnapshotStore::verify`], which awaits `pace` with the length of each part that it has read.
    pub async fn verify_paced<Pause: Future<Output = ()>>(
        &self,
        mut pace: impl FnMut(u64) -> Pause,
    ) -> Result<(), StorageError> {
        let Some(reader) = self.reader().await? else {
            return Ok(());
        };
        let mut parts = self.stream(reader);
        while let Some(part) = parts.next().await {
            let bytes = part?.len() as u64;
            pace(bytes).await;
        }
        Ok(())
    }

    /// Reads the whole newest snapshot into memory, for tools that work on a stopped node.
    pub async fn load(&self) -> Result<Option<Snapshot>, StorageError> {
        match self.reader().await? {
            Some(reader) => reader.load().await.map(Some),
            None => Ok(None),
        }
    }
}

fn ended_early() -> io::Error {
    io::Error::other("the task that writes the snapshot ended early")
}

async fn open(disk: &dyn Disk, identity: Identity, group: u32, covered: u64) -> Result<SnapshotReader, StorageError> {
    let path = path(group, covered);
    let file = attempt("open", &path, disk.open(&path, false)).await?;
    SnapshotReader::open(file, path, identity, group).await
}

/// How much of each snapshot is verified when a data directory is opened.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verify {
    Header,
    WholeFile,
}

/// Finds and verifies the newest snapshot of each group. Deletes older ones and the temporary files of
/// interrupted saves.
pub(super) async fn scan(
    disk: &dyn Disk,
    identity: Identity,
    verify: Verify,
) -> Result<Vec<(u32, Newest)>, StorageError> {
    let names = attempt("list", DIRECTORY, disk.list(DIRECTORY)).await?;
    if !names.is_empty() {
        // The log may be purged up to these snapshots, but their names may not be durable yet: the process
        // before this one may have been killed between renaming a file and syncing the directory.
        attempt("sync", DIRECTORY, disk.sync_dir(DIRECTORY)).await?;
    }
    let mut found: Vec<(u32, u64)> = Vec::new();
    for name in &names {
        match parse_name(name) {
            Some(snapshot) => found.push(snapshot),
            None if name.ends_with(".snap.tmp") => {
                let path = format!("{DIRECTORY}/{name}");
                attempt("remove", &path, disk.remove(&path)).await?;
            }
            None => {}
        }
    }
    found.sort_unstable();
    let mut newest = Vec::new();
    for (at, (group, covered)) in found.iter().copied().enumerate() {
        let path = path(group, covered);
        if found.get(at + 1).is_some_and(|(next, _)| *next == group) {
            attempt("remove", &path, disk.remove(&path)).await?;
            continue;
        }
        let mut reader = open(disk, identity, group, covered).await?;
        if verify == Verify::WholeFile {
            reader.verify().await?;
        }
        let file = Newest {
            bytes: reader.file_bytes(),
            meta: Some(reader.meta),
            ..Newest::default()
        };
        newest.push((group, file));
    }
    Ok(newest)
}

/// One past the index of the last entry that a snapshot contains.
fn covered(meta: &SnapshotMeta) -> u64 {
    meta.last_log_id.map_or(0, |last| last.index + 1)
}

fn path(group: u32, covered: u64) -> String {
    format!("{DIRECTORY}/{group:08x}-{covered:016x}.snap")
}

fn parse_name(name: &str) -> Option<(u32, u64)> {
    let (group, covered) = name.strip_suffix(".snap")?.split_once('-')?;
    Some((
        u32::from_str_radix(group, 16).ok()?,
        u64::from_str_radix(covered, 16).ok()?,
    ))
}
