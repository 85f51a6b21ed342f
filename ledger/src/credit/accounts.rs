//! Credit accounts and their balances in one shard.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use crate::ids::{BuyerId, IssuerId};

/// A buyer's credit with one organizer, in one currency.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Account {
    pub buyer: BuyerId,
    pub issuer: IssuerId,
    /// ISO 4217 code of the currency.
    pub currency: [u8; 3],
}

/// An amount of credit, in minor units.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Credit {
    pub issuer: IssuerId,
    pub amount: u64,
}

/// The credit that an order has spent and granted, in minor units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OrderCredit {
    pub issuer: IssuerId,
    /// The credit that has paid for the order's seats.
    pub spent: u64,
    /// The credit that the buyer has got after the sale, for returned tickets or cheaper seats, less what was withdrawn or paid out.
    pub granted: u64,
    /// Store credit that paid for tickets which are now void, and that is kept from the buyer to cover a loss such as a chargeback.
    /// From cluster version 7 on.
    pub withheld: u64,
    /// How much of the spent credit has to cover a loss in another order that is linked to this one by exchanges. It is set by
    /// [`Command::ClaimCredit`](crate::Command::ClaimCredit).
    pub claimed: u64,
}

impl Hash for OrderCredit {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            issuer,
            spent,
            granted,
            withheld,
            claimed,
        } = self;
        (issuer, spent, granted).hash(state);
        // Replicas of earlier releases do not have these fields, and must have the same digest.
        if (*withheld, *claimed) != (0, 0) {
            (withheld, claimed).hash(state);
        }
    }
}

/// The balances of store credit in one shard, in minor units. Accounts with a balance of 0 are not stored.
#[derive(Clone, Debug, Default)]
pub struct Balances(BTreeMap<Account, u64>);

impl Balances {
    pub fn of(&self, account: Account) -> u64 {
        self.0.get(&account).copied().unwrap_or(0)
    }

    /// The accounts of one person.
    pub fn of_buyer(&self, buyer: BuyerId) -> impl Iterator<Item = (Account, u64)> + '_ {
        let first = Account {
            buyer,
            issuer: IssuerId(0),
            currency: [0; 3],
        };
        let from = self.0.range(first..);
        from.take_while(move |(account, _)| account.buyer == buyer)
            .map(|(account, amount)| (*account, *amount))
    }

    pub fn iter(&self) -> impl Iterator<Item = (Account, u64)> + '_ {
        let Self(balances) = self;
        balances.iter().map(|(account, amount)| (*account, *amount))
    }

    pub(crate) fn add(&mut self, account: Account, amount: u64) {
        if amount > 0 {
            let balance = self.0.entry(account).or_default();
            *balance = balance.saturating_add(amount);
        }
    }

    /// Empties an account, and returns what it had.
    pub(crate) fn take(&mut self, account: Account) -> u64 {
        self.0.remove(&account).unwrap_or(0)
    }
}
