//! The hall as the map on the shop's page reads it (`web/assets/shop/hall.js`).
//!
//! A stadium has 70,000 chairs, and buyers wait for them on phones. So columns and numbers are written as runs, and
//! positions as second differences, which are almost always -1, 0 or 1: compressed, a chair takes less than half a
//! byte.

use serde::Serialize;
use serde_json::{Map, Value, json};

use crate::chart::{Category, Mark};
use crate::{Chair, GridRow, Hall, Places, Point, Section};

#[derive(Serialize)]
struct HallMap<'a> {
    name: &'a str,
    size: Point,
    focus: Point,
    categories: &'a [Category],
    blocks: Vec<BlockMap<'a>>,
    marks: &'a [Mark],
    /// In the order of the event's sections.
    sections: Vec<SectionMap<'a>>,
}

#[derive(Serialize)]
struct BlockMap<'a> {
    name: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    floor: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    entrance: Option<&'a str>,
    outline: &'a [Point],
}

#[derive(Serialize)]
struct SectionMap<'a> {
    name: &'a str,
    /// Index in `blocks`.
    block: u16,
    /// Index in `categories`.
    category: u8,
    /// Cells in each row of the grid; absent in a standing area.
    #[serde(skip_serializing_if = "Option::is_none")]
    seats_per_row: Option<u16>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    rows: Vec<RowMap<'a>>,
}

#[derive(Serialize)]
struct RowMap<'a> {
    label: &'a str,
    /// Columns with chairs: cells that are skipped, then chairs side by side, and so on.
    columns: Vec<u16>,
    numbers: Numbers<'a>,
    /// The first chair's x and y, the differences of the second one, and from then on the changes of the differences.
    at: Vec<i32>,
    /// By the chair's place in the row: its features and its note.
    #[serde(skip_serializing_if = "Map::is_empty")]
    special: Map<String, Value>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Numbers<'a> {
    /// First number and step, if the step is always the same.
    Series([i64; 2]),
    List(Vec<&'a str>),
}

impl Hall {
    /// The map's document.
    pub fn map(&self) -> Vec<u8> {
        let blocks = self.blocks.iter().map(|block| BlockMap {
            name: &block.name,
            floor: block.floor.as_deref(),
            entrance: block.entrance.as_deref(),
            outline: &block.outline,
        });
        let map = HallMap {
            name: &self.name,
            size: self.size,
            focus: self.focus,
            categories: &self.categories,
            blocks: blocks.collect(),
            marks: &self.marks,
            sections: self.sections.iter().map(section).collect(),
        };
        serde_json::to_vec(&map).expect("texts and numbers are JSON")
    }
}

fn section(section: &Section) -> SectionMap<'_> {
    let (seats_per_row, rows) = match &section.places {
        Places::Seated { rows, seats_per_row } => (Some(*seats_per_row), rows.iter().map(row).collect()),
        Places::Standing { .. } => (None, Vec::new()),
    };
    SectionMap {
        name: &section.name,
        block: section.block,
        category: section.category,
        seats_per_row,
        rows,
    }
}

fn row(row: &GridRow) -> RowMap<'_> {
    let special = row.chairs.iter().enumerate().filter_map(|(at, chair)| {
        let special = chair.special.as_ref()?;
        let features: Vec<&str> = special.flags.iter().map(|feature| feature.name()).collect();
        Some((at.to_string(), json!([features, special.note])))
    });
    RowMap {
        label: &row.label,
        columns: columns(&row.chairs),
        numbers: numbers(&row.chairs),
        at: positions(&row.chairs),
        special: special.collect(),
    }
}

fn columns(chairs: &[Chair]) -> Vec<u16> {
    let (mut runs, mut next) = (Vec::new(), 0);
    for chair in chairs {
        match runs.last_mut() {
            Some(run) if chair.column == next => *run += 1,
            _ => runs.extend([chair.column - next, 1]),
        }
        next = chair.column + 1;
    }
    runs
}

fn numbers(chairs: &[Chair]) -> Numbers<'_> {
    // Only numbers that are written in the usual way come out of a series as they went in.
    let number = |chair: &Chair| {
        chair
            .number
            .parse()
            .ok()
            .filter(|n: &i64| *n.to_string() == *chair.number)
    };
    let all: Option<Vec<i64>> = chairs.iter().map(number).collect();
    if let Some([first, rest @ ..]) = all.as_deref() {
        let step = rest.first().map_or(1, |second| second - first);
        let is_series = (0..).zip(rest).all(|(at, number)| *number == first + step * (at + 1));
        if is_series {
            return Numbers::Series([*first, step]);
        }
    }
    Numbers::List(chairs.iter().map(|chair| &*chair.number).collect())
}

fn positions(chairs: &[Chair]) -> Vec<i32> {
    let mut at = Vec::with_capacity(2 * chairs.len());
    let (mut before, mut step) = (Point::default(), Point::default());
    for (index, chair) in chairs.iter().enumerate() {
        let next = Point::new(chair.at.x - before.x, chair.at.y - before.y);
        at.extend([next.x - step.x, next.y - step.y]);
        // The first chair's position is no step.
        step = if index == 0 { Point::default() } else { next };
        before = chair.at;
    }
    at
}
