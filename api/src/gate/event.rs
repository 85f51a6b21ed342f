//! `GET /api/v1/gate/event`: what a door needs to know about its event.

use axum::extract::State;
use catalogue::text;
use serde::Serialize;
use utoipa::ToSchema;

use super::door::{Door, DoorQuery};
use crate::auth::Caller;
use crate::events::DoorRules;
use crate::extract::Query;
use crate::problem::Problem;
use crate::state::AppState;
use crate::tickets::PublishedKey;
use crate::tickets::one_time::CodeKey;

#[derive(Serialize, ToSchema)]
pub struct GateEvent {
    event_id: String,
    /// Every change of the event adds 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    version: u64,
    name: String,
    starts_at: Option<String>,
    /// When doors without a time of their own open.
    doors_at: Option<String>,
    ends_at: Option<String>,
    time_zone: Option<String>,
    /// The server's time, because phones can be wrong.
    now: String,
    /// When the caller's key ends.
    until: String,
    /// The caller's door.
    door: String,
    /// Which sections each door serves, and when.
    doors: Vec<DoorRules>,
    /// Whether people who have left may come in again.
    re_entry: bool,
    /// Names of the sections, by their number in codes.
    sections: Vec<String>,
    /// Keys that verify codes without a connection.
    keys: Vec<PublishedKey>,
    /// If codes change, the key of the digits behind them.
    #[serde(skip_serializing_if = "Option::is_none")]
    code_key: Option<String>,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    places: u64,
    shop: String,
}

/// The event of a door.
#[utoipa::path(get, path = "/api/v1/gate/event", tag = "gate",
    params(("event_id" = Option<String>, Query), ("door" = Option<String>, Query)),
    responses((status = 200, body = GateEvent), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    caller: Caller,
    Query(query): Query<DoorQuery>,
) -> Result<axum::Json<GateEvent>, Problem> {
    let Door { event, name: door } = Door::of(&state, &caller, &query)?;
    let details = &event.details;
    let sections = event.plan.sections.iter();
    Ok(axum::Json(GateEvent {
        event_id: text::id(event.plan.event.0),
        version: event.plan.version,
        name: event.name.clone(),
        starts_at: details.starts_at.map(text::time),
        doors_at: details.doors_at.map(text::time),
        ends_at: details.ends_at.map(text::time),
        time_zone: Some(details.time_zone.clone()).filter(|zone| !zone.is_empty()),
        now: text::time(state.backend.now()),
        until: text::time(caller.until),
        door,
        doors: details.doors.iter().map(DoorRules::of).collect(),
        re_entry: details.re_entry,
        sections: event.section_names.clone(),
        keys: state.ticket_keys.published().keys.clone(),
        code_key: state.code_key(&event).map(CodeKey::text),
        places: sections
            .map(|section| u64::from(section.layout.capacity()))
            .sum(),
        shop: state.config.shop.name.clone(),
    }))
}
