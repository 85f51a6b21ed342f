//! `/api/v1/events/{id}/standby` for organizers: how many people wait, what they were offered, and the rules of the list.

use axum::extract::State;
use catalogue::EventRecord;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use cluster::route::only_shard;
use people::{PeopleCommand, StandbyList, StandbyRules};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::terms;
use crate::auth::{AuditContext, Caller, Task};
use crate::events::event_in_path;
use crate::extract::{Json, PathText};
use crate::problem::Problem;
use crate::rejections;
use crate::state::AppState;

const MINUTE_MS: u64 = 60_000;
const OFFER_MINUTES_MIN: u32 = (terms::OFFER_MS_MIN / MINUTE_MS) as u32;
/// A week.
const OFFER_MINUTES_MAX: u32 = 7 * 1_440;
/// Thirty days.
const CLOSES_MINUTES_MAX: u32 = 30 * 1_440;

/// Absent fields stay as they are.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StandbyChange {
    /// Nobody can join a closed list, and nobody gets an offer. People keep their places.
    closed: Option<bool>,
    /// How long seats are reserved for a person. Before the event, it is at most a quarter of the time until the list closes.
    #[schema(minimum = 30, maximum = 10080)]
    offer_minutes: Option<u32>,
    /// How long before the event the list closes.
    #[schema(minimum = 0, maximum = 43200)]
    closes_minutes_before: Option<u32>,
}

#[derive(Serialize, ToSchema)]
pub struct StandbyFigures {
    /// Whether the event can have a list: all of its sections belong to one shard.
    possible: bool,
    closed: bool,
    #[schema(minimum = 30, maximum = 10080)]
    offer_minutes: u64,
    #[schema(minimum = 0, maximum = 43200)]
    closes_minutes_before: u64,
    /// When the list closes; null if the event has no date.
    closes_at: Option<String>,
    /// People who wait.
    #[schema(minimum = 0, maximum = 20000)]
    people: usize,
    /// Tickets that they want.
    #[schema(minimum = 0, maximum = 320000)]
    tickets: usize,
    /// People for whom seats are reserved now.
    #[schema(minimum = 0, maximum = 20000)]
    offered: usize,
    /// Offers that were made.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    offers: u32,
    /// Tickets that were sold through the list.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    sold: u32,
}

/// How many people wait for tickets of an event, and what became of the offers.
#[utoipa::path(get, path = "/api/v1/events/{id}/standby/figures", tag = "standby", params(("id" = String, Path)),
    responses((status = 200, body = StandbyFigures), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn figures(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
) -> Result<axum::Json<StandbyFigures>, Problem> {
    let record = state.event(event_in_path(&path)?)?;
    state.require(&caller, Task::Figures, &record)?;
    Ok(axum::Json(StandbyFigures::of(&state, &record)))
}

/// Closes or opens the standby list, or changes how long people have to answer.
#[utoipa::path(patch, path = "/api/v1/events/{id}/standby", tag = "standby", params(("id" = String, Path)),
    request_body = StandbyChange,
    responses((status = 200, body = StandbyFigures), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    path: PathText,
    Json(request): Json<StandbyChange>,
) -> Result<axum::Json<StandbyFigures>, Problem> {
    let event = event_in_path(&path)?;
    let record = state.event_to_change(event).await?;
    state.require(&caller, Task::Sale, &record)?;
    let deadline = state.config.limits.deadline;
    state.backend.catch_up(SYSTEM, deadline).await?;
    let known = read_people(&*state.backend, |people, _| {
        people.standby_list(event).map(|list| list.rules)
    });
    let rules = request.apply(known.unwrap_or_default())?;
    if known != Some(rules) {
        let about = format!(
            "{}: {}, {} min, closes {} min before",
            text::id(event.0),
            if rules.is_closed { "closed" } else { "open" },
            rules.offer_ms / MINUTE_MS,
            rules.closes_before_ms / MINUTE_MS,
        );
        let entry = audit.entry(&state, "standby.change", about);
        let rules = Some(rules);
        let command = PeopleCommand::SetStandby { event, rules };
        let committed = state.backend.propose_people(Some(entry), command, deadline);
        let refused = |rejection| rejections::people(rejection, state.backend.now());
        committed.await?.outcome.map_err(refused)?;
        state.backend.catch_up(SYSTEM, deadline).await?;
    }
    Ok(axum::Json(StandbyFigures::of(&state, &record)))
}

impl StandbyChange {
    fn apply(&self, known: StandbyRules) -> Result<StandbyRules, Problem> {
        let check = |field: &'static str, minutes: Option<u32>, known: u64, min: u32, max: u32| {
            match minutes {
                None => Ok(known),
                Some(minutes) if (min..=max).contains(&minutes) => {
                    Ok(u64::from(minutes) * MINUTE_MS)
                }
                Some(_) => Err(Problem::field(field, format!("{min} to {max}"))),
            }
        };
        let (offer, closes) = (self.offer_minutes, self.closes_minutes_before);
        Ok(StandbyRules {
            offer_ms: check(
                "offer_minutes",
                offer,
                known.offer_ms,
                OFFER_MINUTES_MIN,
                OFFER_MINUTES_MAX,
            )?,
            closes_before_ms: check(
                "closes_minutes_before",
                closes,
                known.closes_before_ms,
                0,
                CLOSES_MINUTES_MAX,
            )?,
            is_closed: self.closed.unwrap_or(known.is_closed),
        })
    }
}

impl StandbyFigures {
    fn of(state: &AppState, record: &EventRecord) -> Self {
        let nobody = StandbyList::default();
        read_people(&*state.backend, |people, _| {
            let list = people.standby_list(record.plan.event).unwrap_or(&nobody);
            let wishes = list.wishes();
            let (people, tickets) = wishes.fold((0, 0), |(people, tickets), (wish, count)| {
                (people + count, tickets + count * usize::from(wish.count))
            });
            Self {
                possible: only_shard(&record.plan).is_some(),
                closed: list.rules.is_closed,
                offer_minutes: list.rules.offer_ms / MINUTE_MS,
                closes_minutes_before: list.rules.closes_before_ms / MINUTE_MS,
                closes_at: terms::closes_at(record, list.rules).map(text::time),
                people,
                tickets,
                offered: list.offered().count(),
                offers: list.offers,
                sold: list.sold,
            }
        })
    }
}
