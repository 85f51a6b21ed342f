//! The caller's orders and tickets, from the read model.

use std::collections::BTreeSet;

use api_types::history::{ListQuery, OrderList, OrderSummary, TicketList, TicketSummary};
use api_types::problem::{Code, Problem};
use catalogue::text;
use cluster::route::Router;
use ledger::outcome::OrderPhase;
use ledger::seats::TicketState;
use ledger::{OrderId, TicketId};

use super::query::query;
use super::{OrderLine, PageRequest, parse_limit};
use crate::Context;
use crate::auth::Caller;
use crate::halls::Places;
use crate::orders::{seat_id, status};
use crate::tickets::{PASSED_ON, ticket_status};

fn page_request<Id>(
    query: &ListQuery,
    parse: fn(&str) -> Option<Id>,
) -> Result<PageRequest<Id>, Problem> {
    let after = query.after.as_deref().map(|after| {
        let invalid = || Problem::new(Code::QUERY_INVALID, "an id from this list").at("after");
        parse(after).ok_or_else(invalid)
    });
    Ok(PageRequest {
        after: after.transpose()?,
        // One line more than the page has shows whether another page follows.
        limit: parse_limit(query.limit)? + 1,
    })
}

/// Shortens the answer to a request for one line more than the page has. Returns the cursor of the next page.
fn end_page<T>(lines: &mut Vec<T>, limit: usize, id: impl Fn(&T) -> u128) -> Option<String> {
    let more = lines.len() == limit;
    lines.truncate(limit - 1);
    lines.last().filter(|_| more).map(|last| text::id(id(last)))
}

/// The caller's orders.
pub async fn orders(
    context: &Context,
    caller: Caller,
    params: ListQuery,
) -> Result<OrderList, Problem> {
    let buyer = caller.require_buyer()?;
    let page = page_request(&params, text::parse_order)?;
    let mut listing = query(context, move |history| history.orders_of(buyer, page)).await?;
    let next = end_page(&mut listing.lines, page.limit, |line| line.order.0);
    let summary = |line: &OrderLine| {
        let phase = match line.closed {
            Some(why) => OrderPhase::Closed(why),
            None => current_phase(context, line.order)?,
        };
        Some(OrderSummary {
            order_id: text::id(line.order.0),
            event_id: text::id(line.event.0),
            status: status(phase).into(),
            at: text::time(line.at),
        })
    };
    let orders = listing.lines.iter().filter_map(summary).collect();
    Ok(OrderList {
        orders,
        next,
        complete: listing.complete && is_current(context),
    })
}

/// The caller's tickets, also those that others have passed on to them.
pub async fn tickets(
    context: &Context,
    caller: Caller,
    params: ListQuery,
) -> Result<TicketList, Problem> {
    let buyer = caller.require_buyer()?;
    let page = page_request(&params, text::parse_ticket)?;
    let mut listing = query(context, move |history| history.tickets_of(buyer, page)).await?;
    let received = context.handed_to(buyer)?.into_iter();
    let received = received
        .map(|(ticket, _)| ticket)
        .filter(|ticket| ticket.buyer == buyer && page.after.is_none_or(|after| ticket.id > after));
    let own = listing.lines.iter().map(|ticket| ticket.id);
    let own: BTreeSet<TicketId> = own.collect();
    listing
        .lines
        .extend(received.filter(|ticket| !own.contains(&ticket.id)));
    listing.lines.sort_unstable_by_key(|ticket| ticket.id);
    listing.lines.truncate(page.limit);
    let next = end_page(&mut listing.lines, page.limit, |ticket| ticket.id.0);
    let tickets = listing.lines.iter().filter_map(|ticket| {
        let record = context.event(ticket.section.event).ok()?;
        let section = ticket.section.section;
        let known = context.read(ticket.id.shard(), |ledger, _| {
            let tickets = ledger.tickets();
            (tickets.revision(ticket.id), tickets.get(ticket.id))
        });
        let (revision, known) = known.unwrap_or_default();
        let is_own = known.is_none_or(|known| known.buyer == buyer);
        // The read model follows a moment after a return.
        let state_now = known.map_or(ticket.state, |known| known.state);
        let later = context.delivered_later(ticket.order, &record);
        Some(TicketSummary {
            ticket_id: text::id(ticket.id.0),
            order_id: text::id(ticket.order.0),
            event_id: text::id(ticket.section.event.0),
            section: record.section_name(section).to_owned(),
            seat_id: ticket.seat.and_then(|seat| seat_id(&record, section, seat)),
            place: ticket
                .seat
                .map(|seat| Places::of(context, &record).seat(section, seat)),
            status: match is_own || state_now == TicketState::Void {
                true => ticket_status(state_now).into(),
                false => PASSED_ON.into(),
            },
            delivered_at: later.filter(|_| is_own).map(text::time),
            short_code: match is_own && later.is_none() {
                true => context
                    .code_forms(&record, ticket.id)
                    .short(revision)
                    .text(),
                false => String::new(),
            },
        })
    });
    Ok(TicketList {
        tickets: tickets.collect(),
        next,
        complete: listing.complete && is_current(context),
    })
}

/// Whether all local replicas can be shown to buyers as the current state.
fn is_current(context: &Context) -> bool {
    let mut shards = context.router().into_iter().flat_map(Router::shards);
    shards.all(|shard| context.is_current(shard).unwrap_or(false))
}

/// The phase of an order in its home shard; `None` when the ledger has removed it.
fn current_phase(context: &Context, order: OrderId) -> Option<OrderPhase> {
    let phase = context.read(order.home(), |ledger, _| {
        let open = ledger.order(order).map(|order| order.phase());
        let closed = || ledger.closed_order(order);
        open.or_else(|| closed().map(|order| OrderPhase::Closed(order.why)))
    });
    phase.ok().flatten()
}
