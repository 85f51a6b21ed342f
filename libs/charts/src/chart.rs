//! The document. `docs/reference/hall-plan-formats.md` describes it for the people who write one.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::limits::{KEY_CHARS_MAX, check_bytes, check_json};
use crate::{Cause, Fault, Point};

/// A hall plan. All lengths are in centimetres.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Chart {
    /// Version of the format: 1.
    pub usher_chart: u32,
    pub name: String,
    /// Width and height of the drawing.
    pub size: Point,
    /// What the audience looks at. Rows are sorted by their distance from it.
    pub focus: Point,
    /// The best one first.
    pub categories: Vec<Category>,
    /// The rows of each block are listed from the front. Otherwise they are sorted by the middle between their ends.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub rows_in_order: bool,
    pub blocks: Vec<Block>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub marks: Vec<Mark>,
}

impl Chart {
    /// Reads a chart in JSON, which can have faults.
    ///
    /// # Errors
    /// The text is no chart, or too large.
    pub fn parse(json: &[u8]) -> Result<Self, Fault> {
        check_bytes(json.len())?;
        check_json(json)?;
        serde_json::from_slice(json).map_err(|error| {
            Fault::new(Cause::JsonInvalid {
                error: error.to_string(),
            })
        })
    }

    /// Checks that a price can only mean one category.
    ///
    /// # Errors
    /// The key of a category is the name of another one.
    pub(crate) fn check_prices(&self) -> Result<(), Fault> {
        let named = |key: &str| {
            self.categories
                .iter()
                .find(|other| other.name == key && other.key != key)
        };
        match self
            .categories
            .iter()
            .find_map(|category| Some((category, named(&category.key)?)))
        {
            None => Ok(()),
            Some((category, other)) => Err(Fault::new(Cause::CategoryAmbiguous {
                key: category.key.clone(),
                name: category.name.clone(),
                other_key: other.key.clone(),
            })),
        }
    }
}

/// Chairs that have the same price.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Category {
    /// Short and unique, for example `A`. Prices of an event and rows refer to it.
    pub key: String,
    pub name: String,
}

/// Whether a text can be the key of a category.
pub(crate) fn is_key(text: &str) -> bool {
    text.chars().all(char::is_alphanumeric) && (1..=KEY_CHARS_MAX).contains(&text.chars().count())
}

impl Category {
    /// Whether `name` is its key or its name.
    pub fn is_called(&self, name: &str) -> bool {
        self.key == name || self.name == name
    }
}

/// A part of the hall: rows of chairs, or a standing area.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Block {
    /// Unique, for example `Stalls`. It is on the tickets.
    pub name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub floor: Option<String>,
    /// Label of the door through which people reach the block.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entrance: Option<String>,
    /// Label of the row whose middle has the best seats. By default it is the front row.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub best_row: Option<String>,
    /// Corners of the block. By default they are calculated from its chairs.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub outline: Vec<Point>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rows: Vec<Row>,
    /// Number of places of a standing area, which has no rows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub capacity: Option<u32>,
    /// Category of a standing area.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
}

/// A row of chairs: either `line`, `arc` or `at`. Several rows of a block may have the same label, if their chairs have
/// different numbers.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Row {
    pub label: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line: Option<Line>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arc: Option<Arc>,
    /// The position of each chair.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub at: Vec<Point>,
    /// Number of chairs on a line or an arc.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// Aisles on a line or an arc: each takes the space of one chair after this many chairs. A wider aisle is listed
    /// several times.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gaps_after: Vec<u32>,
    #[serde(default, skip_serializing_if = "Numbers::is_default")]
    pub numbers: Numbers,
    pub category: Categories,
    /// Special chairs by their numbers.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub seats: BTreeMap<String, SeatNote>,
}

/// The positions of the first and the last chair.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Line {
    pub from: Point,
    pub to: Point,
}

/// A part of a circle. Angles are in degrees: 0 points to the right, 90 down.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Arc {
    pub center: Point,
    pub radius: f64,
    /// Angle of the first chair.
    pub from: f64,
    /// Angle of the last chair.
    pub to: f64,
}

/// What is painted on the chairs of a row, in order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Numbers {
    List(Vec<String>),
    Series(Series),
}

/// Whole numbers at equal distances, for example odd ones.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Series {
    #[serde(default = "one")]
    pub start: i32,
    /// Negative for numbers that fall.
    #[serde(default = "one")]
    pub step: i32,
    /// Numbers that no chair has.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub skip: Vec<i32>,
}

fn one() -> i32 {
    1
}

impl Default for Numbers {
    fn default() -> Self {
        Self::Series(Series {
            start: 1,
            step: 1,
            skip: Vec::new(),
        })
    }
}

impl Numbers {
    fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

/// The category of a whole row, or of its parts in order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Categories {
    One(String),
    Runs(Vec<Run>),
}

impl Default for Categories {
    fn default() -> Self {
        Self::One(String::new())
    }
}

/// Chairs side by side with the same category.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Run {
    pub category: String,
    pub count: u32,
}

/// What is special about a chair.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SeatNote {
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub flags: Vec<Feature>,
    /// Numbers of the chairs in this row that belong to this one. They have to name this one as well.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub companions: Vec<String>,
    /// A short text for buyers, for example `pillar on the left`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// A property of a chair that matters to the people who choose it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Feature {
    /// A place for a wheelchair.
    Wheelchair,
    /// Beside a wheelchair, for the person who comes along.
    Companion,
    /// An armrest that folds away, for people who move over from a wheelchair.
    Transfer,
    /// An induction loop.
    Hearing,
    /// A good view of the sign language interpreter.
    SignLanguage,
    RestrictedView,
    ExtraLegroom,
    Aisle,
}

impl Feature {
    pub const ALL: [Self; 8] = [
        Self::Wheelchair,
        Self::Companion,
        Self::Transfer,
        Self::Hearing,
        Self::SignLanguage,
        Self::RestrictedView,
        Self::ExtraLegroom,
        Self::Aisle,
    ];

    /// As written in charts and in the API.
    pub fn name(self) -> &'static str {
        match self {
            Self::Wheelchair => "wheelchair",
            Self::Companion => "companion",
            Self::Transfer => "transfer",
            Self::Hearing => "hearing",
            Self::SignLanguage => "sign_language",
            Self::RestrictedView => "restricted_view",
            Self::ExtraLegroom => "extra_legroom",
            Self::Aisle => "aisle",
        }
    }

    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|feature| feature.name() == name)
    }
}

/// Something in the hall that is no place for the audience.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mark {
    pub kind: MarkKind,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// Corners of a stage or an area, or the points of an aisle.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub outline: Vec<Point>,
    /// Position of a door or a text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<Point>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MarkKind {
    Stage,
    Door,
    /// A line along which people walk.
    Aisle,
    /// Anything else that takes floor, such as a bar or a wall.
    Area,
    Text,
}
