//! A collection of records that contain their own key.
//!
//! A [`Table`](crate::table::Table) stores each key beside its value, and up to half of its slots are empty,
//! each as large as a record. Here, an empty slot of the index costs 8 bytes, and the records are stored in
//! chunks that are allocated one at a time, so the collection never copies or over-allocates much memory at
//! once. A record keeps its slot number until it is removed.
//!
//! Clones share their chunks, and a chunk is copied before it is changed. A copy of the ledger for a snapshot
//! therefore needs memory only for the chunks that change meanwhile (ADR 0095).
//!
//! Like a table, a slab can only be iterated in the order of its keys.

use std::cell::Cell;
use std::hash::Hash;
use std::sync::Arc;

use crate::slot_index::SlotIndex;
use crate::table::hash_of;

thread_local! {
    static RECORDS_READ: Cell<u64> = const { Cell::new(0) };
}

/// The number of records that this thread has read from all slabs. Tests use it to prove that a query does not scan
/// orders or tickets. It stays 0 without debug assertions.
pub fn records_read() -> u64 {
    RECORDS_READ.get()
}

#[inline]
fn count_read() {
    if cfg!(debug_assertions) {
        RECORDS_READ.set(RECORDS_READ.get().wrapping_add(1));
    }
}

pub trait Keyed: Clone {
    /// The type of a record's key. The key must not change while the record is in a slab.
    type Key: Ord + Hash + Copy;

    fn key(&self) -> Self::Key;
}

#[derive(Clone, Debug)]
pub struct Slab<T> {
    chunks: Vec<Chunk<T>>,
    free: Vec<u32>,
    index: SlotIndex,
}

type Chunk<T> = Arc<Vec<Option<T>>>;

impl<T> Default for Slab<T> {
    fn default() -> Self {
        Self {
            chunks: Vec::new(),
            free: Vec::new(),
            index: SlotIndex::default(),
        }
    }
}

const CHUNK_RECORDS: usize = 1 << 8;
/// Maximum number of records that one call of `visit_part` visits. Visiting this many records takes about a
/// millisecond.
pub const PART_RECORDS: usize = 1 << 13;

impl<T: Keyed> Slab<T> {
    /// The slot number of the record with this key.
    #[inline]
    pub fn find(&self, key: &T::Key) -> Option<u32> {
        self.index.find(hash_of(key), |no| self.at(no).key() == *key)
    }

    /// The record in slot `no`, which must be in use.
    #[inline]
    pub fn at(&self, no: u32) -> &T {
        count_read();
        self.chunks[no as usize / CHUNK_RECORDS][no as usize % CHUNK_RECORDS]
            .as_ref()
            .expect("only slots in use have numbers")
    }

    /// The record in slot `no`, if it is in use.
    pub fn try_at(&self, no: u32) -> Option<&T> {
        count_read();
        let chunk = self.chunks.get(no as usize / CHUNK_RECORDS)?;
        chunk.get(no as usize % CHUNK_RECORDS)?.as_ref()
    }

    /// The record in slot `no`, which must be in use. Its key must not be changed.
    #[inline]
    pub fn at_mut(&mut self, no: u32) -> &mut T {
        self.slot_mut(no).as_mut().expect("only slots in use have numbers")
    }

    pub fn get(&self, key: &T::Key) -> Option<&T> {
        self.find(key).map(|no| self.at(no))
    }

    /// The record with this key. The key must not be changed.
    pub fn get_mut(&mut self, key: &T::Key) -> Option<&mut T> {
        self.find(key).map(|no| self.at_mut(no))
    }

    pub fn contains(&self, key: &T::Key) -> bool {
        self.find(key).is_some()
    }

    /// Adds a record with a new key and returns its slot number.
    pub fn insert(&mut self, record: T) -> u32 {
        let hash = hash_of(&record.key());
        let no = match self.free.pop() {
            Some(no) => {
                *self.slot_mut(no) = Some(record);
                no
            }
            None => self.append(record),
        };
        self.index.insert(hash, no);
        no
    }

    /// Adds a record, or replaces the one with the same key.
    pub fn put(&mut self, record: T) {
        match self.find(&record.key()) {
            Some(no) => *self.at_mut(no) = record,
            None => drop(self.insert(record)),
        }
    }

    /// Removes the record in slot `no`, which must be in use.
    pub fn take(&mut self, no: u32) -> T {
        let record = self.slot_mut(no).take().expect("only slots in use have numbers");
        self.index.remove(hash_of(&record.key()), no);
        self.free.push(no);
        record
    }

    pub fn remove(&mut self, key: &T::Key) -> Option<T> {
        self.find(key).map(|no| self.take(no))
    }

    pub fn len(&self) -> usize {
        self.index.len()
    }

    pub fn is_empty(&self) -> bool {
        self.index.is_empty()
    }

    /// Whether `wanted` returns `true` for any record. The result does not depend on the order of the records.
    pub fn any(&self, wanted: impl FnMut(&T) -> bool) -> bool {
        records(&self.chunks).any(wanted)
    }

