//! The buyers' lists of orders and tickets, updated from the feed in small steps.
//!
//! Each line of a list has a key of its own, which makes it more expensive than the change in the feed, where
//! many changes share a key. During a rush only the feed is written at once; the lists follow when there is
//! time. Until then answers are marked as incomplete.

use std::collections::BTreeMap;

use ledger::ShardId;
use ledger::change::{Change, SeatChange};
use ledger::outcome::LegSeats;
use ledger::seats::{Ticket, TicketState, ticket_id};
use services::history::FeedLine;

use super::store::{Store, StoreError};
use super::{codec, keys, query};

/// Changes per step. Between steps the writer checks how long it has worked.
const STEP_CHANGES: usize = 100;

type Puts = BTreeMap<Vec<u8>, Vec<u8>>;

/// Adds some changes after number `after` to the lists. Returns the number of the last one added, or `None`
/// at the end of the feed.
pub fn update(store: &Store, shard: ShardId, after: u64) -> Result<Option<u64>, StoreError> {
    let page = query::feed(store, shard, after + 1, STEP_CHANGES)?;
    let Some(lines) = page.map(|page| page.lines) else {
        return Ok(None);
    };
    let Some(last) = lines.last().map(|line| line.number) else {
        return Ok(None);
    };
    let mut puts = Puts::new();
    for line in &lines {
        add_line(&mut puts, shard, line);
    }
    let mut batch = sled::Batch::default();
    for (key, value) in puts {
        batch.insert(key, value);
    }
    batch.insert(keys::listed(shard), &last.to_be_bytes());
    store.db.apply_batch(batch)?;
    Ok(Some(last))
}

fn add_line(puts: &mut Puts, shard: ShardId, line: &FeedLine) {
    let (order, closed) = match &line.change {
        Change::OrderOpened { order } => (order, None),
        Change::OrderClosed { order, why } => (order, Some(*why)),
        Change::SeatsSold(moved) => return add_tickets(puts, shard, moved, TicketState::Valid),
        Change::SaleRevoked(moved) => return add_tickets(puts, shard, moved, TicketState::Void),
        Change::SeatReturned { seat, ordinal } | Change::TicketResold { seat, ordinal } => {
            return add_ticket(puts, shard, seat, *ordinal, 0, TicketState::Void);
        }
        _ => return,
    };
    let key = keys::order_of(order.buyer, order.order);
    puts.insert(key, codec::order_line(order.event, line.at, closed));
}

fn add_tickets(puts: &mut Puts, shard: ShardId, moved: &SeatChange, state: TicketState) {
    for ordinal in 0..moved.seats.count() as u8 {
        add_ticket(puts, shard, moved, ordinal, ordinal, state);
    }
}

/// Adds the ticket for seat `ordinal` of a leg, which is seat `at` of the change.
fn add_ticket(
    puts: &mut Puts,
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
    puts.insert(
        keys::ticket_of(ticket.buyer, ticket.id),
        codec::ticket(&ticket),
    );
}
