//! Handlers of the batch routes: reseating, guest lists and series of dates.

use api_types::batches::{
    GuestListAnswer, GuestListRequest, ReseatingApplyAnswer, ReseatingApplyRequest, SeriesAnswer,
    SeriesRequest,
};
use api_types::imports::{GuestListPreview, ImportQuery};
use api_types::problem::{Problem, ProblemBody};
use axum::extract::Request;
use services::after_sale::reseating::apply;
use services::auth::{AuditContext, Caller};
use services::clients::Client;
use services::drafts::series;
use services::office::guest_list;

use crate::extract::{self, IdempotencyKey, Json, PathText, Query};
use crate::{AppState, State};

/// Blocks seats, and moves the orders that have them, for example as `POST /api/v1/events/{id}/reseating` has proposed. An order whose
/// move is refused does not stop the others. A repeated request moves no ticket twice.
#[utoipa::path(post, path = "/api/v1/events/{id}/reseating/apply", tag = "orders", params(("id" = String, Path)),
    request_body = ReseatingApplyRequest,
    responses((status = 200, body = ReseatingApplyAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn reseating_apply(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    Json(request): Json<ReseatingApplyRequest>,
) -> Result<axum::Json<ReseatingApplyAnswer>, Problem> {
    let answer = apply::apply(&state, caller, audit, &event_id, request);
    answer.await.map(axum::Json)
}

/// Reads the guests of a CSV file, a workbook or a text, and changes nothing. Faults of the list are part of the answer.
#[utoipa::path(post, path = "/api/v1/events/{id}/guest-list/preview", tag = "orders", params(("id" = String, Path), ImportQuery),
    request_body(content = String, content_type = "text/csv"),
    responses((status = 200, body = GuestListPreview), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn guest_list_preview(
    State(state): State<AppState>,
    caller: Caller,
    client: Client,
    PathText(event_id): PathText,
    Query(query): Query<ImportQuery>,
    request: Request,
) -> Result<axum::Json<GuestListPreview>, Problem> {
    guest_list::authorize(&state, &caller, &event_id).await?;
    let (parts, body) = request.into_parts();
    let file = extract::body(&parts, body).await?;
    guest_list::preview(&state, client, &query, file)
        .await
        .map(axum::Json)
}

/// Issues complimentary tickets to each guest. A refused order does not stop the others. A repeated request with the same
/// `Idempotency-Key` finishes the list, and issues no second ticket.
#[utoipa::path(post, path = "/api/v1/events/{id}/guest-list", tag = "orders", params(("id" = String, Path)),
    request_body = GuestListRequest,
    responses((status = 200, body = GuestListAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn guest_list_issue(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    IdempotencyKey(key): IdempotencyKey,
    Json(request): Json<GuestListRequest>,
) -> Result<axum::Json<GuestListAnswer>, Problem> {
    let answer = guest_list::issue(&state, caller, audit, &event_id, key, request);
    answer.await.map(axum::Json)
}

/// Copies an event to other dates, as drafts or as published events. A date that cannot be published stays a draft. A repeated request
/// with the same `batch_key` or `Idempotency-Key` creates nothing twice.
#[utoipa::path(post, path = "/api/v1/events/{id}/series", tag = "drafts", params(("id" = String, Path)),
    request_body = SeriesRequest,
    responses((status = 200, body = SeriesAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn series_create(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    IdempotencyKey(key): IdempotencyKey,
    Json(request): Json<SeriesRequest>,
) -> Result<axum::Json<SeriesAnswer>, Problem> {
    let answer = series::create(&state, caller, audit, &event_id, key, request);
    answer.await.map(axum::Json)
}
