//! Disks for tests. Each implements raft-node's [`Disk`](raft_node::platform::Disk) port and
//! discards unsynced writes in a simulated power failure.
//!
//! - [`SimDisk`](sim_disk::SimDisk) lives in memory. Tests in one process and the simulator use it; it can
//!   also fail or hang syncs, run out of space and corrupt files.
//! - [`VolatileCacheDisk`](volatile_cache_disk::VolatileCacheDisk) wraps a real disk. Tests that kill real
//!   processes use it: `kill -9` then has the effect of a power failure.

mod file_op;
pub mod random;
pub mod sim_disk;
pub mod volatile_cache_disk;

/// The directory part of a path; empty for a file at the top.
fn directory(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(directory, _)| directory)
}
