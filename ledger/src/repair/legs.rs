//! Comparison of orders with their legs in other shards during a repair (P1, P2).
//!
//! The records of a shard that is not under repair are trusted for its own orders and seats. If two orders have the
//! same seat, a sold order wins over an unsold order. Otherwise the order that got the seat later wins, because the
//! earlier order must have released the seat in the lost log entries.

use std::collections::BTreeSet;

use probes::planted;

use super::shards::{Round, Shards};
use crate::command::{HoldLeg, RepairStep, Want};
use crate::ids::*;
use crate::messages::Message;
use crate::orders::{Order, OrderState};
use crate::outcome::{HeldLeg, LegSeats};
use crate::seats::{Leg, LegState, SeatMask, TicketState, ticket_id};
use crate::state::Ledger;

/// Plans the repair steps that free the seats of orphaned legs. A leg is orphaned if the home shard of its order has no
/// record of the leg.
pub(super) fn free_orphans(shards: &Shards<'_>, round: &mut Round) {
    for plan in shards.events().filter(|plan| shards.is_complete(plan)) {
        for ledger in shards.all() {
            let mut legs: Vec<Leg> = ledger.seats.legs_of(plan.event).collect();
            legs.sort_unstable_by_key(|leg| leg.key);
            for leg in legs {
                free_if_orphan(shards, ledger, &leg, round);
            }
        }
    }
}

fn free_if_orphan(shards: &Shards<'_>, ledger: &Ledger, leg: &Leg, round: &mut Round) {
    let (key, generation, home) = (leg.key, leg.generation, leg.key.order.home());
    let free = (ledger.shard, RepairStep::Free { leg: key, generation });
    if leg.state == LegState::Releasing {
        return round.steps.extend(shards.is_closed(ledger.shard).then_some(free));
    }
    if !shards.may_differ(ledger.shard, home) {
        return;
    }
    let order = shards.order(key.order).filter(|order| has_seats(order));
    let part = order.and_then(|order| order.legs.get(usize::from(key.leg)));
    match part.filter(|it| it.shard == ledger.shard).map(|it| it.generation()) {
        Some(Some(known)) if known == generation => {}
        // The order is still being opened.
        Some(None) if leg.state == LegState::Held => {}
        // The order was divided or paid in the lost entries.
        Some(known) if known.is_none_or(|known| known < generation) => {
            order
                .into_iter()
                .for_each(|it| shards.evict(it, it.leg_tickets(key.leg.into()), round));
        }
        _ if leg.state != LegState::Sold => round.steps.push(free),
        _ => {
            let has_ended = shards
                .get(home)
                .is_some_and(|home| home.order(key.order).is_some() || home.closed_order(key.order).is_some());
            if shards.is_closed(home) && (order.is_some() || !has_ended) {
                round.lose_seats(leg);
            }
            round.handle(home, ledger, Message::Release { leg: key });
        }
    }
}

pub(super) fn has_seats(order: &Order) -> bool {
    !matches!(order.state(), OrderState::Refunding | OrderState::Refunded)
}

/// A leg as the order's home shard records it, to be compared with the shard of its seats.
struct Claim<'a> {
    home: &'a Ledger,
    order: &'a Order,
    /// The ledger of the shard that owns the leg's seats.
    ledger: &'a Ledger,
    held: HeldLeg,
}

