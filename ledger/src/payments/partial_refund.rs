//! Partial refunds: single tickets of a paid order are refunded, while the others stay valid.
//!
//! The log entry that begins the refund also frees the seats. The amount to refund is split off the order's payment and
//! stored as a separate payment attempt, whose only step is the refund. Example: a refund of 30 splits a payment of 100
//! into 70 and 30.

use super::Claim;
use super::fees::Fee;
use super::kept_share::kept_part;
use crate::buyers::BuyerKey;
use crate::change::Change;
use crate::ids::*;
use crate::messages::Message;
use crate::orders::{Order, OrderState};
use crate::outcome::{Outcome, Rejection};
use crate::seats::SeatMask;
use crate::state::Ledger;
use crate::version;
use crate::{Money, PlaceMask};

impl Ledger {
    /// Handles [`Command::RefundTickets`](crate::Command::RefundTickets): refunds single tickets of a paid order
    /// without a fee, and frees their seats.
    pub(crate) fn refund_tickets(&mut self, id: OrderId, tickets: &[TicketId], now: Timestamp) -> Outcome {
        self.refund_tickets_less_fee(id, tickets, Fee::default(), now)
    }

    pub(crate) fn refund_tickets_less_fee(
        &mut self,
        id: OrderId,
        tickets: &[TicketId],
        fee: Fee,
        now: Timestamp,
    ) -> Outcome {
        let Some(order) = self.orders.get(&id) else {
            let closed = self.closed.get(id).ok_or(Rejection::OrderUnknown)?;
            return Err(Rejection::OrderClosed { why: closed.why });
        };
        let named = seats_of_tickets(order, tickets)?;
        let named_places = place_mask(order, &named);
        match order.state() {
            OrderState::Paid => {}
            OrderState::Refunding | OrderState::Refunded => {
                self.try_refunds_again(id, named_places, now);
                return self.payment_acceptance(id);
            }
            _ => return Err(Rejection::RefundImpossible),
        }
        let chosen = unreturned_seats(order, &named);
        let seats: u16 = chosen.iter().map(|seats| seats.count()).sum();
        if seats == 0 {
            // All of them were returned before.
            self.try_refunds_again(id, named_places, now);
            return self.payment_acceptance(id);
        }
        let returned_places = place_mask(order, &chosen);
        let kept = order.prices_of(returned_places);
        let kept: Money = kept.map(|seat| kept_part(seat.price, fee.share)).sum();
        let kept = kept.saturating_add(fee.amount);
        if kept.is_positive() || order.may_have_surcharges() {
            self.check_payment_numbers(order)?;
        }
        let is_rest = seats == order.seat_count();
        let prices = (0..).zip(&chosen).map(|(leg, seats)| order.price_of(leg, *seats));
        let amount: Money = prices.sum();
        let left = order.amount().saturating_sub(amount);
        let claim = self.claim_for(order, returned_places, kept);
        self.begin_posting(id);
        self.retain_fee(id, kept, returned_places, now)?;
        if is_rest {
            return self.refund_order_less_fee(id, fee.share, kept, now);
        }
        probes::reached(probes::Mark::TicketsRefunded);
        if amount.is_positive() {
            self.refund_surplus(id, left, returned_places, claim)?;
        }
        let order = self.orders.get_mut(&id).expect("it was found above");
        for (leg, seats) in chosen.iter().enumerate() {
            order.return_seats(leg, *seats);
        }
        let with_voucher = order
            .voucher()
            .map_or(PlaceMask::NONE, |used| used.places.among(returned_places));
        self.vouchers.give_back(order, u32::from(with_voucher.count()));
        self.on_tickets_refunded(id, returned_places, fee.share);
        let order = self.orders.get(&id).expect("it was found above");
        let buyer = BuyerKey {
            event: order.event,
            buyer: order.buyer,
        };
        let returned = Change::TicketsRefunded {
            order: order.reference(),
            amount,
        };
        let legs = chosen.iter().enumerate();
        let legs = legs.filter(|(_, seats)| **seats != SeatMask::default());
        let legs: Vec<(ShardId, LegKey, SeatMask)> = legs
            .map(|(leg, seats)| (order.legs[leg].shard, order.leg_key(leg), *seats))
            .collect();
        let admissions = self.admissions_among(order, returned_places);
        self.record_change(returned);
        self.buyers.give_back(buyer, admissions);
        self.instruments.give_back(id, admissions);
        for (shard, leg, seats) in legs {
            if shard == self.shard {
                self.seats
                    .return_seats(leg, seats, now, &mut self.tickets, &mut self.due);
            } else {
                self.outboxes.send(shard, Message::ReturnSeats { leg, seats });
            }
        }
        self.payment_acceptance(id)
    }

    /// Begins the refund for returned tickets. `seats` has their indexes in the order, and `price` is the price of the
    /// tickets that the buyer keeps. The refund is the order's money that has not been refunded yet, minus `price`.
    ///
    /// Example: an order has two tickets at €50 each, and €20 were refunded earlier without a return. Returning one
    /// ticket refunds €80 - €50 = €30.
    pub(crate) fn refund_surplus(
        &mut self,
        id: OrderId,
        price: Money,
        seats: PlaceMask,
        claim: Claim,
    ) -> Result<(), Rejection> {
        let Some(order) = self.orders.get(&id) else {
            return Ok(());
        };
        let surplus = self.payments.kept_of(order).saturating_sub(price);
        let named = if self.version >= version::REFUNDS_NAME_TICKETS {
            seats
        } else {
            PlaceMask::NONE
        };
        for (key, amount) in self.refund_sources(order, surplus, seats) {
            if let Some(state) = self
                .payments
                .get(key)
                .map(|it| it.refund_state(self.version, self.new_refund_call(id)))
            {
                self.take_from_payment(key, amount, state, |it| (it.seats, it.claim) = (named, claim))?;
            }
        }
        Ok(())
    }
}

/// The seats of these tickets, as one mask per leg of the order. Rejects a ticket that the order does not have.
pub(crate) fn seats_of_tickets(order: &Order, tickets: &[TicketId]) -> Result<Vec<SeatMask>, Rejection> {
    let mut named = vec![SeatMask::default(); order.legs.len()];
    for ticket in tickets {
        let (leg, ordinal) = order.place_of(*ticket).ok_or(Rejection::TicketUnknown)?;
        named[leg] = named[leg].with(SeatMask::of(ordinal));
    }
    Ok(named)
}

/// Removes the seats that were already returned from `seats`, which has one mask per leg.
pub(crate) fn unreturned_seats(order: &Order, seats: &[SeatMask]) -> Vec<SeatMask> {
    let seats = seats.iter().enumerate();
    seats
        .map(|(leg, seats)| seats.without(order.returned_seats(leg)))
        .collect()
}

/// Converts one seat mask per leg into one set of the order's places.
pub(crate) fn place_mask(order: &Order, seats: &[SeatMask]) -> PlaceMask {
    let mut before = 0;
    let mut places = 0;
    for (leg, seats) in order.legs.iter().zip(seats) {
        places |= seats.0.checked_shl(before).unwrap_or(0);
        before += u32::from(leg.count());
    }
    PlaceMask(places)
}
