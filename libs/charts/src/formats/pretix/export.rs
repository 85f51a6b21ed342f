//! Writes a seating plan of pretix. Members stand in the order of their names.

use std::collections::BTreeMap;

use serde::Serialize;

use super::Position;
use crate::formats::Exported;
use crate::{Chair, Hall, Places, Point};

/// Pixels of a centimetre.
const PIXELS: f64 = 25.0 / 50.0;
/// What a chair usually takes in the text.
const CHAIR_BYTES: usize = 280;
const ORIGIN: Origin = Origin { x: 0, y: 0 };
const COLORS: [&str; 8] = [
    "#2148c8", "#e05a16", "#168f94", "#56105f", "#744612", "#0a2e05", "#b84af5", "#ab0b65",
];

#[derive(Serialize)]
struct Plan<'a> {
    categories: Vec<Category<'a>>,
    name: &'a str,
    size: Size,
    zones: Vec<Zone<'a>>,
}

#[derive(Serialize)]
struct Category<'a> {
    color: &'a str,
    name: &'a str,
}

#[derive(Serialize)]
struct Size {
    height: u32,
    width: u32,
}

#[derive(Serialize)]
struct Origin {
    x: u8,
    y: u8,
}

#[derive(Serialize)]
struct Zone<'a> {
    areas: Vec<Area<'a>>,
    name: &'a str,
    position: Origin,
    rows: Vec<Row<'a>>,
}

#[derive(Serialize)]
struct Area<'a> {
    position: Position,
    rotation: u8,
    shape: &'a str,
    text: AreaText<'a>,
}

#[derive(Serialize)]
struct AreaText<'a> {
    color: &'a str,
    position: Origin,
    text: &'a str,
}

#[derive(Serialize)]
struct Row<'a> {
    position: Origin,
    row_number: &'a str,
    row_number_position: &'a str,
    seats: Vec<Seat<'a>>,
}

#[derive(Serialize)]
struct Seat<'a> {
    category: &'a str,
    position: Position,
    seat_guid: String,
    seat_number: &'a str,
}

pub(in crate::formats) fn export(hall: &Hall) -> Exported {
    let mut standing = Vec::new();
    let mut zones: Vec<Zone<'_>> = hall.blocks.iter().map(|block| zone(&block.name)).collect();
    let mut known: BTreeMap<(u16, &str), usize> = BTreeMap::new();
    for section in &hall.sections {
        let Places::Seated { rows: grid, .. } = &section.places else {
            standing.push(section);
            continue;
        };
        let zone = &mut zones[usize::from(section.block)];
        let category = &hall.categories[usize::from(section.category)].name;
        for row in grid {
            let at = *known.entry((section.block, &row.label)).or_insert_with(|| {
                zone.rows.push(Row {
                    position: ORIGIN,
                    row_number: &row.label,
                    row_number_position: "both",
                    seats: Vec::new(),
                });
                zone.rows.len() - 1
            });
            let seats = row.chairs.iter();
            let seats = seats.map(|chair| seat(zone.name, &row.label, chair, category));
            zone.rows[at].seats.extend(seats);
        }
    }
    standing.sort_by_key(|section| section.block);
    let standing = standing.iter();
    let mut lost: Vec<String> = standing
        .map(|section| format!("the standing area {}", section.name))
        .collect();
    let chairs = || hall.sections.iter().flat_map(|section| section.chairs());
    if chairs().any(|(_, chair)| chair.special.is_some()) {
        lost.push("wheelchair places, restricted views and other features of chairs".to_owned());
    }
    if let Some(zone) = zones.first_mut() {
        zone.areas = texts(hall);
    }
    let categories = hall.categories.iter().zip(COLORS);
    let categories = categories.map(|(category, color)| Category {
        color,
        name: &category.name,
    });
    let pixels = pixels(hall.size);
    let plan = Plan {
        categories: categories.collect(),
        name: &hall.name,
        size: Size {
            height: pixels.y as u32,
            width: pixels.x as u32,
        },
        zones,
    };
    // Room for all chairs from the start, so that a large text is not copied while it grows.
    let mut text = Vec::with_capacity(CHAIR_BYTES * chairs().count());
    serde_json::to_writer_pretty(&mut text, &plan).expect("texts and numbers are JSON");
    Exported {
        text: String::from_utf8(text).expect("JSON is a text"),
        lost,
    }
}

fn pixels(at: Point) -> Position {
    Position {
        x: f64::from(at.x) * PIXELS,
        y: f64::from(at.y) * PIXELS,
    }
}

fn zone(name: &str) -> Zone<'_> {
    Zone {
        areas: Vec::new(),
        name,
        position: ORIGIN,
        rows: Vec::new(),
    }
}

fn seat<'a>(block: &str, row: &str, chair: &'a Chair, category: &'a str) -> Seat<'a> {
    Seat {
        category,
        position: pixels(chair.at),
        seat_guid: format!("{block}-{row}-{}", chair.number),
        seat_number: &chair.number,
    }
}

/// The labels of the hall's marks.
fn texts(hall: &Hall) -> Vec<Area<'_>> {
    let texts = hall.marks.iter().filter_map(|mark| {
        let at = mark.at.or_else(|| mark.outline.first().copied())?;
        let text = AreaText {
            color: "#000000",
            position: ORIGIN,
            text: mark.label.as_ref()?,
        };
        Some(Area {
            position: pixels(at),
            rotation: 0,
            shape: "text",
            text,
        })
    });
    texts.collect()
}