    /// Calls `wanted` for the records, and collects up to `limit` results that are `Some`. The order of the records can
    /// differ between replicas, so no decision of the ledger may depend on which results are returned or on their
    /// order.
    pub fn find_some<R>(&self, limit: usize, wanted: impl FnMut(&T) -> Option<R>) -> Vec<R> {
        records(&self.chunks).filter_map(wanted).take(limit).collect()
    }

    /// Calls `visit` for one batch of up to [`PART_RECORDS`] records, in no particular order. `part` is the number of
    /// the batch. Returns `false` if there is no such batch.
    pub fn visit_part(&self, part: usize, visit: impl FnMut(&T)) -> bool {
        let mut parts = self.chunks.chunks(PART_RECORDS / CHUNK_RECORDS);
        let part = parts.nth(part);
        records(part.unwrap_or_default()).for_each(visit);
        part.is_some()
    }

    /// All records by key, sorted on each call.
    pub fn sorted(&self) -> Vec<&T> {
        let mut all: Vec<&T> = records(&self.chunks).collect();
        all.sort_unstable_by_key(|record| record.key());
        all
    }

    /// All records, in no particular order.
    pub(crate) fn into_records(self) -> impl Iterator<Item = T> {
        let chunks = self.chunks.into_iter();
        chunks.flat_map(Arc::unwrap_or_clone).flatten()
    }

    /// The heap memory that the slab uses, in bytes. Memory that the stored records have allocated themselves is not
    /// included.
    pub fn heap_bytes(&self) -> usize {
        let chunk = |chunk: &Chunk<T>| chunk.capacity() * size_of::<Option<T>>();
        self.chunks.iter().map(chunk).sum::<usize>()
            + self.chunks.capacity() * size_of::<Chunk<T>>()
            + self.chunks.len() * size_of::<(usize, usize, Vec<T>)>()
            + self.free.capacity() * size_of::<u32>()
            + self.index.heap_bytes()
    }

    #[inline]
    fn slot_mut(&mut self, no: u32) -> &mut Option<T> {
        let chunk = Arc::make_mut(&mut self.chunks[no as usize / CHUNK_RECORDS]);
        &mut chunk[no as usize % CHUNK_RECORDS]
    }

    fn append(&mut self, record: T) -> u32 {
        let full = |chunk: &Chunk<T>| chunk.len() == CHUNK_RECORDS;
        if self.chunks.last().is_none_or(full) {
            self.chunks.push(Chunk::default());
        }
        let before = (self.chunks.len() - 1) * CHUNK_RECORDS;
        let chunk = self.chunks.last_mut().expect("a chunk was added above");
        let chunk = Arc::make_mut(chunk);
        if chunk.len() == chunk.capacity() {
            // A chunk grows as needed, because many slabs stay small. Doubling a copy could exceed a chunk.
            chunk.reserve_exact(chunk.len().max(4).min(CHUNK_RECORDS - chunk.len()));
        }
        chunk.push(Some(record));
        u32::try_from(before + chunk.len() - 1).expect("far fewer than 2^32 records fit in memory")
    }
}

fn records<T>(chunks: &[Chunk<T>]) -> impl Iterator<Item = &T> {
    let records = chunks.iter().flat_map(|chunk| chunk.iter().flatten());
    records.inspect(|_| count_read())
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[derive(Clone, Debug, PartialEq)]
    struct Pair(u32, String);

    impl Keyed for Pair {
        type Key = u32;

        fn key(&self) -> u32 {
            self.0
        }
    }

    #[test]
    fn a_clone_keeps_its_records_and_shares_the_chunks_that_did_not_change() {
        let mut slab = Slab::default();
        (0..900).for_each(|key| slab.put(Pair(key, "old".into())));
        let clone = slab.clone();
        slab.put(Pair(1, "new".into()));
        slab.remove(&300);
        slab.put(Pair(900, "in the free slot".into()));
        slab.put(Pair(901, "appended".into()));
        let old: Vec<Pair> = (0..900).map(|key| Pair(key, "old".into())).collect();
        assert!(clone.sorted().into_iter().eq(&old));
        assert_eq!(slab.get(&1), Some(&Pair(1, "new".into())));
        let chunks = slab.chunks.iter().zip(&clone.chunks);
        let shared: Vec<bool> = chunks.map(|(a, b)| Arc::ptr_eq(a, b)).collect();
        assert_eq!(shared, [false, false, true, false]);
    }

    /// Goal: records are found until they are removed. Method: random inserts and removals, compared with a
    /// map.
    #[test]
    fn a_slab_agrees_with_a_map_and_reuses_free_slots() {
        let (mut slab, mut model) = (Slab::default(), BTreeMap::new());
        let mut random = 7u64;
        for _ in 0..20_000 {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            let key = (random >> 33) as u32 % 700;
            let value = Pair(key, key.to_string());
            match (random >> 60) & 1 {
                0 => assert_eq!(slab.remove(&key), model.remove(&key)),
                _ => {
                    slab.put(value.clone());
                    model.insert(key, value);
                }
            }
            assert_eq!((slab.len(), slab.is_empty()), (model.len(), model.is_empty()));
            let asked = (random >> 40) as u32 % 700;
            assert_eq!(slab.get(&asked), model.get(&asked));
        }
        assert!(slab.sorted().into_iter().eq(model.values()));
        assert!(slab.chunks.len() <= 3, "free slots are used again");
    }
}
