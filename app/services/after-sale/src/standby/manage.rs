//! Figures and rules of a waiting list, for organizers.

use api_types::problem::Problem;
use api_types::standby::{FiguresQuery, StandbyChange, StandbyFigures};
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use base::{Context, rejections, versions};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{EventRecord, text, version};
use people::{PeopleCommand, StandbyList, StandbyRules};
use serde_json::json;

use super::{terms, waiting};

const MINUTE_MS: u64 = 60_000;

const OFFER_MINUTES_MIN: u32 = (terms::OFFER_MS_MIN / MINUTE_MS) as u32;

/// A week.
const OFFER_MINUTES_MAX: u32 = 7 * 1_440;

/// Thirty days.
const CLOSES_MINUTES_MAX: u32 = 30 * 1_440;

/// How many people wait for tickets of an event, and what became of the offers. Their list needs the right `people`.
pub async fn figures(
    context: &Context,
    caller: Caller,
    event_id: &str,
    query: FiguresQuery,
) -> Result<StandbyFigures, Problem> {
    let record = context.event(parse_event_id(event_id)?)?;
    context.require(&caller, Task::Figures, &record)?;
    let mut figures = standby_figures(context, &record);
    if let Some(from) = query.list_from {
        context.require(&caller, Task::People, &record)?;
        let (list, next) = waiting::page(context, &record, from)?;
        (figures.list, figures.next) = (Some(list), next);
    }
    Ok(figures)
}

/// Closes or opens the waiting list, or changes how long people have to answer.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    request: StandbyChange,
) -> Result<StandbyFigures, Problem> {
    let event = parse_event_id(event_id)?;
    let record = context.event_to_change(event).await?;
    context.require(&caller, Task::Sale, &record)?;
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let known = read_people(&*context.backend, |people, _| {
        people.standby_list(event).map(|list| list.rules)
    });
    let before = known.unwrap_or_default();
    versions::require(request.expected_version, version_of(before))?;
    let rules = changed_rules(&request, before)?;
    if known != Some(rules) {
        let about = format!(
            "{}: {}, {} min, closes {} min before",
            text::id(event.0),
            if rules.is_closed { "closed" } else { "open" },
            rules.offer_ms / MINUTE_MS,
            rules.closes_before_ms / MINUTE_MS,
        );
        let entry = audit.entry(context, "standby.change", about);
        let is_compared = request.expected_version.is_some() && context.backend.version() >= version::STANDBY_COMPARED;
        let command = PeopleCommand::SetStandby {
            event,
            rules: Some(rules),
            expected: is_compared.then_some(before),
        };
        let committed = context.backend.propose_people(Some(entry), command, deadline);
        let refused = |rejection| rejections::people(rejection, context.backend.now());
        committed.await?.outcome.map_err(refused)?;
        context.backend.catch_up(SYSTEM, deadline).await?;
    }
    Ok(standby_figures(context, &record))
}

fn version_of(rules: StandbyRules) -> u64 {
    versions::of_content(&json!([rules.is_closed, rules.offer_ms, rules.closes_before_ms]))
}

fn changed_rules(standby_change: &StandbyChange, known: StandbyRules) -> Result<StandbyRules, Problem> {
    let check = |field: &'static str, minutes: Option<u32>, known: u64, min: u32, max: u32| match minutes {
        None => Ok(known),
        Some(minutes) if (min..=max).contains(&minutes) => Ok(u64::from(minutes) * MINUTE_MS),
        Some(_) => Err(Problem::field(field, format!("{min} to {max}"))),
    };
    let (offer, closes) = (standby_change.offer_minutes, standby_change.closes_minutes_before);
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
        is_closed: standby_change.closed.unwrap_or(known.is_closed),
    })
}

fn standby_figures(context: &Context, record: &EventRecord) -> StandbyFigures {
    let nobody = StandbyList::default();
    read_people(&*context.backend, |people, _| {
        let list = people.standby_list(record.plan.event).unwrap_or(&nobody);
        let wishes = list.wishes();
        let (people, tickets) = wishes.fold((0, 0), |(people, tickets), (wish, count)| {
            (people + count, tickets + count * usize::from(wish.count))
        });
        StandbyFigures {
            version: version_of(list.rules),
            possible: true,
            closed: list.rules.is_closed,
            offer_minutes: list.rules.offer_ms / MINUTE_MS,
            closes_minutes_before: list.rules.closes_before_ms / MINUTE_MS,
            closes_at: terms::closes_at(record, list.rules).map(text::time),
            people,
            tickets,
            offered: list.offered().count(),
            offers: list.offers,
            sold: list.sold,
            list: None,
            next: None,
        }
    })
}
