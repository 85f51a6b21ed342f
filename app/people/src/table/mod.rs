//! An ordered map for millions of records, with secondary indexes, whose copies share their memory (ADR 0095).
//!
//! Records are stored without gaps in chunks, in the order of their arrival, and a chunk is copied when it is first
//! changed. Keys are random, so a tree of records would copy nearly all its nodes during a rush. Here only the last
//! chunks and the indexes change, and an index has four bytes for a record. No operation moves more than a chunk.
//!
//! The order of the chunks depends on the table's history, and is never visible.

mod order;

use std::fmt;
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;

use self::order::{Order, Position, START};

const CHUNK_ROWS: usize = 1 << 8;

/// A value in a [`Table`].
pub trait Row: Clone + 'static {
    /// The secondary indexes. Each sorts by this number, and then by key.
    const INDEXES: &'static [fn(&Self) -> u128] = &[];
}

#[derive(Clone)]
pub struct Table<K, V> {
    /// All but the last are full, and none is empty.
    chunks: Vec<Arc<Vec<(K, V)>>>,
    /// One for each of [`Row::INDEXES`], and then the one by key.
    orders: Vec<Order<(u128, K)>>,
}

impl<K: Copy, V: Row> Default for Table<K, V> {
    fn default() -> Self {
        Self {
            chunks: Vec::new(),
            orders: vec![Order::EMPTY; V::INDEXES.len() + 1],
        }
    }
}

impl<K: Ord + Copy, V: Row> Table<K, V> {
    const BY_KEY: usize = V::INDEXES.len();

    pub fn len(&self) -> usize {
        let last = self.chunks.last();
        last.map_or(0, |last| (self.chunks.len() - 1) * CHUNK_ROWS + last.len())
    }

    pub fn is_empty(&self) -> bool {
        self.chunks.is_empty()
    }

    pub fn contains_key(&self, key: &K) -> bool {
        self.find(key).is_some()
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        Some(&self.row(self.find(key)?).1)
    }

