//! Faults of a chart, with their locations.

use std::borrow::Cow;
use std::fmt;

use serde::{Deserialize, Serialize};

use crate::Cause;

/// More faults than these are counted and not listed.
const LISTED_MAX: usize = 50;
/// Characters of names and details. The rest of a longer text is left out.
const NAME_CHARS_MAX: usize = 100;
pub(crate) const DETAIL_CHARS_MAX: usize = 500;

/// One fault. The fields that name its place are absent if it concerns more than that place.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fault {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub block: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub row: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seat: Option<String>,
    /// Line of the imported file, from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line: Option<u64>,
    /// The line and the cause as an English sentence without a full stop.
    pub detail: String,
    /// Boxed to keep results small.
    #[serde(default)]
    pub cause: Box<Cause>,
}

impl Fault {
    pub fn new(mut cause: Cause) -> Self {
        cause.shorten();
        Self {
            detail: shortened(cause.to_string(), DETAIL_CHARS_MAX),
            cause: Box::new(cause),
            ..Self::default()
        }
    }

    pub(crate) fn on_line(mut self, line: u64) -> Self {
        self.detail = shortened(format!("line {line}: {}", self.detail), DETAIL_CHARS_MAX);
        self.line = Some(line);
        self
    }

    pub(crate) fn in_block(mut self, block: &str) -> Self {
        self.block = Some(shortened(block, NAME_CHARS_MAX));
        self
    }

    pub(crate) fn in_row(mut self, row: &str) -> Self {
        self.row = Some(shortened(row, NAME_CHARS_MAX));
        self
    }

    pub(crate) fn at_seat(mut self, seat: &str) -> Self {
        self.seat = Some(shortened(seat, NAME_CHARS_MAX));
        self
    }
}

/// The first `chars_max` characters.
pub(crate) fn shortened<'a>(text: impl Into<Cow<'a, str>>, chars_max: usize) -> String {
    let text = text.into();
    match text.char_indices().nth(chars_max) {
        None => text.into_owned(),
        Some((end, _)) => format!("{}…", &text[..end]),
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let places = [("block", &self.block), ("row", &self.row), ("seat", &self.seat)];
        let named = places
            .iter()
            .filter_map(|(kind, name)| Some(format!("{kind} {}", name.as_ref()?)));
        let place = named.collect::<Vec<_>>().join(", ");
        if place.is_empty() {
            f.write_str(&self.detail)
        } else {
            write!(f, "{place}: {}", self.detail)
        }
    }
}

/// Why a chart is refused: at least one fault.
#[derive(Clone, Debug, Default, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.text())]
pub struct Faults {
    /// The first ones.
    pub listed: Vec<Fault>,
    /// How many more there are.
    pub more: usize,
}

impl Faults {
    pub(crate) fn add(&mut self, fault: Fault) {
        if self.listed.len() < LISTED_MAX {
            self.listed.push(fault);
        } else {
            self.more += 1;
        }
    }

    /// `Ok` if nothing was added.
    pub(crate) fn into_result(self) -> Result<(), Self> {
        if self.listed.is_empty() { Ok(()) } else { Err(self) }
    }

    fn text(&self) -> String {
        let mut lines: Vec<String> = self.listed.iter().map(Fault::to_string).collect();
        if self.more > 0 {
            lines.push(format!("and {} more", self.more));
        }
        lines.join("\n")
    }
}

impl From<spreadsheets::ReadError> for Faults {
    fn from(error: spreadsheets::ReadError) -> Self {
        Fault::new(Cause::File(error)).into()
    }
}

impl From<Fault> for Faults {
    fn from(fault: Fault) -> Self {
        Self {
            listed: vec![fault],
            more: 0,
        }
    }
}
