//! Filter, order and pagination of the list of events.

use std::sync::Arc;

use api_types::events::ListQuery;
use api_types::problem::{Code, Problem};
use base::spelling::plain_words;
use catalogue::{EventRecord, ProductionId, TranslatedText, text};
use ledger::{EventId, Timestamp};
use people::HouseId;

use super::organizer_name::organizer_name;

const PAGE_EVENTS: usize = 100;

const PAGE_EVENTS_MAX: usize = 500;

/// The maximum number of events that are listed for a request without query parameters. The limit is high because such
/// a request may come from a client that does not support pagination. A full response has about 4 MB.
const ALL_EVENTS_MAX: usize = 10_000;

const SEARCH_CHARS_MAX: usize = 100;

/// The validated filter, sort order and page of a [`ListQuery`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Filter {
    pub after: Option<EventId>,
    pub limit: usize,
    /// If set, only this house's events are listed, because the request came to its domain.
    pub house: Option<HouseId>,
    /// The search terms, each with its [`spellings`].
    words: Vec<Vec<String>>,
    town: Option<String>,
    organizer: Option<String>,
    pub(super) production: Option<ProductionId>,
    /// It selects the [`candidates`](super::browse::candidates), and is ignored by [`Self::contains`].
    pub(super) dates_of: Option<EventId>,
    from: Option<Timestamp>,
    until: Option<Timestamp>,
    ends_from: Option<Timestamp>,
    by_start: bool,
}

/// The time by which an event is sorted: its start, or the opening of its sale if it has no date.
fn time_of(record: &EventRecord) -> Timestamp {
    record.details.starts_at.unwrap_or(record.plan.rules.opens_at)
}

/// The variants of a text that the search compares: in lower case, and also without accents and punctuation if it has
/// any.
fn spellings(text: &str) -> Vec<String> {
    let is_plain = text.chars().all(|it| it.is_ascii_alphanumeric() || it == ' ');
    let plain = (!is_plain).then(|| plain_words(text).join(" "));
    let plain = plain.filter(|plain| !plain.is_empty());
    plain.into_iter().chain([text.to_lowercase()]).collect()
}

impl Filter {
    /// Validates the query parameters of the list of events.
    ///
    /// # Errors
    /// A parameter is invalid; the problem names it.
    pub fn parse(query: ListQuery) -> Result<Self, Problem> {
        let invalid = |field: &str, detail: String| Problem::new(Code::QUERY_INVALID, detail).at(field);
        let limit = match query.limit {
            _ if query == ListQuery::default() => ALL_EVENTS_MAX,
            None => PAGE_EVENTS,
            Some(limit) if (1..=PAGE_EVENTS_MAX).contains(&limit) => limit,
            Some(_) => return Err(invalid("limit", format!("1 to {PAGE_EVENTS_MAX}"))),
        };
        let after = query
            .after
            .map(|after| text::parse_event(&after).ok_or_else(|| invalid("after", "no event id".to_owned())));
        let time = |field: &str, given: Option<String>| {
            let parsed = given.map(|given| {
                text::parse_time(&given).ok_or_else(|| Problem::field(field, "an RFC 3339 time since 1970"))
            });
            parsed.transpose()
        };
        for (field, given) in [
            ("search", &query.search),
            ("town", &query.town),
            ("organizer", &query.organizer),
        ] {
            if given
                .as_ref()
                .is_some_and(|text| text.chars().count() > SEARCH_CHARS_MAX)
            {
                return Err(invalid(field, format!("at most {SEARCH_CHARS_MAX} characters")));
            }
        }
        let production = query.production.map(|id| {
            let id = text::parse_id(&id).map(ProductionId);
            id.ok_or_else(|| invalid("production", "no production id".to_owned()))
        });
        let dates_of = query
            .dates_of
            .map(|id| text::parse_event(&id).ok_or_else(|| invalid("dates_of", "no event id".to_owned())));
        let by_start = match query.order.as_deref() {
            None | Some("id") => false,
            Some("start") => true,
            Some(_) => return Err(invalid("order", "id or start".to_owned())),
        };
        let search = query.search.unwrap_or_default();
        Ok(Self {
            after: after.transpose()?,
            production: production.transpose()?,
            dates_of: dates_of.transpose()?,
            limit,
            house: None,
            words: search.split_whitespace().map(spellings).collect(),
            town: query
                .town
                .map(|town| town.trim().to_lowercase())
                .filter(|town| !town.is_empty()),
            organizer: query.organizer.filter(|name| !name.is_empty()),
            from: time("from", query.from)?,
            until: time("until", query.until)?,
            ends_from: time("ends_from", query.ends_from)?,
            by_start,
        })
    }

    /// Filters and sorts `records`. Returns the events of the requested page, and whether another page follows.
    pub fn page(&self, mut records: Vec<Arc<EventRecord>>) -> (Vec<Arc<EventRecord>>, bool) {
        let key = |record: &EventRecord| {
            let at = if self.by_start { time_of(record) } else { Timestamp(0) };
            (at, record.plan.event)
        };
        let after = self.after.map(|after| {
            // If the cursor's event was deleted meanwhile, a list sorted by time starts from the beginning.
            let known = records.iter().find(|record| record.plan.event == after);
            known.map_or((Timestamp(0), after), |record| key(record))
        });
        records.retain(|record| after.is_none_or(|after| key(record) > after) && self.contains(record));
        records.sort_by_key(|record| key(record));
        let has_more = records.len() > self.limit;
        records.truncate(self.limit);
        (records, has_more)
    }

    /// Whether an event matches the filter. An event without a date matches every time range.
    pub fn contains(&self, record: &EventRecord) -> bool {
        if self.house.is_some_and(|house| house.0 != record.organizer) {
            return false;
        }
        if self.production.is_some_and(|it| it != record.production()) {
            return false;
        }
        let at = record.details.starts_at;
        let end = record.details.ends_at.or(at);
        let names = [
            &record.name,
            &record.venue,
            &record.details.town,
            &record.details.seller,
        ];
        let translated = TranslatedText::find(&record.details.translations, &record.name);
        let translated = translated.into_iter().flat_map(|it| &it.translations);
        let names = names.into_iter().chain(translated.map(|it| &it.text));
        self.from.is_none_or(|from| at.is_none_or(|at| at >= from))
            && self.until.is_none_or(|until| at.is_none_or(|at| at < until))
            && self
                .town
                .as_ref()
                .is_none_or(|town| *town == record.details.town.to_lowercase())
            && self
                .organizer
                .as_ref()
                .is_none_or(|name| *name == organizer_name(record))
            && self.ends_from.is_none_or(|from| end.is_none_or(|end| end >= from))
            && self.has_words(names)
    }

    /// Whether every search term occurs in at least one of `names`. Case, accents and punctuation are ignored.
    pub fn has_words<'a>(&self, names: impl IntoIterator<Item = &'a String>) -> bool {
        if self.words.is_empty() {
            return true;
        }
        let names = Vec::from_iter(names.into_iter().flat_map(|name| spellings(name)));
        let is_found = |spelling: &String| names.iter().any(|name| name.contains(spelling));
        self.words.iter().all(|word| word.iter().any(is_found))
    }
}
