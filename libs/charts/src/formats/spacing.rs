//! Estimate of a drawing's scale from the distance between its seats.

use std::collections::HashMap;
use std::ops::RangeInclusive;

use super::drawing::{Frame, Placed};

/// Distance of two neighbouring chairs in centimetres, where a drawing does not tell its scale.
const PITCH: f64 = 50.0;
/// What nobody can be closer than (`neighbours.rs`), with room for rounding.
const CLOSEST: f64 = 36.5;
/// Distances of neighbours in halls.
const CENTIMETRES: RangeInclusive<f64> = 35.0..=250.0;
/// Closer than this part of the usual distance, a chair was drawn twice.
const DRAWN_TWICE: f64 = 0.4;
/// Chairs that are compared with those round them.
const SAMPLES: usize = 20_000;
/// Chairs that are remembered in one square.
const SQUARE_CHAIRS: usize = 32;

/// The usual distance from a chair to the nearest one.
pub(super) fn usual(chairs: &[Placed]) -> Option<f64> {
    let distances = nearest(chairs);
    distances.get(distances.len() / 2).copied()
}

pub(super) fn is_in_centimetres(chairs: &[Placed]) -> bool {
    usual(chairs).is_none_or(|usual| CENTIMETRES.contains(&usual))
}

/// How many centimetres a unit of the drawing is: the nearest chair is usually [`PITCH`] away, beside, behind or across
/// a table.
pub(super) fn scale(chairs: &[Placed]) -> f64 {
    let distances = nearest(chairs);
    let Some(usual) = distances.get(distances.len() / 2) else {
        return 1.0;
    };
    let closest = distances.iter().find(|distance| **distance >= DRAWN_TWICE * usual);
    (PITCH / usual).max(CLOSEST / closest.unwrap_or(usual))
}

/// Distances from chairs to the nearest other ones, sorted. Chairs in the same place do not count.
fn nearest(chairs: &[Placed]) -> Vec<f64> {
    let frame = Frame::round(chairs.iter().map(|chair| chair.at));
    let longest = frame.width().max(frame.height());
    if longest <= 0.0 {
        return Vec::new();
    }
    // If the chairs were spread evenly, a square would have one or two of them.
    let area = frame.width().max(longest / 1_000.0) * frame.height().max(longest / 1_000.0);
    let mut side = (area / chairs.len() as f64).sqrt().max(longest / 100_000.0);
    loop {
        let distances = within(chairs, side);
        if distances.len() * 2 >= chairs.len().min(SAMPLES) || side > longest {
            return distances;
        }
        side *= 2.0;
    }
}

/// The same for chairs whose neighbour is at most `side` away.
fn within(chairs: &[Placed], side: f64) -> Vec<f64> {
    let square = |(x, y): (f64, f64)| ((x / side).floor() as i64, (y / side).floor() as i64);
    let mut squares: HashMap<(i64, i64), Vec<(f64, f64)>> = HashMap::new();
    for chair in chairs {
        let known = squares.entry(square(chair.at)).or_default();
        if known.len() < SQUARE_CHAIRS {
            known.push(chair.at);
        }
    }
    let step = chairs.len().div_ceil(SAMPLES);
    let mut distances = Vec::with_capacity(chairs.len() / step + 1);
    for chair in chairs.iter().step_by(step) {
        let (column, row) = square(chair.at);
        let around = |at: i64| at.saturating_sub(1)..=at.saturating_add(1);
        let round = around(column).flat_map(|column| around(row).map(move |row| (column, row)));
        let others = round.filter_map(|square| squares.get(&square)).flatten();
        let distance = |(x, y): &(f64, f64)| {
            let (x, y) = (x - chair.at.0, y - chair.at.1);
            (x * x + y * y).sqrt()
        };
        let near = others
            .map(distance)
            .filter(|distance| *distance > 0.0 && *distance <= side);
        distances.extend(near.min_by(f64::total_cmp));
    }
    distances.sort_by(f64::total_cmp);
    distances
}
