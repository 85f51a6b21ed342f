//! Seating plans of pretix. Positions are nested: a chair's is relative to its row, and the row's to its zone.
//!
//! pretix draws in pixels, so the scale is calculated from the usual distance of two chairs. Older plans lack some
//! members, and unknown members are ignored.

mod export;
mod text;

use std::collections::HashSet;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

pub(super) use self::export::export;
use self::text::Text;
use super::drawing::{Drawing, Placed, Shape};
use super::labels::{Names, clean, label};
use super::vocabulary::{ROW, SEAT, without_word};
use crate::limits::{check_json, check_length};
use crate::{Cause, Fault, Faults, TextField};

/// Corners of a round area.
const ROUND: u8 = 24;

#[derive(Clone, Copy, Default, Serialize, Deserialize)]
struct Position {
    x: f64,
    y: f64,
}

#[derive(Deserialize)]
struct Plan {
    name: Option<String>,
    #[serde(default)]
    categories: Vec<PlanCategory>,
    zones: Vec<Zone>,
}

#[derive(Deserialize)]
struct PlanCategory {
    name: String,
}

#[derive(Deserialize)]
struct Zone {
    name: Option<String>,
    #[serde(default)]
    position: Position,
    #[serde(default)]
    rows: Vec<PlanRow>,
    #[serde(default)]
    areas: Vec<Area>,
}

#[derive(Deserialize)]
struct PlanRow {
    #[serde(default)]
    position: Position,
    row_number: Text,
    /// What tickets say instead of the number, which `%s` stands for. The same for the seats of the row.
    row_label: Option<String>,
    seat_label: Option<String>,
    seats: Vec<Seat>,
}

#[derive(Deserialize)]
struct Seat {
    seat_number: Text,
    #[serde(default)]
    position: Position,
    category: Option<String>,
}

#[derive(Deserialize)]
struct Area {
    #[serde(default)]
    position: Position,
    /// In degrees, clockwise round the position.
    #[serde(default)]
    rotation: f64,
    polygon: Option<Polygon>,
    rectangle: Option<Rectangle>,
    circle: Option<Circle>,
    ellipse: Option<Ellipse>,
    text: Option<Text>,
}

#[derive(Deserialize)]
struct Polygon {
    points: Vec<Position>,
}

#[derive(Deserialize)]
struct Rectangle {
    width: f64,
    height: f64,
}

#[derive(Deserialize)]
struct Circle {
    radius: f64,
}

#[derive(Deserialize)]
struct Ellipse {
    radius: Position,
}

pub(super) fn read(json: &str) -> Result<Drawing, Faults> {
    check_json(json.as_bytes())?;
    let plan: Plan = serde_json::from_str(json).map_err(|error| {
        Fault::new(Cause::PretixInvalid {
            error: error.to_string(),
        })
    })?;
    let mut drawing = Drawing {
        name: plan.name.unwrap_or_default(),
        categories: plan.categories.into_iter().map(|category| category.name).collect(),
        ..Drawing::default()
    };
    let mut names = Names::default();
    for (number, zone) in plan.zones.iter().enumerate() {
        let name = zone.name.as_deref().unwrap_or_default();
        check_length(TextField::PretixZone, name)?;
        let name = match clean(name) {
            none if none.is_empty() => format!("Block {}", number + 1),
            name => name.into_owned(),
        };
        let block: Rc<str> = names.unique(name).into();
        // Labels are for people. Where they do not tell the seats apart, the numbers do.
        let chairs = match chairs(zone, &block, true)? {
            labelled if are_unique(&labelled) => labelled,
            _ => chairs(zone, &block, false)?,
        };
        for chair in chairs {
            drawing.add(chair)?;
        }
        drawing
            .shapes
            .extend(zone.areas.iter().filter_map(|area| shape(zone.position, area)));
    }
    Ok(drawing)
}

fn chairs(zone: &Zone, block: &Rc<str>, with_labels: bool) -> Result<Vec<Placed>, Fault> {
    let mut chairs = Vec::new();
    for row in &zone.rows {
        let painted = |text: &Option<String>, number: &Text, word: &[&str]| {
            painted(text.as_deref().filter(|_| with_labels), number, word)
        };
        let row_label: Rc<str> = painted(&row.row_label, &row.row_number, ROW)?.into();
        for seat in &row.seats {
            let category = seat.category.as_deref().unwrap_or_default();
            check_length(TextField::CategoryName, category)?;
            chairs.push(Placed {
                block: block.clone(),
                row: row_label.clone(),
                number: painted(&row.seat_label, &seat.seat_number, SEAT)?,
                at: (
                    zone.position.x + row.position.x + seat.position.x,
                    zone.position.y + row.position.y + seat.position.y,
                ),
                category: category.into(),
                ..Placed::default()
            });
        }
    }
    Ok(chairs)
}

fn are_unique(chairs: &[Placed]) -> bool {
    let mut known = HashSet::with_capacity(chairs.len());
    chairs.iter().all(|chair| known.insert((&chair.row, &chair.number)))
}

/// What people read: the label, in which `%s` stands for the number, without a word for row or seat.
fn painted(text: Option<&str>, number: &Text, word: &[&str]) -> Result<String, Fault> {
    let number = &number.text;
    check_length(TextField::PretixNumber, number)?;
    let Some(text) = text.filter(|text| !text.trim().is_empty()) else {
        return Ok(label(number).into_owned());
    };
    check_length(TextField::PretixLabel, text)?;
    let text = clean(text).replace("%s", &label(number));
    check_length(TextField::PretixLabel, &text)?;
    Ok(without_word(&text, word).to_owned())
}

/// An area with its corners, or a text.
fn shape(zone: Position, area: &Area) -> Option<Shape> {
    let turn = area.rotation.to_radians();
    let (sin, cos) = (libm::sin(turn), libm::cos(turn));
    let place = |(x, y): (f64, f64)| {
        let (x, y) = (x * cos - y * sin, x * sin + y * cos);
        (zone.x + area.position.x + x, zone.y + area.position.y + y)
    };
    let round = |width: f64, height: f64| {
        let angles = (0..ROUND).map(|corner| f64::from(corner) * std::f64::consts::TAU / f64::from(ROUND));
        angles
            .map(|angle| (width * libm::cos(angle), height * libm::sin(angle)))
            .collect()
    };
    let corners: Vec<(f64, f64)> = match area {
        Area {
            polygon: Some(polygon), ..
        } => polygon.points.iter().map(|point| (point.x, point.y)).collect(),
        Area {
            rectangle: Some(Rectangle { width, height }),
            ..
        } => {
            vec![(0.0, 0.0), (*width, 0.0), (*width, *height), (0.0, *height)]
        }
        Area {
            circle: Some(Circle { radius }),
            ..
        } => round(*radius, *radius),
        Area {
            ellipse: Some(Ellipse { radius }),
            ..
        } => round(radius.x, radius.y),
        _ => Vec::new(),
    };
    let text = area
        .text
        .as_ref()
        .map(|text| &text.text)
        .filter(|text| !text.is_empty());
    if corners.len() < 3 && text.is_none() {
        return None;
    }
    let at = area
        .text
        .as_ref()
        .map_or((0.0, 0.0), |text| (text.position.x, text.position.y));
    Some(Shape {
        label: text.map(|text| clean(text).into_owned()),
        outline: if corners.len() < 3 {
            Vec::new()
        } else {
            corners.into_iter().map(place).collect()
        },
        at: place(at),
    })
}
