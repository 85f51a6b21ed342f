//! Paper tickets from the box office for events with rotating codes.
//!
//! They get a new code, so that phones have none any more. The paper has digits that never change.

use api_types::problem::{Code, Problem};
use api_types::tickets::PrintRequest;
use base::auth::AuditContext;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use ledger::limits::SEATS_PER_ORDER_MAX;
use ledger::outcome::OrderPhase;
use ledger::{Acceptance, Command, TicketId};
use people::{PeopleCommand, PrintedTicket};
use sale::orders::held_tickets::find_to_hand_out;
use sale::orders::{FoundOrder, answers_kept_until};

/// Prepares tickets with codes that change for people without a phone: from now on `tickets.pdf` has codes for them
/// that stay as they are, and nothing else admits.
pub async fn create(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: PrintRequest,
) -> Result<(), Problem> {
    let (found, record) = find_to_hand_out(context, id, &caller).await?;
    let order = match found {
        FoundOrder::Open(order) if order.phase() == OrderPhase::Paid => order,
        _ => {
            let detail = "the order has no valid tickets";
            return Err(Problem::new(Code::NOT_PAID, detail));
        }
    };
    if !record.details.changing_codes {
        let detail = "the codes of this event stay as they are: print tickets.pdf";
        return Err(Problem::new(Code::TRANSITION_ILLEGAL, detail));
    }
    let count = request.ticket_ids.len();
    if !(1..=usize::from(SEATS_PER_ORDER_MAX)).contains(&count) {
        let detail = format!("1 to {SEATS_PER_ORDER_MAX} tickets");
        return Err(Problem::field("ticket_ids", detail));
    }
    let mut tickets = Vec::with_capacity(count);
    for (number, id) in request.ticket_ids.iter().enumerate() {
        let ticket = text::parse_ticket(id).filter(|id| order.tickets().any(|known| known == *id));
        let unknown = || {
            let field = format!("ticket_ids[{number}]");
            Problem::new(Code::TICKET_UNKNOWN, "the order has no such ticket").at(field)
        };
        tickets.push(ticket.ok_or_else(unknown)?);
    }
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let known = read_people(&*context.backend, |people, _| {
        let file = people.order_file(order.buyer, order.id);
        file.map_or(Vec::new(), |file| file.printed.clone())
    });
    let entry = audit.entry(context, "order.print", text::id(order.id.0));
    context.add_audit_entry(entry).await?;
    let mut printed = Vec::new();
    for ticket in tickets {
        printed.extend(renew(context, ticket, &known).await?);
    }
    if !printed.is_empty() {
        let command = PeopleCommand::PrintTickets {
            person: order.buyer,
            order: order.id,
            tickets: printed,
            until: answers_kept_until(&record, context.backend.now()),
        };
        context.store_for(order.event, None, command).await?;
        context.backend.catch_up(SYSTEM, deadline).await?;
    }
    Ok(())
}

/// Gives a ticket a new code. `None` if it is on paper already: a repeated request must not make that worthless.
async fn renew(context: &Context, ticket: TicketId, known: &[PrintedTicket]) -> Result<Option<PrintedTicket>, Problem> {
    let (shard, deadline) = (ticket.shard(), context.config.limits.deadline);
    context.backend.catch_up(shard, deadline).await?;
    let from = context.read(shard, |ledger, _| ledger.tickets().revision(ticket))?;
    let present = PrintedTicket { ticket, revision: from };
    if known.contains(&present) {
        return Ok(None);
    }
    let command = Command::RenewTicket { ticket, from };
    let committed = context.backend.propose(shard, command, deadline).await?;
    match committed.outcome.map_err(rejections::problem)? {
        Acceptance::TicketRenewed { revision, .. } => {
            context.backend.catch_up(shard, deadline).await?;
            Ok(Some(PrintedTicket { ticket, revision }))
        }
        _ => Err(rejections::unexpected_acceptance()),
    }
}
