//! A hash index for collections that store their keys themselves: it maps a key's hash to the number of a
//! slot.
//!
//! A [`crate::table::Table`] would store each key a second time, which for two million buyers in a waiting
//! room would be most of the memory. Linear probing with backward-shift deletion (no tombstones), 8 bytes per
//! cell, at most four fifths full. The index grows by a third or a half instead of doubling, so an entry
//! never costs more than 15 bytes. Like `Table`, it offers no iteration in hash order except
//! [`SlotIndex::slots_unordered`].

#[derive(Clone, Debug, Default)]
pub struct SlotIndex {
    cells: Vec<Cell>,
    len: usize,
}

/// A cell of the hash table. Its `slot_after` is the slot number of a record plus one; 0 marks an empty cell.
#[derive(Clone, Copy, Debug, Default)]
struct Cell {
    hash: u32,
    slot_after: u32,
}

impl SlotIndex {
    const CELLS_MIN: usize = 16;

    /// The slot with this hash for which `is_match` returns `true`.
    #[inline]
    pub fn find(&self, hash: u64, is_match: impl Fn(u32) -> bool) -> Option<u32> {
        if self.cells.is_empty() {
            return None;
        }
        let hash = hash as u32;
        let mut at = self.home(hash);
        loop {
            let cell = self.cells[at];
            if cell.slot_after == 0 {
                return None;
            }
            if cell.hash == hash && is_match(cell.slot_after - 1) {
                return Some(cell.slot_after - 1);
            }
            at = self.after(at);
        }
    }

    /// Adds a slot. The same slot may be added under several hashes.
    pub fn insert(&mut self, hash: u64, slot: u32) {
        if (self.len + 1) * 5 > self.cells.len() * 4 {
            self.grow();
        }
        self.insert_cell(Cell {
            hash: hash as u32,
            slot_after: slot + 1,
        });
        self.len += 1;
    }

    /// Removes the index entry that maps `hash` to the record in `slot`. Entries that map other hashes to the same slot
    /// remain.
    pub fn remove(&mut self, hash: u64, slot: u32) {
        let (hash, slot_after) = (hash as u32, slot + 1);
        let mut hole = self.home(hash);
        while (self.cells[hole].hash, self.cells[hole].slot_after) != (hash, slot_after) {
            assert!(self.cells[hole].slot_after != 0, "the slot must have been inserted");
            hole = self.after(hole);
        }
        self.len -= 1;
        let mut next = self.after(hole);
        while self.cells[next].slot_after != 0 {
            let home = self.home(self.cells[next].hash);
            // A cell may move into the hole unless the hole lies before the cell's home.
            if self.distance(home, next) >= self.distance(hole, next) {
                self.cells[hole] = self.cells[next];
                hole = next;
            }
            next = self.after(next);
        }
        self.cells[hole] = Cell::default();
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// All slots in arbitrary order. Sort them before any use that affects behaviour.
    pub fn slots_unordered(&self) -> impl Iterator<Item = u32> + '_ {
        self.cells
            .iter()
            .filter(|cell| cell.slot_after != 0)
            .map(|cell| cell.slot_after - 1)
    }

    /// Heap memory in bytes.
    pub fn heap_bytes(&self) -> usize {
        self.cells.capacity() * size_of::<Cell>()
    }

    /// The index of the hash table's cell at which the search for `hash` begins.
    #[inline]
    fn home(&self, hash: u32) -> usize {
        ((u64::from(hash) * self.cells.len() as u64) >> 32) as usize
    }

    #[inline]
    fn after(&self, at: usize) -> usize {
        if at + 1 == self.cells.len() { 0 } else { at + 1 }
    }

    /// Number of steps forward from the hash table's cell `from` to its cell `to`, wrapping around at the end of the
    /// table.
    fn distance(&self, from: usize, to: usize) -> usize {
        if to >= from {
            to - from
        } else {
            to + self.cells.len() - from
        }
    }

    #[inline]
    fn insert_cell(&mut self, cell: Cell) {
        let mut at = self.home(cell.hash);
        while self.cells[at].slot_after != 0 {
            at = self.after(at);
        }
        self.cells[at] = cell;
    }

    /// Enlarges the index to the next capacity of the series 16, 24, 32, 48, 64, ...
    fn grow(&mut self) {
        let cells = self.cells.len();
        let cells = if cells.is_power_of_two() {
            cells / 2 * 3
        } else {
            cells / 3 * 4
        };
        let cells = vec![Cell::default(); cells.max(Self::CELLS_MIN)];
        let old = std::mem::replace(&mut self.cells, cells);
        for cell in old {
            if cell.slot_after != 0 {
                self.insert_cell(cell);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    /// Removing a slot under one hash must leave its entries under other hashes intact, even if those entries are in
    /// adjacent cells. The ticket index relies on this, because it stores a leg's slot under the hash of each of the
    /// leg's tickets.
    #[test]
    fn a_slot_with_several_hashes_loses_only_the_one_that_is_removed() {
        let mut index = SlotIndex::default();
        let hashes = [0u64, 1, 2, 3];
        hashes.iter().rev().for_each(|hash| index.insert(*hash, 7));
        for (removed, hash) in hashes.iter().enumerate() {
            index.remove(*hash, 7);
            let found = |hash: &&u64| index.find(**hash, |slot| slot == 7).is_some();
            assert!(hashes.iter().filter(found).eq(&hashes[removed + 1..]));
        }
        assert!(index.is_empty());
    }

    /// Goal: removing an entry from the hash index shifts the following entries, and must not lose any of them. Method:
    /// random inserts and removals with few distinct hashes, so that entries collide. The results are compared with an
    /// ordinary map.
    #[test]
    fn it_agrees_with_a_map_under_colliding_inserts_and_removals() {
        let (mut index, mut model) = (SlotIndex::default(), BTreeMap::new());
        let mut random = 7u64;
        for _ in 0..20_000 {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            let slot = (random >> 33) as u32 % 200;
            let hash = u64::from(slot % 13) * 5;
            if model.remove(&slot).is_some() {
                index.remove(hash, slot);
            } else {
                index.insert(hash, slot);
                model.insert(slot, hash);
            }
            assert_eq!(index.len(), model.len());
            let asked = (random >> 40) as u32 % 200;
            let found = index.find(u64::from(asked % 13) * 5, |slot| slot == asked);
            assert_eq!(found.is_some(), model.contains_key(&asked));
        }
    }
}
