//! CSV that a double click opens rightly.

use std::borrow::Cow;

use crate::{Cell, Column, decimal};

/// Without it, Excel reads accents as signs.
const MARK: &str = "\u{feff}";

/// Lines that were written, and not taken yet.
pub(crate) struct Lines {
    separator: char,
    point: char,
    text: String,
}

impl Lines {
    pub fn new(separator: char, point: char, columns: &[Column]) -> Self {
        let mut lines = Self {
            separator,
            point,
            text: MARK.to_owned(),
        };
        let names: Vec<Cell> = columns.iter().map(|column| Cell::from(&*column.name)).collect();
        lines.add(&names);
        lines
    }

    pub fn add(&mut self, cells: &[Cell]) {
        for (number, cell) in cells.iter().enumerate() {
            if number > 0 {
                self.text.push(self.separator);
            }
            self.text += &match cell {
                Cell::Text(cell) => quoted(&with_apostrophe(cell), self.separator).into_owned(),
                Cell::Whole(number) => number.to_string(),
                Cell::Amount(amount, decimals) => decimal(*amount, *decimals, self.point),
                Cell::Time(at) => time(*at, "%Y-%m-%d %H:%M:%S"),
                Cell::Day(at) => time(*at, "%Y-%m-%d"),
            };
        }
        self.text += "\r\n";
    }

    pub fn take(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.text).into_bytes()
    }
}

fn quoted(cell: &str, separator: char) -> Cow<'_, str> {
    if cell.contains([separator, '"', '\n', '\r', ',', ';', '\t']) {
        format!("\"{}\"", cell.replace('"', "\"\"")).into()
    } else {
        cell.into()
    }
}

fn time(at: u64, form: &str) -> String {
    let at = i64::try_from(at)
        .ok()
        .and_then(|at| jiff::Timestamp::from_millisecond(at).ok());
    at.map_or(String::new(), |at| at.strftime(form).to_string())
}

/// Whether a spreadsheet would calculate this text.
fn is_formula(text: &str) -> bool {
    text.starts_with(['=', '+', '-', '@', '\t', '\r']) && text.parse::<f64>().is_err()
}

/// Text that a spreadsheet shows as it is: an apostrophe in front says so.
pub fn with_apostrophe(text: &str) -> Cow<'_, str> {
    if is_formula(text.trim_start_matches('\'')) {
        format!("'{text}").into()
    } else {
        text.into()
    }
}

/// The text that [`with_apostrophe`] has made safe.
pub fn without_apostrophe(field: &str) -> &str {
    let text = field.strip_prefix('\'');
    text.filter(|text| is_formula(text.trim_start_matches('\'')))
        .unwrap_or(field)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Kind, Table};

    /// A note such as `=HYPERLINK(...)` became a link in the spreadsheet of whoever opened the exported plan.
    #[test]
    fn text_stays_text_in_spreadsheets_and_comes_back_unchanged() {
        for text in [
            "=1+1", "+49 30 1", "@here", "-x", "'=1", "''=1", "-1", "'t Zand", "A", "",
        ] {
            let exported = with_apostrophe(text);
            assert!(!is_formula(&exported), "{exported}");
            assert_eq!(without_apostrophe(&exported), text);
        }
    }

    #[test]
    fn each_country_gets_its_separators() {
        let cells = vec![
            Cell::from("Müller; \"Söhne\""),
            Cell::Amount(-123_456, 2),
            Cell::Amount(500, 0),
            Cell::Time(0),
            Cell::from("=1"),
        ];
        let table = Table {
            columns: vec!["name", "amount", "yen", "date", "note"],
            lines: vec![cells],
        };
        let text = |kind| String::from_utf8(table.write(kind).expect("small")).expect("a text");
        let german =
            "\u{feff}name;amount;yen;date;note\r\n\"Müller; \"\"Söhne\"\"\";-1234,56;500;1970-01-01 00:00:00;'=1\r\n";
        assert_eq!(text(Kind::De), german);
        assert!(text(Kind::En).contains("\"Müller; \"\"Söhne\"\"\",-1234.56,500,"));
    }
}
