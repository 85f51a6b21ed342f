//! Handlers for drafts: events that are not published yet.

use api_types::drafts::{DeleteQuery, DraftList, DraftView, NewDraft, PublishRequest, SavedDraft};
use api_types::events::CreatedAnswer;
use api_types::problem::{Problem, ProblemBody};
use http::StatusCode;
use services::auth::{AuditContext, Caller, ChosenHouse};
use services::drafts;
use services::drafts::publish;

use crate::extract::{IdempotencyKey, Json, PathText, Query};
use crate::{AppState, State};

/// Begins a draft.
#[utoipa::path(post, path = "/api/v1/drafts", tag = "drafts", request_body = NewDraft,
    params(("Usher-House" = Option<String>, Header, description = "the house of the draft; by default the caller's first one. Copies belong to that of their event")),
    responses((status = 201, body = DraftView), (status = "4XX", body = ProblemBody)))]
pub async fn draft_create(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    IdempotencyKey(key): IdempotencyKey,
    Json(request): Json<NewDraft>,
) -> Result<(StatusCode, axum::Json<DraftView>), Problem> {
    let answer = drafts::create(&state, caller, chosen, audit, key, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// The caller's drafts, the one that was changed last first.
#[utoipa::path(get, path = "/api/v1/drafts", tag = "drafts",
    params(("Usher-House" = Option<String>, Header, description = "only drafts of this house")),
    responses((status = 200, body = DraftList), (status = "4XX", body = ProblemBody)))]
pub async fn drafts_list(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
) -> Result<axum::Json<DraftList>, Problem> {
    drafts::list(&state, caller, chosen).await.map(axum::Json)
}

/// A draft.
#[utoipa::path(get, path = "/api/v1/drafts/{id}", tag = "drafts", params(("id" = String, Path)),
    responses((status = 200, body = DraftView), (status = "4XX", body = ProblemBody)))]
pub async fn draft_show(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<DraftView>, Problem> {
    drafts::show(&state, caller, &id).await.map(axum::Json)
}

/// Replaces a draft's content. Refused if somebody else has saved it since it was read.
#[utoipa::path(patch, path = "/api/v1/drafts/{id}", tag = "drafts", params(("id" = String, Path)), request_body = SavedDraft,
    responses((status = 200, body = DraftView), (status = "4XX", body = ProblemBody)))]
pub async fn draft_save(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<SavedDraft>,
) -> Result<axum::Json<DraftView>, Problem> {
    drafts::save(&state, caller, audit, &id, request)
        .await
        .map(axum::Json)
}

/// Deletes a draft.
#[utoipa::path(delete, path = "/api/v1/drafts/{id}", tag = "drafts",
    params(("id" = String, Path),
        ("revision" = Option<u64>, Query, minimum = 1, maximum = 9007199254740991i64, description = "deletes no later one")),
    responses((status = 204, description = "The draft is deleted"), (status = "4XX", body = ProblemBody)))]
pub async fn draft_delete(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Query(query): Query<DeleteQuery>,
) -> Result<StatusCode, Problem> {
    drafts::delete(&state, caller, audit, &id, query).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Creates the draft's event, and deletes the draft. A repeated request returns the same event, also without an `Idempotency-Key`.
#[utoipa::path(post, path = "/api/v1/drafts/{id}/publish", tag = "drafts", params(("id" = String, Path)), request_body = PublishRequest,
    responses((status = 201, body = CreatedAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn draft_publish(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<PublishRequest>,
) -> Result<(StatusCode, axum::Json<CreatedAnswer>), Problem> {
    let answer = publish::publish(&state, caller, audit, &id, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}
