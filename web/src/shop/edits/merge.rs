//! Three-way merge of a form's fields.
//!
//! The attribute `data-groups` names fields that only make sense together, as in `starts doors; venue address`. If both
//! sides have changed a group, each of its differences is a conflict.

use super::controls::{EditForm, Kind};
use super::digests::{self, Digests, Values, first, is_same};
use super::lists::List;

pub struct Merged {
    /// A field with a conflict has the submitted value.
    pub values: Values,
    pub conflicts: Vec<Conflict>,
}

/// A field that both sides have changed.
pub struct Conflict {
    pub name: String,
    /// The other side has removed its row.
    pub is_removed: bool,
}

/// In place of a digest: the field had a conflict, and the user has chosen neither value.
pub const UNDECIDED: &str = "undecided";

/// The differing fields of the groups that both sides have changed.
fn contested<'a>(shown: &Digests, values: &Values, stored: &'a EditForm) -> impl Iterator<Item = &'a str> {
    stored.groups.split(';').flat_map(move |group| {
        let differs = |name: &&str| {
            let (own, theirs) = (values.get(*name), stored.values.get(*name));
            stored.kind(name).is_some() && !is_same(first(own), first(theirs))
        };
        let names = Vec::from_iter(group.split_whitespace().filter(differs));
        let has_changed = |side: &Values| {
            let mut names = names.iter();
            names.any(|name| digests::of_field(side.get(*name)).as_ref() != shown.get(*name))
        };
        if has_changed(values) && has_changed(&stored.values) {
            names
        } else {
            Vec::new()
        }
    })
}

/// The `stored` values with the changes that lead from `shown` to `values`.
pub fn merge(mut shown: Digests, mut values: Values, stored: &EditForm) -> Merged {
    let present = stored.digests();
    let mut conflicts = Vec::new();
    for list in List::all(&stored.lists) {
        let removed = list.align(&mut shown, &mut values, stored, &present);
        conflicts.extend(removed.into_iter().map(|name| Conflict { name, is_removed: true }));
    }
    let contested = Vec::from_iter(contested(&shown, &values, stored));
    conflicts.extend(contested.iter().map(|name| Conflict {
        name: (*name).to_owned(),
        is_removed: false,
    }));
    let gone = shown.keys().filter(|name| !present.contains_key(*name));
    for name in present.keys().chain(gone) {
        let (before, theirs) = (shown.get(name), stored.values.get(name));
        if before == present.get(name) || contested.contains(&name.as_str()) {
            continue;
        }
        let is_edited = digests::of_field(values.get(name)).as_ref() != before;
        let kind = stored.kind(name);
        match kind {
            _ if !is_edited || kind == Some(Kind::Hidden) => {
                values.remove(name);
                values.extend(theirs.map(|it| (name.clone(), it.clone())));
            }
            // Each checkbox is a field of its own, and two changes of it agree.
            Some(Kind::Checkbox) => {
                let was_ticked = |it: &String| before.is_some_and(|ticked| ticked.contains(&digests::of_value(it)));
                let theirs = theirs.map_or(&[][..], Vec::as_slice);
                let ticked = values.entry(name.clone()).or_default();
                ticked.retain(|it| theirs.contains(it) == was_ticked(it));
                ticked.extend(theirs.iter().filter(|it| !was_ticked(it)).cloned());
            }
            Some(_) if !is_same(first(values.get(name)), first(theirs)) => {
                conflicts.push(Conflict {
                    name: name.clone(),
                    is_removed: false,
                });
            }
            None if before.is_some_and(|it| it.contains(UNDECIDED)) => {
                conflicts.push(Conflict {
                    name: name.clone(),
                    is_removed: true,
                });
            }
            _ => {}
        }
    }
    Merged { values, conflicts }
}
