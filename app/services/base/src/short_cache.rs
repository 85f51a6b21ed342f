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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_computed_again_after_its_lifetime_and_after_an_error() {
        let cache = ShortCache::new(100, 2);
        let get = |key, now, value| cache.get(key, Timestamp(now), || value);
        assert_eq!(get("a", 1_000, Err("no")), Err("no"));
        assert_eq!(get("a", 1_000, Ok(1)), Ok(1));
        assert_eq!(get("a", 1_099, Ok(2)), Ok(1));
        assert_eq!(get("a", 1_100, Ok(3)), Ok(3));
        assert_eq!(get("a", 1_000, Ok(4)), Ok(4), "the clock was set back");
        assert_eq!(get("b", 1_000, Ok(5)), Ok(5));
        assert_eq!(get("c", 1_000, Ok(6)), Ok(6), "forgets the others");
        assert_eq!(get("a", 1_001, Ok(7)), Ok(7));
    }

    /// The computation of one list delayed all others.
    #[test]
    fn a_slow_computation_delays_only_its_own_key() {
        let cache = ShortCache::new(100, 8);
        let get = |key, compute: &dyn Fn() -> i32| {
            cache.get(key, Timestamp(0), || Ok::<_, ()>(compute()))
        };
        let slow = || get("b", &|| 2).expect("it is not locked") + 1;
        assert_eq!(get("a", &slow), Ok(3));
    }
}
