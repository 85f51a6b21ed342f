//! The rule against orphan seats. An *orphan* is a single available seat without an available neighbour, which is hard
//! to sell. A buyer's selection must not leave an orphan beside it.
//!
//! The rule is waived if the section has no alternative for a group of that size, or if few seats are left. It also
//! never rejects a group that contains a wheelchair space, and a wheelchair space never counts as an orphan.

use std::collections::BTreeSet;
use std::ops::Range;

/// The content of a cell in a section's grid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    /// No chair: an aisle, or the end of a short row.
    Absent,
    Taken,
    Free,
    /// A free place for a wheelchair.
    FreeWheelchair,
}

/// Row and column of a cell.
pub type At = (usize, usize);

/// The reason for refusing a buyer's seat selection: it would leave a single empty seat (an orphan). Includes a similar
/// selection that leaves no orphan.
#[derive(Debug, PartialEq, Eq)]
pub struct LeftAlone {
    /// The seat that would be left as an orphan.
    pub chair: At,
    /// The nearest alternative selection with the same group sizes that leaves no orphan.
    pub instead: BTreeSet<At>,
}

/// The rule against orphan seats is off once at most 1/`FEW` (10 %) of a section's seats are available.
const FEW: usize = 10;

/// Weight of one row in the distance between seats: a row is about as deep as two seats are wide.
const ROW_DEPTH: usize = 2;

/// Checks whether the `chosen` seats of a section would leave a single available seat beside them. Returns that seat
/// and an alternative selection, or `None` if the choice is allowed.
pub fn check(rows: &[Vec<Cell>], chosen: &BTreeSet<At>) -> Option<LeftAlone> {
    let cells = || rows.iter().flatten();
    let free = cells().filter(|cell| **cell == Cell::Free).count();
    let all = cells().filter(|cell| **cell != Cell::Absent).count();
    if free * FEW <= all {
        return None;
    }
    let mut hall = rows.to_vec();
    chosen
        .iter()
        .for_each(|(row, column)| hall[*row][*column] = Cell::Taken);
    let mut first = None;
    let mut instead = chosen.clone();
    for (row, group) in groups(chosen) {
        let cells = || group.clone().map(|column| (row, column));
        let Some(alone) = left_alone(&hall[row], &group) else {
            continue;
        };
        if cells().any(|(row, column)| rows[row][column] == Cell::FreeWheelchair) {
            continue;
        }
        cells().for_each(|(row, column)| hall[row][column] = rows[row][column]);
        let other = nearest(&hall, row, &group);
        let (to, place) = other.clone().unwrap_or((row, group.clone()));
        hall[to][place.clone()].fill(Cell::Taken);
        if other.is_some() {
            first = first.or(Some((row, alone)));
            instead.retain(|cell| !cells().any(|moved| moved == *cell));
            instead.extend(place.map(|column| (to, column)));
        }
    }
    first.map(|chair| LeftAlone { chair, instead })
}

/// Splits a selection into groups of adjacent seats, each as a row and a range of columns.
fn groups(chosen: &BTreeSet<At>) -> Vec<(usize, Range<usize>)> {
    let mut groups: Vec<(usize, Range<usize>)> = Vec::new();
    for (row, column) in chosen {
        match groups.last_mut() {
            Some((last, columns)) if last == row && columns.end == *column => columns.end += 1,
            _ => groups.push((*row, *column..column + 1)),
        }
    }
    groups
}

fn is_free(row: &[Cell], column: Option<usize>) -> bool {
    let cell = column.and_then(|column| row.get(column));
    matches!(cell, Some(Cell::Free | Cell::FreeWheelchair))
}

/// The column of an available seat beside `taken` that would have no available neighbour; `None` if there is no such
/// orphan.
fn left_alone(row: &[Cell], taken: &Range<usize>) -> Option<usize> {
    let before = taken.start.checked_sub(1);
    let beside = [
        (before, before.and_then(|column| column.checked_sub(1))),
        (Some(taken.end), Some(taken.end + 1)),
    ];
    let alone = beside.into_iter().find(|(chair, next)| {
        let cell = chair.and_then(|column| row.get(column));
        cell == Some(&Cell::Free) && !is_free(row, *next)
    });
    alone.and_then(|(chair, _)| chair)
}

/// The nearest row and columns where a group of the same size fits without leaving an orphan seat; `None` if there are
/// none.
fn nearest(rows: &[Vec<Cell>], from: usize, group: &Range<usize>) -> Option<(usize, Range<usize>)> {
    let places = rows.iter().enumerate().flat_map(|(number, row)| {
        let starts = 0..(row.len() + 1).saturating_sub(group.len());
        let places = starts.map(|start| start..start + group.len());
        let fits = |place: &Range<usize>| {
            row[place.clone()].iter().all(|cell| *cell == Cell::Free) && left_alone(row, place).is_none()
        };
        places.filter(fits).map(move |place| (number, place))
    });
    places.min_by_key(|(row, place)| {
        let rows_away = ROW_DEPTH * row.abs_diff(from);
        rows_away.pow(2) + place.start.abs_diff(group.start).pow(2)
    })
}
