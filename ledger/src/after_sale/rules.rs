//! An event's rules for transfers, returns and resale.

use crate::clock::Rewind;
use crate::ids::Timestamp;

/// Hundredths of a percent.
pub const WHOLE: u16 = 10_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct AfterSale {
    /// Tickets cannot be transferred.
    pub is_personal: bool,
    /// When tickets can no longer be transferred or returned; 0: when they are used.
    pub ends_at: Timestamp,
    /// `None`: only the organizer returns tickets.
    pub returns: Option<ReturnTerms>,
    /// `None`: buyers cannot resell tickets. Only for events whose sections all belong to one shard.
    pub resale: Option<ReturnTerms>,
    /// The law that the organizer has chosen to follow. Decisions do not depend on it.
    pub law: Option<Law>,
}

/// Terms of a self-service return, or of a resale.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ReturnTerms {
    /// The part of the price that the organizer keeps, in hundredths of a percent.
    pub kept_share: u16,
    /// The rest becomes credit, and no money goes back. Not for resales.
    pub as_credit: bool,
}

/// Return terms that an event had before a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct EarlierTerms {
    /// When they were replaced.
    pub until: Timestamp,
    /// `None`: buyers could not return tickets.
    pub returns: Option<ReturnTerms>,
}

impl EarlierTerms {
    /// After a reset of the clock, terms that were replaced must not apply to new orders.
    pub(crate) fn rewind(&mut self, rewind: Rewind) {
        self.until = self.until.min(rewind.to);
    }
}

/// Jurisdictions with laws about the transfer and resale of tickets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Law {
    UnitedKingdom,
    Quebec,
    /// States of the USA in which tickets have to be transferable.
    UnitedStates,
}

impl AfterSale {
    pub fn is_valid(&self) -> bool {
        let mut terms = self.returns.iter().chain(&self.resale);
        let is_paid_out = self.resale.is_none_or(|terms| !terms.as_credit);
        is_paid_out && terms.all(|terms| terms.kept_share <= WHOLE)
    }

    pub fn has_ended(&self, now: Timestamp) -> bool {
        self.ends_at > Timestamp(0) && now >= self.ends_at
    }
}

/// The part of a price that the organizer keeps, rounded in favour of the buyer.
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
