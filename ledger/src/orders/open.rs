//! Opening of an order in its home shard, and holding of single legs.
//!
//! Opening uses the buyer's queue pass, reduces their allowance and records the order's legs. If the home shard owns
//! all legs, the same log entry also holds their seats.
//!
//! Some orders, such as replacements, are opened in a transaction across shards. The other shards prepare their legs
//! first, and the log entry that decides the transaction then holds the home shard's seats (`remote_legs.rs`).

use probes::planted;

use super::remote_legs::RemoteLegs;
use super::terms::Admission;
use super::validate::check_leg;
use super::{LegList, Order, OrderLeg, OrderState};
use crate::buyers::BuyerKey;
use crate::change::{Change, OrderRef};
use crate::command::{CloseReason, HoldLeg, OpenOrder};
use crate::due::Due;
use crate::ids::*;
use crate::limits::PASS_DURATION_MS;
use crate::outcome::{Acceptance, HeldLeg, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    pub(crate) fn open_order(&mut self, open: &OpenOrder, now: Timestamp) -> Outcome {
        if let Some(answer) = self.answer_repeat(open) {
            return answer;
        }
        if self.transactions.is_pending(open.order) {
            return Err(Rejection::Busy);
        }
        let checkpoint = self.feed.checkpoint();
        let opened = match open.instead_of {
            Some(earlier) => self.open_instead(open, earlier, now),
            None => self.open_new_order(open, None, now),
        };
        if opened.is_ok() && open.instead_of.is_none() && open.office.is_none() {
            self.checkouts.at(open.event, now).reserved += 1;
        }
        opened.or_else(|why| {
            self.feed.roll_back(checkpoint, &mut self.seats.changes);
            self.remember_refusal(open, why, now)
        })
    }

    pub(super) fn open_new_order(&mut self, open: &OpenOrder, replaced: Option<&Order>, now: Timestamp) -> Outcome {
        let mut privileges = self.privileges(open, now);
        let Admission { seats, session, until } = self.admit(open, replaced, &privileges, now)?;
        let key = BuyerKey {
            event: open.event,
            buyer: open.buyer,
        };
        self.before_seats_held(open, &privileges)?;
        let is_local = open.legs.iter().all(|leg| leg.shard == self.shard);
        let is_transaction = !is_local && (privileges.are_any() || replaced.is_some());
        let remote = if is_transaction {
            self.ask_for_legs(open, replaced, &privileges, until)?
        } else {
            RemoteLegs::new()
        };
        if self.confirm_privileges(open, replaced, &mut privileges)? {
            self.admit(open, replaced, &privileges, now)?;
            self.before_seats_held(open, &privileges)?;
        }
        let order = OrderRef {
            order: open.order,
            event: open.event,
            buyer: open.buyer,
        };
        self.record_change(Change::OrderOpened { order });
        let (legs, state) = if is_local || is_transaction {
            let legs = self.hold_in_place(open, replaced, &remote, now, until)?;
            self.commit_steps();
            self.record_change(Change::OrderHeld { order, until });
            (legs, OrderState::Held)
        } else {
            let requested = |leg: usize| Ok::<_, Rejection>(OrderLeg::requested(&open.legs[leg]));
            let legs = LegList::make(open.legs.len(), requested)?;
            (legs, OrderState::Opening { driven: false })
        };
        let mut order = Order::new(open, legs, state, now, until, self.version);
        // A buyer needs their own pass for a replacement.
        if let Some(earlier) = self.continued_without_pass(open, replaced, &privileges) {
            order.set_pass_owner(self.pass_owner_after(earlier));
        }
        let session = session.filter(|_| !planted!(PassNotSpent));
        let turn = |event| BuyerKey { event, ..key };
        if let Some((room, session)) = session
            && self.version >= version::FIRST_ORDERS_COUNTED
            && self.buyers.get(turn(room)).session.is_none()
        {
            let admitted_at = session.until.0.saturating_sub(PASS_DURATION_MS);
            let choosing_ms = now.since_ms(Timestamp(admitted_at));
            self.seats.count_first_order(room, choosing_ms, now, &mut self.due);
        }
        let own = session.filter(|(room, _)| *room == open.event);
        self.buyers.take(key, seats, own.map(|(_, session)| session));
        if let Some((phase, session)) = session.filter(|_| own.is_none()) {
            self.buyers.take(turn(phase), 0, Some(session));
        }
        if let Some(at) = order.deadline() {
            self.due.set(at, Due::Order(order.id));
        }
        let acceptance = order.acceptance();
        self.orders.insert(order);
        self.on_order_opened(open, replaced, &privileges, now);
        Ok(acceptance)
    }

    /// The answer to a repeated `OpenOrder`: the order's present state, even if the sale has closed since. `None` for a
    /// new order.
    fn answer_repeat(&self, open: &OpenOrder) -> Option<Outcome> {
        if let Some(order) = self.orders.get(&open.order) {
            let same = order.same_content(open);
            return Some(if same {
                probes::reached(probes::Mark::OrderOpenedAgain);
                Ok(order.acceptance())
            } else {
                probes::reached(probes::Mark::KeyReused);
                Err(Rejection::OrderExistsWithDifferentContent)
            });
        }
        if let Some(closed) = self.closed.get(open.order) {
            return Some(Err(if closed.same_content(open) {
                probes::reached(probes::Mark::ClosedOrderOpenedAgain);
                Rejection::OrderClosed { why: closed.why }
            } else {
                Rejection::OrderExistsWithDifferentContent
            }));
        }
        // The order was forgotten, and money of it is still being returned.
        if self.version >= version::PAYMENTS_TOLD_APART && self.payments.has_any(open.order) {
            let why = CloseReason::PaymentCancelled;
            return Some(Err(Rejection::OrderClosed { why }));
        }
        self.answer_refused(open)
    }

    /// Holds the seats of all of a new order's legs that belong to this shard. If one leg is refused, the legs held so
    /// far are released again, so that nothing has changed.
    fn hold_in_place(
        &mut self,
        open: &OpenOrder,
        replaced: Option<&Order>,
        remote: &RemoteLegs,
        now: Timestamp,
        until: Timestamp,
    ) -> Result<LegList, Rejection> {
        let key = |leg: usize| LegKey {
            order: open.order,
            leg: leg as u8,
        };
        LegList::make(open.legs.len(), |leg| {
            if let Some(held) = remote.get(&key(leg)) {
                return Ok(OrderLeg::held_at_once(&open.legs[leg], held));
            }
            let phase = self.limiting_phase(open, &open.legs[leg].want, replaced);
            let ceiling = self.ceiling(open.event, phase, &open.legs[leg].want)?;
            let hold = HoldLeg {
                leg: key(leg),
                event: open.event,
                buyer: open.buyer,
                want: open.legs[leg].want.clone(),
                until,
                phase,
            };
            let held = self
                .seats
                .hold_below(ceiling, &hold, now, &mut self.due, false, self.version);
            match held {
                Ok(held) => Ok(OrderLeg::held_at_once(&open.legs[leg], &held)),
                Err(why) => {
                    probes::reached(probes::Mark::LegsUndone);
                    for held in 0..leg {
                        planted!(RefusedOrderKeepsLegs => break);
                        self.seats.undo_hold(key(held), now, &mut self.due);
                    }
                    Err(why)
                }
            }
        })
    }

    /// Holds the seats of one leg in this shard. The order's home may be this shard or another one.
    ///
    /// Several API servers can work on the same order at the same time, so a refusal is final and is remembered.
    /// Otherwise one server could get the seats and tell the buyer that the order is held, while another server ends
    /// the order because its own request was refused (P8, ADR 0008).
    pub(crate) fn hold_leg(&mut self, hold: &HoldLeg, now: Timestamp) -> Outcome {
        match self.try_hold_leg(hold, now) {
            Ok(held) => Ok(Acceptance::LegHeld(held)),
            Err(why) if depends_on_time(why, self.version) && !planted!(RefusalForgotten) => {
                let LegKey { order, .. } = hold.leg;
                if order.home() == self.shard {
                    self.end_order(order, CloseReason::Refused, now);
                } else {
                    self.seats.refuse_future_holds(hold.leg, now);
                }
                Ok(Acceptance::LegRefused(why))
            }
            Err(why) => Err(why),
        }
    }

    fn try_hold_leg(&mut self, hold: &HoldLeg, now: Timestamp) -> Result<HeldLeg, Rejection> {
        let home = hold.leg.order.home();
        let plan = &self.events.get(&hold.event).ok_or(Rejection::EventUnknown)?.plan;
        check_leg(plan, self.shard, &hold.want, self.version)?;
        let mut hold = hold.clone();
        if home == self.shard {
            self.check_local_leg(hold.leg)?;
            // The request can be older than an extension of the order.
            if self.version >= version::HOME_LEGS
                && let Some(order) = self.orders.get(&hold.leg.order)
            {
                hold.until = hold.until.max(order.until);
            }
        }
        // The deadline set by the home shard decides whether a hold may begin. Only its end has a margin.
        if now >= hold.until && self.seats.leg(hold.leg).is_none() {
            return Err(Rejection::HoldExpired);
        }
        hold.until = self.leg_until(hold.leg, hold.until);
        // A repeated request gets the earlier answer, also after its phase was deleted.
        let is_limited = hold.phase > 0 && self.seats.leg(hold.leg).is_none();
        let ceiling = self.ceiling(hold.event, if is_limited { hold.phase } else { 0 }, &hold.want)?;
        self.seats
            .hold_below(ceiling, &hold, now, &mut self.due, home != self.shard, self.version)
    }

    /// Checks that a leg may be held for an order whose home is this shard. The order must still exist, because the
    /// hold of such a leg has no deadline of its own and ends only when the order ends.
    fn check_local_leg(&self, leg: LegKey) -> Result<(), Rejection> {
        match self.orders.get(&leg.order) {
            // Held before; `SeatTable::hold` repeats the answer.
            Some(_) if self.seats.leg(leg).is_some() => Ok(()),
            Some(order) if order.is_hold() && usize::from(leg.leg) < order.legs.len() => Ok(()),
            Some(_) | None => Err(Rejection::LegEnded),
        }
    }
}

/// Whether a request to hold a leg, which was refused with `why`, could succeed if it were repeated later. For example,
/// a taken seat can become available again.
///
/// The caller makes these refusals final. Several API servers may send the same request for one order, and they must
/// not get different answers.
fn depends_on_time(why: Rejection, version: u16) -> bool {
    // The home shard can have an added area before the area's own shard.
    let may_be_added = matches!(why, Rejection::SectionUnknown { .. }) && version >= version::AREAS;
    may_be_added
        || matches!(
            why,
            Rejection::EventUnknown
                | Rejection::HoldExpired
                | Rejection::NotEnoughSeats { .. }
                | Rejection::SeatNotAvailable { .. }
        )
}
