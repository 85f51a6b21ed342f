//! Text format of held-back seats: `Stalls 3: 1-10, 12`, with one row per line.
//!
//! A row without numbers means all of its seats, and a block without a row all of its rows. In a hall with one block,
//! its name can be left out.
//!
//! Rows and chairs are indexed, so the work grows with the sum of hall and text. A seat that is named many times counts
//! once.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use catalogue::{DocumentId, text};
use charts::{GridRow, Hall, Places, Section};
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
        let ids = ids(&loaded.hall, known).into_iter().collect();
        input.set("held_back", of_ids(&loaded.hall, &ids));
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
struct Row<'a> {
    block: &'a str,
    label: &'a str,
    chairs: Vec<&'a str>,
}

/// All rows. A row with several categories is one row.
fn rows(hall: &Hall) -> Vec<Row<'_>> {
    let (mut rows, mut positions) = (Vec::new(), BTreeMap::new());
    for section in &hall.sections {
        let block = hall.block_of(section).name.as_str();
        for row in grid_rows(section) {
            let label = row.label.as_str();
            let at = *positions.entry((block, label)).or_insert(rows.len());
            if at == rows.len() {
                rows.push(Row {
                    block,
                    label,
                    chairs: Vec::new(),
                });
            }
            rows[at].chairs.extend(row.chairs.iter().map(|chair| &*chair.number));
        }
    }
    rows
}

fn grid_rows(section: &Section) -> &[GridRow] {
    match &section.places {
        Places::Seated { rows, .. } => rows,
        Places::Standing { .. } => &[],
    }
}

/// Words in small letters. `Row` stands between block and number, or is left out.
fn words(text: &str) -> String {
    let words = text.split_whitespace().map(str::to_lowercase);
    let words = words.filter(|word| !matches!(word.as_str(), "row" | "reihe"));
    words.collect::<Vec<_>>().join(" ")
}

/// A row or a block. A block is identified by the index of its first row.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Named {
    Row(usize),
    Block(usize),
}

/// Rows and blocks by the [`words`] of their names. Of equal names, the first row has precedence.
fn by_name(rows: &[Row<'_>]) -> BTreeMap<String, Named> {
    let has_one_block = rows.windows(2).all(|pair| pair[0].block == pair[1].block);
    let (mut names, mut blocks) = (BTreeMap::new(), BTreeMap::new());
    for (at, row) in rows.iter().enumerate() {
        let name = words(&format!("{} {}", row.block, row.label));
        names.entry(name).or_insert(Named::Row(at));
        if has_one_block {
            names.entry(words(row.label)).or_insert(Named::Row(at));
        }
        blocks.entry(row.block).or_insert(at);
    }
    for at in blocks.into_values().collect::<BTreeSet<_>>() {
        names.entry(words(rows[at].block)).or_insert(Named::Block(at));
    }
    names
}

/// The field `held_back` of the API, with at most one entry for each row and block.
///
/// # Errors
/// The first line that names no seats of the hall.
pub fn read(hall: &Hall, text: &str) -> Result<Vec<Value>, String> {
    let rows = rows(hall);
    let names = by_name(&rows);
    let (mut whole, mut partial) = (BTreeSet::new(), BTreeMap::new());
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (name, seats) = line.split_once(':').unwrap_or((line, ""));
        match (names.get(&words(name)), seats.trim()) {
            (Some(named), "") => _ = whole.insert(*named),
            (Some(&Named::Row(at)), seats) => {
                let choice = partial.entry(at).or_insert_with(|| Choice::of(&rows[at]));
                choice.add(seats).ok_or(line)?;
            }
            _ => return Err(line.to_owned()),
        }
    }
    partial.retain(|at, _| !whole.contains(&Named::Row(*at)));
    let of_row =
        |at: usize, seats: Option<Vec<&str>>| json!({ "block": rows[at].block, "row": rows[at].label, "seats": seats });
    let whole = whole.into_iter().map(|named| match named {
        Named::Row(at) => of_row(at, None),
        Named::Block(at) => json!({ "block": rows[at].block }),
    });
    let partial = partial
        .into_iter()
        .map(|(at, choice)| of_row(at, Some(choice.into_chairs())));
    Ok(whole.chain(partial).collect())
}

/// The chosen chairs of a row.
struct Choice<'a> {
    /// All of its chairs with their numbers, sorted.
    chairs: Vec<(Option<u32>, &'a str)>,
    /// Indexes of `chairs`. They can overlap.
    chosen: Vec<Range<usize>>,
}

impl<'a> Choice<'a> {
    fn of(row: &Row<'a>) -> Self {
        let mut chairs: Vec<_> = row.chairs.iter().map(|it| (number(it), *it)).collect();
        chairs.sort_unstable();
        Self {
            chairs,
            chosen: Vec::new(),
        }
    }

