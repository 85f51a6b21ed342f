//! The lines of the tables: categories with their places, and days with what was sold on them.

use api_types::events::CountsView;
use api_types::live::{CategoryView, DayView, LiveSale};
use askama::Template;
use ledger::limits::STANDING_CAPACITY_MAX;
use locale::format::{fill, price};
use web::shop::Language;
use web::shop::categories::letter;
use web::shop::format::{number, ticket_price};

use super::bar::Bar;
use crate::organizer::times::utc_day;
use crate::texts::{LiveTexts, TourLiveTexts};

/// Earlier days share one line.
const DAYS: usize = 30;
/// More names of sections would not fit into a line.
const NAMES: usize = 4;

/// A table of places by their state.
#[derive(Template)]
#[template(path = "organizer/live/categories.html")]
pub struct CountsTable {
    l: &'static LiveTexts,
    /// Of its heading, and of the part that the script replaces.
    id: &'static str,
    title: &'static str,
    /// Headings of the first and the last column.
    head: &'static str,
    revenue: &'static str,
    has_revenue: bool,
    /// Can be empty.
    note: &'static str,
    lines: Vec<CategoryLine>,
    total: Option<CategoryLine>,
}

pub struct CategoryLine {
    /// Empty for a price tier and an extra.
    pub letter: &'static str,
    pub name: String,
    /// These two can be empty.
    price: String,
    revenue: String,
    bar: Bar,
    sold: String,
    held: String,
    available: String,
    /// Empty without a limit.
    capacity: String,
}

impl CountsTable {
    /// Categories with areas, and extras, as far as the event has them. A festival has tables of its own.
    pub fn all(language: Language, live: &LiveSale) -> Vec<Self> {
        if live.festival.is_some() {
            return Vec::new();
        }
        let l = LiveTexts::of(language);
        let with_tiers = |category: &CategoryView, letter| {
            let own = CategoryLine::of(language, live, letter, category);
            let tiers = category.tiers.iter().map(|tier| {
                let name = [&*own.name, &tier.name].join(" – ");
                let name = name.trim_end_matches([' ', '–']).to_owned();
                CategoryLine::new(language, "", name, tier.counts)
            });
            let tiers: Vec<_> = tiers.collect();
            std::iter::once(own).chain(tiers)
        };
        let table = |id, [title, head, note]: [&'static str; 3], lines| Self {
            l,
            id,
            title,
            head,
            revenue: TourLiveTexts::of(language).revenue,
            has_revenue: false,
            note,
            lines,
            total: None,
        };
        let categories = live.categories.iter();
        let revenue: Option<u64> = categories.clone().map(|it| it.revenue).sum();
        let is_shared = categories.clone().any(|it| !it.tiers.is_empty());
        let shared = if is_shared { l.shared_places } else { "" };
        let lines = categories.flat_map(|it| with_tiers(it, letter(it.zone)));
        let categories = Self {
            has_revenue: revenue.is_some(),
            total: (live.categories.len() > 1).then(|| CategoryLine {
                revenue: revenue.map_or_default(|it| price(language, it, &live.currency)),
                ..CategoryLine::new(language, "", l.all_categories.to_owned(), live.counts)
            }),
            ..table("categories", [l.by_category, l.category, shared], lines.collect())
        };
        let extras = live.extras.iter().flat_map(|it| with_tiers(it, ""));
        let extras = table("extras", [l.extras, l.extra, l.extras_more], extras.collect());
        let tables = [categories, extras].into_iter();
        tables.filter(|table| !table.lines.is_empty()).collect()
    }
}

impl CategoryLine {
    fn new(language: Language, letter: &'static str, name: String, counts: CountsView) -> Self {
        // An extra without a capacity has the largest one.
        let is_unlimited = letter.is_empty() && counts.capacity == u64::from(STANDING_CAPACITY_MAX);
        let for_sale = counts.capacity.saturating_sub(counts.blocked);
        let of_capacity = TourLiveTexts::of(language).of_capacity;
        let (available, capacity) = if is_unlimited {
            ("–".to_owned(), String::new())
        } else {
            let capacity = fill(of_capacity, &[&number(language, for_sale)]);
            (number(language, counts.available), capacity)
        };
        let parts = [("own", counts.sold), ("reserved", counts.held)];
        Self {
            letter,
            name,
            price: String::new(),
            revenue: String::new(),
            bar: Bar::new(for_sale, parts, None),
            sold: number(language, counts.sold),
            held: number(language, counts.held),
            available,
            capacity,
        }
    }

    fn of(language: Language, live: &LiveSale, letter: &'static str, view: &CategoryView) -> Self {
        let prices = [view.price_min, view.price_max];
        let [min, max] = prices.map(|it| ticket_price(language, it, &live.currency));
        Self {
            price: if min == max { min } else { format!("{min}–{max}") },
            revenue: (view.revenue).map_or_default(|it| price(language, it, &live.currency)),
            ..Self::new(language, letter, name(view), view.counts)
        }
    }

    pub fn all(language: Language, live: &LiveSale) -> Vec<Self> {
        let line = |it: &CategoryView| Self::of(language, live, letter(it.zone), it);
        live.categories.iter().map(line).collect()
    }
}

/// The name of the category, or those of its sections.
pub fn name(category: &CategoryView) -> String {
    let sections = &category.sections;
    match (&category.name, &sections[..]) {
        (Some(name), _) => name.clone(),
        (None, [first, .., last]) if sections.len() > NAMES => format!("{first} … {last}"),
        (None, _) => sections.join(", "),
    }
}

pub struct DayLine {
    pub day: String,
    pub sold: String,
    pub price: String,
    /// Tickets of each category.
    pub by_category: Vec<String>,
}

impl DayLine {
    pub fn all(language: Language, live: &LiveSale) -> Vec<Self> {
        let (shown, earlier) = live.days.split_at(live.days.len().min(DAYS));
        let line = |day: &DayView, name: String| Self {
            day: name,
            sold: number(language, day.sold),
            price: (day.price).map_or(String::new(), |it| price(language, it, &live.currency)),
            by_category: day
                .by_category
                .iter()
                .map(|sold| number(language, (*sold).into()))
                .collect(),
        };
        let shown = shown.iter().map(|day| line(day, date(language, &day.date)));
        let rest = sum(earlier).map(|day| line(&day, LiveTexts::of(language).earlier.to_owned()));
        shown.chain(rest).collect()
    }
}

fn sum(days: &[DayView]) -> Option<DayView> {
    let (first, _) = days.split_first()?;
    let categories = 0..first.by_category.len();
    let of = |category: usize| days.iter().filter_map(move |day| day.by_category.get(category));
    Some(DayView {
        date: String::new(),
        sold: days.iter().map(|day| day.sold).sum(),
        price: days.iter().map(|day| day.price).sum(),
        by_category: categories.map(|category| of(category).sum()).collect(),
    })
}

/// A date as people write it.
fn date(language: Language, date: &str) -> String {
    utc_day(date.parse().unwrap_or_default()).day(language)
}
