//! The share of a price that the organizer keeps when a ticket is returned.

/// A share of 100 %. Shares are stated in hundredths of a percent.
pub const WHOLE: u16 = 10_000;

/// The part of a price that the organizer keeps, in minor units and rounded in favour of the buyer: 10 % (`kept_share` 1,000) of
/// 999 is 99.
pub fn kept_part(price: u64, kept_share: u16) -> u64 {
    let kept = u128::from(price) * u128::from(kept_share) / u128::from(WHOLE);
    u64::try_from(kept).unwrap_or(price)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_organizer_keeps_no_more_than_the_stated_part() {
        assert_eq!(kept_part(4_500, 0), 0);
        assert_eq!(kept_part(4_500, 1_000), 450);
        assert_eq!(kept_part(999, 1_000), 99);
        assert_eq!(kept_part(u64::MAX, WHOLE), u64::MAX);
    }
}
