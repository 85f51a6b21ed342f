//! Refund of a paid order or of single tickets, by the organizer. The log entry that starts the refund also releases the seats.
//! If a refund has failed, the same request tries it again at once.

use api_types::orders::{OrderStatusAnswer, RefundRequest};
use api_types::problem::{Code, Problem};
use catalogue::text;
use ledger::command::Command;
use ledger::limits::SEATS_PER_ORDER_MAX;
use ledger::outcome::{OrderPhase, Receipt};
use ledger::{OrderId, version};

use super::{FoundOrder, find_visible, status};
use crate::auth::{AuditContext, Caller, Task};
use crate::{Context, rejections};

/// Starts a refund. Repeating it starts no second one.
pub async fn refund(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: RefundRequest,
) -> Result<OrderStatusAnswer, Problem> {
    // Linearizable, because only a request that starts a refund gets an audit log entry.
    let (found, _) = find_visible(context, id, &caller, Task::Orders, true).await?;
    let order = found.id();
    let command = refund_command(request, order)?;
    check(context, &found, &command)?;
    let audit_entry = audit.entry(context, "order.refund", text::id(order.0));
    // The audit log belongs to another Raft group than the order. The entry is written first, so that no
    // refund starts without one.
    let was_paid =
        found.phase() == OrderPhase::Paid || matches!(command, Command::SettleRefunds { .. });
    if was_paid {
        context.add_audit_entry(audit_entry.clone()).await?;
    }
    let committed = context
        .backend
        .propose(order.home(), command, context.config.limits.deadline)
        .await?;
    let phase = match committed.outcome.map_err(rejections::problem)? {
        Receipt::Payment { phase } => phase,
        _ => OrderPhase::Refunding,
    };
    // The order was paid after it was read.
    if !was_paid && !matches!(found.phase(), OrderPhase::Refunding | OrderPhase::Refunded) {
        context.add_audit_entry(audit_entry).await?;
    }
    Ok(OrderStatusAnswer {
        status: status(phase).into(),
    })
}

/// Refuses a command before it gets an audit log entry.
fn check(context: &Context, found: &FoundOrder, command: &Command) -> Result<(), Problem> {
    let home = found.id().home();
    match command {
        Command::RefundTickets { tickets, .. } => {
            context.require_version(home, version::TICKETS_REFUNDED)?;
            // A refused request must not appear in the order's history.
            if let FoundOrder::Open(known) = found
                && tickets.iter().any(|id| known.place_of(*id).is_none())
                && known.phase() == OrderPhase::Paid
            {
                return Err(rejections::problem(ledger::Rejection::TicketUnknown));
            }
        }
        Command::SettleRefunds { .. } => {
            context.require_version(home, version::REFUNDS_PAUSE)?;
        }
        _ => {}
    }
    Ok(())
}

fn refund_command(request: RefundRequest, order: OrderId) -> Result<Command, Problem> {
    let ids = match (request.ticket_ids, request.paid_otherwise) {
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
