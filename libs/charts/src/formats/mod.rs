//! Import and export of hall plans.
//!
//! All formats but our own describe single chairs: [`drawing::Drawing`] is what they have in common, and makes a chart
//! of it. An import says what it guessed or left out, and an export what the format cannot express.

mod categories;
mod drawing;
mod labels;
mod layout;
mod order;
mod pretix;
mod rows;
mod spacing;
mod stage;
mod svg;
mod table;
mod vocabulary;

use std::io;

pub use self::labels::{clean, label, words};
pub use self::stage::Side;
pub use self::vocabulary::{SeatColumn, column_words, is_total};
use crate::limits::check_bytes;
use crate::{Cause, Chart, Fault, Faults, Hall};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Our own JSON.
    Usher,
    /// The seating plan of pretix, in JSON.
    Pretix,
    /// A table with one chair a line, as text, HTML or a workbook.
    Csv,
    /// A drawing in SVG.
    Svg,
}

impl Format {
    pub const ALL: [Self; 4] = [Self::Usher, Self::Pretix, Self::Csv, Self::Svg];

    pub fn name(self) -> &'static str {
        match self {
            Self::Usher => "usher",
            Self::Pretix => "pretix",
            Self::Csv => "csv",
            Self::Svg => "svg",
        }
    }

    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|format| format.name() == name)
    }

    /// The format of a text, by its beginning.
    pub fn guess(text: &str) -> Self {
        match text.trim_start_matches('\u{feff}').trim_start() {
            start if start.starts_with('<') => Self::Svg,
            start if !start.starts_with('{') => Self::Csv,
            start if start.contains("\"usher_chart\"") => Self::Usher,
            _ => Self::Pretix,
        }
    }
}

/// What an importer says about a file.
#[derive(Clone, Copy, Debug, Default)]
pub struct Options<'a> {
    /// Recognised from the file by default.
    pub format: Option<Format>,
    /// For a plan that does not contain a name.
    pub name: &'a str,
    /// The side of the drawing at which the stage is. Found in the plan by default.
    pub stage: Option<Side>,
}

/// A plan as a file describes it. It can have faults.
#[derive(Clone, Debug)]
pub struct Draft {
    pub chart: Chart,
    /// What was guessed or left out.
    pub notes: Vec<Cause>,
    is_own_format: bool,
}

/// A plan that was read and checked.
#[derive(Clone, Debug)]
pub struct Imported {
    pub chart: Chart,
    pub hall: Hall,
    /// What was guessed or left out.
    pub notes: Vec<Cause>,
}

/// A chart in another format.
pub struct Exported {
    pub text: String,
    /// What the format cannot express, as sentences.
    pub lost: Vec<String>,
}

/// Reads a file with a hall plan.
///
/// # Errors
/// The file has another format, or the plan has faults, or it exceeds a limit. Limits hold for the chart and not for
/// the file, which may contain pictures. A chart that is returned can be stored in our own format.
pub fn read(file: &[u8], options: &Options) -> Result<Imported, Faults> {
    Draft::read(file, options)?.check()
}

impl Draft {
    /// Reads a file with a hall plan, without the checks of [`Self::check`].
    ///
    /// # Errors
    /// The file cannot be understood, or exceeds a limit.
    pub fn read(file: &[u8], options: &Options) -> Result<Self, Faults> {
        let of = |(chart, notes)| Self {
            chart,
            notes,
            is_own_format: false,
        };
        let source = spreadsheets::Source::open(file)?;
        let (format, text) = match source.text() {
            Some(text) => (options.format.unwrap_or_else(|| Format::guess(text)), text),
            None => (Format::Csv, ""),
        };
        let drawing = match format {
            Format::Usher => {
                return Ok(Self {
                    chart: Chart::parse(text.as_bytes())?,
                    notes: Vec::new(),
                    is_own_format: true,
                });
            }
            Format::Pretix => pretix::read(text)?,
            Format::Csv => table::read(&source)?,
            Format::Svg => svg::read(text)?,
        };
        let mut draft = of(drawing.chart(options)?);
        let note = source.guessed_encoding().map(|guess| Cause::EncodingGuessed {
            encoding: guess.0.to_owned(),
        });
        draft.notes.splice(0..0, note);
        Ok(draft)
    }

    /// Checks the plan and calculates its chairs.
    ///
    /// # Errors
    /// Everything that is wrong, with block, row and seat.
    pub fn check(self) -> Result<Imported, Faults> {
        let Self { chart, notes, .. } = self;
        let hall = Hall::new(&chart)?;
        if self.is_own_format {
            chart.check_prices()?;
        }
        let mut bytes = ByteCount(0);
        serde_json::to_writer(&mut bytes, &chart).map_err(|error| {
            Fault::new(Cause::JsonInvalid {
                error: error.to_string(),
            })
        })?;
        check_bytes(bytes.0)?;
        Ok(Imported { chart, hall, notes })
    }
}

/// Reads a plan with a known format. `name` is used if the text does not contain one.
///
/// # Errors
/// As [`read`].
pub fn import(format: Format, text: &str, name: &str) -> Result<(Chart, Hall), Faults> {
    let options = Options {
        format: Some(format),
        name,
        stage: None,
    };
    read(text.as_bytes(), &options).map(|read| (read.chart, read.hall))
}

/// Counts what is written to it.
struct ByteCount(usize);

impl io::Write for ByteCount {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0 += bytes.len();
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Writes a hall plan.
pub fn export(format: Format, chart: &Chart, hall: &Hall) -> Exported {
    match format {
        Format::Usher => Exported {
            text: serde_json::to_string_pretty(chart).expect("texts and numbers are JSON"),
            lost: Vec::new(),
        },
        Format::Pretix => pretix::export(hall),
        Format::Csv => table::export(hall),
        Format::Svg => svg::export(hall),
    }
}
