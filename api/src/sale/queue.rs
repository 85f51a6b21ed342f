//! Handlers of the waiting room that every buyer calls: its public state, joining, and the buyer's position.

use api_types::problem::{Code, Problem};
use api_types::queue::{JoinQuery, UnverifiedJoin};
use axum::Extension;
use axum::response::{IntoResponse, Response};
use base::events;
use base::identity::Caller;
use http::{Extensions, HeaderMap, StatusCode, header};
use sale::queue::{document, join, status};

use super::{QueuePoll, json_bytes, json_response};
use crate::extract::{Json, PathText, Query, challenge_response};
use crate::{AppState, State, auth};

pub async fn queue_document(State(state): State<AppState>, PathText(event_id): PathText) -> Result<Response, Problem> {
    let event = events::parse_event_id(&event_id)?;
    let record = state.event_or_phase(event)?;
    let render = || json_bytes(&document::document(&state, &record)?);
    let documents = &state.sale.queue_documents;
    let body = documents.get(event, state.backend.now(), render)?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "public, max-age=1"),
    ];
    Ok((Extension(QueuePoll), headers, body).into_response())
}

pub async fn queue_join(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
    Query(query): Query<JoinQuery>,
) -> Result<Response, Problem> {
    state.require_shown(caller.house, &query.event_id)?;
    let (joins, challenges) = (&state.sale.joins, &state.challenges);
    let response = challenge_response(&headers);
    let joined = join::join(&state, joins, challenges, caller, &query, response).await?;
    json_response(StatusCode::OK, &joined)
}

pub async fn queue_join_unverified(
    State(state): State<AppState>,
    extensions: Extensions,
    headers: HeaderMap,
    Json(request): Json<UnverifiedJoin>,
) -> Result<Response, Problem> {
    let house = state.domain(&headers).map(|domain| domain.house);
    state.require_shown(house, &request.event_id)?;
    let (joins, challenges) = (&state.sale.unverified_joins, &state.challenges);
    let count_join = || {
        let now_us = state.started.elapsed().as_micros() as u64;
        let network = state.clients.network(&extensions, &headers);
        network.map_or(Ok(()), |it| state.rates.take_unverified_join(it, now_us))
    };
    let response = challenge_response(&headers);
    let joined = join::join_unverified(&state, joins, challenges, &request, response, count_join);
    json_response(StatusCode::OK, &joined.await?)
}

pub async fn queue_status(State(state): State<AppState>, headers: HeaderMap) -> Result<Response, Problem> {
    let token = auth::bearer(&headers)?;
    let answer = match status::status(&state, token).await {
        // Not left to `crate::scope`, which would verify the token of every poll twice.
        Err(unknown) if unknown.code() == Code::EVENT_UNKNOWN => {
            let archived = Box::pin(state.core()?.for_queue_token(token));
            let archived = archived.await?.ok_or(unknown)?;
            Box::pin(status::status(&archived, token)).await
        }
        answer => answer,
    };
    let mut response = json_response(StatusCode::OK, &answer?)?;
    response.extensions_mut().insert(QueuePoll);
    Ok(response)
}
