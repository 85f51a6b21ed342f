//! Definition of a voucher: its codes, discount, reserved seats, limits and presale.

use crate::Money;
use crate::ids::{SeatNo, SectionNo, Timestamp};

/// A promo code or a set of individual codes, with its terms. It is a part of an event's rules.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Voucher {
    /// Number of the voucher: unique in the event, from 1, and never reused.
    pub number: u16,
    /// The organizer's label. Decisions do not depend on it.
    pub name: String,
    pub codes: VoucherCodes,
    pub discount: Discount,
    /// The sections in which the voucher applies. Listing a hidden area also unlocks that area for the voucher's
    /// holders. If the list is empty, the voucher applies to everything except extras, and unlocks no hidden area.
    pub sections: Vec<SectionNo>,
    /// Seats that only holders of the voucher can buy.
    pub seats: Vec<KeptSeats>,
    /// Maximum number of tickets for all codes together.
    pub tickets_max: u32,
    /// Maximum number of tickets per code if the voucher has individual codes, or per buyer if all buyers share one
    /// code.
    pub tickets_each_max: u16,
    /// The start of the presale for the voucher's holders; `None` if they have to wait for the general sale.
    pub opens_at: Option<Timestamp>,
    pub ends_at: Option<Timestamp>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum VoucherCodes {
    /// One shared code, in capital letters.
    Common(String),
    /// A set of `count` individual codes. Each is derived from `key` and its own number, from 1 to `count`.
    Single { key: [u8; 16], count: u32 },
}

/// The price reduction per ticket.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Discount {
    Nothing,
    /// A fixed amount off the price.
    Amount(Money),
    /// A percentage off the price, in hundredths of a percent. Example: 2,000 means 20 %, and takes €2.47 off a price
    /// of €12.35.
    Share(u16),
    /// A fixed ticket price, which never raises a price. Example: with a fixed price of €20, a €50 ticket costs €20,
    /// and a €15 ticket still costs €15.
    Price(Money),
}

/// A discount of 100 %, in hundredths of a percent.
pub const SHARE_MAX: u16 = 10_000;

impl Discount {
    /// Whether a ticket is free whatever its list price is.
    pub(crate) fn waives_any_price(self) -> bool {
        matches!(self, Self::Price(Money::ZERO) | Self::Share(SHARE_MAX..))
    }

    /// The discount for a ticket with this ordinary price. It is rounded to the nearest unit, and never exceeds the
    /// price.
    pub fn of(self, price: Money) -> Money {
        match self {
            Self::Nothing => Money::ZERO,
            Self::Amount(amount) => amount.min(price),
            Self::Share(share) => {
                let share = u128::from(share.min(SHARE_MAX));
                let rounded = (u128::from(price.0) * share + u128::from(SHARE_MAX / 2)) / 10_000;
                Money(rounded as u64)
            }
            Self::Price(reduced) => price.saturating_sub(reduced),
        }
    }
}

/// The seats of one section that are reserved for the holders of a voucher.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct KeptSeats {
    pub section: SectionNo,
    /// The reserved seats, sorted by number.
    pub seats: Vec<SeatNo>,
}

/// A reference to one promo code of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct VoucherCode {
    /// Number of the voucher.
    pub voucher: u16,
    /// Number of the individual code within its voucher; 0 for the voucher's shared code.
    pub single: u32,
}

impl VoucherCode {
    /// A pseudo code that marks complimentary tickets from the box office. It uses the voucher number 0, which no real
    /// voucher has.
    pub const COMPLIMENTARY: Self = Self { voucher: 0, single: 0 };
}

impl Voucher {
    pub fn has_code(&self, code: VoucherCode) -> bool {
        match &self.codes {
            VoucherCodes::Common(_) => code.single == 0,
            VoucherCodes::Single { count, .. } => (1..=*count).contains(&code.single),
        }
    }

    pub fn is_over(&self, now: Timestamp) -> bool {
        self.ends_at.is_some_and(|end| end <= now)
    }

    /// Whether the voucher's presale has begun at `now`, so that its holders can buy before the general sale.
    pub fn opens_early(&self, now: Timestamp) -> bool {
        self.opens_at.is_some_and(|from| from <= now)
    }

    /// The seats among `seats` that are reserved for the voucher's holders.
    pub fn kept_of(&self, section: SectionNo, seats: &[SeatNo]) -> Vec<SeatNo> {
        let kept = self.seats.iter().find(|kept| kept.section == section);
        let kept = kept.map_or(&[][..], |kept| &kept.seats);
        let is_kept = |seat: &SeatNo| kept.binary_search(seat).is_ok();
        seats.iter().copied().filter(is_kept).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_discount_is_rounded_to_the_cent_and_never_more_than_the_price() {
        assert_eq!(Discount::Share(2_000).of(Money(1_235)), Money(247));
        assert_eq!(Discount::Share(3_333).of(Money(1_000)), Money(333));
        assert_eq!(Discount::Share(SHARE_MAX).of(Money::MAX), Money::MAX);
        assert_eq!(Discount::Amount(Money(500)).of(Money(300)), Money(300));
        assert_eq!(Discount::Price(Money(1_000)).of(Money(3_000)), Money(2_000));
        assert_eq!(Discount::Price(Money(1_000)).of(Money(800)), Money::ZERO);
        assert_eq!(Discount::Nothing.of(Money(800)), Money::ZERO);
    }
}
