//! Fees that the organizer retains from the price of returned and resold tickets.
//!
//! A fee is a payment in the state [`AttemptState::Kept`]. It comes from the checkout payment as far as possible, and
//! from surcharges beyond that. Example: with a fee of 10 %, the return of a ticket of 45.00 retains 4.50 and refunds
//! 40.50.

use super::{AttemptKey, AttemptState, RefundDetails};
use crate::ids::*;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::state::Ledger;
use crate::{Money, PlaceMask};

/// The fee that the organizer keeps of the price of returned tickets. Example: for two tickets of 50, a `share` of 10 %
/// and an `amount` of 2 retain 12.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Fee {
    /// The percentage that the organizer keeps of the money and store credit that were paid for each returned ticket.
    /// The unit is a hundredth of a percent, so 1000 means 10 %.
    pub(crate) share: u16,
    /// The fixed part of the fee for a return of tickets. It is charged once per return, not per ticket. It is deducted
    /// only from refunded money, never from store credit.
    pub(crate) amount: Money,
}

impl Fee {
    pub(crate) fn share(share: u16) -> Self {
        Self {
            share,
            amount: Money::ZERO,
        }
    }
}

impl Ledger {
    /// The fees that the organizer has kept from an order, in money or store credit. Example: a ticket of 50 was
    /// returned for a credit of 45, so the fee is 5.
    pub(crate) fn retained_fees(&self, order: &Order) -> Money {
        let granted = order.credit().map_or(Money::ZERO, |credit| credit.granted);
        self.retained_value(order).saturating_sub(granted)
    }

    /// The amount that was paid for an order's void tickets and has not been refunded as money. It counts payments in
    /// money and in store credit. The organizer has kept this amount as fees, or has granted new store credit for it.
    ///
    /// Example: a ticket of €50 was returned for €45 of store credit and a fee of €5. No money was refunded, so the
    /// result is €50.
    pub(crate) fn retained_value(&self, order: &Order) -> Money {
        let spent = order.credit().map_or(Money::ZERO, |credit| credit.spent);
        let kept = self.payments.retained(order).saturating_add(spent);
        kept.saturating_sub(order.credit_of(order.valid_places(), 0))
    }

    /// The highest fee for the tickets at `places`.
    pub(crate) fn fee_max(&self, order: &Order, places: PlaceMask) -> Money {
        let price: Money = order.prices_of(places).map(|seat| seat.price).sum();
        price.saturating_sub(self.refunded_in_advance(order))
    }

    /// Retains a fee of `amount` for the returned tickets at the places `seats`. The fee comes from the checkout
    /// payment first, and then from surcharges: if 3 are left of the payment, a fee of 5 takes 2 from a surcharge.
    pub(crate) fn retain_fee(
        &mut self,
        id: OrderId,
        amount: Money,
        seats: PlaceMask,
        now: Timestamp,
    ) -> Result<(), Rejection> {
        let Some(order) = self.orders.get(&id) else {
            return Ok(());
        };
        let paid = order.payment_key();
        let beyond = amount.saturating_sub(self.payments.kept(paid));
        let amount = amount - beyond;
        self.retain_fee_from_surcharges(id, beyond)?;
        if amount.is_zero() {
            return Ok(());
        }
        match self.payments.retained_part(id) {
            Some(known) => {
                self.payments.change(paid, |paid| paid.amount -= amount);
                self.payments.change(known, |known| {
                    known.amount += amount;
                    known
                        .rare
                        .change_refund(|refund| refund.seats = refund.seats.with(seats));
                });
            }
            None => {
                let refund = RefundDetails {
                    seats,
                    ..RefundDetails::default()
                };
                self.split_payment(paid, amount, AttemptState::Kept, refund, now)?;
            }
        }
        Ok(())
    }

    /// Retains `amount` of a return fee from the surcharges that were paid for an order. This is needed when too little
    /// is left of the order's original payment. Example: the fee is 5 and only 3 are left of the payment, so 2 are
    /// retained from the surcharges.
    fn retain_fee_from_surcharges(&mut self, id: OrderId, mut amount: Money) -> Result<(), Rejection> {
        let Some(order) = self.orders.get(&id) else {
            return Ok(());
        };
        let keys: Vec<AttemptKey> = self.payments.surcharges(order).collect();
        for key in keys {
            let left = self.payments.kept(key);
            let part = amount.min(left);
            let Some(paid) = self.payments.get(key).filter(|_| part.is_positive()) else {
                continue;
            };
            // The part keeps the time of the payment, because till reports count money by that time.
            let (state, since) = (AttemptState::Kept, paid.since);
            if part == left {
                self.payments.change(key, |paid| paid.enter(state, since));
            } else {
                self.split_payment(key, part, state, RefundDetails::default(), since)?;
            }
            amount -= part;
        }
        Ok(())
    }
}
