//! Current holders of an order's tickets, some of which the buyer may have transferred.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::identity::{Caller, Role};
use catalogue::EventRecord;
use ledger::orders::Order;
use ledger::seats::Ticket;
use ledger::{BuyerId, TicketId, Timestamp};

use super::find::{FoundOrder, find_with_event, is_customer, unknown as unknown_order};
use super::own_sale::may_hand_out;

/// The ticket at position `place` of an order, also if it is void; `None` until that seat is sold.
pub fn ticket_at(order: &Order, place: u8) -> Option<TicketId> {
    let (leg, at) = order.seat_at(place)?;
    order.leg_tickets(leg).get(usize::from(at)).copied()
}

/// Returns the current holder of a ticket and the revision of its ticket code. Both come from a single read, so that
/// the new code after a transfer is never shown to the previous holder.
///
/// # Errors
/// `NOT_READY` if the ticket results from a change of seats that the ticket's shard has not applied yet.
pub(crate) fn holder_and_revision(
    context: &Context,
    order: &Order,
    ticket: TicketId,
) -> Result<(BuyerId, u16), Problem> {
    let known = context.read(ticket.shard(), |ledger, _| {
        let tickets = ledger.tickets();
        Some((tickets.get(ticket)?.buyer, tickets.revision(ticket)))
    })?;
    let is_moved = |(leg, at)| !order.opened_places().contains(order.place(leg, at));
    match known {
        Some(known) => Ok(known),
        None if order.place_of(ticket).is_some_and(is_moved) => {
            Err(Problem::new(Code::NOT_READY, "a ticket is being moved").retry_after_s(1))
        }
        // The ticket was sold a moment ago, and has not reached this replica yet.
        None => Ok((order.buyer, 0)),
    }
}

/// The valid tickets of an order that `person` holds, according to the local replicas.
pub fn held_tickets(context: &Context, order: &Order, person: BuyerId) -> Result<Vec<TicketId>, Problem> {
    let mut held = Vec::new();
    for ticket in order.tickets() {
        if holder_and_revision(context, order, ticket)?.0 == person {
            held.push(ticket);
        }
    }
    Ok(held)
}

/// Finds an order whose tickets a member of the house may print or send.
pub async fn find_to_hand_out(
    context: &Context,
    id: &str,
    caller: &Caller,
) -> Result<(FoundOrder, Arc<EventRecord>), Problem> {
    let (found, record) = find_with_event(context, id).await?;
    if may_hand_out(context, caller, Task::Customers, &record, found.id()).await? {
        Ok((found, record))
    } else {
        Err(unknown_order())
    }
}

/// Finds an order from which the caller may get tickets: as its buyer, as the holder of a transferred ticket, or as
/// staff. Also returns the person whose tickets the caller gets: the caller, or for staff the order's buyer.
pub async fn find_with_tickets(
    context: &Context,
    id: &str,
    caller: &Caller,
) -> Result<(FoundOrder, Arc<EventRecord>, BuyerId), Problem> {
    if caller.role != Role::Buyer {
        let (found, record) = find_to_hand_out(context, id, caller).await?;
        let buyer = found.buyer();
        return Ok((found, record, buyer));
    }
    let (found, record) = find_with_event(context, id).await?;
    let person = caller.person;
    let is_own = match &found {
        // A buyer who is not the customer is refused even if they still hold a ticket, because callers give the buyer
        // the whole order.
        found if found.buyer() == person => is_customer(context, found, person)?,
        FoundOrder::Open(order) => !held_tickets(context, order, person)?.is_empty(),
        FoundOrder::Closed(_) => false,
    };
    if is_own {
        Ok((found, record, person))
    } else {
        Err(unknown_order())
    }
}

/// If another buyer is holding the seat of a ticket that is listed for resale, returns the time at which that hold
/// expires. `None` if no other buyer holds the seat, or if the ticket is for general admission.
pub fn reserved_until(context: &Context, ticket: &Ticket) -> Result<Option<Timestamp>, Problem> {
    let leg = context.read(ticket.id.shard(), |ledger, _| {
        ledger.seats().leg_of_seat(ticket.section, ticket.seat?)
    })?;
    let Some(order) = leg.map(|leg| leg.key.order).filter(|it| *it != ticket.order) else {
        return Ok(None);
    };
    context.read(order.home(), |ledger, _| Some(ledger.order(order)?.until))
}
