//! A seeded random number generator.

use std::cell::Cell;

/// SplitMix64. A run follows from its seed alone. Draws take `&self`, so that they can be mixed with reads of the
/// shards.
#[derive(Clone)]
pub struct Rng(Cell<u64>);

impl Rng {
    pub fn new(seed: u64) -> Self {
        Self(Cell::new(seed))
    }

    pub fn next(&self) -> u64 {
        let z = self.0.get().wrapping_add(0x9e37_79b9_7f4a_7c15);
        self.0.set(z);
        let z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    pub fn below(&self, bound: usize) -> usize {
        (self.next() % bound.max(1) as u64) as usize
    }

    pub fn one_in(&self, odds: usize) -> bool {
        self.below(odds) == 0
    }

    pub fn one_of<T: Copy>(&self, all: &[T]) -> T {
        all[self.below(all.len())]
    }

    /// One of the candidates; `None` if there is none.
    pub fn pick<T>(&self, all: impl IntoIterator<Item = T>) -> Option<T> {
        let all = Vec::from_iter(all);
        let at = self.below(all.len());
        all.into_iter().nth(at)
    }

    /// One of the values, each with the probability of its weight.
    pub fn weighted<T: Copy>(&self, all: &[(usize, T)]) -> T {
        let mut drawn = self.below(all.iter().map(|(weight, _)| weight).sum());
        for (weight, value) in all {
            match drawn.checked_sub(*weight) {
                Some(rest) => drawn = rest,
                None => return *value,
            }
        }
        panic!("no value has a weight")
    }

    /// A part of a list: often one entry or all of them.
    pub fn some_of<T>(&self, mut all: Vec<T>) -> Vec<T> {
        match self.below(4) {
            0 | 1 => self.pick(all).into_iter().collect(),
            2 => all,
            _ => {
                all.retain(|_| self.one_in(2));
                all
            }
        }
    }
}
