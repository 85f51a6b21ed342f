//! Checks of the texts that people enter.

const BANK_DETAILS_CHARS_MAX: usize = 500;

/// Whether people can read the text, and it has no second line.
pub fn is_line(text: &str, chars_max: usize) -> bool {
    text.chars().count() <= chars_max && !text.chars().any(char::is_control) && charts::is_visible(text)
}

/// A text of several lines, which end with `\n`. `None` if it is too long, or has characters that cannot be shown.
pub fn lines(text: &str, chars_max: usize) -> Option<String> {
    let text = text.replace("\r\n", "\n").trim().to_owned();
    let is_strange = |letter: char| letter.is_control() && !matches!(letter, '\n' | '\t');
    let is_valid = text.chars().count() <= chars_max && !text.contains(is_strange);
    is_valid.then_some(text)
}

/// The text that tells customers where to pay by bank transfer.
///
/// # Errors
/// A description of the expected format.
pub fn bank_details(given: &str) -> Result<String, String> {
    let text = lines(given, BANK_DETAILS_CHARS_MAX).filter(|text| charts::is_visible(text));
    text.ok_or_else(|| format!("1 to {BANK_DETAILS_CHARS_MAX} characters"))
}
