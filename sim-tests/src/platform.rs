//! The platform of a simulated node: a wall clock with an offset, seeded entropy, a disk with latency, and tasks
//! instead of threads.

use std::io;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;
use raft_node::platform::disk::{DiskCapacity, File};
use raft_node::platform::{Clock, Disk, Entropy, Platform, Spawner};

use crate::fault::FaultCounts;
use crate::scenario::Scenario;
use crate::seed::Stream;

/// Start of simulated time: 2026-01-01T00:29:30Z. Half a minute later it is 10:00 in Darwin, when reminders are due
/// (`world::reminders`).
const EPOCH_MS: u64 = 1_767_227_370_000;

/// A machine's clock with an offset and a drift. It survives the machine's processes.
pub struct SimClock {
    drift_ppm: i64,
    ahead_ms: Mutex<i64>,
    first_shift: std::sync::OnceLock<Duration>,
}

impl SimClock {
    /// A clock that is ahead by `ahead_ms` and runs `drift_ppm` millionths too fast.
    pub fn new(ahead_ms: i64, drift_ppm: i64) -> Self {
        Self {
            drift_ppm,
            ahead_ms: Mutex::new(ahead_ms),
            first_shift: std::sync::OnceLock::new(),
        }
    }

    pub fn shift(&self, by_ms: i64) {
        self.first_shift.get_or_init(elapsed);
        *self.ahead() += by_ms;
    }

    /// The time of the run at which the clock first jumped.
    pub fn first_shift(&self) -> Option<Duration> {
        self.first_shift.get().copied()
    }

    /// Corrects the offset, as a time server does.
    pub fn correct(&self) {
        let drifted = self.monotonic().as_millis() as i64 - elapsed().as_millis() as i64;
        *self.ahead() = -drifted;
    }

    fn ahead(&self) -> std::sync::MutexGuard<'_, i64> {
        self.ahead_ms.lock().expect("no holder of the lock panics")
    }
}

impl Clock for SimClock {
    fn now_ms(&self) -> u64 {
        let since = self.monotonic().as_millis() as u64;
        (EPOCH_MS + since).saturating_add_signed(*self.ahead())
    }

    fn monotonic(&self) -> Duration {
        let nanos = elapsed().as_nanos() as u64;
        let drift = nanos as i128 * i128::from(self.drift_ppm) / 1_000_000;
        Duration::from_nanos(nanos.saturating_add_signed(drift as i64))
    }
}

/// Time since the beginning of the run.
pub fn elapsed() -> Duration {
    madsim::time::TimeHandle::current().elapsed()
}

/// The true wall clock.
pub fn world_now_ms() -> u64 {
    EPOCH_MS + elapsed().as_millis() as u64
}

pub struct SimEntropy(pub Stream);

impl Entropy for SimEntropy {
    fn fill(&self, bytes: &mut [u8]) {
        for chunk in bytes.chunks_mut(8) {
            let word = self.0.next().to_le_bytes();
            chunk.copy_from_slice(&word[..chunk.len()]);
        }
    }
}

struct TaskSpawner;

impl Spawner for TaskSpawner {
    fn spawn_io(&self, _name: &str, future: BoxFuture<'static, ()>) {
        tokio::spawn(future);
    }
}

/// A disk whose syncs take time, so that other tasks run in between.
struct SlowDisk {
    disk: Arc<dyn Disk>,
    sync_latency: Arc<SyncLatency>,
}

/// Latency of a machine's syncs. It survives the machine's processes.
pub struct SyncLatency {
    random: Stream,
    sync_ms_max: u64,
    stall: Mutex<Stall>,
    fault_counts: Arc<FaultCounts>,
}

/// A disk that does not complete syncs.
#[derive(Default)]
struct Stall {
    until: Duration,
    /// `None`: all files.
    folder: Option<&'static str>,
    /// Syncs that complete nevertheless.
    passes: u32,
}

impl SyncLatency {
    pub fn new(scenario: &Scenario, node: usize, fault_counts: Arc<FaultCounts>) -> Self {
        Self {
            random: Stream::new(scenario.entropy, &format!("disk pace {node}")),
            sync_ms_max: scenario.sync_ms_max,
            stall: Mutex::default(),
            fault_counts,
        }
    }

