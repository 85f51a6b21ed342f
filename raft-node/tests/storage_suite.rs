//! openraft's test suite for storage implementations, run on a real disk, on a simulated one, and on a real
//! one with a volatile cache. The state machine is the smallest one that saves its snapshots in our store.

use crate::storage_support;

use std::io;
use std::sync::Arc;

use bytes::Bytes;
use futures::{Stream, StreamExt};
use openraft::entry::RaftPayload;
use openraft::storage::{EntryResponder, RaftStateMachine};
use openraft::testing::log::{StoreBuilder, Suite};
use openraft::{OptionalSend, RaftSnapshotBuilder, StorageError};
use raft_node::platform::Platform;
use raft_node::storage::{LogStore, SnapshotStore, Storage};
use raft_node::types::{LogId, Outcomes, Snapshot, SnapshotMeta, StoredMembership, TypeConfig};
use tempfile::TempDir;
use test_disks::sim_disk::SimDisk;
use test_disks::volatile_cache_disk::{CacheMode, VolatileCacheDisk};

use storage_support::*;

/// Counts entries.
struct Counter {
    snapshots: SnapshotStore,
    last: Option<LogId>,
    membership: StoredMembership,
    applied: u64,
}

struct Builder {
    snapshots: SnapshotStore,
    snapshot: Snapshot,
}

impl RaftSnapshotBuilder<TypeConfig> for Builder {
    type SnapshotData = Vec<Bytes>;

    async fn build_snapshot(&mut self) -> Result<Snapshot, io::Error> {
        self.snapshots
            .save(&self.snapshot.meta, self.snapshot.snapshot.clone())
            .await?;
        Ok(self.snapshot.clone())
    }
}

impl RaftStateMachine<TypeConfig> for Counter {
    type SnapshotData = Vec<Bytes>;
    type SnapshotBuilder = Builder;

    async fn applied_state(&mut self) -> Result<(Option<LogId>, StoredMembership), io::Error> {
        Ok((self.last, self.membership.clone()))
    }

    async fn apply<Strm>(&mut self, mut entries: Strm) -> Result<(), io::Error>
    where
        Strm: Stream<Item = Result<EntryResponder<TypeConfig>, io::Error>> + Unpin + OptionalSend,
    {
        while let Some(next) = entries.next().await {
            let (entry, responder) = next?;
            self.last = Some(entry.log_id);
            self.applied += 1;
            if let Some(membership) = entry.payload.get_membership() {
                self.membership = StoredMembership::new(Some(entry.log_id), membership);
            }
            if let Some(responder) = responder {
                responder.send(Outcomes::default());
            }
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> Builder {
        let meta = SnapshotMeta {
            last_log_id: self.last,
            last_membership: self.membership.clone(),
        };
        let parts = vec![Bytes::copy_from_slice(&self.applied.to_le_bytes())];
        Builder {
            snapshots: self.snapshots.clone(),
            snapshot: Snapshot { meta, snapshot: parts },
        }
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMeta, parts: Vec<Bytes>) -> Result<(), io::Error> {
        self.applied = u64::from_le_bytes(parts[0].as_ref().try_into().map_err(io::Error::other)?);
        self.last = meta.last_log_id;
        self.membership = meta.last_membership.clone();
        self.snapshots.save(meta, parts).await
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot>, io::Error> {
        self.snapshots.load().await.map_err(io::Error::other)
    }
}

enum TestDisk {
    Real,
    Simulated,
    VolatileCache,
}

impl StoreBuilder<TypeConfig, LogStore, Counter, (Storage, TempDir)> for TestDisk {
    async fn build(&self) -> Result<((Storage, TempDir), LogStore, Counter), StorageError<TypeConfig>> {
        let root = tempfile::tempdir().unwrap();
        let os = Platform::os(root.path()).unwrap();
        let platform = match self {
            Self::Real => os,
            Self::Simulated => sim_platform(&SimDisk::new(1)),
            Self::VolatileCache => {
                let early_writes = Some(1);
                let mode = CacheMode::HonestSyncs { early_writes };
                let disk = Arc::new(VolatileCacheDisk::new(os.disk.clone(), mode));
                Platform { disk, ..os }
            }
        };
        let storage = Storage::open(platform, CLUSTER, NODE, small_segments()).await;
        let storage = storage.unwrap();
        let (log, snapshots) = storage.group(1);
        let machine = Counter {
            snapshots,
            last: None,
            membership: StoredMembership::default(),
            applied: 0,
        };
        Ok(((storage, root), log, machine))
    }
}

#[tokio::test]
async fn storage_on_a_real_disk_passes_the_suite_of_openraft() {
    Suite::test_all(TestDisk::Real).await.unwrap();
}

#[tokio::test]
async fn storage_on_a_simulated_disk_passes_the_suite_of_openraft() {
    Suite::test_all(TestDisk::Simulated).await.unwrap();
}

#[tokio::test]
async fn storage_on_a_disk_with_a_volatile_cache_passes_the_suite_of_openraft() {
    Suite::test_all(TestDisk::VolatileCache).await.unwrap();
}
