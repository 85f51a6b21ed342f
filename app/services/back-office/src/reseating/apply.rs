//! Execution of a reseating: blocks the seats, then moves each order on its own (ADR 0060).
//!
//! The ledger recognizes a repeated move, so the request needs no idempotency key.

use std::collections::BTreeSet;

use after_sale::holders::check_count;
use api_types::after_sale::{MoveQuery, MoveRequest, MovedTicket};
use api_types::batches::{
    MOVED_ORDERS_MAX, OrderMove, OrderMoveResult, ReseatingApplyAnswer, ReseatingApplyRequest, TicketMove,
};
use api_types::office::BlockingRequest;
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use base::input::at_most;
use catalogue::{EventRecord, text};
use futures::StreamExt;
use ledger::EventId;
use ledger::limits::SEATS_PER_LEG_MAX;
use sale::orders::{FoundOrder, find_visible, unknown_order};
use sale::reserve::named_seat;

use super::sitting::Seat;
use super::{moves, unused_seats};
use crate::batch::TimeBudget;
use crate::events::blocking;

/// 5,000 seats, and a move for each.
pub const REQUEST_BYTES_MAX: usize = 2 << 20;

/// Orders that are moved concurrently.
const MOVES_AT_ONCE: usize = 8;

/// An order whose move is refused keeps its seats, and does not stop the others.
pub async fn apply(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    request: ReseatingApplyRequest,
) -> Result<ReseatingApplyAnswer, Problem> {
    let event = parse_event_id(event_id)?;
    let record = context.event_to_change(event).await?;
    context.require(&caller, Task::Orders, &record)?;
    validate_moves(&record, &unused_seats(&record, &request.seats)?, &request.orders)?;
    // First, so that a seat is not for sale when its ticket leaves it.
    let block = BlockingRequest {
        block: request.seats,
        ..BlockingRequest::default()
    };
    blocking::change(context, caller, audit.clone(), event_id, block).await?;
    let budget = TimeBudget::start();
    let attempts: Vec<_> = request
        .orders
        .iter()
        .map(|order| budget.attempt(move_order(context, caller, &audit, event, order)))
        .collect();
    let results: Vec<_> = futures::stream::iter(attempts).buffered(MOVES_AT_ONCE).collect().await;
    let results = request.orders.iter().zip(results);
    let orders = results.map(|(order, result)| OrderMoveResult {
        order_id: order.order_id.clone(),
        status: result.status,
        refusal: result.refusal,
    });
    Ok(ReseatingApplyAnswer {
        orders: orders.collect(),
    })
}

fn validate_moves(record: &EventRecord, unused: &BTreeSet<Seat>, orders: &[OrderMove]) -> Result<(), Problem> {
    at_most("orders", orders.len(), MOVED_ORDERS_MAX)?;
    let mut listed = BTreeSet::new();
    for (number, order) in orders.iter().enumerate() {
        let field = |name: &str| format!("orders[{number}].{name}");
        let id = text::parse_order(&order.order_id);
        let id = id.ok_or_else(|| Problem::field(field("order_id"), "not the id of an order"))?;
        if !listed.insert(id) {
            return Err(Problem::field(field("order_id"), "this order is listed twice"));
        }
        check_count(&field("tickets"), order.tickets.len())?;
        for (number, ticket) in order.tickets.iter().enumerate() {
            let field = |name: &str| field(&format!("tickets[{number}].{name}"));
            if text::parse_ticket(&ticket.ticket_id).is_none() {
                return Err(Problem::field(field("ticket_id"), "not the id of a ticket"));
            }
            let unknown = || Problem::new(Code::SEAT_UNKNOWN, "no such seat").at(field("seat_id"));
            if unused.contains(&named_seat(record, &ticket.seat_id).ok_or_else(unknown)?) {
                return Err(Problem::field(field("seat_id"), "this seat is one of `seats`"));
            }
        }
    }
    Ok(())
}

/// Moves a large order in several steps. Every ticket has a seat in between.
async fn move_order(
    context: &Context,
    caller: Caller,
    audit: &AuditContext,
    event: EventId,
    order: &OrderMove,
) -> Result<(), Problem> {
    let id = &order.order_id;
    let (found, _) = find_visible(context, id, &caller, Task::Orders, true).await?;
    if found.event() != event {
        return Err(unknown_order());
    }
    if let FoundOrder::Open(known) = &found {
        // A group that lacks places for a later step must not be moved in part.
        let ids = order.tickets.iter().map(|it| &*it.ticket_id);
        let ids: Vec<_> = ids.filter_map(text::parse_ticket).collect();
        moves::check_places(known, &ids)?;
    }
    for step in order.tickets.chunks(SEATS_PER_LEG_MAX) {
        let request = MoveRequest {
            tickets: step.iter().map(moved_ticket).collect(),
            price: None,
            method: None,
            pay_out: None,
            event_id: None,
        };
        moves::create(context, caller, audit.clone(), id, MoveQuery { check: false }, request).await?;
    }
    Ok(())
}

fn moved_ticket(ticket: &TicketMove) -> MovedTicket {
    MovedTicket {
        ticket_id: ticket.ticket_id.clone(),
        seat_id: Some(ticket.seat_id.clone()),
        section: None,
        ticket_type: None,
    }
}
