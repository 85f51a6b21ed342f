//! The draw: one shuffle of the waiting room that the operator cannot influence and everyone can verify (P6).
//!
//! ```text
//! seed = SHA-256(format || root || N as u64 || SHA-256(signature))
//! ```
//!
//! `format` is "usher draw 3", or "usher draw 2" for an event without groups.
//!
//! `root` commits to the `N` people of the roster, which is closed and published when the sale opens. `signature` is
//! the value of a public beacon that is published at least 30 s later (`beacon.rs`), so nobody can choose the roster to
//! suit it. The seed has no other input that could be chosen.
//!
//! Events created below cluster version 3 draw with a secret of the operator instead ([`secret_seed`]). An operator who
//! reads it from the log can try out, with each person they add, which position a friend would get.
//!
//! The shuffle is a keyed permutation of `[0, N)`: an alternating Feistel network over the smallest power of
//! two that holds N, applied repeatedly until the result is below N (cycle walking). It needs no sorting and
//! no memory per buyer. In full, with `b = max(2, bits of N - 1)`, the low `b / 2` bits of the index as `low`
//! and the others as `high`, and all arithmetic modulo 2^64:
//!
//! ```text
//! keys   = SHA-256("usher round keys 1" || seed || i as u8), i = 0.., four big-endian u64 each
//! round r even: high ^= f(r, low);   odd: low ^= f(r, high);     r = 0..ROUNDS, cut to width
//! f(r,x) = z := (x ^ keys[2r]) * M1;  z ^= z >> 32;  z := (z ^ keys[2r+1]) * M2;
//!          z ^= z >> 29;  z := z * M1;  z ^ (z >> 32)
//! ```

use sha2::{Digest as _, Sha256};

use super::beacon::randomness;
use super::merkle::Hash;

const ROUNDS: usize = 12;
const M1: u64 = 0x9e37_79b9_7f4a_7c15;
const M2: u64 = 0xbf58_476d_1ce4_e5b9;

/// Returns the SHA-256 hash of the operator's secret from which queue positions are drawn. The hash is published when
/// the event is created, so that the operator cannot change the secret unnoticed.
pub fn commitment(secret: &[u8; 32]) -> Hash {
    Sha256::digest(secret).into()
}

/// The name of a public draw's format, with which its seed and its file begin.
pub const fn format(has_groups: bool) -> &'static str {
    if has_groups { "usher draw 3" } else { "usher draw 2" }
}

/// The seed of a public draw: a hash of the roster's root, its size and the beacon's `signature`, which is empty if
/// fewer than two people take part.
pub fn seed(has_groups: bool, root: &Hash, people: u64, signature: &[u8]) -> Hash {
    let mut hasher = Sha256::new();
    hasher.update(format(has_groups));
    hasher.update(root);
    hasher.update(people.to_be_bytes());
    hasher.update(randomness(signature));
    hasher.finalize().into()
}

/// Computes the seed of a waiting room's draw from the operator's secret, the roster's hash and size, and a public
/// value. See [`DrawRules::Secret`](crate::events::DrawRules::Secret).
pub fn secret_seed(secret: &[u8; 32], root: &Hash, people: u64, public_value: &[u8]) -> Hash {
    let mut hasher = Sha256::new();
    hasher.update(b"usher draw 1");
    hasher.update(secret);
    hasher.update(root);
    hasher.update(people.to_be_bytes());
    hasher.update(public_value);
    hasher.finalize().into()
}

/// Maps roster indexes to queue positions and back.
#[derive(Clone, Debug)]
pub struct Permutation {
    people: u64,
    low_bits: u32,
    low_mask: u64,
    high_mask: u64,
    keys: [u64; 2 * ROUNDS],
}

impl Permutation {
    /// The permutation of `[0, people)` that follows from `seed`.
    pub fn new(seed: &Hash, people: u64) -> Self {
        let mut keys = [0; 2 * ROUNDS];
        for (i, four) in keys.chunks_mut(4).enumerate() {
            let mut hasher = Sha256::new();
            hasher.update(b"usher round keys 1");
            hasher.update(seed);
            hasher.update([i as u8]);
            let block: Hash = hasher.finalize().into();
            for (key, bytes) in four.iter_mut().zip(block.chunks(8)) {
                *key = u64::from_be_bytes(bytes.try_into().expect("chunks of 8 bytes"));
            }
        }
        let bits = (u64::BITS - people.saturating_sub(1).leading_zeros()).max(2);
        let low_bits = bits / 2;
        let (low_mask, high_mask) = ((1 << low_bits) - 1, (1 << (bits - low_bits)) - 1);
        Self {
            people,
            low_bits,
            low_mask,
            high_mask,
            keys,
        }
    }

    /// The queue position of a roster index; `None` if the index is not part of the draw.
    pub fn position(&self, index: u64) -> Option<u64> {
        self.walk(index, |x| self.encrypt(x))
    }

