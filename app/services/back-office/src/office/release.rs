//! Cancellation of an unpaid box office reservation.

use api_types::orders::OrderStatusAnswer;
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::text;
use ledger::Rejection;
use ledger::command::{CloseReason, Command};
use ledger::events::Sale;
use ledger::outcome::OrderPhase;
use sale::orders::{FoundOrder, find_visible};

/// Frees the seats of an unpaid reservation of the box office.
pub async fn release(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
) -> Result<OrderStatusAnswer, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::Counter, true).await?;
    context.require(&caller, Task::Counter, &record)?;
    let released = OrderStatusAnswer {
        status: "cancelled".into(),
    };
    match (&found, found.phase()) {
        (_, OrderPhase::Closed(CloseReason::Cancelled)) => return Ok(released),
        (_, OrderPhase::Closed(why)) => {
            return Err(rejections::problem(Rejection::OrderClosed { why }));
        }
        (FoundOrder::Open(order), _) if !order.is_reservation() => {
            let detail = "only reservations of the box office, and orders that wait for a bank transfer";
            return Err(Problem::new(Code::FORBIDDEN, detail));
        }
        _ => {}
    }
    let order = found.id();
    let entry = audit.entry(context, "office.release", text::id(order.0));
    context.add_audit_entry(entry).await?;
    let command = Command::CloseOrder {
        order,
        buyer: found.buyer(),
        why: CloseReason::Cancelled,
    };
    let deadline = context.config.limits.deadline;
    let closed = context.backend.propose(order.home(), command, deadline);
    closed.await?.outcome.map_err(rejections::problem)?;
    // The list of a cancelled event's reservations names their customers.
    if record.plan.rules.sale != Sale::Cancelled {
        context.forget_orders(found.buyer(), vec![order]).await;
    }
    Ok(released)
}
