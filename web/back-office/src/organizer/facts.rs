//! Name, place, times and description of an event: fields that a draft and a published event have in common.

use catalogue::text;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use locale::format::fill;
use serde_json::{Map, Value};

use super::draft::text_in;
use super::form_state::FormState;
use super::holder_rules;
use super::times::{from_field, to_field};
use crate::texts::OrganizerTexts;

pub const LINE_CHARS_MAX: usize = 200;
const TEXT_CHARS_MAX: usize = 10_000;

/// Names of fields in the form, and in `about`.
const TIMES: [(&str, &str); 4] = [
    ("starts", "starts_at"),
    ("doors", "doors_at"),
    ("ends", "ends_at"),
    ("sale_ends", "sale_ends_at"),
];
const TEXTS: [(&str, usize); 4] = [
    ("description", TEXT_CHARS_MAX),
    ("refund_rules", TEXT_CHARS_MAX),
    ("town", LINE_CHARS_MAX),
    ("address", LINE_CHARS_MAX),
];

/// The values of a form.
pub struct Facts {
    pub name: Option<Value>,
    pub venue: Option<Value>,
    /// Fields of `about`; `None` where nothing was typed.
    pub about: Vec<(&'static str, Option<Value>)>,
    /// When the sale opens.
    pub opens_at: Option<Timestamp>,
}

/// Fills a form from the fields of the API.
pub fn show(input: &mut FormState, name: &str, venue: &str, about: &Map<String, Value>) {
    input.set("name", name);
    input.set("venue", venue);
    let zone = text_in(about, "time_zone");
    input.set("zone", zone);
    for (field, _) in TEXTS {
        input.set(field, text_in(about, field));
    }
    for (field, known) in TIMES {
        input.set(field, to_field(Some(text_in(about, known)), zone));
    }
    let is_off = about.get("reminder") == Some(&Value::Bool(false));
    input.set("reminder", if is_off { "" } else { "1" });
    holder_rules::show(input, about, zone);
}

/// Reads the form of a draft whose `about` is `known`. Times that were not edited follow the start. Errors are noted at
/// their fields.
pub fn read_draft(o: &OrganizerTexts, input: &mut FormState, known: &Value, now: Timestamp) -> Facts {
    let shown = input.clone();
    let moved = moved_times(input, known).unwrap_or_default();
    for (field, at) in &moved {
        input.set(field, at.strftime("%Y-%m-%dT%H:%M").to_string());
    }
    let mut facts = read_fields(o, input, now, true);
    // Defaults are left out, so that they do not keep a draft from being published during an upgrade.
    for (name, value) in &mut facts.about {
        value.take_if(|it| {
            matches!(
                (*name, it.as_bool()),
                ("reminder", Some(true)) | ("resale_protection", Some(false))
            )
        });
    }
    // If the form is shown again, these fields still have to count as unedited. Only a refused time is shown as it has
    // moved.
    for (field, _) in moved {
        if !input.has_error(field) || input.has_error("starts") {
            input.set(field, shown.get(field));
        }
    }
    facts
}

/// The new local times of the fields that were not edited. As at a published event, they keep their distance to a start
/// that moves to another day or passes one of them. `None` if they stay.
fn moved_times(input: &FormState, known: &Value) -> Option<Vec<(&'static str, DateTime)>> {
    let zone = known["time_zone"].as_str().unwrap_or_default();
    let stored = |at: &Value| to_field(at.as_str(), zone).parse::<DateTime>().ok();
    let typed = |field: &str| input.text(field).parse::<DateTime>().ok();
    let (old, new) = (stored(&known["starts_at"])?, typed("starts")?);
    let times = TIMES.map(|(field, name)| (field, &known[name]));
    let deadlines = holder_rules::TIMES.map(|(field, name)| (field, &known["after_sale"][name]));
    let unedited: Vec<(&'static str, DateTime)> = (times.into_iter().chain(deadlines))
        .filter_map(|(field, at)| Some((field, stored(at)?)))
        .filter(|(field, at)| typed(field) == Some(*at))
        .collect();
    let passes_one = unedited.iter().any(|(_, at)| (*at <= old) != (*at <= new));
    if old.date() == new.date() && !passes_one {
        return None;
    }
    let shift = new.duration_since(old);
    unedited
        .into_iter()
        .map(|(field, at)| Some((field, at.checked_add(shift).ok()?)))
        .collect()
}

/// The start has to be in the future only if it is new.
fn read_fields(o: &OrganizerTexts, input: &mut FormState, now: Timestamp, is_new_start: bool) -> Facts {
    let names = ["name", "venue"].map(|field| text_of(o, input, field, LINE_CHARS_MAX));
    let [name, venue] = names;
    let mut about: Vec<(&str, Option<Value>)> = Vec::new();
    for (field, chars_max) in TEXTS {
        about.push((field, text_of(o, input, field, chars_max)));
    }
    let zone_name = input.text("zone").to_owned();
    let zone = TimeZone::get(&zone_name).ok();
    let fields = TIMES.map(|(field, _)| field);
    let has_times = fields
        .iter()
        .chain(&["opens"])
        .any(|field| !input.text(field).is_empty());
    if zone.is_none() && (has_times || !zone_name.is_empty()) {
        input.refuse("zone", o.no_zone);
    }
    about.push(("time_zone", zone.is_some().then(|| zone_name.into())));
    let zone = zone.unwrap_or(TimeZone::UTC);
    let mut time = |field: &str| {
        let given = input.text(field);
        let at = from_field(given, &zone);
        if !given.is_empty() && at.is_none() {
            input.refuse(field, o.no_time);
        }
        at
    };
    let [starts, doors, ends, sale_ends] = fields.map(&mut time);
    let opens_at = time("opens");
    let new_start = starts.filter(|_| is_new_start);
    for (field, at) in [("starts", new_start), ("sale_ends", sale_ends)] {
        if at.is_some_and(|at| at <= now) {
            input.refuse(field, o.in_past);
        }
    }
    if starts.is_some() && doors > starts {
        input.refuse("doors", o.doors_late);
    }
    if ends.is_some() && ends <= starts {
        input.refuse("ends", o.ends_early);
    }
    if sale_ends.is_some() && sale_ends <= opens_at {
        input.refuse("sale_ends", o.sale_ends_early);
    }
    about.push(("after_sale", Some(holder_rules::read(o, input, &zone))));
    let is_changing = input.get("changing_codes") == "1";
    about.push(("changing_codes", Some(is_changing.into())));
    about.push(("resale_protection", Some(input.is("protect", "1").into())));
    about.push(("reminder", Some(input.is("reminder", "1").into())));
    for ((_, field), at) in TIMES.into_iter().zip([starts, doors, ends, sale_ends]) {
        about.push((field, at.map(|at| text::time(at).into())));
    }
    Facts {
        name,
        venue,
        about,
        opens_at,
    }
}

/// Reads the form of a published event whose `about` is `known`. Times that were not edited are left out, so that the
/// API moves them with the beginning, and so that they keep the seconds that the fields do not show.
pub fn read_changes(o: &OrganizerTexts, input: &mut FormState, known: &Value, now: Timestamp) -> Facts {
    let zone = known["time_zone"].as_str().unwrap_or("UTC");
    let is_as_shown = |field: &str, at: &Value| input.is(field, &to_field(at.as_str(), zone));
    // Another time zone alone changes all times.
    let is_comparable = input.text("zone") == zone || !is_as_shown("starts", &known["starts_at"]);
    let unedited = |fields: &[(&'static str, &'static str)], known: &Value| {
        let fields = fields.iter().copied();
        let same = fields.filter(|(field, name)| is_comparable && is_as_shown(field, &known[name]));
        same.collect::<Vec<_>>()
    };
    let times = unedited(&TIMES, known);
    let rule_times = unedited(&holder_rules::TIMES, &known["after_sale"]);
    // They are not compared with the new beginning either.
    let others = times.iter().filter(|(field, _)| *field != "starts");
    let others: Vec<(&str, String)> = others.map(|(field, _)| (*field, input.get(field).to_owned())).collect();
    for (field, _) in &others {
        input.set(field, "");
    }
    let is_new_start = times.iter().all(|(field, _)| *field != "starts");
    let mut facts = read_fields(o, input, now, is_new_start);
    for (field, value) in others {
        input.set(field, value);
    }
    let is_edited = |name: &str| times.iter().all(|(_, same)| *same != name);
    facts.about.retain(|(name, _)| is_edited(name));
    let rules = facts.about.iter_mut().find(|(name, _)| *name == "after_sale");
    if let Some((_, Some(rules))) = rules {
        for (_, name) in rule_times {
            if let Some(at) = known["after_sale"].get(name) {
                rules[name] = at.clone();
            }
        }
    }
    facts
}

/// Fills the fields about the event's link.
pub fn show_link(input: &mut FormState, slug: &str, is_unlisted: bool) {
    input.set("slug", slug);
    input.set("unlisted", if is_unlisted { "1" } else { "" });
}

/// The slug, which is empty for the default, and whether the event is unlisted.
pub fn read_link(o: &OrganizerTexts, input: &mut FormState) -> (String, bool) {
    let slug = input.text("slug").to_lowercase();
    if !slug.is_empty() && !catalogue::slugs::is_slug(&slug) {
        input.refuse("slug", o.no_slug);
    }
    (slug, input.is("unlisted", "1"))
}

/// Notes which of these fields are empty.
pub fn require(o: &OrganizerTexts, input: &mut FormState, fields: &[&str]) {
    for field in fields {
        if input.text(field).is_empty() {
            input.refuse(field, o.needed);
        }
    }
}

/// An entered text; `None` if there is none. The API accepts the same ones.
pub fn text_of(o: &OrganizerTexts, input: &mut FormState, field: &str, chars_max: usize) -> Option<Value> {
    let text = input.text(field).to_owned();
    if text.is_empty() {
        return None;
    }
    let is_text = |letter: char| !letter.is_control() || letter == '\n' && chars_max == TEXT_CHARS_MAX;
    if text.chars().count() > chars_max {
        input.refuse(field, fill(o.too_long, &[&chars_max.to_string()]));
    } else if !text.chars().all(is_text) || !charts::is_visible(&text) {
        input.refuse(field, o.strange_letters);
    }
    Some(text.into())
}
