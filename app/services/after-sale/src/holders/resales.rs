//! Resale listings. A ticket stays valid until a buyer has paid for its seat; then the seller is refunded to the
//! original payment method.

use std::collections::BTreeSet;

use api_types::after_sale::{ResaleRequest, ResoldTickets};
use api_types::problem::{Code, Problem};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::text;
use ledger::command::Resale;
use ledger::seats::Ticket;
use ledger::{BuyerId, EventId, Money, Rejection, SectionKey, SectionNo, TicketId, Timestamp};
use sale::events::holder_rules::end_of_resale;
use sale::orders::conditions::Destination;
use sale::orders::held_tickets::reserved_until;
use sale::orders::holder_lock::locked;
use sale::orders::{companions, conditions};
use sale::outflows::{self, Cleared, Outflow};

use super::own_tickets;

/// Puts tickets on sale.
pub async fn create(context: &Context, caller: Caller, request: ResaleRequest) -> Result<(), Problem> {
    let buyer = caller.require_buyer()?;
    let event = own_tickets(context, &caller, &request.ticket_ids).await?[0].event();
    let change = Box::pin(list_tickets(context, caller, request));
    locked(context, &[(buyer, event)], change).await
}

async fn list_tickets(context: &Context, caller: Caller, request: ResaleRequest) -> Result<(), Problem> {
    let buyer = caller.require_buyer()?;
    let tickets = own_tickets(context, &caller, &request.ticket_ids).await?;
    let event = tickets[0].event();
    if tickets.iter().any(|ticket| ticket.event() != event) {
        return Err(Problem::field("ticket_ids", "tickets of one event"));
    }
    if tickets.iter().any(|ticket| ticket.is_used()) {
        return Err(Problem::new(Code::TICKET_USED, "a ticket was used").at("ticket_ids"));
    }
    let record = context.event(event)?;
    let rules = record.plan.rules.after_sale;
    let ended = || rejections::problem(Rejection::ReturnsEnded);
    let kept_share = rules.resale.ok_or_else(ended)?.kept_share;
    if context.accounts.lacks_provider(record.organizer) {
        let detail = "resale tickets are paid online, and the shop has no payment provider";
        return Err(Problem::new(Code::RETURNS_ENDED, detail));
    }
    let mut areas = tickets.iter().filter_map(|it| record.plan.area(it.section_no()));
    if areas.any(|it| !it.allows_resale()) {
        let detail = "this ticket cannot be resold. Return this ticket instead";
        return Err(Problem::new(Code::RETURNS_ENDED, detail).at("ticket_ids"));
    }
    let refunds = tickets.iter().map(|ticket| ticket.resale_refund());
    let refund: Money = refunds.flatten().map(Money).sum();
    // Those that are for sale already have no such amount, and a repeated request may have put them there.
    let is_new = tickets.iter().any(|ticket| !ticket.is_on_sale());
    if is_new && refund != Money(request.refund.amount) {
        let price = refund;
        return Err(rejections::problem(Rejection::PriceChanged { price }));
    }
    let ids: Vec<TicketId> = tickets.iter().map(|ticket| ticket.id()).collect();
    let orders = BTreeSet::from_iter(tickets.iter().map(|ticket| ticket.order()));
    for &order in &orders {
        companions::check_leaving(context, &record, order, &ids)?;
    }
    conditions::check_handover(context, &record, buyer, &ids, Destination::Resale).await?;
    let until = end_of_resale(&record.details, context.backend.now());
    let (resale, mut listings) = (Resale { until, kept_share }, Vec::new());
    for order in orders {
        let new = tickets.iter().filter(|it| it.order() == order && !it.is_on_sale());
        let new = Vec::from_iter(new.map(|it| it.id()));
        listings.extend(outflows::check_listings(context, order, &new, buyer, resale).await?);
    }
    let mut on_sale = Vec::new();
    for (ticket, cleared) in listings {
        if let Err(problem) = commit(context, ticket, cleared).await {
            // All of them, or none.
            for ticket in on_sale {
                resell(context, ticket, buyer, None).await?;
            }
            return Err(problem);
        }
        on_sale.push(ticket);
    }
    Ok(())
}

