//! Text format of held-back seats: `Stalls 3: 1-10, 12`, with one row per line.
//!
//! A row without numbers means all of its seats, and a block without a row all of its rows. In a hall with one block, its name can be
//! left out.

use std::collections::BTreeSet;

use catalogue::{DocumentId, text};
use charts::Hall;
use locale::format::fill;
use serde_json::{Value, json};
use web::shop::Shop;

use super::draft::{Draft, put};
use super::form_state::FormState;
use crate::texts::CorrectTexts;

/// Fills the field of a draft's form.
pub fn show(shop: &Shop, draft: &Draft, input: &mut FormState) {
    let chart = text::parse_id(draft.text("chart")).map(DocumentId);
    let loaded = chart.and_then(|chart| shop.state.hall(chart));
    let known = draft.event.get("held_back").and_then(Value::as_array);
    if let (Some(loaded), Some(known)) = (loaded, known) {
        let is_held_back = |block: &str, row: &str, chair: &str| names(known, block, row, chair);
        input.set("held_back", write(&loaded.hall, is_held_back));
    }
}

/// Changes the draft as its form says. What is wrong is noted at the field.
pub fn change(shop: &Shop, c: &CorrectTexts, input: &mut FormState, draft: &mut Draft) {
    let chart = text::parse_id(draft.text("chart")).map(DocumentId);
    let Some(loaded) = chart.and_then(|chart| shop.state.hall(chart)) else {
        return;
    };
    match read(&loaded.hall, input.get("held_back")) {
        Ok(seats) => {
            let seats = Some(json!(seats)).filter(|seats| *seats != json!([]));
            put(&mut draft.event, "held_back", seats);
        }
        Err(line) => input.refuse("held_back", fill(c.no_seats, &[&line])),
    }
}

/// A row of the hall with its chairs, as they are painted.
struct Row {
    block: String,
    label: String,
    chairs: Vec<String>,
}

/// All rows. A row with several categories is one row.
fn rows(hall: &Hall) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    for section in &hall.sections {
        let charts::Places::Seated { rows: painted, .. } = &section.places else {
            continue;
        };
        let block = &hall.block_of(section).name;
        for row in painted {
            let chairs = row.chairs.iter().map(|chair| chair.number.to_string());
            let known = rows
                .iter_mut()
                .find(|known| (&known.block, &known.label) == (block, &row.label));
            match known {
                Some(known) => known.chairs.extend(chairs),
                None => rows.push(Row {
                    block: block.clone(),
                    label: row.label.clone(),
                    chairs: chairs.collect(),
                }),
            }
        }
    }
    rows
}

/// Words in small letters. `Row` stands between block and number, or is left out.
fn words(text: &str) -> String {
    let words = text.split_whitespace().map(str::to_lowercase);
    let words = words.filter(|word| !matches!(word.as_str(), "row" | "reihe"));
    words.collect::<Vec<_>>().join(" ")
}

/// The field `held_back` of the API.
///
/// # Errors
/// The first line that names no seats of the hall.
pub fn read(hall: &Hall, text: &str) -> Result<Vec<Value>, String> {
    let rows = rows(hall);
    let has_one_block = rows.windows(2).all(|pair| pair[0].block == pair[1].block);
    let mut held_back = Vec::new();
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (name, seats) = line.split_once(':').unwrap_or((line, ""));
        let (name, seats) = (words(name), seats.trim());
        let is_row = |row: &&Row| {
            words(&format!("{} {}", row.block, row.label)) == name
                || has_one_block && words(&row.label) == name
        };
        if let Some(row) = rows.iter().find(is_row) {
            let chosen = match seats {
                "" => None,
                seats => Some(chairs(row, seats).ok_or_else(|| line.to_owned())?),
            };
            held_back.push(json!({ "block": row.block, "row": row.label, "seats": chosen }));
            continue;
        }
        let block = rows.iter().find(|row| words(&row.block) == name);
        let block = block.filter(|_| seats.is_empty());
        let block = block.ok_or_else(|| line.to_owned())?;
        held_back.push(json!({ "block": block.block }));
    }
    Ok(held_back)
}

