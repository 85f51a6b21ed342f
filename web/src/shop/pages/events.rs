//! `GET /`: the productions and tours: running ones first, and then by their next date.

use std::collections::BTreeMap;

use api_types::client::calls;
use api_types::events::{EventList, EventSummary, ListQuery};
use askama::Template;
use catalogue::text;
use jiff::ToSpan;
use jiff::civil::Date;
use ledger::Timestamp;
use locale::format::{LocalTime, month, weekdays_short};
use serde::Deserialize;

use super::event::{first_line, way_on};
use super::event_entries::{Entry, Listed, entries, festival_days};
use crate::shop::calendar::{self, Month, Sign};
use crate::shop::event_facts::{dates, place};
use crate::shop::own_path::encode;
use crate::shop::productions::read_page;
use crate::shop::render::html;
use crate::shop::{Failure, Frame, Language, PageResult, Params, Visitor};
use crate::texts::{PageTexts, TourTexts};

const PAGE_PRODUCTIONS: usize = 40;
/// A shop with at most this many events shows no search field.
const SEARCHED_MIN: usize = 7;
/// So many events fill a page without a calendar.
const FEW_EVENTS: usize = 4;
const SEARCH_CHARS_MAX: usize = 100;
/// Months that visitors can jump to.
const MONTHS: i32 = 18;
const HOUR_MS: u64 = 3_600_000;
/// How long an event stays on the page after it has begun.
const PAST_MS: u64 = 12 * HOUR_MS;
/// Between the first and the last place on Earth at which a day begins, and midnight in UTC.
const ZONE_MS_MAX: u64 = 14 * HOUR_MS;

#[derive(Default, Deserialize)]
pub struct Page {
    /// The event after which the page begins.
    after: Option<String>,
    /// Words in the names that the visitor looks for.
    #[serde(default)]
    search: String,
    /// The month with which the page begins, as in `2027-02`.
    #[serde(default)]
    month: String,
    /// Whose events are shown; empty for all.
    #[serde(default)]
    organizer: String,
}

#[derive(Template)]
#[template(path = "shop/events.html")]
struct EventsPage {
    frame: Frame,
    r: &'static TourTexts,
    view: View,
    has_other_dates: bool,
    /// Address of the next page.
    next: Option<String>,
    search: String,
    /// Whose events are shown; empty for all.
    organizer: String,
    /// A shop with few events needs no search.
    has_search: bool,
    /// Months to jump to, as in `2027-02` and `February 2027`, and whether one is chosen.
    jumps: Vec<(String, String, bool)>,
    months: Vec<Month>,
    weekdays: [String; 7],
}

enum View {
    Empty,
    NothingFound,
    /// The only event takes the whole page.
    One(Box<Entry>, Only),
    /// The next event takes half of the page.
    Few(Vec<Entry>),
    Wall(Vec<Entry>),
}

