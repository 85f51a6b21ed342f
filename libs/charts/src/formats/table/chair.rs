//! The chair of one line.

use std::rc::Rc;

use spreadsheets::without_apostrophe;

use super::columns::{Columns, Field};
use super::lines::shared;
use crate::chart::SeatNote;
use crate::formats::drawing::Placed;
use crate::formats::labels::{clean, label, words};
use crate::formats::rows::features;
use crate::formats::vocabulary::{Place, ROW, SEAT, place, without_word};
use crate::{Cause, CellType, Fault};

const MONTHS: [&str; 17] = [
    "jan", "feb", "mar", "mrz", "apr", "mai", "may", "jun", "jul", "aug", "sep", "sept", "okt", "oct", "nov", "dez",
    "dec",
];

/// The chair of the line above, from which empty cells have their value.
#[derive(Default)]
pub(super) struct Above {
    chair: Option<Placed>,
    /// How many cells had one.
    pub filled: u64,
}

/// Reads a line. `count` is the number of chairs above it.
pub(super) fn chair(
    columns: &Columns,
    cells: &[&str],
    above: &mut Above,
    lengths: &mut Positions,
    count: usize,
) -> Result<Placed, Fault> {
    let get = |field: Field| {
        let cell = columns
            .at(field)
            .and_then(|at| cells.get(at))
            .copied()
            .unwrap_or_default();
        without_apostrophe(cell.trim())
    };
    let last = above.chair.as_ref();
    let is_filled = |field: Field| last.is_some() && columns.has(field) && clean(get(field)).is_empty();

    let block = match (clean(get(Field::Block)), last) {
        (_, Some(last)) if is_filled(Field::Block) => last.block.clone(),
        (block, _) if block.is_empty() => "Seats".into(),
        (block, last) => shared(&block, last.map(|last| &last.block)),
    };
    let seats = if columns.has(Field::Number) {
        Field::Number
    } else {
        Field::Count
    };
    let (row, number) = (label(get(Field::Row)), label(get(seats)));
    let here = |fault: Fault| fault.in_block(&block).in_row(&row).at_seat(&number);
    let fail = |cause| here(Fault::new(cause));
    if number.is_empty() {
        return Err(fail(Cause::NumberMissing));
    }
    for cell in [&*number, &*row, &*block, get(Field::Category)] {
        if is_placeholder(cell) {
            return Err(fail(Cause::Placeholder { text: cell.to_owned() }));
        }
    }
    if let Some(extra) = cells.iter().skip(columns.width).find(|cell| !cell.trim().is_empty()) {
        return Err(fail(Cause::ExtraCell {
            text: (*extra).to_owned(),
        }));
    }
    let same_block = last.filter(|last| last.block == block);
    let found = if columns.has(Field::Row) {
        seat_of_row(&row, &number, cells, same_block, last, count)
    } else {
        seat_of_label(&number)
    };
    let Named {
        row: row_label,
        seat,
        block: named,
    } = found.map_err(fail)?;
    let in_label = named.filter(|block| !block.is_empty() && !columns.has(Field::Block));
    let seat = without_word(&seat, SEAT).to_owned();
    if seat.chars().all(char::is_alphabetic) && seat.len() > 2 && Columns::named(cells, true)?.is_some() {
        return Err(fail(Cause::HeaderRepeated));
    }
    for label in [&*row_label, &*seat] {
        if let Some(to) = changed_by_a_spreadsheet(label) {
            return Err(fail(Cause::LabelConverted {
                label: label.to_owned(),
                to,
            }));
        }
    }
    let is_same_row = same_block.is_some_and(|last| last.row == row_label);
    let category = match (clean(get(Field::Category)), last) {
        (name, Some(last)) if name.is_empty() && !last.category.is_empty() => {
            if !is_same_row && !is_filled(Field::Block) {
                let above = last.category.to_string();
                return Err(fail(Cause::CategoryMissing { above }));
            }
            last.category.clone()
        }
        (name, last) => shared(&name, last.map(|last| &last.category)),
    };
    let at = if columns.has(Field::X) && columns.has(Field::Y) {
        (
            lengths.read("x", get(Field::X)).map_err(here)?,
            lengths.read("y", get(Field::Y)).map_err(here)?,
        )
    } else {
        (0.0, 0.0)
    };
    let note = clean(get(Field::Note));
    let note = SeatNote {
        flags: features(get(Field::Flags)).map_err(here)?,
        companions: Vec::new(),
        note: (!note.is_empty()).then(|| note.into_owned()),
    };
    let filled = [Field::Block, Field::Row, Field::Category]
        .into_iter()
        .filter(|field| is_filled(*field))
        .count();
    let block = in_label.map_or(block, |block| block.into());
    let chair = Placed {
        block,
        row: row_label,
        number: seat,
        at,
        category,
        note: (note != SeatNote::default()).then(|| note.into()),
    };
    above.filled += filled as u64;
    above.chair = Some(chair.clone());
    Ok(chair)
}

/// The row and the number of a seat.
struct Named {
    row: Rc<str>,
    seat: String,
    /// The block, if the seat's label has it.
    block: Option<String>,
}

/// The seat of a line whose table has a column for rows. `count` is the number of chairs above it.
fn seat_of_row(
    row: &str,
    number: &str,
    cells: &[&str],
    same_block: Option<&Placed>,
    last: Option<&Placed>,
    count: usize,
) -> Result<Named, Cause> {
    let row = match (row, same_block) {
        ("", None) => return Err(Cause::RowMissing),
        ("", Some(last)) => {
            let numbers = number.parse::<u64>().ok().zip(last.number.parse().ok());
            let is_next = numbers.is_some_and(|(number, before): (_, u64)| number == before + 1);
            let is_alone = cells.iter().filter(|cell| !cell.trim().is_empty()).count() == 1;
            if is_alone && !is_next && number == count.to_string() {
                return Err(Cause::UnlabelledTotal);
            }
            last.row.clone()
        }
        _ => shared(without_word(row, ROW), last.map(|last| &last.row)),
    };
    Ok(Named {
        row,
        seat: number.to_owned(),
        block: None,
    })
}

