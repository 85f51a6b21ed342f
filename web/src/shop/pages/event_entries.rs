//! The entries of the shop's list: one for each event, production or tour.

use std::collections::BTreeSet;

use api_types::events::{EventSummary, EventView, SaleState};
use catalogue::text;
use jiff::civil::Date;
use ledger::Timestamp;
use locale::format::LocalTime;

use super::banner::ground;
use super::other_dates::{DateLink, OtherDates};
use super::phases::{has_passed, venue_time};
use super::sale_summary::{FEW, prices, state};
use crate::shop::Visitor;
use crate::shop::calendar::{self, Sign};
use crate::shop::format::price;
use crate::shop::image::Image;
use crate::shop::productions::{Production, between, by_production, days, is_available};
use crate::shop::texts::{Language, fill};
use crate::texts::TourTexts;

const DAY_MS: u64 = 86_400_000;
/// The days of a running festival that fit side by side on a phone.
const SHOWN_DAYS_MAX: usize = 3;

pub(super) struct Entry {
    pub event_id: String,
    pub path: String,
    pub name: String,
    pub image: Image,
    /// The next evening that people can go to.
    pub is_lead: bool,
    pub is_running: bool,
    pub is_tour: bool,
    /// Class with the colours of the picture's ground.
    pub ground: String,
    /// Id in the page of a day's first event.
    pub anchor: String,
    /// The same for the further nights of a tour.
    pub night_anchors: Vec<String>,
    /// Date and time, or the first and the last day; empty if they are not known.
    pub when: String,
    /// Venue and town, or the size of a tour.
    pub venue: String,
    /// Of a running festival that leads the list: its days, and whether each is today.
    pub days: Vec<(String, bool)>,
    /// Markup: a price, the time of the opening, or why there are no tickets.
    pub state: String,
    /// Below the price of a tour.
    pub note: String,
    /// The number of seats if there are only a few.
    pub seats_left: u64,
    pub is_over: bool,
    pub other_dates: Option<OtherDates>,
}

/// An event with its day at the venue.
pub(super) struct Listed {
    pub event: EventSummary,
    pub starts_at: Option<Timestamp>,
    /// Today for a running festival.
    pub day: Option<Date>,
    /// Whether it has days or lasts longer than one, and is between its start and its end.
    pub is_running: bool,
}

impl Listed {
    pub fn of(event: EventSummary, now: Timestamp) -> Self {
        let [starts_at, ends_at] =
            [&event.starts_at, &event.ends_at].map(|at| at.as_deref().and_then(text::parse_time));
        let is_running = starts_at.zip(ends_at).is_some_and(|(start, end)| {
            let is_festival = event.last_day_starts_at.is_some() || end.since_ms(start) > DAY_MS;
            is_festival && (start..end).contains(&now)
        });
        let zone = event.time_zone.as_deref().unwrap_or_default();
        let shown = if is_running { Some(now) } else { starts_at };
        Self {
            day: shown.map(|at| LocalTime::new(at, zone).civil_date()),
            starts_at,
            is_running,
            event,
        }
    }

    /// `None` if the event cannot be attended.
    pub fn sign(&self) -> Option<Sign> {
        match self.event.sale() {
            SaleState::Open | SaleState::Paused => Some(Sign::Tickets),
            SaleState::Scheduled if self.event.sells_in_phases => Some(Sign::Tickets),
            SaleState::Scheduled => Some(Sign::Later),
            SaleState::SoldOut => Some(Sign::Gone),
            SaleState::Closed | SaleState::Cancelled => None,
        }
    }
}

/// With `has_lead`, the first entry that is available is the large one.
pub(super) fn entries(visitor: &Visitor, today: Date, listed: Vec<Listed>, has_lead: bool) -> Vec<Entry> {
    let productions = by_production(listed, |it| &it.event);
    let lead = productions.iter().position(|it| is_available(&it.shown.event));
    let (lead, is_alone) = (lead.filter(|_| has_lead), productions.len() == 1);
    let mut days_before = BTreeSet::new();
    let mut anchor_of = |date: &Listed| {
        let first_of_day = date.day.filter(|day| days_before.insert(*day));
        first_of_day.map_or(String::new(), calendar::anchor)
    };
    let (language, year) = (visitor.language, today.year());
    let numbered = |(number, production): (usize, &Production<Listed>)| {
        let Production { shown, others, .. } = production;
        let mut entry = Entry {
            is_lead: Some(number) == lead,
            anchor: anchor_of(shown),
            ..Entry::of(visitor, year, shown)
        };
        if production.is_tour {
            let anchors = others.iter().map(&mut anchor_of);
            entry.night_anchors = anchors.filter(|it| !it.is_empty()).collect();
            return entry.of_tour(language, year, production);
        }
        let link = |date: &Listed| {
            let names = [&*shown.event.name, &*shown.event.venue];
            let mut link = DateLink::new(language, year, &date.event, names);
            link.anchor = anchor_of(date);
            link
        };
        let links = others.iter().map(link).collect();
        entry.other_dates = OtherDates::new(language, links, is_alone);
        entry
    };
    productions.iter().enumerate().map(numbered).collect()
}

