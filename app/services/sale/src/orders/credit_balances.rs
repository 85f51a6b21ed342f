//! Balances of store credit. A balance moves to the shard in which it was last used, and never enters the archive.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use base::Context;
use ledger::credit::Account;
use ledger::{BuyerId, Money};

/// A buyer's balances in all shards, frozen credit included.
pub(crate) fn balances(context: &Context, buyer: BuyerId) -> Result<BTreeMap<Account, Money>, Problem> {
    let mut sums: BTreeMap<Account, Money> = BTreeMap::new();
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, _| {
            for (account, amount) in ledger.balances().of_buyer(buyer) {
                *sums.entry(account).or_default() += amount;
            }
        })?;
    }
    Ok(sums)
}

/// The balance of one account in all shards, frozen credit included.
pub(crate) fn balance(context: &Context, account: Account) -> Result<Money, Problem> {
    let mut all = balances(&context.live(), account.buyer)?;
    Ok(all.remove(&account).unwrap_or_default())
}

/// Divides balances among the orders that have granted credit, so that each balance counts once.
#[derive(Default)]
pub struct Unspent {
    taken: BTreeMap<Account, Money>,
}

impl Unspent {
    /// The part of `granted` that the balance still covers after the earlier calls.
    pub fn take(&mut self, context: &Context, account: Account, granted: Money) -> Result<Money, Problem> {
        let taken = self.taken.entry(account).or_default();
        let part = balance(context, account)?.saturating_sub(*taken).min(granted);
        *taken += part;
        Ok(part)
    }
}
