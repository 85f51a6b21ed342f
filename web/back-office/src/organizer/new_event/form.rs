//! Translation of the first step's fields into a draft. Fields that the chosen kind hides are ignored.

use api_types::drafts::{FURTHER_DATES, FurtherDate, FurtherDates};
use catalogue::text;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use ledger::limits::DAYS_PER_EVENT_MAX;
use locale::format::fill;
use serde_json::{Map, Value, json};
use web::shop::Visitor;

use super::admission::{self, Admission, Schedule};
use super::date_list;
use super::kind::Kind;
use crate::organizer::areas::wizard::{self, FestivalSize};
use crate::organizer::draft::put;
use crate::organizer::facts::{LINE_CHARS_MAX, require, text_of};
use crate::organizer::form_state::FormState;
use crate::organizer::times::from_field;
use crate::organizer::{further_dates, limits};
use crate::texts::{NewEventTexts, OrganizerTexts};

/// The valid values of the form.
pub struct FirstStep {
    /// The content of the draft.
    pub event: Map<String, Value>,
    pub schedule: Schedule,
    /// `None` for numbered seats and festivals.
    pub admission: Option<Admission>,
    /// The draft's page that follows.
    pub next_page: &'static str,
}

/// Errors are noted at their fields. Unless the step `is_finished`, fields can be empty.
pub fn read(visitor: &Visitor, input: &mut FormState, is_finished: bool) -> FirstStep {
    let (language, now, kind) = (visitor.language, visitor.shop.now(), Kind::of(input));
    let (o, n) = (OrganizerTexts::of(language), NewEventTexts::of(language));
    if is_finished {
        require(o, input, &["name", "venue"]);
        if kind != Kind::Dates {
            require(o, input, &["date", "time"]);
        }
        if kind == Kind::Tour {
            // Phases are added after publishing, and the nights must not sell before them.
            require(o, input, &["opens"]);
        }
    }
    let mut event = Map::new();
    for field in ["name", "venue"] {
        put(&mut event, field, text_of(o, input, field, LINE_CHARS_MAX));
    }
    let schedule = read_schedule(visitor, input, &mut event, is_finished);
    let currency = input.text("currency").to_owned();
    if currency.len() != 3 || !currency.bytes().all(|byte| byte.is_ascii_uppercase()) {
        input.refuse("currency", o.needed);
    }
    put(&mut event, "currency", Some(currency.into()));
    if kind == Kind::Tour {
        further_dates::read(o, input, &mut event, true);
    }
    let limit = limits::default_of(&event);
    for field in ["max_per_order", "max_per_buyer"] {
        put(&mut event, field, Some(limit.into()));
    }
    if let Some(Value::Object(about)) = event.get_mut("about") {
        let is_protected = input.is("protect", "1");
        put(about, "resale_protection", is_protected.then_some(true.into()));
    }
    let mut admission = None;
    let next_page = if kind == Kind::Festival {
        if let Some(size) = read_festival(o, n, input, is_finished) {
            wizard::add_festival(language, &mut event, size, now);
        }
        "/areas"
    } else if input.is("seating", "numbered") {
        let chart = text::parse_id(input.get("hall")).map(text::id);
        let next_page = if chart.is_some() { "/prices" } else { "/hall" };
        put(&mut event, "chart", chart.map(Value::from));
        next_page
    } else {
        admission = Admission::read(language, input, &schedule, is_finished);
        if let Some(admission) = &admission {
            admission.write(language, &mut event);
        }
        "/preview"
    };
    FirstStep {
        event,
        schedule,
        admission,
        next_page,
    }
}

/// Writes all but the first of several dates into the draft, and returns the first.
fn put_further_dates(event: &mut Map<String, Value>, starts: impl IntoIterator<Item = Timestamp>) -> Option<Timestamp> {
    let mut starts = starts.into_iter();
    let first = starts.next();
    let dates = starts.map(|at| FurtherDate {
        starts_at: text::time(at),
        venue: None,
    });
    let further = FurtherDates {
        as_tour: false,
        dates: dates.collect(),
    };
    put(event, FURTHER_DATES, Some(json!(further)));
    first
}

/// Reads the time zone, the start or those of several dates, and the opening of a tour's sale.
fn read_schedule(
    visitor: &Visitor,
    input: &mut FormState,
    event: &mut Map<String, Value>,
    is_finished: bool,
) -> Schedule {
    let (o, now) = (OrganizerTexts::of(visitor.language), visitor.shop.now());
    let mut about = Map::new();
    let zone = TimeZone::get(input.text("zone")).ok();
    let has_zone = zone.is_some();
    let zone = zone.unwrap_or(TimeZone::UTC);
    let starts_at = match Kind::of(input) {
        Kind::Dates => put_further_dates(event, date_list::read(visitor, input, &zone, is_finished)),
        _ => further_dates::read_start(o, input, ["date", "time"], "", &zone),
    };
    if has_zone {
        put(&mut about, "time_zone", Some(input.text("zone").into()));
    } else if starts_at.is_some() || input.has_any(&["zone", "date"]) {
        input.refuse("zone", o.no_zone);
    }
    if starts_at.is_some_and(|at| at <= now) {
        input.refuse("date", o.in_past);
    }
    put(&mut about, "starts_at", starts_at.map(|at| text::time(at).into()));
    let mut opens_at = now;
    if Kind::of(input) == Kind::Tour && input.has_any(&["opens"]) {
        match from_field(input.text("opens"), &zone) {
            None => input.refuse("opens", o.no_time),
            Some(at) if at <= now => input.refuse("opens", o.in_past),
            Some(at) if starts_at.is_some_and(|it| at >= it) => input.refuse("opens", o.opens_late),
            Some(at) => opens_at = at,
        }
    }
    put(event, "opens_at", Some(json!(text::time(opens_at))));
    put(event, "about", Some(about.into()));
    Schedule {
        zone,
        opens_at,
        starts_at,
    }
}

/// `None` without a valid first and last day.
fn read_festival(
    o: &OrganizerTexts,
    n: &NewEventTexts,
    input: &mut FormState,
    is_finished: bool,
) -> Option<FestivalSize> {
    if is_finished || input.has_any(&["last_day", "capacity"]) {
        require(o, input, &["date", "last_day"]);
    }
    let capacity = admission::places(o, input, "capacity");
    let [first, last] = ["date", "last_day"].map(|field| input.text(field).parse::<Date>().ok());
    if last.is_none() && input.has_any(&["last_day"]) {
        input.refuse("last_day", o.no_day);
    }
    let days = last?.duration_since(first?).as_hours() / 24 + 1;
    if !(2..=DAYS_PER_EVENT_MAX as i64).contains(&days) {
        let why = fill(n.festival_length, &[&DAYS_PER_EVENT_MAX.to_string()]);
        input.refuse("last_day", why);
        return None;
    }
    Some(FestivalSize {
        days,
        day_capacity: capacity.unwrap_or(FestivalSize::USUAL.day_capacity),
    })
}
