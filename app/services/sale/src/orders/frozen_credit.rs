//! The part of a buyer's store credit that cannot be spent or paid out, because the payment behind it is suspended or
//! gone (ADR 0069).
//!
//! Each order that has granted credit states its own share ([`Ledger::frozen_credit`]). The balance does not record
//! where it came from, so the shares are summed over all shards and the archive, and subtracted from the whole balance.

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::archive::ArchiveKey;
use ledger::credit::Account;
use ledger::orders::Order;
use ledger::{EventId, Ledger, Money, OrderId, journal};

use super::origin::read_order;

/// The frozen credit of an account, without that of the purchase to which the order `except` belongs. It can exceed the
/// balance, if the buyer has spent the credit before its payment was lost.
///
/// # Errors
/// An order that has granted credit cannot be read now.
pub async fn frozen(context: &Context, account: Account, except: Option<(EventId, OrderId)>) -> Result<Money, Problem> {
    let (live, mut sum) = (context.live(), Money::ZERO);
    let except = match except {
        Some((event, id)) => Some(purchase_of(&live, event, id).await?.0),
        None => None,
    };
    for (event, id) in granting_orders(&live, account).await? {
        let read = |ledger: &Ledger, order: &Order| {
            let granted = order.credit().map_or(Money::ZERO, |it| it.granted);
            (granted, ledger.frozen_credit(order))
        };
        let (granted, frozen) = read_order(&live, event, id, read).await?.unwrap_or_default();
        let (first, is_suspended) = purchase_of(&live, event, id).await?;
        if except != Some(first) {
            sum = sum.saturating_add(if is_suspended { granted } else { frozen });
        }
    }
    Ok(sum)
}

/// The first order in an order's chain of exchanges, and whether a payment in that chain is suspended. Unlike a loss, a
/// suspension is not passed on to the orders of exchanges.
async fn purchase_of(live: &Context, mut event: EventId, mut id: OrderId) -> Result<(OrderId, bool), Problem> {
    let mut has_suspension = false;
    loop {
        let read = |ledger: &Ledger, order: &Order| (ledger.is_suspended(order.id), order.exchanged_from());
        let (is_suspended, earlier) = read_order(live, event, id, read).await?.unwrap_or_default();
        has_suspension |= is_suspended;
        match earlier {
            Some(link) => (event, id) = (link.event, link.order),
            None => return Ok((id, has_suspension)),
        }
    }
}

/// The orders that have granted credit to an account, each once. The shards are read before the archive, so an event
/// that is being archived is not missed.
pub(crate) async fn granting_orders(live: &Context, account: Account) -> Result<Vec<(EventId, OrderId)>, Problem> {
    let mut orders = granting_orders_in(live, account)?;
    if live.has_archive() {
        let keys = vec![ArchiveKey::person(account.buyer)];
        let found = live.backend.find_archived(keys, live.config.limits.deadline).await;
        if !found.is_complete {
            return Err(Problem::new(Code::NOT_READY, "this node is still indexing the archive"));
        }
        for (_, event) in found.hits {
            // Few events have credit, so most files stay closed.
            let archived = live.backend.archived_event(event).filter(|it| {
                let mut sums = it.contents.accounts.iter();
                it.organizer == account.issuer.0 && sums.any(|it| it.account == journal::Account::Credit)
            });
            if let Some(archived) = archived {
                orders.extend(granting_orders_in(&live.in_archive(&archived).await?, account)?);
            }
        }
    }
    orders.sort_unstable();
    orders.dedup();
    Ok(orders)
}

fn granting_orders_in(context: &Context, account: Account) -> Result<Vec<(EventId, OrderId)>, Problem> {
    let mut orders = Vec::new();
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, _| {
            let all = ledger.orders_with_granted_credit(account.buyer);
            let own = all.filter(|it| ledger.granted_to(it) == Some(account));
            orders.extend(own.map(|it| (it.event, it.id)));
        })?;
    }
    Ok(orders)
}
