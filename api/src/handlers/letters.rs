//! Handlers: letters.

use api_types::letters::{LetterList, LetterView, LettersQuery, NewLetter, NewLetterQuery};
use api_types::problem::{Problem, ProblemBody};
use axum::extract::State;
use catalogue::backend::SYSTEM;
use http::StatusCode;
use people::LetterId;
use services::auth::{AuditContext, Caller};
use services::input::id_of_key;
use services::letters::recipients::recipients;
use services::letters::routes;
use services::letters::routes::{REQUEST_BYTES_MAX, read_new_letter};
use services::letters::view::letter_view;
use services::lists::access::{events_to_read, note};

use crate::AppState;
use crate::extract::{IdempotencyKey, Json, Query};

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
    Json(request): Json<NewLetter, REQUEST_BYTES_MAX>,
) -> Result<(StatusCode, axum::Json<LetterView>), Problem> {
    let (events, content) = read_new_letter(request)?;
    let records = events_to_read(&state, &caller, &events).await?;
    state
        .backend
        .catch_up(SYSTEM, state.config.limits.deadline)
        .await?;
    let id = LetterId(match key {
        Some(key) if !check => id_of_key("usher letter 1", caller.person.0, &key),
        _ => state.random_id(),
    });
    if let Some(known) = state.letter(id).filter(|known| known.is_complete) {
        let answer = known.repeated(&state, id, &events, &content)?;
        return Ok((StatusCode::ACCEPTED, axum::Json(answer)));
    }
    let (reader, chosen, of) = (state.clone(), content.chosen(), records.clone());
    let find = move || recipients(&reader, &of, &chosen);
    let people = state.calculations.run(None, find).await??;
    if check {
        let view = letter_view(&state, &events, content, people.len() as u32);
        return Ok((StatusCode::OK, axum::Json(view)));
    }
    state.check_letter(&events, &people)?;
    let what = format!("to {} people:", people.len());
    note(&state, &audit, ("letter.send", &what), &records).await?;
    state.write_letter(id, &records, &content, &people).await?;
    let view = letter_view(&state, &events, content, people.len() as u32);
    let view = view.written(id, state.backend.now());
    Ok((StatusCode::ACCEPTED, axum::Json(view)))
}

/// The letters to people with tickets for an event, and how far they are.
#[utoipa::path(get, path = "/api/v1/organizer/letters", tag = "lists", params(("event_id" = String, Query)),
    responses((status = 200, body = LetterList), (status = "4XX", body = ProblemBody)))]
pub async fn letters_list(
    State(state): State<AppState>,
    caller: Caller,
    Query(query): Query<LettersQuery>,
) -> Result<axum::Json<LetterList>, Problem> {
    routes::list(&state, caller, query).await.map(axum::Json)
}