    /// The roster index at a queue position; `None` if the position is not part of the draw.
    pub fn index(&self, position: u64) -> Option<u64> {
        self.walk(position, |x| self.decrypt(x))
    }

    /// Maps the number `from` to another number below `people`, the size of the draw; `None` if `from` is not below
    /// `people`.
    ///
    /// `step` permutes a larger range of numbers, so it is applied repeatedly until the result is below `people` (cycle
    /// walking). The loop always ends, because a repeated permutation eventually returns to `from`.
    fn walk(&self, from: u64, step: impl Fn(u64) -> u64) -> Option<u64> {
        if from >= self.people {
            return None;
        }
        let mut x = step(from);
        while x >= self.people {
            x = step(x);
        }
        Some(x)
    }

    fn encrypt(&self, x: u64) -> u64 {
        let (mut low, mut high) = (x & self.low_mask, x >> self.low_bits);
        for round in (0..ROUNDS).step_by(2) {
            high ^= self.f(round, low) & self.high_mask;
            low ^= self.f(round + 1, high) & self.low_mask;
        }
        high << self.low_bits | low
    }

    fn decrypt(&self, x: u64) -> u64 {
        let (mut low, mut high) = (x & self.low_mask, x >> self.low_bits);
        for round in (0..ROUNDS).step_by(2).rev() {
            low ^= self.f(round + 1, high) & self.low_mask;
            high ^= self.f(round, low) & self.high_mask;
        }
        high << self.low_bits | low
    }

    fn f(&self, round: usize, x: u64) -> u64 {
        let mut z = (x ^ self.keys[2 * round]).wrapping_mul(M1);
        z ^= z >> 32;
        z = (z ^ self.keys[2 * round + 1]).wrapping_mul(M2);
        z ^= z >> 29;
        z = z.wrapping_mul(M1);
        z ^ (z >> 32)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seed_of(number: u64) -> Hash {
        seed(true, &[9; 32], number, b"signature")
    }

    #[test]
    fn every_position_is_given_once_and_maps_back_to_its_index() {
        let sizes = (1..=130).chain([255, 256, 257, 1_000, 4_095, 4_096, 4_097, 60_000]);
        for people in sizes {
            let draw = Permutation::new(&seed_of(people), people);
            let mut taken = vec![false; people as usize];
            for index in 0..people {
                let position = draw.position(index).expect("inside the draw");
                assert!(!std::mem::replace(&mut taken[position as usize], true));
                assert_eq!(draw.index(position), Some(index));
            }
            assert_eq!(draw.position(people), None);
            assert_eq!(draw.index(people), None);
        }
        assert_eq!(Permutation::new(&seed_of(0), 0).position(0), None);
    }

    /// Goal: the draw is fair, so each roster index gets each queue position equally often. Method: a chi-square test
    /// of how often each pair of index and position occurs over many seeds. The rosters are small, because a bias of
    /// the permutation shows best there. The test fails if the statistic is more than about five standard deviations
    /// above its expected value.
    #[test]
    fn every_index_gets_every_position_equally_often() {
        for people in [2u64, 3, 5, 7, 8, 13, 16, 33] {
            let n = people as usize;
            let runs = 3_000 * people;
            let mut counts = vec![0u64; n * n];
            for run in 0..runs {
                let draw = Permutation::new(&seed_of(run * 1_000 + people), people);
                for index in 0..people {
                    let position = draw.position(index).expect("inside the draw");
                    counts[index as usize * n + position as usize] += 1;
                }
            }
            let expected = runs as f64 / people as f64;
            let chi: f64 = counts.iter().map(|c| (*c as f64 - expected).powi(2) / expected).sum();
            let freedom = ((n - 1) * (n - 1)) as f64;
            assert!(chi < freedom + 5.0 * (2.0 * freedom).sqrt() + 5.0, "{people}: {chi}");
        }
    }

    /// Checks that the draw separates buyers who joined one after the other. Their mean distance in the queue must be
    /// that of two random positions, which is a third of the queue's length.
    #[test]
    fn buyers_who_joined_together_are_separated() {
        let people = 100_000;
        let draw = Permutation::new(&seed_of(1), people);
        let position = |index| draw.position(index).expect("inside the draw");
        let sum: u64 = (1..people).map(|i| position(i).abs_diff(position(i - 1))).sum();
        let third = people * (people - 1) / 3;
        assert!(sum.abs_diff(third) < third / 50, "{sum} against {third}");
    }

    #[test]
    fn the_seed_depends_on_all_of_its_inputs() {
        let base = seed(true, &[2; 32], 3, b"x");
        assert_ne!(base, seed(false, &[2; 32], 3, b"x"));
        assert_ne!(base, seed(true, &[0; 32], 3, b"x"));
        assert_ne!(base, seed(true, &[2; 32], 4, b"x"));
        assert_ne!(base, seed(true, &[2; 32], 3, b""));
    }
}
