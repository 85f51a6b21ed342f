//! Handlers: orders.

pub mod pay;

use api_types::orders::{
    AnswersRequest, AnswersView, NamesRequest, OrderStatusAnswer, OrderView, RefundRequest,
    ShowQuery, TicketTypesRequest,
};
use api_types::problem::{Problem, ProblemBody};
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::{HeaderValue, StatusCode, header};
use ledger::command::Command;
use ledger::outcome::{OrderPhase, Receipt};
use ledger::version;
use services::auth::{AuditContext, Caller, Task};
use services::input::BODY_BYTES_MAX;
use services::orders::answers::{REQUEST_BYTES_MAX, names};
use services::orders::refund::refund_request_command;
use services::orders::{FoundOrder, answers, cancel, show, status, ticket_types};
use services::{input, orders, rejections};

use crate::extract::{Json, PathText, Query};
use crate::{AppState, extract};

/// Releases the seats of an unpaid order. Repeating it changes nothing.
#[utoipa::path(delete, path = "/api/v1/orders/{id}/hold", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = OrderStatusAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn order_cancel(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<OrderStatusAnswer>, Problem> {
    cancel::cancel(&state, caller, &id).await.map(axum::Json)
}

/// Without a body the whole order is refunded.
async fn read_refund(request: Request) -> Result<RefundRequest, Problem> {
    let (parts, body) = request.into_parts();
    let body = extract::bytes(&parts.headers, body, BODY_BYTES_MAX).await?;
    match body.is_empty() || &*body == b"null" {
        true => Ok(RefundRequest::default()),
        false => input::parse(&body),
    }
}

/// Refunds an order, or single tickets of it. Repeating it starts no second refund.
#[utoipa::path(post, path = "/api/v1/orders/{id}/refund", tag = "orders", params(("id" = String, Path)),
    request_body = Option<RefundRequest>,
    responses((status = 202, body = OrderStatusAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn order_refund(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    request: Request,
) -> Result<Response, Problem> {
    let request = read_refund(request).await?;
    // Linearizable, because only a request that starts a refund gets an audit log entry.
    let (found, _) = orders::find_visible(&state, &id, &caller, Task::Orders, true).await?;
    let order = found.id();
    let command = refund_request_command(request, order)?;
    match &command {
        Command::RefundTickets { tickets, .. } => {
            state.require_version(order.home(), version::TICKETS_REFUNDED)?;
            // A refused request must not appear in the order's history.
            if let FoundOrder::Open(known) = &found
                && tickets.iter().any(|id| known.place_of(*id).is_none())
                && known.phase() == OrderPhase::Paid
            {
                return Err(rejections::problem(ledger::Rejection::TicketUnknown));
            }
        }
        Command::SettleRefunds { .. } => {
            state.require_version(order.home(), version::REFUNDS_PAUSE)?;
        }
        _ => {}
    }
    let audit_entry = audit.entry(&state, "order.refund", text::id(order.0));
    // The audit log belongs to another Raft group than the order. The entry is written first, so that no
    // refund starts without one.
    let was_paid =
        found.phase() == OrderPhase::Paid || matches!(command, Command::SettleRefunds { .. });
    if was_paid {
        state.add_audit_entry(audit_entry.clone()).await?;
    }
    let committed = state
        .backend
        .propose(order.home(), command, state.config.limits.deadline)
        .await?;
    let phase = match committed.outcome.map_err(rejections::problem)? {
        Receipt::Payment { phase } => phase,
        _ => OrderPhase::Refunding,
    };
    // The order was paid after it was read.
    if !was_paid && !matches!(found.phase(), OrderPhase::Refunding | OrderPhase::Refunded) {
        state.add_audit_entry(audit_entry).await?;
    }
    let answer = axum::Json(OrderStatusAnswer {
        status: status(phase).into(),
    });
    let mut response = (StatusCode::ACCEPTED, answer).into_response();
    response
        .headers_mut()
        .insert(header::RETRY_AFTER, HeaderValue::from_static("2"));
    Ok(response)
}

/// An order, for its buyer and for the people who run its event.
#[utoipa::path(get, path = "/api/v1/orders/{id}", tag = "orders",
    params(("id" = String, Path), ("consistency" = Option<String>, Query, pattern = "^(local|linearizable)$")),
    responses((status = 200, body = OrderView), (status = "4XX", body = ProblemBody)))]
pub async fn order_show(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Query(query): Query<ShowQuery>,
) -> Result<axum::Json<OrderView>, Problem> {
    show::show(&state, caller, &id, query).await.map(axum::Json)
}

/// Sets the ticket type of each seat, and with it the price. Possible until the payment begins. Organizers do it for orders of the box
/// office.
#[utoipa::path(post, path = "/api/v1/orders/{id}/ticket-types", tag = "orders", params(("id" = String, Path)),
    request_body = TicketTypesRequest,
    responses((status = 200, body = OrderView), (status = "4XX", body = ProblemBody)))]
pub async fn order_ticket_types(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<TicketTypesRequest>,
) -> Result<axum::Json<OrderView>, Problem> {
    ticket_types::set(&state, caller, &id, request)
        .await
        .map(axum::Json)
}

/// What is asked for the tickets of an order, and what was answered.
#[utoipa::path(get, path = "/api/v1/orders/{id}/answers", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = AnswersView), (status = "4XX", body = ProblemBody)))]
pub async fn order_answers(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<AnswersView>, Problem> {
    answers::show(&state, caller, &id).await.map(axum::Json)
}

/// Answers for the tickets of an order, until the event begins. The payment needs all answers that are not optional.
#[utoipa::path(patch, path = "/api/v1/orders/{id}/answers", tag = "orders", params(("id" = String, Path)),
    request_body = AnswersRequest,
    responses((status = 200, body = AnswersView), (status = "4XX", body = ProblemBody)))]
pub async fn order_answers_change(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<AnswersRequest, REQUEST_BYTES_MAX>,
) -> Result<axum::Json<AnswersView>, Problem> {
    answers::change(&state, caller, &id, request)
        .await
        .map(axum::Json)
}

/// Changes the names on the tickets of a reserved or paid order. The tickets keep their holders and their codes.
#[utoipa::path(patch, path = "/api/v1/organizer/orders/{id}/names", tag = "orders", params(("id" = String, Path)),
    request_body = NamesRequest,
    responses((status = 204, description = "Changed"), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn order_names(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<NamesRequest, { services::orders::answers::names::REQUEST_BYTES_MAX }>,
) -> Result<StatusCode, Problem> {
    names::change(&state, caller, audit, &id, request).await?;
    Ok(StatusCode::NO_CONTENT)
}
