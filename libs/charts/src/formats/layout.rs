//! Positions for the chairs of a table that has none.

use std::collections::HashMap;
use std::ops::Range;

use super::drawing::Placed;
use super::labels::{rank, sort_naturally};

/// Distances of chairs and rows in centimetres.
const CHAIR: f64 = 53.0;
const ROW: f64 = 90.0;
/// Room between blocks.
const PASSAGE: f64 = 200.0;
/// So many blocks stand behind each other, as stalls, circle and balcony do. More of them stand side by side.
const BEHIND_MAX: usize = 3;
/// The usual relation of a hall's width to its depth.
const SHAPE: f64 = 1.8;

/// Sorts rows and chairs by their labels and gives each chair a position: rows behind each other, their chairs centred,
/// with an aisle where numbers are missing.
pub(super) fn lay_out(chairs: &mut Vec<Placed>) {
    let mut blocks: Vec<Vec<Placed>> = Vec::new();
    let mut known = HashMap::new();
    for chair in chairs.drain(..) {
        let block = *known.entry(chair.block.clone()).or_insert_with(|| {
            blocks.push(Vec::new());
            blocks.len() - 1
        });
        blocks[block].push(chair);
    }
    // Rows that go on from block to block say which blocks are in front.
    let first_row = |block: &Vec<Placed>| {
        let ranks = block
            .iter()
            .map(|chair| rank(&chair.row))
            .filter(|rank| rank.kind.is_empty());
        ranks.map(|rank| rank.value).min().unwrap_or_default()
    };
    blocks.sort_by_cached_key(first_row);
    let rows: Vec<Vec<Range<usize>>> = blocks.iter_mut().map(|block| sorted_rows(block)).collect();
    let step = usual_step(
        blocks
            .iter()
            .zip(&rows)
            .flat_map(|(block, rows)| rows.iter().map(|row| &block[row.clone()])),
    );
    let sizes = blocks.iter_mut().zip(&rows).map(|(block, rows)| {
        let width = rows
            .iter()
            .zip(0..)
            .map(|(row, depth)| place_row(&mut block[row.clone()], depth, step))
            .fold(0.0, f64::max);
        (width, rows.len() as f64 * ROW)
    });
    let sizes: Vec<(f64, f64)> = sizes.collect();
    for (block, (x, y)) in blocks.iter_mut().zip(corners(&sizes)) {
        block
            .iter_mut()
            .for_each(|chair| chair.at = (chair.at.0 + x, chair.at.1 + y));
    }
    chairs.extend(blocks.into_iter().flatten());
}

/// Sorts the chairs of a block, and returns its rows.
fn sorted_rows(block: &mut [Placed]) -> Vec<Range<usize>> {
    sort_naturally(block, |chair| &chair.row);
    let mut rows = Vec::new();
    let mut start = 0;
    while start < block.len() {
        let label = block[start].row.clone();
        let length = block[start..].iter().take_while(|chair| chair.row == label).count();
        let row = &mut block[start..start + length];
        if !is_walk(row) {
            sort_naturally(row, |chair| &chair.number);
        }
        rows.push(start..start + length);
        start += length;
    }
    rows
}

/// Whether numbers follow each other as on a walk along the row, also where odd ones are on the left and even ones on
/// the right.
fn is_walk(row: &[Placed]) -> bool {
    let numbers: Option<Vec<i64>> = row.iter().map(|chair| chair.number.parse().ok()).collect();
    numbers.is_some_and(|numbers| numbers.windows(2).all(|pair| (pair[1] - pair[0]).abs() <= 2))
}

/// Whether numbers fall and then rise, or the other way round.
fn turns(row: &[Placed]) -> bool {
    let falls = |pair: &[Placed]| rank(&pair[0].number) > rank(&pair[1].number);
    let first = row.windows(2).next().is_some_and(falls);
    row.windows(2).any(|pair| falls(pair) != first)
}

/// The difference of the numbers on two neighbouring chairs: 2 in halls with odd and even sides.
fn usual_step<'a>(rows: impl Iterator<Item = &'a [Placed]>) -> u64 {
    let mut counts: HashMap<u64, usize> = HashMap::new();
    for pair in rows.flat_map(|row| row.windows(2)) {
        if let Some(step) = step(&pair[0], &pair[1]).filter(|step| *step > 0) {
            *counts.entry(step).or_default() += 1;
        }
    }
    let usual = counts
        .into_iter()
        .max_by_key(|(step, count)| (*count, std::cmp::Reverse(*step)));
    usual.map_or(1, |(step, _)| step)
}

fn step(a: &Placed, b: &Placed) -> Option<u64> {
    let (a, b) = (rank(&a.number), rank(&b.number));
    (a.kind == b.kind).then(|| a.value.abs_diff(b.value))
}

