//! Free space on the disk, and writes that wait for it.
//!
//! A full disk is not a broken one. A write that finds no space has promised nothing yet, so it is tried
//! again after every check of the disk ([`DiskSpace::retry_while_full`]), for as long as that takes. To its
//! peers the node looks like one with a stalled disk. A failed sync, in contrast, is final (see
//! [`super::wal`]).
//!
//! ```text
//!  free space   keep_free (512 MiB, or 2 % of a small disk)        a quarter of it          nothing
//!  level     Ample ──────────┤ Short ───────────────────────────────┤ Scarce ──────────────────┤
//!                             transfers its leaderships,             proposes only what a      writes wait
//!                             rejects new demand                     leader must propose
//! ```
//! Without a [`DiskMonitor`] (tools that open a data directory), lack of space is an error like any other.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use crate::platform::Disk;
use crate::platform::disk::DiskCapacity;
use crate::watch;

/// How often free space is checked and waiting writes are tried again.
const CHECK_INTERVAL: Duration = Duration::from_millis(500);
/// Upper bound of `keep_free` as a share of the disk, for small disks.
const KEEP_FREE_PERCENT_MAX: u64 = 2;

/// How much space is left.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum SpaceLevel {
    #[default]
    Ample,
    /// Enough to finish what was promised. New demand should go to other nodes.
    Short,
    /// Enough for votes, elections and replication at most.
    Scarce,
}

/// Free space on a node's disk, shared by all that write to it.
pub struct DiskSpace {
    last_check: watch::Sender<Check>,
    waiting_writes: AtomicUsize,
    /// Waiting writes were logged, and the disk has not had ample space since.
    is_logged: AtomicBool,
    spare_segment_missing: AtomicBool,
}

impl Default for DiskSpace {
    fn default() -> Self {
        Self {
            last_check: watch::channel(Check::default()).0,
            waiting_writes: AtomicUsize::new(0),
            is_logged: AtomicBool::new(false),
            spare_segment_missing: AtomicBool::new(false),
        }
    }
}

/// The result of the last check. Published after each, also when nothing changed.
#[derive(Clone, Copy, Debug, Default)]
struct Check {
    /// Whether a [`DiskMonitor`] exists, and so a next check.
    monitored: bool,
    level: SpaceLevel,
    capacity: Option<DiskCapacity>,
    error: Option<io::ErrorKind>,
}

impl DiskSpace {
    pub fn level(&self) -> SpaceLevel {
        self.last_check.borrow().level
    }

    /// Capacity of the disk at the last check; `None` when the disk does not report one.
    pub fn capacity(&self) -> Option<DiskCapacity> {
        self.last_check.borrow().capacity
    }

    /// Why the last check could not read the capacity.
    pub fn check_error(&self) -> Option<io::ErrorKind> {
        self.last_check.borrow().error
    }

    /// Number of writes that wait for space.
    pub fn waiting_writes(&self) -> usize {
        self.waiting_writes.load(Ordering::Relaxed)
    }

    /// Runs `operation`, and again after every check of the disk as long as it fails for lack of space.
    ///
    /// # Errors
    /// The first other error. Lack of space as well when the disk is not monitored.
    pub(crate) async fn retry_while_full<T, Running>(&self, mut operation: impl FnMut() -> Running) -> io::Result<T>
    where
        Running: Future<Output = io::Result<T>>,
    {
        loop {
            match operation().await {
                Err(error) if self.wait_for_space(&error).await => {}
                done => return done,
            }
        }
    }

    /// Waits for the next check after a write has failed with `error`. False, without waiting, when more
    /// space would not help or the disk is not monitored.
    async fn wait_for_space(&self, error: &io::Error) -> bool {
        if !is_out_of_space(error) {
            return false;
        }
        let mut checks = self.last_check.receiver();
        if !self.last_check.borrow().monitored {
            return false;
        }
        self.waiting_writes.fetch_add(1, Ordering::Relaxed);
        if !self.is_logged.swap(true, Ordering::Relaxed) {
            tracing::warn!(%error, "the disk is full: writes wait for free space");
        }
        let _waiting = WaitingWrite(&self.waiting_writes);
        let is_checked = checks.next_change().await.is_ok();
        self.is_logged
            .fetch_and(self.level() > SpaceLevel::Ample, Ordering::Relaxed);
        is_checked && self.last_check.borrow().monitored
    }

    /// Returns after the next check of the disk; never when the disk is not monitored.
    pub(crate) async fn next_check(&self) {
        let mut checks = self.last_check.receiver();
        if !self.last_check.borrow().monitored || checks.next_change().await.is_err() {
            std::future::pending::<()>().await;
        }
    }

    /// Reports whether the log has a spare segment ready. Without one the level is [`SpaceLevel::Short`] at
    /// best.
    pub(crate) fn set_spare_segment_missing(&self, missing: bool) {
        self.spare_segment_missing.store(missing, Ordering::Relaxed);
    }

    pub(crate) fn spare_segment_missing(&self) -> bool {
        self.spare_segment_missing.load(Ordering::Relaxed)
    }

    /// Makes writes wait for space from now on. The monitor has to run for them to go on.
    pub(crate) fn monitor(self: &Arc<Self>) -> DiskMonitor {
        self.set_monitored(true);
        DiskMonitor {
            disk_space: self.clone(),
        }
    }

    fn set_monitored(&self, monitored: bool) {
        self.last_check.publish_if(|check| {
            check.monitored = monitored;
            true
        });
    }

