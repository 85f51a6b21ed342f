//! An event's rules for transfers, returns and resale.

use crate::clock::Rewind;
use crate::ids::Timestamp;
use crate::payments::WHOLE;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct AfterSale {
    /// Whether tickets are personal, so that holders cannot transfer them.
    pub is_personal: bool,
    /// The deadline for transferring, returning and reselling tickets. 0 means no deadline: these actions are possible
    /// until the ticket is scanned.
    pub ends_at: Timestamp,
    /// The terms of self-service returns; `None` if only the organizer can refund tickets.
    pub returns: Option<ReturnTerms>,
    /// The terms of resale; `None` if buyers cannot resell tickets. If the event's seats are in several shards, resale
    /// requires cluster version 5.
    pub resale: Option<ReturnTerms>,
    /// The jurisdiction whose laws on transfers and resale the organizer has chosen to follow. The ledger only stores
    /// it.
    pub law: Option<Law>,
}

/// Terms of a self-service return, or of a resale.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ReturnTerms {
    /// The percentage of a ticket's price that the organizer keeps when the ticket is returned or resold, in hundredths
    /// of a percent: 1,000 means 10 %.
    pub kept_share: u16,
    /// Whether the price less the fee becomes store credit instead of a refund. Not allowed for resale.
    pub as_credit: bool,
}

/// Return terms that an event had before a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct EarlierTerms {
    /// The time at which the event's terms for returning tickets were changed, so that these earlier terms ended.
    pub until: Timestamp,
    /// The return terms that applied until the change; `None` if buyers could not return tickets.
    pub returns: Option<ReturnTerms>,
}

impl EarlierTerms {
    /// Adjusts an event's former return terms after an operator has set the clock back. If their end (`until`) is now
    /// in the future, it is moved to the present. The former terms would otherwise apply to new orders.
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
