//! Moves of a paid order's tickets to other seats or types. The old seats are freed and the new ones are sold, both or
//! neither (P2).
//!
//! The new seats are further legs of the order, so its payment stays where it is. Example: after a move from a seat of
//! 40 to one of 60, the box office collects a surcharge of 20. After a move to a seat of 30, the difference of 10 is
//! refunded.

use super::move_prices::{amount_after, new_prices};
use super::moves::Move;
use super::resale_refunds::{CheckedRefunds, PlannedRefunds};
use crate::change::Change;
use crate::command::{HoldLeg, LegWant, MoveTickets, MovedPrice};
use crate::events::Area;
use crate::ids::*;
use crate::limits::SEATS_PER_ORDER_MAX;
use crate::mail::MailReason;
use crate::orders::{Order, OrderLeg, OrderState, SeatPrice, check_group_legs, check_legs};
use crate::outcome::{HeldLeg, Outcome, Rejection};
use crate::payments::Till;
use crate::seats::{Ownership, Pins, SeatMask, ticket_id};
use crate::state::Ledger;
use crate::step::{Grant, HeldTicket, ResaleRefund, Step, TicketChange};
use crate::version;
use crate::{Money, PlaceMask};

/// A change of seats for sold tickets that has passed all checks.
struct CheckedMove {
    /// The indexes that the tickets had in their order before they were moved to other seats.
    from: Vec<u8>,
    /// The seats that the tickets give up in the change of seats, each with the leg of the order that contains it.
    returned: Vec<(LegKey, SeatMask)>,
    prices: Vec<SeatPrice>,
    /// The price of the whole order after the move.
    amount: Money,
}

impl Ledger {
    /// Handles [`Command::MoveTickets`](crate::Command::MoveTickets): gives tickets of a paid order other seats, and
    /// settles the difference in price.
    pub(crate) fn move_tickets(&mut self, moved: &MoveTickets, now: Timestamp) -> Outcome {
        let id = moved.order;
        let Some((order, checked)) = self.plan_move(moved)? else {
            probes::reached(probes::Mark::RepeatedCommand);
            return self.payment_acceptance(id);
        };
        let (reference, holds) = (order.reference(), new_legs(order, moved));
        let mut resold = self.check_moved_seats(order, moved)?;
        let before = self.moved_tickets(moved)?;
        let granted = self.ask_for_new_seats(&moved.legs, &holds, &checked.returned, &before)?;
        resold.extend(granted.iter().flat_map(|grant| grant.refunds.clone()));
        let resold = self.ask_sellers(resold)?;
        let resold = self.rehearse_move(moved, &checked, resold, now)?;

        // Nothing below refuses the move.
        self.commit_steps();
        self.unblock_requested_seats(reference.event, &moved.legs);
        let held = self.exchange_seats(&holds, &granted, &checked.returned, now);
        self.replace_tickets(moved, &holds, &before);
        let clerk = Till::parse(method(moved)).map(|till| till.clerk);
        self.with_payout(id, clerk, |ledger| ledger.book_move(moved, &checked, &held, now))?;
        self.apply_resale_refunds(resold, now);
        probes::reached(probes::Mark::TicketsMoved);
        self.record_change(Change::TicketsMoved {
            order: reference,
            amount: checked.amount,
        });
        let reason = if self.version >= crate::version::MOVES_MAILED {
            MailReason::Move
        } else {
            MailReason::Change
        };
        self.schedule_mail(id, reason);
        self.payment_acceptance(id)
    }

    /// Checks whether [`Command::MoveTickets`](crate::Command::MoveTickets) would succeed now, without changing
    /// anything. Only this shard's checks are run. Returns `false` if the same change of seats has already been made.
    ///
    /// # Errors
    /// The rejection that the command would get.
    pub fn would_move(&self, moved: &MoveTickets) -> Result<bool, Rejection> {
        let Some((order, checked)) = self.plan_move(moved)? else {
            return Ok(false);
        };
        let resold = self.sort_refunds(self.check_moved_seats(order, moved)?)?;
        self.rehearse_move(moved, &checked, resold, self.clock.now)
            .map(|_| true)
    }

