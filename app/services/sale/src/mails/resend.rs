//! Resending the email with the tickets of an order.

use api_types::orders::OrderStatusAnswer;
use api_types::problem::{Code, Problem};
use base::auth::AuditContext;
use base::identity::{Caller, Role};
use base::{Context, rejections};
use catalogue::text;
use ledger::command::Command;
use ledger::outcome::OrderPhase;

use super::outbox::queue_tickets;
use crate::orders::held_tickets::find_with_tickets;
use crate::orders::status;

/// Queues the email with an order's tickets again. If the caller holds transferred tickets of the order, the email goes
/// to the caller; otherwise it goes to the buyer. A request by staff is recorded in the audit log.
pub async fn resend_tickets(
    context: &Context,
    caller: &Caller,
    audit: &AuditContext,
    id: &str,
) -> Result<OrderStatusAnswer, Problem> {
    let (found, _, holder) = find_with_tickets(context, id, caller).await?;
    let order = found.id();
    let answer = OrderStatusAnswer {
        status: status(found.phase()).into(),
    };
    // Resending would restore the whole event from the archive, which a buyer's request must not cause.
    if context.is_archive() && caller.role == Role::Buyer {
        let detail = "download the tickets instead";
        return Err(Problem::new(Code::EVENT_ARCHIVED, detail));
    }
    if holder != found.buyer() {
        queue_tickets(context, found.event(), holder, order).await?;
        return Ok(answer);
    }
    if caller.role != Role::Buyer && found.phase() == OrderPhase::Paid {
        let entry = audit.entry(context, "order.mail", text::id(order.0));
        context.add_audit_entry(entry).await?;
    }
    let command = Command::SendTickets { order };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(order.home(), command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    Ok(answer)
}
