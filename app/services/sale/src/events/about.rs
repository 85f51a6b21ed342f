//! The view of an event's description, its venue line, and the time at which it ends.

use api_types::after_sale::AfterSaleRules;
use api_types::events::{About, DoorRules};
use api_types::questions::Question;
use api_types::receipts::Tax;
use catalogue::{EventDetails, EventRecord, text};
use jiff::tz::TimeZone;
use ledger::Timestamp;
use locale::format::known;

use super::questions::question_view;

/// The API view of an event's details. It omits the translations, which lists of events do not need.
pub fn about_view(details: &EventDetails) -> About {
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
        translations: None,
        unlisted: details.is_unlisted.then_some(true),
        re_entry: details.re_entry.then_some(true),
        no_single_seats: details.no_single_seats.then_some(true),
        changing_codes: details.changing_codes.then_some(true),
        resale_protection: details.has_resale_protection.then_some(true),
        reminder: (!details.has_reminder).then_some(false),
        doors: Some(details.doors.iter().map(DoorRules::of).collect())
            .filter(|doors: &Vec<DoorRules>| !doors.is_empty()),
        questions: Some(details.questions.iter().map(question_view).collect())
            .filter(|questions: &Vec<Question>| !questions.is_empty()),
        tax: Tax::of_event(details),
        after_sale: AfterSaleRules::of(details),
    }
}

/// Joins venue, address and town with commas. Missing parts are left out.
pub fn place_line(parts: [Option<&String>; 3]) -> String {
    let parts = parts.into_iter().flatten().filter(|part| !part.is_empty());
    parts.map(String::as_str).collect::<Vec<_>>().join(", ")
}

/// The time at which an event ends. If the organizer has set no end, this is 23:59 on the day of the start, in the
/// venue's time zone. `None` if the event has no date.
pub fn end_of_event(record: &EventRecord) -> Option<Timestamp> {
    let details = &record.details;
    details.ends_at.or_else(|| {
        let start = details.starts_at?;
        let zone = TimeZone::get(&details.time_zone).unwrap_or(TimeZone::UTC);
        let at = jiff::Timestamp::from_millisecond(start.0.try_into().ok()?).ok()?;
        let last = zone.to_timestamp(zone.to_datetime(at).date().at(23, 59, 0, 0));
        Some(start.max(Timestamp(last.ok()?.as_millisecond().try_into().ok()?)))
    })
}
