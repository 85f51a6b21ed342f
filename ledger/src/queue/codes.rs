//! The single-use access codes with which buyers have joined a waiting room. Each code is permanently bound to one
//! roster entry.
//!
//! The ledger stores a code as a number other than 0. The API server verifies the text that the buyer has entered, and
//! derives the number from it.

use crate::digest::Digest;
use crate::slot_index::SlotIndex;
use crate::table::{fingerprint_of, hash_of};

#[derive(Clone, Debug, Default)]
pub(super) struct Codes {
    /// The single-use access code with which each roster entry has joined, by roster index; 0 for an entry without a
    /// code. The list ends at the last entry that has a code.
    all: Vec<u64>,
    index: SlotIndex,
    /// Checksum of all codes in `all`. The state digest hashes this checksum instead of the whole list.
    checksum: u64,
}

impl Codes {
    pub(super) fn all(&self) -> &[u64] {
        &self.all
    }

    pub(super) fn is_bound(&self, code: u64) -> bool {
        let is_match = |at: u32| self.all[at as usize] == code;
        self.index.find(hash_of(&code), is_match).is_some()
    }

    /// Records that the roster entry `index` has used the single-use access code with the number `code`. The entry must
    /// not have a code yet. A `code` of 0 means no code, and nothing is recorded.
    pub(super) fn bind(&mut self, index: u64, code: u64) {
        if code == 0 {
            return;
        }
        let at = index as usize;
        self.all.resize(self.all.len().max(at + 1), 0);
        self.all[at] = code;
        self.index.insert(hash_of(&code), index as u32);
        self.checksum ^= fingerprint_of(&(index, code));
    }

    /// Adds the single-use access codes to the hash of the replica's state. Nothing is added if there are no codes, so
    /// that the hash equals that of earlier releases, which do not have codes.
    pub(super) fn digest(&self, digest: &mut Digest) {
        if !self.all.is_empty() {
            digest.put_table("codes", self.all.len());
            digest.put_u64(self.checksum);
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.all.capacity() * size_of::<u64>() + self.index.heap_bytes()
    }
}
