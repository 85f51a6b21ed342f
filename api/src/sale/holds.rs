//! Handlers that reserve and release seats.

use api_types::problem::Problem;
use api_types::reserve::ReserveRequest;
use axum::extract::{FromRequest, Request};
use axum::response::Response;
use base::identity::Caller;
use base::input::parse_quickly;
use http::StatusCode;
use sale::orders::cancel;

use super::json_response;
use crate::extract::{self, IdempotencyKey, PathText};
use crate::{AppState, State};

/// As [`extract::Json`], with the faster parser.
pub struct ReserveBody(ReserveRequest);

impl FromRequest<AppState> for ReserveBody {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &AppState) -> Result<Self, Problem> {
        let (parts, body) = request.into_parts();
        parse_quickly(&extract::json_body(&parts, body).await?).map(Self)
    }
}

pub async fn reserve(
    State(state): State<AppState>,
    caller: Caller,
    IdempotencyKey(key): IdempotencyKey,
    ReserveBody(request): ReserveBody,
) -> Result<Response, Problem> {
    state.require_shown(caller.house, &request.event_id)?;
    let answer = sale::reserve::reserve(&state, &caller, key.as_deref(), &request).await?;
    json_response(StatusCode::CREATED, &answer)
}

pub async fn order_cancel(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    json_response(StatusCode::OK, &cancel::cancel(&state, caller, &id).await?)
}
