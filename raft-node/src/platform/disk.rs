//! The port for a data directory: files named by relative paths such as `wal/0000000000000001.seg`.
//!
//! Callers may rely on what POSIX guarantees and on no more:
//!
//! - Data that was written and not synced may be lost, torn or reordered by a power cut.
//! - A created, renamed or removed name is durable only after [`Disk::sync_dir`].
//! - After a failed sync, the state of the unsynced data is unknown, and a later successful sync does not
//!   cover it (Rebello et al., "Can Applications Recover from fsync Failures?", ATC'20).

use std::io;
use std::sync::Arc;

use bytes::Bytes;
use futures::future::BoxFuture;

/// Size and free space of a disk, in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiskCapacity {
    /// Space that this process can still use.
    pub free: u64,
    pub total: u64,
}

/// A directory of files.
pub trait Disk: Send + Sync {
    /// Opens a file for reading and writing. With `create`, a missing file is created empty, and so are its
    /// parent directories.
    fn open<'a>(&'a self, path: &'a str, create: bool) -> BoxFuture<'a, io::Result<Arc<dyn File>>>;

    /// Names of the files directly inside `dir`, sorted; empty when `dir` does not exist.
    fn list<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<Vec<String>>>;

    /// Renames a file, replacing the target. Durable after `sync_dir` of both directories.
    fn rename<'a>(&'a self, from: &'a str, to: &'a str) -> BoxFuture<'a, io::Result<()>>;

    /// Removes a file; a missing one is an error of kind `NotFound`.
    fn remove<'a>(&'a self, path: &'a str) -> BoxFuture<'a, io::Result<()>>;

    /// Makes creations, renames and removals inside `dir` durable.
    fn sync_dir<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<()>>;

    /// The present capacity; `None` when the disk does not report one.
    fn capacity<'a>(&'a self) -> BoxFuture<'a, io::Result<Option<DiskCapacity>>>;

    /// Locks the directory for this process until the returned value is dropped.
    ///
    /// # Errors
    /// `ResourceBusy` while another process holds the lock; the message names that process.
    fn lock<'a>(&'a self) -> BoxFuture<'a, io::Result<Box<dyn Send + Sync>>>;
}

/// An open file. Methods take `&self` and may run concurrently: callers order their own writes.
#[allow(clippy::len_without_is_empty)] // Only used to read whole files.
pub trait File: Send + Sync {
    /// Length in bytes.
    fn len<'a>(&'a self) -> BoxFuture<'a, io::Result<u64>>;

    /// Reads `count` bytes at `offset`, or fewer when the file ends before.
    fn read_at<'a>(&'a self, offset: u64, count: usize) -> BoxFuture<'a, io::Result<Bytes>>;

    /// Writes all of `bytes` at `offset`, extending the file if necessary.
    fn write_at<'a>(&'a self, offset: u64, bytes: Bytes) -> BoxFuture<'a, io::Result<()>>;

    /// Truncates the file, or extends it with zeros.
    fn set_len<'a>(&'a self, len: u64) -> BoxFuture<'a, io::Result<()>>;

    /// Makes the contents durable (`fdatasync`).
    fn sync<'a>(&'a self) -> BoxFuture<'a, io::Result<()>>;

    /// Asks the system to drop its cached copy of what is durable, so that the next reads reach the device.
    /// Only a hint: it changes no contents, and does nothing where the system has no such call.
    fn evict_cache(&self) {}
}
