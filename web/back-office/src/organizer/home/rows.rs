//! The rows of the list: events with picture, progress and trend, and drafts.

use api_types::drafts::DraftSummary;
use api_types::events::SaleState;
use api_types::gauge::Gauge;
use api_types::home::{DAYS, HomeRow, HomeRowKind};
use api_types::season::SeasonRevenue;
use catalogue::text;
use locale::format::{fill, percent};
use web::shop::format::{Show, Time, number};
use web::shop::image::Image;
use web::shop::{Language, Shop};

use super::dates::Dates;
use super::filter::Filter;
use crate::organizer::chart::Scale;
use crate::organizer::closing_page::signed;
use crate::organizer::events::when;
use crate::texts::{HomeTexts, OrganizerTexts};

/// More dates share one bar.
const GAUGES_MAX: usize = 24;

const WEEK: usize = 7;

pub struct Row {
    pub path: String,
    pub name: String,
    pub image: Image,
    pub when: String,
    /// Empty if the dates have different venues.
    pub venue: String,
    /// `live`, `open` or `other`.
    pub class: &'static str,
    pub status: String,
    pub detail: String,
    pub is_unlisted: bool,
    /// Empty if the tickets are not known.
    pub sold: String,
    /// `of 300`; empty for a festival.
    pub capacity: String,
    pub is_of_fullest_day: bool,
    /// Empty for an archived event.
    pub percent: String,
    /// The sold percentage of each date or day, or of all together.
    pub gauges: Vec<u64>,
    pub has_sales: bool,
    pub trend: Option<Trend>,
    /// Shown instead of the trend.
    pub no_trend: &'static str,
    /// One amount for each currency.
    pub revenue: Vec<String>,
}

/// Tickets by day, as bars.
pub struct Trend {
    pub earlier: String,
    pub last_week: String,
    pub tickets_in_week: String,
}

pub struct Draft {
    pub path: String,
    pub name: String,
    /// Day, time and place.
    pub when: String,
    /// Markup.
    pub changed: String,
}

impl Row {
    pub fn of(shop: &Shop, dates: Dates, row: &HomeRow, filter: &Filter) -> Self {
        let (language, s) = (dates.language, HomeTexts::of(dates.language));
        let (id, totals) = (&row.event_id, &row.totals);
        let is_festival = row.kind == HomeRowKind::Festival;
        let all = Gauge {
            sold: totals.tickets,
            capacity: row.gauges.iter().map(|it| it.capacity).sum(),
            ..Gauge::default()
        };
        let main = Gauge::fullest(&row.gauges).map(|it| if is_festival { it } else { &all });
        let (class, status, detail) = status(dates, row);
        let is_counted = totals.events_not_counted < totals.events;
        let has_sales = totals.tickets > 0 || totals.revenue.iter().any(|it| it.amount != 0);
        let of_production = [("production", &*row.production_id), ("period", filter.query.period())];
        Self {
            path: match row.kind {
                HomeRowKind::Date | HomeRowKind::Festival => format!("/organizer/events/{id}/live"),
                HomeRowKind::Tour => format!("/organizer/events/{id}/tour"),
                HomeRowKind::Dates => filter.path_with(&of_production) + "#events",
            },
            name: row.name.clone(),
            image: Image::of_event(&shop.state, id, row.picture.as_deref()),
            when: dates_of(dates, row),
            venue: row.venue.clone().unwrap_or_default(),
            class,
            status,
            detail,
            is_unlisted: row.unlisted,
            sold: if is_counted {
                number(language, totals.tickets)
            } else {
                String::new()
            },
            capacity: match main.filter(|_| !is_festival) {
                Some(all) => fill(s.of_capacity, &[&number(language, all.capacity)]),
                None => String::new(),
            },
            is_of_fullest_day: is_festival && row.gauges.len() > 1,
            percent: main.map_or(String::new(), |it| percent(language, it.percent() as u32 * 100)),
            gauges: if row.gauges.len() > GAUGES_MAX {
                Vec::from_iter(main.map(Gauge::percent))
            } else {
                row.gauges.iter().map(Gauge::percent).collect()
            },
            has_sales,
            trend: Trend::of(language, &row.tickets_by_day),
            no_trend: match row.opens_at {
                None => "",
                Some(_) if has_sales => s.no_recent_sales,
                Some(_) => s.no_sales_yet,
            },
            revenue: if has_sales {
                amounts(language, &totals.revenue)
            } else {
                Vec::new()
            },
        }
    }
}

pub fn amounts(language: Language, sums: &[SeasonRevenue]) -> Vec<String> {
    sums.iter()
        .map(|it| signed(language, it.amount, &it.currency))
        .collect()
}

