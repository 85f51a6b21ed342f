//! Gives tickets of a paid order other seats, in one log entry: nobody is between two seats (P2).
//!
//! The new seats are further legs of the order, so its payment stays where it is. The box office takes a higher price, and a lower
//! one returns to the buyer as after a refund.

use super::moves::{Move, mask};
use super::validate::check_legs;
use super::{Order, OrderLeg, OrderState, SeatPrice};
use crate::change::Change;
use crate::command::{HoldLeg, LegWant, MoveTickets, MovedPrice, Want};
use crate::event::EventPlan;
use crate::ids::*;
use crate::ledger::Ledger;
use crate::limits::SEATS_PER_ORDER_MAX;
use crate::mail::MailReason;
use crate::outcome::{LegSeats, Outcome, Rejection};
use crate::seats::SeatMask;

impl Ledger {
    /// Handles [`Command::MoveTickets`](crate::Command::MoveTickets).
    pub(crate) fn move_tickets(&mut self, moved: &MoveTickets, now: Timestamp) -> Outcome {
        let id = moved.order;
        let Some(order) = self.orders.get(&id) else {
            let closed = self.closed.get(id).ok_or(Rejection::OrderUnknown)?;
            return Err(Rejection::OrderClosed { why: closed.why });
        };
        if order.state() != OrderState::Paid {
            return Err(Rejection::RefundImpossible);
        }
        let from = places(order, &moved.tickets)?;
        if order.has_moved(&from, &moved.legs) {
            probes::reached(probes::Mark::RepeatedCommand);
            return self.payment_receipt(id);
        }
        let event = order.event;
        let plan = &self.events.get(&event).ok_or(Rejection::EventUnknown)?.plan;
        let seats = check_legs(plan, &moved.legs, SEATS_PER_ORDER_MAX)?;
        let is_here = order.is_local() && moved.legs.iter().all(|leg| leg.shard == self.shard);
        if !is_here || usize::from(seats) != from.len() {
            return Err(Rejection::OrderInvalid);
        }
        if order.places() + seats > SEATS_PER_ORDER_MAX {
            let max = SEATS_PER_ORDER_MAX;
            return Err(Rejection::OrderSeatsMax { max });
        }
        let left = order.places_left();
        if from.iter().any(|place| left >> place & 1 == 0) {
            return Err(Rejection::TicketUnknown);
        }
        if moved.tickets.iter().any(|ticket| self.is_used(*ticket)) {
            return Err(Rejection::TicketUsed);
        }
        let is_kept = moved.price == MovedPrice::Kept;
        let prices = new_prices(order, plan, &from, &moved.legs, is_kept);
        let prices = prices.ok_or(Rejection::OrderInvalid)?;
        let (before, after) = (order.amount(), amount_after(order, &from, &prices));
        let method = match &moved.price {
            MovedPrice::Kept => "",
            MovedPrice::New { expected, .. } if *expected != after => {
                return Err(Rejection::PriceChanged { price: after });
            }
            MovedPrice::New { method, .. } => method.as_str(),
        };
        if after > before && method.is_empty() {
            return Err(Rejection::OrderInvalid);
        }
        self.check_payments(order)?;
        let mut returned: Vec<(LegKey, SeatMask)> = Vec::new();
        for (leg, ordinal) in from.iter().filter_map(|place| order.seat_at(*place)) {
            returned.push((order.leg_key(leg), SeatMask::of(ordinal)));
        }
        let credit = order.credit().map(|credit| {
            let needed: u64 = prices.iter().map(|seat| seat.credit).sum();
            let had = order.credit_of(mask(from.iter().copied()), 0);
            (credit.issuer, had - needed)
        });
        self.open_blocked_seats(event, &moved.legs);
        for leg in &moved.legs {
            self.seats.check_move(event, &leg.want, &returned)?;
        }
        let wanted = moved.legs.iter();
        let wanted = wanted.filter_map(|leg| named_seats(&leg.want));
        let resold = self.resold_by(event, wanted)?;
        // Nothing below refuses the move.
        self.recount_sale(id, |ledger| {
            ledger.correct_invoice(id, Some(mask(from.iter().copied())), 0);
            ledger.exchange_seats(moved, &from, &returned, prices, now);
            if after > before && !probes::planted!(BetterSeatsUnpaid) {
                ledger.take_at_office(id, after - before, method, now);
            }
            let freed = mask(from.iter().copied());
            ledger.return_surplus(id, after, freed, now)?;
            match before {
                0 => ledger.issue_invoice(id),
                _ => ledger.issue_further_invoice(id, seats),
            }
            Ok(())
        })?;
        if let Some((issuer, surplus)) = credit {
            self.grant_credit(id, issuer, surplus);
        }
        self.take_back_resold(resold, now);
        probes::reached(probes::Mark::TicketsMoved);
        if let Some(order) = self.orders.get(&id) {
            let order = order.reference();
            let amount = after;
            self.record_change(Change::TicketsMoved { order, amount });
        }
        self.mail(id, MailReason::Change);
        self.payment_receipt(id)
    }

