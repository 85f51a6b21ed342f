//! Amounts of money, and their arithmetic.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::iter::Sum;
use std::ops::{Add, AddAssign, Sub, SubAssign};

/// An amount in the minor units of an event's currency: `Money(1250)` is €12.50, or ¥1,250.
///
/// No operation wraps around. A sum above `u64::MAX` or a difference below zero is a defect of the caller, so `+`, `-`
/// and [`Self::times`] panic in tests and in the simulator. A production build stops at the limit instead, because a
/// panic in `apply` would halt the shard on every replica. Where a limit can be reached legitimately, call a `checked_`
/// or `saturating_` method.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Money(pub u64);

impl Money {
    pub const ZERO: Self = Self(0);
    pub const MAX: Self = Self(u64::MAX);

    pub const fn is_zero(self) -> bool {
        self.0 == 0
    }

    pub const fn is_positive(self) -> bool {
        self.0 > 0
    }

    pub fn checked_add(self, other: Self) -> Option<Self> {
        self.0.checked_add(other.0).map(Self)
    }

    pub fn checked_sub(self, other: Self) -> Option<Self> {
        self.0.checked_sub(other.0).map(Self)
    }

    #[must_use]
    pub const fn saturating_add(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }

    /// This amount less `other`, or zero if `other` is larger.
    #[must_use]
    pub const fn saturating_sub(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0))
    }

    #[must_use]
    pub const fn abs_diff(self, other: Self) -> Self {
        Self(self.0.abs_diff(other.0))
    }

    /// The price of `count` items that each cost this amount.
    #[must_use]
    #[track_caller]
    pub fn times(self, count: impl Into<u64>) -> Self {
        let count = count.into();
        debug_assert!(self.0.checked_mul(count).is_some(), "{self} × {count}");
        self.saturating_times(count)
    }

    #[must_use]
    pub fn saturating_times(self, count: impl Into<u64>) -> Self {
        Self(self.0.saturating_mul(count.into()))
    }

    /// The amount as a signed number, for calculating balances that may be negative.
    pub const fn signed(self) -> i128 {
        self.0 as i128
    }
}

impl Add for Money {
    type Output = Self;

    #[track_caller]
    fn add(self, other: Self) -> Self {
        debug_assert!(self.checked_add(other).is_some(), "{self} + {other}");
        self.saturating_add(other)
    }
}

impl Sub for Money {
    type Output = Self;

    #[track_caller]
    fn sub(self, other: Self) -> Self {
        debug_assert!(self >= other, "{self} - {other}");
        self.saturating_sub(other)
    }
}

impl AddAssign for Money {
    #[track_caller]
    fn add_assign(&mut self, other: Self) {
        *self = *self + other;
    }
}

impl SubAssign for Money {
    #[track_caller]
    fn sub_assign(&mut self, other: Self) {
        *self = *self - other;
    }
}

impl Sum for Money {
    fn sum<I: Iterator<Item = Self>>(amounts: I) -> Self {
        amounts.fold(Self::ZERO, Add::add)
    }
}

impl<'a> Sum<&'a Self> for Money {
    fn sum<I: Iterator<Item = &'a Self>>(amounts: I) -> Self {
        amounts.copied().sum()
    }
}

/// Writes the number of minor units. Prices for people are formatted by the crate `locale`.
impl fmt::Display for Money {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, formatter)
    }
}

impl fmt::Debug for Money {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.0, formatter)
    }
}

/// Hashes an amount exactly like a `u64`, and a list of amounts exactly like a list of `u64`. This keeps the digest of
/// the ledger's state the same on replicas of all releases.
impl Hash for Money {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.hash(state);
    }

    fn hash_slice<H: Hasher>(amounts: &[Self], state: &mut H) {
        let numbers: Vec<u64> = amounts.iter().map(|amount| amount.0).collect();
        u64::hash_slice(&numbers, state);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::Digest;

    fn digest(value: &impl Hash) -> [u8; 32] {
        let mut digest = Digest::new();
        digest.put_hash(value);
        digest.finish()
    }

    #[test]
    fn amounts_have_the_digest_of_plain_numbers() {
        assert_eq!(digest(&Money(1250)), digest(&1250u64));
        assert_eq!(digest(&vec![Money(1250), Money::ZERO]), digest(&vec![1250u64, 0]));
    }

    #[test]
    #[cfg_attr(debug_assertions, should_panic(expected = "20 - 50"))]
    fn a_difference_below_zero_never_wraps_around() {
        assert_eq!(Money(20) - Money(50), Money::ZERO);
    }

    #[test]
    #[cfg_attr(debug_assertions, should_panic(expected = "+ 1"))]
    fn a_sum_above_the_limit_never_wraps_around() {
        assert_eq!([Money::MAX, Money(1)].iter().sum::<Money>(), Money::MAX);
    }
}
