//! The write-ahead log: one sequence of segment files for all groups of a node, so that a single `fdatasync`
//! makes the votes and entries of many groups durable (P3).
//!
//! ```text
//!  GroupWal (one per group) ─┐  in memory: readable at once
//!  GroupWal ─────────────────┼─► queue ─► Writer: all queued requests ─► one write, one sync ─► all completions
//!  GroupWal ─────────────────┘
//!
//!  wal/…04.seg  sealed      wal/…05.seg  open            wal/…06.spare  zeros, the next segment
//!  ├ header ┼ one checkpoint per group ┼ records …
//! ```
//!
//! Invariants:
//!
//! - No vote and no append is acknowledged before a sync that covers it.
//! - Records become durable in the order in which they were submitted, over all groups.
//! - After a failed write or sync nothing is acknowledged any more, until the process restarts: the kernel
//!   may have dropped the unsynced pages, and a second sync would report success for data that is lost.
//! - Lack of disk space is no failure. The write waits for space (see [`super::disk_space`]).
//!
//! Segments are filled with zeros before they are used, and one is kept ready. So a full disk still takes
//! votes and replicated entries for a while, and a sync never has to write file metadata.
//!
//! Reads never use the disk: all entries after the purge point are in memory. Only [`scrub`] reads the files of an
//! open log.

mod batch;
mod compaction;
mod counters;
mod create;
mod group_wal;
pub(crate) mod record;
pub(crate) mod recover;
mod scrub;
pub(super) mod segment;
mod segment_index;
mod spares;
mod writer;

use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard};

use futures::channel::{mpsc, oneshot};

use self::batch::Request;
pub use self::counters::WalCounters;
pub(crate) use self::group_wal::GroupWal;
use self::group_wal::{MemoryEntry, MemoryLog, SharedLogs};
use self::recover::Recovered;
pub use self::scrub::LogFiles;
use self::writer::Writer;
use super::StorageOptions;
use super::disk_space::DiskSpace;
use super::error::StorageError;
use super::identity::Identity;
use crate::platform::Platform;

/// Locks a mutex. A poisoned one means that a thread panicked in the middle of a change: the replica must
/// stop.
pub(crate) fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("no code panics while it holds a log")
}

/// The error of requests after the log was closed. They were not written.
fn closed() -> io::Error {
    io::Error::new(io::ErrorKind::BrokenPipe, "the log is closed")
}

/// A node's open log.
pub(crate) struct Wal {
    requests: mpsc::UnboundedSender<Request>,
    logs: SharedLogs,
    counters: Arc<WalCounters>,
    files: LogFiles,
}

impl Wal {
    /// Starts the writer after the last record of `recovered`. The writer keeps `lock`, the directory's lock,
    /// until it has stopped.
    pub(crate) async fn start(
        platform: &Platform,
        identity: Identity,
        options: &StorageOptions,
        disk_space: &Arc<DiskSpace>,
        recovered: Recovered,
        lock: Box<dyn Send + Sync>,
    ) -> Result<Self, StorageError> {
        let logs = recovered.groups.iter().map(|(group, log)| {
            let log = log.map(|entry| MemoryEntry {
                term: entry.term,
                payload: entry.payload.clone(),
            });
            (*group, Arc::new(MemoryLog::new(log)))
        });
        let logs: SharedLogs = Arc::new(Mutex::new(logs.collect::<BTreeMap<_, _>>()));
        let counters = Arc::new(WalCounters::default());
        let writer = Writer::start(
            platform.disk.clone(),
            identity,
            options,
            disk_space.clone(),
            recovered,
            logs.clone(),
            counters.clone(),
        )
        .await?;
        let (requests, queue) = mpsc::unbounded();
        platform.spawner.spawn_io("wal", Box::pin(writer.run(queue, lock)));
        Ok(Self {
            files: LogFiles {
                disk: platform.disk.clone(),
                identity,
                requests: requests.clone(),
            },
            requests,
            logs,
            counters,
        })
    }

    /// The log of one group. Empty for a new group.
    pub(crate) fn group(&self, group: u32) -> GroupWal {
        GroupWal {
            group,
            log: locked(&self.logs).entry(group).or_default().clone(),
            requests: self.requests.clone(),
            counters: self.counters.clone(),
        }
    }

    /// See [`Storage::forget`](crate::storage::Storage::forget).
    pub(crate) fn forget(&self, group: u32) {
        locked(&self.logs).remove(&group);
    }

    /// The groups that have a vote or an entry.
    pub(crate) fn groups(&self) -> Vec<u32> {
        let logs = locked(&self.logs);
        let used = logs.iter().filter(|(_, log)| !log.is_empty());
        used.map(|(group, _)| *group).collect()
    }

    /// Whether no group has ever had a vote or an entry.
    pub(crate) fn is_empty(&self) -> bool {
        locked(&self.logs).values().all(|log| log.is_empty())
    }

    pub(crate) fn counters(&self) -> Arc<WalCounters> {
        self.counters.clone()
    }

    pub(crate) fn files(&self) -> LogFiles {
        self.files.clone()
    }

    /// Writes and syncs what is queued, stops the writer and unlocks the directory.
    pub(crate) async fn close(&self) {
        let (done, stopped) = oneshot::channel();
        if self.requests.unbounded_send(Request::Stop(done)).is_ok() {
            // An error means that the writer has stopped already.
            let _ = stopped.await;
        }
    }
}
