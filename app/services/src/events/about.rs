//! An event's description: validation of requests, and its view.

use api_types::after_sale::AfterSaleRules;
use api_types::events::{About, DoorRules};
use api_types::problem::{FieldCause, Problem};
use api_types::questions::Question;
use api_types::receipts::Tax;
use catalogue::{DocumentId, EventDetails, text};
use ledger::event::AfterSale;
use ledger::{ShardId, Timestamp, version};
use locale::format::known;

use super::{doors, questions};
use crate::Context;
use crate::after_sale::rules::apply_rules;
use crate::events::questions::question_view;
use crate::receipts::tax::read_tax;

const LINE_CHARS_MAX: usize = 200;

const TEXT_CHARS_MAX: usize = 10_000;

pub(crate) fn about_view(details: &EventDetails) -> About {
    About {
        starts_at: details.starts_at.map(text::time),
        doors_at: details.doors_at.map(text::time),
        ends_at: details.ends_at.map(text::time),
        sale_ends_at: details.sale_ends_at.map(text::time),
        time_zone: known(&details.time_zone),
        town: known(&details.town),
        address: known(&details.address),
        description: known(&details.description),
        picture: details.picture.map(|picture| text::id(picture.0)),
        seller: known(&details.seller),
        age_min: Some(details.age_min).filter(|age| *age > 0),
        refund_rules: known(&details.refund_rules),
        re_entry: Some(true).filter(|_| details.re_entry),
        no_single_seats: Some(true).filter(|_| details.no_single_seats),
        changing_codes: Some(true).filter(|_| details.changing_codes),
        doors: Some(details.doors.iter().map(DoorRules::of).collect())
            .filter(|doors: &Vec<DoorRules>| !doors.is_empty()),
        questions: Some(details.questions.iter().map(question_view).collect())
            .filter(|questions: &Vec<Question>| !questions.is_empty()),
        tax: Tax::of_event(details),
        after_sale: AfterSaleRules::of(details),
    }
}

/// Checks the given fields and writes them into `details`.
///
/// # Errors
/// The first field that is not valid.
pub(crate) fn apply_about(
    about: &About,
    context: &Context,
    details: &mut EventDetails,
) -> Result<(), Problem> {
    for (field, given, max, known) in [
        ("town", &about.town, LINE_CHARS_MAX, &mut details.town),
        (
            "address",
            &about.address,
            LINE_CHARS_MAX,
            &mut details.address,
        ),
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
    if let Some(zone) = &about.time_zone {
        if !zone.is_empty() && jiff::tz::TimeZone::get(zone).is_err() {
            let detail = "no such time zone; write it as in Europe/Berlin";
            return Err(Problem::field("about.time_zone", detail));
        }
        details.time_zone.clone_from(zone);
    }
    let time = |field: &str, given: &Option<String>, known: &mut Option<Timestamp>| {
        if let Some(given) = given {
            let invalid =
                || Problem::field(format!("about.{field}"), "an RFC 3339 time since 1970");
            *known = Some(text::parse_time(given).ok_or_else(invalid)?);
        }
        Ok::<_, Problem>(())
    };
    time("starts_at", &about.starts_at, &mut details.starts_at)?;
    time("doors_at", &about.doors_at, &mut details.doors_at)?;
    time("ends_at", &about.ends_at, &mut details.ends_at)?;
    time(
        "sale_ends_at",
        &about.sale_ends_at,
        &mut details.sale_ends_at,
    )?;
    let is_before = |end: Option<Timestamp>, start| end.is_some_and(|end| Some(end) <= start);
    if is_before(details.ends_at, details.starts_at) {
        return Err(Problem::invalid(
            "about.ends_at",
            FieldCause::EndsBeforeStart,
        ));
    }
    if about.sale_ends_at.is_some() && is_before(details.sale_ends_at, Some(context.backend.now()))
    {
        return Err(Problem::invalid(
            "about.sale_ends_at",
            FieldCause::TimeInPast,
        ));
    }
    if about.starts_at.is_some() && details.starts_at <= Some(context.backend.now()) {
        return Err(Problem::invalid("about.starts_at", FieldCause::TimeInPast));
    }
    if details.doors_at > details.starts_at {
        return Err(Problem::invalid(
            "about.doors_at",
            FieldCause::DoorsAfterStart,
        ));
    }
    if let Some(age) = about.age_min {
        if age > 99 {
            return Err(Problem::field("about.age_min", "0 to 99"));
        }
        details.age_min = age;
    }
    details.re_entry = about.re_entry.unwrap_or(details.re_entry);
    details.no_single_seats = about.no_single_seats.unwrap_or(details.no_single_seats);
    details.changing_codes = about.changing_codes.unwrap_or(details.changing_codes);
    if let Some(doors) = &about.doors {
        details.doors = doors::read(doors, &details.doors, context.backend.version())?;
    }
    if let Some(questions) = &about.questions {
        details.questions = questions::read(questions)?;
    }
    if let Some(tax) = &about.tax {
        details.tax = read_tax(tax)?;
    }
    if let Some(rules) = &about.after_sale {
        apply_rules(rules, details)?;
        if details.after_sale != AfterSale::default() {
            context.require_version(ShardId(1), version::AFTER_SALE)?;
        }
    }
    doors::check_times(&details.doors, details.doors_at)?;
    if about.picture.as_deref() == Some("") {
        details.picture = None;
    } else if let Some(picture) = &about.picture {
        if context.picture(picture).is_none() {
            return Err(Problem::invalid(
                "about.picture",
                FieldCause::PictureUnknown,
            ));
        }
        details.picture = text::parse_id(picture).map(DocumentId);
    }
    Ok(())
}

/// Venue, address and town, as people read them. Unknown ones are left out.
pub fn place_line(parts: [Option<&String>; 3]) -> String {
    let parts = parts.into_iter().flatten().filter(|part| !part.is_empty());
    parts.map(String::as_str).collect::<Vec<_>>().join(", ")
}
