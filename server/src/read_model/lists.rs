//! The buyers' lists of orders and tickets, and their queries.
//!
//! A line holds the whole state of its order or ticket, so facts that are applied again, in order, lead to the same lists.

use std::ops::Bound::{Excluded, Included};

use base::read_model::{OrderLine, PageRequest};
use catalogue::feed::FeedLine;
use ledger::change::{Change, SeatChange};
use ledger::outcome::LegSeats;
use ledger::seats::{Ticket, TicketState, ticket_id};
use ledger::{BuyerId, OrderId, ShardId, TicketId};

use super::batch::Lines;
use super::store::{Store, StoreError};
use super::{codec, keys};

/// Adds a fact of a group, if it changes a list.
pub fn put(lines: &mut Lines, shard: ShardId, line: &FeedLine) {
    let Some(change) = line.change() else {
        return;
    };
    let (order, closed) = match change {
        Change::OrderOpened { order } => (order, None),
        Change::OrderClosed { order, why } => (order, Some(*why)),
        Change::SeatsSold(moved) => return add_tickets(lines, shard, moved, TicketState::Valid),
        Change::SaleRevoked(moved) => return add_tickets(lines, shard, moved, TicketState::Void),
        Change::SeatReturned { seat, ordinal } | Change::TicketResold { seat, ordinal } => {
            return add_ticket(lines, shard, seat, *ordinal, 0, TicketState::Void);
        }
        _ => return,
    };
    let key = keys::order_of(order.buyer, order.order);
    lines.insert(key, codec::order_line(order.event, line.at, closed));
}

fn add_tickets(lines: &mut Lines, shard: ShardId, moved: &SeatChange, state: TicketState) {
    for ordinal in 0..moved.seats.count() as u8 {
        add_ticket(lines, shard, moved, ordinal, ordinal, state);
    }
}

/// Adds the ticket for seat `ordinal` of a leg, which is seat `at` of the change.
fn add_ticket(
    lines: &mut Lines,
    shard: ShardId,
    moved: &SeatChange,
    ordinal: u8,
    at: u8,
    state: TicketState,
) {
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
    lines.insert(
        keys::ticket_of(ticket.buyer, ticket.id),
        codec::ticket(&ticket),
    );
}

pub fn orders_of(
    store: &Store,
    buyer: BuyerId,
    page: PageRequest<OrderId>,
) -> Result<Vec<OrderLine>, StoreError> {
    let read =
        |key: &[u8], bytes: &[u8]| codec::read_order_line(OrderId(keys::last_u128(key)?), bytes);
    let after = page.after.map(|order| order.0);
    list(store, &keys::orders_of(buyer), after, page.limit, read)
}

pub fn tickets_of(
    store: &Store,
    buyer: BuyerId,
    page: PageRequest<TicketId>,
) -> Result<Vec<Ticket>, StoreError> {
    let read = |key: &[u8], bytes: &[u8]| {
        codec::read_ticket(TicketId(keys::last_u128(key)?), buyer, bytes)
    };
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
    for pair in store
        .db
        .range((first, Included(key_of(u128::MAX))))
        .take(limit)
    {
        let (key, bytes) = pair?;
        lines.push(read(&key, &bytes).ok_or(StoreError::Damaged("a line of a list"))?);
    }
    Ok(lines)
}
