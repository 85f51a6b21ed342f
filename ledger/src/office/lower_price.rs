//! The discount that a clerk grants by accepting a bank transfer of less than the price (ADR 0140).
//!
//! The order then costs what has arrived, so its receipt, the journal and every refund follow that amount.

use crate::ids::OrderId;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;
use crate::{Money, PlaceMask};

impl Ledger {
    /// Handles [`Command::LowerPrice`](crate::Command::LowerPrice). The seats share the discount in proportion to their
    /// prices. Example: seats of 60 and 40 cost 54 and 36 if the order is lowered to 90.
    pub(crate) fn lower_price(&mut self, id: OrderId, from: Money, to: Money) -> Outcome {
        if self.version < version::REFUND_FACTS {
            return Err(Rejection::VersionOld);
        }
        if to.is_zero() || to >= from {
            return Err(Rejection::OrderInvalid);
        }
        let buyer = self.orders.get(&id).map(|it| it.buyer);
        let buyer = buyer.or_else(|| Some(self.closed.get(id)?.buyer));
        let order = self.own_held_order(id, buyer.ok_or(Rejection::OrderUnknown)?)?;
        match order.amount() {
            price if price == to => return Ok(order.acceptance()),
            price if price != from => return Err(Rejection::PriceChanged { price }),
            _ => {}
        }
        let mut prices: Vec<_> = order.prices_of(PlaceMask::ALL).collect();
        let (mut missing, mut rest) = (from - to, from);
        for seat in prices.iter_mut().filter(|it| it.price.is_positive()) {
            // The last seat has all of `rest`, and so takes what the rounding has left.
            let share = u128::from(missing.0) * u128::from(seat.price.0) / u128::from(rest.0.max(1));
            let share = u64::try_from(share).map_or(seat.price, Money).min(seat.price);
            (missing, rest) = (missing.saturating_sub(share), rest.saturating_sub(seat.price));
            seat.price -= share;
            seat.discount += share;
            *seat = seat.with_terms(false);
        }
        let order = self.orders.get_mut(&id).ok_or(Rejection::OrderUnknown)?;
        order.store_prices(prices);
        Ok(order.acceptance())
    }
}
