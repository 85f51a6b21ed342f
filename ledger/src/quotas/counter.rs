//! Counters for the limits that an event has over all of its shards.

use crate::ids::{BuyerId, Instrument};

/// A buyer or a card. At each event it has one *home* shard, which enforces its purchase limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Claimant {
    Person(BuyerId),
    Card(Instrument),
}

/// A limited number of tickets. One shard, its *keeper*, knows the sum over all shards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Counter {
    /// Tickets with the voucher of this number.
    Voucher(u16),
    /// Tickets with one individual code of a voucher, or of one buyer who uses its shared code.
    Code { voucher: u16, holder: u128 },
    /// Tickets that a person has reserved, bought or received, or that a card has paid.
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
