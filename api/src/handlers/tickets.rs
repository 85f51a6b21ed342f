//! Handlers for tickets, their codes and their history.

use api_types::problem::{Problem, ProblemBody};
use api_types::tickets::{PrintRequest, RenewRequest, TicketHistory, TicketKeySet, TicketView};
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};
use services::auth::{AuditContext, Caller};
use services::tickets::{history, print, renew, show};

use crate::extract::{Json, PathText};
use crate::{AppState, State, download};

/// Prepares tickets with codes that change for people without a phone: from now on `tickets.pdf` has codes for them that stay as they
/// are, and nothing else admits. A new code (`POST /api/v1/tickets/{id}/renew`) takes that back.
#[utoipa::path(post, path = "/api/v1/organizer/orders/{id}/print", tag = "orders", params(("id" = String, Path)),
    request_body = PrintRequest,
    responses((status = 204, description = "Ready to be printed"), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn order_print(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<PrintRequest>,
) -> Result<StatusCode, Problem> {
    print::create(&state, caller, audit, &id, request).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Gives a ticket a new code, for its holder (up to revision 20) or the box office (up to 200). Earlier ones no longer admit.
#[utoipa::path(post, path = "/api/v1/tickets/{id}/renew", tag = "tickets", params(("id" = String, Path)),
    request_body = RenewRequest,
    responses((status = 200, body = TicketView), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn ticket_renew(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<RenewRequest>,
) -> Result<axum::Json<TicketView>, Problem> {
    renew::renew(&state, caller, &id, request)
        .await
        .map(axum::Json)
}

/// A ticket, for its buyer, for the people who run its event, and for the gate. The last two can also name it by the id in its QR code.
#[utoipa::path(get, path = "/api/v1/tickets/{id}", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, body = TicketView), (status = "4XX", body = ProblemBody)))]
pub async fn ticket_show(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<TicketView>, Problem> {
    show::show(&state, caller, &id).await.map(axum::Json)
}

/// A ticket's QR code.
#[utoipa::path(get, path = "/api/v1/tickets/{id}/qr.svg", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, content_type = "image/svg+xml", body = String),
        (status = "4XX", body = ProblemBody)))]
pub async fn ticket_qr(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let svg = show::qr_svg(&state, &caller, &id).await?;
    Ok((
        [(header::CONTENT_TYPE, "image/svg+xml")],
        download::PRIVATE,
        svg,
    )
        .into_response())
}

/// The public keys that verify tickets.
#[utoipa::path(get, path = "/.well-known/usher-ticket-keys.json", tag = "tickets",
    responses((status = 200, body = TicketKeySet)))]
pub async fn ticket_keys(State(state): State<AppState>) -> Response {
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "public, max-age=3600"),
    ];
    (headers, state.ticket_keys.document()).into_response()
}

/// What has happened to a ticket. Holders learn no names; a buyer who has passed it on learns nothing of what came later.
#[utoipa::path(get, path = "/api/v1/tickets/{id}/history", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, body = TicketHistory), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn ticket_history(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<TicketHistory>, Problem> {
    history::show(&state, caller, &id).await.map(axum::Json)
}
