//! `DELETE /api/v1/organizer/orders/{id}`: the box office frees seats that it has reserved for somebody who does not come after all.

use axum::extract::State;
use catalogue::text;
use ledger::Rejection;
use ledger::command::{CloseReason, Command};
use ledger::outcome::OrderPhase;

use crate::auth::{AuditContext, Caller, Task};
use crate::extract::PathText;
use crate::orders::{FoundOrder, OrderStatusAnswer, find_visible};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

/// Frees the seats of an unpaid reservation of the box office. Those of people who choose online end by themselves. Repeating it changes
/// nothing.
#[utoipa::path(delete, path = "/api/v1/organizer/orders/{id}", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = OrderStatusAnswer), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn release(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
) -> Result<axum::Json<OrderStatusAnswer>, Problem> {
    let (found, record) = find_visible(&state, &id, &caller, Task::Orders, true).await?;
    state.require(&caller, Task::Orders, &record)?;
    let released = OrderStatusAnswer {
        status: "cancelled",
    };
    match (&found, found.phase()) {
        (_, OrderPhase::Closed(CloseReason::Cancelled)) => return Ok(axum::Json(released)),
        (_, OrderPhase::Closed(why)) => {
            return Err(rejections::problem(Rejection::OrderClosed { why }));
        }
        (FoundOrder::Open(order), _) if !order.is_by_office() => {
            let detail = "only reservations of the box office";
            return Err(Problem::new(Code::FORBIDDEN, detail));
        }
        _ => {}
    }
    let order = found.id();
    let entry = audit.entry(&state, "office.release", text::id(order.0));
    state.add_audit_entry(entry).await?;
    let command = Command::CloseOrder {
        order,
        buyer: found.buyer(),
        why: CloseReason::Cancelled,
    };
    let deadline = state.config.limits.deadline;
    let closed = state.backend.propose(order.home(), command, deadline);
    closed.await?.outcome.map_err(rejections::problem)?;
    Ok(axum::Json(released))
}
