//! Admission checks for box office orders. These orders can be opened even if the public sale is closed. They are
//! exempt from the limits per buyer, and can hold blocked seats.

use crate::buyers::BuyerKey;
use crate::command::{LegWant, OfficeOrder, OpenOrder, Want};
use crate::events::EventPlan;
use crate::ids::*;
use crate::limits::{OFFICE_HOLD_MS_MAX, SEATS_PER_ORDER_MAX};
use crate::orders::{Admission, check_group_legs, check_order};
use crate::outcome::Rejection;
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// The terms of a box office order; `None` for other orders.
    pub(crate) fn office_terms(&self, open: &OpenOrder) -> Option<OfficeOrder> {
        open.office.clone().filter(|_| self.version >= version::OFFICE_ORDERS)
    }

    pub(crate) fn admit_office(
        &self,
        plan: &EventPlan,
        open: &OpenOrder,
        office: &OfficeOrder,
        now: Timestamp,
    ) -> Result<Admission, Rejection> {
        let seats = if self.version >= version::RESERVATIONS {
            check_group_legs(plan, &open.legs)? - plan.extras_among(&open.legs)
        } else {
            check_order(plan, open, SEATS_PER_ORDER_MAX, self.version)?
        };
        self.check_reservation(plan, open, office, now)?;
        let latest = now.plus_ms(OFFICE_HOLD_MS_MAX);
        let is_local = open.legs.iter().all(|leg| leg.shard == self.shard);
        let key = BuyerKey {
            event: open.event,
            buyer: open.buyer,
        };
        // The ledger counts a buyer's seats with 16 bits.
        self.buyers.check_allowance(key, seats, u16::MAX)?;
        if (is_local || self.has_transactions()) && now < office.until && office.until <= latest {
            Ok(Admission {
                seats,
                session: None,
                until: office.until,
            })
        } else {
            Err(Rejection::OrderInvalid)
        }
    }

    /// Unblocks the seats that a box office request names, because the box office can sell seats that are not on public
    /// sale.
    pub(crate) fn unblock_requested_seats(&mut self, event: EventId, legs: &[LegWant]) {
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
