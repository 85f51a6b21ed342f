//! Cache of archived events that were read recently.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use catalogue::EventRecord;
use catalogue::archive::file::EventFile;
use catalogue::blobs::BlobId;
use tokio::sync::Semaphore;

use crate::halls::DocumentPins;

/// Estimated memory of all cached events. The newest one stays even if it is larger.
const CACHED_BYTES_MAX: u64 = 128 << 20;
/// Requests that wait for files.
const WAITING_MAX: usize = 256;

pub(super) struct OpenArchive {
    pub(super) record: Arc<EventRecord>,
    pub(super) file: EventFile,
    pub(super) id: BlobId,
    pub(super) estimated_bytes: u64,
    pub(super) _documents: DocumentPins,
}

pub struct OpenArchives {
    /// Least recently used first.
    cached: Mutex<VecDeque<Arc<OpenArchive>>>,
    pub(super) waiting: Semaphore,
    pub(super) loading: Arc<tokio::sync::Mutex<()>>,
}

impl Default for OpenArchives {
    fn default() -> Self {
        Self {
            cached: Mutex::default(),
            waiting: Semaphore::new(WAITING_MAX),
            loading: Arc::default(),
        }
    }
}

impl OpenArchives {
    fn lock(&self) -> MutexGuard<'_, VecDeque<Arc<OpenArchive>>> {
        self.cached.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn get(&self, id: BlobId) -> Option<Arc<OpenArchive>> {
        let mut cached = self.lock();
        let at = cached.iter().position(|open| open.id == id)?;
        let open = cached.remove(at)?;
        cached.push_back(open.clone());
        Some(open)
    }

    /// Returns those that had to make room, so that they are freed without the lock.
    pub(super) fn insert(&self, open: Arc<OpenArchive>) -> Vec<Arc<OpenArchive>> {
        let mut cached = self.lock();
        cached.push_back(open);
        let mut bytes: u64 = cached.iter().map(|open| open.estimated_bytes).sum();
        let mut evicted = Vec::new();
        while bytes > CACHED_BYTES_MAX
            && cached.len() > 1
            && let Some(oldest) = cached.pop_front()
        {
            bytes -= oldest.estimated_bytes;
            evicted.push(oldest);
        }
        evicted
    }
}
