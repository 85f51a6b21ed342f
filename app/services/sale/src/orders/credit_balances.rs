//! Balances of store credit. A balance moves to the shard in which it was last used, and never enters the archive.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use base::Context;
use futures::future::BoxFuture;
use ledger::credit::Account;
use ledger::{BuyerId, EventId, Money, OrderId};

use super::frozen_credit::frozen;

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

/// The balance of one account, less its frozen credit. The purchase to which the order `own` belongs can withdraw its
/// own frozen credit, so that part is not subtracted.
pub fn available(
    context: &Context,
    account: Account,
    own: Option<(EventId, OrderId)>,
) -> BoxFuture<'_, Result<Money, Problem>> {
    Box::pin(async move {
        match balance(context, account)? {
            Money::ZERO => Ok(Money::ZERO),
            all => Ok(all.saturating_sub(frozen(context, account, own).await?)),
        }
    })
}

/// Divides balances among the orders that have granted credit, so that each balance counts once.
#[derive(Default)]
pub struct Unspent {
    taken: BTreeMap<Account, Money>,
}

impl Unspent {
    /// The part of `granted` that the balance still covers after the earlier calls.
    pub fn take(&mut self, context: &Context, account: Account, granted: Money) -> Result<Money, Problem> {
        Ok(self.take_of(balance(context, account)?, account, granted))
    }

    /// As [`Self::take`], if only `balance` of the account counts.
    pub(super) fn take_of(&mut self, balance: Money, account: Account, granted: Money) -> Money {
        let taken = self.taken.entry(account).or_default();
        let part = balance.saturating_sub(*taken).min(granted);
        *taken += part;
        part
    }
}
