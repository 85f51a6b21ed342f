//! An open snapshot file, which a backup copies while the node goes on.

use std::sync::Arc;

use bytes::Bytes;

use crate::platform::disk::File;

/// A group's snapshot file. It stays readable to its end when a newer snapshot replaces it.
#[derive(Clone)]
pub struct SnapshotFile {
    /// Index of the first entry that the snapshot does not contain.
    pub next: u64,
    /// Length of the file.
    pub bytes: u64,
    file: Arc<dyn File>,
}

impl SnapshotFile {
    pub(crate) fn new(next: u64, bytes: u64, file: Arc<dyn File>) -> Self {
        Self { next, bytes, file }
    }

    pub(crate) fn evict_cache(&self) {
        self.file.evict_cache();
    }

    /// Reads at most `count` bytes from `offset` on.
    pub async fn read(&self, offset: u64, count: usize) -> std::io::Result<Bytes> {
        self.file.read_at(offset, count).await
    }
}
