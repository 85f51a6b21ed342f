//! The buyers' lists of orders and tickets, and their queries.
//!
//! A line holds the whole state of its order or ticket, so facts that are applied again, in order, lead to the same
//! lists.

use std::collections::BTreeMap;
use std::ops::Bound::{Excluded, Included};

use base::read_model::{OrderLine, PageRequest};
use catalogue::feed::FeedLine;
use ledger::change::{Change, OrderRef, SeatChange};
use ledger::outcome::LegSeats;
use ledger::seats::{Ticket, TicketState, ticket_id};
use ledger::{BuyerId, OrderId, ShardId, TicketId, Timestamp};

use super::batch::{Batch, Lines};
use super::holds::{Changes, Holds};
use super::store::{Store, StoreError};
use super::{codec, keys};

/// An order that ends unpaid within this time leaves its buyer's list, unless it is a reservation that can be renewed.
/// The links in earlier emails find that through the list (ADR 0113).
const SHORT_HOLD_MS_MAX: u64 = 3_600_000;

/// Adds a fact of a group, if it changes a list. Facts do not say which ended orders are renewable reservations.
pub fn put(batch: &mut Batch, holds: &Holds, shard: ShardId, line: &FeedLine, is_renewable: impl Fn(OrderId) -> bool) {
    let Some(change) = line.change() else {
        return;
    };
    let lines = &mut batch.lines;
    let (order, at, closed) = match change {
        Change::OrderOpened { order } => {
            let opened = OrderLine {
                order: order.order,
                event: order.event,
                at: line.at,
                closed: None,
            };
            batch.holds.insert((order.buyer, order.order), Some(opened));
            if !batch.stores_holds {
                return;
            }
            (order, line.at, None)
        }
        Change::OrderCommitted { order } => {
            let opened_at = end_hold(&mut batch.holds, holds, order);
            (order, opened_at.unwrap_or(line.at), None)
        }
        Change::OrderClosed { order, why } => {
            let opened_at = end_hold(&mut batch.holds, holds, order);
            let was_short = opened_at.is_some_and(|at| line.at.since_ms(at) <= SHORT_HOLD_MS_MAX);
            if was_short && !batch.stores_holds && !is_renewable(order.order) {
                return;
            }
            (order, line.at, Some(*why))
        }
        Change::SeatsSold(moved) => return add_tickets(lines, shard, moved, TicketState::Valid),
        Change::SaleRevoked(moved) => return add_tickets(lines, shard, moved, TicketState::Void),
        Change::SeatReturned { seat, ordinal } | Change::TicketResold { seat, ordinal } => {
            return add_ticket(lines, shard, seat, *ordinal, 0, TicketState::Void);
        }
        _ => return,
    };
    let key = keys::order_of(order.buyer, order.order);
    lines.insert(key, codec::order_line(order.event, at, closed));
}

/// Removes an unpaid order, and returns when it was opened. `None` if it was sold before, or if the holds were refilled
/// from a ledger that includes this fact.
fn end_hold(changes: &mut Changes, holds: &Holds, order: &OrderRef) -> Option<Timestamp> {
    let key = (order.buyer, order.order);
    let line = changes.insert(key, None).unwrap_or_else(|| holds.get(key));
    line.map(|line| line.at)
}

fn add_tickets(lines: &mut Lines, shard: ShardId, moved: &SeatChange, state: TicketState) {
    for ordinal in 0..moved.seats.count() as u8 {
        add_ticket(lines, shard, moved, ordinal, ordinal, state);
    }
}

/// Adds the ticket for seat `ordinal` of a leg, which is seat `at` of the change.
fn add_ticket(lines: &mut Lines, shard: ShardId, moved: &SeatChange, ordinal: u8, at: u8, state: TicketState) {
    let ticket = Ticket {
        id: ticket_id(shard, moved.leg, ordinal),
        order: moved.leg.order,
        leg: moved.leg.leg,
        ordinal,
        buyer: moved.buyer,
        section: moved.section,
        seat: match &moved.seats {
            LegSeats::Numbered(seats) => seats.as_slice().get(usize::from(at)).copied(),
            LegSeats::Standing(_) => None,
        },
        state,
    };
    lines.insert(keys::ticket_of(ticket.buyer, ticket.id), codec::ticket(&ticket));
}

pub fn orders_of(store: &Store, buyer: BuyerId, page: PageRequest<OrderId>) -> Result<Vec<OrderLine>, StoreError> {
    let read = |key: &[u8], bytes: &[u8]| codec::read_order_line(OrderId(keys::last_u128(key)?), bytes);
    let after = page.after.map(|order| order.0);
    // Read first, because an order that is sold meanwhile moves from memory to the database.
    let unpaid = store.holds.of_buyer(buyer, page);
    let stored = list(store, &keys::orders_of(buyer), after, page.limit, read)?;
    let lines = stored.into_iter().chain(unpaid);
    let lines: BTreeMap<_, _> = lines.map(|line| (line.order, line)).collect();
    Ok(lines.into_values().take(page.limit).collect())
}

pub fn tickets_of(store: &Store, buyer: BuyerId, page: PageRequest<TicketId>) -> Result<Vec<Ticket>, StoreError> {
    let read = |key: &[u8], bytes: &[u8]| codec::read_ticket(TicketId(keys::last_u128(key)?), buyer, bytes);
    let after = page.after.map(|ticket| ticket.0);
    list(store, &keys::tickets_of(buyer), after, page.limit, read)
}

/// At most `limit` values whose keys consist of the prefix and an id, from the id after `after` on.
fn list<T>(
    store: &Store,
    prefix: &[u8],
    after: Option<u128>,
    limit: usize,
    read: impl Fn(&[u8], &[u8]) -> Option<T>,
) -> Result<Vec<T>, StoreError> {
    let key_of = |id: u128| [prefix, &id.to_be_bytes()].concat();
    let first = after.map_or(Included(prefix.to_vec()), |id| Excluded(key_of(id)));
    let mut lines = Vec::new();
    for pair in store.db.range((first, Included(key_of(u128::MAX)))).take(limit) {
        let (key, bytes) = pair?;
        lines.push(read(&key, &bytes).ok_or(StoreError::Damaged("a line of a list"))?);
    }
    Ok(lines)
}
