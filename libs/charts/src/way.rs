//! The way from a door to a chair: along the aisles, and then along the row, in front of it.
//!
//! The floor is divided into squares. Those under chairs and between neighbours are closed, and those close to chairs are the
//! gaps between rows, in which people walk only as far as they must. The cheapest way (A*, Hart, Nilsson and Raphael, 1968)
//! therefore leads through the aisles without any need to draw them. It crosses a row only if there is no way round it.
//!
//! One search finds the ways to all chairs of a row, for little more than the way to one of them.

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
/// Chairs that one search is for. A longer row is divided.
const CHAIRS_MAX: usize = 64;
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

/// The steps from a square, with their lengths.
const STEPS: [(i32, i32, u32); 8] = [
    (-1, -1, DIAGONAL),
    (-1, 0, STEP),
    (-1, 1, DIAGONAL),
    (0, -1, STEP),
    (0, 1, STEP),
    (1, -1, DIAGONAL),
    (1, 0, STEP),
    (1, 1, DIAGONAL),
];

/// Column and line of a square.
type Square = (i32, i32);

impl Hall {
    /// The ways to a chair, and to the chairs beside it that are reached through the same door. Each consists of its corners, the
    /// door first, and is empty if the hall has no doors. The result is the same for each of these chairs.
    pub fn ways<'a>(&self, section: &'a Section, chair: &Chair) -> Vec<(&'a Chair, Vec<Point>)> {
        let Places::Seated { rows, .. } = &section.places else {
            return Vec::new();
        };
        let Some(row) = rows.iter().find(|row| row.chairs.contains(chair)) else {
            return Vec::new();
        };
        let door = self.door_of(section, chair.at);
        let mut parts = row.chairs.chunks(CHAIRS_MAX);
        let part = parts.find(|part| part.contains(chair)).unwrap_or_default();
        let has_door = |other: &&Chair| self.door_of(section, other.at) == door;
        let chairs: Vec<&Chair> = part.iter().filter(has_door).collect();
        let Some(door) = door else {
            return chairs.into_iter().map(|it| (it, Vec::new())).collect();
        };
        let floor = Floor::between(self, section, door, &chairs);
        let end = |chair: &&Chair| (chair.at, self.front_of(&row.chairs, chair));
        let ways = floor.ways(door, &chairs.iter().map(end).collect::<Vec<_>>());
        let ways = ways.iter().map(|way| floor.simplified(way));
        chairs.into_iter().zip(ways).collect()
    }

    /// The direction in which people look who sit on a chair: across their row, towards the focus.
    fn front_of(&self, row: &[Chair], chair: &Chair) -> (f64, f64) {
        let focus = self.focus.minus(chair.at);
        let before = row.partition_point(|other| other.column < chair.column);
        let [left, right, ..] = &row[before.saturating_sub(1)..] else {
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
    /// Chairs, and points between neighbours, from left to right.
    obstacles: Vec<Point>,
}

impl Floor {
    /// The floor round a door, chairs and their section.
    fn between(hall: &Hall, section: &Section, door: Point, chairs: &[&Chair]) -> Self {
        let outline = hall.block_of(section).outline.iter().copied();
        let chairs = chairs.iter().map(|chair| chair.at);
        let points = || outline.clone().chain(chairs.clone()).chain([door]);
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
        floor.obstacles.sort_unstable();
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

    fn square(&self, at: Point) -> Option<Square> {
        let x = (at.x - self.corner.x).div_euclid(self.side);
        let y = (at.y - self.corner.y).div_euclid(self.side);
        ((0..self.width).contains(&x) && (0..self.height).contains(&y)).then_some((x, y))
    }

    fn middle(&self, (x, y): Square) -> Point {
        let along = |corner: i32, square: i32| corner + square * self.side + self.side / 2;
        Point::new(along(self.corner.x, x), along(self.corner.y, y))
    }

    fn index(&self, (x, y): Square) -> usize {
        (y * self.width + x) as usize
    }

    fn raise(&mut self, square: Square, cost: u32) {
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

    /// The squares from which a chair is reached: the open ones before it, or else those on any side. Its own is the last resort.
    fn entries(&self, chair: Point, front: (f64, f64)) -> Vec<Square> {
        let length = (front.0 * front.0 + front.1 * front.1).sqrt().max(1.0);
        let reach = RADIUS + 1.5 * f64::from(self.side);
        let is_before = |square: &Square| {
            let (x, y) = self.middle(*square).minus(chair);
            let aside = (x * front.1 - y * front.0).abs() / length;
            x * front.0 + y * front.1 >= 0.0 && aside <= f64::from(self.side)
        };
        let is_open = |square: &Square| {
            let from = self.middle(*square);
            self.costs[self.index(*square)] < STEP * CLOSED_COST
                && from.distance(chair) <= reach
                && !self.touches(from, chair, &[chair])
        };
        let near = || self.squares_near(chair, reach);
        let mut entries: Vec<Square> = near().filter(is_before).filter(is_open).collect();
        if entries.is_empty() {
            entries.extend(near().filter(is_open));
        }
        entries.extend(self.square(chair));
        entries
    }

    fn squares_near(&self, point: Point, distance: f64) -> impl Iterator<Item = Square> + use<> {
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

    /// The middles of the squares on the cheapest ways to chairs, with the exact ends. Each chair comes with its front.
    fn ways(&self, door: Point, chairs: &[(Point, (f64, f64))]) -> Vec<Vec<Point>> {
        let start = self.square(door).expect("the floor surrounds the door");
        let mut entries = Vec::new();
        for (number, (chair, front)) in chairs.iter().enumerate() {
            let squares = self.entries(*chair, *front).into_iter();
            entries.extend(squares.map(|square| (square, number)));
        }
        entries.sort_unstable();
        let (before, ends) = self.search(start, &entries, chairs.len());
        let way = |((chair, _), end): (&(Point, _), Option<Square>)| {
            let (mut way, mut square) = (vec![*chair], end.unwrap_or(start));
            while square != start {
                way.push(self.middle(square));
                square = before[self.index(square)];
            }
            way.push(door);
            way.reverse();
            way
        };
        chairs.iter().zip(ends).map(way).collect()
    }

    /// Returns the predecessor of each square, and the cheapest entry of each chair. `entries` are sorted, and have the numbers of
    /// their chairs.
    fn search(
        &self,
        start: Square,
        entries: &[(Square, usize)],
        chairs: usize,
    ) -> (Vec<Square>, Vec<Option<Square>>) {
        let bounds = |axis: fn(&(Square, usize)) -> i32| {
            let values = || entries.iter().map(axis);
            (values().min().unwrap_or(0), values().max().unwrap_or(0))
        };
        let (columns, lines) = (bounds(|it| it.0.0), bounds(|it| it.0.1));
        // What the way costs at least from a square to the rectangle round the entries.
        let rest = |square: Square| {
            let outside =
                |at: i32, (low, high): (i32, i32)| (low - at).max(at - high).max(0) as u32;
            let (x, y) = (outside(square.0, columns), outside(square.1, lines));
            x.max(y) * STEP + x.min(y) * (DIAGONAL - STEP)
        };
        // The estimate and the index in one number, which is compared faster than a pair.
        let queued = |cost: u32, square: Square| {
            Reverse(u64::from(cost + rest(square)) << 32 | self.index(square) as u64)
        };
        let mut costs = vec![u32::MAX; self.costs.len()];
        let mut before = vec![start; self.costs.len()];
        let (mut ends, mut missing) = (vec![None; chairs], chairs);
        let mut open = BinaryHeap::from([queued(0, start)]);
        costs[self.index(start)] = 0;
        while missing > 0
            && let Some(next) = open.pop()
        {
            let at = next.0 as u32 as i32;
            let (square, cost) = ((at % self.width, at / self.width), costs[at as usize]);
            if next != queued(cost, square) {
                continue;
            }
            if rest(square) == 0 {
                let first = entries.partition_point(|(entry, _)| *entry < square);
                for (_, chair) in entries[first..].iter().take_while(|it| it.0 == square) {
                    missing -= usize::from(ends[*chair].is_none());
                    ends[*chair].get_or_insert(square);
                }
            }
            for (x, y, length) in STEPS {
                let next = (square.0 + x, square.1 + y);
                if !(0..self.width).contains(&next.0) || !(0..self.height).contains(&next.1) {
                    continue;
                }
                let at = self.index(next);
                let total = cost + self.costs[at] * length / STEP;
                if total < costs[at] {
                    (costs[at], before[at]) = (total, square);
                    open.push(queued(total, next));
                }
            }
        }
        (before, ends)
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
        let near = |a: i32, b: i32| a.min(b) - CLEARANCE as i32..=a.max(b) + CLEARANCE as i32;
        let (x, y) = (near(from.x, to.x), near(from.y, to.y));
        let first = self.obstacles.partition_point(|at| at.x < *x.start());
        let others = self.obstacles[first..]
            .iter()
            .take_while(|at| at.x <= *x.end())
            .filter(|at| y.contains(&at.y) && way.last() != Some(at));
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
