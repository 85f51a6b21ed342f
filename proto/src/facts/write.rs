//! Encoding of changes.

use ledger::change::{Change, SeatChange};
use ledger::command::CloseReason;
use ledger::outcome::LegSeats;
use ledger::scan::RecordedScan;
use ledger::{BuyerId, LegKey};
use prost::Message;

use crate::v1;
use crate::wire::Wire;

/// Appends a change.
pub fn put_change(out: &mut Vec<u8>, change: &Change) {
    out.push(change.number());
    if let Some(order) = change.order()
        && !matches!(change, Change::OrderBooked(_))
    {
        out.extend_from_slice(&order.order.0.to_be_bytes());
        out.extend_from_slice(&order.event.0.to_be_bytes());
        out.extend_from_slice(&order.buyer.0.to_be_bytes());
    }
    match change {
        Change::EventInstalled { event, version: value }
        | Change::RulesChanged { event, version: value }
        | Change::QueueJoined { event, joined: value }
        | Change::QueueDrawn { event, people: value }
        | Change::QueueAdmitted { event, cursor: value } => {
            out.extend_from_slice(&event.0.to_be_bytes());
            out.extend_from_slice(&value.to_be_bytes());
        }
        Change::OrderHeld { until, .. } | Change::OrderExtended { until, .. } | Change::BuyerMustAct { until, .. } => {
            out.extend_from_slice(&until.0.to_be_bytes());
        }
        Change::PaymentStarted { attempt, amount, .. } => {
            out.push(*attempt);
            out.extend_from_slice(&amount.0.to_be_bytes());
        }
        Change::PaymentDeclined { attempt, .. } | Change::PaymentInDoubt { attempt, .. } => {
            out.push(*attempt);
        }
        Change::OrderPaid { amount, .. }
        | Change::TicketsRefunded { amount, .. }
        | Change::RefundFailed { amount, .. }
        | Change::TicketsMoved { amount, .. } => {
            out.extend_from_slice(&amount.0.to_be_bytes());
        }
        Change::CreditChanged { amount, .. } => out.extend_from_slice(&amount.to_be_bytes()),
        Change::OrderBooked(booking) => {
            let booking: v1::Booking = (**booking).encode();
            out.extend(booking.encode_length_delimited_to_vec());
        }
        Change::TicketOffered { event, ticket, offer } => {
            out.extend_from_slice(&event.0.to_be_bytes());
            out.extend_from_slice(&ticket.0.to_be_bytes());
            out.push(offer.is_some().into());
            if let Some(offer) = offer {
                out.extend_from_slice(&offer.to.0.to_be_bytes());
                out.extend_from_slice(&offer.until.0.to_be_bytes());
            }
        }
        Change::OrderClosed { why, .. } => out.push(close_number(*why)),
        Change::OrderOpened { .. }
        | Change::OrderCommitted { .. }
        | Change::OrderCorrected { .. }
        | Change::RefundStarted { .. }
        | Change::OrderRefunded { .. } => {}
        Change::SeatReturned { seat: moved, ordinal }
        | Change::TicketOnSale { seat: moved, ordinal }
        | Change::TicketOffSale { seat: moved, ordinal }
        | Change::TicketResold { seat: moved, ordinal } => {
            out.push(*ordinal);
            put_seats(out, moved);
        }
        Change::TicketScanned { event, ticket, scan } | Change::ScanPrecluded { event, ticket, scan } => {
            out.extend_from_slice(&event.0.to_be_bytes());
            out.extend_from_slice(&ticket.0.to_be_bytes());
            put_scan(out, scan);
        }
        Change::TicketRenewed {
            event,
            ticket,
            revision,
        }
        | Change::TicketPassedOn {
            event,
            ticket,
            revision,
            ..
        } => {
            out.extend_from_slice(&event.0.to_be_bytes());
            out.extend_from_slice(&ticket.0.to_be_bytes());
            out.extend_from_slice(&revision.to_be_bytes());
            if let Change::TicketPassedOn {
                holder: Some(holder), ..
            } = change
            {
                out.extend_from_slice(&holder.0.to_be_bytes());
            }
        }
        Change::TicketImported { event, ticket, is_void } => {
            out.extend_from_slice(&event.0.to_be_bytes());
            out.extend_from_slice(&ticket.0.to_be_bytes());
            out.push(u8::from(*is_void));
        }
        Change::SeatsHeld(moved)
        | Change::SeatsPinned(moved)
        | Change::SeatsUnpinned(moved)
        | Change::SeatsSold(moved)
        | Change::SeatsFreed(moved)
        | Change::SaleRevoked(moved) => {
            put_seats(out, moved);
        }
    }
}

fn put_scan(out: &mut Vec<u8>, scan: &RecordedScan) {
    out.extend_from_slice(&scan.id.0.to_be_bytes());
    out.extend_from_slice(&scan.at_s.to_be_bytes());
    let movement = scan.movement.number();
    out.extend_from_slice(&[scan.door.0, movement, u8::from(scan.is_undone)]);
}

fn put_seats(out: &mut Vec<u8>, moved: &SeatChange) {
    out.extend_from_slice(&moved.section.event.0.to_be_bytes());
    out.extend_from_slice(&moved.section.section.0.to_be_bytes());
    put_leg(out, moved.leg, moved.buyer, &moved.seats);
}

fn put_leg(out: &mut Vec<u8>, leg: LegKey, buyer: BuyerId, places: &LegSeats) {
    out.extend_from_slice(&leg.order.0.to_be_bytes());
    out.push(leg.leg);
    out.extend_from_slice(&buyer.0.to_be_bytes());
    match places {
        LegSeats::Standing(count) => out.extend_from_slice(&[0, *count]),
        LegSeats::Numbered(seats) => {
            let seats = seats.as_slice();
            out.extend_from_slice(&[1, seats.len() as u8]);
            seats
                .iter()
                .for_each(|seat| out.extend_from_slice(&seat.0.to_be_bytes()));
        }
    }
}

fn close_number(why: CloseReason) -> u8 {
    u8::try_from(crate::close_reason_number(why)).expect("reasons are numbered up to 255")
}
