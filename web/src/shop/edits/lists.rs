//! Rows of a form, which are numbered by their position and merged by their ids.
//!
//! The attribute `data-lists` names the fields of each list, as in `id_# text_# areas_#_*; day-# starts-#`. `#` is the
//! number of the row, and `*` any other part of a name. The first field is the row's id. If users can edit that field,
//! a row whose id has changed at the same position is still the same row.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::controls::{EditForm, Kind};
use super::digests::{self, Digests, Values, first, is_same};

const SEPARATORS: [char; 5] = ['-', '_', '.', '[', ']'];

pub struct List<'a> {
    id: &'a str,
    /// With the id.
    patterns: Vec<&'a str>,
}

/// The fields of a submitted row.
#[derive(Default)]
struct Row {
    shown: Digests,
    values: Values,
}

impl Row {
    /// Names of the fields that the user has changed.
    fn edited(&self) -> BTreeSet<&String> {
        let differs = |name: &&String| digests::of_field(self.values.get(*name)).as_ref() != self.shown.get(*name);
        let names = self.shown.keys().chain(self.values.keys());
        names.filter(differs).collect()
    }
}

/// The number of the row in a field's name, and its place there.
fn number_in(pattern: &str, name: &str) -> Option<(usize, Range<usize>)> {
    let (mut parts, mut at, mut found) = (name.split(SEPARATORS), 0, None);
    for expected in pattern.split(SEPARATORS) {
        let part = parts.next()?;
        if expected == "#" {
            found = Some((part.parse::<u16>().ok()?.into(), at..at + part.len()));
        } else if expected != "*" && expected != part {
            return None;
        }
        at += part.len() + 1;
    }
    found.filter(|_| parts.next().is_none())
}

impl<'a> List<'a> {
    pub fn all(attribute: &'a str) -> impl Iterator<Item = Self> {
        attribute.split(';').filter_map(|list| {
            let patterns: Vec<&str> = list.split_whitespace().collect();
            let id = *patterns.first()?;
            Some(Self { id, patterns })
        })
    }

    fn number(&self, name: &str) -> Option<(usize, Range<usize>)> {
        self.patterns.iter().find_map(|it| number_in(it, name))
    }

    /// The name of the same field in another row.
    fn renamed(&self, name: &str, row: usize) -> String {
        let mut name = name.to_owned();
        if let Some((_, place)) = self.number(&name) {
            name.replace_range(place, &row.to_string());
        }
        name
    }

    fn ids(&self, fields: &Digests) -> BTreeMap<usize, BTreeSet<String>> {
        let fields = fields.iter();
        let ids = fields.filter_map(|(name, id)| Some((number_in(self.id, name)?.0, id.clone())));
        ids.collect()
    }

    fn take_rows(&self, shown: &mut Digests, values: &mut Values) -> BTreeMap<usize, Row> {
        let mut rows = BTreeMap::<usize, Row>::new();
        for (name, field) in std::mem::take(shown) {
            match self.number(&name) {
                Some((row, _)) => rows.entry(row).or_default().shown.insert(name, field),
                None => shown.insert(name, field),
            };
        }
        for (name, field) in std::mem::take(values) {
            match self.number(&name) {
                Some((row, _)) => rows.entry(row).or_default().values.insert(name, field),
                None => values.insert(name, field),
            };
        }
        rows
    }

    /// Gives the rows in `shown` and `values` the numbers that they have in `stored`, whose digests are `present`. New
    /// rows follow the stored ones. So does a row that was edited here and removed there: the result has the names of
    /// its edited fields.
    pub fn align(&self, shown: &mut Digests, values: &mut Values, stored: &EditForm, present: &Digests) -> Vec<String> {
        let (shown_ids, mut unmatched) = (self.ids(shown), self.ids(present));
        if shown_ids == unmatched {
            return Vec::new();
        }
        let offered = stored.controls.keys().filter_map(|it| self.number(it));
        let first_row = offered.map(|(row, _)| row).min().unwrap_or_default();
        let mut next = unmatched.keys().next_back().map_or(first_row, |last| last + 1);
        let mut targets = BTreeMap::new();
        for (row, id) in &shown_ids {
            if let Some((&target, _)) = unmatched.iter().find(|(_, it)| *it == id) {
                unmatched.remove(&target);
                targets.insert(*row, target);
            }
        }
        for row in shown_ids.keys() {
            let is_editable = stored.kind(&self.id.replace('#', &row.to_string())) == Some(Kind::Text);
            if is_editable && !targets.contains_key(row) && unmatched.remove(row).is_some() {
                targets.insert(*row, *row);
            }
        }
        let mut removed = Vec::new();
        for (number, row) in self.take_rows(shown, values) {
            let target = if let Some(&target) = targets.get(&number) {
                let fields = row.shown.into_iter();
                shown.extend(fields.map(|(name, it)| (self.renamed(&name, target), it)));
                target
            } else {
                let mut entered = row.edited();
                entered.retain(|name| digests::of_field(row.values.get(*name)).is_some());
                // A form that is sent twice finds the row that it has added.
                let is_stored = |other: &usize| {
                    entered.iter().all(|name| {
                        let theirs = stored.values.get(&self.renamed(name, *other));
                        is_same(first(row.values.get(*name)), first(theirs))
                    })
                };
                if entered.is_empty() || unmatched.keys().any(is_stored) {
                    continue;
                }
                let target = next;
                next += 1;
                if shown_ids.contains_key(&number) {
                    removed.extend(entered.iter().map(|name| self.renamed(name, target)));
                }
                // The defaults of an empty row are no change by the other side.
                for name in row.values.keys().map(|name| self.renamed(name, target)) {
                    shown.extend(present.get(&name).cloned().map(|it| (name, it)));
                }
                target
            };
            let fields = row.values.into_iter();
            values.extend(fields.map(|(name, it)| (self.renamed(&name, target), it)));
        }
        removed
    }
}
