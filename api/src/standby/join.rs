//! `/api/v1/events/{id}/standby` and `/api/v1/standby`: joining and leaving the standby list of a sold-out event.
//!
//! People are known by their address, whichever way they have signed in. Two requests of the same person are therefore one entry, also
//! from two phones.

use axum::extract::State;
use catalogue::EventRecord;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use cluster::route::only_shard;
use http::StatusCode;
use ledger::event::Layout;
use ledger::limits::SEATS_PER_LEG_MAX;
use ledger::{BuyerId, EventId, SectionNo, ShardId, version};
use people::{PeopleCommand, StandbyEntry, StandbyList, StandbyRules, StandbyWish};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{kept, terms};
use crate::auth::Caller;
use crate::events::{CountsView, counts_by_section, event_in_path, sale_state};
use crate::extract::{Json, PathText};
use crate::halls::Places;
use crate::problem::{Code, Problem};
use crate::state::{AppState, CURRENT_MS_MAX};

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StandbyRequest {
    /// Number of tickets: 1 to `max` of `GET /api/v1/events/{id}/standby`.
    #[schema(minimum = 1, maximum = 16)]
    count: u8,
    /// Whether only seats side by side will do.
    #[serde(default)]
    together: bool,
    /// Whether one of them has to be a wheelchair space.
    #[serde(default)]
    accessible: bool,
    /// Keys or names of categories, or names of sections without a hall plan. All when absent.
    #[serde(default)]
    #[schema(max_items = 2000)]
    categories: Vec<String>,
}

/// The standby list of an event, as everybody sees it.
#[derive(Serialize, ToSchema)]
pub struct StandbyView {
    /// Whether people can join now.
    open: bool,
    /// When the list closes; null if the event has no date.
    closes_at: Option<String>,
    /// Tickets that a person can wait for.
    #[schema(minimum = 0, maximum = 16)]
    max: u8,
    /// Whether there are wheelchair spaces.
    accessible: bool,
    /// Names of the categories to choose from, or of the sections without a hall plan.
    categories: Vec<String>,
}

/// What the caller waits for.
#[derive(Serialize, ToSchema)]
pub struct StandbyEntryView {
    event_id: String,
    /// Name of the event.
    name: String,
    #[schema(minimum = 1, maximum = 16)]
    count: u8,
    together: bool,
    accessible: bool,
    /// Empty: all.
    categories: Vec<String>,
    joined_at: String,
    /// `waiting`, `offered` or `closed`: nobody gets an offer at present.
    status: &'static str,
    /// The best place that the caller may have in the line. It depends on which seats become free. Null with an offer.
    #[schema(minimum = 1, maximum = 20000)]
    place_from: Option<u32>,
    /// The worst place.
    #[schema(minimum = 1, maximum = 20000)]
    place_to: Option<u32>,
    /// The order that holds the seats, which the caller pays like any other.
    order_id: Option<String>,
    /// Until when the seats are reserved.
    until: Option<String>,
}

#[derive(Serialize, ToSchema)]
pub struct StandbyEntries {
    entries: Vec<StandbyEntryView>,
}

