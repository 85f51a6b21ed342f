//! Surcharges: price differences that the box office collects for better seats of a paid order.
//!
//! Each is a payment beside the buyer's own, because the box office refunds it and not the payment provider.

use super::{Attempt, AttemptKey, AttemptState, PaymentKind, Payments, RareFields, RefundDetails};
use crate::ids::*;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::state::Ledger;
use crate::text::Text;
use crate::version;

impl Order {
    pub(crate) fn may_have_surcharges(&self) -> bool {
        !self.moves().is_empty() || self.exchanged_from().is_some()
    }

    /// Extends the mask `places` by all places from which their tickets were moved.
    pub(crate) fn with_earlier_places(&self, places: u64) -> u64 {
        let pairs = self.moves().iter().rev().flat_map(|moved| moved.pairs());
        pairs.fold(places, |all, (from, to)| all | (all >> to & 1) << from)
    }

    /// The surcharges for the places in a mask, in minor units: each ticket's price less the lowest price that it ever had. A
    /// ticket that was moved from a seat of 40 to one of 60 counts 20.
    fn surcharges_for(&self, places: u64) -> u64 {
        let places = (0..u64::BITS as u8).filter(|place| places >> place & 1 == 1);
        let surcharges = places.filter_map(|place| {
            let prices = self.prices_of(self.with_earlier_places(1 << place));
            Some(self.price_at(place)?.price - prices.map(|seat| seat.price).min()?)
        });
        surcharges.sum()
    }
}

impl Payments {
    /// Keys of the order's surcharges and of their parts.
    pub(crate) fn surcharges(&self, order: &Order) -> impl Iterator<Item = AttemptKey> + use<'_> {
        // Most orders need no search.
        let may_have_any = order.may_have_surcharges();
        let numbers = PaymentKind::Surcharge
            .numbers()
            .take_while(move |_| may_have_any);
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
            false => Err(self.no_payment_number()),
        }
    }

    /// The payments from which `surplus` is refunded when the places `seats` leave an order, and how much from each.
    ///
    /// Money goes back the way it came: surcharges are refunded as far as the remaining seats do not need them, first those that
    /// were paid for the leaving ones. Example: one of two tickets was bought online for 40 and upgraded at a till for 20. Its
    /// return refunds 40 online and 20 at the till. Below cluster version 5, the order's own payment comes first.
    pub(crate) fn refund_sources(
        &self,
        order: &Order,
        surplus: u64,
        seats: u64,
    ) -> Vec<(AttemptKey, u64)> {
        let own = order.payment_key();
        let mut surcharges: Vec<AttemptKey> = self.payments.surcharges(order).collect();
        let collected = self.payments.kept_of(order) - self.payments.kept(own);
        let mut spare = 0;
        if self.version >= version::JOURNAL {
            spare = collected.saturating_sub(order.surcharges_for(order.places_left() & !seats));
            let leaving = order.with_earlier_places(seats);
            let paid_for = |key: &AttemptKey| Some(self.payments.get(*key)?.rare.refund()?.seats);
            surcharges.reverse();
            surcharges.sort_by_key(|key| paid_for(key).unwrap_or(0) & leaving == 0);
        }
        let from_own = surplus.saturating_sub(spare).min(self.payments.kept(own));
        let mut left = surplus - from_own;
        let from_surcharges = surcharges.into_iter().map(|key| {
            let part = left.min(self.payments.kept(key));
            left -= part;
            (key, part)
        });
        std::iter::once((own, from_own))
            .chain(from_surcharges)
            .collect()
    }

    /// Records a surcharge of `amount` for the places in the mask `seats`. `method` names the till. If the order has no captured
    /// payment, the surcharge becomes its own payment.
    pub(crate) fn record_surcharge(
        &mut self,
        id: OrderId,
        amount: u64,
        method: &str,
        seats: u64,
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
        let is_named = self.version >= version::JOURNAL && number != order.attempts;
        let details = RefundDetails {
            seats: if is_named { seats } else { 0 },
            ..RefundDetails::default()
        };
        let payment = Attempt {
            number,
            amount,
            currency: event.map_or(*b"XXX", |event| event.plan.rules.currency),
            rare: RareFields::new(Text::default(), details),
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
        let (version, online) = (self.version, self.new_refund_call(id));
        for key in keys {
            self.payments.change(key, |payment| {
                if payment.state == AttemptState::Captured {
                    payment.enter(payment.refund_state(version, online), now);
                }
            });
        }
    }
}
