//! Handlers for the live dashboard of a sale.

use api_types::live::LiveSale;
use api_types::problem::{Problem, ProblemBody};
use axum::response::{IntoResponse, Response};
use http::header;
use services::auth::Caller;

use crate::extract::PathText;
use crate::{AppState, State};

/// What is sold, held and free, the money, the waiting room, and what needs attention. At most half a second old on a healthy
/// node; `at` says when it was read. To follow a sale, ask twice a second: the answer is shared by all who watch.
#[utoipa::path(get, path = "/api/v1/events/{id}/live", tag = "events", params(("id" = String, Path)),
    responses((status = 200, body = LiveSale), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn event_live(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
) -> Result<Response, Problem> {
    let answer = state.live_sales.json(&state, &caller, &event_id).await?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "no-store"),
    ];
    Ok((headers, answer).into_response())
}
