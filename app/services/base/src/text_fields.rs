//! Checks of the texts that people enter.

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
