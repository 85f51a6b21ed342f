//! Recognition of documents that are markup.

use std::iter::successors;

use crate::html_tokens::{Token, tokens};

/// Lines before the markup, such as a warning of the exporting program.
const PREAMBLE_LINES_MAX: usize = 5;

/// Whether a text is HTML, XML or a web archive. A list can start with `<ada@example.org>`, and have markup in its
/// cells.
pub(crate) fn is_markup(text: &str) -> bool {
    let text = text.trim_start();
    let first_tag = |text: &str| match text.starts_with('<').then(|| tokens(text).next()) {
        Some(Some(Token::Start(tag))) => Some(tag),
        _ => None,
    };
    let line_starts = successors(Some(text), |rest| Some(rest.split_once('\n')?.1));
    ["<!", "<?", "MIME-Version:"]
        .iter()
        .any(|start| text.starts_with(start))
        || first_tag(text).is_some_and(|tag| !tag.name.contains(&b'@') && text.contains("</"))
        || line_starts
            .take(PREAMBLE_LINES_MAX)
            .filter_map(|rest| first_tag(rest.trim_start()))
            .any(|tag| tag.is_any(&["html", "table"]))
}

/// Whether markup is HTML with a table. Drawings can have one inside, and web archives encode theirs.
pub(crate) fn has_table(text: &str) -> bool {
    let mut tags = tokens(text).filter_map(|token| match token {
        Token::Start(tag) => Some(tag),
        _ => None,
    });
    !text.trim_start().starts_with("MIME-Version:")
        && tags.next().is_some_and(|root| !root.is("svg"))
        && tags.any(|tag| tag.is_any(&["td", "th"]))
}