    /// What an order costs after a move if the new seats have their own price, in minor units. `None` if it has no such tickets, or
    /// if their types are not sold there.
    pub fn price_after_move(&self, moved: &MoveTickets) -> Option<u64> {
        let order = self.orders.get(&moved.order)?;
        let plan = &self.events.get(&order.event)?.plan;
        let from = places(order, &moved.tickets).ok()?;
        let prices = new_prices(order, plan, &from, &moved.legs, false)?;
        Some(amount_after(order, &from, &prices))
    }

    /// Frees the earlier seats, and sells the new ones to the same order.
    fn exchange_seats(
        &mut self,
        moved: &MoveTickets,
        from: &[u8],
        returned: &[(LegKey, SeatMask)],
        prices: Vec<SeatPrice>,
        now: Timestamp,
    ) {
        for (leg, seats) in returned {
            self.seats
                .return_seats(*leg, *seats, now, &mut self.tickets, &mut self.due);
        }
        let Some(order) = self.orders.get_mut(&moved.order) else {
            return;
        };
        for (leg, seats) in returned {
            order.return_seats(leg.leg.into(), *seats);
        }
        let to = order.places() as u8;
        let first = order.legs.len();
        let mut legs = Vec::with_capacity(moved.legs.len());
        for (number, want) in (first..).zip(&moved.legs) {
            let hold = HoldLeg {
                leg: order.leg_key(number),
                event: order.event,
                buyer: order.buyer,
                want: want.want.clone(),
                until: now.plus_ms(1),
            };
            let sold =
                self.seats
                    .sell_at_once(&hold, self.version, now, &mut self.tickets, &mut self.due);
            let held = sold.expect("the seats were found free");
            legs.push(OrderLeg::held_at_once(want, &held));
        }
        order.add_legs(legs, prices);
        order.add_move(Move {
            from: from.to_vec(),
            to,
        });
        let after = (first..order.legs.len()).flat_map(|leg| order.leg_tickets(leg));
        for (before, after) in moved.tickets.iter().zip(after) {
            self.tickets.replace_ticket(*before, after, &mut self.due);
        }
    }
}

fn named_seats(want: &Want) -> Option<(SectionNo, LegSeats)> {
    match want {
        Want::Seats { section, seats } => Some((*section, LegSeats::Numbered(*seats))),
        Want::Standing { section, count } => Some((*section, LegSeats::Standing(*count))),
        Want::Best { .. } => None,
    }
}

/// The places of different tickets.
fn places(order: &Order, tickets: &[TicketId]) -> Result<Vec<u8>, Rejection> {
    let mut places = Vec::with_capacity(tickets.len());
    for ticket in tickets {
        let (leg, ordinal) = order.place_of(*ticket).ok_or(Rejection::TicketUnknown)?;
        let place = order.place(leg, ordinal);
        if places.contains(&place) {
            return Err(Rejection::OrderInvalid);
        }
        places.push(place);
    }
    match places.is_empty() {
        true => Err(Rejection::OrderInvalid),
        false => Ok(places),
    }
}

/// The price of an order after a move of these places.
fn amount_after(order: &Order, from: &[u8], prices: &[SeatPrice]) -> u64 {
    let given_back = from.iter().filter_map(|place| order.price_at(*place));
    let given_back: u64 = given_back.map(|seat| seat.price).sum();
    let added: u64 = prices.iter().map(|seat| seat.price).sum();
    order.amount().saturating_sub(given_back) + added
}

/// What the new seats cost. `None` if a ticket's type is not sold there, or if the seats are not named.
fn new_prices(
    order: &Order,
    plan: &EventPlan,
    from: &[u8],
    legs: &[LegWant],
    is_kept: bool,
) -> Option<Vec<SeatPrice>> {
    let mut places = from.iter();
    let mut prices = Vec::with_capacity(from.len());
    for leg in legs {
        let (Want::Seats { section, .. } | Want::Standing { section, .. }) = &leg.want else {
            return None;
        };
        for _ in 0..leg.want.count() {
            let before = order.price_at(*places.next()?)?;
            if is_kept {
                prices.push(before);
                continue;
            }
            let full = plan.section(*section)?.price_of_type(before.ticket_type)?;
            // Complimentary tickets stay free.
            let discount = match (before.price + before.credit, before.discount) {
                (0, 1..) => full,
                (_, discount) => discount.min(full),
            };
            let credit = before.credit.min(full - discount);
            prices.push(SeatPrice {
                price: full - discount - credit,
                discount,
                credit,
                ..before
            });
        }
    }
    Some(prices)
}
