//! Validation of the fields that the addresses of sellers and of invoices have in common.

use api_types::problem::Problem;
use base::text_fields::is_line;

use super::countries;

pub const LINE_CHARS_MAX: usize = 200;

pub const ID_CHARS_MAX: usize = 30;

pub fn line(field: &str, text: &str, chars_max: usize) -> Result<String, Problem> {
    let text = text.trim();
    if is_line(text, chars_max) {
        Ok(text.to_owned())
    } else {
        Err(Problem::field(
            field,
            format!("1 to {chars_max} characters in one line"),
        ))
    }
}

/// Validates a country field, and returns its ISO 3166-1 code.
pub fn country(field: &str, text: &str) -> Result<String, Problem> {
    let text = text.trim().to_ascii_uppercase();
    let code = countries::country(&text).map(str::to_owned);
    code.ok_or_else(|| Problem::field(field, "the two letters of a country, as in DE"))
}

/// Validates a postcode field. It may be empty unless `country` is known to have postcodes.
pub fn postcode(field: &str, text: &str, country: &str) -> Result<String, Problem> {
    if text.trim().is_empty() && !countries::has_postcodes(country) {
        Ok(String::new())
    } else {
        line(field, text, ID_CHARS_MAX)
    }
}
