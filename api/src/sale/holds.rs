//! Handlers that reserve and release seats.

use api_types::orders::OrderStatusAnswer;
use api_types::problem::{Problem, ProblemBody};
use api_types::reserve::{ReserveAnswer, ReserveRequest};
use axum::response::Response;
use http::StatusCode;
use services::auth::Caller;
use services::orders::cancel;

use super::json_response;
use crate::extract::{IdempotencyKey, Json, PathText};
use crate::{AppState, State};

/// Reserves seats: named ones, places in standing sections, or the best available.
#[utoipa::path(post, path = "/api/v1/seats/reserve", tag = "orders", request_body = ReserveRequest,
    responses((status = 201, body = ReserveAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn reserve(
    State(state): State<AppState>,
    caller: Caller,
    IdempotencyKey(key): IdempotencyKey,
    Json(request): Json<ReserveRequest>,
) -> Result<Response, Problem> {
    let answer = services::reserve::reserve(&state, &caller, key.as_deref(), &request).await?;
    json_response(StatusCode::CREATED, &answer)
}

/// Releases the seats of an unpaid order. Repeating it changes nothing.
#[utoipa::path(delete, path = "/api/v1/orders/{id}/hold", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = OrderStatusAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn order_cancel(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    json_response(StatusCode::OK, &cancel::cancel(&state, caller, &id).await?)
}