    /// Adds the chairs that `1-10, 12` names; `None` if one of the parts names none.
    fn add(&mut self, text: &str) -> Option<()> {
        let parts = text.split([',', ';']).map(str::trim);
        for part in parts.filter(|part| !part.is_empty()) {
            let range = part.split_once(['-', '–']);
            let range = range.and_then(|(from, to)| Some((number(from)?, number(to)?)));
            let (chairs, single) = (&self.chairs, (number(part), part));
            let found = match range {
                Some((from, to)) => {
                    chairs.partition_point(|it| it.0 < Some(from))..chairs.partition_point(|it| it.0 <= Some(to))
                }
                None => chairs.partition_point(|it| *it < single)..chairs.partition_point(|it| *it <= single),
            };
            if found.is_empty() {
                return None;
            }
            self.chosen.push(found);
        }
        Some(())
    }

    fn into_chairs(mut self) -> Vec<&'a str> {
        self.chosen.sort_unstable_by_key(|range| range.start);
        let (mut chairs, mut end) = (Vec::new(), 0);
        for range in self.chosen {
            let start = range.start.max(end);
            end = range.end.max(end);
            chairs.extend(self.chairs[start..end].iter().map(|(_, chair)| *chair));
        }
        chairs
    }
}

fn number(text: &str) -> Option<u32> {
    text.trim().parse().ok()
}

/// The seats with these ids, in the form in which [`read`] understands them.
pub fn of_ids(hall: &Hall, ids: &BTreeSet<String>) -> String {
    if ids.is_empty() {
        return String::new();
    }
    let sections = hall.sections.iter().map(|it| (it.name.as_str(), it));
    let sections: BTreeMap<&str, &Section> = sections.collect();
    let mut by_row = BTreeMap::<(&str, &str), BTreeSet<&str>>::new();
    for id in ids {
        if let Some((section, row, number)) = catalogue::seat_ids::parse_seat_id(id)
            && let Some(&section) = sections.get(section)
            && let Some((row, chair)) = section.chair(row - 1, number - 1)
        {
            let name = (hall.block_of(section).name.as_str(), row.label.as_str());
            by_row.entry(name).or_default().insert(&*chair.number);
        }
    }
    let mut lines = Vec::new();
    for row in rows(hall) {
        let Some(held) = by_row.get(&(row.block, row.label)) else {
            continue;
        };
        let is_held = |chair: &str| held.contains(chair);
        let name = format!("{} {}", row.block, row.label);
        lines.push(if row.chairs.iter().copied().all(is_held) {
            name
        } else {
            format!("{name}: {}", ranges(&row.chairs, is_held))
        });
    }
    lines.join("\n")
}

/// Ids of the seats that the API's field `held_back` names, from the front row on.
pub fn ids(hall: &Hall, held_back: &[Value]) -> Vec<String> {
    // Chairs by block and row. `None` stands for all rows, or all chairs.
    let mut named = BTreeMap::<_, BTreeSet<Option<&str>>>::new();
    for held in held_back {
        let chairs = named.entry((held["block"].as_str(), held["row"].as_str())).or_default();
        match held["seats"].as_array() {
            Some(seats) => chairs.extend(seats.iter().filter_map(Value::as_str).map(Some)),
            None => _ = chairs.insert(None),
        }
    }
    let mut found = Vec::new();
    for section in &hall.sections {
        let block = Some(hall.block_of(section).name.as_str());
        for (number, row) in (1u16..).zip(grid_rows(section)) {
            let sets = [None, Some(row.label.as_str())].map(|row| named.get(&(block, row)));
            for chair in &row.chairs {
                let mut sets = sets.iter().flatten();
                if sets.any(|it| it.contains(&None) || it.contains(&Some(&*chair.number))) {
                    found.push(format!("{}-{number}-{}", section.name, chair.column + 1));
                }
            }
        }
    }
    found
}

/// The chairs for which `is_held` is true, with those that follow each other as `1-10`.
fn ranges(chairs: &[&str], is_held: impl Fn(&str) -> bool) -> String {
    let chairs = chairs.iter().copied();
    let numbered = chairs.clone().filter_map(|chair| Some((number(chair)?, chair)));
    let mut numbered: Vec<(u32, &str)> = numbered.collect();
    numbered.sort_unstable();
    let others = chairs.filter(|chair| number(chair).is_none() && is_held(chair));
    let mut parts: Vec<String> = others.map(str::to_owned).collect();
    let runs = numbered.split(|(_, chair)| !is_held(chair));
    parts.extend(runs.filter_map(|run| match run {
        [] => None,
        [(_, one)] => Some((*one).to_owned()),
        [(_, first), .., (_, last)] => Some(format!("{first}-{last}")),
    }));
    parts.join(", ")
}
