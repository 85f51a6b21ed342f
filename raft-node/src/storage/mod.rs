//! A node's durable data: one write-ahead log for all its groups, and the newest snapshot of each group.
//!
//! ```text
//!  <data directory>/identity        the owner: cluster and node        (see identity)
//!                  /admitted        exists when the node was admitted to its cluster with an empty directory
//!                  /node-id         the id of a replacement            (see new_id)
//!                  /origin          the state of a restored cluster    (see origin_file)
//!                  /scrub           progress of the scrubber           (see crate::scrub)
//!                  /wal/*.seg       votes and entries of all groups    (see wal)
//!                  /snapshots/*     one file per group                 (see snapshots)
//!                  /evidence/*      states that have differed          (see quarantine_files)
//!                  /feed/*.seg      facts of all groups                (see crate::feed)
//!                  /archives/*      archived events                    (see crate::blobs)
//!                  /documents/*     hall plans and pictures            (see crate::blobs)
//! ```
//!
//! Durability (P3):
//!
//! | operation | durable |
//! |---|---|
//! | vote, append | before it is acknowledged |
//! | truncation | with the next vote or append of any group, and before a later snapshot of its group |
//! | purge | with the next vote or append of any group; losing it costs disk space, not data |
//! | commit mark | with the group's next append; losing it costs time at the next start, not data |
//! | snapshot | after all earlier changes of its group's log, and before the log is purged up to it |
//!
//! [`Storage::open`] refuses a directory that no crash can have left behind, and reports the damaged file and
//! how to recover. A node never starts silently with less data than it has acknowledged.

pub(crate) mod codec;
pub mod disk_space;
pub mod error;
pub(crate) mod file;
mod group_log;
mod halt_record;
mod identity;
pub mod log_store;
mod new_id;
mod origin_file;
mod quarantine_files;
pub(crate) mod read_back;
mod snapshot_format;
pub mod snapshots;
mod wal;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use futures::future::BoxFuture;

pub use self::disk_space::{DiskSpace, SpaceLevel, is_out_of_space};
pub use self::error::StorageError;
pub(crate) use self::halt_record::HaltRecord;
use self::identity::Identity;
pub(crate) use self::identity::{IdentityFile, PATH as IDENTITY_PATH};
pub use self::log_store::LogStore;
pub use self::new_id::{NODE_ID_FILE, assign_id};
pub use self::origin_file::{ORIGIN_FILE, Origin};
pub(crate) use self::quarantine_files::{HiddenState, QuarantineFiles, QuarantineRecord};
pub(crate) use self::snapshot_format::{SnapshotReader, read_snapshot};
use self::snapshots::{Newest, Verify};
pub use self::snapshots::{SnapshotData, SnapshotStore};
pub(crate) use self::wal::record::{EntryId, Vote as VoteRecord};
use self::wal::recover::{Recovered, recover};
use self::wal::{GroupWal, Wal, locked};
pub use self::wal::{LogFiles, WalCounters};
use crate::platform::{Disk, Platform};

#[derive(Clone, Debug)]
pub struct StorageOptions {
    /// Size of a log segment: a multiple of 4096, at most 1 GiB. Default 16 MiB: large enough that new
    /// segments are rare, small enough that recovery reads few deleted entries.
    pub segment_bytes: usize,
    /// Above this number of segments, the remaining entries of the oldest ones are copied to the end of the
    /// log, so that an idle group does not keep old segments alive. At least 2. Default 8: a start reads them all.
    pub segments_before_rewrite: usize,
    /// The newest cluster version that this program supports (ADR 0015). A directory that needs a newer one
    /// is refused. Default: any version is accepted.
    pub supports: u32,
}

impl Default for StorageOptions {
    fn default() -> Self {
        Self {
            segment_bytes: 16 << 20,
            segments_before_rewrite: 8,
            supports: u32::MAX,
        }
    }
}