    /// The caller must not change a field by which an index sorts.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let row = self.find(key)?;
        Some(&mut self.row_mut(row).1)
    }

    /// Returns the value that the key had.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let (replaced, entry) = (self.remove(&key), (key, value));
        let row = u32::try_from(self.len()).expect("every table has a limit far below 2^32");
        match self.chunks.last_mut() {
            Some(last) if last.len() < CHUNK_ROWS => {
                let last = Arc::make_mut(last);
                // A copied chunk has no spare capacity, and doubling it could exceed a chunk.
                last.reserve_exact(CHUNK_ROWS - last.len());
                last.push(entry);
            }
            _ => self.chunks.push(Arc::new(vec![entry])),
        }
        for index in 0..self.orders.len() {
            let position = self.position(index, row);
            let key_of = |row| Self::sort_key(&self.chunks, index, row);
            self.orders[index].insert(position, row, key_of);
        }
        replaced
    }

    /// The last row takes the place of the removed one, so a table that shrinks frees its memory.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        let (row, last) = (self.find(key)?, self.len() as u32 - 1);
        for index in 0..self.orders.len() {
            let position = self.position(index, row);
            self.orders[index].remove(position);
            if row != last {
                let position = self.position(index, last);
                self.orders[index].replace(position, row);
            }
        }
        let moved = Arc::make_mut(self.chunks.last_mut()?).pop()?;
        self.chunks.pop_if(|chunk| chunk.is_empty());
        Some(if row == last {
            moved.1
        } else {
            std::mem::replace(self.row_mut(row), moved).1
        })
    }

    /// In the order of the keys.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&K, &V)> + Clone {
        self.sorted_by(Self::BY_KEY)
    }

    pub fn keys(&self) -> impl Iterator<Item = &K> {
        self.iter().map(|(key, _)| key)
    }

    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }

    /// Changes every value, as by [`Self::get_mut`].
    pub fn change_all(&mut self, change: impl Fn(&mut V)) {
        let rows = self.chunks.iter_mut().flat_map(Arc::make_mut);
        rows.for_each(|(_, value)| change(value));
    }

    pub fn range(&self, keys: impl RangeBounds<K>) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        let order = &self.orders[Self::BY_KEY];
        let before = |key: &K| self.search(Self::BY_KEY, |(_, it)| it < *key);
        let after = |key: &K| self.search(Self::BY_KEY, |(_, it)| it <= *key);
        let from = match keys.start_bound() {
            Bound::Included(key) => before(key),
            Bound::Excluded(key) => after(key),
            Bound::Unbounded => START,
        };
        let to = match keys.end_bound() {
            Bound::Included(key) => after(key),
            Bound::Excluded(key) => before(key),
            Bound::Unbounded => order.end(),
        };
        self.between(Self::BY_KEY, [from, to])
    }

    /// All records in the order of an index.
    pub fn sorted_by(&self, index: usize) -> impl DoubleEndedIterator<Item = (&K, &V)> + Clone {
        self.between(index, [START, self.orders[index].end()])
    }

    /// The records that have at least this number in an index, in the order of that index.
    pub fn sorted_from(&self, index: usize, number: u128) -> impl Iterator<Item = (&K, &V)> {
        let [from, _] = self.span(index, number);
        self.between(index, [from, self.orders[index].end()])
    }

    /// The records that have this number in an index, in the order of their keys.
    pub fn with(&self, index: usize, number: u128) -> impl Iterator<Item = (&K, &V)> {
        self.between(index, self.span(index, number))
    }

    /// The length of [`Self::with`], without reading its records.
    pub fn count_with(&self, index: usize, number: u128) -> usize {
        let [from, to] = self.span(index, number);
        self.orders[index].between(from, to).map(<[u32]>::len).sum()
    }

    /// Whether every index has each record once, and in its place.
    pub fn is_consistent(&self) -> bool {
        (0..self.orders.len()).all(|index| {
            let rows = self.sorted_by(index);
            let keys = rows.map(|(key, value)| (Self::number(index, value), *key));
            keys.clone().count() == self.len() && keys.is_sorted_by(|a, b| a < b)
        })
    }

    fn row(&self, row: u32) -> &(K, V) {
        &self.chunks[row as usize / CHUNK_ROWS][row as usize % CHUNK_ROWS]
    }

    fn row_mut(&mut self, row: u32) -> &mut (K, V) {
        &mut Arc::make_mut(&mut self.chunks[row as usize / CHUNK_ROWS])[row as usize % CHUNK_ROWS]
    }

    fn number(index: usize, value: &V) -> u128 {
        V::INDEXES.get(index).map_or(0, |number| number(value))
    }

    fn find(&self, key: &K) -> Option<u32> {
        let order = &self.orders[Self::BY_KEY];
        let row = order.get(self.search(Self::BY_KEY, |(_, it)| it < *key))?;
        (self.row(row).0 == *key).then_some(row)
    }

    fn sort_key(chunks: &[Arc<Vec<(K, V)>>], index: usize, row: u32) -> (u128, K) {
        let (key, value) = &chunks[row as usize / CHUNK_ROWS][row as usize % CHUNK_ROWS];
        (Self::number(index, value), *key)
    }

    fn search(&self, index: usize, is_before: impl Fn((u128, K)) -> bool) -> Position {
        self.orders[index].find(|row| Self::sort_key(&self.chunks, index, row), is_before)
    }

    /// The position that a row has, or would have, in an index.
    fn position(&self, index: usize, row: u32) -> Position {
        let wanted = Self::sort_key(&self.chunks, index, row);
        self.search(index, |key| key < wanted)
    }

    fn span(&self, index: usize, number: u128) -> [Position; 2] {
        [
            self.search(index, |(it, _)| it < number),
            self.search(index, |(it, _)| it <= number),
        ]
    }

    fn between(&self, index: usize, [from, to]: [Position; 2]) -> impl DoubleEndedIterator<Item = (&K, &V)> + Clone {
        let rows = self.orders[index].between(from, to).flatten();
        rows.map(|row| {
            let (key, value) = self.row(*row);
            (key, value)
        })
    }
}

impl<K: Ord + Copy, V: Row + PartialEq> PartialEq for Table<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<K: Ord + Copy, V: Row + Eq> Eq for Table<K, V> {}

impl<K: Ord + Copy + fmt::Debug, V: Row + fmt::Debug> fmt::Debug for Table<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}
