//! Atomic replacement of a buyer's held order by a new order. At any time, the buyer has exactly one of the two orders.
//!
//! The new order may contain seats of the earlier order, and limits are checked as if the earlier order had ended. If
//! the new order is refused, the earlier order is unchanged. Seats that the new order does not keep are released like
//! those of any cancelled order.
//!
//! If both orders are box office orders, they can have different buyers. A customer at the box office often gives an
//! email address only after choosing the seats.
//!
//! Released seats return at a random moment, so buyers could not reserve their own seats again in two steps. An order
//! is not changed in place, because prices, payments and idempotency follow from its content.

use super::{Order, OrderState, leg_keys};
use crate::buyers::BuyerKey;
use crate::command::{CloseReason, OpenOrder, QueuePass, Want};
use crate::ids::*;
use crate::outcome::{HeldLeg, LegSeats, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// The number of the sale phase whose seat quota (the share of the seats that the phase may sell) limits the
    /// request `want`; 0 if no quota applies.
    ///
    /// A buyer who replaces an order may keep their number of seats even if the quota is used up. No quota therefore
    /// applies if all of these conditions hold:
    /// - `want` names its section, and is not a search for the best seats.
    /// - The new order has no more seats in that section than the order `replaced`.
    /// - The same is true of each requested section that shares a capacity pool with that section.
    ///
    /// Seats of `replaced` that are listed for resale are not counted.
    #[inline]
    pub(super) fn limiting_phase(&self, open: &OpenOrder, want: &Want, replaced: Option<&Order>) -> u8 {
        let phase = QueuePass::phase_of(open.pass);
        let Some((order, (section, _))) = replaced.filter(|_| phase > 0).and_then(|it| Some((it, want.named()?)))
        else {
            return phase;
        };
        if let Want::Seats { seats, .. } = want
            && self.version >= version::LISTINGS_COUNTED
        {
            let event = open.event;
            let key = SectionKey { event, section };
            let of_section = open.legs.iter().flat_map(|leg| match &leg.want {
                Want::Seats { section: of, seats } if *of == section => seats.as_slice(),
                _ => &[],
            });
            let seats = if self.version >= version::LARGE_ORDERS {
                of_section.copied().collect()
            } else {
                seats.as_slice().to_vec()
            };
            // Only the shard of the seats has their listings, so another shard decides by itself.
            if self.seats.section(key).is_none() || self.adds_places(key, &seats, &order.held_legs()) {
                return phase;
            }
        }
        let wants = || open.legs.iter().map(|leg| &leg.want);
        let grows = |section| {
            // A search can end in any section.
            let own = wants().filter(|it| it.named().is_none_or(|(of, _)| of == section));
            own.map(Want::count).sum::<u16>() > order.place_count_in(section)
        };
        let plan = self.events.get(&open.event).map(|state| &state.plan);
        let pools = |of| {
            let area = plan.and_then(|plan| plan.area(of));
            area.map_or(&[][..], |area| &area.pools)
        };
        let shares_a_pool = |of| pools(of).iter().any(|it| pools(section).contains(it));
        let mut named = wants().filter_map(Want::named).map(|(of, _)| of);
        if grows(section) || named.any(|of| shares_a_pool(of) && grows(of)) {
            phase
        } else {
            0
        }
    }

    /// Whether a replacement order would take more seats of a section than it gives up. `seats` are the seats that it
    /// requests, and `replaced` are the legs of the order that it replaces. Seats that are listed for resale are not
    /// counted on either side.
    pub(super) fn adds_places(&self, key: SectionKey, seats: &[SeatNo], replaced: &[HeldLeg]) -> bool {
        let unlisted = |seats: &[SeatNo]| self.seats.unlisted_among(key, seats);
        let freed = replaced.iter().map(|leg| match &leg.seats {
            LegSeats::Numbered(seats) if leg.section == key.section => unlisted(seats.as_slice()),
            _ => 0,
        });
        unlisted(seats) > freed.sum()
    }

    /// Opens an order that replaces the buyer's unpaid order `earlier`. If `earlier` has ended or is paid, there is
    /// nothing to replace.
    pub(super) fn open_instead(&mut self, open: &OpenOrder, earlier: OrderId, now: Timestamp) -> Outcome {
        let known = self.orders.get(&earlier);
        let by_office = open.office.is_some() && self.version >= version::OFFICE_ORDERS_REPLACED;
        let known = known.filter(|order| {
            let is_own = order.buyer == open.buyer || (by_office && order.is_by_office());
            is_own && order.event == open.event
        });
        let Some(order) = known.filter(|order| !order.is_sold()) else {
            return self.open_new_order(open, None, now);
        };
        match order.state() {
            // The earlier order has expired, and the next tick ends it.
            OrderState::Held if now >= order.until => return self.open_new_order(open, None, now),
            OrderState::Held => {}
            _ => return Err(Rejection::OrderInPayment),
        }
        let is_local = order.is_local() && open.legs.iter().all(|leg| leg.shard == self.shard);
        if !is_local && !self.has_transactions() {
            return Err(Rejection::OrderInvalid);
        }
        self.check_unpinned(order)?;
        let order = &order.clone();
        self.check_replacement(order, open)?;
        let legs: Vec<LegKey> = (0..order.legs.len()).map(|leg| order.leg_key(leg)).collect();
        let (key, seats) = (
            BuyerKey {
                event: order.event,
                buyer: order.buyer,
            },
            self.admission_count(order),
        );
        let claims = self.seats.take_claims(legs.iter().copied());
        let lent = self.seats.lend(&legs, &open.legs, now, &mut self.due);
        self.buyers.give_back(key, seats);
        self.vouchers.give_back(order, order.voucher_tickets());
        let opened = self.open_new_order(open, Some(order), now);
        self.vouchers.add(order);
        self.buyers.take(key, seats, None);
        match opened {
            Ok(_) => {
                probes::reached(probes::Mark::OrderExchanged);
                self.seats.give_claims(claims, leg_keys(open.order));
                self.end_order(earlier, CloseReason::Cancelled, now);
                self.on_order_replaced(order, open);
            }
            Err(_) => {
                probes::reached(probes::Mark::ExchangeRefused);
                self.seats.take_back(lent, now, &mut self.due);
                self.seats.give_claims(claims, legs);
            }
        }
        opened
    }
}
