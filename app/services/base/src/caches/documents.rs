//! The bytes of hall plans and pictures in memory: those that are pinned, and a few that were read last.

use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

use bytes::Bytes;
use catalogue::DocumentId;

/// Limits of the documents that are kept because they were read last.
const RECENT_BYTES_MAX: usize = 32 << 20;
const RECENT_MAX: usize = 512;

/// Keeps a document in memory until it is dropped.
#[derive(Clone)]
pub struct DocumentPin(Arc<Bytes>);

/// Keeps the documents in memory without which an event cannot be shown.
pub struct DocumentPins {
    pub(crate) _plan: Option<DocumentPin>,
}

impl DocumentPin {
    pub fn bytes(&self) -> Bytes {
        Bytes::clone(&self.0)
    }
}

#[derive(Default)]
pub struct DocumentCache(Mutex<Cached>);

#[derive(Default)]
struct Cached {
    all: BTreeMap<DocumentId, Weak<Bytes>>,
    /// The one used last is at the end.
    recent: VecDeque<DocumentPin>,
    recent_bytes: usize,
    /// The size of `all` at which the entries of dropped documents are removed.
    prune_at: usize,
}

impl DocumentCache {
    #[doc(hidden)]
    pub fn get(&self, id: DocumentId) -> Option<DocumentPin> {
        let mut cached = self.lock();
        let pin = DocumentPin(cached.all.get(&id)?.upgrade()?);
        let position = cached.recent.iter().rposition(|known| Arc::ptr_eq(&known.0, &pin.0));
        let used = position.and_then(|at| cached.recent.remove(at));
        cached.recent.extend(used);
        Some(pin)
    }

    /// Returns the pin of an earlier caller, if there is one, so that all pins protect the copy that [`Self::get`]
    /// finds.
    pub fn insert(&self, id: DocumentId, bytes: Bytes) -> DocumentPin {
        let mut cached = self.lock();
        if let Some(known) = cached.all.get(&id).and_then(Weak::upgrade) {
            return DocumentPin(known);
        }
        cached.recent_bytes += bytes.len();
        let pin = DocumentPin(Arc::new(bytes));
        cached.all.insert(id, Arc::downgrade(&pin.0));
        cached.recent.push_back(pin.clone());
        while (cached.recent_bytes > RECENT_BYTES_MAX || cached.recent.len() > RECENT_MAX)
            && let Some(oldest) = cached.recent.pop_front()
        {
            cached.recent_bytes -= oldest.0.len();
        }
        if cached.all.len() >= cached.prune_at {
            cached.all.retain(|_, known| known.strong_count() > 0);
            cached.prune_at = 2 * cached.all.len() + RECENT_MAX;
        }
        pin
    }

    fn lock(&self) -> MutexGuard<'_, Cached> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
