//! Validated filters and format of a list.

use std::sync::Arc;

use api_types::lists::ListQuery;
use api_types::problem::{Code, Problem};
use base::halls::Places;
use base::name_search::{NameSearch, searchable};
use catalogue::{EventRecord, text};
use jiff::civil::Date;
use ledger::outcome::OrderPhase;
use ledger::{EventId, SectionNo, Timestamp};
use locale::Language;
use locale::format::LocalTime;
use sale::orders::type_name;
use spreadsheets::Kind;

/// As many dates as one click can copy an event to.
pub const EVENTS_MAX: usize = 60;

const TEXT_CHARS_MAX: usize = 200;

/// Lines of an answer in JSON, unless the request has a limit.
const LINES_DEFAULT: usize = 50;

const LINES_MAX: usize = 10_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderState {
    Paid,
    Refunded,
    Open,
}

/// Tickets of certain places and types.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chosen {
    pub category: Option<String>,
    pub block: Option<String>,
    pub ticket_type: Option<String>,
    /// Name of a day of the event on which the ticket admits.
    pub day: Option<String>,
    /// Whether the ticket was used.
    pub has_come: Option<bool>,
}

/// A valid [`ListQuery`].
#[derive(Clone, Debug)]
pub struct ListOptions {
    pub events: Vec<EventId>,
    pub filter: Filter,
    pub is_by_name: bool,
    /// `None` for JSON.
    pub kind: Option<Kind>,
    pub limit: usize,
}

#[derive(Clone, Debug)]
pub struct Filter {
    pub from: Option<Date>,
    pub to: Option<Date>,
    pub chosen: Chosen,
    pub state: Option<OrderState>,
    pub words: NameSearch,
    pub has_emails: bool,
    /// Whether one of the list's events has areas, which adds columns.
    pub has_areas: bool,
    /// Whether the caller may read promo codes.
    pub has_codes: bool,
    pub language: Language,
}

/// The events of a request, each once.
///
/// # Errors
/// A description of the expected format.
pub fn parse_events<'a>(ids: impl Iterator<Item = &'a str>) -> Result<Vec<EventId>, String> {
    let mut events = Vec::new();
    for id in ids {
        let event = text::parse_event(id).ok_or("ids of events, separated by commas")?;
        if !events.contains(&event) {
            events.push(event);
        }
        if events.len() > EVENTS_MAX {
            break;
        }
    }
    match events.len() {
        1..=EVENTS_MAX => Ok(events),
        _ => Err(format!("1 to {EVENTS_MAX} events")),
    }
}

impl ListOptions {
    /// # Errors
    /// The first parameter that is not valid.
    pub fn parse(query: ListQuery) -> Result<Self, Problem> {
        let invalid = |field: &str, detail: String| Problem::new(Code::QUERY_INVALID, detail).at(field);
        let events = parse_events(query.events.split(','));
        let limit = query.limit.unwrap_or(LINES_DEFAULT);
        if limit > LINES_MAX {
            return Err(invalid("limit", format!("0 to {LINES_MAX}")));
        }
        let day = |field: &str, given: &Option<String>| {
            let given = given.as_deref().filter(|text| !text.is_empty());
            let parsed = given.map(|text| {
                let day = text.parse::<Date>().ok().filter(|_| text.len() == 10);
                day.ok_or_else(|| Problem::field(field, "a day such as 2027-03-05"))
            });
            parsed.transpose()
        };
        let text = |field: &str, given: &Option<String>| match given.as_deref().map(str::trim) {
            Some(text) if text.chars().count() > TEXT_CHARS_MAX => {
                Err(invalid(field, format!("at most {TEXT_CHARS_MAX} characters")))
            }
            given => Ok(given.filter(|text| !text.is_empty()).map(str::to_owned)),
        };
        let format = one_of("format", &query.format, &["json", "xlsx", "en", "de"])?;
        let state = one_of("state", &query.state, &["paid", "refunded", "open"])?;
        let states = [OrderState::Paid, OrderState::Refunded, OrderState::Open];
        let language = query.language.as_deref().filter(|code| !code.is_empty());
        let language = language.map(str::parse::<Language>).transpose();
        let language = language.map_err(|known| invalid("language", known))?;
        let is_by_name = one_of("order", &query.order, &["seat", "name"])? == Some(1);
        let checked_in = one_of("checked_in", &query.checked_in, &["no", "yes"])?;
        Ok(Self {
            events: events.map_err(|detail| invalid("events", detail))?,
            filter: Filter {
                from: day("from", &query.from)?,
                to: day("to", &query.to)?,
                chosen: Chosen {
                    category: text("category", &query.category)?,
                    block: text("block", &query.block)?,
                    ticket_type: text("ticket_type", &query.ticket_type)?,
                    day: text("day", &query.day)?,
                    has_come: checked_in.map(|answer| answer == 1),
                },
                state: state.map(|at| states[at]),
                words: NameSearch::new(&text("text", &query.text)?.unwrap_or_default()),
                has_emails: !query.without_email.unwrap_or(false),
                has_areas: false,
                has_codes: false,
                language: language.unwrap_or_default(),
            },
            is_by_name,
            kind: format.and_then(|at| Kind::parse(["json", "xlsx", "en", "de"][at])),
            limit,
        })
    }
}

