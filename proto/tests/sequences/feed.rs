//! The check of P12 after each command: its facts report every change of a paid order and of a ticket.

use std::collections::BTreeSet;

use ledger::seats::{Ticket, ticket_id};
use ledger::*;

/// # Panics
/// `changes` do not explain the difference between the two states.
pub fn check(before: &Ledger, after: &Ledger, changes: &[Change]) {
    let count = after.feed_sequence() - before.feed_sequence();
    assert_eq!(changes.len() as u64, count, "every fact has a number");
    let decoded = proto::facts::decode(&proto::facts::encode(changes));
    assert_eq!(decoded.as_deref(), Ok(changes), "facts can be decoded");
    if before.version() < version::BOOKINGS {
        let is_known = |change: &Change| change.number() <= 33;
        assert!(changes.iter().all(is_known), "earlier releases lack {changes:?}");
        return;
    }
    check_bookings(before, after, changes);
    check_tickets(before, after, changes);
}

/// A reader that applies the bookings to what it knew has the present order.
fn check_bookings(before: &Ledger, after: &Ledger, changes: &[Change]) {
    for order in after.orders().into_iter().filter(|order| order.was_paid()) {
        let earlier = before.order(order.id).filter(|order| order.was_paid());
        let mut known = earlier.map(|order| before.booking(order));
        for change in changes {
            if let Change::OrderBooked(booking) = change
                && booking.order.order == order.id
            {
                let mut postings = known.map_or(Vec::new(), |known| known.postings);
                assert_eq!(postings.len(), booking.earlier_postings as usize);
                postings.extend(&booking.postings);
                known = Some(journal::Booking {
                    earlier_postings: 0,
                    postings,
                    ..(**booking).clone()
                });
            }
        }
        let present = after.booking(order);
        assert_eq!(known.as_ref(), Some(&present), "facts: {changes:?}");
        let valid = present.items.iter().filter(|item| item.is_valid);
        let valid: Vec<TicketId> = valid.map(|item| item.ticket).collect();
        if order.is_paid() {
            assert_eq!(valid, order.tickets().collect::<Vec<_>>());
        }
    }
}

fn check_tickets(before: &Ledger, after: &Ledger, changes: &[Change]) {
    let tickets_of = |change| named_tickets(after.shard(), change);
    let named: BTreeSet<TicketId> = changes.iter().flat_map(tickets_of).collect();
    let state = |ledger: &Ledger, sold: &Ticket| {
        let tickets = ledger.tickets();
        let ticket = tickets.get(sold.id)?;
        let is_listed = tickets.ownership(sold.id).resale.is_some();
        Some((ticket, tickets.revision(sold.id), tickets.scans(&ticket), is_listed))
    };
    for ticket in after.tickets().sorted() {
        if !named.contains(&ticket.id) {
            assert_eq!(state(before, &ticket), state(after, &ticket), "facts: {changes:?}");
        }
    }
}

fn named_tickets(shard: ShardId, change: &Change) -> Vec<TicketId> {
    match change {
        Change::SeatsSold(seats) | Change::SaleRevoked(seats) => {
            let ordinals = 0..seats.seats.count() as u8;
            ordinals.map(|ordinal| ticket_id(shard, seats.leg, ordinal)).collect()
        }
        Change::SeatReturned { seat, ordinal }
        | Change::TicketOnSale { seat, ordinal }
        | Change::TicketOffSale { seat, ordinal }
        | Change::TicketResold { seat, ordinal } => vec![ticket_id(shard, seat.leg, *ordinal)],
        Change::TicketScanned { ticket, .. }
        | Change::ScanPrecluded { ticket, .. }
        | Change::TicketRenewed { ticket, .. }
        | Change::TicketOffered { ticket, .. }
        | Change::TicketPassedOn { ticket, .. } => vec![*ticket],
        _ => Vec::new(),
    }
}
