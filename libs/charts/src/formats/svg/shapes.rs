//! The geometry of elements.

use std::str::FromStr;

use quick_xml::events::BytesStart;
use svgtypes::{Length, LengthUnit, PointsParser, SimplePathSegment, SimplifyingPathParser};

use super::matrix::Matrix;
use super::parts::{Part, attribute};
use crate::formats::drawing::{Frame, Placed, Shape};
use crate::formats::labels::clean;
use crate::formats::spacing;
use crate::{Cause, Fault};

/// Points of a path that are kept.
const POINTS_MAX: usize = 200;
/// Shapes beside the chairs; the largest ones are kept.
const SHAPES_MAX: usize = 1_000;

/// The corners of an element in its own coordinates: four for anything round, one for a text or a copy. None for a
/// group.
pub(super) fn corners(element: &BytesStart<'_>) -> Result<Vec<(f64, f64)>, Fault> {
    let length = |name: &str| length(element, name);
    let around = |x: f64, y: f64, width: f64, height: f64| {
        vec![
            (x - width, y - height),
            (x + width, y - height),
            (x + width, y + height),
            (x - width, y + height),
        ]
    };
    let name = element.local_name();
    let text = |name: &str| Ok::<_, Fault>(attribute(element, name)?.unwrap_or_default());
    Ok(match name.as_ref() {
        "polygon" | "polyline" => PointsParser::from(&*text("points")?).take(POINTS_MAX).collect(),
        "path" => path(&text("d")?),
        "line" => vec![
            (length("x1")?.unwrap_or(0.0), length("y1")?.unwrap_or(0.0)),
            (length("x2")?.unwrap_or(0.0), length("y2")?.unwrap_or(0.0)),
        ],
        "g" | "svg" | "a" | "switch" => Vec::new(),
        "text" | "use" => vec![(length("x")?.unwrap_or(0.0), length("y")?.unwrap_or(0.0))],
        _ => {
            let (cx, cy, x, y) = (length("cx")?, length("cy")?, length("x")?, length("y")?);
            if cx.or(cy).is_some() || matches!(name.as_ref(), "circle" | "ellipse") {
                let radius = length("r")?;
                let (width, height) = (length("rx")?.or(radius), length("ry")?.or(radius));
                return Ok(around(
                    cx.unwrap_or(0.0),
                    cy.unwrap_or(0.0),
                    width.unwrap_or(0.0),
                    height.unwrap_or(0.0),
                ));
            }
            let (width, height) = (
                length("width")?.unwrap_or(0.0) / 2.0,
                length("height")?.unwrap_or(0.0) / 2.0,
            );
            if x.or(y).is_some() || width > 0.0 {
                around(x.unwrap_or(0.0) + width, y.unwrap_or(0.0) + height, width, height)
            } else {
                Vec::new()
            }
        }
    })
}

fn path(d: &str) -> Vec<(f64, f64)> {
    let mut points = Vec::new();
    for segment in SimplifyingPathParser::from(d).map_while(Result::ok).take(POINTS_MAX) {
        match segment {
            SimplePathSegment::MoveTo { x, y } | SimplePathSegment::LineTo { x, y } => points.push((x, y)),
            SimplePathSegment::CurveTo { x1, y1, x2, y2, x, y } => points.extend([(x1, y1), (x2, y2), (x, y)]),
            SimplePathSegment::Quadratic { x1, y1, x, y } => points.extend([(x1, y1), (x, y)]),
            SimplePathSegment::ClosePath => {}
        }
    }
    points
}

/// A length in the drawing's units. Texts have lists of them, of which the first counts.
pub(super) fn length(element: &BytesStart<'_>, name: &str) -> Result<Option<f64>, Fault> {
    let Some(text) = attribute(element, name)? else {
        return Ok(None);
    };
    let first = text.split([' ', ',']).next().unwrap_or_default();
    if first.is_empty() || first == "auto" {
        return Ok(None);
    }
    let invalid = || {
        Fault::new(Cause::LengthInvalid {
            attribute: name.to_owned(),
            text: text.clone(),
        })
    };
    let length = Length::from_str(first).map_err(|_| invalid())?;
    // Units of the drawing in an inch.
    let inch = 96.0;
    let unit = match length.unit {
        LengthUnit::None | LengthUnit::Px => 1.0,
        LengthUnit::Mm => inch / 25.4,
        LengthUnit::Cm => inch / 2.54,
        LengthUnit::In => inch,
        LengthUnit::Pt => inch / 72.0,
        LengthUnit::Pc => inch / 6.0,
        // Of the page, or of a letter: no chair has such a length.
        LengthUnit::Em | LengthUnit::Ex | LengthUnit::Percent => return Ok(None),
    };
    Ok(Some(length.number * unit))
}

pub(super) fn placed(corners: Vec<(f64, f64)>, matrix: Matrix) -> Vec<(f64, f64)> {
    corners.into_iter().map(|corner| matrix.apply(corner)).collect()
}

/// What is drawn beside the chairs: larger shapes, and texts that are no labels of rows or chairs.
pub(super) fn beside_chairs(parts: Vec<Part>, chairs: &[Placed]) -> Vec<Shape> {
    let usual = spacing::usual(chairs).unwrap_or(0.0);
    let mut shapes: Vec<(f64, Shape)> = Vec::new();
    for part in parts {
        let frame = part.frame();
        let label = clean(&part.text).into_owned();
        let (width, height) = (frame.width(), frame.height());
        let is_word = label.chars().filter(|letter| letter.is_alphabetic()).count() > 2;
        if !is_word && (!label.is_empty() || width.min(height) < 1.2 * usual || part.corners.len() < 3) {
            continue;
        }
        let shape = Shape {
            at: frame.middle(),
            outline: if label.is_empty() { part.corners } else { Vec::new() },
            label: is_word.then_some(label),
        };
        shapes.push((if is_word { f64::MAX } else { width * height }, shape));
    }
    shapes.sort_by(|a, b| b.0.total_cmp(&a.0));
    shapes.into_iter().take(SHAPES_MAX).map(|(_, shape)| shape).collect()
}

impl Part {
    pub(super) fn frame(&self) -> Frame {
        Frame::round(self.corners.iter().copied())
    }
}
