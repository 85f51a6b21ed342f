//! Handlers for the live dashboard of a sale.

use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use http::header;
use services::auth::Caller;

use crate::AppState;

pub async fn event_live(
    state: &AppState,
    caller: Caller,
    event_id: &str,
) -> Result<Response, Problem> {
    let answer = state.live_sales.json(state, &caller, event_id).await?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "no-store"),
    ];
    Ok((headers, answer).into_response())
}