impl Entry {
    fn of(visitor: &Visitor, year: i16, listed: &Listed) -> Self {
        let (language, event) = (visitor.language, &listed.event);
        let is_open = event.sale() == SaleState::Open && !event.sells_in_phases;
        let few = is_open && (1..FEW).contains(&event.counts.available);
        let has_range = is_open && !few && 0 < event.price_min && event.price_min < event.price_max;
        let start = || Some(start(listed)?.short(language, year));
        let picture = event.picture.as_deref();
        Self {
            event_id: event.event_id.clone(),
            path: event.public_path(),
            name: event.name.clone(),
            image: Image::of_event(&visitor.shop.state, &event.event_id, picture),
            is_lead: false,
            is_running: listed.is_running,
            is_tour: false,
            ground: ground(&event.event_id, picture),
            anchor: String::new(),
            night_anchors: Vec::new(),
            when: days(language, event, year).or_else(start).unwrap_or_default(),
            venue: match &event.town {
                Some(town) => format!("{}, {town}", event.venue),
                None => event.venue.clone(),
            },
            days: Vec::new(),
            state: if listed.is_running && has_range {
                let lowest = price(language, event.price_min, &event.currency);
                fill(TourTexts::of(language).tickets_from, &[&lowest])
            } else {
                state(language, event)
            },
            note: String::new(),
            seats_left: if few { event.counts.available } else { 0 },
            is_over: !is_available(event),
            other_dates: None,
        }
    }

    /// Turns the entry of a tour's next night into that of all its nights.
    fn of_tour(self, language: Language, year: i16, tour: &Production<Listed>) -> Self {
        let (r, shown) = (TourTexts::of(language), &tour.shown.event);
        let nights = tour.others.iter().chain([&tour.shown]);
        let mut nights = Vec::from_iter(nights.filter(|it| it.event.sale() != SaleState::Cancelled));
        nights.sort_by_key(|it| it.starts_at);
        let first = nights.iter().find_map(|it| start(it));
        let last = nights.last().and_then(|it| start(it));
        let when = first.zip(last).and_then(|it| between(language, it.into(), year));
        let nights = Vec::from_iter(nights.iter().map(|it| &it.event));
        let venues = BTreeSet::from_iter(nights.iter().map(|it| (&it.venue, &it.town)));
        let count = fill(r.nights, &[&nights.len().to_string()]);
        let available = Vec::from_iter(nights.iter().filter(|it| is_available(it)));
        let open = nights.iter().filter(|it| it.sale() == SaleState::Open).count();
        let lowest = available.iter().map(|it| it.price_min).min();
        let highest = available.iter().map(|it| it.price_max).max();
        let (state, note) = match lowest.zip(highest) {
            Some((min, max)) => {
                let state = if 0 < min && min < max {
                    fill(r.from_price, &[&price(language, min, &shown.currency)])
                } else {
                    prices(language, [min, max], &shown.currency)
                };
                let note = match open {
                    1.. if !shown.sells_in_phases => {
                        fill(r.nights_available, &[&open.to_string(), &nights.len().to_string()])
                    }
                    _ => self::state(language, shown),
                };
                (state, note)
            }
            None => (self.state, String::new()),
        };
        Self {
            path: format!("{}/tour", self.path),
            is_tour: true,
            when: when.unwrap_or(self.when),
            venue: match venues.len() {
                0 => self.venue,
                1 => format!("{count}, {}", self.venue),
                many => fill(r.tour_at_venues, &[&count, &many.to_string()]),
            },
            state,
            note,
            seats_left: 0,
            ..self
        }
    }
}

fn start(listed: &Listed) -> Option<LocalTime> {
    let zone = listed.event.time_zone.as_deref().unwrap_or_default();
    Some(LocalTime::new(listed.starts_at?, zone))
}

/// The days of a running festival around the present one, which is the first that has not ended.
pub(super) fn festival_days(visitor: &Visitor, event: &EventView) -> Vec<(String, bool)> {
    let (language, now) = (visitor.language, visitor.shop.now());
    let present = event.days.iter().position(|it| !has_passed(&it.ends_at, now));
    let latest_first = event.days.len().saturating_sub(SHOWN_DAYS_MAX);
    let first = present.unwrap_or(0).saturating_sub(1).min(latest_first);
    let today = venue_time(event, &text::time(now)).civil_date();
    let days = event.days.iter().enumerate().skip(first).take(SHOWN_DAYS_MAX);
    let days = days.map(|(index, day)| {
        let start = venue_time(event, &day.starts_at);
        let label = format!("{} {}", start.weekday_short(language), start.civil_date().day());
        if Some(index) == present && start.civil_date() <= today {
            (fill(TourTexts::of(language).today, &[&label]), true)
        } else {
            (label, false)
        }
    });
    days.collect()
}
