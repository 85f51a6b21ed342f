//! Handler that creates an event.

use api_types::events::{CreateQuery, CreateRequest, CreatedAnswer};
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use back_office::events::create::{self, Creation};
use base::auth::{AuditContext, ChosenHouse};
use base::identity::Caller;
use http::{StatusCode, header};

use crate::CoreState;

pub async fn event_create(
    state: &CoreState,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    key: Option<String>,
    CreateQuery { check }: CreateQuery,
    request: CreateRequest,
) -> Result<Response, Problem> {
    let key = key.as_deref();
    Ok(
        match create::create(state, &caller, chosen, &audit, key, request, check).await? {
            Creation::Created(answer) => created(answer),
            Creation::Valid(event) => axum::Json(event).into_response(),
        },
    )
}

/// Status 201, with the event's address in `Location`.
fn created(answer: CreatedAnswer) -> Response {
    let location = [(header::LOCATION, format!("/api/v1/events/{}", answer.event_id))];
    (StatusCode::CREATED, location, axum::Json(answer)).into_response()
}
