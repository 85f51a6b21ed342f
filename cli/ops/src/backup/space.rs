//! Free space on the disks to which a scheduled backup writes. A node may have its data on them.
//!
//! ```text
//!  free space   3 reserves and the next backup       2 reserves              the node's reserve
//!  ────────────────────┤ older backups are deleted ──────┤ backups stop ───────────┤ orders are refused
//! ```
//!
//! A store on a disk without the node's data has a small reserve of its own.

use std::io;
use std::path::{Path, PathBuf};

use raft_node::platform::disk::DiskCapacity;

use super::BackupError;
use super::location::Location;

/// A backup is assembled, encrypted and stored, so three copies of it can exist at once.
const COPIES: u64 = 3;
/// The reserve of a store that cannot take space from the node.
const OWN_RESERVE_BYTES: u64 = 4 << 20;

#[derive(Clone, Debug)]
pub struct Disks {
    /// `None` for an object store.
    store: Option<PathBuf>,
    work_dir: PathBuf,
    data_dir: Option<PathBuf>,
    keep_free_bytes: u64,
}

impl Disks {
    pub(super) fn new(store: &Location, data_dir: Option<PathBuf>, keep_free_bytes: u64) -> Self {
        Self {
            store: match store {
                Location::Dir(dir) => Some(dir.clone()),
                Location::Bucket(_) => None,
            },
            work_dir: std::env::temp_dir(),
            data_dir,
            keep_free_bytes,
        }
    }

    /// The disk of the store in `dir`, and the bytes to keep free on it.
    fn store_disk(&self, dir: &Path) -> Result<(DiskCapacity, u64), BackupError> {
        let disk = capacity(dir)?;
        let data = self.data_dir.as_deref().map(capacity).transpose()?;
        Ok(if data.is_none_or(|data| may_share_space(disk, data)) {
            (disk, self.keep_free_bytes)
        } else {
            (disk, self.keep_free_bytes.min(OWN_RESERVE_BYTES))
        })
    }

    /// Whether the store is short of space for a backup of this size, and deleting up to `surplus_bytes` would help.
    pub(super) fn is_store_short(&self, backup_bytes: u64, surplus_bytes: u64) -> Result<bool, BackupError> {
        let Some(dir) = &self.store else {
            return Ok(false);
        };
        let (disk, keep_free_bytes) = self.store_disk(dir)?;
        Ok(is_short(disk, keep_free_bytes, backup_bytes, surplus_bytes))
    }

    /// Fails if a backup must not write any more.
    pub fn check(&self) -> Result<(), BackupError> {
        let mut disks = Vec::new();
        if let Some(dir) = &self.store {
            disks.push((dir, self.store_disk(dir)?, "choose another place for the backups"));
        }
        let work_disk = (capacity(&self.work_dir)?, self.keep_free_bytes);
        disks.push((&self.work_dir, work_disk, "set backup.work_dir"));
        for (dir, (disk, keep_free_bytes), remedy) in disks {
            if disk.free < 2 * disk.reserve(keep_free_bytes) {
                return Err(BackupError::Invalid(format!(
                    "only {} MiB are left on the disk of {}. Add space, or {remedy}",
                    disk.free >> 20,
                    dir.display()
                )));
            }
        }
        Ok(())
    }
}

/// Device numbers would not tell: the volumes of btrfs and ZFS have their own, but draw on one pool.
fn may_share_space(one: DiskCapacity, other: DiskCapacity) -> bool {
    one.total == other.total || one.free.abs_diff(other.free) < OWN_RESERVE_BYTES
}

/// Whether `surplus_bytes` more would end the shortage, make room for the next backup, or let the node take orders
/// again.
fn is_short(disk: DiskCapacity, keep_free_bytes: u64, backup_bytes: u64, surplus_bytes: u64) -> bool {
    let reserve = disk.reserve(keep_free_bytes);
    let goals = [
        3 * reserve + COPIES * backup_bytes,
        2 * reserve + COPIES * backup_bytes,
        2 * reserve + backup_bytes,
        2 * reserve,
        reserve + reserve / 4,
    ];
    let helps = |goal: &u64| disk.free < *goal && *goal - disk.free <= surplus_bytes;
    // Some network file systems report a size of 0.
    disk.total > 0 && goals.iter().any(helps)
}

fn capacity(dir: &Path) -> Result<DiskCapacity, BackupError> {
    let disk = existing_ancestor(dir).and_then(|dir| Ok(rustix::fs::statvfs(&dir)?));
    let disk = disk.map_err(BackupError::file(dir))?;
    Ok(DiskCapacity {
        free: disk.f_bavail.saturating_mul(disk.f_frsize),
        total: disk.f_blocks.saturating_mul(disk.f_frsize),
    })
}

/// The directory itself, or the one in which it would be created.
pub fn existing_ancestor(dir: &Path) -> io::Result<PathBuf> {
    let mut path = std::path::absolute(dir)?;
    while !path.try_exists()? && path.pop() {}
    Ok(path)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_store_makes_space_before_the_next_backup_would_reach_the_reserve() {
        let short = |free, total| is_short(DiskCapacity { free, total }, 500, 100, u64::MAX);
        assert!(short(1_799, 100_000) && !short(1_800, 100_000));
        assert!(short(359, 1_000) && !short(360, 1_000), "2 % of a small disk");
        assert!(!short(0, 0), "the size is unknown");
    }

    #[test]
    fn backups_are_given_up_only_if_that_helps() {
        let total = 100_000;
        let helps = |free, surplus| is_short(DiskCapacity { free, total }, 500, 100, surplus);
        assert!(!helps(1_500, 299) && helps(1_500, 300), "the shortage ends");
        assert!(!helps(1_000, 99) && helps(1_000, 100), "a backup fits");
        assert!(!helps(400, 224) && helps(400, 225), "orders are accepted");
    }

    #[test]
    fn the_reserve_of_the_node_applies_only_to_its_pool() {
        let disk = |free: u64, total: u64| DiskCapacity {
            free: free << 20,
            total: total << 20,
        };
        assert!(may_share_space(disk(50, 1_000), disk(60, 1_000)));
        assert!(may_share_space(disk(50, 1_000), disk(50, 9_000)));
        assert!(!may_share_space(disk(50, 1_000), disk(5_000, 9_000)));
    }
}
