//! Query for how a leg's tickets were used: whether they were scanned for entry or transferred to another person. Only
//! the fraud review needs the result; the ledger bases no decision on it.

use super::legs::LegState;
use super::tickets::{TicketState, Tickets};
use crate::ids::*;
use crate::scan::Movement;

/// How many of a leg's valid tickets were scanned for entry, and who holds the tickets that were transferred.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TicketUse {
    /// Number of tickets with an entry that was not undone.
    pub used: u16,
    /// The present holder of each ticket that was transferred.
    pub recipients: Vec<BuyerId>,
}

impl Tickets<'_> {
    /// Empty unless the leg is sold in this shard.
    pub fn use_of_leg(&self, leg: LegKey) -> TicketUse {
        let legs = &self.seats.legs;
        let sold = (legs.find(leg)).filter(|no| legs.get(*no).state == LegState::Sold);
        let mut found = TicketUse::default();
        for ticket in sold.into_iter().flat_map(|no| self.seats.tickets_of(no.0)) {
            let has_entered = self.scans(&ticket).iter().any(|it| it.is(Movement::Entry));
            let holder = self.ownership(ticket.id).holder;
            let is_valid = || (self.sold(ticket.id)).is_some_and(|it| it.state == TicketState::Valid);
            if (has_entered || holder.is_some()) && is_valid() {
                found.used += u16::from(has_entered);
                found.recipients.extend(holder);
            }
        }
        found
    }
}
