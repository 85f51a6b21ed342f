//! The way from a door to a chair: along the aisles, and then along the row, in front of it.
//!
//! The floor is divided into squares. Those under chairs and between neighbours are closed, and those close to chairs are the
//! gaps between rows, in which people walk only as far as they must. The cheapest way (A*, Hart, Nilsson and Raphael, 1968)
//! therefore leads through the aisles without any need to draw them. It crosses a row only if there is no way round it.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use crate::chart::{Mark, MarkKind};
use crate::{Chair, Hall, Places, Point, Section};

/// Squares of the floor that are considered, so that a way through a stadium takes milliseconds as well.
const SQUARES_MAX: i64 = 400_000;
/// Side of a square in centimetres. The gap between two rows has to be wider.
const SQUARE_MIN: i32 = 15;
/// Squares along one side of that part of the floor.
const SIDE_SQUARES_MAX: i32 = 2_000;
/// Room for people's feet round the examined part of the floor, in centimetres.
const MARGIN: i32 = 300;
/// A chair closes the floor up to this distance, in centimetres.
const RADIUS: f64 = 28.0;
/// Neighbours that are further apart also close the floor between them.
const NEIGHBOURS: f64 = 52.0;
/// Floor at this distance from a chair is a gap between rows.
const GAP_RADIUS: f64 = 58.0;
/// A straight part of the way keeps this distance from chairs.
const CLEARANCE: f64 = 22.0;

/// Cost of a step of one square, and of a diagonal one, in tenths.
const STEP: u32 = 10;
const DIAGONAL: u32 = 14;
/// How much more a step between rows costs, and one over a chair or a stage.
const GAP_COST: u32 = 5;
const CLOSED_COST: u32 = 5_000;

impl Hall {
    /// The corners of the way to a chair, the door first. Empty if the hall has no doors.
    pub fn way(&self, section: &Section, chair: &Chair) -> Vec<Point> {
        let Some(door) = self.door_of(section, chair.at) else {
            return Vec::new();
        };
        let mut floor = Floor::between(self, section, door, chair.at);
        floor.open_before(chair.at, self.front_of(section, chair));
        floor.simplified(&floor.way(door, chair.at))
    }

    /// The direction in which people look who sit on a chair: across their row, towards the focus.
    fn front_of(&self, section: &Section, chair: &Chair) -> (f64, f64) {
        let focus = self.focus.minus(chair.at);
        let Places::Seated { rows, .. } = &section.places else {
            return focus;
        };
        let mut neighbours = rows.iter().flat_map(|row| row.chairs.windows(2));
        let pair = neighbours.find(|pair| pair.contains(chair));
        let Some([left, right]) = pair else {
            return focus;
        };
        let (x, y) = right.at.minus(left.at);
        match x * focus.1 - y * focus.0 >= 0.0 {
            true => (-y, x),
            false => (y, -x),
        }
    }

    /// The door of the section's block, or else the nearest one.
    pub fn door_of(&self, section: &Section, from: Point) -> Option<Point> {
        let entrance = self.block_of(section).entrance.as_ref();
        let doors = self.marks.iter().filter(|mark| mark.kind == MarkKind::Door);
        let named =
            |mark: &&Mark| entrance.is_none_or(|entrance| mark.label.as_ref() == Some(entrance));
        let positions = doors.filter(named).filter_map(|mark| mark.at);
        positions.min_by(|a, b| a.distance(from).total_cmp(&b.distance(from)))
    }
}

/// A part of the floor, as squares with the cost of a step on them.
struct Floor {
    corner: Point,
    /// Side of a square in centimetres.
    side: i32,
    width: i32,
    height: i32,
    costs: Vec<u32>,
    /// Chairs, and points between neighbours.
    obstacles: Vec<Point>,
}

impl Floor {
    /// The floor round a door, a chair and the chair's section.
    fn between(hall: &Hall, section: &Section, door: Point, chair: Point) -> Self {
        let outline = hall.block_of(section).outline.iter().copied();
        let points = || outline.clone().chain([door, chair]);
        let low = |axis: fn(Point) -> i32| points().map(axis).min().unwrap_or(0) - MARGIN;
        let high = |axis: fn(Point) -> i32| points().map(axis).max().unwrap_or(0) + MARGIN;
        let corner = Point::new(low(|p| p.x), low(|p| p.y));
        let (width, height) = (high(|p| p.x) - corner.x, high(|p| p.y) - corner.y);
        let area = i64::from(width) * i64::from(height);
        let side = ((area / SQUARES_MAX) as f64).sqrt() as i32 + 1;
        let side = side
            .max(width.max(height) / SIDE_SQUARES_MAX)
            .max(SQUARE_MIN);
        let (width, height) = (width / side + 1, height / side + 1);
        let mut floor = Self {
            corner,
            side,
            width,
            height,
            costs: vec![STEP; (width * height) as usize],
            obstacles: Vec::new(),
        };
        let level = &hall.block_of(section).floor;
        let same_level = hall
            .sections
            .iter()
            .filter(|other| hall.block_of(other).floor == *level);
        for section in same_level {
            if let Places::Seated { rows, .. } = &section.places {
                rows.iter().for_each(|row| floor.add_row(&row.chairs));
            }
        }
        for at in 0..floor.obstacles.len() {
            floor.cover(floor.obstacles[at]);
        }
        let stages = hall
            .marks
            .iter()
            .filter(|mark| mark.kind == MarkKind::Stage);
        floor.close(stages.map(|stage| &*stage.outline));
        floor
    }

