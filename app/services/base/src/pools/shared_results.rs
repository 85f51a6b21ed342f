//! Cache of calculations that many clients request at the same time: each is calculated once and reused briefly.

use std::collections::HashMap;
use std::hash::Hash;
use std::sync::{Arc, Mutex, PoisonError};

use api_types::problem::{Code, Problem};
use ledger::Timestamp;

use super::calculations::Calculations;
use crate::address_block::AddressBlock;

/// While too many calculations wait, an older result is better than a refusal.
const OLD_MS_MAX: u64 = 60_000;

/// A result with the time at which it was calculated; `None` before the first one.
type Shared<V> = Arc<tokio::sync::Mutex<Option<(Timestamp, V)>>>;

struct Entry<V> {
    /// How often it was asked for, with half the weight after each clean-up.
    asked: u64,
    shared: Shared<V>,
}

/// Results by key. A result is used for `lifetime_ms`.
pub struct SharedResults<K, V> {
    lifetime_ms: u64,
    entries_max: usize,
    entries: Mutex<HashMap<K, Entry<V>>>,
}

impl<K: Hash + Eq, V: Clone + Send + 'static> SharedResults<K, V> {
    pub fn new(lifetime_ms: u64, entries_max: usize) -> Self {
        Self {
            lifetime_ms,
            entries_max,
            entries: Mutex::default(),
        }
    }

    /// The result for `key`. Concurrent calls for the same key wait for it; calls for other keys do not.
    ///
    /// # Errors
    /// That of `calculate`, or `OVERLOADED` if too many calculations wait and there is no result of the last minute.
    pub async fn get(
        &self,
        key: K,
        now: Timestamp,
        calculations: &Calculations,
        client: Option<AddressBlock>,
        calculate: impl FnOnce() -> Result<V, Problem> + Send + 'static,
    ) -> Result<V, Problem> {
        let shared = self.entry(key);
        let mut result = shared.lock().await;
        if let Some(value) = younger_than(self.lifetime_ms, result.as_ref(), now) {
            return Ok(value.clone());
        }
        match calculations.run(client, calculate).await.flatten() {
            Ok(value) => {
                *result = Some((now, value.clone()));
                Ok(value)
            }
            Err(problem) => match younger_than(OLD_MS_MAX, result.as_ref(), now) {
                Some(old) if problem.code() == Code::OVERLOADED => Ok(old.clone()),
                _ => Err(problem),
            },
        }
    }

    /// Whether [`Self::get`] would return a result without a calculation. Waits for one that is under way.
    pub async fn is_fresh(&self, key: K, now: Timestamp) -> bool {
        let shared = self.entry(key);
        let result = shared.lock().await;
        younger_than(self.lifetime_ms, result.as_ref(), now).is_some()
    }

    fn entry(&self, key: K) -> Shared<V> {
        let mut entries = self.entries.lock().unwrap_or_else(PoisonError::into_inner);
        if entries.len() >= self.entries_max && !entries.contains_key(&key) {
            forget_rare(&mut entries);
        }
        let new = || Entry {
            asked: 0,
            shared: Arc::default(),
        };
        let entry = entries.entry(key).or_insert_with(new);
        entry.asked += 1;
        entry.shared.clone()
    }
}

fn younger_than<V>(age_ms: u64, result: Option<&(Timestamp, V)>, now: Timestamp) -> Option<&V> {
    let (at, value) = result?;
    // The clock may have been set back.
    (now.0.abs_diff(at.0) < age_ms).then_some(value)
}

/// Evicts the least requested half, so that rare keys do not displace popular ones.
fn forget_rare<K: Hash + Eq, V>(entries: &mut HashMap<K, Entry<V>>) {
    let mut asked: Vec<u64> = entries.values().map(|entry| entry.asked).collect();
    asked.sort_unstable();
    let median = asked.get(asked.len() / 2).copied().unwrap_or(0);
    entries.retain(|_, entry| {
        let is_kept = entry.asked > median;
        entry.asked /= 2;
        is_kept
    });
}