    fn record_check(&self, capacity: Option<DiskCapacity>, keep_free: u64) {
        let writes_wait = self.waiting_writes() > 0;
        let spare_missing = self.spare_segment_missing();
        self.last_check.publish_if(|check| {
            let before = check.level;
            check.capacity = capacity;
            check.level = match level_of(capacity, keep_free, before) {
                _ if writes_wait => SpaceLevel::Scarce,
                level if spare_missing => level.max(SpaceLevel::Short),
                level => level,
            };
            if check.level != before {
                let free = capacity.map(|capacity| capacity.free);
                tracing::warn!(?free, now = ?check.level, ?before, "the level of free disk space has changed");
            }
            true
        });
    }
}

/// Checks the disk regularly. Once it is dropped, writes do not wait for space any more.
pub(crate) struct DiskMonitor {
    disk_space: Arc<DiskSpace>,
}

impl DiskMonitor {
    /// Runs until it is dropped. `keep_free` is the number of free bytes below which the level is
    /// [`SpaceLevel::Short`].
    pub(crate) async fn run(self, disk: Arc<dyn Disk>, keep_free: u64) {
        loop {
            let (capacity, error) = match disk.capacity().await {
                Ok(capacity) => (capacity, None),
                Err(error) => {
                    tracing::debug!(%error, "cannot read the capacity of the disk");
                    (None, Some(error.kind()))
                }
            };
            self.disk_space
                .last_check
                .publish_if(|check| std::mem::replace(&mut check.error, error) != error);
            self.disk_space.record_check(capacity, keep_free);
            tokio::time::sleep(CHECK_INTERVAL).await;
        }
    }
}

impl Drop for DiskMonitor {
    fn drop(&mut self) {
        self.disk_space.set_monitored(false);
    }
}

struct WaitingWrite<'a>(&'a AtomicUsize);

impl Drop for WaitingWrite<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

/// Whether the disk is full, or this user's quota is used up.
pub fn is_out_of_space(error: &io::Error) -> bool {
    use io::ErrorKind::{QuotaExceeded, StorageFull};
    matches!(error.kind(), StorageFull | QuotaExceeded)
}

impl DiskCapacity {
    /// The free bytes below which the level is [`SpaceLevel::Short`].
    pub fn reserve(self, keep_free: u64) -> u64 {
        keep_free.min(self.total / 100 * KEEP_FREE_PERCENT_MAX)
    }
}

/// The level for a capacity. A level is left only when free space exceeds its limit by a quarter, so that it
/// does not flicker at the limit.
fn level_of(capacity: Option<DiskCapacity>, keep_free: u64, before: SpaceLevel) -> SpaceLevel {
    let Some(capacity) = capacity else {
        return SpaceLevel::Ample;
    };
    let (free, short) = (capacity.free, capacity.reserve(keep_free));
    let scarce = short / 4;
    let below = |limit: u64, level: SpaceLevel| {
        if before >= level {
            free < limit + limit / 4
        } else {
            free < limit
        }
    };
    if below(scarce, SpaceLevel::Scarce) {
        SpaceLevel::Scarce
    } else if below(short, SpaceLevel::Short) {
        SpaceLevel::Short
    } else {
        SpaceLevel::Ample
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    fn large_disk(free: u64) -> Option<DiskCapacity> {
        let total = 100_000 * MIB;
        Some(DiskCapacity { free, total })
    }

    #[test]
    fn a_level_is_entered_at_its_limit_and_left_a_quarter_above_it() {
        use SpaceLevel::{Ample, Scarce, Short};
        let keep_free = 512 * MIB;
        let level = |free, before| level_of(large_disk(free * MIB), keep_free, before);
        assert_eq!(level(512, Ample), Ample);
        assert_eq!(level(511, Ample), Short);
        assert_eq!(level(639, Short), Short);
        assert_eq!(level(640, Short), Ample);
        assert_eq!(level(128, Short), Short);
        assert_eq!(level(127, Short), Scarce);
        assert_eq!(level(159, Scarce), Scarce);
        assert_eq!(level(160, Scarce), Short);
        assert_eq!(level_of(None, keep_free, Scarce), Ample, "unknown capacity");
    }

    #[test]
    fn on_a_small_disk_at_most_two_percent_are_kept_free() {
        let small_disk = |free| {
            let total = 1_000 * MIB;
            let capacity = Some(DiskCapacity { free, total });
            level_of(capacity, 512 * MIB, SpaceLevel::Ample)
        };
        assert_eq!(small_disk(20 * MIB), SpaceLevel::Ample);
        assert_eq!(small_disk(20 * MIB - 1), SpaceLevel::Short);
    }

    #[tokio::test]
    async fn a_write_waits_for_space_only_while_the_disk_is_monitored() {
        let full = io::Error::from(io::ErrorKind::StorageFull);
        let broken = io::Error::other("input/output error");
        let space = Arc::new(DiskSpace::default());
        assert!(!space.wait_for_space(&full).await, "not monitored");
        let monitor = space.monitor();
        assert!(!space.wait_for_space(&broken).await, "space would not help");
        let (retry, ()) = tokio::join!(space.wait_for_space(&full), async {
            assert_eq!(space.waiting_writes(), 1);
            space.record_check(large_disk(MIB), 0);
        });
        assert!(retry);
        assert_eq!(space.level(), SpaceLevel::Scarce, "a write was waiting");
        let (retry, ()) = tokio::join!(space.wait_for_space(&full), async { drop(monitor) });
        assert!(!retry, "not monitored any more");
        assert_eq!(space.waiting_writes(), 0);
    }
}
