//! A blob store in memory.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Mutex, MutexGuard};

use bytes::Bytes;
use catalogue::blobs::{BlobError, BlobId, BlobKey, BlobKind, BlobStore, Copies};
use futures::future::BoxFuture;

#[derive(Default)]
pub struct LocalBlobs {
    files: Mutex<BTreeMap<BlobKey, Bytes>>,
    /// No file can be stored or read.
    pub is_down: AtomicBool,
    /// Reads so far, of whole files and of ranges.
    pub reads: AtomicUsize,
}

impl LocalBlobs {
    pub fn files(&self) -> MutexGuard<'_, BTreeMap<BlobKey, Bytes>> {
        self.files.lock().expect("no panics under the lock")
    }

    fn get(&self, key: BlobKey) -> Result<Bytes, BlobError> {
        self.reads.fetch_add(1, Ordering::SeqCst);
        let file = self.files().get(&key).cloned();
        let file = file.filter(|_| !self.is_down.load(Ordering::SeqCst));
        file.ok_or(BlobError::Unavailable)
    }
}

impl BlobStore for LocalBlobs {
    fn store(&self, kind: BlobKind, bytes: Bytes, _: Copies) -> BoxFuture<'_, Result<BlobId, BlobError>> {
        Box::pin(async move {
            if self.is_down.load(Ordering::SeqCst) {
                let (stored, required) = (1, 2);
                return Err(BlobError::TooFewCopies { stored, required });
            }
            let id = BlobId::of(&bytes);
            self.files().insert(BlobKey { kind, id }, bytes);
            Ok(id)
        })
    }

    fn read(&self, key: BlobKey) -> BoxFuture<'_, Result<Bytes, BlobError>> {
        Box::pin(async move {
            let file = self.get(key)?;
            let is_intact = BlobId::of(&file) == key.id;
            is_intact.then_some(file).ok_or(BlobError::Unavailable)
        })
    }

    fn read_range(&self, key: BlobKey, range: Range<u64>) -> BoxFuture<'_, Result<Bytes, BlobError>> {
        Box::pin(async move {
            let file = self.get(key)?;
            let end = file.len().min(range.end as usize);
            Ok(file.slice(end.min(range.start as usize)..end))
        })
    }
}