/// Takes tickets off the sale.
pub async fn withdraw(context: &Context, caller: Caller, request: ResoldTickets) -> Result<(), Problem> {
    let buyer = caller.require_buyer()?;
    let tickets = own_tickets(context, &caller, &request.ticket_ids).await?;
    let ids: Vec<TicketId> = tickets.iter().map(|ticket| ticket.id()).collect();
    for shard in ids.iter().map(|id| id.shard()).collect::<BTreeSet<_>>() {
        context.backend.catch_up(shard, context.config.limits.deadline).await?;
        if let Some(ticket) = context.read(shard, |ledger, _| ledger.first_being_bought(&ids))? {
            return Err(being_bought(context, &ticket)?);
        }
    }
    for id in ids {
        resell(context, id, buyer, None).await?;
    }
    Ok(())
}

/// Gives the tickets that are for sale the end that follows from the event's present times. A repeated call continues
/// an interrupted one.
pub async fn reschedule_resales(context: &Context, event: EventId) -> Result<(), Problem> {
    let record = context.event(event)?;
    let rules = record.plan.rules.after_sale;
    if record.details.starts_at.is_none() {
        return Ok(());
    }
    let until = end_of_resale(&record.details, context.backend.now());
    let until = match rules.ends_at {
        Timestamp(0) => until,
        ends_at => until.min(ends_at),
    };
    let mut listed: Vec<Ticket> = Vec::new();
    for (section, plan) in (0..).map(SectionNo).zip(&record.plan.sections) {
        let key = SectionKey { event, section };
        context.read(plan.shard, |ledger, _| {
            listed.extend(ledger.seats().tickets_on_sale(key))
        })?;
    }
    for ticket in listed {
        let own = context.read(ticket.id.shard(), |ledger, _| ledger.tickets().ownership(ticket.id))?;
        let Some(known) = own.resale.filter(|known| known.until != until) else {
            continue;
        };
        // A listing under earlier terms cannot be extended.
        let has_terms = (rules.resale).is_some_and(|terms| terms.kept_share == known.kept_share);
        if !has_terms && known.until < until {
            continue;
        }
        let resale = Some(Resale { until, ..known });
        match resell(context, ticket.id, ticket.buyer, resale).await {
            Err(problem) if problem.code().status.is_client_error() => {
                let why = problem.code();
                tracing::debug!(?why, "a ticket cannot be listed until the new end");
            }
            result => result?,
        }
    }
    Ok(())
}

/// Takes a ticket off sale. The caller has authorized the request.
pub async fn unlist(context: &Context, ticket: TicketId, holder: BuyerId) -> Result<(), Problem> {
    resell(context, ticket, holder, None).await
}

/// Changes the end of a listing, or removes the listing.
pub(super) async fn resell(
    context: &Context,
    ticket: TicketId,
    holder: BuyerId,
    resale: Option<Resale>,
) -> Result<(), Problem> {
    let change = Outflow::Listing { ticket, holder, resale };
    commit(context, ticket, outflows::exempt(change)).await
}

async fn commit(context: &Context, ticket: TicketId, cleared: Cleared) -> Result<(), Problem> {
    let (shard, command) = (ticket.shard(), cleared.into_command());
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(shard, command, deadline).await?;
    context.backend.catch_up(shard, deadline).await?;
    let Err(why) = committed.outcome else {
        return Ok(());
    };
    let ticket = context.read(shard, |ledger, _| ledger.tickets().get(ticket))?;
    match ticket.filter(|_| why == Rejection::TicketBeingBought) {
        Some(ticket) => Err(being_bought(context, &ticket)?),
        None => Err(rejections::problem(why)),
    }
}

/// The refusal to take a ticket off sale, with the end of the other order's hold.
fn being_bought(context: &Context, ticket: &Ticket) -> Result<Problem, Problem> {
    let problem = rejections::problem(Rejection::TicketBeingBought);
    Ok(match reserved_until(context, ticket)? {
        Some(until) => problem.with("until", text::time(until)),
        None => problem,
    })
}
