//! Spare segments: files of zeros, ready to become the next segment of the log.
//!
//! Because a spare exists in full before it is used, writing to it changes no file metadata, so that a sync
//! is a single write; and a full disk still takes a segment's worth of records.
//!
//! Spares are prepared in small steps between batches. Preparing a whole segment at once would delay the next
//! batch by the time that the disk needs for all of it.

use std::io;
use std::sync::Arc;

use bytes::Bytes;

use super::segment::{self, BLOCK_BYTES, ZERO_CHUNK_BYTES};
use crate::platform::Disk;
use crate::platform::disk::File;
use crate::storage::disk_space::DiskSpace;
use crate::storage::error::{StorageError, attempt};

/// Deleted segments are kept as spares up to this number.
const SPARES_MAX: usize = 2;
/// Number of steps in which a spare is prepared. A batch waits for one of them at most.
const STEPS: usize = 64;

pub(super) struct SpareSegments {
    disk: Arc<dyn Disk>,
    disk_space: Arc<DiskSpace>,
    segment_bytes: usize,
    /// Numbers in the names of the files. They only make the names unique.
    ready: Vec<u64>,
    unfinished: Option<UnfinishedSpare>,
}

struct UnfinishedSpare {
    number: u64,
    file: Arc<dyn File>,
    /// Length of the part that is durable.
    zeroed: usize,
}

impl SpareSegments {
    /// Adopts the spares that an earlier process left. Deletes those of another size, and those beyond the
    /// limit.
    pub(super) async fn open(
        disk: Arc<dyn Disk>,
        disk_space: Arc<DiskSpace>,
        segment_bytes: usize,
        found: Vec<u64>,
    ) -> Result<Self, StorageError> {
        let mut ready = Vec::new();
        for number in found {
            let path = segment::spare_path(number);
            let file = attempt("open", &path, disk.open(&path, false)).await?;
            let length = attempt("measure", &path, file.len()).await?;
            if length == segment_bytes as u64 && ready.len() < SPARES_MAX {
                ready.push(number);
            } else {
                attempt("remove", &path, disk.remove(&path)).await?;
            }
        }
        Ok(Self {
            disk,
            disk_space,
            segment_bytes,
            ready,
            unfinished: None,
        })
    }

    pub(super) fn take(&mut self) -> Option<u64> {
        self.ready.pop()
    }

    /// Whether a deleted segment of this size should become a spare.
    pub(super) fn accepts(&self, size: u64) -> bool {
        size == self.segment_bytes as u64 && self.ready.len() < SPARES_MAX
    }

    pub(super) fn add(&mut self, number: u64) {
        self.ready.push(number);
    }

    /// Deletes the ready spares. Those that were segments before still have their records.
    pub(super) async fn discard_ready(&mut self) {
        for number in std::mem::take(&mut self.ready) {
            if let Err(error) = self.disk.remove(&segment::spare_path(number)).await {
                tracing::warn!(%error, number, "cannot delete a spare log segment");
            }
        }
    }

    /// Whether [`SpareSegments::prepare_step`] has more to do at once.
    pub(super) fn is_unfinished(&self) -> bool {
        self.unfinished.is_some()
    }

    /// Stops preparing without cleaning up, for a log that has failed.
    pub(super) fn abandon(&mut self) {
        self.unfinished = None;
    }

    /// Does the next step towards a ready spare, if there is none. `next_segment` is the number of the log's
    /// next segment, which no other file uses.
    ///
    /// A failure is reported to [`DiskSpace`] and not returned: the log can go on without a spare.
    pub(super) async fn prepare_step(&mut self, next_segment: u64) {
        if self.ready.is_empty()
            && let Err(error) = self.zero_next_part(next_segment).await
        {
            self.discard_unfinished().await;
            // Logged once, not at every attempt.
            if !self.disk_space.spare_segment_missing() {
                tracing::warn!(%error, "cannot prepare the next log segment");
            }
            self.disk_space.set_spare_segment_missing(true);
        }
        // An unfinished spare changes nothing: whether there is space for all of it is still unknown.
        if !self.ready.is_empty() {
            // A deleted segment may have become a spare in the meantime.
            self.discard_unfinished().await;
            self.disk_space.set_spare_segment_missing(false);
        }
    }

    /// Does all steps: at the start, or because the spare is needed now.
    pub(super) async fn prepare(&mut self, next_segment: u64) {
        self.prepare_step(next_segment).await;
        while self.is_unfinished() {
            self.prepare_step(next_segment).await;
        }
    }

    async fn zero_next_part(&mut self, next_segment: u64) -> io::Result<()> {
        let mut spare = match self.unfinished.take() {
            Some(spare) => spare,
            None => UnfinishedSpare {
                number: next_segment,
                file: create_empty(&*self.disk, next_segment).await?,
                zeroed: 0,
            },
        };
        let step = (self.segment_bytes / STEPS).next_multiple_of(BLOCK_BYTES);
        let count = step.min(self.segment_bytes - spare.zeroed);
        let zeros = Bytes::from(vec![0; count]);
        let written = match spare.file.write_at(spare.zeroed as u64, zeros).await {
            // Synced at once: unsynced zeros would delay the next sync of the log.
            Ok(()) => spare.file.sync().await,
            failed => failed,
        };
        if written.is_ok() {
            spare.zeroed += count;
        }
        if spare.zeroed < self.segment_bytes {
            self.unfinished = Some(spare);
        } else {
            self.ready.push(spare.number);
        }
        written
    }

    async fn discard_unfinished(&mut self) {
        if let Some(spare) = self.unfinished.take() {
            delete(&*self.disk, spare.number).await;
        }
    }
}

/// Creates a spare of any size at once, durably, and deletes it again when that fails.
pub(super) async fn create_zeroed(disk: &dyn Disk, number: u64, size: usize) -> io::Result<Arc<dyn File>> {
    let created = async {
        let file = create_empty(disk, number).await?;
        let mut offset = 0;
        while offset < size {
            let count = ZERO_CHUNK_BYTES.min(size - offset);
            let zeros = Bytes::from(vec![0; count]);
            file.write_at(offset as u64, zeros).await?;
            offset += count;
        }
        file.sync().await?;
        Ok(file)
    };
    let created = created.await;
    if created.is_err() {
        delete(disk, number).await;
    }
    created
}

async fn create_empty(disk: &dyn Disk, number: u64) -> io::Result<Arc<dyn File>> {
    let file = disk.open(&segment::spare_path(number), true).await?;
    file.set_len(0).await?;
    Ok(file)
}

/// Deletes a partly written spare, because other files may need the space.
async fn delete(disk: &dyn Disk, number: u64) {
    // If this fails, the next attempt empties the file before it writes.
    let _ = disk.remove(&segment::spare_path(number)).await;
}
