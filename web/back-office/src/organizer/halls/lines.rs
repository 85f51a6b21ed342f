//! The hall that a few lines describe: "rows from A to H with 12 seats each, an aisle after seat 6, this category".
//!
//! All rows stand behind each other in front of the middle of the stage. The editor adds rows in the same way
//! (`web/assets/shop/halls/add.js`).

use charts::{Block, Categories, Category, Chart, Line, Mark, MarkKind, Point, Row};

use super::row_names::{letters_of, row_names};
use crate::organizer::form_state::FormState;
use crate::texts::HallTexts;

/// Entries of a form.
pub const ENTRIES_MAX: usize = 30;
/// In centimetres.
const PITCH: i32 = 55;
const ROW_DISTANCE: i32 = 95;
const FIRST_ROW: i32 = 150;
const STAGE: (i32, i32) = (600, 160);
const MARGIN: i32 = 150;
/// An aisle takes the space of two chairs.
const AISLE_CHAIRS: i32 = 2;
const SEATS_MAX: u32 = 500;
const STANDING_MAX: u32 = 100_000;
/// Two people stand on each square metre.
const PERSON: i32 = 5_000;

/// Names of the fields of one entry.
pub struct Entry {
    pub from: String,
    pub to: String,
    pub seats: String,
    pub aisle: String,
    pub category: String,
    pub block: String,
    pub standing: String,
    pub without_i: String,
}

impl Entry {
    pub fn new(number: usize) -> Self {
        Self::with_end(&number.to_string())
    }

    /// The entry whose fields have names with this end.
    pub fn with_end(end: &str) -> Self {
        let field = |name: &str| format!("{name}_{end}");
        Self {
            from: field("from"),
            to: field("to"),
            seats: field("seats"),
            aisle: field("aisle"),
            category: field("category"),
            block: field("block"),
            standing: field("standing"),
            without_i: field("without_i"),
        }
    }

    /// Whether a field that describes seats or standing places is filled in.
    pub fn is_used(&self, input: &FormState) -> bool {
        input.has_any(&[&self.from, &self.to, &self.seats, &self.standing])
    }
}

/// The seats or the standing area of an entry.
#[derive(Debug, PartialEq, Eq)]
enum Places {
    Rows {
        labels: Vec<String>,
        seats: u32,
        /// An aisle after so many seats.
        aisle: Option<u32>,
    },
    Standing(u32),
}

struct Group {
    block: String,
    category: String,
    places: Places,
}

/// The hall in the form. `None`: something is wrong, which is noted at its field.
pub fn read(h: &HallTexts, input: &mut FormState) -> Option<Chart> {
    let entries = (0..ENTRIES_MAX).map(Entry::new);
    let entries: Vec<Entry> = entries.filter(|entry| entry.is_used(input)).collect();
    let groups = entries.iter().map(|entry| group(h, input, entry));
    let groups: Vec<Option<Group>> = groups.collect();
    if groups.is_empty() {
        input.refuse(&Entry::new(0).from, h.no_rows);
    }
    let groups: Vec<Group> = groups.into_iter().collect::<Option<_>>()?;
    let name = match input.text("hall_name") {
        "" => h.halls,
        name => name,
    };
    (input.faults() == 0).then(|| chart(h, name, &groups))
}

/// A field that is left empty means the usual value.
fn or<'a>(input: &'a FormState, field: &str, usual: &'a str) -> &'a str {
    match input.text(field) {
        "" => usual,
        text => text,
    }
}

fn group(h: &HallTexts, input: &mut FormState, entry: &Entry) -> Option<Group> {
    let number = |input: &FormState, field: &str, max: u32| {
        let number = input.text(field).parse().ok();
        number.filter(|number: &u32| (1..=max).contains(number))
    };
    let places = if input.text(&entry.standing).is_empty() {
        let labels = row_names(
            input.text(&entry.from),
            input.text(&entry.to),
            input.get(&entry.without_i) == "1",
        );
        let seats = number(input, &entry.seats, SEATS_MAX);
        let aisle = number(input, &entry.aisle, SEATS_MAX);
        if labels.is_empty() {
            input.refuse(&entry.from, h.wrong_rows);
        }
        if seats.is_none() {
            input.refuse(&entry.seats, h.wrong_seats);
        }
        let has_aisle = !input.text(&entry.aisle).is_empty();
        if has_aisle && (aisle.is_none() || seats.is_some() && aisle >= seats) {
            input.refuse(&entry.aisle, h.wrong_aisle);
        }
        seats.map(|seats| Places::Rows { labels, seats, aisle })
    } else {
        let places = number(input, &entry.standing, STANDING_MAX);
        if places.is_none() {
            input.refuse(&entry.standing, h.wrong_places);
        }
        places.map(Places::Standing)
    };
    Some(Group {
        block: or(input, &entry.block, h.first_block).to_owned(),
        category: or(input, &entry.category, h.first_category).to_owned(),
        places: places?,
    })
}

