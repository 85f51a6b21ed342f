//! Handlers for ticket PDFs, calendar files and resent emails.

use api_types::orders::OrderStatusAnswer;
use api_types::problem::{Problem, ProblemBody};
use axum::response::Response;
use http::StatusCode;
use services::auth::{AuditContext, Caller};
use services::mails::{downloads, resend_tickets};

use crate::extract::PathText;
use crate::{AppState, State, download};

/// The caller's valid tickets of a paid order as a PDF, one on each page. Somebody who got tickets of the order from others gets these.
#[utoipa::path(get, path = "/api/v1/orders/{id}/tickets.pdf", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, content_type = "application/pdf", body = Vec<u8>),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_tickets_pdf(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let file = downloads::tickets(&state, &caller, &id).await?;
    Ok(download::inline("application/pdf", "tickets.pdf", file))
}

/// The event of a paid order for the calendar of somebody who has tickets of it. If the event is cancelled, the file says so, also after the refund.
#[utoipa::path(get, path = "/api/v1/orders/{id}/event.ics", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, content_type = "text/calendar", body = String),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_calendar(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let file = downloads::calendar(&state, &caller, &id).await?;
    Ok(download::attachment(
        "text/calendar; charset=utf-8",
        "event.ics",
        file,
    ))
}

/// Sends the tickets of a paid order to its buyer again, or to somebody who got tickets of it from others. If somebody of the house asks
/// for it, that stands in the audit log.
#[utoipa::path(post, path = "/api/v1/orders/{id}/mail", tag = "tickets", params(("id" = String, Path)),
    responses((status = 202, body = OrderStatusAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn order_mail(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
) -> Result<(StatusCode, axum::Json<OrderStatusAnswer>), Problem> {
    let answer = resend_tickets(&state, &caller, &audit, &id).await?;
    Ok((StatusCode::ACCEPTED, axum::Json(answer)))
}
