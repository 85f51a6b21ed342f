//! Handlers for the live dashboard of a sale.

use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use base::identity::Caller;
use http::header;

use crate::CoreState;

pub async fn event_live(
    state: &CoreState,
    caller: Caller,
    event_id: &str,
) -> Result<Response, Problem> {
    let answer = state.app.live_sales.json(state, &caller, event_id).await?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "no-store"),
    ];
    Ok((headers, answer).into_response())
}
