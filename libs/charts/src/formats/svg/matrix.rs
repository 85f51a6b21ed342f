//! Transformations of coordinates.

use svgtypes::{TransformListParser, TransformListToken};

/// A transformation of coordinates: `x' = a x + c y + e`, `y' = b x + d y + f`.
#[derive(Clone, Copy)]
pub(super) struct Matrix(pub [f64; 6]);

impl Matrix {
    pub(super) const NONE: Self = Self([1.0, 0.0, 0.0, 1.0, 0.0, 0.0]);

    pub(super) fn apply(self, (x, y): (f64, f64)) -> (f64, f64) {
        let [a, b, c, d, e, f] = self.0;
        (a * x + c * y + e, b * x + d * y + f)
    }

    /// First `inner`, then this one.
    pub(super) fn after(self, inner: Self) -> Self {
        let [a, b, c, d, ..] = self.0;
        let [ia, ib, ic, id, ie, if_] = inner.0;
        let (e, f) = self.apply((ie, if_));
        Self([a * ia + c * ib, b * ia + d * ib, a * ic + c * id, b * ic + d * id, e, f])
    }

    /// The value of a `transform` attribute, in any of the ways that SVG allows.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let mut matrix = Self::NONE;
        for part in TransformListParser::from(text) {
            let next = match part.ok()? {
                TransformListToken::Matrix { a, b, c, d, e, f } => Self([a, b, c, d, e, f]),
                TransformListToken::Translate { tx, ty } => Self([1.0, 0.0, 0.0, 1.0, tx, ty]),
                TransformListToken::Scale { sx, sy } => Self([sx, 0.0, 0.0, sy, 0.0, 0.0]),
                TransformListToken::Rotate { angle } => {
                    let (sin, cos) = (libm::sin(angle.to_radians()), libm::cos(angle.to_radians()));
                    Self([cos, sin, -sin, cos, 0.0, 0.0])
                }
                TransformListToken::SkewX { angle } => Self([1.0, 0.0, libm::tan(angle.to_radians()), 1.0, 0.0, 0.0]),
                TransformListToken::SkewY { angle } => Self([1.0, libm::tan(angle.to_radians()), 0.0, 1.0, 0.0, 0.0]),
            };
            matrix = matrix.after(next);
        }
        Some(matrix)
    }
}
