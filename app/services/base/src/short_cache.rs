//! Answers that many clients ask for at the same time, computed once and shared for a moment.

use std::collections::HashMap;
use std::hash::Hash;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use ledger::Timestamp;

/// A value with the time at which it was computed; `None` before the first one.
type Entry<V> = Arc<Mutex<Option<(Timestamp, V)>>>;

/// Values by key. A value is used for `lifetime_ms`.
pub struct ShortCache<K, V> {
    lifetime_ms: u64,
    entries_max: usize,
    entries: Mutex<HashMap<K, Entry<V>>>,
}

impl<K: Hash + Eq, V: Clone> ShortCache<K, V> {
    /// When more than `entries_max` keys are in use, all are forgotten.
    pub fn new(lifetime_ms: u64, entries_max: usize) -> Self {
        Self {
            lifetime_ms,
            entries_max,
            entries: Mutex::default(),
        }
    }

    /// The value of `key`, which `compute` returns if there is no recent one. Callers that ask for the same key meanwhile wait
    /// for it, so `compute` must be short.
    pub fn get<E>(
        &self,
        key: K,
        now: Timestamp,
        compute: impl FnOnce() -> Result<V, E>,
    ) -> Result<V, E> {
        let entry = self.entry(key);
        let mut entry = lock(&entry);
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

    fn entry(&self, key: K) -> Entry<V> {
        let mut entries = lock(&self.entries);
        if entries.len() >= self.entries_max && !entries.contains_key(&key) {
            entries.clear();
        }
        entries.entry(key).or_default().clone()
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
