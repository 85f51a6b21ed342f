//! Tests and conversions of single cells.

use charts::formats::{clean, label};

/// No cell that is used is longer, so the rest of one is not examined.
const CELL_CHARS_MAX: usize = 600;

/// A cell's text on one line. `="0047"` and `'0047` are how systems keep the zeros of a code in spreadsheets.
pub fn tidy(cell: &str) -> String {
    let formula = cell.strip_prefix("=\"").and_then(|it| it.strip_suffix('"'));
    let number = cell.strip_prefix('\'').filter(|rest| is_digits(rest));
    let cell = spreadsheets::without_apostrophe(formula.or(number).unwrap_or(cell));
    let text = clean(&shortened(cell, CELL_CHARS_MAX)).into_owned();
    let is_placeholder = matches!(&*text, "-" | "--" | "–" | "—" | "NULL" | "null" | "n/a" | "N/A");
    if charts::is_visible(&text) && !is_placeholder {
        text
    } else {
        String::new()
    }
}

pub fn shortened(text: &str, chars_max: usize) -> String {
    match text.chars().nth(chars_max) {
        Some(_) => text.chars().take(chars_max - 1).chain(['…']).collect(),
        None => text.to_owned(),
    }
}

pub fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether `word` is in a list that is separated by spaces.
pub fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

pub fn has_digit(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_digit())
}

/// Whether a text has several words, of which one is of a language, as titles and remarks do and codes do not.
pub fn is_prose(text: &str) -> bool {
    let is_word = |word: &str| word.len() > 3 && !has_digit(word) && word.contains(char::is_lowercase);
    text.contains(' ') && text.split(' ').any(is_word)
}

/// As in `-20.00` and `€ -20`, but not `20,-`.
pub fn is_negative(text: &str) -> bool {
    text.split_once(['-', '−'])
        .is_some_and(|(before, after)| !before.contains(char::is_alphanumeric) && has_digit(after))
}

pub fn is_name(text: &str) -> bool {
    text.starts_with(char::is_alphabetic) && !text.contains('@') && !is_internal_id(text)
}

/// A UUID, a hash or a long number.
pub fn is_internal_id(text: &str) -> bool {
    let is_hex = |byte: u8| byte.is_ascii_hexdigit() || byte == b'-';
    is_digits(text) && text.len() > 5 || text.len() >= 16 && text.bytes().all(is_hex)
}

/// Reads `2`, `2.0`, `2E+00`, `+2`, `2x` and `2 tickets`.
pub fn count(text: &str) -> Option<u32> {
    let text = text.trim_start_matches(['+', 'x', '×', ' ']);
    let text = text.trim_end_matches(|letter: char| letter.is_alphabetic() || " .×".contains(letter));
    label(text.trim_end_matches("E+00")).parse().ok()
}
