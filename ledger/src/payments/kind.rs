//! Kinds of payments, and the numbers under which each kind is stored.
//!
//! Snapshots, commands and idempotency keys contain only a payment's number, so the ranges must not change.

use std::ops::RangeInclusive;

/// The purpose of a payment [`Attempt`](super::Attempt).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PaymentKind {
    /// An attempt to pay for the order, at the payment provider or at the box office.
    Checkout,
    /// A price difference that the box office has collected for better seats, or a part of it that was refunded or
    /// retained.
    Surcharge,
    /// A part of the checkout payment that was refunded, or retained as a fee.
    Part,
    /// Money at the provider that no order accounts for. It is only cancelled or refunded.
    Unclaimed,
}

impl PaymentKind {
    /// The kind of the payment with this number.
    pub const fn of(number: u8) -> Self {
        if number >= Self::Unclaimed.first_number() {
            Self::Unclaimed
        } else if number >= Self::Part.first_number() {
            Self::Part
        } else if number >= Self::Surcharge.first_number() {
            Self::Surcharge
        } else {
            Self::Checkout
        }
    }

    /// All payment numbers of this kind. An order uses them in ascending order.
    pub const fn numbers(self) -> RangeInclusive<u8> {
        match self {
            Self::Checkout => 1..=31,
            Self::Surcharge => 32..=63,
            Self::Part => 64..=127,
            Self::Unclaimed => 128..=u8::MAX,
        }
    }

    pub const fn first_number(self) -> u8 {
        *self.numbers().start()
    }

    /// Whether this kind is money that the buyer was charged for the order: a checkout payment or a surcharge.
    pub const fn is_order_charge(self) -> bool {
        matches!(self, Self::Checkout | Self::Surcharge)
    }

    /// The numbers that new payments of this kind can get in an order. Builds with small test limits have only a few,
    /// so that tests reach the limit.
    pub(crate) fn assignable_numbers(self) -> RangeInclusive<u8> {
        let (first, last) = self.numbers().into_inner();
        let small_last = match self {
            Self::Checkout => last,
            Self::Surcharge | Self::Part => first + 3,
            Self::Unclaimed => first + 2,
        };
        first..=probes::limit(last, small_last)
    }
}

#[cfg(test)]
mod tests {
    use super::PaymentKind::{self, *};

    #[test]
    fn every_stored_number_has_the_kind_that_earlier_releases_gave_it() {
        let kinds = [Checkout, Surcharge, Part, Unclaimed];
        assert_eq!(kinds.map(PaymentKind::first_number), [1, 32, 64, 128]);
        let numbers = kinds.into_iter().flat_map(PaymentKind::numbers);
        assert!(numbers.eq(1..=u8::MAX));
        for kind in kinds {
            assert!(kind.numbers().all(|number| PaymentKind::of(number) == kind));
        }
    }
}
