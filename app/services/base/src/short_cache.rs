//! Answers that many clients ask for at the same time, computed once and shared for a moment.

use std::hash::Hash;
use std::sync::{Arc, Mutex, PoisonError};

use bounded_cache::Cache;
use ledger::Timestamp;

/// A value with the time at which it was computed; `None` before the first one.
type Entry<V> = Arc<Mutex<Option<(Timestamp, V)>>>;

/// Values by key. A value is used for `lifetime_ms`.
pub struct ShortCache<K, V> {
    lifetime_ms: u64,
    entries: Cache<K, Entry<V>>,
}

impl<K: Hash + Eq + Clone, V: Clone> ShortCache<K, V> {
    pub fn new(lifetime_ms: u64, entries_max: usize) -> Self {
        Self {
            lifetime_ms,
            entries: Cache::new(entries_max),
        }
    }

    /// The value of `key`, which `compute` returns if there is no recent one. Callers that ask for the same key
    /// meanwhile wait for it, so `compute` must be short.
    pub fn get<E>(&self, key: K, now: Timestamp, compute: impl FnOnce() -> Result<V, E>) -> Result<V, E> {
        let entry = self.entries.get_or_insert_with(&key, Entry::default);
        let mut entry = entry.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((at, value)) = &*entry {
            // A value from the future, after the clock was set back, counts as old.
            if now >= *at && now.since_ms(*at) < self.lifetime_ms {
                return Ok(value.clone());
            }
        }
        let value = compute()?;
        *entry = Some((now, value.clone()));
        Ok(value)
    }
}