fn width(seats: u32, aisle: Option<u32>) -> i32 {
    let gap = aisle.map_or(0, |_| AISLE_CHAIRS);
    (seats as i32 - 1 + gap) * PITCH
}

fn rectangle(left: i32, top: i32, right: i32, bottom: i32) -> Vec<Point> {
    let corners = [(left, top), (right, top), (right, bottom), (left, bottom)];
    corners.map(|(x, y)| Point::new(x, y)).to_vec()
}

fn chart(h: &HallTexts, name: &str, groups: &[Group]) -> Chart {
    let widths = groups.iter().map(|group| match &group.places {
        Places::Rows { seats, aisle, .. } => width(*seats, *aisle),
        Places::Standing(_) => 0,
    });
    let widest = widths.max().unwrap_or(0).max(STAGE.0);
    let middle = widest / 2 + MARGIN;
    let mut chart = Chart {
        usher_chart: 1,
        name: name.to_owned(),
        size: Point::new(2 * middle, 0),
        focus: Point::new(middle, STAGE.1 / 2),
        categories: categories(groups),
        rows_in_order: false,
        blocks: Vec::new(),
        marks: vec![Mark {
            kind: MarkKind::Stage,
            label: Some(h.stage.to_owned()),
            outline: rectangle(middle - STAGE.0 / 2, 0, middle + STAGE.0 / 2, STAGE.1),
            at: None,
        }],
    };
    let mut y = STAGE.1 + FIRST_ROW;
    for group in groups {
        if chart.blocks.last().is_some_and(|last| last.name != group.block) {
            // The aisle before another part of the hall.
            y += ROW_DISTANCE;
        }
        let named = chart.categories.iter();
        let mut named = named.filter(|category| category.name == group.category);
        let key = named.next().map_or(String::new(), |known| known.key.clone());
        y = match &group.places {
            Places::Rows { labels, seats, aisle } => {
                let shape = RowShape {
                    middle,
                    seats: *seats,
                    aisle: *aisle,
                };
                let numbered = (0..).zip(labels);
                let rows = numbered.map(|(number, label)| shape.row(label, y + number * ROW_DISTANCE, &key));
                add_rows(&mut chart.blocks, &group.block, rows.collect());
                y + labels.len() as i32 * ROW_DISTANCE
            }
            Places::Standing(places) => {
                // A crowd takes more room than the drawing has.
                let depth = (*places as i32 * PERSON / widest).clamp(100, 2 * widest);
                let (top, bottom) = (y - ROW_DISTANCE / 2, y - ROW_DISTANCE / 2 + depth);
                chart.blocks.push(Block {
                    name: group.block.clone(),
                    capacity: Some(*places),
                    category: Some(key),
                    outline: rectangle(MARGIN, top, MARGIN + widest, bottom),
                    ..Block::default()
                });
                bottom + ROW_DISTANCE
            }
        };
    }
    chart.size.y = y + MARGIN;
    chart
}

/// Properties that the rows of an entry share.
struct RowShape {
    middle: i32,
    seats: u32,
    aisle: Option<u32>,
}

impl RowShape {
    fn row(&self, label: &str, y: i32, category: &str) -> Row {
        let width = width(self.seats, self.aisle);
        let left = self.middle - width / 2;
        let aisle = self.aisle;
        Row {
            label: label.to_owned(),
            line: Some(Line {
                from: Point::new(left, y),
                to: Point::new(left + width, y),
            }),
            count: Some(self.seats),
            gaps_after: aisle.map_or(Vec::new(), |after| vec![after; AISLE_CHAIRS as usize]),
            category: Categories::One(category.to_owned()),
            ..Row::default()
        }
    }
}

/// Adds rows to the block with this name, or to a new one.
fn add_rows(blocks: &mut Vec<Block>, name: &str, rows: Vec<Row>) {
    let known = blocks.iter_mut();
    let mut known = known.filter(|block| block.capacity.is_none() && block.name == name);
    match known.next() {
        Some(block) => block.rows.extend(rows),
        None => blocks.push(Block {
            name: name.to_owned(),
            rows,
            ..Block::default()
        }),
    }
}

/// The categories in their order. Each gets the next letter that is not the name of another one, because a price can
/// mean both.
fn categories(groups: &[Group]) -> Vec<Category> {
    let letters: Vec<char> = ('A'..='Z').collect();
    let mut categories: Vec<Category> = Vec::new();
    for Group { category: name, .. } in groups {
        if categories.iter().any(|known| known.name == *name) {
            continue;
        }
        let is_free = |key: &String| {
            let is_used = categories.iter().any(|known| known.key == *key);
            !is_used && (key == name || groups.iter().all(|group| group.category != *key))
        };
        let key = (1..).map(|place| letters_of(place, &letters)).find(is_free);
        categories.push(Category {
            key: key.unwrap_or_default(),
            name: name.clone(),
        });
    }
    categories
}
