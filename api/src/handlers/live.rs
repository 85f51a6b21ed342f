//! Handlers: live.

use api_types::live::LiveSale;
use api_types::problem::{Code, Problem, ProblemBody};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use http::header;
use services::auth::{Caller, Task};
use services::events::parse_event_id;
use services::live::figures::read_live_sale;

use crate::AppState;
use crate::extract::PathText;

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
    let event = parse_event_id(&event_id)?;
    let record = state.event_to_change(event).await?;
    state.require(&caller, Task::Figures, &record)?;
    let (reader, now) = (state.clone(), state.backend.now());
    let calculate = move || {
        let sale = read_live_sale(&reader, &record)?;
        let bytes = serde_json::to_vec(&sale).map(Bytes::from);
        bytes.map_err(|_| Problem::new(Code::INTERNAL, "the answer could not be rendered"))
    };
    let answer = state.live_sales.get(event, now, calculate).await?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "no-store"),
    ];
    Ok((headers, answer).into_response())
}
