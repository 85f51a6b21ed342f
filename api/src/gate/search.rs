//! `GET /api/v1/gate/search`: somebody at the door has no ticket at hand.

use axum::extract::State;
use catalogue::text;
use charts::formats::words;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::door::{Door, DoorQuery};
use super::expected::expected;
use super::kept_lists::Expected;
use crate::auth::Caller;
use crate::extract::Query;
use crate::problem::Problem;
use crate::state::AppState;
use crate::tickets::code::ShortCode;

/// Fewer letters would show many people whom the steward does not look for.
const LETTERS_MIN: usize = 3;
const TICKETS_MAX: usize = 20;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SearchQuery {
    text: String,
    event_id: Option<String>,
    door: Option<String>,
}

#[derive(Serialize, ToSchema)]
pub struct FoundTickets {
    /// By last name.
    tickets: Vec<FoundTicket>,
    /// Whether there are more.
    more: bool,
}

#[derive(Serialize, ToSchema)]
struct FoundTicket {
    name: Option<String>,
    seat: Option<String>,
    section: Option<String>,
    ticket_type: Option<String>,
    /// To scan the ticket with.
    code: String,
    /// When the ticket was used first.
    first_at: Option<String>,
    first_door: Option<String>,
    /// Whether the holder has gone out since.
    has_left: bool,
}

/// Valid tickets by the beginnings of words in the buyer's name, e-mail address or order.
#[utoipa::path(get, path = "/api/v1/gate/search", tag = "gate",
    params(("text" = String, Query, min_length = 3), ("event_id" = Option<String>, Query), ("door" = Option<String>, Query)),
    responses((status = 200, body = FoundTickets), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn find(
    State(state): State<AppState>,
    caller: Caller,
    Query(query): Query<SearchQuery>,
) -> Result<axum::Json<FoundTickets>, Problem> {
    let door = DoorQuery {
        event_id: query.event_id,
        door: query.door,
    };
    let event = Door::of(&state, &caller, &door)?.event;
    let wanted = words(&query.text);
    if wanted
        .iter()
        .map(|word| word.chars().count())
        .sum::<usize>()
        < LETTERS_MIN
    {
        let detail = format!("at least {LETTERS_MIN} letters");
        return Err(Problem::field("text", detail));
    }
    let expected = expected(&state, &event).await?;
    let fits = |expected: &&Expected| {
        let begins = |wanted: &String| {
            let mut words = expected.words.iter();
            words.any(|word| word.starts_with(wanted.as_str()))
        };
        wanted.iter().all(begins)
    };
    let code_key = state.code_key(&event);
    // If codes change, the steward lets people in with the digits of paper.
    let code = |expected: &Expected| {
        let short = ShortCode::parse(&expected.code).filter(|_| expected.order.is_some());
        match code_key.zip(short) {
            Some((key, short)) => format!("{}-{}", expected.code, key.secret(short).printed()),
            None => expected.code.clone(),
        }
    };
    let mut found = expected.iter().filter(fits);
    let tickets = found
        .by_ref()
        .take(TICKETS_MAX)
        .map(|expected| FoundTicket {
            name: expected.name.clone(),
            seat: expected.seat.clone(),
            section: expected.section.clone(),
            ticket_type: expected.ticket_type.clone(),
            code: code(expected),
            first_at: expected.came.as_ref().map(|(at, _)| text::time(*at)),
            first_door: expected.came.as_ref().map(|(_, door)| door.clone()),
            has_left: expected.has_left,
        });
    Ok(axum::Json(FoundTickets {
        tickets: tickets.collect(),
        more: found.next().is_some(),
    }))
}