impl StorageOptions {
    fn check(&self) -> Result<(), StorageError> {
        let bad = |option, reason| Err(StorageError::BadOption { option, reason });
        if self.segment_bytes == 0 || !self.segment_bytes.is_multiple_of(4096) {
            return bad("segment_bytes", "must be a positive multiple of 4096");
        }
        if self.segment_bytes > 1 << 30 {
            return bad("segment_bytes", "must be at most 1 GiB");
        }
        if self.segments_before_rewrite < 2 {
            return bad("segments_before_rewrite", "must be at least 2");
        }
        Ok(())
    }
}

/// An open data directory.
pub struct Storage {
    platform: Platform,
    identity: Identity,
    identity_file: Arc<IdentityFile>,
    wal: Wal,
    disk_space: Arc<DiskSpace>,
    /// One store per group, so that all its users agree on the newest snapshot.
    snapshots: Mutex<BTreeMap<u32, SnapshotStore>>,
}

impl Storage {
    /// Locks the directory, recovers the log and verifies every snapshot.
    ///
    /// # Errors
    /// The directory is in use, belongs to another node, or is damaged. Nothing that was acknowledged is
    /// changed by a failed attempt.
    pub async fn open(
        platform: Platform,
        cluster_id: u128,
        node_id: u64,
        options: StorageOptions,
    ) -> Result<Self, StorageError> {
        let identity = Identity {
            cluster: cluster_id,
            node: node_id,
        };
        let disk_space = Arc::default();
        Self::open_with(platform, identity, options, disk_space, Verify::WholeFile).await
    }

    /// [`Storage::open`] for a node. Writes that fail for lack of space wait for it as long as `disk_space` is
    /// monitored. Only the headers of snapshots are verified: the node verifies the rest as it restores them.
    pub fn open_monitored(
        platform: Platform,
        cluster_id: u128,
        node_id: u64,
        options: StorageOptions,
        disk_space: Arc<DiskSpace>,
    ) -> BoxFuture<'static, Result<Self, StorageError>> {
        let identity = Identity {
            cluster: cluster_id,
            node: node_id,
        };
        Self::open_with(platform, identity, options, disk_space, Verify::Header)
    }

    fn open_with(
        platform: Platform,
        identity: Identity,
        options: StorageOptions,
        disk_space: Arc<DiskSpace>,
        verify: Verify,
    ) -> BoxFuture<'static, Result<Self, StorageError>> {
        Box::pin(async move {
            options.check()?;
            let disk = &*platform.disk;
            let lock = disk.lock().await.map_err(|source| StorageError::InUse { source })?;
            let written = Identity::read(disk).await?;
            if let Some((found, needs)) = written {
                identity.check(found, identity::PATH)?;
                if needs > options.supports {
                    return Err(StorageError::NewerCluster {
                        needs,
                        supports: options.supports,
                    });
                }
            }
            let recovered = recover(disk, identity).await?;
            let newest = snapshots::scan(disk, identity, verify).await?;
            if recovered.segments.is_empty() {
                // The identity file and the snapshots are written after the first segment: either proves that
                // there was a log.
                let evidence = written
                    .map(|_| identity::PATH)
                    .or_else(|| newest.first().map(|_| snapshots::DIRECTORY));
                if let Some(found) = evidence {
                    return Err(StorageError::MissingLog {
                        found: found.to_owned(),
                    });
                }
            }
            check_snapshots(&recovered, &newest)?;
            let wal = Wal::start(&platform, identity, &options, &disk_space, recovered, lock).await?;
            if written.is_none() {
                identity.write(disk, identity::NEEDS_MIN).await?;
            }
            let snapshots = newest.into_iter().map(|(group, newest)| {
                let log = wal.group(group);
                continue_after_snapshot(&log, &newest);
                let store = SnapshotStore::new(&platform, identity, &disk_space, log, newest);
                (group, store)
            });
            let snapshots = snapshots.collect();
            let needs = written.map_or(identity::NEEDS_MIN, |(_, needs)| needs);
            Ok(Self {
                identity_file: IdentityFile::new(platform.disk.clone(), identity, needs),
                snapshots: Mutex::new(snapshots),
                platform,
                identity,
                disk_space,
                wal,
            })
        })
    }

    /// The cluster and node to which the directory belongs; `None` when it has not been used. Only reads the
    /// identity file.
    pub async fn owner(platform: &Platform) -> Result<Option<(u128, u64)>, StorageError> {
        let written = Identity::read(&*platform.disk).await?;
        Ok(written.map(|(identity, _)| (identity.cluster, identity.node)))
    }

    pub(crate) fn identity_file(&self) -> Arc<IdentityFile> {
        self.identity_file.clone()
    }

    pub fn log_files(&self) -> LogFiles {
        self.wal.files()
    }

    /// The log and the snapshots of one group. Both are empty for a new group.
    pub fn group(&self, group: u32) -> (LogStore, SnapshotStore) {
        let log = self.wal.group(group);
        let empty = || {
            let (log, none) = (log.clone(), Newest::default());
            SnapshotStore::new(&self.platform, self.identity, &self.disk_space, log, none)
        };
        let snapshots = locked(&self.snapshots).entry(group).or_insert_with(empty).clone();
        (LogStore::new(log), snapshots)
    }

    /// The groups of which the directory has data, in order.
    pub fn groups(&self) -> Vec<u32> {
        self.wal.groups()
    }

    /// For a planted bug: drops a group's vote, log and snapshot from memory.
    pub(crate) fn forget(&self, group: u32) {
        locked(&self.snapshots).remove(&group);
        self.wal.forget(group);
    }

    /// The text that [`write_admission_marker`] stored; `None` when it was never called for this directory.
    pub(crate) async fn admission_marker(&self) -> Result<Option<String>, StorageError> {
        let marker = file::read_whole(&*self.platform.disk, ADMISSION_MARKER).await?;
        Ok(marker.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()))
    }

    /// Whether the directory has never held a vote, an entry or a snapshot.
    pub(crate) fn is_empty(&self) -> bool {
        let snapshots = locked(&self.snapshots);
        self.wal.is_empty() && snapshots.values().all(|store| store.newest().is_none())
    }

    pub fn counters(&self) -> Arc<WalCounters> {
        self.wal.counters()
    }

    /// Writes and syncs everything that is queued, then unlocks the directory. Without this call the same
    /// happens when the last [`LogStore`] is dropped, but there is no way to wait for it.
    pub async fn close(&self) {
        self.wal.close().await;
    }
}

