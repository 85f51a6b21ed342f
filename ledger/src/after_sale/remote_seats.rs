//! The sale of the new seats when tickets are moved to seats outside the order's home shard
//! ([`Step::Sell`](crate::step::Step::Sell)).

use crate::command::{HoldLeg, LegWant, Want};
use crate::events::ALL_PERCENT;
use crate::ids::{LegKey, TicketId, Timestamp};
use crate::outcome::Rejection;
use crate::quotas::Claimant;
use crate::seats::{Ownership, Pins, SeatMask};
use crate::state::Ledger;
use crate::step::{Answer, Grant, HeldTicket};

impl Ledger {
    /// Prepares a change of seats in the shard that has the new seats. The new seats are pinned, so that no other buyer
    /// can take them. Seats that the moved tickets already occupy are not pinned.
    pub(crate) fn prepare_sale(&mut self, hold: &HoldLeg, given_back: &[(LegKey, SeatMask)], now: Timestamp) -> Answer {
        self.check_new_leg(hold)?;
        self.seats
            .check_move(hold.event, std::iter::once(&hold.want), given_back)?;
        let missing = self.seats.missing(&hold.want, given_back);
        let bought = missing.as_ref().and_then(Want::named);
        let refunds = self.plan_resale_refunds(hold.event, bought, Pins::Sold, given_back)?;
        let (shard, want) = (self.shard, hold.want.clone());
        self.unblock_requested_seats(hold.event, &[LegWant { shard, want }]);
        let held = self.seats.hold_missing(
            &for_a_moment(hold, now),
            missing,
            ALL_PERCENT,
            now,
            &mut self.due,
            self.version,
        )?;
        if let Some(leg) = self.seats.leg(hold.leg) {
            self.seats.pin(hold.leg, leg.generation, now, &mut self.due)?;
        }
        Ok(Grant {
            legs: vec![held],
            refunds,
            ..Grant::default()
        })
    }

    pub(crate) fn complete_sale(&mut self, hold: &HoldLeg, moved: &[HeldTicket], grant: &Grant, now: Timestamp) {
        self.void_resold(&grant.refunds, now);
        // Going on would leave a paid order without its seats.
        let sold = self
            .sell_granted(hold, grant, now)
            .expect("each seat was pinned, or its ticket was locked");
        for (before, after) in moved.iter().zip(sold) {
            self.pass_to_holder(before, after);
        }
    }

    fn sell_granted(&mut self, hold: &HoldLeg, grant: &Grant, now: Timestamp) -> Result<Vec<TicketId>, Rejection> {
        let (seats, due) = (&mut self.seats, &mut self.due);
        if let Some(held) = grant.legs.first().filter(|it| !seats.has_granted(hold.leg, it)) {
            seats.undo_hold(hold.leg, now, due);
            seats.hold_promised(&for_a_moment(hold, now), held.generation, now, due, self.version)?;
            seats.pin(hold.leg, held.generation, now, due)?;
        }
        seats.sell(hold.leg, now, &mut self.tickets, due)
    }

    /// After a change of seats, assigns the new ticket `after` to the person who held the old ticket `before`. A
    /// pending offer to transfer the old ticket is not copied.
    pub(super) fn pass_to_holder(&mut self, before: &HeldTicket, after: TicketId) {
        if let Some((holder, home)) = before.holder.zip(before.home) {
            self.claim_home(before.event, Claimant::Person(holder), home);
        }
        let ownership = Ownership {
            holder: before.holder,
            ..Ownership::default()
        };
        self.tickets.set_ownership(after, ownership, &mut self.due);
    }
}

/// A copy of `hold` with a deadline 1 ms from now. This is enough because the caller pins the seats in the same
/// command, which removes the deadline.
fn for_a_moment(hold: &HoldLeg, now: Timestamp) -> HoldLeg {
    HoldLeg {
        until: now.plus_ms(1),
        ..hold.clone()
    }
}