/// Places a row round the middle, and returns its width.
fn place_row(row: &mut [Placed], depth: u32, usual: u64) -> f64 {
    let steps: Vec<Option<u64>> = row.windows(2).map(|pair| step(&pair[0], &pair[1])).collect();
    // A row can have odd numbers only, or on one side, beside rows that have all.
    let first = steps.first().copied().flatten();
    let own = if turns(row) {
        Some(2)
    } else {
        first.filter(|_| steps.len() > 2 && steps.iter().all(|step| *step == first))
    };
    let usual = own.unwrap_or(usual).max(usual);
    let mut x = 0.0;
    for (chair, number) in row.iter_mut().zip(0..) {
        if number > 0 {
            let is_aisle = steps[number - 1].is_some_and(|step| step > usual);
            x += if is_aisle { 2.0 * CHAIR } else { CHAIR };
        }
        chair.at = (x, f64::from(depth) * ROW);
    }
    row.iter_mut().for_each(|chair| chair.at.0 -= x / 2.0);
    x + CHAIR
}

/// Where the middle of each block's first row is. Few blocks stand behind each other; many fill lines of about equal
/// width.
fn corners(sizes: &[(f64, f64)]) -> Vec<(f64, f64)> {
    let area: f64 = sizes
        .iter()
        .map(|(width, depth)| (width + PASSAGE) * (depth + PASSAGE))
        .sum();
    let widest = sizes.iter().map(|(width, _)| *width).fold(0.0, f64::max);
    let limit = if sizes.len() <= BEHIND_MAX {
        0.0
    } else {
        (area * SHAPE).sqrt().max(widest)
    };
    let mut corners = Vec::with_capacity(sizes.len());
    let mut y = 0.0;
    while corners.len() < sizes.len() {
        let rest = &sizes[corners.len()..];
        let mut width = -PASSAGE;
        let fitting = rest.iter().take_while(|(block, _)| {
            width += block + PASSAGE;
            width <= limit
        });
        let line = &rest[..fitting.count().max(1)];
        let width: f64 = line.iter().map(|(width, _)| width + PASSAGE).sum::<f64>() - PASSAGE;
        let mut x = -width / 2.0;
        for (block, _) in line {
            corners.push((x + block / 2.0, y));
            x += block + PASSAGE;
        }
        y += line.iter().map(|(_, depth)| *depth).fold(0.0, f64::max) + PASSAGE;
    }
    corners
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Chairs from the front left; `|` is an aisle.
    fn laid_out(table: &str) -> String {
        let chair = |label: &str| {
            let (row, number) = label.split_once('/').expect("row/number");
            Placed {
                row: row.into(),
                number: number.to_owned(),
                ..Placed::default()
            }
        };
        let mut chairs: Vec<Placed> = table.split(' ').map(chair).collect();
        lay_out(&mut chairs);
        let mut text = String::new();
        for (number, chair) in chairs.iter().enumerate() {
            let before = number.checked_sub(1).map(|before| &chairs[before]);
            text += match before {
                None => "",
                Some(before) if before.row != chair.row => " / ",
                Some(before) if chair.at.0 - before.at.0 > 1.5 * CHAIR => " | ",
                Some(_) => " ",
            };
            text += &format!("{}{}", chair.row, chair.number);
        }
        text
    }

    #[test]
    fn rows_and_chairs_stand_in_the_order_of_their_labels() {
        for (table, expected) in [
            // As a spreadsheet sorts texts.
            ("1/1 1/10 1/11 1/2 10/1 2/1", "11 12 | 110 111 / 21 / 101"),
            ("A/1 A/2 A/3 A/11 A/12", "A1 A2 A3 | A11 A12"),
            // Odd numbers on the left, even ones on the right, as somebody walks along the row.
            ("A/5 A/3 A/1 A/2 A/4 A/6", "A5 A3 A1 A2 A4 A6"),
            ("A/1 A/3 A/5 A/7 B/1 B/3 B/7", "A1 A3 A5 A7 / B1 B3 | B7"),
            ("B/1 AA/1 A/1", "A1 / B1 / AA1"),
        ] {
            assert_eq!(laid_out(table), expected);
        }
    }

    #[test]
    fn many_blocks_stand_side_by_side() {
        let blocks: Vec<(f64, f64)> = vec![(1_000.0, 900.0); 50];
        let corners = corners(&blocks);
        let size = |axis: fn(&(f64, f64)) -> f64| {
            let values = || corners.iter().map(axis);
            values().fold(f64::MIN, f64::max) - values().fold(f64::MAX, f64::min)
        };
        let relation = size(|corner| corner.0) / size(|corner| corner.1);
        assert!((1.0..3.0).contains(&relation), "{relation}");
    }
}
