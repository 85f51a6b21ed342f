//! Credit accounts and their balances in one shard.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use crate::Money;
use crate::ids::{BuyerId, IssuerId};

/// A buyer's credit with one organizer, in one currency.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Account {
    pub buyer: BuyerId,
    pub issuer: IssuerId,
    /// ISO 4217 code of the currency.
    pub currency: [u8; 3],
}

/// An amount of store credit, and the organizer who has issued it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Credit {
    pub issuer: IssuerId,
    pub amount: Money,
}

/// The credit that an order has spent and granted, in minor units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OrderCredit {
    pub issuer: IssuerId,
    /// The credit that has paid for the order's seats.
    pub spent: Money,
    /// The credit that the buyer has got after the sale, for returned tickets or cheaper seats, less what was withdrawn
    /// or paid out. Example: a ticket was returned for a credit of 50, of which 20 were then paid out, so this is 30.
    pub granted: Money,
    /// Store credit that a refund would have given back to the buyer, but that is kept to cover a loss such as a
    /// chargeback. From cluster version 7 on.
    ///
    /// Example: a ticket that was paid with €50 of credit is refunded, while its order has an uncovered chargeback of
    /// €30. The buyer gets €20 of credit back, and €30 are withheld.
    pub withheld: Money,
    /// The part of this order's spent credit that is reserved to cover a loss in another order. The two orders are
    /// linked by exchanges. [`Command::ClaimCredit`](crate::Command::ClaimCredit) sets the amount.
    ///
    /// Example: this order was paid with a credit of 50, and the order from which it was exchanged has an uncovered
    /// chargeback of 30. Then 30 are reserved, and a refund of this order returns only 20.
    pub claimed: Money,
    /// The frozen credit that the order has left in the buyer's balance. It stays there when the order is priced again.
    /// From cluster version 8 on.
    pub frozen: Money,
}

impl OrderCredit {
    /// The credit of an order that has only spent some.
    pub fn spent(issuer: IssuerId, spent: Money) -> Self {
        Self {
            issuer,
            spent,
            granted: Money::ZERO,
            withheld: Money::ZERO,
            claimed: Money::ZERO,
            frozen: Money::ZERO,
        }
    }
}

impl Hash for OrderCredit {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            issuer,
            spent,
            granted,
            withheld,
            claimed,
            frozen,
        } = self;
        (issuer, spent, granted).hash(state);
        // Replicas of earlier releases do not have these fields, and must have the same digest.
        if (*withheld, *claimed) != (Money::ZERO, Money::ZERO) {
            (withheld, claimed).hash(state);
        }
        if frozen.is_positive() {
            ("frozen", frozen).hash(state);
        }
    }
}

/// The balances of store credit in one shard. Accounts with a balance of 0 are not stored.
#[derive(Clone, Debug, Default)]
pub struct Balances(BTreeMap<Account, Money>);

impl Balances {
    pub fn of(&self, account: Account) -> Money {
        self.0.get(&account).copied().unwrap_or_default()
    }

    /// The credit accounts of one buyer, with their balances.
    pub fn of_buyer(&self, buyer: BuyerId) -> impl Iterator<Item = (Account, Money)> + '_ {
        let first = Account {
            buyer,
            issuer: IssuerId(0),
            currency: [0; 3],
        };
        let from = self.0.range(first..);
        from.take_while(move |(account, _)| account.buyer == buyer)
            .map(|(account, amount)| (*account, *amount))
    }

    pub fn iter(&self) -> impl Iterator<Item = (Account, Money)> + '_ {
        let Self(balances) = self;
        balances.iter().map(|(account, amount)| (*account, *amount))
    }

    pub(crate) fn add(&mut self, account: Account, amount: Money) {
        if amount.is_positive() {
            let balance = self.0.entry(account).or_default();
            *balance = balance.saturating_add(amount);
        }
    }

    /// Empties a credit account, and returns its previous balance.
    pub(crate) fn take(&mut self, account: Account) -> Money {
        self.0.remove(&account).unwrap_or_default()
    }
}
