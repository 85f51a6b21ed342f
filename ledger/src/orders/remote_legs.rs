//! Holding of an order's legs in other shards, as part of a transaction across shards. The module has both the home
//! shard's requests and the other shards' handlers.

use std::collections::BTreeMap;

use super::Order;
use super::part::Part;
use super::validate::check_group_leg;
use crate::change::OrderRef;
use crate::command::{HoldLeg, LegWant, OpenOrder, Want};
use crate::events::ALL_PERCENT;
use crate::hooks::Privileges;
use crate::ids::{HoldGeneration, LegKey, SeatNo, SectionKey, SectionNo, ShardId, Timestamp};
use crate::limits::SEATS_PER_LEG_MAX;
use crate::outcome::{HeldLeg, Rejection};
use crate::seats::{LegState, SeatMask};
use crate::state::Ledger;
use crate::step::{Answer, Grant, Step, by_shard};
use crate::version;

/// The seats that other shards have agreed to hold for new orders, indexed by order id and leg index.
pub(crate) type RemoteLegs = BTreeMap<LegKey, HeldLeg>;

impl Ledger {
    /// Asks other shards to hold those seats of a new order that are not in the order's home shard.
    pub(super) fn ask_for_legs(
        &mut self,
        open: &OpenOrder,
        replaced: Option<&Order>,
        privileges: &Privileges,
        until: Timestamp,
    ) -> Result<RemoteLegs, Rejection> {
        // The latest deadline that the order can get. The home shard ends it on time.
        let until = match privileges.office() {
            Some(_) => until,
            None => self.transaction_deadline().plus_ms(until.since_ms(self.clock.now)),
        };
        let order = OrderRef {
            order: open.order,
            event: open.event,
            buyer: open.buyer,
        };
        let mut legs = RemoteLegs::new();
        let holds = holds(order, &open.legs, until).filter(|(shard, _)| *shard != self.shard);
        let steps = holds.map(|(shard, hold)| {
            let phase = self.limiting_phase(open, &hold.want, replaced);
            let hold = HoldLeg { phase, ..hold };
            let unblocked = privileges.unblocked(&hold.want);
            let replaced = replaced.map_or(Vec::new(), |order| legs_in(order, shard).collect());
            (
                shard,
                Step::Hold {
                    hold,
                    unblocked,
                    replaced,
                },
            )
        });
        let steps: Vec<_> = steps.collect();
        for held in self.ask(steps)?.into_iter().flat_map(|grant| grant.legs) {
            legs.insert(
                LegKey {
                    order: open.order,
                    leg: held.leg,
                },
                held,
            );
        }
        Ok(legs)
    }

    /// Asks other shards to reassign the seats that they hold for the order `before` to the orders in `parts`. Returns
    /// the new legs.
    pub(crate) fn ask_to_regroup(
        &mut self,
        before: &Order,
        parts: &[(OrderRef, &Part)],
    ) -> Result<RemoteLegs, Rejection> {
        self.check_unpinned(before)?;
        let wants: Vec<_> = parts.iter().map(|(order, part)| (*order, part.wants())).collect();
        let all = wants.iter().flat_map(|(order, legs)| holds(*order, legs, before.until));
        let groups = by_shard(all, self.shard);
        let keys: Vec<LegKey> = groups.values().flatten().map(|hold| hold.leg).collect();
        let grants = self.ask(groups.into_iter().map(|(shard, to)| {
            let from = legs_in(before, shard).map(|(leg, _)| leg).collect();
            (shard, Step::Regroup { from, to })
        }))?;
        let held: Vec<HeldLeg> = grants.into_iter().flat_map(|grant| grant.legs).collect();
        if held.len() == keys.len() {
            Ok(keys.into_iter().zip(held).collect())
        } else {
            Err(Rejection::Malformed)
        }
    }

    /// Checks that no leg of a held order is still being pinned or unpinned for an earlier payment. Otherwise the
    /// result is `Busy`.
    pub(super) fn check_unpinned(&self, order: &Order) -> Result<(), Rejection> {
        let is_busy = order.legs.iter().enumerate().any(|(number, leg)| {
            let here = self.seats.leg(order.leg_key(number));
            leg.pins_unanswered > 0 || here.is_some_and(|leg| leg.state != LegState::Held)
        });
        if is_busy { Err(Rejection::Busy) } else { Ok(()) }
    }

    /// Checks a leg that another shard asks this shard to hold. The request must fit the event's plan, and the leg's
    /// key must be unused.
    pub(crate) fn check_new_leg(&self, hold: &HoldLeg) -> Result<(), Rejection> {
        let state = self.events.get(&hold.event).ok_or(Rejection::EventUnknown)?;
        check_group_leg(&state.plan, self.shard, &hold.want)?;
        let number = usize::from(hold.leg.leg);
        self.seats.check_unused(hold.leg.order, number..number + 1)
    }

    /// Prepares [`Step::Hold`]: holds the seats that a new leg requests, except for those that the legs in `replaced`
    /// hold already.
    pub(crate) fn prepare_hold(
        &mut self,
        hold: &HoldLeg,
        unblocked: &[SeatNo],
        replaced: &[(LegKey, HoldGeneration)],
        now: Timestamp,
    ) -> Answer {
        self.check_new_leg(hold)?;
        let mut ceiling = self.ceiling(hold.event, hold.phase, &hold.want)?;
        if let Want::Seats { section, seats } = &hold.want {
            let (event, section) = (hold.event, *section);
            let key = SectionKey { event, section };
            self.seats.unblock(key, unblocked);
            let earlier = replaced.iter().filter_map(|(leg, _)| self.seats.leg(*leg));
            let earlier: Vec<HeldLeg> = earlier.map(|leg| leg.held()).collect();
            if self.version >= version::LISTINGS_COUNTED
                && ceiling != ALL_PERCENT
                && !self.adds_places(key, seats.as_slice(), &earlier)
                && !self.may_share_section(hold, section)
            {
                ceiling = ALL_PERCENT;
            }
        }
        let hold = self.with_margin(hold);
        let sources: Vec<_> = replaced.iter().map(|(leg, _)| (*leg, SeatMask(u64::MAX))).collect();
        let missing = self.seats.missing(&hold.want, &sources);
        let held = self
            .seats
            .hold_missing(&hold, missing, ceiling, now, &mut self.due, self.version)?;
        for (leg, _) in replaced {
            self.seats.extend(*leg, hold.until, &mut self.due);
        }
        Ok(Grant {
            legs: vec![held],
            ..Grant::default()
        })
    }

