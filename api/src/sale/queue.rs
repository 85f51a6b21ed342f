//! Handlers of the waiting room that every buyer calls: its public state, joining, and the buyer's position.

use api_types::problem::{Code, Problem, ProblemBody};
use api_types::queue::{JoinAnswer, JoinQuery, QueueDocument, QueueStatusAnswer};
use axum::Extension;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, StatusCode, header};
use services::auth::Caller;
use services::events;
use services::queue::{document, join, status};

use super::{QueuePoll, json_bytes, json_response};
use crate::extract::{PathText, Query, challenge_response};
use crate::{AppState, State, auth};

/// The public state of a waiting room.
#[utoipa::path(get, path = "/api/v1/events/{id}/queue", tag = "queue", params(("id" = String, Path)),
    responses((status = 200, body = QueueDocument), (status = "4XX", body = ProblemBody)))]
pub async fn queue_document(
    State(state): State<AppState>,
    PathText(event_id): PathText,
) -> Result<Response, Problem> {
    let event = events::parse_event_id(&event_id)?;
    let record = state.event(event)?;
    let render = || json_bytes(&document::document(&state, &record)?);
    let documents = &state.sale.queue_documents;
    let body = documents.get(event, state.backend.now(), render)?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "public, max-age=1"),
    ];
    Ok((Extension(QueuePoll), headers, body).into_response())
}

/// Joins an event's waiting room. Joining again gives the same position.
///
/// While many people join at once, it takes proof of work: the answer is `CHALLENGE_REQUIRED` with a `challenge` (ALTCHA's
/// protocol v2), and the request is repeated with the solution in the header `altcha`. Instead of computing, a client can send
/// the challenge without a solution from `wait_until` on. If the answer has the member `human_check`, the solution does not
/// count, and the answer of the service's widget is sent in the header `human-check`.
#[utoipa::path(post, path = "/api/v1/queue/join", tag = "queue",
    params(("event_id" = String, Query), ("altcha" = Option<String>, Header), ("human-check" = Option<String>, Header)),
    responses((status = 200, body = JoinAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn queue_join(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
    Query(query): Query<JoinQuery>,
) -> Result<Response, Problem> {
    let (joins, challenges) = (&state.sale.joins, &state.challenges);
    let response = challenge_response(&headers);
    let joined = join::join(&state, joins, challenges, caller, &query.event_id, response).await?;
    json_response(StatusCode::OK, &joined)
}

/// The caller's position in the waiting room. The bearer token is the queue token.
#[utoipa::path(get, path = "/api/v1/queue/status", tag = "queue",
    responses((status = 200, body = QueueStatusAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn queue_status(
    State(state): State<AppState>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let token = auth::bearer(&headers)?;
    let answer = match status::status(&state, token).await {
        // Not left to `crate::scope`, which would verify the token of every poll twice.
        Err(unknown) if unknown.code() == Code::EVENT_UNKNOWN => {
            let archived = Box::pin(state.for_queue_token(token))
                .await?
                .ok_or(unknown)?;
            Box::pin(status::status(&archived, token)).await
        }
        answer => answer,
    };
    let mut response = json_response(StatusCode::OK, &answer?)?;
    response.extensions_mut().insert(QueuePoll);
    Ok(response)
}
