//! The filter of the season's list.

use api_types::events::ListQuery;
use api_types::problem::{Code, Problem};
use api_types::season::{SeasonDate, SeasonQuery};
use base::archive::AnyEvent;
use jiff::civil::Date;
use ledger::{EventId, Timestamp};
use locale::format::LocalTime;
use sale::events::filter::Filter;

#[rustfmt::skip] // a list of names
const STATES: [&str; 8] = ["scheduled", "open", "paused", "sold_out", "closed", "cancelled", "unlisted", "archived"];

/// A valid [`SeasonQuery`].
#[derive(Clone)]
pub(crate) struct SeasonFilter {
    /// The search and the page.
    list: Filter,
    period: Period,
    first_day: Option<Date>,
    last_day: Option<Date>,
    state: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Period {
    NotArchived,
    Upcoming,
    Past,
    All,
}

impl SeasonFilter {
    /// # Errors
    /// A parameter is invalid; the problem names it.
    pub(crate) fn parse(query: SeasonQuery) -> Result<Self, Problem> {
        let invalid = |field: &str, detail: String| Problem::new(Code::QUERY_INVALID, detail).at(field);
        let day = |field: &str, given: &Option<String>| {
            let parsed = given.as_deref().map(str::parse::<Date>).transpose();
            parsed.map_err(|_| invalid(field, "a day such as 2027-09-01".to_owned()))
        };
        let first_day = day("first_day", &query.first_day)?;
        let last_day = day("last_day", &query.last_day)?;
        if (query.state.as_deref()).is_some_and(|state| !STATES.contains(&state)) {
            return Err(invalid("state", format!("one of {}", STATES.join(", "))));
        }
        let is_filtered = query.search.is_some() || query.state.is_some() || first_day.or(last_day).is_some();
        let period = match query.period.as_deref() {
            None if !is_filtered => Period::NotArchived,
            None | Some("all") => Period::All,
            Some("upcoming") => Period::Upcoming,
            Some("past") => Period::Past,
            Some(_) => return Err(invalid("period", "upcoming, past or all".to_owned())),
        };
        let list = Filter::parse(ListQuery {
            after: query.after,
            limit: query.limit,
            search: query.search,
            order: Some("start".to_owned()),
            ..ListQuery::default()
        })?;
        Ok(Self {
            list,
            period,
            first_day,
            last_day,
            state: query.state,
        })
    }

    pub(crate) fn after(&self) -> Option<EventId> {
        self.list.after
    }

    /// At least 1.
    pub(crate) fn limit(&self) -> usize {
        self.list.limit
    }

    pub(crate) fn is_latest_first(&self) -> bool {
        self.period == Period::Past
    }

    /// Whether an event matches, apart from its state, which needs its seats.
    pub(crate) fn contains(&self, event: &AnyEvent, now: Timestamp) -> bool {
        self.is_in_period(event, now) && self.has_words_and_day(event)
    }

    pub(crate) fn is_in_period(&self, event: &AnyEvent, now: Timestamp) -> bool {
        match self.period {
            Period::NotArchived => event.live_record().is_some(),
            Period::Upcoming => !is_over(event, now),
            Period::Past => is_over(event, now),
            Period::All => true,
        }
    }

    pub(crate) fn has_words_and_day(&self, event: &AnyEvent) -> bool {
        let at = event.starts_at().unwrap_or(event.created_at());
        let day = || LocalTime::new(at, event.time_zone()).civil_date();
        self.first_day.is_none_or(|first| first <= day())
            && self.last_day.is_none_or(|last| day() <= last)
            && (self.list).has_words(&[event.name(), event.venue()].map(str::to_lowercase))
    }

    /// `sale` is the state of the date's sale.
    pub(crate) fn has_state(&self, date: &SeasonDate, sale: &str) -> bool {
        match self.state.as_deref() {
            None => true,
            Some("archived") => date.live.is_none(),
            Some("unlisted") => date.live.as_ref().is_some_and(|it| it.unlisted),
            Some(wanted) => sale == wanted,
        }
    }
}

/// An event without a date is over when its sale is.
pub(crate) fn is_over(event: &AnyEvent, now: Timestamp) -> bool {
    event.live_record().is_none_or(|record| {
        let end = record.details.over_at();
        end.map_or(record.plan.rules.sale.is_over(), |end| end <= now)
    })
}
