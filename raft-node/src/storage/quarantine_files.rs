//! The record that keeps a replica [quarantined](crate::check) over a restart, and the evidence of its difference.
//!
//! ```text
//!  halts/<group>.differs                       the record: Protobuf, then its CRC-32
//!  evidence/<group>-<checkpoint>.memory.snap   the state in memory when the replica stopped, as a snapshot
//!  evidence/<group>-<checkpoint>.snap          its snapshot file, if it had one
//!  evidence/<group>-<checkpoint>.log           its log, as in a backup; written last
//! ```
//! A node never reads evidence. It keeps the oldest and the newest of a group, until an operator removes them.

use std::io;
use std::sync::Arc;

use bytes::{Bytes, BytesMut};
use prost::Message;

use super::file::{read_whole, replace_atomically};
use super::{DiskSpace, EntryId, LogStore, SnapshotStore, StorageError};
use crate::backup::{LogEntry, LogPosition};
use crate::machine::FrozenState;
use crate::platform::{Disk, Platform};
use crate::snapshot_file::SnapshotFile;
use crate::types::SnapshotMeta;

const RECORDS: &str = "halts";
const EVIDENCE: &str = "evidence";
const BLOCK_BYTES: usize = 1 << 20;

/// The state that a replica had when it was quarantined.
pub(crate) struct HiddenState {
    pub(crate) meta: SnapshotMeta,
    pub(crate) state: Box<dyn FrozenState>,
}

/// Why a replica is quarantined. Persisted: never reuse a tag.
#[derive(Clone, PartialEq, Eq, Message)]
pub(crate) struct QuarantineRecord {
    /// Index of the checkpoint at which it has differed.
    #[prost(uint64, tag = "1")]
    pub(crate) checkpoint: u64,
    /// Format and hash of its digest there.
    #[prost(string, tag = "2")]
    pub(crate) format: String,
    #[prost(bytes = "bytes", tag = "3")]
    pub(crate) hash: Bytes,
    /// Whether its state is known to be wrong. Otherwise no state is known to be right.
    #[prost(bool, tag = "4")]
    pub(crate) is_outvoted: bool,
    /// The facts before this number follow from a state that was found equal; 0 if none is known.
    #[prost(uint64, tag = "5")]
    pub(crate) equal_feed_end: u64,
    /// The last entry that it has applied. It builds no later snapshot, so a later one is another replica's, and ends
    /// the quarantine.
    #[prost(message, optional, tag = "6")]
    pub(crate) applied: Option<EntryId>,
}

/// The files of one group.
#[derive(Clone)]
pub(crate) struct QuarantineFiles {
    platform: Platform,
    disk_space: Arc<DiskSpace>,
    group: u32,
    /// Orders the changes of the record, which go on when their callers stop waiting.
    changing: Arc<futures::lock::Mutex<()>>,
}

impl QuarantineFiles {
    pub(crate) fn new(platform: &Platform, disk_space: &Arc<DiskSpace>, group: u32) -> Self {
        Self {
            platform: platform.clone(),
            disk_space: disk_space.clone(),
            group,
            changing: Arc::default(),
        }
    }

    /// The record of a replica whose newest snapshot ends at `snapshot`. A damaged one still quarantines it.
    pub(crate) async fn read(
        disk: &dyn Disk,
        group: u32,
        snapshot: Option<EntryId>,
    ) -> Result<Option<QuarantineRecord>, StorageError> {
        let Some(bytes) = read_whole(disk, &record_path(group)).await? else {
            return Ok(None);
        };
        let record = decode(&bytes).unwrap_or(QuarantineRecord {
            checkpoint: snapshot.map_or(1, |last| last.index),
            applied: snapshot,
            ..QuarantineRecord::default()
        });
        let position = |id: Option<EntryId>| id.map(|id| (id.term, id.index));
        Ok((position(snapshot) <= position(record.applied)).then_some(record))
    }

    pub(crate) fn disk(&self) -> &dyn Disk {
        &*self.platform.disk
    }

    /// Writes the record durably, or with `None` removes it. On a full disk it waits for space. A failure is logged,
    /// because neither the quarantine nor its end can wait for a disk that fails.
    pub(crate) async fn store(&self, record: Option<&QuarantineRecord>) {
        let (files, bytes) = (self.clone(), record.map(encode));
        let changing = self.changing.clone().lock_owned().await;
        let work = async move {
            let (_changing, disk, path) = (changing, files.disk(), record_path(files.group));
            let Some(bytes) = bytes else {
                disk.remove(&path).await?;
                return disk.sync_dir(RECORDS).await;
            };
            let write = || async {
                let written = replace_atomically(disk, RECORDS, &path, vec![bytes.clone()]).await;
                written.map_err(StorageError::into_io)
            };
            files.disk_space.retry_while_full(write).await
        };
        if let Err(error) = self.platform.spawner.run_io("quarantine", work).await {
            tracing::error!(group = self.group, %error, "the record of the quarantine was not changed");
        }
    }

