//! VAT ids. They are stored and printed as they are written, because some countries prescribe spaces:
//! `CHE-123.456.788 MWST`.

use api_types::problem::Problem;

use super::countries;

const CHARS_MAX: usize = 30;

/// A VAT id without spaces and in capitals. E-invoices use this form, and earlier releases stored it.
pub fn compact(id: &str) -> String {
    let id: String = id.split_whitespace().collect();
    id.to_ascii_uppercase()
}

/// Validates a VAT id, and returns the form to store; an empty string if no id is given. The id is stored as typed,
/// except that repeated spaces are collapsed and the country prefix is normalized. If the prefix was not typed in
/// capitals, the whole id is capitalized.
///
/// # Errors
/// The id lacks a country code, or has an invalid length or character.
pub fn read(field: &str, text: Option<&str>) -> Result<String, Problem> {
    let words: Vec<&str> = text.unwrap_or_default().split_whitespace().collect();
    let written = words.join(" ");
    let id = compact(&written);
    if id.is_empty() {
        return Ok(id);
    }
    let (code, number) = id.split_at_checked(2).unwrap_or((&id, ""));
    let is_number = (2..=CHARS_MAX - 2).contains(&number.len())
        && number
            .bytes()
            .all(|letter| letter.is_ascii_alphanumeric() || b"-.+*".contains(&letter));
    let Some(prefix) = countries::vat_prefix(code).filter(|_| is_number) else {
        let detail = "with the letters of its country, as in DE123456789";
        return Err(Problem::field(field, detail));
    };
    let written = if written.starts_with(code) {
        written
    } else {
        written.to_ascii_uppercase()
    };
    let rest = written.strip_prefix(code);
    let rest = rest.filter(|_| written.len() <= CHARS_MAX);
    Ok(format!("{prefix}{}", rest.unwrap_or(number)))
}
