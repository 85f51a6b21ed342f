//! Tickets that a correction of their order's email address has yet to take away from a wrong address.
//!
//! A correction records the first valid revision of each ticket in the people's store. The comparison with the shards
//! shows what a rollback has lost, and what a request has left undone. All functions read the local replicas.

use std::collections::BTreeMap;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::backend::read_people;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::scan::Movement;
use ledger::{BuyerId, TicketId};
use people::address::Address;

use super::held_tickets::{holder_and_revision, ticket_at};
use super::recipient::{FirstValid, sealed_mail_to, stored_mail_to};
use super::reservation::is_by_clerk;

pub type TicketsByHolder = BTreeMap<BuyerId, Vec<TicketId>>;

/// The person to whom an order's tickets belong if its emails go to `address`, or with `None` to the buyer's own.
pub fn rightful_holder(context: &Context, order: &Order, address: Option<&Address>) -> BuyerId {
    let is_entered = read_people(&*context.backend, |people, _| {
        people.customer(order.buyer, order.id).is_some() || people.person(order.buyer).is_some()
    });
    let address = address.filter(|_| is_entered && is_by_clerk(context, order));
    address.map_or(order.buyer, |address| context.config.people.person_id(address))
}

/// Whether an order is paid, and its event is not over.
pub fn has_usable_tickets(context: &Context, order: &Order) -> bool {
    let now = context.backend.now();
    let record = context.backend.event(order.event);
    order.phase() == OrderPhase::Paid && record.is_some_and(|it| it.details.over_at().is_none_or(|end| now < end))
}

/// The next value of `MailTo::first_valid`, after a correction has moved the tickets to `address`.
pub fn first_valid_revisions(
    context: &Context,
    order: &Order,
    address: Option<&Address>,
    earlier: &FirstValid,
) -> Result<FirstValid, Problem> {
    let (to, mut all) = (rightful_holder(context, order, address), FirstValid::new());
    for ticket in order.tickets().filter(|_| order.phase() == OrderPhase::Paid) {
        let (holder, revision) = holder_and_revision(context, order, ticket)?;
        // Of a transferred ticket, only the first code is known to have been the buyer's.
        let first = if holder == to { revision } else { revision.min(1) };
        all.insert(key(ticket), first.max(earlier.get(&key(ticket)).copied().unwrap_or(0)));
    }
    Ok(all)
}

fn key(ticket: TicketId) -> u32 {
    ticket.0 as u32
}

/// The tickets that have to go to the [`rightful_holder`] with new codes.
pub fn misdirected_tickets(context: &Context, order: &Order) -> Result<TicketsByHolder, Problem> {
    let entered = stored_mail_to(context, &sealed_mail_to(context, order.buyer, order.id))?;
    let mut misdirected = TicketsByHolder::new();
    let Some(first_valid) = entered.first_valid.filter(|_| has_usable_tickets(context, order)) else {
        return Ok(misdirected);
    };
    let to = rightful_holder(context, order, Address::parse(&entered.email).as_ref());
    for (holder, tickets) in unused_by_holder(context, order)? {
        for ticket in tickets {
            // A ticket from after the correction is issued to the buyer.
            let is_suspect = first_valid.contains_key(&key(ticket)) || holder == order.buyer && holder != to;
            if is_suspect && lacks_valid_code(context, order, &first_valid, ticket)? {
                misdirected.entry(holder).or_default().push(ticket);
            }
        }
    }
    Ok(misdirected)
}

/// Whether a ticket's code is older than its first valid one. After a change of seats, a ticket starts with revision 0
/// again, so the tickets that it replaces show whether it has come back to the buyer by a transfer.
fn lacks_valid_code(
    context: &Context,
    order: &Order,
    first_valid: &FirstValid,
    mut ticket: TicketId,
) -> Result<bool, Problem> {
    loop {
        let revision = context.read(ticket.shard(), |ledger, _| ledger.tickets().revision(ticket))?;
        if let Some(first) = first_valid.get(&key(ticket)) {
            return Ok(revision < *first);
        }
        let place = order.place_of(ticket).map(|(leg, at)| order.place(leg, at));
        let mut pairs = order.moves().iter().flat_map(|moved| moved.pairs());
        let replaced = pairs.find(|(_, to)| Some(*to) == place);
        match replaced.and_then(|(from, _)| ticket_at(order, from)) {
            Some(earlier) if revision == 0 => ticket = earlier,
            _ => return Ok(revision == 0),
        }
    }
}

/// The tickets of a paid order that have admitted no visitor.
pub fn unused_by_holder(context: &Context, order: &Order) -> Result<TicketsByHolder, Problem> {
    let mut unused = TicketsByHolder::new();
    for id in order.tickets() {
        let holder = context.read(id.shard(), |ledger, _| {
            let Some(ticket) = ledger.tickets().get(id) else {
                return Err(Problem::new(Code::NOT_READY, "the tickets are being issued").retry_after_s(1));
            };
            let scans = ledger.tickets().scans(&ticket);
            let is_used = scans
                .iter()
                .any(|scan| scan.movement == Movement::Entry && !scan.is_undone);
            Ok((!is_used).then_some(ticket.buyer))
        })??;
        if let Some(holder) = holder {
            unused.entry(holder).or_default().push(id);
        }
    }
    Ok(unused)
}
