//! `POST /api/v1/orders/{id}/refund`: the organizer refunds a paid order or single tickets of it. The log entry that
//! starts the refund also releases the seats. If a refund has failed, the same request tries it again at once.

use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use ledger::command::Command;
use ledger::limits::SEATS_PER_ORDER_MAX;
use ledger::outcome::{OrderPhase, Receipt};
use ledger::{OrderId, version};
use serde::Deserialize;
use utoipa::ToSchema;

use super::find;
use super::view::{OrderStatusAnswer, status};
use crate::auth::{AuditContext, Caller, Task};
use crate::extract::{self, BODY_BYTES_MAX, PathText};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;
use catalogue::text;

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RefundRequest {
    /// The tickets to refund; absent: all that are valid.
    #[schema(min_items = 1, max_items = 64)]
    pub ticket_ids: Option<Vec<String>>,
    /// `true`: the refunds of this order that have failed (`GET /api/v1/events/{id}/refunds`) are not tried again, because you
    /// return their money in another way, for example by bank transfer. Nothing else is refunded.
    #[serde(default)]
    pub paid_otherwise: bool,
}

impl RefundRequest {
    /// Without a body the whole order is refunded.
    async fn read(request: Request) -> Result<Self, Problem> {
        let (parts, body) = request.into_parts();
        let body = extract::bytes(&parts.headers, body, BODY_BYTES_MAX).await?;
        match body.is_empty() || &*body == b"null" {
            true => Ok(Self::default()),
            false => extract::parse(&body),
        }
    }

    fn command(self, order: OrderId) -> Result<Command, Problem> {
        let ids = match (self.ticket_ids, self.paid_otherwise) {
            (None, true) => return Ok(Command::SettleRefunds { order }),
            (None, false) => return Ok(Command::StartRefund { order }),
            (Some(_), true) => {
                let detail = "is about all failed refunds of the order; leave ticket_ids out";
                return Err(Problem::field("paid_otherwise", detail));
            }
            (Some(ids), false) => ids,
        };
        if !(1..=usize::from(SEATS_PER_ORDER_MAX)).contains(&ids.len()) {
            let detail = format!("1 to {SEATS_PER_ORDER_MAX} tickets");
            return Err(Problem::field("ticket_ids", detail));
        }
        let tickets = ids.iter().map(|id| text::parse_ticket(id));
        let tickets = tickets.collect::<Option<Vec<_>>>();
        let unknown = || Problem::new(Code::TICKET_UNKNOWN, "no such ticket").at("ticket_ids");
        let tickets = tickets.ok_or_else(unknown)?;
        Ok(Command::RefundTickets { order, tickets })
    }
}

/// Refunds an order, or single tickets of it. Repeating it starts no second refund.
#[utoipa::path(post, path = "/api/v1/orders/{id}/refund", tag = "orders", params(("id" = String, Path)),
    request_body = Option<RefundRequest>,
    responses((status = 202, body = OrderStatusAnswer), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn refund(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    request: Request,
) -> Result<Response, Problem> {
    let request = RefundRequest::read(request).await?;
    // Linearizable, because only a request that starts a refund gets an audit log entry.
    let (found, _) = find::find_visible(&state, &id, &caller, Task::Orders, true).await?;
    let order = found.id();
    let command = request.command(order)?;
    match &command {
        Command::RefundTickets { tickets, .. } => {
            state.require_version(order.home(), version::TICKETS_REFUNDED)?;
            // A refused request must not appear in the order's history.
            if let find::FoundOrder::Open(known) = &found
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
        status: status(phase),
    });
    let mut response = (StatusCode::ACCEPTED, answer).into_response();
    response
        .headers_mut()
        .insert(header::RETRY_AFTER, HeaderValue::from_static("2"));
    Ok(response)
}
