//! Lines of a ticket list that are unlike their neighbours: titles, totals and headers in any language, and shifted
//! cells.

use api_types::imports::FindingCode;
use spreadsheets::Row;

use super::content::{has_digit, tidy};
use super::doubts::Doubt;
use super::layout::Layout;
use super::shape::most;

/// Rows from which the usual form is taken.
const SAMPLE_MAX: usize = 200;
/// More odd lines are a second kind of code.
const ODD_LINES_MAX: usize = 1_000;

/// The form that most codes of a list have.
pub struct CodeForm {
    has_digits: bool,
    has_spaces: bool,
    has_lower_case: bool,
    /// Of the codes with digits, sorted.
    lengths: Vec<usize>,
}

impl CodeForm {
    pub fn of(rows: &[Row<'_>], column: usize) -> Self {
        let codes = sample(rows).map(|row| row.text(column));
        let codes: Vec<&str> = codes.filter(|code| !code.is_empty()).collect();
        let numbered = codes.iter().filter(|code| has_digit(code));
        let mut lengths: Vec<usize> = numbered.map(|code| code.len()).collect();
        lengths.sort_unstable();
        Self {
            has_digits: !lengths.is_empty() && lengths.len() * 2 >= codes.len(),
            has_lower_case: most(&codes, |code| has_digit(code) && code.contains(char::is_lowercase)),
            has_spaces: most(&codes, |code| code.contains(' ')),
            lengths,
        }
    }

    /// A random code lacks digits now and then, but keeps its length and its alphabet.
    pub fn is_word(&self, text: &str) -> bool {
        let has_other_letters = !text.is_ascii() || !self.has_lower_case && text.contains(char::is_lowercase);
        self.has_digits && !has_digit(text) && (has_other_letters || self.lengths.binary_search(&text.len()).is_err())
    }

    fn usual_length(&self) -> usize {
        let median = self.lengths.get(self.lengths.len() / 2);
        median.copied().unwrap_or(0)
    }

    /// As in `70001, 70002` and `70001-70004`.
    fn has_several(&self, text: &str) -> bool {
        let is_code = |part: &&str| part.len() == self.usual_length() && has_digit(part);
        let signs: [&[char]; 2] = [&[' ', '\r', '\n', ',', ';', '/', '|'], &['-', '–']];
        text.len() > 2 * self.usual_length() && signs.iter().any(|signs| text.split(*signs).filter(is_code).count() > 1)
    }

    /// `next` is the following code, which is as short among running numbers.
    fn differs(&self, text: &str, next: Option<&str>) -> bool {
        let is_short = text.len() * 2 < self.usual_length() && next.is_none_or(|next| next.len() > text.len() + 1);
        self.has_digits && (is_short || text.contains(' ') && !self.has_spaces)
    }
}

/// Rows from the whole list.
fn sample<'a>(rows: &[Row<'a>]) -> impl Iterator<Item = Row<'a>> {
    rows.iter().copied().step_by(rows.len() / SAMPLE_MAX + 1)
}

fn is_capitalized(text: &str) -> bool {
    text.starts_with(char::is_uppercase)
        && text.contains(char::is_lowercase)
        && text
            .split(' ')
            .all(|word| !word.chars().skip(1).any(char::is_uppercase))
}

pub struct TicketPattern<'a> {
    rows: &'a [Row<'a>],
    key: usize,
    form: CodeForm,
    /// The other columns that most rows fill, and whether most have digits there.
    usual: Vec<(usize, bool)>,
}

impl<'a> TicketPattern<'a> {
    pub fn of(layout: &'a Layout<'a>, key: usize) -> Self {
        let rows: Vec<Row<'_>> = sample(&layout.rows).collect();
        let width = rows.iter().map(|row| row.width).min().unwrap_or(0);
        let width = layout.header.map_or(width, |header| header.width);
        let filled = (0..width).filter(|at| *at != key && most(&rows, |row| !row.text(*at).is_empty()));
        Self {
            rows: &layout.rows,
            key,
            form: CodeForm::of(&layout.rows, key),
            usual: filled
                .map(|at| (at, most(&rows, |row| has_digit(row.text(at)))))
                .collect(),
        }
    }

    /// In the order of their lines.
    pub fn odd_lines(&self) -> Vec<(u64, Doubt)> {
        let odd = (0..self.rows.len()).filter_map(|at| Some((self.rows[at], self.is_blocking(at)?)));
        let odd: Vec<_> = odd.take(ODD_LINES_MAX + 1).collect();
        let doubt = |(row, is_blocking): &(Row<'_>, bool)| {
            let doubt = Doubt::new(FindingCode::LineUnclear, self.key, &tidy(row.text(self.key)));
            (row.line, doubt.blocking_if(*is_blocking).among(odd.len(), "unusual"))
        };
        odd.iter().filter(|_| odd.len() <= ODD_LINES_MAX).map(doubt).collect()
    }

    /// `None` for an ordinary row.
    fn is_blocking(&self, at: usize) -> Option<bool> {
        let (row, next) = (self.rows[at], self.rows.get(at + 1));
        let code = row.text(self.key);
        if self.form.has_several(code) {
            return Some(true);
        }
        let is_word = self.form.is_word(code);
        if !is_word && !self.form.differs(code, next.map(|row| row.text(self.key))) {
            return None;
        }
        let deviates =
            |(at, has_digits): &&(usize, bool)| row.text(*at).is_empty() || has_digit(row.text(*at)) != *has_digits;
        let deviations = self.usual.iter().filter(deviates).count();
        let is_unlike = deviations * 2 > self.usual.len();
        (is_word || is_unlike).then(|| is_unlike || is_capitalized(code))
    }
}
