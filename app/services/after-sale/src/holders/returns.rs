//! Self-service returns under the event's rules, refunded to the original payment method or as store credit.

use api_types::after_sale::ReturnRequest;
use api_types::orders::OrderStatusAnswer;
use api_types::problem::{Code, Problem};
use base::identity::Caller;
use base::{Context, rejections};
use ledger::after_sale::Returned;
use ledger::command::Command;
use ledger::credit::Credit;
use ledger::{BuyerId, IssuerId, Money, OrderId, Rejection, TicketId};
use sale::events::holder_rules::{have_returns_ended, stated_refund};
use sale::orders::holder_lock::locked;
use sale::orders::{companions, conditions, status};
use sale::outflows::{self, Outflow};

use super::offers::{announce_end, known_ticket};
use super::own_tickets;
use super::resales::resell;

/// Returns tickets, and begins the refund to the payment of their order.
pub async fn create(context: &Context, caller: Caller, request: ReturnRequest) -> Result<OrderStatusAnswer, Problem> {
    let buyer = caller.require_buyer()?;
    let event = own_tickets(context, &caller, &request.ticket_ids).await?[0].event();
    let change = Box::pin(return_tickets(context, caller, request));
    locked(context, &[(buyer, event)], change).await
}

async fn return_tickets(
    context: &Context,
    caller: Caller,
    request: ReturnRequest,
) -> Result<OrderStatusAnswer, Problem> {
    let buyer = caller.require_buyer()?;
    let tickets = own_tickets(context, &caller, &request.ticket_ids).await?;
    let order = tickets[0].order();
    if tickets.iter().any(|ticket| ticket.order() != order) {
        return Err(Problem::field("ticket_ids", "tickets of one order"));
    }
    if tickets.iter().any(|ticket| ticket.is_used()) {
        return Err(Problem::new(Code::TICKET_USED, "a ticket was used").at("ticket_ids"));
    }
    let record = context.event(tickets[0].event())?;
    let is_repeated = tickets.iter().all(|ticket| ticket.is_void());
    if !is_repeated && have_returns_ended(context, &record, order)? {
        return Err(rejections::problem(Rejection::ReturnsEnded));
    }
    let deadline = context.config.limits.deadline;
    let ids: Vec<TicketId> = tickets.iter().map(|ticket| ticket.id()).collect();
    if !is_repeated {
        // Before listings and offers are withdrawn, so that a refused request changes nothing.
        context.backend.catch_up(order.home(), deadline).await?;
        check_refund(context, order, &ids, buyer, &request)?;
        companions::check_leaving(context, &record, order, &ids)?;
        conditions::check_change(context, &record, buyer, None, &ids, &[]).await?;
    }
    let outflow = Outflow::Return {
        order,
        tickets: ids,
        refund: Money(request.refund.amount),
        credit: request.refund_credit.map(|seen| Credit {
            issuer: IssuerId(record.organizer),
            amount: Money(seen.amount),
        }),
        holder: buyer,
    };
    let cleared = outflows::check(context, order, outflow).await?;
    let mut offered = Vec::new();
    for ticket in &tickets {
        if ticket.offer.is_some() {
            offered.extend(known_ticket(context, ticket.id()).await?);
        }
        if ticket.is_on_sale() {
            match resell(context, ticket.id(), buyer, None).await {
                // The resale buyer's checkout continues, and the seat becomes available if they do not pay.
                Err(problem) if problem.code() == Code::TICKET_BEING_BOUGHT => {}
                withdrawn => withdrawn?,
            }
        }
        let ticket = ticket.id();
        // Cancels a pending transfer of the ticket. The shard of its seat checks the holder.
        let command = Command::OfferTicket {
            ticket,
            holder: buyer,
            offer: None,
        };
        let withdrawn = context.backend.propose(ticket.shard(), command, deadline);
        match withdrawn.await?.outcome {
            // The tickets were returned before.
            Ok(_) | Err(Rejection::TicketUnknown) => {}
            Err(why) => return Err(rejections::problem(why)),
        }
    }
    announce_end(context, buyer, &offered).await;
    let command = cleared.into_command();
    let returned = context.backend.propose(order.home(), command, deadline);
    let returned = returned.await?;
    // The lists that people look at next are read from this node.
    context.backend.catch_up(order.home(), deadline).await?;
    let phase = match returned.outcome.map_err(rejections::problem)? {
        ledger::Acceptance::Payment { phase } => phase,
        _ => return Err(rejections::unexpected_acceptance()),
    };
    let answer = OrderStatusAnswer {
        status: status(phase).into(),
    };
    Ok(answer)
}

/// Checks that the return brings the refund that the holder has seen. The ledger decides again.
fn check_refund(
    context: &Context,
    id: OrderId,
    tickets: &[TicketId],
    holder: BuyerId,
    request: &ReturnRequest,
) -> Result<(), Problem> {
    let has_valid = context.read(id.home(), |ledger, _| {
        let order = ledger.order(id).filter(|order| order.is_paid());
        order.is_some_and(|order| order.tickets().any(|ticket| tickets.contains(&ticket)))
    })?;
    // An order that is not paid, and tickets that are returned already, get their answer from the ledger.
    if !has_valid {
        return Ok(());
    }
    let seen = Returned {
        money: Money(request.refund.amount),
        credit: request
            .refund_credit
            .as_ref()
            .map_or(Money::ZERO, |seen| Money(seen.amount)),
    };
    if stated_refund(context, id, tickets, holder)?.is_none() {
        return Err(rejections::problem(Rejection::ReturnsEnded));
    }
    let refusal = context.read(id.home(), |ledger, _| {
        let checked = ledger.check_return(ledger.order(id)?, tickets, seen, None, ledger.now());
        checked.err()
    })?;
    refusal.map_or(Ok(()), |why| Err(rejections::problem(why)))
}