/// The seat of a label such as `A12`.
fn seat_of_label(label: &str) -> Result<Named, Cause> {
    let found = place(label);
    let Place { row, number, block } = found.ok_or(Cause::RowColumnMissing)?;
    Ok(Named {
        row: row.into(),
        seat: number,
        block: Some(block),
    })
}

/// What programs write for a missing value, or for one that they could not calculate.
fn is_placeholder(text: &str) -> bool {
    const WORDS: [&str; 8] = ["nan", "n/a", "null", "none", "inf", "-inf", "infinity", "undefined"];
    let is_sign = !text.is_empty() && !text.contains(char::is_alphanumeric);
    let is_error = text.starts_with('#') && text.ends_with(['!', '?', 'A']);
    is_sign || is_error || WORDS.iter().any(|word| text.eq_ignore_ascii_case(word))
}

/// What a label has become if it was typed into a cell for numbers: `1-2` a date, and `1E1` a number.
fn changed_by_a_spreadsheet(label: &str) -> Option<CellType> {
    let is_short = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    if let Some((start, exponent)) = label.split_once(['E', 'e'])
        && is_short(exponent.trim_start_matches(['+', '-']))
        && exponent.starts_with(['+', '-'])
        && start.replace(',', ".").parse::<f64>().is_ok()
    {
        return Some(CellType::Number);
    }
    let parts = words(label);
    let has_month = parts.iter().any(|part| MONTHS.contains(&&**part)) && parts.iter().any(|part| is_short(part));
    let is_year = |part: &String| part.len() == 4 && is_short(part);
    let is_date = parts.len() == 3 && parts.iter().all(|part| is_short(part)) && parts.iter().any(is_year);
    (has_month || is_date).then_some(CellType::Date)
}

/// Reads positions. A point or a comma can divide a number from its fraction, or its thousands from its hundreds.
#[derive(Default)]
pub(super) struct Positions {
    /// The first number that can be read in both ways.
    ambiguous: Option<Fault>,
    /// Whether there are numbers above a hundred without a sign.
    has_hundreds: bool,
}

impl Positions {
    fn read(&mut self, name: &str, text: &str) -> Result<f64, Fault> {
        let plain: String = clean(text).chars().filter(|letter| !letter.is_whitespace()).collect();
        let plain = plain.trim_end_matches(char::is_alphabetic).replace('\u{2212}', "-");
        let signs = || plain.match_indices(['.', ',']);
        let last = signs().next_back().map(|(at, _)| at);
        let number: String = match last {
            // With several signs, the last one divides unless it is the same as the others.
            Some(last) if signs().count() > 1 => {
                let divides = !plain[..last].contains(&plain[last..=last]);
                let digits = |part: &str| part.replace(['.', ','], "");
                if divides {
                    format!("{}.{}", digits(&plain[..last]), &plain[last + 1..])
                } else {
                    digits(&plain)
                }
            }
            _ => plain.replace(',', "."),
        };
        let value = number.parse::<f64>().ok().filter(|value| value.is_finite());
        let value = value.ok_or_else(|| {
            Fault::new(Cause::CoordinateInvalid {
                column: name.to_owned(),
                text: text.to_owned(),
            })
        })?;
        match last {
            None => self.has_hundreds |= value.abs() >= 100.0,
            Some(last)
                if signs().count() == 1
                    && plain.len() - last == 4
                    && self.ambiguous.is_none()
                    && value.abs() >= 1.0 =>
            {
                let cause = Cause::CoordinateAmbiguous {
                    column: name.to_owned(),
                    text: text.to_owned(),
                };
                self.ambiguous = Some(Fault::new(cause));
            }
            Some(_) => {}
        }
        Ok(value)
    }

    /// # Errors
    /// Whole numbers stand beside others that may be thousands.
    pub(super) fn check(self) -> Result<(), Fault> {
        self.ambiguous.filter(|_| self.has_hundreds).map_or(Ok(()), Err)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_that_a_spreadsheet_has_changed_are_recognised() {
        for label in ["02. Jan", "2-Jan", "Jan 02", "02.01.2026", "2026-01-02", "1.00E+01"] {
            assert!(changed_by_a_spreadsheet(label).is_some(), "{label}");
        }
        for label in ["12", "A", "E1", "1E", "Box 1", "A-1", "1-2", "Mar", "12a"] {
            assert_eq!(changed_by_a_spreadsheet(label), None, "{label}");
        }
    }

    #[test]
    fn positions_are_read_as_each_country_writes_them() {
        for (text, expected) in [
            ("12.5", 12.5),
            ("12,5", 12.5),
            ("1.234,5", 1234.5),
            ("1,234.5", 1234.5),
            ("1 234", 1234.0),
            ("55 cm", 55.0),
            ("\u{2212}5", -5.0),
            ("1.234.567", 1_234_567.0),
        ] {
            assert_eq!(Positions::default().read("x", text), Ok(expected), "{text}");
        }
        let mut both = Positions::default();
        assert_eq!((both.read("x", "950"), both.read("x", "1.050")), (Ok(950.0), Ok(1.05)));
        assert!(both.check().is_err_and(|fault| fault.detail.contains("1.050")));
    }
}