/// The place of a parameter among its known values; an empty one counts as absent.
fn one_of(field: &str, given: &Option<String>, known: &[&str]) -> Result<Option<usize>, Problem> {
    let Some(given) = given.as_deref().filter(|text| !text.is_empty()) else {
        return Ok(None);
    };
    let found = known.iter().position(|known| *known == given);
    found.map(Some).ok_or_else(|| {
        let detail = format!("one of {}", known.join(", "));
        Problem::new(Code::QUERY_INVALID, detail).at(field)
    })
}

impl Chosen {
    /// Whether a place and a ticket type are wanted.
    pub fn has(&self, places: &Places<'_>, section: SectionNo, ticket_type: u8) -> bool {
        let is = |wanted: &Option<String>, found: &dyn Fn() -> String| {
            wanted.as_ref().is_none_or(|wanted| *wanted == found())
        };
        is(&self.category, &|| category(places, section))
            && is(&self.block, &|| block(places, section))
            && is(&self.ticket_type, &|| type_of(places, section, ticket_type))
            && self.has_day_of(places.record(), section)
    }

    /// A ticket without days admits on every day. An extra without days says nothing about the day on which its holder
    /// comes.
    fn has_day_of(&self, record: &EventRecord, section: SectionNo) -> bool {
        let Some((day, area)) = self.day.as_ref().zip(record.details.area_of(section)) else {
            return true;
        };
        if area.days.is_empty() {
            !area.is_extra() || self.names_sections()
        } else {
            area.days.contains(day)
        }
    }

    /// # Errors
    /// One of the events lacks the day. Its tickets without days would otherwise count for a day that it does not have.
    pub fn check_day(&self, records: &[Arc<EventRecord>]) -> Result<(), Problem> {
        let has = |record: &EventRecord, day: &str| record.details.days.iter().any(|it| it.name == day);
        match &self.day {
            Some(day) if !records.iter().all(|it| has(it, day)) => {
                Err(Problem::field("day", "the name of a day that each event has"))
            }
            _ => Ok(()),
        }
    }

    /// Whether a category or a block is named. Lists of people contain extras only then.
    pub fn names_sections(&self) -> bool {
        self.category.is_some() || self.block.is_some()
    }

    /// Whether tickets of every place and type are wanted.
    pub fn is_everything(&self) -> bool {
        *self == Self::default()
    }
}

/// The name of a ticket type; empty without types, and for an extra.
pub fn type_of(places: &Places<'_>, section: SectionNo, ticket_type: u8) -> String {
    let name = type_name(places.record(), ticket_type);
    name.filter(|_| !places.record().plan.is_extra(section))
        .unwrap_or_default()
}

/// The price category of a section: as in the hall plan, its area, or the section itself.
pub fn category(places: &Places<'_>, section: SectionNo) -> String {
    let in_hall = places.in_hall(section);
    let name = in_hall.and_then(|in_hall| in_hall.category_name);
    name.unwrap_or_else(|| places.record().product_name(section).to_owned())
}

/// The part of the hall to which a section belongs.
pub fn block(places: &Places<'_>, section: SectionNo) -> String {
    let in_hall = places.in_hall(section);
    let name = in_hall.and_then(|in_hall| in_hall.block);
    name.unwrap_or_else(|| places.record().section_name(section).to_owned())
}

impl Filter {
    /// Whether a time belongs to the wanted days at the place of the event.
    pub fn has_day(&self, at: Timestamp, time_zone: &str) -> bool {
        if self.from.is_none() && self.to.is_none() {
            return true;
        }
        let day = LocalTime::new(at, time_zone).civil_date();
        self.from.is_none_or(|from| from <= day) && self.to.is_none_or(|to| day <= to)
    }

    /// Whether these texts match the searched one.
    pub fn has_words(&self, texts: &[&str]) -> bool {
        self.words.is_empty() || self.words.best_match(&searchable(texts)).is_some()
    }

    pub fn has_phase(&self, phase: OrderPhase) -> bool {
        let state = match phase {
            OrderPhase::Committed | OrderPhase::Paid => OrderState::Paid,
            OrderPhase::Refunding | OrderPhase::Refunded => OrderState::Refunded,
            _ => OrderState::Open,
        };
        match self.state {
            Some(wanted) => state == wanted,
            None => state != OrderState::Open,
        }
    }
}
