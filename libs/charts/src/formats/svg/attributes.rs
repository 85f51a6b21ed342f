//! Chairs whose attributes have names that another program gave them: `data-row` with `data-column`, `seat-key`, or a
//! JSON object.

use std::collections::BTreeMap;

use quick_xml::events::BytesStart;
use serde_json::Value;

use super::parts::{Context, DEFAULT_BLOCK};
use crate::Fault;
use crate::formats::labels::{label, words};
use crate::formats::vocabulary::{ROW, SEAT, has, place};

const NUMBER: &[&str] = &["number", "num", "no", "nr", "column", "col"];

/// The number of a chair, whose row is put into `context`. `None` if the attributes do not tell both.
pub(super) fn seat(element: &BytesStart<'_>, context: &mut Context) -> Result<Option<String>, Fault> {
    let mut found = Found::default();
    for attribute in element.attributes().with_checks(false).flatten() {
        let Some(key) = known_key(attribute.key.as_ref()) else {
            continue;
        };
        let value = quick_xml::escape::unescape(&attribute.value).unwrap_or_default();
        if value.starts_with('{') {
            let members: BTreeMap<String, Value> = serde_json::from_str(&value).unwrap_or_default();
            members
                .iter()
                .for_each(|(key, value)| found.add(key, value.as_str().unwrap_or(&value.to_string())));
        } else {
            found.add(key, &value);
        }
    }
    let Found { row, number, column } = found;
    let (row, number) = match (row, number.clone().or(column.filter(|_| !context.row.is_empty()))) {
        (_, None) => return Ok(None),
        (Some(row), Some(number)) => (row, number),
        (None, Some(number)) => match place(&number) {
            Some(place) => {
                if !place.block.is_empty() && &*context.block == DEFAULT_BLOCK {
                    context.block = place.block.into();
                }
                (place.row, place.number)
            }
            None if !context.row.is_empty() => (context.row.to_string(), number),
            None => return Ok(None),
        },
    };
    let is_label = |text: &str| (1..=5).contains(&text.chars().count()) && text.chars().all(char::is_alphanumeric);
    if !is_label(&row) || !is_label(&number) || !number.contains(|letter: char| letter.is_ascii_digit()) {
        return Ok(None);
    }
    context.row = row.into();
    Ok(Some(number))
}

/// The name without `data-`, if it can be about a seat.
fn known_key(key: &str) -> Option<&str> {
    let plain = key.strip_prefix("data-");
    let is_about = ["seat", "row", "place"].iter().any(|word| key.contains(word));
    plain.or(is_about.then_some(key))
}

#[derive(Default)]
struct Found {
    row: Option<String>,
    number: Option<String>,
    /// A number, if there is a row as well.
    column: Option<String>,
}

impl Found {
    fn add(&mut self, key: &str, value: &str) {
        let words = words(key);
        let has_word = |list: &[&str]| words.iter().any(|word| has(list, word));
        let value = Some(label(value).into_owned()).filter(|value| !value.is_empty());
        match () {
            () if has_word(&["id", "guid", "uuid", "count", "type"]) => {}
            () if has_word(ROW) => self.row = value,
            () if has_word(SEAT) => self.number = value,
            () if has_word(NUMBER) => self.column = value,
            () => {}
        }
    }
}