    /// Checks a change of seats against the tickets and the new seats that are in this shard. A new seat may be listed
    /// for resale, in which case its seller has to be refunded. Returns those refunds.
    ///
    /// # Errors
    /// The rejection that the command would get.
    pub fn check_moved_seats(&self, order: &Order, moved: &MoveTickets) -> Result<Vec<ResaleRefund>, Rejection> {
        self.check_unused_tickets(moved)?;
        let first = order.legs.len();
        self.seats.check_unused(order.id, first..first + moved.legs.len())?;
        let returned = seats_of(order, &places(order, &moved.tickets)?);
        let own = || moved.legs.iter().filter(|leg| leg.shard == self.shard);
        self.seats
            .check_move(order.event, own().map(|leg| &leg.want), &returned)?;
        // A ticket that stays in its place does not buy it.
        let kept = if self.version >= version::PRICES_WITHOUT_HISTORY {
            &returned[..]
        } else {
            &[]
        };
        let bought = own().filter_map(|leg| self.seats.missing(&leg.want, kept)?.named());
        self.plan_resale_refunds(order.event, bought, Pins::Sold, kept)
    }

    fn check_unused_tickets(&self, moved: &MoveTickets) -> Result<(), Rejection> {
        if moved.tickets.iter().any(|ticket| self.is_used(*ticket)) {
            Err(Rejection::TicketUsed)
        } else {
            Ok(())
        }
    }

    /// Checks that a paid order allows the requested change of seats. Returns `None` if the same change has already
    /// been made.
    fn plan_move(&self, moved: &MoveTickets) -> Result<Option<(&Order, CheckedMove)>, Rejection> {
        let id = moved.order;
        let Some(order) = self.orders.get(&id) else {
            let closed = self.closed.get(id).ok_or(Rejection::OrderUnknown)?;
            return Err(Rejection::OrderClosed { why: closed.why });
        };
        if order.state() != OrderState::Paid {
            return Err(Rejection::RefundImpossible);
        }
        let from = places(order, &moved.tickets)?;
        if order.has_moved(&from, moved) {
            return Ok(None);
        }
        if moved.price != MovedPrice::Kept {
            self.check_not_suspended(id)?;
        }
        Ok(Some((order, self.check_move(order, moved, from)?)))
    }

    /// Looks up the tickets that are about to move to other seats, with their holders. The result has the same sequence
    /// as `moved.tickets`.
    fn moved_tickets(&mut self, moved: &MoveTickets) -> Result<Vec<HeldTicket>, Rejection> {
        let others = self.ask_for_tickets(&moved.tickets, TicketChange::Move)?;
        let find = |id: &TicketId| {
            let other = others.iter().find(|ticket| ticket.id == *id).copied();
            other.or_else(|| self.held_ticket(*id)).ok_or(Rejection::TicketUnknown)
        };
        moved.tickets.iter().map(find).collect()
    }

    pub(crate) fn ask_for_new_seats(
        &mut self,
        legs: &[LegWant],
        holds: &[HoldLeg],
        given_back: &[(LegKey, SeatMask)],
        before: &[HeldTicket],
    ) -> Result<Vec<Grant>, Rejection> {
        let (here, mut before) = (self.shard, before.iter().copied());
        let steps = legs.iter().zip(holds).map(|(leg, hold)| {
            let step = Step::Sell {
                hold: hold.clone(),
                given_back: given_back.to_vec(),
                moved: before.by_ref().take(leg.want.count().into()).collect(),
            };
            (leg.shard, step)
        });
        self.ask(steps.filter(|(shard, _)| *shard != here))
    }

    /// Checks in a dry run that a change of seats can be recorded. If new seats are listed for resale, the dry run also
    /// checks that their sellers can be refunded. Both checks use the same copy of the ledger, because the order that
    /// changes seats can itself be one of the sellers.
    fn rehearse_move(
        &self,
        moved: &MoveTickets,
        checked: &CheckedMove,
        resold: PlannedRefunds,
        now: Timestamp,
    ) -> Result<CheckedRefunds, Rejection> {
        let sellers = resold.own.iter().map(|refund| refund.order);
        let mut copy = self.dry_run_copy(sellers.chain([moved.order]));
        let wanted = moved.legs.iter().filter_map(|leg| leg.want.named());
        let held = wanted.map(|(section, seats)| HeldLeg {
            leg: 0,
            section,
            seats,
            generation: HoldGeneration::default(),
            price_each: Money::ZERO,
        });
        copy.book_move(moved, checked, &held.collect::<Vec<_>>(), now)?;
        resold.dry_run(&copy, now)
    }

