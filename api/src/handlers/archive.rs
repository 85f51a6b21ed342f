//! Handlers that archive and restore events, and list archived ones.

use api_types::events::{ArchiveState, ArchiveView, ArchivedList, ArchivedQuery};
use api_types::problem::{Problem, ProblemBody};
use axum::Json;
use http::StatusCode;
use services::auth::{AuditContext, Caller, ChosenHouse};
use services::clients::Client;
use services::events::archive::{self, Action};

use crate::extract::{PathText, Query};
use crate::{AppState, State};

/// Whether an event is archived.
#[utoipa::path(get, path = "/api/v1/events/{id}/archive", tag = "events", params(("id" = String, Path)),
    responses((status = 200, body = ArchiveView), (status = "4XX", body = ProblemBody)))]
pub async fn event_archive_show(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
) -> Result<Json<ArchiveView>, Problem> {
    archive::show(&state, caller, &event_id).await.map(Json)
}

/// Archives a finished event. It stays readable through the same routes, and no longer counts towards any limit.
/// `EVENT_IN_USE` states why it cannot be archived yet.
#[utoipa::path(post, path = "/api/v1/events/{id}/archive", tag = "events", params(("id" = String, Path)),
    responses((status = 200, body = ArchiveView), (status = 202, description = "It continues in the background", body = ArchiveView),
        (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn event_archive(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
) -> Result<(StatusCode, Json<ArchiveView>), Problem> {
    let view = archive::change(&state, caller, audit, &event_id, Action::Archive);
    view.await.map(respond)
}

/// Restores an archived event. A request that changes the event, such as a refund, does this by itself.
#[utoipa::path(post, path = "/api/v1/events/{id}/restore", tag = "events", params(("id" = String, Path)),
    responses((status = 200, body = ArchiveView), (status = 202, description = "It continues in the background", body = ArchiveView),
        (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn event_restore(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
) -> Result<(StatusCode, Json<ArchiveView>), Problem> {
    let view = archive::change(&state, caller, audit, &event_id, Action::Restore);
    view.await.map(respond)
}

fn respond(view: ArchiveView) -> (StatusCode, Json<ArchiveView>) {
    let status = match view.status {
        ArchiveState::Live | ArchiveState::Archived => StatusCode::OK,
        ArchiveState::Archiving | ArchiveState::Restoring => StatusCode::ACCEPTED,
    };
    (status, Json(view))
}

/// The caller's archived events, the latest first. `GET /api/v1/organizer/events` lists the live ones.
#[utoipa::path(get, path = "/api/v1/organizer/archived-events", tag = "events",
    params(ArchivedQuery, ("Usher-House" = Option<String>, Header, description = "only events of this house")),
    responses((status = 200, body = ArchivedList), (status = "4XX", body = ProblemBody)))]
pub async fn archived_events(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    client: Client,
    Query(query): Query<ArchivedQuery>,
) -> Result<Json<ArchivedList>, Problem> {
    let list = archive::list(&state, caller, chosen, client, query);
    list.await.map(Json)
}
