//! The lines of the tables: categories with their places, and days with what was sold on them.

use api_types::events::CountsView;
use api_types::live::{CategoryView, DayView, LiveSale};
use ledger::limits::STANDING_CAPACITY_MAX;
use locale::format::price;
use web::shop::Language;
use web::shop::categories::letter;
use web::shop::format::number;

use crate::organizer::times::utc_day;
use crate::texts::LiveTexts;

/// Earlier days share one line.
const DAYS: usize = 30;
/// More names of sections would not fit into a line.
const NAMES: usize = 4;

/// A table of places by their state.
pub struct CountsTable {
    /// Of its heading, and of the part that the script replaces.
    pub id: &'static str,
    pub title: &'static str,
    /// Heading of the first column.
    pub head: &'static str,
    /// Can be empty.
    pub note: &'static str,
    pub lines: Vec<CategoryLine>,
}

pub struct CategoryLine {
    /// Empty for a price tier and an extra.
    pub letter: &'static str,
    pub name: String,
    /// Sold, reserved and free places, and all of them.
    pub counts: [String; 4],
}

impl CountsTable {
    /// Categories with areas, and extras, as far as the event has them. A festival has tables of its own.
    pub fn all(language: Language, live: &LiveSale) -> Vec<Self> {
        if live.festival.is_some() {
            return Vec::new();
        }
        let l = LiveTexts::of(language);
        let line = |name, counts| CategoryLine::new(language, "", name, counts);
        let with_tiers = |category: &CategoryView, letter| {
            let own = CategoryLine::new(language, letter, name(category), category.counts);
            let tiers = category.tiers.iter().map(|tier| {
                let name = [&*own.name, &tier.name].join(" – ");
                line(name.trim_end_matches([' ', '–']).to_owned(), tier.counts)
            });
            let tiers: Vec<_> = tiers.collect();
            std::iter::once(own).chain(tiers)
        };
        let categories = live.categories.iter();
        let is_shared = categories.clone().any(|it| !it.tiers.is_empty());
        let categories = categories.flat_map(|it| with_tiers(it, letter(it.zone)));
        let extras = live.extras.iter().flat_map(|it| with_tiers(it, ""));
        let table = |id, [title, head, note]: [&'static str; 3], lines| Self {
            id,
            title,
            head,
            note,
            lines,
        };
        let shared = if is_shared { l.shared_places } else { "" };
        let mut tables = vec![
            table(
                "categories",
                [l.by_category, l.category, shared],
                categories.collect(),
            ),
            table(
                "extras",
                [l.extras, l.extra, l.extras_more],
                extras.collect(),
            ),
        ];
        tables.retain(|table| !table.lines.is_empty());
        tables
    }
}

impl CategoryLine {
    fn new(language: Language, letter: &'static str, name: String, counts: CountsView) -> Self {
        // An extra without a capacity has the largest one.
        let is_unlimited = letter.is_empty() && counts.capacity == u64::from(STANDING_CAPACITY_MAX);
        let limit = |count| match is_unlimited {
            true => "–".to_owned(),
            false => number(language, count),
        };
        let [sold, held] = [counts.sold, counts.held].map(|count| number(language, count));
        Self {
            letter,
            name,
            counts: [sold, held, limit(counts.available), limit(counts.capacity)],
        }
    }

    pub fn all(language: Language, live: &LiveSale) -> Vec<Self> {
        let line = |it: &CategoryView| Self::new(language, letter(it.zone), name(it), it.counts);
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
    let of = |category: usize| {
        days.iter()
            .filter_map(move |day| day.by_category.get(category))
    };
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
