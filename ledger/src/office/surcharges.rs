//! Surcharges: price differences that the box office collects for better seats of a paid order.
//!
//! Each is a payment beside the buyer's own, because the box office refunds it and not the payment provider.

use crate::ids::*;
use crate::ledger::Ledger;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::payments::{
    Attempt, AttemptKey, AttemptState, PaymentKind, Payments, RareFields, RefundDetails,
};
use crate::text::Text;

impl Payments {
    /// Keys of the order's surcharges and of their parts.
    pub(crate) fn surcharges(&self, order: &Order) -> impl Iterator<Item = AttemptKey> + use<'_> {
        // Only moved tickets have surcharges, so other orders need no search.
        let has_moves = !order.moves().is_empty();
        let numbers = PaymentKind::Surcharge
            .numbers()
            .take_while(move |_| has_moves);
        let order = order.id;
        let keys = numbers.map(move |attempt| AttemptKey { order, attempt });
        keys.take_while(|key| self.get(*key).is_some())
    }

    /// Sum of the checkout payment and the surcharges after refunds, in minor units.
    pub(crate) fn kept_of(&self, order: &Order) -> u64 {
        let own = self.kept(AttemptKey {
            order: order.id,
            attempt: order.attempts,
        });
        let others = self.surcharges(order).map(|key| self.kept(key));
        others.fold(own, u64::saturating_add)
    }
}

impl Ledger {
    /// Checks that an order has payment numbers left for one more surcharge and one more partial refund.
    pub(crate) fn check_payment_numbers(&self, order: &Order) -> Result<(), Rejection> {
        let is_free = |attempt| {
            let order = order.id;
            self.payments.get(AttemptKey { order, attempt }).is_none()
        };
        // The last number is reserved for refunding a part of a surcharge.
        let (first, last) = PaymentKind::Surcharge.assignable_numbers().into_inner();
        match (first..last).any(is_free) && PaymentKind::Part.assignable_numbers().any(is_free) {
            true => Ok(()),
            false => Err(Rejection::Overloaded),
        }
    }

    /// Records a surcharge. `method` names the payment method and the clerk.
    pub(crate) fn record_surcharge(
        &mut self,
        id: OrderId,
        amount: u64,
        method: &str,
        now: Timestamp,
    ) {
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        let own = AttemptKey {
            order: id,
            attempt: order.attempts,
        };
        let own = self.payments.get(own);
        let number = match own.is_some_and(|own| own.state == AttemptState::Captured) {
            true => {
                let taken = self.payments.surcharges(order).count() as u8;
                PaymentKind::Surcharge.first_number() + taken
            }
            // The tickets have cost nothing so far.
            false => {
                order.attempts += 1;
                order.attempts
            }
        };
        let event = self.events.get(&order.event);
        let payment = Attempt {
            number,
            amount,
            currency: event.map_or(*b"XXX", |event| event.plan.rules.currency),
            rare: RareFields::new(Text::default(), RefundDetails::default()),
            reference: method.into(),
            state: AttemptState::Captured,
            unknown: false,
            captured: true,
            since: now,
            opened_s: order.opened_s,
        };
        self.payments.insert(id, payment);
    }

    /// Begins the refund of all surcharges of an order.
    pub(crate) fn refund_surcharges(&mut self, id: OrderId, now: Timestamp) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        let keys: Vec<AttemptKey> = self.payments.surcharges(order).collect();
        for key in keys {
            self.payments.change(key, |payment| {
                if payment.state == AttemptState::Captured {
                    payment.enter(AttemptState::Refunding, now);
                }
            });
        }
    }
}