/// Further details if the page has only one event.
struct Only {
    description: String,
    when: String,
    place: String,
    /// Path and text of the button.
    way_on: (String, &'static str),
}

pub async fn show(visitor: &Visitor, Params(query): Params<Page>) -> PageResult {
    let search: String = query.search.trim().chars().take(SEARCH_CHARS_MAX).collect();
    let first_day = format!("{}-01", query.month).parse::<Date>().ok();
    let now = visitor.shop.now();
    // Events of today stay on the page until the day is over. Within an hour, all visitors ask for the same list.
    let from = now.0.saturating_sub(PAST_MS);
    let from = Timestamp(from - from % HOUR_MS);
    let of_month = first_day.map(|day| midnight(day).saturating_sub(ZONE_MS_MAX));
    let organizer: String = query.organizer.chars().take(SEARCH_CHARS_MAX).collect();
    let is_first = query.after.is_none() && first_day.is_none();
    let filter = ListQuery {
        after: query.after,
        search: Some(search.clone()),
        organizer: Some(organizer.clone()),
        from: of_month.map(|at| text::time(Timestamp(at))),
        ends_from: Some(text::time(from)),
        order: Some("start".to_owned()),
        ..ListQuery::default()
    };
    let EventList { events, next } = read_page(visitor.caller(), filter, PAGE_PRODUCTIONS).await?;
    let language = visitor.language;
    let today = LocalTime::new(now, zone_of(&events)).civil_date();
    let mut listed: Vec<Listed> = events.into_iter().map(|it| Listed::of(it, now)).collect();
    listed.retain(|event| event.is_running || event.starts_at.is_none_or(|at| at >= from));
    // The month before has evenings in UTC that are on the first day elsewhere.
    listed.retain(|event| event.day.is_none_or(|day| Some(day) >= first_day));
    let last = listed.iter().filter_map(|event| event.day).max();
    // An evening that has begun, or that has no date, is not the next one. A festival stays first while it runs.
    listed.sort_by_key(|it| !it.is_running && it.starts_at.is_none_or(|at| at <= now));
    let days = calendar_signs(&listed);
    let is_searched = !search.is_empty();
    let mut entries = entries(visitor, today, listed, is_first && !is_searched);
    let has_other_dates = entries.iter().any(|it| it.other_dates.is_some());
    let count = entries.len();
    let has_search = is_searched || next.is_some() || !is_first || count > SEARCHED_MIN;
    let only = match entries.first().filter(|_| count == 1 && !has_search) {
        Some(only) => Some(Only::of(visitor, only).await?),
        None => None,
    };
    let festival = entries.iter_mut().find(|it| it.is_lead && it.is_running && !it.is_tour);
    if let Some(festival) = festival.filter(|_| only.is_none()) {
        let call = calls::event_show(&festival.event_id);
        festival.days = festival_days(visitor, &visitor.caller().send(call).await?);
    }
    let (view, months) = match (entries, only) {
        (mut entries, Some(only)) => (View::One(Box::new(entries.remove(0)), only), Vec::new()),
        (entries, _) if entries.is_empty() && has_search => (View::NothingFound, Vec::new()),
        (entries, _) if entries.is_empty() => (View::Empty, Vec::new()),
        (entries, _) if count <= FEW_EVENTS && next.is_none() && entries.iter().any(|event| event.is_lead) => {
            (View::Few(entries), Vec::new())
        }
        (entries, _) => {
            let last = last.filter(|_| next.is_some());
            let months = calendar::months(language, today, &days, last);
            (View::Wall(entries), months)
        }
    };
    let month = match first_day {
        Some(day) => day.strftime("%Y-%m").to_string(),
        None => String::new(),
    };
    let jumps = if next.is_some() || !is_first {
        next_months(language, today, first_day)
    } else {
        Vec::new()
    };
    let address = |next| {
        let (search, organizer) = (encode(&search), encode(&organizer));
        format!("/?search={search}&month={month}&organizer={organizer}&after={next}")
    };
    Ok(html(&EventsPage {
        frame: visitor.frame(PageTexts::of(language).events),
        r: TourTexts::of(language),
        view,
        has_other_dates,
        next: next.map(address),
        jumps,
        search,
        organizer,
        has_search,
        months,
        weekdays: weekdays_short(language),
    }))
}

/// The best availability of each day.
fn calendar_signs(listed: &[Listed]) -> BTreeMap<Date, Sign> {
    let mut days: BTreeMap<Date, Sign> = BTreeMap::new();
    for event in listed {
        if let (Some(day), Some(sign)) = (event.day, event.sign()) {
            let known = days.entry(day).or_insert(sign);
            *known = sign.min(*known);
        }
    }
    days
}

impl Only {
    async fn of(visitor: &Visitor, entry: &Entry) -> Result<Self, Failure> {
        let call = calls::event_show(&entry.event_id);
        let event = visitor.caller().send(call).await?;
        let description = first_line(&event);
        Ok(if entry.is_tour {
            Self {
                description,
                when: entry.when.clone(),
                place: entry.venue.clone(),
                way_on: (entry.path.clone(), PageTexts::of(visitor.language).more_about),
            }
        } else {
            Self {
                description,
                when: dates(visitor.language, &event),
                place: place(&event),
                way_on: way_on(visitor, &event),
            }
        })
    }
}

fn midnight(day: Date) -> u64 {
    let at = day.to_zoned_datetime(jiff::tz::TimeZone::UTC);
    let at = at.map(|at| at.timestamp().as_millisecond());
    u64::try_from(at.unwrap_or(0)).unwrap_or(0)
}

/// The time zone of the first event that has one.
fn zone_of(events: &[EventSummary]) -> &str {
    let mut zones = events.iter().filter_map(|event| event.time_zone.as_deref());
    zones.next().unwrap_or_default()
}

fn next_months(language: Language, today: Date, chosen: Option<Date>) -> Vec<(String, String, bool)> {
    let months = (0..MONTHS).map(|number| today.first_of_month().saturating_add(number.months()));
    let months = months.map(|first| {
        let name = format!("{} {}", month(language, first.month()), first.year());
        let value = first.strftime("%Y-%m").to_string();
        (value, name, Some(first) == chosen)
    });
    months.collect()
}