    fn check_move(&self, order: &Order, moved: &MoveTickets, from: Vec<u8>) -> Result<CheckedMove, Rejection> {
        let event = order.event;
        let plan = &self.events.get(&event).ok_or(Rejection::EventUnknown)?.plan;
        let seats = if self.version >= version::RESERVATIONS {
            check_group_legs(plan, &moved.legs)?
        } else {
            check_legs(plan, &moved.legs, SEATS_PER_ORDER_MAX)?
        };
        let is_here = order.is_local() && moved.legs.iter().all(|leg| leg.shard == self.shard);
        let has_extras = plan.extras_among(&moved.legs) > 0
            || order
                .places_in_areas(plan, Area::is_extra)
                .overlaps(from.iter().copied().collect());
        if !(is_here || self.has_transactions()) || usize::from(seats) != from.len() || has_extras {
            return Err(Rejection::OrderInvalid);
        }
        if !moved.types.is_empty() && (self.version < version::EXCHANGES || moved.types.len() != from.len()) {
            return Err(Rejection::OrderInvalid);
        }
        if order.place_count() + seats > SEATS_PER_ORDER_MAX {
            let max = SEATS_PER_ORDER_MAX;
            return Err(Rejection::OrderSeatsMax { max });
        }
        let left = order.places_left();
        if from.iter().any(|place| !left.contains(*place)) {
            return Err(Rejection::TicketUnknown);
        }
        self.check_unused_tickets(moved)?;
        let is_kept = moved.price == MovedPrice::Kept;
        let prices = new_prices(order, plan, &from, moved, is_kept, self.version);
        let prices = prices.ok_or(Rejection::OrderInvalid)?;
        let amount = amount_after(order, &from, &prices);
        if let MovedPrice::New { expected, .. } = &moved.price
            && *expected != amount
        {
            return Err(Rejection::PriceChanged { price: amount });
        }
        if amount > order.amount() && method(moved).is_empty() {
            return Err(Rejection::OrderInvalid);
        }
        self.check_payment_numbers(order)?;
        let returned = seats_of(order, &from);
        Ok(CheckedMove {
            from,
            returned,
            prices,
            amount,
        })
    }

    /// The price that an order would have after a move if the moved tickets are charged the price of their new seats.
    /// `None` if the order does not have these tickets, or if their types are not sold in the new sections.
    pub fn price_after_move(&self, moved: &MoveTickets) -> Option<Money> {
        let order = self.orders.get(&moved.order)?;
        let plan = &self.events.get(&order.event)?.plan;
        let from = places(order, &moved.tickets).ok()?;
        let prices = new_prices(order, plan, &from, moved, false, self.version)?;
        Some(amount_after(order, &from, &prices))
    }

    /// Carries out this shard's part of a change of seats: releases the old seats and sells the new seats. Returns all
    /// new legs of the order, including the legs that other shards have prepared.
    pub(crate) fn exchange_seats(
        &mut self,
        holds: &[HoldLeg],
        granted: &[Grant],
        given_back: &[(LegKey, SeatMask)],
        now: Timestamp,
    ) -> Vec<HeldLeg> {
        let (tickets, due) = (&mut self.tickets, &mut self.due);
        for (leg, seats) in given_back {
            self.seats.return_seats(*leg, *seats, now, tickets, due);
        }
        let sell = |hold: &HoldLeg| {
            let mut granted = granted.iter().flat_map(|grant| &grant.legs);
            if let Some(held) = granted.find(|held| held.leg == hold.leg.leg) {
                return *held;
            }
            let hold = HoldLeg {
                until: now.plus_ms(1),
                ..hold.clone()
            };
            let sold = self.seats.sell_at_once(&hold, self.version, now, tickets, due);
            sold.expect("the seats were found free, and the legs unused")
        };
        holds.iter().map(sell).collect()
    }

    /// After a change of seats, assigns each new ticket to the holder of the ticket that it replaces. Only this shard's
    /// tickets are changed.
    fn replace_tickets(&mut self, moved: &MoveTickets, holds: &[HoldLeg], before: &[HeldTicket]) {
        let new =
            moved.legs.iter().zip(holds).flat_map(|(leg, hold)| {
                (0..leg.want.count() as u8).map(|ordinal| ticket_id(leg.shard, hold.leg, ordinal))
            });
        for (before, after) in before.iter().zip(new) {
            self.tickets
                .set_ownership(before.id, Ownership::default(), &mut self.due);
            if after.shard() == self.shard {
                self.pass_to_holder(before, after);
            }
        }
    }

