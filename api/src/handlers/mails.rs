//! Handlers for ticket PDFs, calendar files and resent emails.

use api_types::orders::OrderStatusAnswer;
use api_types::problem::Problem;
use api_types::tickets::TicketsFileQuery;
use axum::response::Response;
use base::auth::AuditContext;
use base::identity::Caller;
use sale::mails::{downloads, resend_tickets};

use crate::{CoreState, download};

pub async fn order_tickets_pdf(
    state: &CoreState,
    caller: Caller,
    id: &str,
    query: TicketsFileQuery,
) -> Result<Response, Problem> {
    let file = downloads::tickets(state, &caller, id, &query).await?;
    Ok(download::inline("application/pdf", "tickets.pdf", file))
}

pub async fn order_calendar(state: &CoreState, caller: Caller, id: &str) -> Result<Response, Problem> {
    let file = downloads::calendar(state, &caller, id).await?;
    Ok(download::attachment("text/calendar; charset=utf-8", "event.ics", file))
}

pub async fn order_mail(
    state: &CoreState,
    caller: Caller,
    audit: AuditContext,
    id: &str,
) -> Result<OrderStatusAnswer, Problem> {
    resend_tickets(state, &caller, &audit, id).await
}
