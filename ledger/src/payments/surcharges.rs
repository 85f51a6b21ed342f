//! Surcharges: price differences that the box office collects when it moves a paid order to better seats.
//!
//! A surcharge is stored separately from the order's checkout payment, because the box office has to refund it, and the
//! payment provider cannot.

use super::{Attempt, AttemptKey, AttemptState, PaymentKind, Payments, RareFields, RefundDetails};
use crate::ids::*;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::state::Ledger;
use crate::text::Text;
use crate::version;
use crate::{Money, PlaceMask};

impl Order {
    pub(crate) fn may_have_surcharges(&self) -> bool {
        !self.moves().is_empty() || self.exchanged_from().is_some()
    }

    /// Adds to `places` the places that the same tickets had in the order before they were moved to other seats.
    /// Example: if a ticket was moved from place 0 to place 2, the set {2} becomes {0, 2}.
    pub(crate) fn with_earlier_places(&self, places: PlaceMask) -> PlaceMask {
        let pairs = self.moves().iter().rev().flat_map(|moved| moved.pairs());
        pairs.fold(places, |all, (from, to)| {
            if all.contains(to) {
                all.with(PlaceMask::of(from))
            } else {
                all
            }
        })
    }

    /// The sum of the surcharges that the buyer has paid to move the tickets at `places` to more expensive seats. A
    /// ticket's surcharge is its price less the lowest price that it ever had. Example: a ticket that was moved from a
    /// €40 seat to a €60 seat has a surcharge of €20.
    fn surcharges_for(&self, places: PlaceMask) -> Money {
        let surcharges = places.places().filter_map(|place| {
            let prices = self.prices_of(self.with_earlier_places(PlaceMask::of(place)));
            Some(self.price_at(place)?.price - prices.map(|seat| seat.price).min()?)
        });
        surcharges.sum()
    }
}

impl Payments {
    /// The keys of the payment records for an order's surcharges, including records that were split off a surcharge. A
    /// surcharge is the price difference that a buyer pays for a move to better seats.
    pub(crate) fn surcharges(&self, order: &Order) -> impl Iterator<Item = AttemptKey> + use<'_> {
        // Most orders need no search.
        let may_have_any = order.may_have_surcharges();
        let numbers = PaymentKind::Surcharge.numbers().take_while(move |_| may_have_any);
        let order = order.id;
        let keys = numbers.map(move |attempt| AttemptKey { order, attempt });
        keys.take_while(|key| self.get(*key).is_some())
    }

    /// The money that is left of an order's checkout payment and surcharges after refunds, fees and disputes. Example:
    /// a payment of 100 and a surcharge of 20, less a refund of 30, leave 90.
    pub(crate) fn kept_of(&self, order: &Order) -> Money {
        let own = self.kept(AttemptKey {
            order: order.id,
            attempt: order.attempts,
        });
        let others = self.surcharges(order).map(|key| self.kept(key));
        others.fold(own, Money::saturating_add)
    }
}

impl Ledger {
    /// Checks that an order can store one more surcharge and one more partial refund. Each takes one of the order's
    /// limited payment numbers.
    pub(crate) fn check_payment_numbers(&self, order: &Order) -> Result<(), Rejection> {
        let is_free = |attempt| {
            let order = order.id;
            self.payments.get(AttemptKey { order, attempt }).is_none()
        };
        // The last number is reserved for refunding a part of a surcharge.
        let (first, last) = PaymentKind::Surcharge.assignable_numbers().into_inner();
        if (first..last).any(is_free) && PaymentKind::Part.assignable_numbers().any(is_free) {
            Ok(())
        } else {
            Err(self.no_payment_number())
        }
    }

    /// Decides how much of the amount `surplus` is refunded from which payment when the tickets at the places `seats`
    /// are returned.
    ///
    /// Money is refunded where it was paid. Example: one of two tickets was bought online for 40 and upgraded at a till
    /// for 20. Its return refunds 40 online and 20 at the till.
    ///
    /// Surcharges are refunded before the checkout payment, unless the remaining tickets need them. The surcharges of
    /// the returned tickets come first. Below cluster version 5, the checkout payment is refunded before any surcharge.
    pub(crate) fn refund_sources(&self, order: &Order, surplus: Money, seats: PlaceMask) -> Vec<(AttemptKey, Money)> {
        let own = order.payment_key();
        let mut surcharges: Vec<AttemptKey> = self.payments.surcharges(order).collect();
        let collected = self.payments.kept_of(order) - self.payments.kept(own);
        let mut spare = Money::ZERO;
        if self.version >= version::JOURNAL {
            spare = collected.saturating_sub(order.surcharges_for(order.places_left().without(seats)));
            let leaving = order.with_earlier_places(seats);
            let paid_for = |key: &AttemptKey| Some(self.payments.get(*key)?.rare.refund()?.seats);
            surcharges.reverse();
            surcharges.sort_by_key(|key| !paid_for(key).unwrap_or_default().overlaps(leaving));
        }
        let from_own = surplus.saturating_sub(spare).min(self.payments.kept(own));
        let mut left = surplus - from_own;
        let from_surcharges = surcharges.into_iter().map(|key| {
            let part = left.min(self.payments.kept(key));
            left -= part;
            (key, part)
        });
        std::iter::once((own, from_own)).chain(from_surcharges).collect()
    }

    /// Records a surcharge of `amount` that the box office has collected for the order's places `seats`. `method` names
    /// the till that took the money. If the order has no captured payment, for example because its tickets were free,
    /// the surcharge is stored as the order's main payment.
    pub(crate) fn record_surcharge(
        &mut self,
        id: OrderId,
        amount: Money,
        method: &str,
        seats: PlaceMask,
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
        let number = if own.is_some_and(|own| own.state == AttemptState::Captured) {
            let taken = self.payments.surcharges(order).count() as u8;
            PaymentKind::Surcharge.first_number() + taken
        } else {
            // The tickets have cost nothing so far.
            order.attempts += 1;
            order.attempts
        };
        let event = self.events.get(&order.event);
        let is_named = self.version >= version::JOURNAL && number != order.attempts;
        let details = RefundDetails {
            seats: if is_named { seats } else { PlaceMask::NONE },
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