/// File that exists when this node was admitted to its cluster with an empty directory (see
/// `crate::admission`).
pub(crate) const ADMISSION_MARKER: &str = "admitted";

/// Records, durably, that this node was admitted to its cluster.
pub(crate) async fn write_admission_marker(disk: &dyn Disk, text: String) -> Result<(), StorageError> {
    file::replace_atomically(disk, "", ADMISSION_MARKER, vec![text.into()]).await
}

/// Checks that every purged log has a snapshot that reaches at least up to its purge point.
fn check_snapshots(recovered: &Recovered, newest: &[(u32, Newest)]) -> Result<(), StorageError> {
    for (group, log) in &recovered.groups {
        let Some(purged) = log.purged else { continue };
        let meta = newest
            .iter()
            .find(|(of, _)| of == group)
            .and_then(|(_, file)| file.meta.as_ref());
        let found = meta.and_then(|meta| meta.last_log_id).map(|last| last.index);
        if found.is_none_or(|found| found < purged.index) {
            return Err(StorageError::MissingSnapshot {
                group: *group,
                needed: purged.index,
                found,
            });
        }
    }
    Ok(())
}

/// Purges a log that ends before its snapshot: the node stopped after it had installed the snapshot and before
/// it purged the log. openraft does the same, unless the log's last entry has a later term than the snapshot's.
fn continue_after_snapshot(log: &GroupWal, snapshot: &Newest) {
    let (_, last) = log.bounds();
    let covered = snapshot.meta.as_ref().and_then(|meta| meta.last_log_id);
    if let Some(covered) = covered.as_ref().map(codec::entry_id)
        && last.is_none_or(|last| last.index < covered.index)
    {
        log.purge(covered);
    }
}
