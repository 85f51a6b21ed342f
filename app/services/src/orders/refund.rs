//! `POST /api/v1/orders/{id}/refund`: the organizer refunds a paid order or single tickets of it. The log entry that
//! starts the refund also releases the seats. If a refund has failed, the same request tries it again at once.

use api_types::orders::RefundRequest;
use api_types::problem::{Code, Problem};
use catalogue::text;
use ledger::OrderId;
use ledger::command::Command;
use ledger::limits::SEATS_PER_ORDER_MAX;

pub fn refund_request_command(request: RefundRequest, order: OrderId) -> Result<Command, Problem> {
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