/// Whether an event has a standby list that people can join.
#[utoipa::path(get, path = "/api/v1/events/{id}/standby", tag = "standby", params(("id" = String, Path)),
    responses((status = 200, body = StandbyView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    path: PathText,
) -> Result<axum::Json<StandbyView>, Problem> {
    let record = state.event(event_in_path(&path)?)?;
    let rules = read_people(&*state.backend, |people, _| {
        let list = people.standby_list(record.plan.event);
        list.map(|list| list.rules).unwrap_or_default()
    });
    let all = (0..).map(SectionNo).take(record.plan.sections.len());
    Ok(axum::Json(StandbyView {
        open: state.check_standby(&record).is_ok(),
        closes_at: terms::closes_at(&record, rules).map(text::time),
        max: tickets_max(&record),
        accessible: has_wheelchair_space(&record, all.clone()),
        categories: Places::of(&state, &record).categories(all),
    }))
}

/// Puts the caller on the standby list of a sold-out event. A repeated request changes what they wait for, and keeps their place.
#[utoipa::path(post, path = "/api/v1/events/{id}/standby", tag = "standby", params(("id" = String, Path)),
    request_body = StandbyRequest,
    responses((status = 201, body = StandbyEntryView), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn join(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
    Json(request): Json<StandbyRequest>,
) -> Result<(StatusCode, axum::Json<StandbyEntryView>), Problem> {
    let person = caller.require_buyer()?;
    let event = event_in_path(&path)?;
    let record = state.event(event)?;
    let wish = request.read(&Places::of(&state, &record))?;
    let known = read_people(&*state.backend, |people, _| {
        let list = people.standby_list(event)?;
        list.entry(person).cloned()
    });
    let shard = match known {
        Some(_) => only_shard(&record.plan).ok_or_else(not_possible)?,
        None => state.check_standby(&record)?,
    };
    let has_offer = known.is_some_and(|known| known.offer.is_some());
    let limit = record.plan.rules.buyer_seats_max;
    let has = state.read(shard, |ledger, _| ledger.buyer(event, person).seats)?;
    if !has_offer && has.saturating_add(wish.count.into()) > limit {
        let detail =
            format!("a person can have {limit} tickets for this event, and you have {has}");
        return Err(Problem::new(Code::ALLOWANCE_EXCEEDED, detail));
    }
    let command = PeopleCommand::JoinStandby {
        event,
        person,
        wish,
    };
    state.propose_people(command).await?;
    let deadline = state.config.limits.deadline;
    state.backend.catch_up(SYSTEM, deadline).await?;
    // The leader does the same a second later.
    if let Err(problem) = kept::keep_seats(&state, &record, shard).await {
        tracing::debug!(?problem, "free seats are not kept yet");
    }
    let entry = state.standby_of(person).into_iter();
    let mut entry = entry.filter(|entry| entry.event_id == text::id(event.0));
    let entry = entry.next().ok_or_else(|| {
        let detail = "the entry was removed at the same time";
        Problem::new(Code::VERSION_CONFLICT, detail)
    })?;
    Ok((StatusCode::CREATED, axum::Json(entry)))
}

/// Takes the caller off the list, and gives back the seats that are reserved for them. Repeating it changes nothing.
#[utoipa::path(delete, path = "/api/v1/events/{id}/standby", tag = "standby", params(("id" = String, Path)),
    responses((status = 204, description = "The caller is not on the list"), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn leave(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
) -> Result<StatusCode, Problem> {
    let persons = vec![caller.require_buyer()?];
    let event = event_in_path(&path)?;
    state.event(event)?;
    let command = PeopleCommand::LeaveStandby { event, persons };
    state.propose_people(command).await?;
    let deadline = state.config.limits.deadline;
    state.backend.catch_up(SYSTEM, deadline).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The standby lists on which the caller is.
#[utoipa::path(get, path = "/api/v1/standby", tag = "standby",
    responses((status = 200, body = StandbyEntries), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn own(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<StandbyEntries>, Problem> {
    let person = caller.require_buyer()?;
    let age_ms = read_people(&*state.backend, |_, freshness| freshness.age_ms);
    if age_ms > CURRENT_MS_MAX {
        let deadline = state.config.limits.deadline;
        state.backend.catch_up(SYSTEM, deadline).await?;
    }
    let entries = state.standby_of(person);
    Ok(axum::Json(StandbyEntries { entries }))
}

impl StandbyRequest {
    fn read(&self, places: &Places<'_>) -> Result<StandbyWish, Problem> {
        let max = tickets_max(places.record());
        if !(1..=max).contains(&self.count) {
            return Err(Problem::field("count", format!("1 to {max}")));
        }
        let sections = places.sections_called(&self.categories).map_err(|at| {
            let detail = "no such category, or named twice";
            Problem::field(format!("categories[{at}]"), detail)
        })?;
        let all = || {
            (0..)
                .map(SectionNo)
                .take(places.record().plan.sections.len())
        };
        let wanted: Vec<SectionNo> = match sections.is_empty() {
            true => all().collect(),
            false => sections.clone(),
        };
        if self.accessible && !has_wheelchair_space(places.record(), wanted) {
            let detail = "there are no wheelchair spaces";
            return Err(Problem::field("accessible", detail));
        }
        let is_all = sections.len() == places.record().plan.sections.len();
        Ok(StandbyWish {
            count: self.count,
            // One seat is always beside itself.
            is_together: self.together && self.count > 1,
            is_accessible: self.accessible,
            sections: if is_all { Vec::new() } else { sections },
        })
    }
}

fn has_wheelchair_space(
    record: &EventRecord,
    sections: impl IntoIterator<Item = SectionNo>,
) -> bool {
    let mut plans = sections
        .into_iter()
        .filter_map(|section| record.plan.section(section));
    plans.any(|plan| match &plan.layout {
        Layout::Seated(grid) => !grid.accessible.is_empty(),
        Layout::Standing { .. } => false,
    })
}

fn tickets_max(record: &EventRecord) -> u8 {
    let rules = &record.plan.rules;
    let max = rules.order_seats_max.min(rules.buyer_seats_max);
    u8::try_from(max)
        .unwrap_or(u8::MAX)
        .min(SEATS_PER_LEG_MAX as u8)
}

pub fn not_possible() -> Problem {
    let detail = "freed seats are offered in one place; this event is spread over several (`spread`, or above 100,000 places)";
    Problem::new(Code::STANDBY_NOT_POSSIBLE, detail)
}

impl AppState {
    /// Checks that somebody new can join an event's list. Returns the shard of its seats.
    fn check_standby(&self, record: &EventRecord) -> Result<ShardId, Problem> {
        let shard = only_shard(&record.plan).ok_or_else(not_possible)?;
        self.require_version(shard, version::STANDBY_LISTS)?;
        let now = self.backend.now();
        let rules = read_people(&*self.backend, |people, _| {
            let list = people.standby_list(record.plan.event);
            list.map(|list| list.rules).unwrap_or_default()
        });
        if !terms::is_open(record, rules, now) {
            let detail = "nobody gets an offer any more";
            return Err(Problem::new(Code::STANDBY_CLOSED, detail));
        }
        let counts = CountsView::total(&counts_by_section(self, record)?);
        match sale_state(record, now, &counts) {
            "sold_out" => Ok(shard),
            _ => {
                let detail = "people can join when all tickets are sold";
                Err(Problem::new(Code::NOT_SOLD_OUT, detail))
            }
        }
    }

    /// What somebody waits for, as far as they have not left.
    pub(crate) fn standby_of(&self, person: BuyerId) -> Vec<StandbyEntryView> {
        struct Found {
            event: EventId,
            entry: StandbyEntry,
            places: Option<(u32, u32)>,
            rules: StandbyRules,
        }
        let found: Vec<Found> = read_people(&*self.backend, |people, _| {
            let entries = people.standby_of(person);
            let entries = entries.filter(|(.., entry)| !entry.is_leaving);
            let copy = |(event, list, entry): (EventId, &StandbyList, &StandbyEntry)| Found {
                event,
                entry: entry.clone(),
                places: list.places(person),
                rules: list.rules,
            };
            entries.map(copy).collect()
        });
        let now = self.backend.now();
        let view = |found: Found| {
            let Found {
                event,
                entry,
                places,
                rules,
            } = found;
            let record = self.backend.event(event)?;
            let offer = entry.offer.filter(|offer| offer.is_announced);
            let places = places.filter(|_| offer.is_none());
            let sections = entry.wish.sections.iter().copied();
            Some(StandbyEntryView {
                event_id: text::id(event.0),
                name: record.name.clone(),
                count: entry.wish.count,
                together: entry.wish.is_together,
                accessible: entry.wish.is_accessible,
                categories: Places::of(self, &record).categories(sections),
                joined_at: text::time(entry.joined_at),
                status: match offer {
                    Some(_) => "offered",
                    None if terms::is_open(&record, rules, now) => "waiting",
                    None => "closed",
                },
                place_from: places.map(|(from, _)| from),
                place_to: places.map(|(_, to)| to),
                order_id: offer.map(|offer| text::id(offer.order.0)),
                until: offer.map(|offer| text::time(offer.until)),
            })
        };
        found.into_iter().filter_map(view).collect()
    }
}