    /// Records a change of seats in the order, and updates the order's invoices, payments and store credit. `held` are
    /// the legs with the new seats.
    fn book_move(
        &mut self,
        moved: &MoveTickets,
        checked: &CheckedMove,
        held: &[HeldLeg],
        now: Timestamp,
    ) -> Result<(), Rejection> {
        let id = moved.order;
        let order = self.orders.get(&id).ok_or(Rejection::OrderUnknown)?;
        let (before, after) = (order.amount(), checked.amount);
        let freed: PlaceMask = checked.from.iter().copied().collect();
        let credit = order.credit().map(|_| {
            let needed: Money = checked.prices.iter().map(|seat| seat.credit).sum();
            order.credit_of(freed, 0) - needed
        });
        let first = order.place_count() as u8;
        let added: PlaceMask = (first..first + checked.from.len() as u8).collect();
        // Earlier releases add the seats to the first invoice if the order's other tickets cost nothing, although it
        // may exist.
        let is_invoiced = order.invoice_issued().exists() && self.version >= version::JOURNAL;
        self.begin_posting(id);
        self.correct_invoice(id, Some(freed), 0);
        self.add_moved_legs(moved, checked, held);
        if after > before && !probes::planted!(BetterSeatsUnpaid) {
            self.record_surcharge(id, after - before, method(moved), added, now);
        }
        self.refund_surplus(id, after, freed, crate::payments::Claim::default())?;
        if before.is_zero() && !is_invoiced {
            self.issue_invoice(id);
        } else {
            self.issue_further_invoice(id, checked.from.len() as u16);
        }
        if let Some(surplus) = credit {
            self.return_spent_credit(id, surplus);
        }
        Ok(())
    }

    fn add_moved_legs(&mut self, moved: &MoveTickets, checked: &CheckedMove, held: &[HeldLeg]) {
        let Some(order) = self.orders.get_mut(&moved.order) else {
            return;
        };
        for (leg, seats) in &checked.returned {
            order.return_seats(leg.leg.into(), *seats);
        }
        let to = order.place_count() as u8;
        let legs = moved.legs.iter().zip(held);
        let legs = legs.map(|(want, held)| OrderLeg::held_at_once(want, held));
        order.add_legs(legs.collect(), checked.prices.clone());
        order.add_move(Move {
            from: checked.from.clone(),
            to,
        });
    }
}

impl Order {
    /// Records a move of tickets whose new seats were already added to the order. If the order's promo code applied to
    /// an old seat, it also applies to the seat that replaces it.
    fn add_move(&mut self, moved: Move) {
        if let Some(mut used) = self.voucher() {
            let covered = moved.pairs().filter(|(from, _)| used.places.contains(*from));
            used.places = used.places.with(covered.map(|(_, to)| to).collect());
            self.set_voucher(Some(used));
        }
        let mut moves = self.moves().to_vec();
        moves.push(moved);
        self.set_moves(moves);
    }

    /// Whether this move of tickets to other seats has already been made, so that the command is a repetition.
    fn has_moved(&self, from: &[u8], command: &MoveTickets) -> bool {
        let is_same = |moved: &Move| {
            let first = self.seat_at(moved.to).map_or(0, |(leg, _)| leg);
            let made = self.legs.iter().skip(first);
            let types = self.ticket_types().into_iter().skip(moved.to.into());
            moved.from == from
                && types.zip(&command.types).all(|(kind, wanted)| kind == *wanted)
                && made.zip(&command.legs).all(|(leg, want)| leg.same_request(want))
        };
        self.moves().iter().any(is_same)
    }
}

/// The payment method with which the buyer pays the surcharge for a change of seats; empty if the box office collects
/// no surcharge.
fn method(moved: &MoveTickets) -> &str {
    match &moved.price {
        MovedPrice::Kept => "",
        MovedPrice::New { method, .. } => method,
    }
}

/// Builds the legs that hold an order's new seats in a change of seats. Their deadlines are not set yet.
fn new_legs(order: &Order, moved: &MoveTickets) -> Vec<HoldLeg> {
    let hold = |(number, leg): (usize, &LegWant)| HoldLeg {
        leg: order.leg_key(number),
        event: order.event,
        buyer: order.buyer,
        want: leg.want.clone(),
        until: Timestamp(0),
        phase: 0,
    };
    (order.legs.len()..).zip(&moved.legs).map(hold).collect()
}

fn seats_of(order: &Order, places: &[u8]) -> Vec<(LegKey, SeatMask)> {
    let seats = places.iter().filter_map(|place| order.seat_at(*place));
    seats
        .map(|(leg, ordinal)| (order.leg_key(leg), SeatMask::of(ordinal)))
        .collect()
}

/// The places of these tickets in their order. Rejects an empty list, a duplicate and an unknown ticket.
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
    if places.is_empty() {
        Err(Rejection::OrderInvalid)
    } else {
        Ok(places)
    }
}
