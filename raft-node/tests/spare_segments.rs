//! Goal: preparing the next segment delays a batch by one small step at most.
//!
//! An earlier version zeroed and synced a whole segment (16 MiB) between two batches. Under load, every 16
//! MiB of log delayed all requests by tens of milliseconds on a fast disk, and by far more on a slow one.
//!
//! Method: a disk that yields to other tasks while a part of a spare is written, so that a new append is
//! always queued before the next step. The disk records the order of all writes.

use crate::storage_support;

use std::io;
use std::sync::{Arc, Mutex};

use bytes::Bytes;
use futures::future::BoxFuture;
use raft_node::platform::Platform;
use raft_node::platform::disk::{Disk, DiskCapacity, File};
use raft_node::storage::{Storage, StorageOptions};
use test_disks::sim_disk::SimDisk;

use storage_support::*;

const SEGMENT: usize = 1 << 20;

/// A write to a spare, with its length, or to the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Written {
    Spare(usize),
    Log,
}

#[derive(Clone)]
struct RecordingDisk {
    wrapped: Arc<dyn Disk>,
    written: Arc<Mutex<Vec<Written>>>,
}

struct RecordingFile {
    wrapped: Arc<dyn File>,
    written: Arc<Mutex<Vec<Written>>>,
}

impl Disk for RecordingDisk {
    fn open<'a>(&'a self, path: &'a str, create: bool) -> BoxFuture<'a, io::Result<Arc<dyn File>>> {
        Box::pin(async move {
            let file: Arc<dyn File> = Arc::new(RecordingFile {
                wrapped: self.wrapped.open(path, create).await?,
                written: self.written.clone(),
            });
            Ok(file)
        })
    }

    fn list<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<Vec<String>>> {
        self.wrapped.list(dir)
    }

    fn rename<'a>(&'a self, from: &'a str, to: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.wrapped.rename(from, to)
    }

    fn remove<'a>(&'a self, path: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.wrapped.remove(path)
    }

    fn sync_dir<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.wrapped.sync_dir(dir)
    }

    fn capacity<'a>(&'a self) -> BoxFuture<'a, io::Result<Option<DiskCapacity>>> {
        self.wrapped.capacity()
    }

    fn lock<'a>(&'a self) -> BoxFuture<'a, io::Result<Box<dyn Send + Sync>>> {
        self.wrapped.lock()
    }
}

impl File for RecordingFile {
    fn len<'a>(&'a self) -> BoxFuture<'a, io::Result<u64>> {
        self.wrapped.len()
    }

    fn read_at<'a>(&'a self, offset: u64, count: usize) -> BoxFuture<'a, io::Result<Bytes>> {
        self.wrapped.read_at(offset, count)
    }

    fn write_at<'a>(&'a self, offset: u64, bytes: Bytes) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move {
            // Records are never all zeros.
            let spare = bytes.iter().all(|byte| *byte == 0);
            let write = if spare {
                Written::Spare(bytes.len())
            } else {
                Written::Log
            };
            self.written.lock().unwrap().push(write);
            if spare {
                tokio::task::yield_now().await;
            }
            self.wrapped.write_at(offset, bytes).await
        })
    }

    fn set_len<'a>(&'a self, len: u64) -> BoxFuture<'a, io::Result<()>> {
        self.wrapped.set_len(len)
    }

    fn sync<'a>(&'a self) -> BoxFuture<'a, io::Result<()>> {
        self.wrapped.sync()
    }
}

#[tokio::test]
async fn a_batch_waits_for_one_step_of_preparing_the_next_segment_at_most() {
    let disk = SimDisk::new(1);
    let written = Arc::new(Mutex::new(Vec::new()));
    let platform = Platform {
        disk: Arc::new(RecordingDisk {
            wrapped: disk.mount(),
            written: written.clone(),
        }),
        ..sim_platform(&disk)
    };
    let options = StorageOptions {
        segment_bytes: SEGMENT,
        ..StorageOptions::default()
    };
    let storage = Storage::open(platform, CLUSTER, NODE, options.clone()).await.unwrap();
    let (mut log, _) = storage.group(1);
    written.lock().unwrap().clear();
    for index in 1..=1_600 {
        let command = Bytes::from(vec![index as u8; 2_048]);
        append_durably(&mut log, vec![entry(1, index, command)]).await.unwrap();
    }
    let all = contents(&mut log).await;
    storage.close().await;

    let written = std::mem::take(&mut *written.lock().unwrap());
    let zeroed: usize = written.iter().map(spare_bytes).sum();
    assert!(zeroed >= 2 * SEGMENT, "the log filled several segments: {zeroed}");
    let pauses = written.split(|write| *write == Written::Log);
    let longest = pauses.map(|writes| writes.iter().map(spare_bytes).sum::<usize>());
    let longest = longest.max().unwrap();
    assert!(longest <= 2 * SEGMENT / 64, "{longest} bytes between two batches");

    let storage = Storage::open(sim_platform(&disk), CLUSTER, NODE, options)
        .await
        .unwrap();
    let (mut log, _) = storage.group(1);
    assert_eq!(contents(&mut log).await, all, "no entry was overwritten");
}

fn spare_bytes(write: &Written) -> usize {
    match write {
        Written::Spare(bytes) => *bytes,
        Written::Log => 0,
    }
}