    /// Copies the replica's state and files, unless that was completed before a restart.
    pub(crate) async fn keep_evidence(
        &self,
        checkpoint: u64,
        memory: Option<HiddenState>,
        snapshots: SnapshotStore,
        log: LogStore,
    ) -> io::Result<()> {
        let files = self.clone();
        let work = async move {
            let (disk, known) = (files.disk(), files.evidence().await?);
            if known
                .iter()
                .any(|(of, path)| *of == checkpoint && path.ends_with(".log"))
            {
                return Ok(());
            }
            let oldest = known.first().map(|(of, _)| *of);
            files.remove(|of| of != checkpoint && Some(of) != oldest).await?;
            let stem = format!("{EVIDENCE}/{:08x}-{checkpoint:016x}", files.group);
            // Taken first, because a leader's snapshot may replace both.
            let entries = log.read_encoded(.., usize::MAX);
            let snapshot = snapshots.open_newest().await;
            if let Some(HiddenState { meta, state }) = memory {
                let path = format!("{stem}.memory.snap");
                snapshots.write_state(&path, &meta, &*state).await?;
            }
            if let Some(file) = snapshot.map_err(StorageError::into_io)? {
                let path = format!("{stem}.snap");
                if let Err(error) = copy(&file, disk, &path).await {
                    // The rebuild needs the space.
                    disk.remove(&path).await?;
                    return Err(error);
                }
            }
            let mut bytes = BytesMut::new();
            for (EntryId { term, index }, payload) in entries {
                let at = LogPosition { term, index };
                LogEntry { at, payload }.encode_to(&mut bytes);
            }
            let path = format!("{stem}.log");
            let written = replace_atomically(disk, EVIDENCE, &path, vec![bytes.freeze()]).await;
            written.map_err(StorageError::into_io)
        };
        self.platform.spawner.run_io("evidence", work).await
    }

    /// Removes the evidence of a replica that has turned out to be right.
    pub(crate) async fn remove_evidence(&self, checkpoint: u64) {
        let files = self.clone();
        let work = async move { files.remove(|of| of == checkpoint).await };
        if let Err(error) = self.platform.spawner.run_io("evidence", work).await {
            tracing::warn!(group = self.group, %error, "needless evidence remains");
        }
    }

    /// The checkpoint of the group's newest evidence.
    pub(crate) async fn newest_evidence(&self) -> io::Result<Option<u64>> {
        let files = self.clone();
        let work = async move { Ok(files.evidence().await?.pop().map(|(of, _)| of)) };
        self.platform.spawner.run_io("evidence", work).await
    }

    /// Checkpoint and path of each file, oldest first.
    async fn evidence(&self) -> io::Result<Vec<(u64, String)>> {
        let prefix = format!("{:08x}-", self.group);
        let parse = |name: String| {
            let (checkpoint, _) = name.strip_prefix(&prefix)?.split_once('.')?;
            let checkpoint = u64::from_str_radix(checkpoint, 16).ok()?;
            Some((checkpoint, format!("{EVIDENCE}/{name}")))
        };
        let names = self.disk().list(EVIDENCE).await?;
        Ok(names.into_iter().filter_map(parse).collect())
    }

    async fn remove(&self, is_removed: impl Fn(u64) -> bool) -> io::Result<()> {
        for (checkpoint, path) in self.evidence().await? {
            if is_removed(checkpoint) {
                self.disk().remove(&path).await?;
            }
        }
        Ok(())
    }
}

async fn copy(from: &SnapshotFile, disk: &dyn Disk, path: &str) -> io::Result<()> {
    let file = disk.open(path, true).await?;
    for offset in (0..from.bytes).step_by(BLOCK_BYTES) {
        let block = from.read(offset, BLOCK_BYTES).await?;
        file.write_at(offset, block).await?;
        // One large sync would delay those of the log.
        file.sync().await?;
    }
    Ok(())
}

fn record_path(group: u32) -> String {
    format!("{RECORDS}/{group:08x}.differs")
}

fn encode(record: &QuarantineRecord) -> Bytes {
    let mut bytes = record.encode_to_vec();
    bytes.extend(crc32fast::hash(&bytes).to_be_bytes());
    bytes.into()
}

fn decode(bytes: &[u8]) -> Option<QuarantineRecord> {
    let (record, checksum) = bytes.split_last_chunk()?;
    let is_intact = crc32fast::hash(record) == u32::from_be_bytes(*checksum);
    QuarantineRecord::decode(record).ok().filter(|_| is_intact)
}