/// `Tour, 8 nights, 4 to 19 Jun`.
fn dates_of(dates: Dates, row: &HomeRow) -> String {
    let (language, s) = (dates.language, HomeTexts::of(dates.language));
    let count = number(language, row.totals.events);
    let kind = match (row.kind, &row.first) {
        (HomeRowKind::Date, Some(it)) => {
            return dates.day_and_clock(&it.at, it.time_zone.as_deref());
        }
        (HomeRowKind::Date, None) => OrganizerTexts::of(language).without_date.to_owned(),
        (HomeRowKind::Dates, _) => fill(s.dates, &[&count]),
        (HomeRowKind::Tour, _) => fill(s.tour, &[&count]),
        (HomeRowKind::Festival, _) => s.festival.to_owned(),
    };
    match (&row.first, &row.last) {
        (Some(first), Some(last)) => format!("{kind}, {}", dates.period(first, last)),
        _ => kind,
    }
}

/// The class, the state of the sale, and the most useful fact about it.
fn status(dates: Dates, row: &HomeRow) -> (&'static str, String, String) {
    let language = dates.language;
    let (o, s) = (OrganizerTexts::of(language), HomeTexts::of(language));
    if let Some(live) = &row.live {
        let waiting = (live.waiting > 0).then(|| fill(s.waiting, &[&number(language, live.waiting)]));
        let name = live.phase.as_deref().unwrap_or(o.open);
        return ("live", name.to_owned(), waiting.unwrap_or_default());
    }
    let zone = row.first.as_ref().and_then(|it| it.time_zone.as_deref());
    let (status, detail) = match (SaleState::of(&row.sale), &row.opens_at) {
        (SaleState::Open, opens_at) => {
            let since = opens_at
                .as_deref()
                .map(|at| fill(s.since, &[&dates.day_of_month(at, zone)]));
            let paused = (row.dates_paused > 0).then(|| fill(s.dates_paused, &[&number(language, row.dates_paused)]));
            let detail = paused.or_else(|| scarcity(language, row)).or(since);
            return ("open", o.open.to_owned(), detail.unwrap_or_default());
        }
        (SaleState::Scheduled, Some(at)) => {
            let words = if row.sells_in_phases {
                s.phase_starts
            } else {
                s.sale_starts
            };
            (s.scheduled, fill(words, &[&dates.day_and_clock(at, zone)]))
        }
        (SaleState::Scheduled, None) => (s.scheduled, String::new()),
        (SaleState::Paused, _) => (o.paused, String::new()),
        (SaleState::SoldOut, _) => (o.sold_out, String::new()),
        (SaleState::Closed, None) => (s.archived, String::new()),
        (SaleState::Closed, Some(_)) => (o.closed, String::new()),
        (SaleState::Cancelled, None) => (o.cancelled, s.archived.to_owned()),
        (SaleState::Cancelled, Some(_)) => (o.cancelled, String::new()),
    };
    ("other", status.to_owned(), detail)
}

/// The day, the dates or the price tier that is gone or nearly gone.
fn scarcity(language: Language, row: &HomeRow) -> Option<String> {
    let s = HomeTexts::of(language);
    let fullest = Gauge::fullest(&row.gauges).filter(|it| it.is_nearly_full());
    if let Some((gauge, day)) = fullest.and_then(|it| Some((it, it.day.as_deref()?))) {
        return Some(fill(s.day_available, &[day, &number(language, gauge.available)]));
    }
    match row.dates_sold_out {
        0 => row.tier_sold_out.as_deref().map(|tier| fill(s.tier_sold_out, &[tier])),
        count => Some(fill(s.dates_sold_out, &[&number(language, count)])),
    }
}

impl Trend {
    /// `None` without sales on these days.
    fn of(language: Language, by_day: &[u32]) -> Option<Self> {
        let scale = Scale::new(by_day.iter().copied().max().filter(|most| *most > 0)?.into());
        let bars = |is_recent: bool| {
            let days = by_day.iter().enumerate();
            let own = days.map(|(day, sold)| u64::from(*sold) * u64::from((day >= DAYS - WEEK) == is_recent));
            scale.bars(&Vec::from_iter(own.map(|sold| (0, sold))))
        };
        let week = by_day.iter().rev().take(WEEK).map(|sold| u64::from(*sold));
        Some(Self {
            earlier: bars(false),
            last_week: bars(true),
            tickets_in_week: number(language, week.sum()),
        })
    }
}

impl Draft {
    pub fn of(language: Language, draft: &DraftSummary) -> Self {
        let o = OrganizerTexts::of(language);
        let changed_at = text::parse_time(&draft.changed_at).unwrap_or_default();
        let changed_at = Time::new(language, changed_at, Show::Short).to_string();
        let when = when(language, draft.starts_at.as_deref(), draft.time_zone.as_deref());
        let venue = draft.venue.as_deref().unwrap_or_default();
        Self {
            path: format!("/organizer/drafts/{}", draft.draft_id),
            name: draft.name.as_deref().unwrap_or(o.without_name).to_owned(),
            when: [&*when, venue].join(". ").trim_end_matches(". ").to_owned(),
            changed: fill(o.changed, &[&changed_at]),
        }
    }
}
