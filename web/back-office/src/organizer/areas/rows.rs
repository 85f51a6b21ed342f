//! Rows of a form that can be added and removed without scripts.
//!
//! The entry `rows` of the form's state lists their numbers. A stored row has its index as its number, also after
//! earlier ones are removed.

use std::collections::BTreeSet;

use crate::organizer::form_state::FormState;

pub fn write(input: &mut FormState, rows: impl IntoIterator<Item = usize>) {
    let rows: Vec<String> = rows.into_iter().map(|it| it.to_string()).collect();
    input.set("rows", rows.join(","));
}

/// Notes the rows of a submitted form: those that have the field `prefix` with their number.
pub fn find(input: &mut FormState, prefix: &str) {
    let numbers = input
        .fields()
        .filter_map(|name| name.strip_prefix(prefix)?.parse().ok());
    let numbers: BTreeSet<usize> = numbers.collect();
    write(input, numbers);
}

pub fn read(input: &FormState, max: usize) -> Vec<usize> {
    let rows = input.get("rows").split(',').take(max);
    let rows = rows.filter_map(|it| it.parse::<u16>().ok().map(usize::from));
    rows.collect::<BTreeSet<_>>().into_iter().collect()
}

/// Carries out the button `add` or `remove`. `false` if the form was sent with another one.
pub fn edit(input: &mut FormState, stored: usize, max: usize) -> bool {
    let mut rows = read(input, max);
    if let Ok(removed) = input.get("remove").parse::<usize>() {
        rows.retain(|it| *it != removed);
    } else if input.is("add", "1") {
        rows.push(rows.last().map_or(0, |last| last + 1).max(stored));
    } else {
        return false;
    }
    write(input, rows);
    true
}
