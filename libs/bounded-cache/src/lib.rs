//! Concurrent caches of limited size: `quick_cache`, configured for the simulator.
//!
//! By default its hasher is random, and its number of shards follows the machine's cores. Both are fixed here, so that
//! the same calls evict the same entries in every run.

use std::borrow::Borrow;
use std::convert::Infallible;
use std::hash::{BuildHasherDefault, DefaultHasher, Hash};

use quick_cache::{OptionsBuilder, Weighter, sync};

/// `quick_cache` uses fewer for a small cache.
const SHARDS_MAX: usize = 16;

/// Share of the entries that is reserved for those used repeatedly. The rest holds the newest ones: during a sale, most
/// entries are needed a second time soon after the first, and then never again.
const HOT_SHARE: f64 = 0.5;

/// With room for only one entry, `quick_cache` would keep the first key for ever.
const ENTRIES_MIN: usize = 2;

/// Values by key. When the cache is full, it evicts entries that have not been used recently.
pub struct Cache<K, V>(sync::Cache<K, V, Weight<V>, BuildHasherDefault<DefaultHasher>>);

#[derive(Clone)]
struct Weight<V>(fn(&V) -> u64);

impl<K, V> Weighter<K, V> for Weight<V> {
    fn weight(&self, _: &K, value: &V) -> u64 {
        self.0(value)
    }
}

impl<K: Eq + Hash, V: Clone> Cache<K, V> {
    /// A cache of up to `entries_max` entries, rounded up to a multiple of its number of shards, and at least two.
    pub fn new(entries_max: usize) -> Self {
        let mut options = OptionsBuilder::new();
        options.shards(SHARDS_MAX).hot_allocation(HOT_SHARE);
        Self::with(options, entries_max.max(ENTRIES_MIN) as u64, |_| 1)
    }

    /// A cache whose values weigh up to `weight_max` together. It has one shard, so that a single value can take nearly
    /// all of that.
    pub fn weighted(weight_max: u64, weight: fn(&V) -> u64) -> Self {
        let mut options = OptionsBuilder::new();
        options.shards(1).hot_allocation(0.97);
        Self::with(options, weight_max, weight)
    }

    fn with(mut options: OptionsBuilder, weight_max: u64, weight: fn(&V) -> u64) -> Self {
        let options = options.weight_capacity(weight_max).build();
        Self(sync::Cache::with_options(
            options.expect("the capacity is set"),
            Weight(weight),
            BuildHasherDefault::new(),
            sync::DefaultLifecycle::default(),
        ))
    }

    pub fn get<Q: Eq + Hash + ?Sized>(&self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        self.0.get(key)
    }

    pub fn insert(&self, key: K, value: V) {
        self.0.insert(key, value);
    }

    /// The cached value, or else the result of `compute`, which is inserted. Concurrent calls for the same key block
    /// until one of them has computed it; calls for other keys do not.
    pub fn get_or_insert_with<Q>(&self, key: &Q, compute: impl FnOnce() -> V) -> V
    where
        Q: Eq + Hash + ToOwned<Owned = K> + ?Sized,
        K: Borrow<Q>,
    {
        let Ok(value) = (self.0).get_or_insert_with(key, || Ok::<_, Infallible>(compute()));
        value
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The keys below 10,000 that a cache has.
    fn keys(cache: &Cache<u32, u32>) -> Vec<u32> {
        (0..10_000).filter_map(|key| cache.get(&key)).collect()
    }

    #[test]
    fn a_full_cache_keeps_the_entry_in_use_and_the_newest_ones_in_every_run() {
        let run = || {
            let cache = Cache::new(1_024);
            for key in 0..10_000 {
                cache.insert(key, key);
                assert_eq!(cache.get_or_insert_with(&0, || key), 0);
            }
            keys(&cache)
        };
        let kept = run();
        assert_eq!(kept.len(), 1_024);
        assert!(kept.ends_with(&Vec::from_iter(9_750..10_000)));
        assert_eq!(kept, run());
    }

    #[test]
    fn the_smallest_cache_keeps_each_new_key() {
        let cache = Cache::new(1);
        for key in 0..10 {
            cache.get_or_insert_with(&key, || key);
            assert_eq!(cache.get(&key), Some(key));
        }
    }

    #[test]
    fn a_heavy_value_evicts_as_many_others_as_it_needs() {
        let cache = Cache::weighted(1_000, |weight: &u32| u64::from(*weight));
        for weight in [100, 200, 300, 950] {
            cache.insert(weight, weight);
        }
        assert_eq!(keys(&cache), [950]);
    }
}