/// The chairs that `1-10, 12` names; `None` if one of the parts names none.
fn chairs(row: &Row, text: &str) -> Option<Vec<String>> {
    let mut chosen = Vec::new();
    let parts = text.split([',', ';']).map(str::trim);
    for part in parts.filter(|part| !part.is_empty()) {
        let range = part.split_once(['-', '–']);
        let range = range.and_then(|(from, to)| Some((number(from)?, number(to)?)));
        let before = chosen.len();
        let is_meant = |chair: &&String| match range {
            Some((from, to)) => number(chair).is_some_and(|chair| (from..=to).contains(&chair)),
            None => chair.as_str() == part,
        };
        chosen.extend(row.chairs.iter().filter(is_meant).cloned());
        if chosen.len() == before {
            return None;
        }
    }
    Some(chosen)
}

fn number(text: &str) -> Option<u32> {
    text.trim().parse().ok()
}

/// Seats in the form in which [`read`] understands them. `is_held_back` gets block, row and chair.
pub fn write(hall: &Hall, is_held_back: impl Fn(&str, &str, &str) -> bool) -> String {
    let mut lines = Vec::new();
    for row in rows(hall) {
        let held = |chair: &&String| is_held_back(&row.block, &row.label, chair);
        let count = row.chairs.iter().filter(held).count();
        let name = format!("{} {}", row.block, row.label);
        match count {
            0 => {}
            all if all == row.chairs.len() => lines.push(name),
            _ => lines.push(format!("{name}: {}", ranges(&row.chairs, held))),
        }
    }
    lines.join("\n")
}

/// The seats with these ids, as [`write()`] does it.
pub fn of_ids(hall: &Hall, ids: &BTreeSet<String>) -> String {
    let mut names = BTreeSet::new();
    for id in ids {
        let Some((section, row, number)) = catalogue::seat_ids::parse_seat_id(id) else {
            continue;
        };
        if let Some(section) = hall.section(section)
            && let Some((row, chair)) = section.chair(row - 1, number - 1)
        {
            let block = hall.block_of(section).name.clone();
            names.insert((block, row.label.clone(), chair.number.to_string()));
        }
    }
    write(hall, |block, row, chair| {
        names.contains(&(block.to_owned(), row.to_owned(), chair.to_owned()))
    })
}

/// Ids of the seats that the API's field `held_back` names, from the front row on.
pub fn ids(hall: &Hall, held_back: &[Value]) -> Vec<String> {
    let mut found = Vec::new();
    for section in &hall.sections {
        let charts::Places::Seated { rows, .. } = &section.places else {
            continue;
        };
        let block = &hall.block_of(section).name;
        for (number, row) in (1u16..).zip(rows) {
            let chairs = row.chairs.iter();
            let named = chairs.filter(|chair| names(held_back, block, &row.label, &chair.number));
            found.extend(
                named.map(|chair| format!("{}-{number}-{}", section.name, chair.column + 1)),
            );
        }
    }
    found
}

/// Whether the API's field `held_back` names a chair.
pub fn names(held_back: &[Value], block: &str, row: &str, chair: &str) -> bool {
    held_back.iter().any(|held| {
        let chairs = held["seats"].as_array();
        held["block"] == block
            && (held["row"].is_null() || held["row"] == row)
            && chairs.is_none_or(|chairs| chairs.iter().any(|name| name == chair))
    })
}

/// The chairs for which `held` is true, with those that follow each other as `1-10`.
fn ranges(chairs: &[String], held: impl Fn(&&String) -> bool) -> String {
    let mut numbered: Vec<(u32, &String)> = chairs
        .iter()
        .filter_map(|chair| Some((number(chair)?, chair)))
        .collect();
    numbered.sort_unstable();
    let others = chairs.iter().filter(|chair| number(chair).is_none());
    let mut parts: Vec<String> = others.filter(&held).cloned().collect();
    let runs = numbered.split(|(_, chair)| !held(chair));
    parts.extend(runs.filter_map(|run| match run {
        [] => None,
        [(_, one)] => Some((*one).clone()),
        [(_, first), .., (_, last)] => Some(format!("{first}-{last}")),
    }));
    parts.join(", ")
}