    /// Whether the order of a new leg may have another leg in `section`: this one is full, or follows a prepared one.
    /// The leg alone then does not show whether a replacement adds places, so a phase's share applies to the seats that
    /// the buyer does not hold yet.
    fn may_share_section(&self, hold: &HoldLeg, section: SectionNo) -> bool {
        let is_sibling = |step: &Step| match step {
            Step::Hold { hold: other, .. } if other.leg.order == hold.leg.order => {
                other.leg != hold.leg && other.want.named().is_some_and(|(of, _)| of == section)
            }
            _ => false,
        };
        self.version >= version::LARGE_ORDERS
            && (usize::from(hold.want.count()) == SEATS_PER_LEG_MAX
                || self.prepared_steps().any(|it| is_sibling(&it.step)))
    }

    /// Carries out a prepared [`Step::Hold`]: holds for the new leg all seats that this shard has promised in `grant`.
    /// These can include seats that are taken over from the legs in `replaced`.
    pub(crate) fn complete_hold(
        &mut self,
        hold: &HoldLeg,
        replaced: &[(LegKey, HoldGeneration)],
        grant: &Grant,
        now: Timestamp,
    ) {
        let Some(held) = grant.legs.first().filter(|it| !self.seats.has_granted(hold.leg, it)) else {
            return;
        };
        let replaced: Vec<LegKey> = replaced.iter().map(|(leg, _)| *leg).collect();
        let section = |leg: &LegKey| self.seats.leg(*leg).map(|it| it.section);
        let mut merged = Vec::from_iter(replaced.iter().copied().chain([hold.leg]));
        merged.retain(|leg| section(leg) == Some(held.section));
        let claims = self.seats.take_claims(merged);
        self.seats.undo_hold(hold.leg, now, &mut self.due);
        let (shard, want) = (self.shard, hold.want.clone());
        self.seats
            .lend(&replaced, &[LegWant { shard, want }], now, &mut self.due);
        self.hold_granted(hold, held, now);
        self.seats.give_claims(claims, [hold.leg]);
    }

    /// Prepares [`Step::Regroup`], which reassigns held seats from the legs `from` to the legs `to`. The legs need no
    /// lock, because only their order's home shard changes them.
    pub(crate) fn prepare_regroup(&mut self, from: &[LegKey], to: &[HoldLeg]) -> Answer {
        if from.iter().any(|leg| self.seats.leg(*leg).is_none()) {
            return Err(Rejection::HoldExpired);
        }
        for hold in to.iter().filter(|hold| !from.contains(&hold.leg)) {
            self.check_new_leg(hold)?;
        }
        let legs = to.iter().map(|hold| self.seats.promise(hold));
        Ok(Grant {
            legs: legs.collect::<Result<_, _>>()?,
            ..Grant::default()
        })
    }

    /// Carries out [`Step::Regroup`]: frees the legs `from`, and holds their seats again as the legs `to`.
    pub(crate) fn regroup(&mut self, from: &[LegKey], to: &[HoldLeg], grant: &Grant, now: Timestamp) {
        let claims = self.seats.take_claims(from.iter().copied());
        for leg in from {
            self.seats.undo_hold(*leg, now, &mut self.due);
        }
        for (hold, held) in to.iter().zip(&grant.legs) {
            self.hold_granted(hold, held, now);
        }
        self.seats.give_claims(claims, to.iter().map(|it| it.leg));
    }

    fn hold_granted(&mut self, hold: &HoldLeg, held: &HeldLeg, now: Timestamp) {
        let hold = self.with_margin(hold);
        let held = self
            .seats
            .hold_promised(&hold, held.generation, now, &mut self.due, self.version);
        // The decision has arrived long after the order's deadline. The home shard learns of the loss if it tries to
        // pin the leg.
        if held.is_err() {
            self.seats.refuse_future_holds(hold.leg, now);
        }
    }

    fn with_margin(&self, hold: &HoldLeg) -> HoldLeg {
        HoldLeg {
            until: self.leg_until(hold.leg, hold.until),
            ..hold.clone()
        }
    }
}

fn holds(order: OrderRef, legs: &[LegWant], until: Timestamp) -> impl Iterator<Item = (ShardId, HoldLeg)> + '_ {
    let OrderRef { order, event, buyer } = order;
    (0..).zip(legs).map(move |(leg, LegWant { shard, want })| {
        let (leg, want) = (LegKey { order, leg }, want.clone());
        (
            *shard,
            HoldLeg {
                leg,
                event,
                buyer,
                want,
                until,
                phase: 0,
            },
        )
    })
}

fn legs_in(order: &Order, shard: ShardId) -> impl Iterator<Item = (LegKey, HoldGeneration)> + '_ {
    let legs = order.legs.iter().enumerate().filter(move |(_, leg)| leg.shard == shard);
    legs.filter_map(|(number, leg)| Some((order.leg_key(number), leg.generation()?)))
}
