//! Partial refunds: single tickets of a paid order are refunded, while the others stay valid.
//!
//! The log entry that begins the refund also frees the seats. The money that is returned becomes a payment attempt of its
//! own, which only has to be refunded, and the order's attempt accounts for the rest.

use super::attempt::{Attempt, AttemptKey, AttemptState};
use super::kind::PaymentKind;
use super::rare_fields::{RareFields, RefundDetails};
use crate::after_sale::kept_part;
use crate::buyers::BuyerKey;
use crate::change::Change;
use crate::ids::*;
use crate::ledger::Ledger;
use crate::message::Message;
use crate::orders::{Order, OrderState};
use crate::outcome::{Outcome, Rejection};
use crate::seats::SeatMask;
use crate::text::Text;
use crate::version;

impl Ledger {
    /// Handles [`Command::RefundTickets`](crate::Command::RefundTickets).
    pub(crate) fn refund_tickets(
        &mut self,
        id: OrderId,
        tickets: &[TicketId],
        now: Timestamp,
    ) -> Outcome {
        self.refund_tickets_less_fee(id, tickets, 0, now)
    }

    /// `kept_share`: the part of the price that the organizer keeps, in hundredths of a percent.
    pub(crate) fn refund_tickets_less_fee(
        &mut self,
        id: OrderId,
        tickets: &[TicketId],
        kept_share: u16,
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
                return self.payment_receipt(id);
            }
            _ => return Err(Rejection::RefundImpossible),
        }
        let chosen = unreturned_seats(order, &named);
        let seats: u16 = chosen.iter().map(|seats| seats.count()).sum();
        if seats == 0 {
            // All of them were returned before.
            self.try_refunds_again(id, named_places, now);
            return self.payment_receipt(id);
        }
        let returned_places = place_mask(order, &chosen);
        let kept = order.prices_of(returned_places);
        let kept: u64 = kept.map(|seat| kept_part(seat.price, kept_share)).sum();
        if kept > 0 || !order.moves().is_empty() {
            self.check_payment_numbers(order)?;
        }
        if seats == order.seat_count() {
            self.recount_sale(id, |ledger| {
                ledger.retain_fee(id, kept, returned_places, now)
            })?;
            return self.refund_order_less_fee(id, kept_share, now);
        }
        probes::reached(probes::Mark::TicketsRefunded);
        let prices = (0..)
            .zip(&chosen)
            .map(|(leg, seats)| order.price_of(leg, *seats));
        let amount: u64 = prices.sum();
        let left = order.amount() - amount;
        self.recount_sale(id, |ledger| {
            ledger.retain_fee(id, kept, returned_places, now)?;
            if amount > 0 {
                ledger.refund_surplus(id, left, returned_places, now)?;
            }
            let order = ledger.orders.get_mut(&id).expect("it was found above");
            for (leg, seats) in chosen.iter().enumerate() {
                order.return_seats(leg, *seats);
            }
            Ok(())
        })?;
        self.on_tickets_refunded(id, returned_places, kept_share);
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
        self.record_change(returned);
        self.buyers.give_back(buyer, seats);
        self.instruments.give_back(id, seats);
        for (shard, leg, seats) in legs {
            match shard == self.shard {
                true => {
                    self.seats
                        .return_seats(leg, seats, now, &mut self.tickets, &mut self.due);
                }
                false => self
                    .outboxes
                    .send(shard, Message::ReturnSeats { leg, seats }),
            }
        }
        self.payment_receipt(id)
    }

    /// Makes the refund of everything pending that was paid beyond `price`, which the order costs after the return of `seats`.
    ///
    /// What was returned in the provider's dashboard counts for the tickets that are refunded next, so the buyer does not get
    /// it twice.
    pub(crate) fn refund_surplus(
        &mut self,
        id: OrderId,
        price: u64,
        seats: u64,
        now: Timestamp,
    ) -> Result<(), Rejection> {
        let Some(order) = self.orders.get(&id) else {
            return Ok(());
        };
        let own = AttemptKey {
            order: id,
            attempt: order.attempts,
        };
        let mut surplus = self.payments.kept_of(order).saturating_sub(price);
        let surcharges: Vec<AttemptKey> = self.payments.surcharges(order).collect();
        let names_tickets = self.version >= version::REFUNDS_NAME_TICKETS;
        for paid in std::iter::once(own).chain(surcharges) {
            let kept = self.payments.kept(paid);
            let part = surplus.min(kept);
            surplus -= part;
            if part == 0 {
                continue;
            }
            if part == kept && paid != own {
                self.payments.change(paid, |paid| {
                    paid.enter(AttemptState::Refunding, now);
                    paid.rare.change_refund(|refund| refund.seats = seats);
                });
                continue;
            }
            let refund = RefundDetails {
                seats: if names_tickets { seats } else { 0 },
                ..RefundDetails::default()
            };
            self.split_payment(paid, part, AttemptState::Refunding, refund, now)?;
        }
        Ok(())
    }

    /// Makes a part of a payment an attempt of its own.
    pub(crate) fn split_payment(
        &mut self,
        paid: AttemptKey,
        amount: u64,
        state: AttemptState,
        refund: RefundDetails,
        now: Timestamp,
    ) -> Result<(), Rejection> {
        let key = |attempt| AttemptKey { attempt, ..paid };
        let kind = match paid.kind() {
            PaymentKind::Checkout => PaymentKind::Part,
            _ => PaymentKind::Surcharge,
        };
        let mut numbers = kind.assignable_numbers();
        let number = numbers.find(|number| self.payments.get(key(*number)).is_none());
        let number = number.ok_or(Rejection::Overloaded)?;
        let whole = self.payments.change(paid, |whole| {
            whole.amount -= amount;
            whole.clone()
        });
        let part = Attempt {
            number,
            amount,
            state,
            since: now,
            rare: RareFields::new(Text::default(), refund),
            ..whole.expect("a paid order has its payment")
        };
        self.payments.insert(paid.order, part);
        Ok(())
    }
}

/// The tickets' seats in each leg.
pub(crate) fn seats_of_tickets(
    order: &Order,
    tickets: &[TicketId],
) -> Result<Vec<SeatMask>, Rejection> {
    let mut named = vec![SeatMask::default(); order.legs.len()];
    for ticket in tickets {
        let (leg, ordinal) = order.place_of(*ticket).ok_or(Rejection::TicketUnknown)?;
        named[leg] = named[leg].with(SeatMask::of(ordinal));
    }
    Ok(named)
}

/// The seats that were not returned before, in each leg.
pub(crate) fn unreturned_seats(order: &Order, seats: &[SeatMask]) -> Vec<SeatMask> {
    let seats = seats.iter().enumerate();
    seats
        .map(|(leg, seats)| seats.without(order.returned_seats(leg)))
        .collect()
}

/// The same seats by their places in the order, which has at most 64: bit 0 is the first seat of the first leg.
pub(crate) fn place_mask(order: &Order, seats: &[SeatMask]) -> u64 {
    let mut before = 0;
    let mut places = 0;
    for (leg, seats) in order.legs.iter().zip(seats) {
        places |= seats.0.checked_shl(before).unwrap_or(0);
        before += u32::from(leg.count());
    }
    places
}
