//! Points on the floor.

use serde::{Deserialize, Serialize};

/// A point in centimetres, from the hall's left and from the top of the drawing. In JSON `[x, y]`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "[i32; 2]", into = "[i32; 2]")]
pub struct Point {
    pub x: i32,
    pub y: i32,
}

impl From<[i32; 2]> for Point {
    fn from([x, y]: [i32; 2]) -> Self {
        Self { x, y }
    }
}

impl From<Point> for [i32; 2] {
    fn from(point: Point) -> Self {
        [point.x, point.y]
    }
}

impl Point {
    pub fn new(x: i32, y: i32) -> Self {
        Self { x, y }
    }

    /// The nearest point with whole centimetres.
    pub(crate) fn rounded(x: f64, y: f64) -> Self {
        Self::new(libm::round(x) as i32, libm::round(y) as i32)
    }

    pub(crate) fn distance(self, other: Self) -> f64 {
        let (x, y) = self.minus(other);
        (x * x + y * y).sqrt()
    }

    /// The vector from `other` to this point.
    pub(crate) fn minus(self, other: Self) -> (f64, f64) {
        let difference = |a: i32, b: i32| f64::from(a) - f64::from(b);
        (difference(self.x, other.x), difference(self.y, other.y))
    }

    pub(crate) fn middle(self, other: Self) -> Self {
        let middle = |a: i32, b: i32| ((i64::from(a) + i64::from(b)) / 2) as i32;
        Self::new(middle(self.x, other.x), middle(self.y, other.y))
    }
}
