//! Conversion of plain text to the HTML of emails.

use std::fmt::Write as _;

/// Punctuation characters that are stripped from the end of a URL when it is turned into a link, because they belong to
/// the surrounding sentence.
const BEHIND: [char; 9] = ['.', ',', ';', ':', '!', '?', ')', '"', '\''];

/// Escapes text for HTML. Line breaks become `<br>`.
pub fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\n' => escaped.push_str("<br>"),
            letter => escaped.push(letter),
        }
    }
    escaped
}

/// Converts plain text to HTML paragraphs. Empty lines separate the paragraphs.
pub fn paragraphs(text: &str) -> String {
    paragraphs_with(text, linked)
}

/// Like [`paragraphs`], but URLs stay text.
pub fn unlinked_paragraphs(text: &str) -> String {
    paragraphs_with(text, escaped)
}

fn paragraphs_with(text: &str, convert: fn(&str) -> String) -> String {
    let mut html = String::with_capacity(text.len() + 256);
    for paragraph in text.trim().split("\n\n") {
        let _ = write!(html, "<p style=\"margin:0 0 16px\">{}</p>", convert(paragraph));
    }
    html
}

/// Escapes text for HTML and turns its URLs into links. A link's visible text is always its URL.
pub fn linked(text: &str) -> String {
    let mut html = String::with_capacity(text.len() + 64);
    let mut rest = text;
    while let Some(start) = ["https://", "http://"].iter().filter_map(|kind| rest.find(kind)).min() {
        let (before, link) = rest.split_at(start);
        let end = link.find(|letter: char| letter.is_whitespace() || matches!(letter, '<' | '>'));
        let address = link[..end.unwrap_or(link.len())].trim_end_matches(BEHIND);
        html += &escaped(before);
        // A scheme without a host is not a link.
        match address.split_once("://") {
            Some((_, host)) if !host.is_empty() => {
                let address = escaped(address);
                let _ = write!(html, "<a href=\"{address}\" style=\"color:#14171c\">{address}</a>");
            }
            _ => html += &escaped(address),
        }
        rest = &link[address.len()..];
    }
    html + &escaped(rest)
}
