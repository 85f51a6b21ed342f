//! The filter of the list of events, and its totals in words.

use api_types::season::{SeasonQuery, SeasonTotals};
use askama::Template;
use catalogue::text;
use jiff::civil::Date;
use locale::format::fill;
use serde::Deserialize;
use web::shop::Language;
use web::shop::format::number;
use web::shop::own_path::encode;

use super::closing_page::signed;
use crate::texts::{OrganizerTexts, SeasonTexts};

/// The limit of the API.
const SEARCH_CHARS_MAX: usize = 100;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct FilterQuery {
    search: String,
    period: String,
    state: String,
    first_day: String,
    last_day: String,
    after: String,
}

/// The form above the list. Values that it does not offer count as absent.
#[derive(Template)]
#[template(path = "organizer/season_filter.html")]
pub struct FilterForm {
    s: &'static SeasonTexts,
    pub query: SeasonQuery,
    /// Values and labels.
    periods: [(&'static str, &'static str); 3],
    states: [(&'static str, &'static str); 8],
}

impl FilterForm {
    pub fn new(language: Language, given: FilterQuery) -> Self {
        let (o, s) = (OrganizerTexts::of(language), SeasonTexts::of(language));
        let periods = [("upcoming", s.upcoming), ("past", s.past), ("all", s.all)];
        let states = [
            ("scheduled", s.scheduled),
            ("open", o.open),
            ("paused", o.paused),
            ("sold_out", o.sold_out),
            ("closed", o.closed),
            ("cancelled", o.cancelled),
            ("unlisted", o.unlisted),
            ("archived", s.archived),
        ];
        let search: String = given.search.trim().chars().take(SEARCH_CHARS_MAX).collect();
        let day = |given: &str| given.parse::<Date>().ok().map(|day| day.to_string());
        let query = SeasonQuery {
            after: text::parse_id(&given.after).map(text::id),
            limit: None,
            search: Some(search).filter(|search| !search.is_empty()),
            period: Some(given.period).filter(|it| periods.iter().any(|(value, _)| value == it)),
            first_day: day(&given.first_day),
            last_day: day(&given.last_day),
            state: Some(given.state).filter(|it| states.iter().any(|(value, _)| value == it)),
        };
        Self {
            s,
            query,
            periods,
            states,
        }
    }

    /// Names and values of the fields that are filled.
    fn fields(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let query = &self.query;
        let fields = [
            ("search", &query.search),
            ("period", &query.period),
            ("state", &query.state),
            ("first_day", &query.first_day),
            ("last_day", &query.last_day),
        ];
        let fields = fields.into_iter();
        fields.filter_map(|(name, value)| Some((name, value.as_deref()?)))
    }

    fn value(&self, field: &str) -> &str {
        let found = self.fields().find(|(name, _)| *name == field);
        found.map_or("", |(_, value)| value)
    }

    fn is(&self, field: &str, value: &str) -> bool {
        self.value(field) == value
    }

    fn is_unfolded(&self) -> bool {
        self.fields().any(|(name, _)| name != "search")
    }

    pub fn is_filtered(&self) -> bool {
        self.fields().next().is_some()
    }

    /// The path of the page that follows the event `after`.
    pub fn next_page(&self, after: &str) -> String {
        let fields = self.fields();
        let fields = fields.map(|(name, value)| format!("&{name}={}", encode(value)));
        format!("/organizer?after={after}{}", String::from_iter(fields))
    }
}

/// The number of events or dates as `events` words it, then tickets and revenue.
pub fn sums(language: Language, events: Option<String>, totals: &SeasonTotals) -> Vec<String> {
    let s = SeasonTexts::of(language);
    let tickets = (totals.events_not_counted < totals.events)
        .then(|| fill(s.tickets, &[&number(language, totals.tickets)]));
    let words = events.into_iter().chain(tickets);
    words.chain(revenue(language, totals)).collect()
}

/// One text for each currency.
pub fn revenue(language: Language, totals: &SeasonTotals) -> Vec<String> {
    let s = SeasonTexts::of(language);
    let amounts = totals.revenue.iter();
    let amounts = amounts.map(|it| signed(language, it.amount, &it.currency));
    amounts.map(|amount| fill(s.revenue, &[&amount])).collect()
}
