//! The list of several dates: those of the rule, with the organizer's exceptions.
//!
//! All of it is in the form's fields, so it works without scripts, and a draft stores only the resulting starts.
//!
//! | field | meaning |
//! |---|---|
//! | `at-DAY` | the time in the row of a day |
//! | `time_before` | the rule's time when the list was drawn, by which an edited row is recognized |
//! | `changed-DAY` | a day's own time. That day stays in the list, whatever the rule becomes |
//! | `removed-DAY` | the day is left out, also if the rule drops it and has it again later |
//! | `added-N-day`, `added-N-time` | a date beside the rule |
//!
//! Each start is a day and a time by the clock at the venue, never a distance from another start. So dates keep their
//! local time when the clocks change.

use std::collections::BTreeSet;

use api_types::batches::DATES_MAX;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use locale::format::{fill, number};
use web::shop::{Language, Visitor};

use super::date_rule::{DateRule, parse_day, weekdays};
use crate::organizer::form_state::FormState;
use crate::organizer::further_dates::read_start;
use crate::organizer::times::{from_field, utc_day};
use crate::texts::{NewEventTexts, OrganizerTexts};

/// The beginning of the values of all buttons that edit the list.
pub const ACTION: &str = "dates ";
/// The draft's own date, and its further ones.
const STARTS_MAX: usize = DATES_MAX + 1;

pub struct DateList {
    /// The field and the name of each weekday.
    pub weekdays: Vec<(String, String)>,
    pub days: Vec<DayRow>,
    pub added: Vec<AddedRow>,
    /// Names of the hidden fields with exceptions.
    pub exceptions: Vec<String>,
    /// `15 dates`.
    pub title: String,
    /// `16 by the rule, 1 removed`.
    pub origins: String,
    /// The request for an earlier end, if there are too many dates. Only the first ones are listed then.
    pub too_many: Option<String>,
}

pub struct DayRow {
    /// As in `2027-09-09`.
    pub day: String,
    pub label: String,
    pub field: String,
    pub time: String,
    pub is_changed: bool,
    pub is_removed: bool,
    /// Whether its button was just pressed.
    pub has_focus: bool,
}

pub struct AddedRow {
    pub number: u16,
    pub day_field: String,
    pub time_field: String,
    pub has_focus: bool,
}

fn changed_field(day: Date) -> String {
    format!("changed-{day}")
}

fn removed_field(day: Date) -> String {
    format!("removed-{day}")
}

/// The days with a value in the field of this prefix.
fn days_with(input: &FormState, prefix: &str) -> BTreeSet<Date> {
    let filled = input.fields().filter(|it| !input.text(it).is_empty());
    let days = filled.filter_map(|it| parse_day(it.strip_prefix(prefix)?));
    days.collect()
}

fn added_numbers(input: &FormState) -> BTreeSet<u16> {
    let numbers = input.fields().filter_map(|field| {
        let digits = field.strip_prefix("added-")?.strip_suffix("-day")?;
        digits.parse().ok()
    });
    numbers.collect()
}

/// The verb and the object of the pressed button; empty if it is none of the list.
fn pressed(input: &FormState) -> (&str, &str) {
    let action = input.get("action").strip_prefix(ACTION).unwrap_or_default();
    action.split_once(' ').unwrap_or((action, ""))
}

/// Turns the edited times of a sent form into exceptions.
fn keep_changed_times(input: &mut FormState) {
    let (rule, usual) = (DateRule::of(input), input.text("time_before").to_owned());
    for (field, time) in input.take_all("at-") {
        let Some(day) = field.strip_prefix("at-").and_then(parse_day) else {
            continue;
        };
        let (changed, time) = (changed_field(day), time.trim());
        let shown = match input.text(&changed) {
            "" => usual.as_str(),
            own => own,
        };
        if time == shown {
            continue;
        }
        let is_by_rule = rule.as_ref().is_some_and(|it| it.contains(day));
        if is_by_rule && (time.is_empty() || time == usual) {
            input.set(&changed, "");
        } else if !time.is_empty() {
            input.set(&changed, time);
        }
    }
    let time = input.text("time").to_owned();
    input.set("time_before", time);
}

/// Applies the edits and the pressed button of a sent form to its fields. It precedes every reading of them.
pub fn edit(input: &mut FormState) {
    keep_changed_times(input);
    let (verb, object) = pressed(input);
    let (verb, object) = (verb.to_owned(), object.to_owned());
    match (verb.as_str(), parse_day(&object)) {
        ("remove", Some(day)) => input.set(&removed_field(day), "1"),
        ("restore", Some(day)) => input.set(&removed_field(day), ""),
        ("drop", _) => drop(input.take_all(&format!("added-{object}-"))),
        ("add", _) => {
            let last = added_numbers(input).pop_last().unwrap_or(0);
            let (number, time) = (last.saturating_add(1), input.text("time").to_owned());
            input.set(&format!("added-{number}-day"), "");
            input.set(&format!("added-{number}-time"), time);
        }
        _ => {}
    }
}

