//! Who may open an order: the state of the sale, the pass of the waiting room, and the person's limits.
//!
//! The box office serves people whatever the sale does, also after it has ended, and without limits for a person.

use probes::planted;

use super::validate::check_order;
use super::vouchers::Offer;
use crate::buyers::{BuyerKey, Session};
use crate::command::{LegWant, OfficeOrder, OpenOrder, Pass, Want};
use crate::event::{EventPlan, Sale};
use crate::ids::*;
use crate::ledger::Ledger;
use crate::limits::{OFFICE_HOLD_MS_MAX, SEATS_PER_ORDER_MAX};
use crate::outcome::Rejection;
use crate::version;

/// What an order gets that may be opened.
pub(super) struct Admission {
    pub seats: u16,
    /// The turn that begins or goes on; `None` without a waiting room.
    pub session: Option<Session>,
    pub until: Timestamp,
}

impl Ledger {
    /// Changes nothing.
    pub(super) fn admit(
        &self,
        open: &OpenOrder,
        offer: Option<&Offer>,
        now: Timestamp,
    ) -> Result<Admission, Rejection> {
        let state = self.events.get(&open.event);
        let plan = &state.ok_or(Rejection::EventUnknown)?.plan;
        let office = self.office(open);
        let is_early = match plan.selling(now) {
            Err(Rejection::SaleNotOpen) if offer.is_some() && office.is_none() => true,
            Err(_) if office.is_some() && plan.rules.sale != Sale::Cancelled => false,
            answer => {
                answer?;
                false
            }
        };
        let mut others = open.legs.iter().filter(|leg| leg.shard != self.shard);
        if others.any(|leg| self.outboxes.is_full(leg.shard)) {
            return Err(Rejection::Overloaded);
        }
        if open.order.home() != self.shard {
            return Err(Rejection::WrongShard);
        }
        if let Some(office) = office {
            return self.admit_office(plan, open, office, now);
        }
        let seats = check_order(plan, open, plan.rules.order_seats_max)?;
        if is_early {
            let opens = offer.map(|offer| offer.opens_early(open, seats, now));
            if opens.transpose()? != Some(true) {
                return Err(Rejection::SaleNotOpen);
            }
            probes::reached(probes::Mark::BoughtEarly);
        }
        let key = BuyerKey {
            event: open.event,
            buyer: open.buyer,
        };
        let session = if plan.rules.queue.is_some() && !is_early {
            let with_renewal = self.version >= version::SESSIONS_BEGIN_AGAIN;
            let pass = open.pass.map(|pass| Pass {
                nobody_waits: pass.nobody_waits && with_renewal,
                ..pass
            });
            Some(self.buyers.check_pass(key, pass, now)?)
        } else {
            None
        };
        self.unpaid.check(key, now)?;
        self.buyers
            .check_allowance(key, seats, plan.rules.buyer_seats_max)?;
        if self.version >= version::STANDBY_LISTS
            && is_for_standby(plan, open, offer)
            && !planted!(StandbyPassedOver)
        {
            return Err(Rejection::NotEnoughSeats { left: 0 });
        }
        Ok(Admission {
            seats,
            session,
            until: now.plus_ms(plan.rules.hold_ms),
        })
    }

    /// How the box office opens an order; `None` for everybody else.
    pub(super) fn office(&self, open: &OpenOrder) -> Option<OfficeOrder> {
        open.office
            .filter(|_| self.version >= version::OFFICE_ORDERS)
    }

    fn admit_office(
        &self,
        plan: &EventPlan,
        open: &OpenOrder,
        office: OfficeOrder,
        now: Timestamp,
    ) -> Result<Admission, Rejection> {
        let seats = check_order(plan, open, SEATS_PER_ORDER_MAX)?;
        let latest = now.plus_ms(OFFICE_HOLD_MS_MAX);
        let is_local = open.legs.iter().all(|leg| leg.shard == self.shard);
        let key = BuyerKey {
            event: open.event,
            buyer: open.buyer,
        };
        // The ledger counts what a person has with 16 bits.
        self.buyers.check_allowance(key, seats, u16::MAX)?;
        match is_local && now < office.until && office.until <= latest {
            true => Ok(Admission {
                seats,
                session: None,
                until: office.until,
            }),
            false => Err(Rejection::OrderInvalid),
        }
    }

    /// The box office can sell seats that are not for sale otherwise.
    pub(super) fn open_blocked_seats(&mut self, event: EventId, legs: &[LegWant]) {
        for leg in legs {
            if let Want::Seats { section, seats } = &leg.want {
                let key = SectionKey {
                    event,
                    section: *section,
                };
                self.seats.unblock(key, seats.as_slice());
            }
        }
    }
}

/// Whether an order needs free seats that are for the people on the standby list. Seats that its voucher opens are no free ones.
fn is_for_standby(plan: &EventPlan, open: &OpenOrder, offer: Option<&Offer>) -> bool {
    let is_kept = |section: &SectionNo| plan.rules.standby_sections.contains(section);
    open.legs.iter().any(|leg| match &leg.want {
        Want::Seats { section, seats } => {
            let seats = seats.as_slice();
            is_kept(section) && !offer.is_some_and(|offer| offer.opens_seats(*section, seats))
        }
        Want::Standing { section, .. } => is_kept(section),
        Want::Best { sections, .. } => sections.iter().any(is_kept),
    })
}