    /// Delays all syncs, or those in `folder`, until `length` has passed.
    pub fn stall(&self, folder: Option<&'static str>, length: Duration) {
        *self.lock_stall() = Stall {
            until: elapsed() + length,
            folder,
            passes: 0,
        };
    }

    /// Ends the delay.
    pub fn end_stall(&self) {
        *self.lock_stall() = Stall::default();
    }

    /// Lets one delayed sync, or the next one, complete.
    pub fn let_one_pass(&self) {
        self.lock_stall().passes += 1;
    }

    fn lock_stall(&self) -> std::sync::MutexGuard<'_, Stall> {
        self.stall.lock().expect("no holder of the lock panics")
    }

    /// Whether a sync of this file has to wait.
    fn has_to_wait(&self, path: &str) -> bool {
        let mut stall = self.lock_stall();
        let meant = stall.folder.is_none_or(|folder| path.starts_with(folder));
        if !meant || stall.until <= elapsed() {
            return false;
        }
        let passes = stall.passes;
        stall.passes = passes.saturating_sub(1);
        passes == 0
    }

    async fn sync(&self, path: &str) {
        let ms = self.random.between(1, self.sync_ms_max);
        tokio::time::sleep(Duration::from_millis(ms)).await;
        let mut waited = false;
        while self.has_to_wait(path) {
            if !std::mem::replace(&mut waited, true) {
                self.fault_counts.count("21 a sync waits for a stalled disk");
            }
            // In short intervals, because the faults may end meanwhile.
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }
}

struct SlowFile {
    path: String,
    file: Arc<dyn File>,
    sync_latency: Arc<SyncLatency>,
}

impl Disk for SlowDisk {
    fn open<'a>(&'a self, path: &'a str, create: bool) -> BoxFuture<'a, io::Result<Arc<dyn File>>> {
        Box::pin(async move {
            let file = self.disk.open(path, create).await?;
            Ok(Arc::new(SlowFile {
                path: path.to_owned(),
                file,
                sync_latency: self.sync_latency.clone(),
            }) as Arc<dyn File>)
        })
    }

    fn list<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<Vec<String>>> {
        self.disk.list(dir)
    }

    fn rename<'a>(&'a self, from: &'a str, to: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.disk.rename(from, to)
    }

    fn remove<'a>(&'a self, path: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.disk.remove(path)
    }

    fn sync_dir<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move {
            self.sync_latency.sync(&format!("{dir}/")).await;
            self.disk.sync_dir(dir).await
        })
    }

    fn capacity(&self) -> BoxFuture<'_, io::Result<Option<DiskCapacity>>> {
        self.disk.capacity()
    }

    fn lock(&self) -> BoxFuture<'_, io::Result<Box<dyn Send + Sync>>> {
        self.disk.lock()
    }
}

impl File for SlowFile {
    fn len(&self) -> BoxFuture<'_, io::Result<u64>> {
        self.file.len()
    }

    fn read_at(&self, offset: u64, count: usize) -> BoxFuture<'_, io::Result<Bytes>> {
        self.file.read_at(offset, count)
    }

    fn write_at(&self, offset: u64, bytes: Bytes) -> BoxFuture<'_, io::Result<()>> {
        self.file.write_at(offset, bytes)
    }

    fn set_len(&self, len: u64) -> BoxFuture<'_, io::Result<()>> {
        self.file.set_len(len)
    }

    fn sync(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move {
            self.sync_latency.sync(&self.path).await;
            self.file.sync().await
        })
    }
}

/// The platform of a node's process. `process` counts the node's processes.
pub fn platform(
    scenario: &Scenario,
    node: usize,
    process: u64,
    disk: Arc<dyn Disk>,
    clock: &Arc<SimClock>,
    sync_latency: &Arc<SyncLatency>,
) -> Platform {
    let random = Stream::new(scenario.entropy, &format!("entropy {node} {process}"));
    Platform {
        clock: clock.clone(),
        entropy: Arc::new(SimEntropy(random)),
        disk: Arc::new(SlowDisk {
            disk,
            sync_latency: sync_latency.clone(),
        }),
        spawner: Arc::new(TaskSpawner),
    }
}
