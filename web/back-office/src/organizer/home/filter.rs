//! The choices of the home page: search, filters, tabs and chart. All of them are in the page's address.

use api_types::home::{HomeQuery, HomeView};
use askama::Template;
use catalogue::text;
use jiff::civil::Date;
use serde::Deserialize;
use web::shop::Language;
use web::shop::format::number;
use web::shop::own_path::encode;

use super::Link;
use crate::texts::{HomeTexts, OrganizerTexts};

/// The limit of the API.
const SEARCH_CHARS_MAX: usize = 100;

/// The value of `chart` for tickets. Its other values are currencies.
pub const TICKETS: &str = "tickets";

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct FilterQuery {
    search: String,
    period: String,
    state: String,
    first_day: String,
    last_day: String,
    production: String,
    after: String,
    /// `drafts` for their tab.
    list: String,
    chart: String,
}

/// Renders as the search form. Values that the page does not offer count as absent.
#[derive(Template)]
#[template(path = "organizer/home/filter.html")]
pub struct Filter {
    s: &'static HomeTexts,
    pub query: HomeQuery,
    pub shows_drafts: bool,
    /// [`TICKETS`] or a currency; `None` for the default.
    pub chart: Option<String>,
    /// Values and labels.
    states: [(&'static str, &'static str); 8],
}

impl Filter {
    pub fn new(language: Language, given: FilterQuery) -> Self {
        let (o, s) = (OrganizerTexts::of(language), HomeTexts::of(language));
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
        let query = HomeQuery {
            after: text::parse_id(&given.after).map(text::id),
            search: Some(search).filter(|search| !search.is_empty()),
            period: Some(given.period).filter(|it| ["upcoming", "past", "all"].contains(&it.as_str())),
            first_day: day(&given.first_day),
            last_day: day(&given.last_day),
            state: Some(given.state).filter(|it| states.iter().any(|(value, _)| value == it)),
            production: text::parse_id(&given.production).map(text::id),
        };
        Self {
            s,
            query,
            shows_drafts: given.list == "drafts",
            chart: Some(given.chart).filter(|it| it == TICKETS || it.len() == 3),
            states,
        }
    }

    /// Names and values of the parameters that are set.
    fn fields(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let query = &self.query;
        let fields = [
            ("search", query.search.as_deref()),
            ("period", query.period.as_deref()),
            ("state", query.state.as_deref()),
            ("first_day", query.first_day.as_deref()),
            ("last_day", query.last_day.as_deref()),
            ("production", query.production.as_deref()),
            ("list", self.shows_drafts.then_some("drafts")),
            ("chart", self.chart.as_deref()),
        ];
        fields.into_iter().filter_map(|(name, value)| Some((name, value?)))
    }

    fn value(&self, field: &str) -> &str {
        let found = self.fields().find(|(name, _)| *name == field);
        found.map_or("", |(_, value)| value)
    }

    fn is(&self, field: &str, value: &str) -> bool {
        self.value(field) == value
    }

    /// The number of filters that are set in the form's panel.
    fn active(&self) -> usize {
        let is_in_panel = |name| matches!(name, "state" | "first_day" | "last_day");
        self.fields().filter(|(name, _)| is_in_panel(*name)).count()
    }

    /// The address of the first page with other values for some parameters. An empty value removes its parameter.
    pub fn path_with(&self, changes: &[(&str, &str)]) -> String {
        let kept = self.fields().filter(|(name, _)| changes.iter().all(|it| it.0 != *name));
        let mut fields: Vec<(&str, &str)> = kept.collect();
        fields.extend(changes.iter().filter(|(_, value)| !value.is_empty()));
        let fields = fields.iter().map(|(name, value)| format!("{name}={}", encode(value)));
        format!("/organizer?{}", Vec::from_iter(fields).join("&"))
    }

    pub fn next_page(&self, after: &str) -> String {
        self.path_with(&[("after", after)]) + "#events"
    }

    /// The lists that the page offers; none without events and drafts.
    pub(super) fn tabs(&self, language: Language, home: &HomeView, drafts: usize) -> Vec<Link> {
        let (o, s) = (OrganizerTexts::of(language), self.s);
        let counted = |label: &str, count| format!("{label} {}", number(language, count));
        let of_period = |period, label| Link {
            path: self.path_with(&[("period", period), ("list", "")]) + "#events",
            label,
            is_current: !self.shows_drafts && self.query.period() == period,
        };
        let mut tabs = Vec::new();
        if self.query.is_filtered() || self.query.period() == "all" {
            tabs.push(of_period("all", s.all.to_owned()));
        }
        if home.events > 0 {
            tabs.push(of_period("upcoming", counted(s.upcoming, home.upcoming)));
        }
        if drafts > 0 && (self.shows_drafts || !self.query.is_filtered()) {
            tabs.push(Link {
                path: self.path_with(&[("period", ""), ("list", "drafts")]) + "#events",
                label: counted(o.drafts, drafts as u64),
                is_current: self.shows_drafts,
            });
        }
        if home.past > 0 || self.query.period() == "past" {
            tabs.push(of_period("past", counted(s.past, home.past)));
        }
        tabs
    }
}
