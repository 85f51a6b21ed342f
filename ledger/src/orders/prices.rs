//! Pricing of a held order: its ticket types at the prices that its buyer was shown, less a voucher's discount.

use super::{Order, SeatPrice};
use crate::Money;
use crate::events::EventPlan;
use crate::ids::*;
use crate::outcome::HeldLeg;
use crate::seats::SeatMask;
use crate::state::Ledger;
use crate::version;
use crate::vouchers::{Discount, VoucherUse};

impl Order {
    /// The voucher's discount on the seats that were not returned.
    pub fn discount(&self) -> Money {
        let legs = 0..self.legs.len();
        let seats = legs.flat_map(|leg| {
            let left = SeatMask::first(self.legs[leg].count()).without(self.returned_seats(leg));
            left.ordinals().map(move |seat| (leg, seat))
        });
        let prices = seats.filter_map(|(leg, seat)| self.seat_price(leg, seat));
        prices.map(|seat| seat.discount).sum()
    }

    /// The ticket type of each seat, in the order of the legs.
    pub fn ticket_types(&self) -> Vec<u8> {
        match self.seat_prices() {
            [] => vec![0; self.legs.iter().map(|leg| usize::from(leg.count())).sum()],
            prices => prices.iter().map(|seat| seat.ticket_type).collect(),
        }
    }

    /// Calculates and stores the price of each seat of a held order, from its ticket type and the promo code. Returns
    /// `None` if `types` has a ticket type that the event does not offer, or if it does not have exactly one type for
    /// each seat.
    pub(crate) fn set_prices(
        &mut self,
        plan: &EventPlan,
        types: &[u8],
        voucher: Option<VoucherUse>,
        version: u16,
    ) -> Option<()> {
        let offer = voucher.and_then(|used| Some((used.discount(&plan.rules)?, used)));
        let mut prices = Vec::with_capacity(types.len());
        for (leg, held) in self.held_legs().into_iter().enumerate() {
            for _ in 0..held.seats.count() {
                let at = prices.len();
                let ticket_type = *types.get(at)?;
                let full = self.shown_price(plan, leg, held.section, ticket_type)?;
                let offer = offer.filter(|(_, used)| used.covers(at)).map(|it| it.0);
                let discount = offer.map_or(Money::ZERO, |it| it.of(full));
                let seat = SeatPrice {
                    ticket_type,
                    discount,
                    ..SeatPrice::ordinary(full - discount)
                };
                prices.push(if version >= version::LINE_TERMS {
                    seat.with_terms(offer.is_some_and(Discount::waives_any_price))
                } else {
                    seat
                });
            }
        }
        if prices.len() != types.len() {
            return None;
        }
        let is_ordinary = |seat: &SeatPrice| *seat == SeatPrice::ordinary(seat.price);
        let are_ordinary = prices.iter().all(is_ordinary);
        self.set_seat_prices(if are_ordinary { Vec::new() } else { prices });
        Some(())
    }

    /// Copies the prices of an earlier order to this order's legs in the same sections. The caller must then call
    /// [`Self::set_prices`].
    pub(crate) fn keep_prices_of(&mut self, earlier: &Order, plan: &EventPlan) {
        let (before, mut shown) = (earlier.held_legs(), Vec::new());
        for held in self.held_legs() {
            let same = before.iter().find(|leg| leg.section == held.section);
            let price_each = same.unwrap_or(&held).price_each;
            self.legs[usize::from(held.leg)].hold(&HeldLeg { price_each, ..held });
            let kept = same.and_then(|leg| earlier.shown_prices().get(usize::from(leg.leg)));
            let mut prices = kept.cloned().unwrap_or_default();
            if let Some(section) = plan.section(held.section) {
                prices.extend(section.type_prices.iter().skip(prices.len()));
            }
            shown.push(prices);
        }
        if !earlier.shown_prices().is_empty() {
            self.set_shown_prices(shown);
        }
    }

    /// The price that a ticket type had when the seats were reserved. For a type that was added to the event later, the
    /// result is its present price. `None` if the section has no such type.
    fn shown_price(&self, plan: &EventPlan, leg: usize, section: SectionNo, ticket_type: u8) -> Option<Money> {
        let Some(further) = usize::from(ticket_type).checked_sub(1) else {
            return Some(self.legs.get(leg)?.price_of(1));
        };
        match self.shown_prices().get(leg).and_then(|it| it.get(further)) {
            Some(shown) => Some(*shown),
            None => plan.section(section)?.price_of_type(ticket_type),
        }
    }
}

impl Ledger {
    /// Stores the present prices of all ticket types in an event's held orders, before the prices are corrected. If a
    /// child's ticket rises from 20 to 25, a buyer who already holds seats still pays 20, even if they choose that type
    /// later.
    pub(crate) fn keep_shown_prices(&mut self, event: EventId) {
        let Some(state) = self.events.get(&event) else {
            return;
        };
        let sections = &state.plan.sections;
        if sections.iter().all(|section| section.type_prices.is_empty()) {
            return;
        }
        let is_unpaid = |order: &Order| {
            order.event == event && order.all_held() && !order.is_sold() && order.shown_prices().is_empty()
        };
        // Each order is changed on its own, so their sequence has no effect.
        let unpaid = self
            .orders
            .find_some(usize::MAX, |order| is_unpaid(order).then_some(order.id));
        for id in unpaid {
            if let Some(order) = self.orders.get_mut(&id) {
                let prices = |leg: &HeldLeg| {
                    let section = sections.get(usize::from(leg.section.0));
                    section.map_or(Vec::new(), |section| section.type_prices.clone())
                };
                let shown = order.held_legs().iter().map(prices).collect();
                order.set_shown_prices(shown);
            }
        }
    }
}
