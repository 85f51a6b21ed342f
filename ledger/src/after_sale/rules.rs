//! An event's rules for transfers, returns and resale.

use crate::clock::Rewind;
use crate::ids::Timestamp;
use crate::payments::WHOLE;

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