    fn square(&self, at: Point) -> Option<(i32, i32)> {
        let x = (at.x - self.corner.x).div_euclid(self.side);
        let y = (at.y - self.corner.y).div_euclid(self.side);
        ((0..self.width).contains(&x) && (0..self.height).contains(&y)).then_some((x, y))
    }

    fn middle(&self, (x, y): (i32, i32)) -> Point {
        let along = |corner: i32, square: i32| corner + square * self.side + self.side / 2;
        Point::new(along(self.corner.x, x), along(self.corner.y, y))
    }

    fn index(&self, (x, y): (i32, i32)) -> usize {
        (y * self.width + x) as usize
    }

    fn raise(&mut self, square: (i32, i32), cost: u32) {
        let at = self.index(square);
        self.costs[at] = self.costs[at].max(STEP * cost);
    }

    /// Remembers what stands in a row on this part of the floor.
    fn add_row(&mut self, row: &[Chair]) {
        for (at, chair) in row.iter().enumerate() {
            if self.square(chair.at).is_none() {
                continue;
            }
            self.obstacles.push(chair.at);
            let next = row.get(at + 1);
            if let Some(next) = next.filter(|next| next.column == chair.column + 1) {
                let (x, y) = next.at.minus(chair.at);
                let parts = (next.at.distance(chair.at) / NEIGHBOURS).ceil();
                let between = (1..parts as u32).map(|part| {
                    let part = f64::from(part) / parts;
                    let [from_x, from_y] = [chair.at.x, chair.at.y].map(f64::from);
                    Point::rounded(from_x + x * part, from_y + y * part)
                });
                self.obstacles.extend(between);
            }
        }
    }

    fn cover(&mut self, obstacle: Point) {
        for square in self.squares_near(obstacle, GAP_RADIUS) {
            match self.middle(square).distance(obstacle) {
                near if near < RADIUS => self.raise(square, CLOSED_COST),
                near if near < GAP_RADIUS => self.raise(square, GAP_COST),
                _ => {}
            }
        }
    }

    /// Lets people reach a chair from its front.
    fn open_before(&mut self, chair: Point, front: (f64, f64)) {
        let length = (front.0 * front.0 + front.1 * front.1).sqrt().max(1.0);
        for square in self.squares_near(chair, RADIUS) {
            let (x, y) = self.middle(square).minus(chair);
            let before = (x * front.0 + y * front.1) / length;
            let aside = (x * front.1 - y * front.0).abs() / length;
            let is_before = (0.0..=RADIUS).contains(&before) && aside <= f64::from(self.side);
            if is_before || self.square(chair) == Some(square) {
                let at = self.index(square);
                self.costs[at] = STEP * GAP_COST;
            }
        }
    }

    fn squares_near(
        &self,
        point: Point,
        distance: f64,
    ) -> impl Iterator<Item = (i32, i32)> + use<> {
        let reach = distance as i32 / self.side + 1;
        let x = (point.x - self.corner.x).div_euclid(self.side);
        let y = (point.y - self.corner.y).div_euclid(self.side);
        let columns = (x - reach).max(0)..=(x + reach).min(self.width - 1);
        let rows = (y - reach).max(0)..=(y + reach).min(self.height - 1);
        columns.flat_map(move |x| rows.clone().map(move |y| (x, y)))
    }

