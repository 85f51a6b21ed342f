//! Rings of seats round a pitch: straight stands on four sides, joined by curved ones.

use crate::Point;
use crate::chart::{Arc, Block, Categories, Line, Mark, MarkKind, Row};

/// Distances of chairs and rows in a bowl, in centimetres.
const CHAIR: f64 = 50.0;
const ROW: f64 = 80.0;
/// Between two blocks.
const AISLE: f64 = 120.0;

/// A ring of seats.
pub(super) struct Ring<'a> {
    /// Of the straight stands' lines: half the length and half the width of the rectangle in the middle.
    pub half: (f64, f64),
    pub centre: Point,
    /// Distance of the first row from the rectangle.
    pub from: f64,
    pub rows: u32,
    /// Width of a block in its front row.
    pub block: f64,
    /// Number of the first block; the others follow clockwise from the upper left corner of the rectangle.
    pub first: u32,
    pub floor: &'a str,
    /// The category of a stand: `side` counts from 0 at the top, clockwise; corners belong to the side before them.
    pub category: &'a dyn Fn(Side) -> &'a str,
    /// Sides without seats, for example behind a stage.
    pub open: &'a [Side],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Side {
    Top,
    TopRight,
    Right,
    BottomRight,
    Bottom,
    BottomLeft,
    Left,
    TopLeft,
}

const SIDES: [Side; 8] = [
    Side::Top,
    Side::TopRight,
    Side::Right,
    Side::BottomRight,
    Side::Bottom,
    Side::BottomLeft,
    Side::Left,
    Side::TopLeft,
];

impl Ring<'_> {
    /// The blocks with seats, and a door behind each of them.
    pub(super) fn build(&self) -> (Vec<Block>, Vec<Mark>) {
        let (mut blocks, mut doors) = (Vec::new(), Vec::new());
        let mut number = self.first;
        for (at, side) in SIDES.into_iter().enumerate() {
            if self.open.contains(&side) {
                continue;
            }
            let quarter = (at / 2) as f64 * 90.0;
            let parts = match at % 2 {
                0 => self.straight(quarter),
                _ => self.corner(quarter),
            };
            for (rows, door) in parts {
                let label = format!("Gate {number}");
                blocks.push(Block {
                    name: number.to_string(),
                    floor: Some(self.floor.to_owned()),
                    entrance: Some(label.clone()),
                    rows: self.labelled(rows, (self.category)(side)),
                    ..Block::default()
                });
                doors.push(Mark {
                    kind: MarkKind::Door,
                    label: Some(label),
                    outline: Vec::new(),
                    at: Some(door),
                });
                number += 1;
            }
        }
        (blocks, doors)
    }

    fn labelled(&self, rows: Vec<Row>, category: &str) -> Vec<Row> {
        let label = |(number, row): (usize, Row)| Row {
            label: (number + 1).to_string(),
            category: Categories::One(category.to_owned()),
            ..row
        };
        rows.into_iter().enumerate().map(label).collect()
    }

    fn depth(&self, row: u32) -> f64 {
        self.from + f64::from(row) * ROW
    }

    /// A point given by its distance along a side and outwards from it.
    fn place(&self, quarter: f64, along: f64, outwards: f64) -> Point {
        let (sin, cos) = (libm::sin(quarter.to_radians()), libm::cos(quarter.to_radians()));
        // The top side is turned to the others.
        let (x, y) = (along, -outwards);
        Point::rounded(
            f64::from(self.centre.x) + x * cos - y * sin,
            f64::from(self.centre.y) + x * sin + y * cos,
        )
    }

    /// Half the length of a side, and its distance from the centre.
    fn side(&self, quarter: f64) -> (f64, f64) {
        match quarter as i32 % 180 {
            0 => self.half,
            _ => (self.half.1, self.half.0),
        }
    }

    /// The blocks of a straight stand with their doors.
    fn straight(&self, quarter: f64) -> Vec<(Vec<Row>, Point)> {
        let (half, distance) = self.side(quarter);
        let count = libm::round(2.0 * half / self.block).max(1.0);
        let width = 2.0 * half / count;
        let chairs = ((width - AISLE) / CHAIR) as u32 + 1;
        let block = |number: u32| {
            let middle = (f64::from(number) + 0.5) * width - half;
            let end = f64::from(chairs - 1) * CHAIR / 2.0;
            let row = |row: u32| {
                let depth = distance + self.depth(row);
                Row {
                    line: Some(Line {
                        from: self.place(quarter, middle - end, depth),
                        to: self.place(quarter, middle + end, depth),
                    }),
                    count: Some(chairs),
                    ..Row::default()
                }
            };
            let door = self.place(quarter, middle, distance + self.depth(self.rows) + ROW);
            ((0..self.rows).map(row).collect(), door)
        };
        (0..count as u32).map(block).collect()
    }

    /// The blocks of the curved stand after a straight one.
    fn corner(&self, quarter: f64) -> Vec<(Vec<Row>, Point)> {
        let (half, distance) = self.side(quarter);
        let centre = self.place(quarter, half, distance);
        let middle_radius = self.depth(self.rows / 2);
        let count = libm::round(middle_radius * std::f64::consts::FRAC_PI_2 / self.block).max(1.0);
        let angle = 90.0 / count;
        let block = |number: u32| {
            let start = quarter - 90.0 + f64::from(number) * angle;
            let row = |row: u32| {
                let radius = self.depth(row);
                let margin = (AISLE / 2.0 / radius).to_degrees();
                let length = radius * (angle - 2.0 * margin).to_radians();
                Row {
                    arc: Some(Arc {
                        center: centre,
                        radius,
                        from: start + margin,
                        to: start + angle - margin,
                    }),
                    count: Some((length / CHAIR) as u32 + 1),
                    ..Row::default()
                }
            };
            let radius = self.depth(self.rows) + ROW;
            let towards = (start + angle / 2.0).to_radians();
            let door = Point::rounded(
                f64::from(centre.x) + radius * libm::cos(towards),
                f64::from(centre.y) + radius * libm::sin(towards),
            );
            ((0..self.rows).map(row).collect(), door)
        };
        (0..count as u32).map(block).collect()
    }
}
