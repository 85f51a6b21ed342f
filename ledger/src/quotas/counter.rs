//! Counters for the limits that an event has over all of its shards.

use crate::ids::{BuyerId, Instrument};

/// A buyer or a card. At each event it has one *home* shard, which enforces its purchase limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Claimant {
    Person(BuyerId),
    Card(Instrument),
}

/// A count of tickets to which a limit applies. One shard, the counter's *keeper*, knows the sum over all shards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Counter {
    /// Tickets with the voucher of this number.
    Voucher(u16),
    /// Counts the tickets with one individual code of a voucher. For a voucher with a shared code, it counts the
    /// tickets of one buyer.
    Code { voucher: u16, holder: u128 },
    /// Counts the tickets of one person or one payment card. For a person, these are the reserved, bought and received
    /// tickets. For a card, they are the tickets that were paid with it.
    Of(Claimant),
    /// Seats that wait for a bank transfer.
    BankTransfers,
}

impl Counter {
    pub(crate) fn person(person: BuyerId) -> Self {
        Self::Of(Claimant::Person(person))
    }

    pub(crate) fn card(card: Instrument) -> Self {
        Self::Of(Claimant::Card(card))
    }
}
