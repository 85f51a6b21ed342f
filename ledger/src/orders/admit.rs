//! Admission checks for a new order: the state of the sale, the pass of the waiting room, and the buyer's limits.

use super::areas::check_areas;
use super::terms::Admission;
use super::validate::check_order;
use super::{Order, PassOwner};
use crate::buyers::BuyerKey;
use crate::command::{OpenOrder, QueuePass};
use crate::events::Area;
use crate::hooks::Privileges;
use crate::ids::*;
use crate::outcome::Rejection;
use crate::quotas::Counter;
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Runs all admission checks for a new order and returns its terms, without changing any state.
    pub(super) fn admit(
        &self,
        open: &OpenOrder,
        replaced: Option<&Order>,
        privileges: &Privileges,
        now: Timestamp,
    ) -> Result<Admission, Rejection> {
        let state = self.events.get(&open.event);
        let plan = &state.ok_or(Rejection::EventUnknown)?.plan;
        let phase = self.open_phase(open, now)?;
        let key = BuyerKey {
            event: open.event,
            buyer: open.buyer,
        };
        let needs_pass = open.legs.is_empty() || plan.needs_pass(&open.legs);
        // A buyer with tickets from a presale can add extras.
        let adds_extras = !needs_pass
            && self.buyers.get(key).seats > 0
            && open
                .legs
                .iter()
                .all(|it| plan.area_of(&it.want).is_some_and(Area::is_extra));
        let is_presale = match plan.selling(now) {
            Ok(()) => false,
            Err(Rejection::SaleNotOpen) if phase.is_some() || adds_extras => false,
            Err(why) => privileges.check_outside_sale(plan, why)?,
        };
        let mut others = open.legs.iter().filter(|leg| leg.shard != self.shard);
        if others.any(|leg| self.outboxes.is_full(leg.shard)) {
            return Err(Rejection::Overloaded);
        }
        if open.order.home() != self.shard {
            return Err(Rejection::WrongShard);
        }
        if let Some(terms) = self.special_terms(plan, open, privileges, now)? {
            return Ok(terms);
        }
        let seats = check_order(plan, open, plan.rules.order_seats_max, self.version)?;
        if is_presale {
            privileges.check_presale(plan, open, now)?;
        }
        if needs_pass && phase.is_none() && !is_presale && now < plan.rules.phases_until() {
            return Err(Rejection::PassRequired);
        }
        let room = phase.or(plan.rules.queue.as_ref().map(|_| open.event));
        let session = if let Some(event) = room.filter(|_| needs_pass && !is_presale) {
            let with_renewal = self.version >= version::SESSIONS_BEGIN_AGAIN;
            let pass = open.pass.map(|pass| QueuePass {
                nobody_waits: pass.nobody_waits && with_renewal,
                ..pass
            });
            let room_shard = self.event(event).map(|it| it.plan.rules.waiting_room_shard);
            let may_be_lost = room_shard.is_some_and(|it| self.may_have_lost_passes(it));
            let key = BuyerKey { event, ..key };
            let paused_since = self.pause(event).map(|it| it.since);
            let session = self.buyers.check_pass(key, pass, may_be_lost, paused_since, now)?;
            Some((event, session))
        } else {
            None
        };
        self.check_cooldown(key)?;
        for buyer in self.other_accounts(open.event, open.buyer) {
            self.check_cooldown(BuyerKey { buyer, ..key })?;
        }
        let received = if self.version >= version::JOURNAL {
            self.other_tickets_of(open.event, open.buyer)
        } else {
            0
        };
        let handed_over = open.pass.map_or(0, |pass| {
            let (buyer, phase) = (open.buyer, QueuePass::phase_of(Some(pass)));
            self.seats_handed_over(open.event, PassOwner { buyer, phase })
        });
        let of_mailbox = self.count_of_other_accounts(open.event, Counter::person(open.buyer));
        let of_mailbox = u16::try_from(of_mailbox).unwrap_or(u16::MAX);
        let others = received.saturating_add(handed_over).saturating_add(of_mailbox);
        let max = plan.rules.buyer_seats_max.saturating_sub(others);
        if !(probes::planted!(ExtraLiftsLimit) && plan.extras_among(&open.legs) > 0) {
            self.buyers.check_allowance(key, seats, max)?;
        }
        let latest = check_areas(plan, open, replaced, privileges, now)?;
        self.check_reserved_sections(plan, open, privileges)?;
        Ok(Admission {
            seats,
            session,
            until: now.plus_ms(plan.rules.hold_ms).min(latest),
        })
    }

    /// The id of the sale phase whose waiting room has issued the queue pass in the request `open`. `None` if the
    /// request has no pass from a sale phase. The request is rejected if that phase is not selling tickets now.
    fn open_phase(&self, open: &OpenOrder, now: Timestamp) -> Result<Option<EventId>, Rejection> {
        let number = QueuePass::phase_of(open.pass);
        if number == 0 {
            return Ok(None);
        }
        let phase = self.phase(open.event, number).ok_or(Rejection::EventUnknown)?;
        if phase.rules.has_phase_ended(now) && !probes::planted!(EndedPhaseAdmits)
            || self.archive.is_sealed(phase.event)
        {
            return Err(Rejection::PassExpired);
        }
        phase.selling(now).map(|()| Some(phase.event))
    }
}
