//! The lines of the tables: categories with their places, and days with what was sold on them.

use api_types::live::{CategoryView, DayView, LiveSale};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use locale::format::{LocalTime, price};
use web::shop::Language;
use web::shop::categories::letter;
use web::shop::format::number;

use crate::texts::LiveTexts;

/// Earlier days share one line.
const DAYS: usize = 30;
/// More names of sections would not fit into a line.
const NAMES: usize = 4;

pub struct CategoryLine {
    pub letter: &'static str,
    pub name: String,
    /// Sold, reserved and free places, and all of them.
    pub counts: [String; 4],
}

impl CategoryLine {
    pub fn all(language: Language, live: &LiveSale) -> Vec<Self> {
        let line = |category: &CategoryView| {
            let counts = category.counts;
            let counts = [counts.sold, counts.held, counts.available, counts.capacity];
            Self {
                letter: letter(category.zone),
                name: name(category),
                counts: counts.map(|count| number(language, count)),
            }
        };
        live.categories.iter().map(line).collect()
    }
}

/// The name of the category, or those of its sections.
fn name(category: &CategoryView) -> String {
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
            price: price(language, day.price, &live.currency),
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
    let begin = date.parse::<Date>().ok();
    let begin = begin.and_then(|date| date.to_zoned(TimeZone::UTC).ok());
    let begin = begin.map_or(0, |begin| begin.timestamp().as_millisecond());
    LocalTime::new(Timestamp(begin.unsigned_abs()), "").day(language)
}
