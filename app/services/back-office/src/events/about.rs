//! Validation of an event's description.

use after_sale::gate::door_rules;
use api_types::events::About;
use api_types::problem::{FieldCause, Problem};
use base::Context;
use catalogue::{DocumentId, EventDetails, text};
use ledger::Timestamp;

use super::holder_rules::apply_rules;
use super::{questions, resale_protection};
use crate::tax::read_tax;
use crate::translations;

const LINE_CHARS_MAX: usize = 200;

const TEXT_CHARS_MAX: usize = 10_000;

/// Checks the given fields and writes them into `details`.
///
/// # Errors
/// The first field that is not valid.
pub(crate) fn apply_about(about: &About, context: &Context, details: &mut EventDetails) -> Result<(), Problem> {
    for (field, given, max, known) in [
        ("town", &about.town, LINE_CHARS_MAX, &mut details.town),
        ("address", &about.address, LINE_CHARS_MAX, &mut details.address),
        ("seller", &about.seller, LINE_CHARS_MAX, &mut details.seller),
        (
            "description",
            &about.description,
            TEXT_CHARS_MAX,
            &mut details.description,
        ),
        (
            "refund_rules",
            &about.refund_rules,
            TEXT_CHARS_MAX,
            &mut details.refund_rules,
        ),
    ] {
        if let Some(given) = given {
            let is_line = max == LINE_CHARS_MAX;
            let is_text = |letter: char| !letter.is_control() || letter == '\n' && !is_line;
            let is_seen = given.trim().is_empty() || charts::is_visible(given);
            if given.chars().count() > max || !given.chars().all(is_text) || !is_seen {
                let detail = format!("at most {max} printable characters");
                return Err(Problem::field(format!("about.{field}"), detail));
            }
            *known = given.trim().to_owned();
        }
    }
    let (given, known) = (&about.translations, &mut details.translations);
    translations::merge("about.translations", given, known, translations::EVENT_BYTES_MAX)?;
    if let Some(zone) = &about.time_zone {
        if !zone.is_empty() && jiff::tz::TimeZone::get(zone).is_err() {
            let detail = "no such time zone; write it as in Europe/Berlin";
            return Err(Problem::field("about.time_zone", detail));
        }
        details.time_zone.clone_from(zone);
    }
    let time = |field: &str, given: &Option<String>, known: &mut Option<Timestamp>| {
        if let Some(given) = given {
            let invalid = || Problem::field(format!("about.{field}"), "an RFC 3339 time since 1970");
            *known = Some(text::parse_time(given).ok_or_else(invalid)?);
        }
        Ok::<_, Problem>(())
    };
    time("starts_at", &about.starts_at, &mut details.starts_at)?;
    time("doors_at", &about.doors_at, &mut details.doors_at)?;
    time("ends_at", &about.ends_at, &mut details.ends_at)?;
    time("sale_ends_at", &about.sale_ends_at, &mut details.sale_ends_at)?;
    let is_before = |end: Option<Timestamp>, start| end.is_some_and(|end| Some(end) <= start);
    if is_before(details.ends_at, details.starts_at) {
        return Err(Problem::invalid("about.ends_at", FieldCause::EndsBeforeStart));
    }
    if about.sale_ends_at.is_some() && is_before(details.sale_ends_at, Some(context.backend.now())) {
        return Err(Problem::invalid("about.sale_ends_at", FieldCause::TimeInPast));
    }
    if about.starts_at.is_some() && details.starts_at <= Some(context.backend.now()) {
        return Err(Problem::invalid("about.starts_at", FieldCause::TimeInPast));
    }
    if details.doors_at > details.starts_at {
        return Err(Problem::invalid("about.doors_at", FieldCause::DoorsAfterStart));
    }
    if let Some(age) = about.age_min {
        if age > 99 {
            return Err(Problem::field("about.age_min", "0 to 99"));
        }
        details.age_min = age;
    }
    details.is_unlisted = about.unlisted.unwrap_or(details.is_unlisted);
    details.re_entry = about.re_entry.unwrap_or(details.re_entry);
    details.no_single_seats = about.no_single_seats.unwrap_or(details.no_single_seats);
    details.changing_codes = about.changing_codes.unwrap_or(details.changing_codes);
    details.has_reminder = about.reminder.unwrap_or(details.has_reminder);
    if let Some(doors) = &about.doors {
        details.doors = door_rules::read(doors, &details.doors)?;
    }
    if let Some(questions) = &about.questions {
        details.questions = questions::read(questions)?;
    }
    if let Some(tax) = &about.tax {
        details.tax = read_tax(tax)?;
    }
    if let Some(rules) = &about.after_sale {
        apply_rules(rules, details)?;
    }
    resale_protection::apply(about, details);
    resale_protection::check(details)?;
    door_rules::check_times(&details.doors, details.doors_at)?;
    if about.picture.as_deref() == Some("") {
        details.picture = None;
    } else if let Some(picture) = &about.picture {
        if context.picture(picture).is_none() {
            return Err(Problem::invalid("about.picture", FieldCause::PictureUnknown));
        }
        details.picture = text::parse_id(picture).map(DocumentId);
    }
    Ok(())
}
