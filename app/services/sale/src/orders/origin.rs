//! Reads along the exchanges of an order's tickets, across shards and archived events.
//!
//! An exchange moves money from an earlier order to a later order. A chargeback, or a refund in the payment provider's
//! dashboard, is called a *loss*, and is passed on to the later orders (ADR 0111). [`crate::outflows`] holds their
//! payouts until then.

use api_types::problem::Problem;
use base::Context;
use futures::future::BoxFuture;
use ledger::credit::Account;
use ledger::exchanges::{CarriedMoney, ExchangeLink};
use ledger::orders::Order;
use ledger::{EventId, Ledger, Money, OrderId};

use super::credit_balances::{Unspent, available};

/// The maximum number of times that a ticket can be exchanged in a row. Before a refund, all earlier orders in a
/// ticket's chain of exchanges are read, and each read may have to open an archived event. The limit bounds that work.
pub(crate) const ORIGINS_MAX: usize = 16;

/// The way in which a buyer has got money back at the payment provider without a refund by Usher.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Loss {
    Dispute,
    /// A refund that a person has made in the provider's dashboard.
    Refund,
}

/// Refuses a further exchange of an order's tickets if they have already come through `ORIGINS_MAX` exchanges.
pub async fn check_chain_length(context: &Context, order: &Order) -> Result<(), Problem> {
    let mut next = order.exchanged_from();
    for _ in 1..ORIGINS_MAX {
        let Some(link) = next else { break };
        let earlier = read_order(context, link.event, link.order, |_, it| it.exchanged_from());
        next = earlier.await?.flatten();
    }
    if next.is_none() {
        return Ok(());
    }
    let detail = format!("tickets can be exchanged {ORIGINS_MAX} times; refund them instead");
    Err(Problem::field("event_id", detail).with("max", ORIGINS_MAX))
}

/// Returns links to the new orders for which tickets of `order` were exchanged, so that chargebacks and refunds in the
/// provider's dashboard can be passed on to them.
pub(crate) fn later_exchanges(order: &Order) -> Vec<ExchangeLink> {
    order.later_exchanges().copied().collect()
}

/// Links to the new orders for which tickets of a disputed order were exchanged ([`later_exchanges`]); empty if the
/// order is not disputed. The list is final, because a disputed order allows no further exchanges.
pub(crate) fn disputed_exchanges(ledger: &Ledger, order: &Order) -> Vec<ExchangeLink> {
    if ledger.is_disputed(order.id) {
        later_exchanges(order)
    } else {
        Vec::new()
    }
}

/// Reads, for each exchange of an order's tickets, what has become of the money that went to the new order. Of €50, for
/// example, €30 may pay for a valid ticket and €20 may be owed to the buyer or have become store credit. A command that
/// records a chargeback or a dashboard refund needs these amounts.
///
/// If a refund cannot withdraw all of the order's own credit, a further entry for the order itself states how much it
/// can.
pub async fn carried_money(context: &Context, id: OrderId, loss: Loss) -> Result<Vec<CarriedMoney>, Problem> {
    let found = context.read(id.home(), |ledger, _| {
        let order = ledger.order(id)?;
        Some((order.event, later_exchanges(order), own_credit(ledger, order)))
    })?;
    let Some((event, links, credit)) = found else {
        return Ok(Vec::new());
    };
    let (mut unspent, mut own) = (Unspent::default(), None);
    if let Some((account, granted)) = credit.filter(|_| loss == Loss::Refund) {
        let left = available(context, account, Some((event, id))).await?;
        let credited = unspent.take_of(left, account, granted);
        own = (credited < granted).then_some(CarriedMoney {
            order: id,
            owed: Money::ZERO,
            held: Money::ZERO,
            credited,
            withdrawn: Money::ZERO,
            has_advance: false,
        });
    }
    let mut all = money_of(context, links, loss, &mut unspent).await?;
    all.extend(own);
    Ok(all)
}

/// Checks whether an order's chargebacks have to be redistributed between the order and the new orders for which its
/// tickets were exchanged (`links`, from [`disputed_exchanges`]). If so, returns the amounts that the redistribution
/// needs, see [`carried_money`].
///
/// For example, a chargeback of €50 was assigned to a new order. A refund of €50 in the original order then fails, so
/// the house owes the buyer €50. The chargeback now has to be moved to the original order, where it cancels that debt.
pub(crate) async fn misplaced_dispute(
    context: &Context,
    event: EventId,
    id: OrderId,
    links: &[ExchangeLink],
) -> Result<Option<Vec<CarriedMoney>>, Problem> {
    if links.is_empty() {
        return Ok(None);
    }
    let carried = money_of(context, links.to_vec(), Loss::Dispute, &mut Unspent::default()).await?;
    let judge = |ledger: &Ledger, order: &Order| ledger.has_misplaced_dispute(order, &carried);
    let is_misplaced = read_order(context, event, id, judge).await?;
    Ok((is_misplaced == Some(true)).then_some(carried))
}

/// The account into which an order has paid credit, and how much of its money that is.
fn own_credit(ledger: &Ledger, order: &Order) -> Option<(Account, Money)> {
    Some((ledger.granted_to(order)?, ledger.carried_money(order, &[]).credited))
}

/// A refund covers credit before valid tickets only as far as it can withdraw it, so for refunds, spent credit is left
/// out. Credit that other purchases have frozen does not replace it.
pub(crate) fn money_of<'a>(
    context: &'a Context,
    links: Vec<ExchangeLink>,
    loss: Loss,
    unspent: &'a mut Unspent,
) -> BoxFuture<'a, Result<Vec<CarriedMoney>, Problem>> {
    Box::pin(async move {
        let mut all = Vec::with_capacity(links.len());
        for ExchangeLink { event, order, .. } in links {
            let read = |ledger: &Ledger, it: &Order| (later_exchanges(it), own_credit(ledger, it));
            let (further, credit) = read_order(context, event, order, read).await?.unwrap_or_default();
            let spent = match credit.filter(|_| loss == Loss::Refund) {
                Some((account, granted)) => {
                    let left = available(context, account, Some((event, order))).await?;
                    granted - unspent.take_of(left, account, granted)
                }
                None => Money::ZERO,
            };
            let further = money_of(context, further, loss, unspent).await?;
            let read = |ledger: &Ledger, order: &Order| {
                let mut money = ledger.carried_money(order, &further);
                if loss == Loss::Refund {
                    money.owed += ledger.closed_debts(order);
                    money.credited = money.credited.saturating_sub(spent);
                }
                money
            };
            all.extend(read_order(context, event, order, read).await?);
        }
        Ok(all)
    })
}

/// Reads the present state of an order, live or archived. `None` if its event was deleted, or a repair has lost it.
pub(crate) async fn read_order<T: Send>(
    context: &Context,
    event: EventId,
    id: OrderId,
    read: impl Fn(&Ledger, &Order) -> T + Send + Sync,
) -> Result<Option<T>, Problem> {
    let (live, deadline) = (context.live(), context.config.limits.deadline);
    live.backend.catch_up(id.home(), deadline).await?;
    let reading = live.read_event(event, |open| {
        std::future::ready(
            open.context
                .read(id.home(), |ledger, _| Some(read(ledger, ledger.order(id)?))),
        )
    });
    Ok(reading.await?.flatten())
}
