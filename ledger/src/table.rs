//! A hash table that cannot be iterated in hash order.
//!
//! Iteration order affects behaviour, and the order of a hash table is arbitrary. The ledger's tables
//! therefore only look up values. Code that needs all entries (digests, snapshots, invariants) calls
//! [`Table::sorted`].
//!
//! The hasher is fast and not cryptographic. Buyers choose the ids of their orders indirectly, so a process should set
//! a random key at its start ([`set_hash_key`]): otherwise ids that collide would slow down every command. Only speed
//! depends on the hash, so replicas may have different keys.

use std::collections::HashMap;
use std::hash::{BuildHasher, Hash, Hasher};
use std::sync::OnceLock;

#[derive(Clone, Debug)]
pub struct Table<K, V> {
    map: HashMap<K, V, Keyed>,
}

impl<K, V> Default for Table<K, V> {
    fn default() -> Self {
        Self {
            map: HashMap::with_hasher(Keyed),
        }
    }
}

impl<K: Ord + Hash + Copy, V> Table<K, V> {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        self.map.get(key)
    }

    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        self.map.get_mut(key)
    }

    pub fn get_or_insert_with(&mut self, key: K, make: impl FnOnce() -> V) -> &mut V {
        self.map.entry(key).or_insert_with(make)
    }

    /// Stores `value` and returns the previous one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        self.map.insert(key, value)
    }

    pub fn remove(&mut self, key: &K) -> Option<V> {
        self.map.remove(key)
    }

    pub fn contains(&self, key: &K) -> bool {
        self.map.contains_key(key)
    }

    pub fn len(&self) -> usize {
        self.map.len()
    }

    pub fn is_empty(&self) -> bool {
        self.map.is_empty()
    }

    /// All entries in the order of their keys, sorted on each call.
    #[allow(clippy::disallowed_methods, reason = "the result is sorted")]
    pub fn sorted(&self) -> Vec<(K, &V)> {
        let mut all: Vec<(K, &V)> = self.map.iter().map(|(key, value)| (*key, value)).collect();
        all.sort_unstable_by_key(|(key, _)| *key);
        all
    }

    /// Heap memory in bytes, without what the values own.
    pub fn heap_bytes(&self) -> usize {
        // The standard table has a power of two of slots, fills at most 7/8 of them, and needs one more byte
        // for each.
        let slots = (self.map.capacity() * 8 / 7).next_power_of_two();
        if self.map.capacity() == 0 {
            0
        } else {
            slots * (size_of::<(K, V)>() + 1)
        }
    }
}

/// The default key of the hash function, which is used unless [`set_hash_key`] is called. Fingerprints always use this
/// key, because they are stored.
const FIXED_KEY: u64 = 0x243f_6a88_85a3_08d3;
static KEY: OnceLock<u64> = OnceLock::new();

/// Sets the key of all tables of this process. Returns `false`, and changes nothing, if a table has been used before.
pub fn set_hash_key(key: u64) -> bool {
    KEY.set(key).is_ok()
}

/// Hash for look-ups. It differs between processes and must not be stored.
#[inline]
pub fn hash_of<T: Hash + ?Sized>(value: &T) -> u64 {
    let mut hasher = Folding::keyed();
    value.hash(&mut hasher);
    hasher.finish()
}

/// Hashes a value with a fixed key, so that the result is the same in every process and can be stored in snapshots. The
/// hash is not cryptographic, and must not be used for secrets.
pub fn fingerprint_of<T: Hash + ?Sized>(value: &T) -> u64 {
    let mut hasher = Folding(FIXED_KEY);
    value.hash(&mut hasher);
    hasher.finish()
}

#[derive(Clone, Copy, Debug, Default)]
struct Keyed;

impl BuildHasher for Keyed {
    type Hasher = Folding;

    #[inline]
    fn build_hasher(&self) -> Folding {
        Folding::keyed()
    }
}

/// A fast hasher for the ledger's hash tables. It multiplies two 64-bit numbers, and combines the two halves of the
/// 128-bit product with XOR (folded multiplication).
struct Folding(u64);

impl Folding {
    const MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;

    #[inline]
    fn keyed() -> Self {
        match KEY.get() {
            Some(key) => Self(*key),
            None => Self(*KEY.get_or_init(|| FIXED_KEY)),
        }
    }

    #[inline]
    fn mix(&mut self, word: u64) {
        let product = u128::from(self.0 ^ word) * u128::from(Self::MULTIPLIER);
        self.0 = (product as u64) ^ ((product >> 64) as u64);
    }
}

impl Hasher for Folding {
    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.mix(u64::from_le_bytes(word));
        }
        self.mix(bytes.len() as u64);
    }

    #[inline]
    fn write_u8(&mut self, value: u8) {
        self.mix(u64::from(value));
    }

    fn write_u16(&mut self, value: u16) {
        self.mix(u64::from(value));
    }

    fn write_u32(&mut self, value: u32) {
        self.mix(u64::from(value));
    }

    fn write_u64(&mut self, value: u64) {
        self.mix(value);
    }

    #[inline]
    fn write_u128(&mut self, value: u128) {
        self.mix(value as u64);
        self.mix((value >> 64) as u64);
    }

    fn write_usize(&mut self, value: usize) {
        self.mix(value as u64);
    }

    #[inline]
    fn finish(&self) -> u64 {
        // One more round, so that the last word affects the high bits as well.
        let product = u128::from(self.0 ^ 0x1319_8a2e_0370_7344) * u128::from(Self::MULTIPLIER);
        (product as u64) ^ ((product >> 64) as u64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_lists_its_entries_in_the_order_of_their_keys() {
        let mut table = Table::new();
        for key in [9u64, 3, 7, 1] {
            assert_eq!(table.insert(key, key * 10), None);
        }
        assert_eq!(table.insert(3, 31), Some(30));
        assert_eq!(table.remove(&7), Some(70));
        let sorted: Vec<(u64, u64)> = table.sorted().into_iter().map(|(k, v)| (k, *v)).collect();
        assert_eq!(sorted, [(1, 10), (3, 31), (9, 90)]);
        assert!(table.contains(&1) && !table.contains(&7) && table.len() == 3);
    }

    #[test]
    fn the_hash_spreads_consecutive_keys_over_low_and_high_bits() {
        let mut low = [0u32; 64];
        let mut high = [0u32; 64];
        for key in 0..64_000u128 {
            let hash = hash_of(&key);
            low[(hash & 63) as usize] += 1;
            high[(hash >> 58) as usize] += 1;
        }
        assert!(low.iter().chain(&high).all(|count| (800..1200).contains(count)));
    }
}
