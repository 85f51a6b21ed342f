//! Sets of slot numbers of a [`Slab`](crate::slab::Slab), one for each key, as sparse bitmaps.
//!
//! Neighbouring slots share a word, so an entry costs between a few bits and about 15 bytes. Slot numbers differ
//! between replicas, so no decision may depend on their order.

use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SlotSets<K>(BTreeMap<K, BTreeMap<u32, u32>>);

impl<K> Default for SlotSets<K> {
    fn default() -> Self {
        Self(BTreeMap::new())
    }
}

impl<K: Ord> SlotSets<K> {
    pub(crate) fn insert(&mut self, key: K, slot: u32) {
        let words = self.0.entry(key).or_default();
        *words.entry(slot / u32::BITS).or_default() |= 1 << (slot % u32::BITS);
    }

    pub(crate) fn remove(&mut self, key: &K, slot: u32) {
        let Some(words) = self.0.get_mut(key) else {
            return;
        };
        if let Some(word) = words.get_mut(&(slot / u32::BITS)) {
            *word &= !(1 << (slot % u32::BITS));
            if *word == 0 {
                words.remove(&(slot / u32::BITS));
            }
        }
        if words.is_empty() {
            self.0.remove(key);
        }
    }

    /// Iterates over the keys of this map from keys to sets of slot numbers.
    pub(crate) fn keys(&self) -> impl Iterator<Item = &K> {
        self.0.keys()
    }

    /// Iterates in ascending order over the slot numbers that are stored for `key`, skipping numbers below `first`.
    pub(crate) fn starting_at(&self, key: K, first: u32) -> impl Iterator<Item = u32> + '_ {
        let words = self.0.get(&key).into_iter();
        let words = words.flat_map(move |words| words.range(first / u32::BITS..));
        let slots = words.flat_map(|(&number, &word)| {
            let rest = |word: &u32| Some(word & (word - 1)).filter(|rest| *rest != 0);
            let words = std::iter::successors(Some(word), rest);
            words.map(move |word| number * u32::BITS + word.trailing_zeros())
        });
        slots.filter(move |slot| *slot >= first)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slots_are_listed_by_key_from_any_slot_on() {
        let mut sets = SlotSets::default();
        for slot in [0, 31, 32, 1_000, 5] {
            sets.insert('a', slot);
        }
        sets.insert('b', 6);
        sets.remove(&'a', 32);
        assert!(sets.starting_at('a', 0).eq([0, 5, 31, 1_000]));
        assert!(sets.starting_at('a', 6).eq([31, 1_000]));
        sets.remove(&'b', 6);
        assert_eq!(sets.0.len(), 1);
    }
}
