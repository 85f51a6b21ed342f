//! Balances of store credit. A balance moves to the shard in which it was last used, and never enters the archive.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use base::Context;
use ledger::credit::Account;
use ledger::{BuyerId, Money};

/// A buyer's balances in all shards, frozen credit included.
pub fn balances(context: &Context, buyer: BuyerId) -> Result<BTreeMap<Account, Money>, Problem> {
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
pub fn balance(context: &Context, account: Account) -> Result<Money, Problem> {
    let mut all = balances(&context.live(), account.buyer)?;
    Ok(all.remove(&account).unwrap_or_default())
}