    /// Closes the squares whose middles lie inside a polygon: in each line of squares those between its first and its second
    /// crossing with the polygon, its third and its fourth, and so on.
    fn close<'a>(&mut self, outlines: impl Iterator<Item = &'a [Point]>) {
        // How many more polygons contain a square than the one before it.
        let mut changes = vec![0i32; self.costs.len() + 1];
        for outline in outlines {
            let ends = outline.iter().cycle().skip(1);
            let sides = outline.iter().zip(ends);
            let mut crossings: Vec<usize> = sides
                .flat_map(|(from, to)| self.crossings(*from, *to))
                .collect();
            crossings.sort_unstable();
            for pair in crossings.chunks_exact(2) {
                changes[pair[0]] += 1;
                changes[pair[1]] -= 1;
            }
        }
        let mut polygons = 0;
        for (cost, change) in self.costs.iter_mut().zip(changes) {
            polygons += change;
            if polygons > 0 {
                *cost = (*cost).max(STEP * CLOSED_COST);
            }
        }
    }

    /// Where a side of a polygon crosses the lines of squares: the index of the first square behind it, which is on the next
    /// line if there is none.
    fn crossings(&self, from: Point, to: Point) -> impl Iterator<Item = usize> {
        let (first, side) = (self.middle((0, 0)), self.side);
        let line = move |y: i32| (y - first.y + side - 1).div_euclid(side);
        let lines = line(from.y.min(to.y)).max(0)..line(from.y.max(to.y)).min(self.height);
        let (dx, dy) = to.minus(from);
        let width = self.width;
        lines.map(move |line| {
            let y = f64::from(first.y + line * side) - f64::from(from.y);
            let x = f64::from(from.x) + y * dx / dy - f64::from(first.x);
            let column = (x / f64::from(side)).ceil() as i32;
            (line * width + column.clamp(0, width)) as usize
        })
    }

    /// The middles of the squares on the cheapest way, with the exact ends.
    fn way(&self, from: Point, to: Point) -> Vec<Point> {
        let (Some(start), Some(end)) = (self.square(from), self.square(to)) else {
            return vec![from, to];
        };
        let mut costs = vec![u32::MAX; self.costs.len()];
        let mut before = vec![start; self.costs.len()];
        // What the way costs at least from a square to the end.
        let rest = |square: (i32, i32)| {
            let (x, y) = (square.0.abs_diff(end.0), square.1.abs_diff(end.1));
            x.max(y) * STEP + x.min(y) * (DIAGONAL - STEP)
        };
        let mut open = BinaryHeap::from([(Reverse(rest(start)), Reverse(0), start)]);
        costs[self.index(start)] = 0;
        while let Some((_, Reverse(cost), square)) = open.pop() {
            if square == end {
                break;
            }
            if cost > costs[self.index(square)] {
                continue;
            }
            for (x, y) in (-1..=1).flat_map(|x| (-1..=1).map(move |y| (x, y))) {
                let next = (square.0 + x, square.1 + y);
                let inside =
                    (0..self.width).contains(&next.0) && (0..self.height).contains(&next.1);
                if (x, y) == (0, 0) || !inside {
                    continue;
                }
                let at = self.index(next);
                let length = if x != 0 && y != 0 { DIAGONAL } else { STEP };
                let total = cost + self.costs[at] * length / STEP;
                if total < costs[at] {
                    costs[at] = total;
                    before[at] = square;
                    open.push((Reverse(total + rest(next)), Reverse(total), next));
                }
            }
        }
        let mut way = vec![to];
        let mut square = end;
        while square != start {
            square = before[self.index(square)];
            way.push(self.middle(square));
        }
        way.pop();
        way.push(from);
        way.reverse();
        way
    }

    /// Leaves out corners at which the way hardly turns (Douglas and Peucker, 1973), unless the way would touch a chair.
    fn simplified(&self, way: &[Point]) -> Vec<Point> {
        const TOLERANCE: f64 = 30.0;
        let mut corners: Vec<Point> = way.first().copied().into_iter().collect();
        let mut parts = vec![(0, way.len().saturating_sub(1))];
        while let Some((start, end)) = parts.pop() {
            let distances =
                (start + 1..end).map(|at| (at, distance_to_line(way[at], way[start], way[end])));
            match distances.max_by(|a, b| a.1.total_cmp(&b.1)) {
                Some((at, distance))
                    if distance > TOLERANCE || self.touches(way[start], way[end], way) =>
                {
                    parts.extend([(at, end), (start, at)]);
                }
                _ if start == end => {}
                _ => corners.push(way[end]),
            }
        }
        corners
    }

    /// Whether a straight part of a way is too close to a chair, other than the one at the way's end.
    fn touches(&self, from: Point, to: Point, way: &[Point]) -> bool {
        let others = self.obstacles.iter().filter(|at| way.last() != Some(at));
        let mut distances = others.map(|at| distance_to_part(*at, from, to));
        distances.any(|distance| distance < CLEARANCE)
    }
}

/// Distance of a point from the line through two others.
fn distance_to_line(point: Point, from: Point, to: Point) -> f64 {
    let (x, y) = to.minus(from);
    let (px, py) = point.minus(from);
    let length = (x * x + y * y).sqrt();
    match length > 0.0 {
        true => (x * py - y * px).abs() / length,
        false => (px * px + py * py).sqrt(),
    }
}

/// Distance of a point from a line that ends at two others.
fn distance_to_part(point: Point, from: Point, to: Point) -> f64 {
    let (x, y) = to.minus(from);
    let (px, py) = point.minus(from);
    let along = (x * px + y * py) / (x * x + y * y).max(1.0);
    let along = along.clamp(0.0, 1.0);
    let (dx, dy) = (px - along * x, py - along * y);
    (dx * dx + dy * dy).sqrt()
}
