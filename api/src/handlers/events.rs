//! Handlers with which organizers create, change and delete events and run their sales.

use api_types::events::{
    ChangeAnswer, ChangeQuery, ChangeRequest, CreateQuery, CreateRequest, CreatedAnswer, EventList,
    EventView, ListQuery, RefundsAnswer, SaleAnswer, SaleRequest,
};
use api_types::problem::{Problem, ProblemBody};
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};
use services::auth::{AuditContext, Caller, ChosenHouse};
use services::clients::Client;
use services::events::create::Creation;
use services::events::{create, delete, own, refunds, sale};
use services::productions;

use crate::extract::{IdempotencyKey, Json, PathText, Query};
use crate::{AppState, State};

/// Changes what people read about an event, or corrects its prices, limits and seats.
#[utoipa::path(patch, path = "/api/v1/events/{id}", tag = "events", params(("id" = String, Path),
        ("check" = Option<bool>, Query, description = "changes nothing, and answers with what would be announced")),
    request_body = ChangeRequest,
    responses((status = 200, body = ChangeAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn event_change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    Query(query): Query<ChangeQuery>,
    Json(request): Json<ChangeRequest>,
) -> Result<axum::Json<ChangeAnswer>, Problem> {
    productions::events::change(&state, caller, audit, &event_id, query, request)
        .await
        .map(axum::Json)
}

/// Creates an event.
#[utoipa::path(post, path = "/api/v1/events", tag = "events", request_body = CreateRequest,
    params(("check" = Option<bool>, Query, description = "creates nothing, and answers with the event as it would be"),
        ("Usher-House" = Option<String>, Header, description = "the house that runs the event; by default the caller's first one")),
    responses((status = 201, body = CreatedAnswer), (status = 200, description = "The event is valid", body = EventView), (status = "4XX", body = ProblemBody)))]
pub async fn event_create(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    IdempotencyKey(key): IdempotencyKey,
    Query(CreateQuery { check }): Query<CreateQuery>,
    Json(request): Json<CreateRequest>,
) -> Result<Response, Problem> {
    let key = key.as_deref();
    Ok(
        match create::create(&state, &caller, chosen, &audit, key, request, check).await? {
            Creation::Created(answer) => created(answer),
            Creation::Valid(event) => axum::Json(event).into_response(),
        },
    )
}

/// Status 201, with the event's address in `Location`.
fn created(answer: CreatedAnswer) -> Response {
    let location = [(
        header::LOCATION,
        format!("/api/v1/events/{}", answer.event_id),
    )];
    (StatusCode::CREATED, location, axum::Json(answer)).into_response()
}

/// Deletes an event. Its sale has to be closed, and it must not have any order, paid and refunded ones included.
/// Orders that ended unpaid do not count.
#[utoipa::path(delete, path = "/api/v1/events/{id}", tag = "events", params(("id" = String, Path)),
    responses((status = 204, description = "The event is deleted"),
        (status = "4XX", body = ProblemBody)))]
pub async fn event_delete(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
) -> Result<StatusCode, Problem> {
    delete::delete(&state, caller, audit, &event_id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The caller's own events: those of an organizer's houses, or of the one in `Usher-House`; the only one of a key for one event; and
/// all for operators. The parameters are those of `GET /api/v1/events`.
#[utoipa::path(get, path = "/api/v1/organizer/events", tag = "events",
    params(ListQuery, ("Usher-House" = Option<String>, Header, description = "only events of this house")),
    responses((status = 200, body = EventList), (status = "4XX", body = ProblemBody)))]
pub async fn own_events(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    client: Client,
    Query(query): Query<ListQuery>,
) -> Result<axum::Json<EventList>, Problem> {
    own::list(&state, caller, chosen, client, query)
        .await
        .map(axum::Json)
}

/// Counts the event's orders by the state of their refund.
#[utoipa::path(get, path = "/api/v1/events/{id}/refunds", tag = "events", params(("id" = String, Path)),
    responses((status = 200, body = RefundsAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn event_refunds(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
) -> Result<axum::Json<RefundsAnswer>, Problem> {
    refunds::refunds(&state, caller, &event_id)
        .await
        .map(axum::Json)
}

/// Opens, pauses, resumes or closes the sale, or changes how fast people are admitted.
#[utoipa::path(patch, path = "/api/v1/events/{id}/sale", tag = "events", params(("id" = String, Path)),
    request_body = SaleRequest,
    responses((status = 200, body = SaleAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn sale_change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    Json(request): Json<SaleRequest>,
) -> Result<axum::Json<SaleAnswer>, Problem> {
    sale::change(&state, caller, audit, &event_id, request)
        .await
        .map(axum::Json)
}