impl DateList {
    pub fn of(language: Language, input: &FormState) -> Self {
        let n = NewEventTexts::of(language);
        let (verb, object) = pressed(input);
        let (changed, removed) = (days_with(input, "changed-"), days_with(input, "removed-"));
        let rule = DateRule::of(input);
        let of_rule = rule.iter().flat_map(DateRule::days);
        let of_rule = BTreeSet::from_iter(of_rule.take(STARTS_MAX + 1 + removed.len()));
        let listed = &of_rule | &changed;
        let year = listed.first().map_or(0, |day| day.year());
        let days = listed.iter().map(|&day| {
            let is_changed = changed.contains(&day);
            DayRow {
                day: day.to_string(),
                label: utc_day(day).short_date(language, year),
                field: format!("at-{day}"),
                time: if is_changed {
                    input.text(&changed_field(day)).to_owned()
                } else {
                    input.text("time").to_owned()
                },
                is_changed,
                is_removed: removed.contains(&day),
                has_focus: parse_day(object) == Some(day),
            }
        });
        let numbers = added_numbers(input);
        let added = Vec::from_iter(numbers.iter().map(|&number| AddedRow {
            number,
            day_field: format!("added-{number}-day"),
            time_field: format!("added-{number}-time"),
            has_focus: verb == "add" && numbers.last() == Some(&number),
        }));
        let filled = added.iter().filter(|it| input.has_any(&[&it.day_field]));
        let beside_rule = listed.len() - of_rule.len() + filled.count();
        let left_out = listed.intersection(&removed).count();
        let count = of_rule.len() + beside_rule - left_out;
        let counted = |text, count: usize| fill(text, &[&number(language, count as u64)]);
        let origins = [
            (n.by_rule, of_rule.len()),
            (n.added_count, beside_rule),
            (n.removed_count, left_out),
        ];
        let origins = origins.into_iter().filter(|(_, count)| *count > 0);
        let origins = Vec::from_iter(origins.map(|(text, count)| counted(text, count)));
        let (title, origins, too_many) = if count > STARTS_MAX {
            (
                counted(n.more_than, STARTS_MAX),
                String::new(),
                Some(counted(n.too_many_dates, STARTS_MAX)),
            )
        } else {
            (counted(n.date_count, count), origins.join(", "), None)
        };
        let exceptions = changed.iter().copied().map(changed_field);
        let exceptions = exceptions.chain(removed.iter().copied().map(removed_field));
        Self {
            weekdays: weekdays(language),
            days: days.collect(),
            added,
            exceptions: exceptions.collect(),
            title,
            origins,
            too_many,
        }
    }
}

/// The starts of all dates, in their order. Errors are noted at their fields. Unless the step `is_finished`, there can
/// be none.
pub fn read(visitor: &Visitor, input: &mut FormState, zone: &TimeZone, is_finished: bool) -> BTreeSet<Timestamp> {
    let (language, now) = (visitor.language, visitor.shop.now());
    let (o, n) = (OrganizerTexts::of(language), NewEventTexts::of(language));
    let list = DateList::of(language, input);
    let usual_time = input.text("time").to_owned();
    let mut starts = BTreeSet::new();
    for row in list.days.iter().filter(|it| !it.is_removed) {
        let [day_field, time_field] = if row.is_changed {
            [row.field.as_str(); 2]
        } else {
            ["from", "time"]
        };
        match from_field(&format!("{}T{}", row.day, row.time), zone) {
            None => input.refuse(time_field, o.no_clock),
            Some(start) if start <= now => input.refuse(day_field, o.in_past),
            Some(start) => starts.extend([start]),
        }
    }
    for row in &list.added {
        if input.text(&row.day_field).is_empty() {
            continue;
        }
        let fields = [row.day_field.as_str(), row.time_field.as_str()];
        match read_start(o, input, fields, &usual_time, zone) {
            Some(start) if start <= now => input.refuse(&row.day_field, o.in_past),
            Some(start) if !starts.insert(start) => input.refuse(&row.day_field, o.date_twice),
            _ => {}
        }
    }
    let has_no_date =
        list.days.iter().all(|it| it.is_removed) && !list.added.iter().any(|it| input.has_any(&[&it.day_field]));
    // A draft cannot store a part of a rule.
    if DateRule::is_begun(input) || has_no_date && (is_finished || !usual_time.is_empty()) {
        DateRule::require(language, input);
    }
    if let Some(why) = list.too_many {
        input.refuse("until", why);
    } else if has_no_date && DateRule::of(input).is_some() {
        input.refuse("until", n.no_dates);
    }
    starts
}
