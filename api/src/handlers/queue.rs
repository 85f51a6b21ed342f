//! Handlers of a waiting room's draw: the draw file, proofs, and the beacon's value.

use std::iter;

use api_types::problem::{Problem, ProblemBody};
use api_types::queue::{BeaconValue, DrawView, ProofDocument};
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use futures::stream;
use http::{HeaderMap, header};
use services::clients::Client;
use services::queue::draw_file::DrawFile;
use services::queue::{proof, submit_value};

use crate::extract::{Json, PathText};
use crate::{AppState, State, auth};

/// The draw file: all people who take part, under pseudonyms that nobody else can recognise, and what decides the draw.
#[utoipa::path(get, path = "/api/v1/events/{id}/queue/draw", tag = "queue", params(("id" = String, Path)),
    responses((status = 200, body = String, content_type = "text/plain"), (status = "4XX", body = ProblemBody)))]
pub async fn queue_draw(
    State(state): State<AppState>,
    PathText(event_id): PathText,
) -> Result<Response, Problem> {
    let mut file = DrawFile::open(&state, &event_id)?;
    let name = format!("attachment; filename=\"draw-{}.txt\"", file.head.event_id);
    let caching = match file.is_final() {
        true => "public, max-age=86400",
        false => "public, max-age=1",
    };
    let headers = [
        (header::CONTENT_TYPE, "text/plain; charset=utf-8"),
        (header::CACHE_CONTROL, caching),
        (header::CONTENT_DISPOSITION, &name),
    ];
    let first = iter::once(Ok(file.first_line()));
    // Lazy: a part is read when the client is ready for it.
    let parts = iter::from_fn(move || file.next_part(&*state.backend).transpose());
    let body = Body::from_stream(stream::iter(first.chain(parts)));
    Ok((headers, body).into_response())
}

/// Proves the caller's position in the draw. The bearer token is the queue token. `usher verify-draw` checks the answer.
#[utoipa::path(get, path = "/api/v1/queue/proof", tag = "queue",
    responses((status = 200, body = ProofDocument), (status = "4XX", body = ProblemBody)))]
pub async fn queue_proof(
    State(state): State<AppState>,
    headers: HeaderMap,
) -> Result<axum::Json<ProofDocument>, Problem> {
    proof::proof(&state, auth::bearer(&headers)?).map(axum::Json)
}

/// Submits the beacon's value that decides the draw. Repeating it has no effect.
#[utoipa::path(post, path = "/api/v1/events/{id}/queue/draw", tag = "queue", params(("id" = String, Path)),
    request_body = BeaconValue,
    responses((status = 200, body = DrawView), (status = "4XX", body = ProblemBody)))]
pub async fn queue_draw_submit(
    State(state): State<AppState>,
    client: Client,
    PathText(event_id): PathText,
    Json(value): Json<BeaconValue>,
) -> Result<axum::Json<DrawView>, Problem> {
    submit_value::submit(&state, client, &event_id, value)
        .await
        .map(axum::Json)
}
