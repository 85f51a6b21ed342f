//! A sorted list of row numbers, in runs that copies share. The caller compares the rows.

use std::sync::Arc;

/// A run of this length is split. An insertion moves at most so many numbers.
const RUN_ROWS_MAX: usize = 1 << 10;

/// A run, and an index in it. The end of the list is index 0 of the run after the last.
pub(super) type Position = (usize, usize);

#[derive(Clone, Default)]
pub(super) struct Order {
    /// No run is empty.
    runs: Vec<Arc<Vec<u32>>>,
}

impl Order {
    pub const START: Position = (0, 0);

    pub fn end(&self) -> Position {
        (self.runs.len(), 0)
    }

    /// The position of the first row for which `is_before` is false.
    pub fn find(&self, is_before: impl Fn(u32) -> bool) -> Position {
        let is_before = |row: &u32| is_before(*row);
        let runs = &self.runs;
        let run = runs.partition_point(|rows| rows.last().is_some_and(is_before));
        let at = runs.get(run).map(|rows| rows.partition_point(is_before));
        (run, at.unwrap_or(0))
    }

    pub fn get(&self, (run, at): Position) -> Option<u32> {
        self.runs.get(run)?.get(at).copied()
    }

    /// The rows from `from` up to `to`, which is excluded.
    pub fn between(
        &self,
        from: Position,
        to: Position,
    ) -> impl DoubleEndedIterator<Item = &[u32]> + Clone {
        (from.0..=to.0).filter_map(move |run| {
            let rows = self.runs.get(run)?;
            let start = if run == from.0 { from.1 } else { 0 };
            let end = if run == to.0 { to.1 } else { rows.len() };
            rows.get(start..end)
        })
    }

    pub fn insert(&mut self, position: Position, row: u32) {
        let (run, at) = match self.runs.last() {
            None => return self.runs.push(Arc::new(vec![row])),
            Some(last) if position == self.end() => (self.runs.len() - 1, last.len()),
            Some(_) => position,
        };
        let rows = Arc::make_mut(&mut self.runs[run]);
        rows.insert(at, row);
        if rows.len() == RUN_ROWS_MAX {
            let upper = rows.split_off(RUN_ROWS_MAX / 2);
            rows.shrink_to_fit();
            self.runs.insert(run + 1, Arc::new(upper));
        }
    }

    pub fn replace(&mut self, (run, at): Position, row: u32) {
        Arc::make_mut(&mut self.runs[run])[at] = row;
    }

    pub fn remove(&mut self, (run, at): Position) {
        let rows = Arc::make_mut(&mut self.runs[run]);
        rows.remove(at);
        if rows.is_empty() {
            self.runs.remove(run);
        }
    }
}
