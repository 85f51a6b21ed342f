//! Puts the chairs of a block into the cells of a grid, one grid for each category.
//!
//! Two chairs get cells side by side only if they are neighbours: an aisle, or chairs of another category between them,
//! leave an empty cell. So a search for adjacent seats in the grid never offers two chairs with something between them.
//!
//! Rows are shifted so that chairs behind each other have about the same column. The search prefers the middle of the
//! grid and needs that for groups in two rows.

use crate::{Chair, GridRow, Point, SECTION_CELLS_MAX};

/// Two chairs further apart than this many times the usual distance have an aisle between them.
const AISLE: f64 = 1.5;
/// The same beside a place for a wheelchair, which is wider.
const WHEELCHAIR_AISLE: f64 = 2.6;
/// Distance of chairs in a block of single ones, in centimetres.
const PITCH: f64 = 50.0;

/// A row of a block with all of its chairs in any order.
pub(crate) struct BlockRow {
    pub label: String,
    pub chairs: Vec<Chair>,
}

/// Sorts chairs along their rows, and rows from the front if their distance from `focus` tells their order.
pub(crate) fn arrange(rows: &mut [BlockRow], focus: Option<Point>) {
    for row in &mut *rows {
        sort_along(&mut row.chairs);
    }
    let direction = direction(rows);
    for row in &mut *rows {
        let (x, y) = span(&row.chairs);
        if x * direction.0 + y * direction.1 < 0.0 {
            row.chairs.reverse();
        }
    }
    // Distances of neighbouring rows differ by more than a centimetre, and equal ones keep their order.
    if let Some(focus) = focus {
        rows.sort_by_key(|row| libm::round(middle(&row.chairs).distance(focus)) as i64);
    }
}

/// The grid of the chairs with `category`, and its width. `None` if there are none.
pub(crate) fn grid(rows: &[BlockRow], category: u8) -> Option<(Vec<GridRow>, u16)> {
    let pitch = pitch(rows);
    let direction = direction(rows);
    let mut lines: Vec<(i64, GridRow)> = Vec::new();
    for row in rows {
        let chairs = columns(&row.chairs, category, pitch);
        let Some(last) = chairs.last() else { continue };
        let width = i64::from(last.column) + 1;
        let (x, y) = middle(&chairs).minus(Point::default());
        let middle = (x * direction.0 + y * direction.1) / pitch;
        let start = libm::round(middle - width as f64 / 2.0) as i64;
        let label = row.label.clone();
        lines.push((start, GridRow { label, chairs }));
    }
    let end = |(start, row): &(i64, GridRow)| start + width_of(row);
    let longest = lines.iter().map(|(_, row)| width_of(row)).max()?;
    let first = lines.iter().map(|(start, _)| *start).min()?;
    let mut width = lines.iter().map(end).max()? - first;
    // Rows of an unusual shape would leave most cells empty, so they are only centred.
    let is_centred = width > longest + longest / 4 + 2 || width > SECTION_CELLS_MAX as i64;
    if is_centred {
        width = longest;
    }
    let rows = lines.into_iter().map(|(start, mut row)| {
        let shift = if is_centred {
            (longest - width_of(&row)) / 2
        } else {
            start - first
        };
        for chair in &mut row.chairs {
            chair.column += shift as u16;
        }
        row
    });
    let rows = rows.collect();
    u16::try_from(width).ok().map(|width| (rows, width))
}

fn width_of(row: &GridRow) -> i64 {
    row.chairs.last().map_or(0, |chair| i64::from(chair.column) + 1)
}

/// The chairs of one category, with columns that count from 0.
fn columns(chairs: &[Chair], category: u8, pitch: f64) -> Vec<Chair> {
    let mut chosen: Vec<Chair> = Vec::new();
    let mut before: Option<&Chair> = None;
    for chair in chairs {
        if chair.category == category {
            let column = match (chosen.last(), before) {
                (Some(last), Some(before)) => {
                    let is_next = before.category == category && are_neighbours(before, chair, pitch);
                    last.column + if is_next { 1 } else { 2 }
                }
                _ => 0,
            };
            chosen.push(Chair {
                column,
                ..chair.clone()
            });
        }
        before = Some(chair);
    }
    chosen
}

fn are_neighbours(a: &Chair, b: &Chair, pitch: f64) -> bool {
    let belong = |a: &Chair, b: &Chair| {
        let special = a.special.as_ref();
        special.is_some_and(|special| special.companions.iter().any(|number| **number == *b.number))
    };
    let aisle = if a.is_wheelchair_place() || b.is_wheelchair_place() {
        WHEELCHAIR_AISLE
    } else {
        AISLE
    };
    belong(a, b) || a.at.distance(b.at) <= aisle * pitch
}

/// The usual distance between two chairs of a row.
fn pitch(rows: &[BlockRow]) -> f64 {
    let pairs = rows.iter().flat_map(|row| row.chairs.windows(2));
    let mut distances: Vec<f64> = pairs.map(|pair| pair[0].at.distance(pair[1].at)).collect();
    distances.sort_by(f64::total_cmp);
    distances.get(distances.len() / 2).copied().unwrap_or(PITCH).max(1.0)
}

/// The direction of the longest row from left to right, with length 1.
fn direction(rows: &[BlockRow]) -> (f64, f64) {
    let spans = rows.iter().map(|row| span(&row.chairs));
    let length = |(x, y): &(f64, f64)| x * x + y * y;
    let longest = spans.max_by(|a, b| length(a).total_cmp(&length(b)));
    match longest {
        Some((x, y)) if x != 0.0 || y != 0.0 => {
            let length = if (x, y) < (0.0, 0.0) {
                -length(&(x, y)).sqrt()
            } else {
                length(&(x, y)).sqrt()
            };
            (x / length, y / length)
        }
        _ => (1.0, 0.0),
    }
}

fn span(chairs: &[Chair]) -> (f64, f64) {
    match (chairs.first(), chairs.last()) {
        (Some(first), Some(last)) => last.at.minus(first.at),
        _ => (0.0, 0.0),
    }
}

pub(crate) fn middle(chairs: &[Chair]) -> Point {
    match (chairs.first(), chairs.last()) {
        (Some(first), Some(last)) => first.at.middle(last.at),
        _ => Point::default(),
    }
}

/// Keeps the given order, which is right for curves of any shape, unless the way along the chairs becomes shorter when
/// they are sorted by their distance from one end: drawing programs also write them in the order in which they were
/// drawn.
fn sort_along(chairs: &mut Vec<Chair>) {
    let Some(first) = chairs.first().map(|chair| chair.at) else {
        return;
    };
    let way = |chairs: &[Chair]| -> f64 { chairs.windows(2).map(|pair| pair[0].at.distance(pair[1].at)).sum() };
    let farthest_from = |from: Point| {
        let positions = chairs.iter().map(|chair| chair.at);
        positions
            .max_by(|a, b| a.distance(from).total_cmp(&b.distance(from)))
            .unwrap_or(from)
    };
    let end = farthest_from(farthest_from(first));
    let mut sorted = chairs.clone();
    sorted.sort_by(|a, b| a.at.distance(end).total_cmp(&b.at.distance(end)));
    if way(&sorted) < way(chairs) - 1.0 {
        *chairs = sorted;
    }
}
