//! `GET /api/v1/events/{id}/queue`: the public state of a waiting room. It is the same for all clients and
//! cacheable for a second, so that a CDN can answer most polls and pages can compute the buyer's position
//! themselves.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use catalogue::EventRecord;
use http::header;
use ledger::queue::WaitingRoomState;
use serde::Serialize;
use utoipa::ToSchema;

use super::published::DrawDocument;
use crate::extract::PathText;
use crate::problem::{Code, Problem};
use crate::state::AppState;
use catalogue::text;

#[derive(Serialize, ToSchema)]
pub struct QueueDocument {
    pub event_id: String,
    /// `lobby`, `drawing`, `open`, `paused`, `sold_out` or `closed`.
    pub state: &'static str,
    /// Number of people who have joined.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub joined: u64,
    /// Number of positions that have been admitted.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub admitted: u64,
    /// People admitted a minute.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub admit_per_minute: u32,
    /// The beacon whose value decides the draw: `drand quicknet`, or `test` in demonstrations. Null for events that were
    /// created below cluster version 3.
    pub beacon: Option<&'static str>,
    /// Null until the roster is closed, if a beacon decides.
    pub draw: Option<DrawDocument>,
}

/// The public state of a waiting room.
#[utoipa::path(get, path = "/api/v1/events/{id}/queue", tag = "queue", params(("id" = String, Path)),
    responses((status = 200, body = QueueDocument), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn document(State(state): State<AppState>, path: PathText) -> Result<Response, Problem> {
    let event = crate::events::event_in_path(&path)?;
    let record = state.event(event)?;
    let body = state
        .queue_documents
        .get(event, state.backend.now(), || render(&state, &record))?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "public, max-age=1"),
    ];
    Ok((headers, body).into_response())
}

/// The state for somebody in the waiting room. If whatever becomes free is for the people on the standby list, the event is sold out
/// for them, also while seats are offered to others.
pub(crate) fn shown_state(record: &EventRecord, state: WaitingRoomState) -> WaitingRoomState {
    let kept = record.plan.rules.standby_sections.len();
    match state {
        WaitingRoomState::Open if kept == record.plan.sections.len() => WaitingRoomState::SoldOut,
        other => other,
    }
}

pub(crate) fn state_name(state: WaitingRoomState) -> &'static str {
    match state {
        WaitingRoomState::Lobby => "lobby",
        WaitingRoomState::Drawing => "drawing",
        WaitingRoomState::Open => "open",
        WaitingRoomState::Paused => "paused",
        WaitingRoomState::SoldOut => "sold_out",
        WaitingRoomState::Closed => "closed",
    }
}

fn render(state: &AppState, record: &EventRecord) -> Result<Bytes, Problem> {
    let rules = &record.plan.rules;
    let none = || Problem::new(Code::QUEUE_NONE, "this event has no waiting room");
    rules.queue.as_ref().ok_or_else(none)?;
    let found = state.read_current(rules.waiting_room_shard, |ledger, _| {
        let room = ledger.waiting_room(record.plan.event)?;
        Some((room.status(rules), DrawDocument::of(room, rules)))
    })?;
    let (status, draw) =
        found.ok_or_else(|| Problem::new(Code::NOT_READY, "the event is being installed"))?;
    let document = QueueDocument {
        event_id: text::id(record.plan.event.0),
        state: state_name(shown_state(record, status.state)),
        joined: status.joined,
        admitted: status.cursor,
        admit_per_minute: status.admit_per_minute,
        beacon: rules.public_draw().map(|(beacon, _)| beacon.name()),
        draw,
    };
    let bytes = serde_json::to_vec(&document);
    bytes
        .map(Bytes::from)
        .map_err(|_| Problem::new(Code::INTERNAL, "the document could not be rendered"))
}
