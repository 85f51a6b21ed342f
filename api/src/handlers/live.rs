//! Handlers for the live dashboard of a sale.

use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use base::identity::Caller;
use bytes::Bytes;
use http::header;

use crate::CoreState;

pub async fn event_live(state: &CoreState, caller: Caller, event_id: &str) -> Result<Response, Problem> {
    let answer = state.app.live_sales.json(state, &caller, event_id).await?;
    Ok(uncached_json(answer))
}

pub async fn tour_live(state: &CoreState, caller: Caller, event_id: &str) -> Result<Response, Problem> {
    let answer = state.app.live_sales.tour_json(state, &caller, event_id);
    Ok(uncached_json(answer.await?))
}

fn uncached_json(answer: Bytes) -> Response {
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "no-store"),
    ];
    (headers, answer).into_response()
}
