//! Handlers: mails.

use api_types::orders::OrderStatusAnswer;
use api_types::problem::{Code, Problem, ProblemBody};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::{EventRecord, text};
use http::{StatusCode, header};
use ledger::command::Command;
use ledger::event::Sale;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::version;
use services::auth::{AuditContext, Caller, Role};
use services::mails::Words;
use services::mails::order_mail::{calendar_file, tickets_pdf};
use services::mails::routes::{file, is_paid, no_tickets};
use services::mails::tickets::pages;
use services::orders::status;
use services::rejections;
use services::tickets::held::find_with_tickets;

use crate::AppState;
use crate::extract::PathText;

/// The caller's valid tickets of a paid order as a PDF, one on each page. Somebody who got tickets of the order from others gets these.
#[utoipa::path(get, path = "/api/v1/orders/{id}/tickets.pdf", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, content_type = "application/pdf", body = Vec<u8>),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_tickets_pdf(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let written = file(
        state.context.clone(),
        caller,
        &id,
        is_paid,
        |state, words| tickets_pdf(state, words).transpose(),
    );
    let written = written.await?.ok_or_else(no_tickets)?;
    let written = written.map_err(|why| Problem::new(Code::INTERNAL, why))?;
    let headers = [
        (header::CONTENT_TYPE, "application/pdf"),
        (
            header::CONTENT_DISPOSITION,
            "inline; filename=\"tickets.pdf\"",
        ),
        (header::CACHE_CONTROL, "private, no-store"),
    ];
    Ok((headers, written).into_response())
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
    let has_entry = |order: &Order, record: &EventRecord| {
        is_paid(order, record) || order.is_sold() && record.plan.rules.sale == Sale::Cancelled
    };
    let write = |state: &services::Context, words: &Words<'_>| {
        let tickets = match words.order.phase() {
            OrderPhase::Paid => pages(state, words),
            _ => Vec::new(),
        };
        // Whoever has passed all tickets on does not go there.
        let is_there = !tickets.is_empty() || words.is_cancelled();
        is_there.then(|| calendar_file(state, words, &tickets))
    };
    let written = file(state.context.clone(), caller, &id, has_entry, write).await?;
    let written = written.ok_or_else(no_tickets)?;
    let unknown = || Problem::new(Code::NOT_FOUND, "the date of this event is not known");
    let headers = [
        (header::CONTENT_TYPE, "text/calendar; charset=utf-8"),
        (
            header::CONTENT_DISPOSITION,
            "attachment; filename=\"event.ics\"",
        ),
        (header::CACHE_CONTROL, "private, no-store"),
    ];
    Ok((headers, written.ok_or_else(unknown)?).into_response())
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
) -> Result<Response, Problem> {
    let (found, _, holder) = find_with_tickets(&state, &id, &caller).await?;
    let order = found.id();
    let answer = axum::Json(OrderStatusAnswer {
        status: status(found.phase()).into(),
    });
    if holder != found.buyer() {
        state.queue_tickets(holder, order).await?;
        return Ok((StatusCode::ACCEPTED, answer).into_response());
    }
    state.require_version(order.home(), version::ORDERS_MAILED)?;
    if caller.role != Role::Buyer && found.phase() == OrderPhase::Paid {
        let entry = audit.entry(&state, "order.mail", text::id(order.0));
        state.add_audit_entry(entry).await?;
    }
    let command = Command::SendTickets { order };
    let deadline = state.config.limits.deadline;
    let committed = state
        .backend
        .propose(order.home(), command, deadline)
        .await?;
    committed.outcome.map_err(rejections::problem)?;
    Ok((StatusCode::ACCEPTED, answer).into_response())
}
