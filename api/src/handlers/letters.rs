//! Handlers for announcements to ticket holders.

use api_types::letters::{LetterList, LetterView, LettersQuery, NewLetter, NewLetterQuery};
use api_types::problem::{Problem, ProblemBody};
use http::StatusCode;
use services::auth::{AuditContext, Caller};
use services::letters::manage;

use crate::extract::{IdempotencyKey, Json, Query};
use crate::{AppState, State};

/// Writes to everybody who has a valid ticket. Each address gets one mail, in the order in which the mail server accepts them.
#[utoipa::path(post, path = "/api/v1/organizer/letters", tag = "lists", request_body = NewLetter,
    params(("check" = Option<bool>, Query, description = "sends nothing, and answers with the mail and the number of recipients")),
    responses((status = 200, description = "The letter was only checked", body = LetterView), (status = 202, body = LetterView),
        (status = "4XX", body = ProblemBody)))]
pub async fn letter_create(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    IdempotencyKey(key): IdempotencyKey,
    Query(NewLetterQuery { check }): Query<NewLetterQuery>,
    Json(request): Json<NewLetter>,
) -> Result<(StatusCode, axum::Json<LetterView>), Problem> {
    let view = manage::create(&state, &caller, &audit, key, request, check).await?;
    let status = if check {
        StatusCode::OK
    } else {
        StatusCode::ACCEPTED
    };
    Ok((status, axum::Json(view)))
}

/// The letters to people with tickets for an event, and how far they are.
#[utoipa::path(get, path = "/api/v1/organizer/letters", tag = "lists", params(("event_id" = String, Query)),
    responses((status = 200, body = LetterList), (status = "4XX", body = ProblemBody)))]
pub async fn letters_list(
    State(state): State<AppState>,
    caller: Caller,
    Query(query): Query<LettersQuery>,
) -> Result<axum::Json<LetterList>, Problem> {
    manage::list(&state, caller, query).await.map(axum::Json)
}
