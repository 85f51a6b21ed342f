//! The order of the rows of an imported plan.

use crate::Point;
use crate::chart::{Chart, Row};

/// Lists the rows of each block from the front: by the chair that is nearest to the stage. A hall sorts rows by the
/// middle between their ends, which is behind the chairs of a curved row, and the further the longer the row is. If
/// that gives another order, the chart says that its rows are in order.
pub(super) fn sort_rows(chart: &mut Chart) {
    let focus = chart.focus;
    let to_middle = |row: &Row| {
        let ends = row.at.first().zip(row.at.last());
        ends.map_or(0, |(first, last)| first.middle(*last).distance(focus).round() as i64)
    };
    let to_nearest = |row: &Row| {
        let distances = row.at.iter().map(|at: &Point| at.distance(focus).round() as i64);
        distances.min().unwrap_or_default()
    };
    for block in &mut chart.blocks {
        block.rows.sort_by_cached_key(to_nearest);
        chart.rows_in_order |= !block.rows.iter().is_sorted_by_key(to_middle);
    }
}
