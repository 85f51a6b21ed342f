//! The order of the queue after a draw: the permutation, with the surplus entries of large groups moved to its end (ADR
//! 0156).
//!
//! A group keeps its entries with the lowest `SHA-256(seed || pseudonym)`, verified ones first. That choice does not
//! depend on the drawn positions: if a group kept its best ones, its further entries would still improve its chances.

use std::collections::{BTreeMap, BinaryHeap};
use std::sync::Arc;

use sha2::{Digest as _, Sha256};

use super::draw::Permutation;
use super::groups::GroupStatus;
use super::merkle::Hash;

/// A roster entry whose group has more entries than it keeps.
#[derive(Clone, Copy, Debug)]
pub struct LimitedEntry {
    pub index: u64,
    pub pseudonym: u128,
    pub group: GroupStatus,
    /// Anyone can join with an unverified address, so such an entry never displaces a verified one.
    pub is_unverified: bool,
}

/// Maps roster indexes to queue positions and back.
#[derive(Clone, Debug)]
pub struct QueueOrder {
    permutation: Permutation,
    /// One bit for each position of the permutation. Empty if no entry is moved.
    blocks: Arc<[Block]>,
    /// Number of entries in the ordinary order.
    kept: u64,
}

/// 64 consecutive positions of the permutation.
#[derive(Clone, Copy, Debug)]
struct Block {
    /// The positions whose entries are moved; the lowest bit is the first one.
    moved: u64,
    moved_before: u32,
    kept_before: u32,
}

impl QueueOrder {
    /// Draws the order of `people` entries, and which of the `limited` ones are kept.
    pub fn draw(seed: &Hash, people: u64, limited: impl Iterator<Item = LimitedEntry>) -> Self {
        let permutation = Permutation::new(seed, people);
        let mut kept = BTreeMap::<_, BinaryHeap<(bool, Hash, u64)>>::new();
        let mut moved = Vec::new();
        for entry in limited {
            let rank = Sha256::new().chain_update(seed);
            let rank = rank.chain_update(entry.pseudonym.to_be_bytes()).finalize();
            let mut candidate = (entry.is_unverified, rank.into(), entry.index);
            let group = kept.entry(entry.group.tag).or_default();
            if (group.len() as u64) < entry.group.kept {
                group.push(candidate);
                continue;
            }
            if let Some(mut last) = group.peek_mut().filter(|last| candidate < **last) {
                std::mem::swap(&mut candidate, &mut last);
            }
            if let Some(position) = permutation.position(candidate.2) {
                moved.resize(people.div_ceil(64) as usize, 0u64);
                moved[(position / 64) as usize] |= 1 << (position % 64);
            }
        }
        Self::with_moved(seed, people, &moved)
    }

    /// The order whose [`Self::moved`] is `moved`.
    pub(super) fn with_moved(seed: &Hash, people: u64, moved: &[u64]) -> Self {
        let (mut moved_before, mut kept_before) = (0u32, 0u32);
        let block = |moved: &u64| {
            let block = Block {
                moved: *moved,
                moved_before,
                kept_before,
            };
            moved_before += moved.count_ones();
            kept_before += moved.count_zeros();
            block
        };
        Self {
            permutation: Permutation::new(seed, people),
            blocks: moved.iter().map(block).collect(),
            kept: people.saturating_sub(moved_before.into()),
        }
    }

    /// The bitmap of the permutation's positions whose entries are moved. With the seed, it gives all positions without
    /// the roster.
    pub(super) fn moved(&self) -> Vec<u64> {
        self.blocks.iter().map(|block| block.moved).collect()
    }

    /// Number of entries in the ordinary order. The moved ones have the positions from this number on.
    pub fn kept(&self) -> u64 {
        self.kept
    }

    /// The queue position of a roster index; `None` if the index is not part of the draw.
    pub fn position(&self, index: u64) -> Option<u64> {
        let drawn = self.permutation.position(index)?;
        let Some(block) = self.blocks.get((drawn / 64) as usize) else {
            return Some(drawn);
        };
        let bit = 1 << (drawn % 64);
        let moved_before = u64::from(block.moved_before + (block.moved & (bit - 1)).count_ones());
        Some(match block.moved & bit {
            0 => drawn - moved_before,
            _ => self.kept + moved_before,
        })
    }

    /// The roster index at a queue position; `None` if the position is not part of the draw.
    pub fn index(&self, position: u64) -> Option<u64> {
        let drawn = match position.checked_sub(self.kept) {
            _ if self.blocks.is_empty() => position,
            None => self.nth(position, |block| (block.kept_before, !block.moved))?,
            Some(moved) => self.nth(moved, |block| (block.moved_before, block.moved))?,
        };
        self.permutation.index(drawn)
    }

    /// The position of the set bit with the number `n`, from 0. `bits` returns the number of set bits before a block,
    /// and those in it.
    fn nth(&self, n: u64, bits: impl Fn(&Block) -> (u32, u64)) -> Option<u64> {
        let begun = self.blocks.partition_point(|it| u64::from(bits(it).0) <= n);
        let at = begun.checked_sub(1)?;
        let (before, bits) = bits(&self.blocks[at]);
        let mut set = (0..64).filter(|bit| bits >> bit & 1 == 1);
        Some(at as u64 * 64 + set.nth((n - u64::from(before)) as usize)?)
    }

    pub(super) fn heap_bytes(&self) -> usize {
        size_of_val(&*self.blocks)
    }
}