/// Plans the repair steps that restore legs which an order's home shard has recorded, but the shard of the seats has
/// lost. If `is_sold` is `true`, only sold orders are examined; otherwise only unsold orders.
pub(super) fn reinstate(shards: &Shards<'_>, is_sold: bool, round: &mut Round) {
    let mut claims = Vec::new();
    for plan in shards.events().filter(|plan| shards.is_complete(plan)) {
        for home in shards.all() {
            let orders = home.orders_of(plan.event);
            for order in orders.filter(|it| has_seats(it) && it.is_sold() == is_sold) {
                claims.extend((0..).zip(order.legs.iter()).filter_map(|(number, leg)| {
                    let ledger = shards.get(leg.shard)?;
                    let held = leg.held(number)?;
                    let claim = Claim {
                        home,
                        order,
                        ledger,
                        held,
                    };
                    shards.may_differ(home.shard, leg.shard).then_some(claim)
                }));
            }
        }
    }
    // In the order in which the seats were held, so that an earlier leg returns a seat before a later one takes it.
    claims.sort_unstable_by_key(|it| (it.held.generation, it.key()));
    let mut touched = BTreeSet::new();
    for claim in claims {
        let seats = claim.seats().iter().map(|seat| (claim.section(), *seat));
        let seats: Vec<_> = seats.collect();
        let before = round.steps.len();
        if !seats.iter().any(|seat| touched.contains(seat)) {
            claim.reinstate(shards, round);
        }
        if round.steps.len() > before || seats.iter().any(|seat| touched.contains(seat)) {
            touched.extend(seats);
        }
    }
}

