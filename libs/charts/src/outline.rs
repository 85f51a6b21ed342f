//! The outline of a block that the chart does not give.

use crate::Point;
use crate::grid::BlockRow;

/// Distance from the outer chairs, in centimetres.
const MARGIN: i32 = 40;

/// A line round the outer chairs: along the left ends of all rows, and back along the right ends.
pub(crate) fn outline_of(rows: &[BlockRow]) -> Vec<Point> {
    let ends = rows
        .iter()
        .filter_map(|row| Some((row.chairs.first()?.at, row.chairs.last()?.at)));
    let ends: Vec<(Point, Point)> = ends.collect();
    let Some(front) = rows.first() else {
        return Vec::new();
    };
    // The front and back rows may be curved, so all of their chairs are corners.
    let back = rows
        .last()
        .into_iter()
        .flat_map(|row| row.chairs.iter().map(|chair| chair.at));
    let left = ends.iter().map(|(left, _)| *left);
    let right = ends.iter().rev().map(|(_, right)| *right);
    let front = front.chairs.iter().rev().map(|chair| chair.at);
    let corners: Vec<Point> = left.chain(back).chain(right).chain(front).collect();
    let count = corners.len() as i64;
    let sum = |axis: fn(&Point) -> i32| corners.iter().map(|corner| i64::from(axis(corner))).sum::<i64>();
    let centre = Point::new((sum(|p| p.x) / count) as i32, (sum(|p| p.y) / count) as i32);
    let outwards = |corner: Point| {
        let (x, y) = corner.minus(centre);
        let length = (x * x + y * y).sqrt().max(1.0);
        let scale = f64::from(MARGIN) / length;
        Point::rounded(f64::from(corner.x) + x * scale, f64::from(corner.y) + y * scale)
    };
    let mut outline: Vec<Point> = corners.into_iter().map(outwards).collect();
    outline.dedup();
    thin_out(outline)
}

/// Leaves out points of which a drawing does not need all.
fn thin_out(outline: Vec<Point>) -> Vec<Point> {
    const POINTS: usize = 60;
    let step = outline.len().div_ceil(POINTS).max(1);
    outline.into_iter().step_by(step).collect()
}
