//! The way from a door to a chair: along the aisles, and then along the row, in front of it.
//!
//! The floor is divided into squares. Those under chairs and between neighbours are closed, and those close to chairs
//! are the gaps between rows, in which people walk only as far as they must. The cheapest way (A*, Hart, Nilsson and
//! Raphael, 1968) therefore leads through the aisles without any need to draw them. It crosses a row only if there is
//! no way round it.
//!
//! One search finds the ways to all chairs of a row, for little more than the way to one of them.

use std::ops::Range;

use crate::bucket_queue::BucketQueue;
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
const GAP_COST: u16 = 5;
const CLOSED_COST: u16 = 5_000;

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
    /// The ways to a chair, and to the chairs beside it that are reached through the same door. Each consists of its
    /// corners, the door first, and is empty if the hall has no doors. The result is the same for each of these chairs.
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
        if x * focus.1 - y * focus.0 >= 0.0 {
            (-y, x)
        } else {
            (y, -x)
        }
    }

    /// The door of the section's block, or else the nearest one.
    pub fn door_of(&self, section: &Section, from: Point) -> Option<Point> {
        let entrance = self.block_of(section).entrance.as_ref();
        let doors = self.marks.iter().filter(|mark| mark.kind == MarkKind::Door);
        let named = |mark: &&Mark| entrance.is_none_or(|entrance| mark.label.as_ref() == Some(entrance));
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
    /// By how much the length of a step onto each square is multiplied.
    factors: Vec<u16>,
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
        let side = side.max(width.max(height) / SIDE_SQUARES_MAX).max(SQUARE_MIN);
        let (width, height) = (width / side + 1, height / side + 1);
        let mut floor = Self {
            corner,
            side,
            width,
            height,
            factors: vec![1; (width * height) as usize],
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
        let stages = hall.marks.iter().filter(|mark| mark.kind == MarkKind::Stage);
        floor.close(stages.map(|stage| &*stage.outline));
        floor
    }

    fn contains(&self, at: Point) -> bool {
        (0..self.width * self.side).contains(&(at.x - self.corner.x))
            && (0..self.height * self.side).contains(&(at.y - self.corner.y))
    }

    fn square(&self, at: Point) -> Option<Square> {
        let (x, y) = (at.x - self.corner.x, at.y - self.corner.y);
        self.contains(at).then(|| (x / self.side, y / self.side))
    }

    fn middle(&self, (x, y): Square) -> Point {
        let along = |corner: i32, square: i32| corner + square * self.side + self.side / 2;
        Point::new(along(self.corner.x, x), along(self.corner.y, y))
    }

    fn index(&self, (x, y): Square) -> usize {
        (y * self.width + x) as usize
    }

    /// Remembers what stands in a row on this part of the floor.
    fn add_row(&mut self, row: &[Chair]) {
        for (at, chair) in row.iter().enumerate() {
            if !self.contains(chair.at) {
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

    /// Raises the costs round an obstacle. Distances are compared as squared integers, because this loop is a third of
    /// the work.
    fn cover(&mut self, obstacle: Point) {
        let [closed, gap] = [RADIUS, GAP_RADIUS].map(|radius| (radius * radius) as i64);
        let [columns, lines] = self.ranges_near(obstacle, GAP_RADIUS);
        for line in lines.filter(|_| !columns.is_empty()) {
            let first = (columns.start, line);
            let (middle, at) = (self.middle(first), self.index(first));
            let (mut x, y) = (i64::from(middle.x - obstacle.x), i64::from(middle.y - obstacle.y));
            for known in &mut self.factors[at..at + columns.len()] {
                let distance = x * x + y * y;
                if distance < gap {
                    let factor = if distance < closed { CLOSED_COST } else { GAP_COST };
                    *known = (*known).max(factor);
                }
                x += i64::from(self.side);
            }
        }
    }

    /// The squares from which a chair is reached: the open ones before it, or else those on any side. Its own is the
    /// last resort.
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
            self.factors[self.index(*square)] < CLOSED_COST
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
        let [columns, lines] = self.ranges_near(point, distance);
        columns.flat_map(move |x| lines.clone().map(move |y| (x, y)))
    }

    /// The columns and lines of the squares that can be within a distance of a point.
    fn ranges_near(&self, point: Point, distance: f64) -> [Range<i32>; 2] {
        let reach = distance as i32 / self.side + 1;
        let range = |offset: i32, squares: i32| {
            let middle = offset.div_euclid(self.side);
            (middle - reach).max(0)..(middle + reach + 1).min(squares)
        };
        [
            range(point.x - self.corner.x, self.width),
            range(point.y - self.corner.y, self.height),
        ]
    }

    /// Closes the squares whose middles lie inside a polygon: in each line of squares those between its first and its
    /// second crossing with the polygon, its third and its fourth, and so on.
    fn close<'a>(&mut self, outlines: impl Iterator<Item = &'a [Point]>) {
        let mut spans = Vec::new();
        for outline in outlines {
            let ends = outline.iter().cycle().skip(1);
            let sides = outline.iter().zip(ends);
            let mut crossings: Vec<usize> = sides.flat_map(|(from, to)| self.crossings(*from, *to)).collect();
            crossings.sort_unstable();
            let (pairs, _) = crossings.as_chunks();
            spans.extend(pairs.iter().map(|&[from, to]| (from, to)));
        }
        // Each square is written once, however many polygons contain it.
        spans.sort_unstable();
        let mut closed = 0;
        for (start, end) in spans {
            self.factors[start.max(closed)..end.max(closed)].fill(CLOSED_COST);
            closed = closed.max(end);
        }
    }

    /// Where a side of a polygon crosses the lines of squares: the index of the first square behind it, which is on the
    /// next line if there is none.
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
                let [x, y] = before[self.index(square)].map(i32::from);
                square = (square.0 + x, square.1 + y);
            }
            way.push(door);
            way.reverse();
            way
        };
        chairs.iter().zip(ends).map(way).collect()
    }

    /// Returns the step from each square to its predecessor, and the cheapest entry of each chair. `entries` are
    /// sorted, and have the numbers of their chairs.
    fn search(&self, start: Square, entries: &[(Square, usize)], chairs: usize) -> (Vec<[i8; 2]>, Vec<Option<Square>>) {
        let bounds = |axis: fn(&(Square, usize)) -> i32| {
            let values = || entries.iter().map(axis);
            (values().min().unwrap_or(0), values().max().unwrap_or(0))
        };
        let (columns, lines) = (bounds(|it| it.0.0), bounds(|it| it.0.1));
        // What the way costs at least from a square to the rectangle round the entries.
        let rest = |square: Square| {
            let outside = |at: i32, (low, high): (i32, i32)| (low - at).max(at - high).max(0) as u32;
            let (x, y) = (outside(square.0, columns), outside(square.1, lines));
            x.max(y) * STEP + x.min(y) * (DIAGONAL - STEP)
        };
        let mut costs = vec![u32::MAX; self.factors.len()];
        let mut before = vec![[0; 2]; self.factors.len()];
        let (mut ends, mut missing) = (vec![None; chairs], chairs);
        let mut open = BucketQueue::new();
        open.push(rest(start), start);
        costs[self.index(start)] = 0;
        while missing > 0
            && let Some((estimate, square)) = open.pop()
        {
            let (cost, remaining) = (costs[self.index(square)], rest(square));
            // A cheaper way to the square has been found since.
            if estimate != cost + remaining {
                continue;
            }
            if remaining == 0 {
                let first = entries.partition_point(|(entry, _)| *entry < square);
                for (_, chair) in entries[first..].iter().take_while(|it| it.0 == square) {
                    missing -= usize::from(ends[*chair].is_none());
                    ends[*chair].get_or_insert(square);
                }
            }
            let at = self.index(square);
            let is_inner = (1..self.width - 1).contains(&square.0) && (1..self.height - 1).contains(&square.1);
            for (x, y, length) in STEPS {
                let next = (square.0 + x, square.1 + y);
                if !is_inner && (!(0..self.width).contains(&next.0) || !(0..self.height).contains(&next.1)) {
                    continue;
                }
                let at = at.wrapping_add_signed((y * self.width + x) as isize);
                // Most neighbours have been reached more cheaply, whatever their own cost is.
                if costs[at] <= cost + length {
                    continue;
                }
                let total = cost + u32::from(self.factors[at]) * length;
                if total < costs[at] {
                    (costs[at], before[at]) = (total, [-x as i8, -y as i8]);
                    open.push(total + rest(next), next);
                }
            }
        }
        (before, ends)
    }

    /// Leaves out corners at which the way hardly turns (Douglas and Peucker, 1973), unless the way would touch a
    /// chair.
    fn simplified(&self, way: &[Point]) -> Vec<Point> {
        const TOLERANCE: f64 = 30.0;
        let mut corners: Vec<Point> = way.first().copied().into_iter().collect();
        let mut parts = vec![(0, way.len().saturating_sub(1))];
        while let Some((start, end)) = parts.pop() {
            let distances = (start + 1..end).map(|at| (at, distance_to_line(way[at], way[start], way[end])));
            match distances.max_by(|a, b| a.1.total_cmp(&b.1)) {
                Some((at, distance)) if distance > TOLERANCE || self.touches(way[start], way[end], way) => {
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
    if length > 0.0 {
        (x * py - y * px).abs() / length
    } else {
        (px * px + py * py).sqrt()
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
