//! Public lists of events grouped by tour or production, for the shop's first page and the embedded list.

use std::collections::{BTreeMap, BTreeSet};

use api_types::client::calls;
use api_types::events::{EventList, EventSummary, ListQuery, SaleState};
use catalogue::text;
use locale::format::LocalTime;

use super::api_client::{Caller, Refusal};
use super::texts::{Language, fill};
use crate::texts::TourTexts;

const PAGE_DATES_MAX: usize = 300;

pub struct Production<T> {
    /// The next date that is available, or else the first one.
    pub shown: T,
    pub others: Vec<T>,
    /// Whether the dates are the nights of one tour.
    pub is_tour: bool,
}

/// Whether tickets can be bought now or later.
pub fn is_available(event: &EventSummary) -> bool {
    matches!(event.sale(), SaleState::Open | SaleState::Paused | SaleState::Scheduled)
}

/// The dates of up to `limit` productions or tours. Later dates of the same productions are on the next page.
pub async fn read_page(caller: &Caller, mut filter: ListQuery, limit: usize) -> Result<EventList, Refusal> {
    filter.limit = Some(limit + 1);
    loop {
        let call = calls::events_list().query(&filter);
        let mut list: EventList = caller.send(call).await?;
        let (mut seen, mut count) = (BTreeSet::new(), 0);
        let excess = list.events.iter().position(|it| {
            let is_new_tour = it.tour_id.as_ref().is_none_or(|id| seen.insert(id.clone()));
            count += usize::from(seen.insert(it.production_id.clone()) && is_new_tour);
            count > limit
        });
        if let Some(end) = excess {
            list.events.truncate(end);
            list.next = list.events.last().map(|it| it.event_id.clone());
        }
        if excess.is_some() || list.next.is_none() || filter.limit == Some(PAGE_DATES_MAX) {
            return Ok(list);
        }
        filter.limit = Some(PAGE_DATES_MAX);
    }
}

/// In the order of the shown dates. Several nights of a tour form a group, whatever their productions are.
pub fn by_production<T>(listed: Vec<T>, event: fn(&T) -> &EventSummary) -> Vec<Production<T>> {
    let mut nights: BTreeMap<String, usize> = BTreeMap::new();
    for tour in listed.iter().filter_map(|it| event(it).tour_id.clone()) {
        *nights.entry(tour).or_default() += 1;
    }
    let mut groups: BTreeMap<_, Vec<(usize, T)>> = BTreeMap::new();
    for (position, date) in listed.into_iter().enumerate() {
        let summary = event(&date);
        let key = match summary.tour_id.as_ref().filter(|id| nights[*id] > 1) {
            Some(tour) => (true, tour.clone()),
            None => (false, summary.production_id.clone()),
        };
        groups.entry(key).or_default().push((position, date));
    }
    let production = |((is_tour, _), mut dates): ((bool, String), Vec<(usize, T)>)| {
        let next = dates.iter().position(|(_, it)| is_available(event(it)));
        let (position, shown) = dates.remove(next.unwrap_or(0));
        let others = dates.into_iter().map(|(_, date)| date).collect();
        (position, Production { shown, others, is_tour })
    };
    let ordered: BTreeMap<usize, Production<T>> = groups.into_iter().map(production).collect();
    ordered.into_values().collect()
}

/// `Fri 14 May to Sun 16 May`, with the year if it is not `year`. `None` unless the event has several days.
pub fn days(language: Language, event: &EventSummary, year: i16) -> Option<String> {
    let zone = event.time_zone.as_deref().unwrap_or_default();
    let time = |at: &Option<String>| Some(LocalTime::new(text::parse_time(at.as_deref()?)?, zone));
    between(
        language,
        [time(&event.starts_at)?, time(&event.last_day_starts_at)?],
        year,
    )
}

/// `None` if both times are on the same day.
pub fn between(language: Language, [first, last]: [LocalTime; 2], year: i16) -> Option<String> {
    (first.civil_date() != last.civil_date()).then(|| {
        let begin = first.short_date(language, last.civil_date().year());
        let end = last.short_date(language, year);
        fill(TourTexts::of(language).many_nights, &[&begin, &end])
    })
}
