//! The share of a price that the organizer keeps when a ticket is returned.

use crate::Money;

/// A share of 100 %. Shares are stated in hundredths of a percent.
pub const WHOLE: u16 = 10_000;

/// The part of a price that the organizer keeps, rounded in favour of the buyer: 10 % (`kept_share` 1,000) of 999
/// is 99.
pub fn kept_part(price: Money, kept_share: u16) -> Money {
    let kept = u128::from(price.0) * u128::from(kept_share) / u128::from(WHOLE);
    u64::try_from(kept).map_or(price, Money)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_organizer_keeps_no_more_than_the_stated_part() {
        assert_eq!(kept_part(Money(4_500), 0), Money::ZERO);
        assert_eq!(kept_part(Money(4_500), 1_000), Money(450));
        assert_eq!(kept_part(Money(999), 1_000), Money(99));
        assert_eq!(kept_part(Money::MAX, WHOLE), Money::MAX);
    }
}
