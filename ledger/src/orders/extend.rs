//! Extension of holds after an outage, in which buyers could not pay (P5).
//!
//! While holds exist, the clock advances at least every
//! [`CLOCK_INTERVAL_MS_MAX`](crate::limits::CLOCK_INTERVAL_MS_MAX), so a larger gap indicates an outage.

use std::ops::Range;

use probes::planted;

use crate::change::Change;
use crate::due::Due;
use crate::ids::*;
use crate::limits::{HOLD_EXTENSION_MS_MAX, LEG_EXPIRY_MARGIN_MS, OUTAGE_MS_MIN};
use crate::messages::Message;
use crate::outcome::{Acceptance, Outcome};
use crate::seats::LegState;
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Extends holds after an outage, during which buyers could not pay. `before` is the ledger's last time before the
    /// outage. Only holds that had not expired by then are extended.
    pub(crate) fn extend_holds(&mut self, before: Timestamp, now: Timestamp) -> Outcome {
        planted!(BudgetRefillsOnFailover => self.unpaid = crate::buyers::UnpaidOrders::default());
        let gap = now.since_ms(before);
        if gap <= OUTAGE_MS_MIN {
            return Ok(Acceptance::HoldsExtended { holds: 0, by_ms: 0 });
        }
        let by_ms = gap.min(HOLD_EXTENSION_MS_MAX);
        let live: Vec<Due> = self.due.iter().map(|(_, due)| due).collect();
        let mut holds = 0;
        for due in live {
            let extended = match due {
                Due::Order(order) => self.extend_order(order, before, by_ms),
                Due::Leg(leg) => self.extend_leg(leg, before, by_ms),
                Due::WaitingRoom(_) | Due::Stock(_) | Due::Resale(_) => false,
            };
            holds += u32::from(extended);
        }
        let by_ms = if holds == 0 { 0 } else { by_ms };
        Ok(Acceptance::HoldsExtended { holds, by_ms })
    }

    fn extend_order(&mut self, id: OrderId, before: Timestamp, by_ms: u64) -> bool {
        let Some(order) = self.orders.get(&id) else {
            return false;
        };
        if !order.is_hold() || before >= order.until {
            return false;
        }
        probes::reached(probes::Mark::HoldExtended);
        // The opening time moves too, so that the outage does not use up the grace period for the API server's report.
        let (opened_at, until) = (order.opened_at().plus_ms(by_ms), order.until.plus_ms(by_ms));
        self.postpone_deadline(id, opened_at..until);
        true
    }

    /// Changes the period for which an order is held. The order's deadline becomes `hold.end`. Its `opened_at` becomes
    /// `hold.start`, but is never more than `u32::MAX` ms before the deadline.
    ///
    /// The deadlines of the order's legs are not changed. A leg with a later deadline is harmless, because the order
    /// releases its legs when it expires.
    pub(crate) fn set_deadline(&mut self, id: OrderId, hold: Range<Timestamp>) {
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        let until = hold.end;
        order.change(&mut self.due, |order| {
            order.until = until;
            order.hold_ms = u32::try_from(until.since_ms(hold.start)).unwrap_or(u32::MAX);
        });
        let extended = Change::OrderExtended {
            order: order.reference(),
            until,
        };
        self.feed.record(&mut self.seats.changes, extended);
    }

    /// Moves an order's deadline to a later time with [`Self::set_deadline`], and extends its legs to that time too.
    pub(crate) fn postpone_deadline(&mut self, id: OrderId, hold: Range<Timestamp>) {
        let until = hold.end;
        self.set_deadline(id, hold);
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        for (number, leg) in order.legs.iter().enumerate() {
            let key = order.leg_key(number);
            // A leg in this shard has no margin, so it must not wait for the message.
            if order.is_local() || leg.shard == self.shard && self.version >= version::HOME_LEGS {
                self.seats.extend(key, until, &mut self.due);
            }
            if !order.is_local() {
                self.outboxes.send(leg.shard, Message::Extend { leg: key, until });
            }
        }
    }

    fn extend_leg(&mut self, leg: LegKey, before: Timestamp, by_ms: u64) -> bool {
        let Some(until) = self
            .seats
            .leg(leg)
            .filter(|leg| leg.state == LegState::Held)
            .map(|leg| leg.until)
        else {
            return false;
        };
        if before >= until {
            return false;
        }
        self.seats.extend(leg, until.plus_ms(by_ms), &mut self.due);
        true
    }

    /// The time at which this shard lets a leg's hold expire. `until` is the deadline of the leg's order.
    ///
    /// If this shard is the order's home, the result is `until`. Otherwise a safety margin is added, because the home
    /// shard decides when the order ends. Without the margin, the hold could end too early if this shard's clock is
    /// fast, or if a message that extends the deadline is delayed.
    pub(crate) fn leg_until(&self, leg: LegKey, until: Timestamp) -> Timestamp {
        if leg.order.home() == self.shard || planted!(LegEndsByItself) {
            until
        } else {
            until.plus_ms(LEG_EXPIRY_MARGIN_MS)
        }
    }
}
