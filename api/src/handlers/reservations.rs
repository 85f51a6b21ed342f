//! Handlers for reservations and groups.

use api_types::problem::{Problem, ProblemBody};
use api_types::reservations::{
    DocumentQuery, ProFormaRequest, ReservationChange, ReservationList, ReservationRequest,
    ReservationView,
};
use axum::response::Response;
use http::StatusCode;
use services::auth::{AuditContext, Caller};
use services::idempotency::RequestKey;
use services::office::reservations::{change, create, documents, view};

use crate::extract::{Json, PathText, Query};
use crate::{AppState, State, download};

/// The unpaid reservations of an event's box office.
#[utoipa::path(get, path = "/api/v1/events/{id}/reservations", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = ReservationList), (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn reservations_list(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<ReservationList>, Problem> {
    let answer = view::list(&state, caller, &id).await?;
    Ok(axum::Json(answer))
}

/// Reserves up to 64 tickets as one order. Limits for a person, the waiting room and the state of the sale do not count.
#[utoipa::path(post, path = "/api/v1/events/{id}/reservations", tag = "orders", params(("id" = String, Path)),
    request_body = ReservationRequest,
    responses((status = 201, body = ReservationView), (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn reservation_create(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    PathText(id): PathText,
    Json(request): Json<ReservationRequest>,
) -> Result<(StatusCode, axum::Json<ReservationView>), Problem> {
    let answer = create::create(&state, caller, audit, key, &id, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// A reservation with its pro forma invoices, also after its payment or expiry.
#[utoipa::path(get, path = "/api/v1/organizer/orders/{id}/reservation", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = ReservationView), (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn reservation_show(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<ReservationView>, Problem> {
    let answer = view::show(&state, caller, &id).await?;
    Ok(axum::Json(answer))
}

/// Extends, moves or changes an unpaid reservation, or renews an expired one. After a refusal it is as it was.
#[utoipa::path(post, path = "/api/v1/organizer/orders/{id}/reservation", tag = "orders", params(("id" = String, Path)),
    request_body = ReservationChange,
    responses((status = 200, body = ReservationView), (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn reservation_change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    PathText(id): PathText,
    Json(request): Json<ReservationChange>,
) -> Result<axum::Json<ReservationView>, Problem> {
    let answer = change::change(&state, caller, audit, key, &id, request).await?;
    Ok(axum::Json(answer))
}

/// Issues a pro forma invoice for an unpaid reservation. It replaces earlier ones, which stay readable, and posts nothing.
#[utoipa::path(post, path = "/api/v1/organizer/orders/{id}/pro-forma-invoices", tag = "orders", params(("id" = String, Path)),
    request_body = ProFormaRequest,
    responses((status = 201, body = ReservationView), (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn reservation_invoice(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    PathText(id): PathText,
    Json(request): Json<ProFormaRequest>,
) -> Result<(StatusCode, axum::Json<ReservationView>), Problem> {
    let answer = documents::issue(&state, caller, audit, key, &id, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// The confirmation of an unpaid reservation as a PDF, or one of its pro forma invoices.
#[utoipa::path(get, path = "/api/v1/organizer/orders/{id}/reservation.pdf", tag = "orders",
    params(("id" = String, Path), ("invoice" = Option<String>, Query, description = "number of a pro forma invoice"),
        ("language" = Option<String>, Query, description = "of the confirmation for a customer without an email address")),
    responses((status = 200, content_type = "application/pdf", body = Vec<u8>), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn reservation_pdf(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Query(query): Query<DocumentQuery>,
) -> Result<Response, Problem> {
    let file = documents::pdf(&state, caller, &id, query).await?;
    Ok(download::inline("application/pdf", "reservation.pdf", file))
}
