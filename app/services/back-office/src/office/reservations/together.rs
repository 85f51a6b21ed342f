//! Search for a block of seats in one section: adjacent within each row, and each row directly behind the one before.

use std::ops::Range;

/// A larger group sits in several rows, so that its members can reach each other.
const WIDTH_PREFERRED: usize = 16;
const ROWS_MAX: usize = 8;

/// The cells of a section, row by row.
pub struct Cells {
    /// Whether the group can have each of them.
    pub usable: Vec<bool>,
    pub per_row: usize,
    pub best_row: usize,
}

/// The smallest is best.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct Block {
    rows: usize,
    /// Sum over the seats, from the best seats of the section, in half seats.
    distance: usize,
    pub cells: Vec<usize>,
}

impl Cells {
    /// The best block with the fewest rows. Its rows have the same length if that is possible.
    pub fn block(&self, count: usize) -> Option<Block> {
        let runs: Vec<_> = self.usable.chunks(self.per_row).map(runs_of).collect();
        let best = |rows: usize, width: usize| {
            let starts = runs
                .iter()
                .enumerate()
                .flat_map(|(row, runs)| runs.iter().map(move |run| (row, run)));
            let blocks = starts.filter_map(|(row, run)| {
                let behind = &runs[row + 1..runs.len().min(row + rows)];
                let first = part_of(run, width, self.per_row);
                let parts = (row..).zip(stack(first, behind, width, count)?);
                let cells = parts.flat_map(|(row, part)| part.map(move |at| row * self.per_row + at));
                let cells: Vec<usize> = cells.collect();
                let distance = cells.iter().map(|cell| self.distance(*cell)).sum();
                Some(Block { rows, distance, cells })
            });
            blocks.min()
        };
        let mut rows = count.div_ceil(WIDTH_PREFERRED).max(1)..=(count / 2).clamp(1, ROWS_MAX);
        rows.find_map(|rows| best(rows, count.div_ceil(rows)).or_else(|| best(rows, count)))
    }

    /// A usable cell beside a member of the group, or else behind or before one.
    pub fn adjacent(&self, group: &[usize]) -> Option<usize> {
        let around = |cell: usize, step| [Some(cell + step), cell.checked_sub(step)].into_iter().flatten();
        let members = group.iter().rev().copied();
        let row = |cell: usize| cell / self.per_row;
        let beside = members
            .clone()
            .flat_map(|cell| around(cell, 1).filter(move |it| row(*it) == row(cell)));
        let mut all = beside.chain(members.flat_map(|cell| around(cell, self.per_row)));
        all.find(|cell| self.usable.get(*cell) == Some(&true) && !group.contains(cell))
    }

    fn distance(&self, cell: usize) -> usize {
        let (row, column) = (cell / self.per_row, cell % self.per_row);
        4 * row.abs_diff(self.best_row) + (2 * column + 1).abs_diff(self.per_row)
    }
}

/// The columns of adjacent usable cells, from left to right.
fn runs_of(row: &[bool]) -> Vec<Range<usize>> {
    let mut end = 0;
    let runs = row.chunk_by(bool::eq).filter_map(|run| {
        end += run.len();
        run[0].then(|| end - run.len()..end)
    });
    runs.collect()
}

/// Continues a block in the rows behind its first one, until it has `count` seats.
fn stack(first: Range<usize>, behind: &[Vec<Range<usize>>], width: usize, count: usize) -> Option<Vec<Range<usize>>> {
    let (mut left, mut parts) = (count - first.len(), vec![first]);
    while left > 0 {
        let (before, runs) = (parts.last()?, behind.get(parts.len() - 1)?);
        let from = runs.partition_point(|run| run.end <= before.start);
        let touching = runs[from..].iter().take_while(|run| run.start < before.end);
        let run = touching.max_by_key(|run| run.len())?;
        let part = part_of(run, width.min(left), before.start + before.end);
        left -= part.len();
        parts.push(part);
    }
    Some(parts)
}

/// Up to `width` columns of a run around `middle`, which is in half seats. They move by one if a single seat would stay
/// beside them.
fn part_of(run: &Range<usize>, width: usize, middle: usize) -> Range<usize> {
    let width = width.min(run.len());
    let last = run.end - width;
    let start = match (middle.saturating_sub(width) / 2).clamp(run.start, last) {
        start if start <= run.start + 1 => run.start,
        start if start + 1 == last => last,
        start => start,
    };
    start..start + width
}
