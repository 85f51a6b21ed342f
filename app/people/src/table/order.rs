//! A sorted list of row numbers, in runs that copies share. The caller knows the sort key of each row.

use std::sync::Arc;

/// A run of this length is split. An insertion moves at most so many numbers.
const RUN_ROWS_MAX: usize = 1 << 10;

/// A run, and an index in it. The end of the list is index 0 of the run after the last.
pub(super) type Position = (usize, usize);

pub(super) const START: Position = (0, 0);

#[derive(Clone)]
pub(super) struct Order<Key> {
    /// No run is empty. Each has a bound, which is at least its highest key and less than the next run's lowest. The
    /// search for a run therefore reads no rows, each of which would be a cache miss.
    runs: Vec<(Key, Arc<Vec<u32>>)>,
}

impl<Key: Copy> Order<Key> {
    pub const EMPTY: Self = Self { runs: Vec::new() };

    pub fn end(&self) -> Position {
        (self.runs.len(), 0)
    }

    /// The position behind the rows for which `is_before` is true. It can be the end of a run.
    pub fn find(&self, key_of: impl Fn(u32) -> Key, is_before: impl Fn(Key) -> bool) -> Position {
        let run = self.runs.partition_point(|(bound, _)| is_before(*bound));
        let rows = self.runs.get(run).map_or(&[][..], |(_, rows)| rows);
        (run, rows.partition_point(|row| is_before(key_of(*row))))
    }

    pub fn get(&self, (run, at): Position) -> Option<u32> {
        self.runs.get(run)?.1.get(at).copied()
    }

    /// The rows from `from` up to `to`, which is excluded.
    pub fn between(&self, from: Position, to: Position) -> impl DoubleEndedIterator<Item = &[u32]> + Clone {
        (from.0..=to.0).filter_map(move |run| {
            let (_, rows) = self.runs.get(run)?;
            let start = if run == from.0 { from.1 } else { 0 };
            let end = if run == to.0 { to.1 } else { rows.len() };
            rows.get(start..end)
        })
    }

    /// `position` is the result of [`Self::find`] for the row's key.
    pub fn insert(&mut self, position: Position, row: u32, key_of: impl Fn(u32) -> Key) {
        let count = self.runs.len();
        let (run, at) = match self.runs.last_mut() {
            None => return self.runs.push((key_of(row), Arc::new(vec![row]))),
            Some((bound, last)) if position.0 == count => {
                *bound = key_of(row);
                (count - 1, last.len())
            }
            Some(_) => position,
        };
        let (bound, rows) = &mut self.runs[run];
        let rows = Arc::make_mut(rows);
        rows.insert(at, row);
        if rows.len() == RUN_ROWS_MAX {
            let upper = (*bound, Arc::new(rows.split_off(RUN_ROWS_MAX / 2)));
            rows.shrink_to_fit();
            *bound = key_of(rows[rows.len() - 1]);
            self.runs.insert(run + 1, upper);
        }
    }

    pub fn replace(&mut self, (run, at): Position, row: u32) {
        Arc::make_mut(&mut self.runs[run].1)[at] = row;
    }

    pub fn remove(&mut self, (run, at): Position) {
        let rows = Arc::make_mut(&mut self.runs[run].1);
        rows.remove(at);
        if rows.is_empty() {
            self.runs.remove(run);
        }
    }
}