impl Claim<'_> {
    fn key(&self) -> LegKey {
        self.order.leg_key(self.held.leg.into())
    }

    fn section(&self) -> SectionKey {
        let (event, section) = (self.order.event, self.held.section);
        SectionKey { event, section }
    }

    /// The numbered seats of the leg; empty in a standing section.
    fn seats(&self) -> &[SeatNo] {
        match &self.held.seats {
            LegSeats::Numbered(seats) => seats.as_slice(),
            LegSeats::Standing(_) => &[],
        }
    }

    fn returned(&self) -> SeatMask {
        self.order.returned_seats(self.held.leg.into())
    }

    fn is_pinned(&self) -> bool {
        self.order.accepts_payment_results() || self.order.legs[usize::from(self.held.leg)].pinned
    }

    fn send(&self, message: Message, round: &mut Round) {
        round.handle(self.home.shard, self.ledger, message);
    }

    /// Plans the repair step that takes `seats` away from this leg's order. A paid order loses the tickets for these
    /// seats, and an unpaid order ends. Nothing is planned if the order has already returned all of these seats.
    fn give_up(&self, shards: &Shards<'_>, seats: SeatMask, round: &mut Round) {
        let ticket = |ordinal| ticket_id(self.ledger.shard, self.key(), ordinal);
        let tickets: Vec<_> = seats.without(self.returned()).ordinals().map(ticket).collect();
        if !tickets.is_empty() {
            shards.evict(self.order, tickets, round);
        }
    }

    fn reinstate(&self, shards: &Shards<'_>, round: &mut Round) {
        let (key, all) = (self.key(), SeatMask::first(self.held.seats.count()));
        let found = self.ledger.seats.leg(key);
        let found = found.filter(|leg| leg.state != LegState::Releasing);
        let state = match found {
            Some(leg) if leg.returned.without(self.returned()) != SeatMask::default() => {
                return self.give_up(shards, leg.returned, round);
            }
            // The order was paid in the lost entries, and not at the provider.
            Some(leg) if leg.state == LegState::Sold && !self.order.accepts_payment_results() => {
                return self.give_up(shards, all, round);
            }
            Some(leg) => leg.state,
            None if self.has_ended() => return self.give_up(shards, all, round),
            None => LegState::Held,
        };
        if state != LegState::Sold && !self.evict_rivals(shards, round) {
            return;
        }
        let (hold, generation) = (self.hold(), self.held.generation);
        if found.is_none() {
            let step = RepairStep::Reinstate { hold, generation };
            round.steps.push((self.ledger.shard, step));
        }
        self.update(state, found, round);
    }

    /// Tells why a leg is missing in the shard that owns its seats: `true` if the leg has ended normally, and `false`
    /// if the shard has lost the leg with its newest log entries.
    fn has_ended(&self) -> bool {
        let first = ticket_id(self.ledger.shard, self.key(), 0);
        let ticket = self.ledger.tickets().get(first);
        self.ledger.closed_since.is_none()
            || ticket.is_some_and(|it| it.state == TicketState::Void)
            || self.ledger.check_new_leg(&self.hold()).is_err()
            || planted!(LostLegForgotten)
    }

    fn hold(&self) -> HoldLeg {
        let section = self.held.section;
        let until = self.order.until.max(self.ledger.now());
        HoldLeg {
            leg: self.key(),
            event: self.order.event,
            buyer: self.order.buyer,
            want: match self.held.seats {
                LegSeats::Numbered(seats) => Want::Seats { section, seats },
                LegSeats::Standing(count) => Want::Standing { section, count },
            },
            until: self.ledger.leg_until(self.key(), until),
            phase: 0,
        }
    }

    /// Resolves conflicts during a repair in which other orders have the same seats as this leg. A sold order keeps a
    /// seat against an unsold order, and otherwise the newer hold keeps it. Returns `true` if there is no conflict.
    fn evict_rivals(&self, shards: &Shards<'_>, round: &mut Round) -> bool {
        let (section, table) = (self.section(), &self.ledger.seats);
        let rank = (self.order.is_sold(), self.held.generation);
        // The commit of a later payment asks for listed tickets by itself.
        let takes_listed = self.order.is_sold() || self.is_pinned() && !self.order.has_listed_seats();
        let mut rivals = Vec::new();
        for (ordinal, seat) in (0..).zip(self.seats()) {
            let listed = table.ticket_on_sale(section, *seat).filter(|_| takes_listed);
            let listed = listed.and_then(|ticket| table.leg(ticket.leg_key()));
            let legs = listed.into_iter().chain(table.leg_of_seat(section, *seat));
            for leg in legs.filter(|leg| leg.key != self.key()) {
                let Some(order) = shards.order(leg.key.order) else {
                    continue;
                };
                let is_listed = listed.is_some_and(|it| it.key == leg.key);
                if (order.is_sold() && !is_listed, leg.generation) > rank {
                    let seats = if self.returned().contains(ordinal) {
                        SeatMask::first(self.held.seats.count())
                    } else {
                        SeatMask::of(ordinal)
                    };
                    self.give_up(shards, seats, round);
                    return false;
                }
                let mut tickets = order.leg_tickets(leg.key.leg.into());
                let has_seat = |id: &TicketId| self.ledger.tickets().get(*id).map(|it| it.seat);
                tickets.retain(|id| has_seat(id) == Some(Some(*seat)));
                rivals.push((order, tickets));
            }
        }
        let is_free = rivals.is_empty();
        for (order, tickets) in rivals {
            shards.evict(order, tickets, round);
        }
        is_free
    }

    /// Plans the messages that bring a leg from its present `state` to the state that its order expects, for example
    /// pinned or sold. A message is also repeated if the order is still waiting for its answer.
    fn update(&self, state: LegState, found: Option<Leg>, round: &mut Round) {
        let (leg, number, until) = (self.key(), usize::from(self.held.leg), self.order.until);
        let count = |from, to, wanted: &dyn Fn(&Message) -> bool| {
            Shards::undelivered(from, to).filter(|it| wanted(it.1)).count()
        };
        let pin = Message::Pin {
            leg,
            generation: self.held.generation,
        };
        let unanswered = usize::from(self.order.legs[number].pins_unanswered);
        let lacks_answer = unanswered > 0
            && self.home.closed_since.is_none()
            && unanswered > count(self.home, self.ledger, &|it| *it == pin);
        if lacks_answer || state == LegState::Held && self.is_pinned() {
            self.send(pin, round);
        } else if state == LegState::Pinned && self.order.is_hold() {
            self.send(Message::Unpin { leg, until }, round);
        } else if state == LegState::Held && found.is_some_and(|it| it.until < self.ledger.leg_until(leg, until)) {
            self.send(Message::Extend { leg, until }, round);
        }
        let is_answer = |it: &Message| matches!(it, Message::LegSold { leg: sold, .. } if *sold == leg);
        let lacks_tickets =
            || self.order.leg_tickets(number).is_empty() && count(self.ledger, self.home, &is_answer) == 0;
        if self.order.is_sold() && (state != LegState::Sold || lacks_tickets()) {
            self.send(Message::Sell { leg }, round);
        }
        let seats = self.returned();
        if found.map_or(SeatMask::default(), |it| it.returned) != seats {
            self.send(Message::ReturnSeats { leg, seats }, round);
        }
    }
}
