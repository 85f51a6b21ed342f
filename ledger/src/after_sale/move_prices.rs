//! Prices of sold tickets after a *move*, which is a change to other seats or ticket types.
//!
//! The new price depends only on the new seat, the ticket type and the terms of the purchase, and not on earlier moves.
//! For example, a ticket bought with a 10 % promo code costs €90 on a €100 seat, whichever seats it had before. Below
//! cluster version 6, a moved ticket keeps the amount of its current discount instead.

use crate::command::MoveTickets;
use crate::events::{EventPlan, EventRules};
use crate::ids::{SectionNo, TicketId};
use crate::orders::{Order, SeatPrice};
use crate::version;
use crate::vouchers::Discount;
use crate::{Money, PlaceMask};

/// The total price of an order after some of its tickets have moved to other seats. `from` has the tickets' old places
/// in the order, and `prices` has the prices of the new seats. Example: an order of 100 costs 120 after a move from a
/// seat of 40 to a seat of 60.
pub(super) fn amount_after(order: &Order, from: &[u8], prices: &[SeatPrice]) -> Money {
    let given_back = from.iter().filter_map(|place| order.price_at(*place));
    let given_back: Money = given_back.map(|seat| seat.price).sum();
    let added: Money = prices.iter().map(|seat| seat.price).sum();
    order.amount().saturating_sub(given_back) + added
}

/// Computes the ticket type and price of each ticket after a change of seats. If `is_kept` is set, the tickets keep
/// their old prices. Returns `None` if a ticket's type is not sold in its new section, or if the change asks for the
/// best available seats instead of naming them.
pub(super) fn new_prices(
    order: &Order,
    plan: &EventPlan,
    from: &[u8],
    moved: &MoveTickets,
    is_kept: bool,
    version: u16,
) -> Option<Vec<SeatPrice>> {
    let mut prices = Vec::with_capacity(from.len());
    for leg in &moved.legs {
        let (section, _) = leg.want.named()?;
        for _ in 0..leg.want.count() {
            let place = *from.get(prices.len())?;
            let mut seat = order.price_at(place)?;
            let before = seat;
            if let Some(&ticket_type) = moved.types.get(prices.len()) {
                plan.section(section)?.price_of_type(ticket_type)?;
                seat.ticket_type = ticket_type;
            }
            if !is_kept {
                let full = plan.section(section)?.price_of_type(seat.ticket_type)?;
                seat.discount = if version >= version::PRICES_WITHOUT_HISTORY {
                    order.discount_on(plan, place, section, full)?
                } else {
                    let anew = seat.ticket_type != before.ticket_type;
                    let code = order.code_discount(&plan.rules, place).filter(|_| anew);
                    code.unwrap_or(kept_discount(before)).of(full)
                };
                seat.credit = seat.credit.min(full - seat.discount);
                seat.price = full - seat.discount - seat.credit;
            }
            prices.push(seat);
        }
    }
    Some(prices)
}

/// The discount that a ticket keeps when it moves to another seat, below cluster version 6. A complimentary ticket
/// stays free. Any other ticket keeps the absolute amount of its discount: €10 off a €100 seat becomes €10 off a €200
/// seat.
fn kept_discount(seat: SeatPrice) -> Discount {
    if seat.is_complimentary() {
        Discount::Price(Money::ZERO)
    } else {
        Discount::Amount(seat.discount)
    }
}

impl Order {
    /// Whether a ticket is free of charge and would remain free after any change of its seat or ticket type.
    pub fn stays_complimentary(&self, rules: &EventRules, ticket: TicketId) -> bool {
        self.place_of(ticket).is_some_and(|(leg, ordinal)| {
            let place = self.place(leg, ordinal);
            let is_free = |seat: SeatPrice| (seat.price + seat.credit).is_zero();
            self.price_at(place).is_some_and(is_free)
                && match self.code_discount(rules, place) {
                    Some(code) => code.waives_any_price(),
                    None => self.first_price(place).is_some_and(SeatPrice::is_complimentary),
                }
        })
    }

    /// The discount that a ticket would get after moving to a seat in `section` whose list price is `full`. `place` is
    /// the ticket's index in its order.
    fn discount_on(&self, plan: &EventPlan, place: u8, section: SectionNo, full: Money) -> Option<Money> {
        let rules = &plan.rules;
        if let Some(code) = self.code_discount(rules, place) {
            let voucher = rules.voucher(self.voucher()?.code.voucher);
            let applies = voucher.is_none_or(|it| it.counts_in(plan, section));
            return Some(if applies { code.of(full) } else { Money::ZERO });
        }
        // A clerk has waived a difference in an exchange, or the code was deleted. That amount is not charged later,
        // and never refunded.
        let first = self.first_price(place)?;
        Some(if first.is_complimentary() {
            full
        } else {
            first.discount.min(full.saturating_sub(first.price + first.credit))
        })
    }

    /// The discount that the order's promo code gives on the ticket at `place`. Returns `None` if no promo code covers
    /// that ticket, or if the event no longer has the promo code.
    fn code_discount(&self, rules: &EventRules, place: u8) -> Option<Discount> {
        let used = self.voucher().filter(|used| used.covers(place.into()))?;
        used.discount(rules)
    }

    /// The price at which the ticket at `place` was originally bought, before any change of its seat or type.
    fn first_price(&self, place: u8) -> Option<SeatPrice> {
        self.prices_of(self.with_earlier_places(PlaceMask::of(place))).next()
    }
}
