//! Checks that prevent a buyer from getting the same money back twice after exchanging tickets.
//!
//! An exchange moves money from an earlier order to a later order. For example, a ticket of €50 is exchanged, and the bank then charges
//! back the original payment. A refund of the new ticket would give the buyer the €50 a second time.
//!
//! A chargeback, or a refund in the payment provider's dashboard, is called a *loss*. A loss is normally passed on to the later orders (ADR
//! 0121). A later order can still be unaware of it: the loss may not have arrived yet, or may have been recorded before cluster version 6.
//!
//! This module therefore checks the earlier orders before a later order pays out money. It does so even if the loss was assigned to tickets
//! that were not exchanged, because the provider does not say which tickets a loss concerns.

use api_types::problem::Problem;
use base::{Context, rejections};
use futures::future::BoxFuture;
use ledger::exchanges::{CarriedMoney, ExchangeLink};
use ledger::orders::Order;
use ledger::{EventId, Ledger, OrderId, Rejection};

use super::overdrawn::overdrawn_order;

/// The maximum number of times that a ticket can be exchanged in a row. Before a refund, all earlier orders in a ticket's chain of
/// exchanges are read, and each read may have to open an archived event. The limit bounds that work.
const ORIGINS_MAX: usize = 16;

/// The way in which a buyer has got money back at the payment provider without a refund by Usher.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Loss {
    Dispute,
    /// A refund that a person has made in the provider's dashboard.
    Refund,
}

struct Origin {
    order: OrderId,
    is_disputed: bool,
    is_suspended: bool,
    /// Whether this order has a chargeback, or a refund in the provider's dashboard, that may not have been passed on to the orders for
    /// which its tickets were exchanged. Refunding those orders could then pay the buyer twice: €50 through the chargeback, and €50 for the
    /// new ticket.
    may_lack_money: bool,
}

/// Finds an order whose payment problem makes it unsafe to pay out money of the order `id`; `None` if there is none. The first of these
/// matches is returned:
///
/// 1. The order `id` itself, if its chargebacks have to be redistributed between it and the orders for which its tickets were exchanged.
/// 2. An earlier order in the chain of exchanges whose payment is suspended, or whose money the buyer may already have got back. For
///    example, a ticket of €50 was exchanged, and the chargeback of those €50 has not been passed on to `id` yet.
/// 3. If the purchase is overdrawn, the purchase's order with the greatest loss.
pub async fn disputed_origin(context: &Context, id: OrderId) -> Result<Option<OrderId>, Problem> {
    let own = context.read(id.home(), |ledger, _| {
        let order = ledger.order(id)?;
        Some((order.event, disputed_exchanges(ledger, order)))
    })?;
    if let Some((event, links)) = own
        && misplaced_dispute(context, event, id, &links)
            .await?
            .is_some()
    {
        return Ok(Some(id));
    }
    let mut origins = origins(context, id).await?.into_iter();
    match origins.find(|it| it.may_lack_money || it.is_suspended) {
        Some(origin) => Ok(Some(origin.order)),
        None => overdrawn_order(context, id).await,
    }
}

/// Refuses a ticket holder's self-service return or resale if the ticket came from an exchange, and the payment of an earlier order is in
/// doubt. A payment is in doubt if it is disputed, is suspended, or may already have gone back to the buyer.
///
/// For example, a buyer exchanges a ticket of €50 and then charges the original payment back. Returning the new ticket would give the buyer
/// the €50 a second time.
pub async fn check_self_service(context: &Context, id: OrderId) -> Result<(), Problem> {
    let origins = origins(context, id).await?;
    match origins.iter().any(|it| it.is_disputed || it.may_lack_money) {
        true => Err(rejections::problem(Rejection::ReturnsEnded)),
        false => refuse_suspended(&origins),
    }
}

/// Refuses a refund or payout if the order came from an exchange and an earlier order has a suspended payment. The ledger checks only the
/// order's own payment.
pub async fn check_not_suspended(context: &Context, id: OrderId) -> Result<(), Problem> {
    refuse_suspended(&origins(context, id).await?)
}

fn refuse_suspended(origins: &[Origin]) -> Result<(), Problem> {
    match origins.iter().any(|it| it.is_suspended) {
        true => Err(rejections::problem(Rejection::PaymentSuspended)),
        false => Ok(()),
    }
}

/// Refuses a further exchange of an order's tickets if the payment of an earlier order in its chain of exchanges is suspended, or if the
/// chain already has `ORIGINS_MAX` exchanges.
pub async fn check_exchange(context: &Context, id: OrderId) -> Result<(), Problem> {
    let origins = origins(context, id).await?;
    refuse_suspended(&origins)?;
    if origins.len() < ORIGINS_MAX {
        return Ok(());
    }
    let detail = format!("tickets can be exchanged {ORIGINS_MAX} times; refund them instead");
    Err(Problem::field("event_id", detail).with("max", ORIGINS_MAX))
}

/// The earlier orders from which the order `id` has come through exchanges, the most recent first.
async fn origins(context: &Context, mut id: OrderId) -> Result<Vec<Origin>, Problem> {
    let mut next = context.read(id.home(), |ledger, _| ledger.order(id)?.exchanged_from())?;
    let mut origins = Vec::new();
    while let Some(link) = next.filter(|_| origins.len() < ORIGINS_MAX) {
        let read = read_order(context, link.event, link.order, move |ledger, order| {
            let has_loss = ledger.has_loss_beside(order, id);
            let may_lack_money = ledger.may_have_unrecorded_loss(order, id, link.loss)
                || has_loss && ledger.refunded_in_advance(order).is_positive();
            let mut others = later_exchanges(order);
            others.retain(|other| has_loss && other.order != id);
            (
                (ledger.is_disputed(order.id), ledger.is_suspended(order.id)),
                may_lack_money,
                others,
                disputed_exchanges(ledger, order),
                order.exchanged_from(),
            )
        });
        // The orders of a deleted event get no more disputes.
        let ((is_disputed, is_suspended), may_lack_money, others, links, earlier) =
            read.await?.unwrap_or_default();
        let others = money_of(context, others, Loss::Dispute).await?;
        let misplaced = misplaced_dispute(context, link.event, link.order, &links).await?;
        origins.push(Origin {
            order: link.order,
            is_disputed,
            is_suspended,
            may_lack_money: may_lack_money
                || misplaced.is_some()
                || others.iter().any(|it| it.has_advance),
        });
        (id, next) = (link.order, earlier);
    }
    Ok(origins)
}

/// Returns links to the new orders for which tickets of `order` were exchanged, so that chargebacks and refunds in the provider's dashboard
/// can be passed on to them.
pub(crate) fn later_exchanges(order: &Order) -> Vec<ExchangeLink> {
    order.later_exchanges().copied().collect()
}

/// Links to the new orders for which tickets of a disputed order were exchanged ([`later_exchanges`]); empty if the order is not disputed.
/// The list is final, because a disputed order allows no further exchanges.
pub(crate) fn disputed_exchanges(ledger: &Ledger, order: &Order) -> Vec<ExchangeLink> {
    match ledger.is_disputed(order.id) {
        true => later_exchanges(order),
        false => Vec::new(),
    }
}

/// Reads, for each exchange of an order's tickets, what has become of the money that went to the new order. Of €50, for example, €30 may
/// pay for a valid ticket and €20 may be owed to the buyer or have become store credit. A command that records a chargeback or a dashboard
/// refund needs these amounts.
pub async fn carried_money(
    context: &Context,
    id: OrderId,
    loss: Loss,
) -> Result<Vec<CarriedMoney>, Problem> {
    let links = context.read(id.home(), |ledger, _| {
        Some(later_exchanges(ledger.order(id)?))
    })?;
    money_of(context, links.unwrap_or_default(), loss).await
}

/// Checks whether an order's chargebacks have to be redistributed between the order and the new orders for which its tickets were exchanged
/// (`links`, from [`disputed_exchanges`]). If so, returns the amounts that the redistribution needs, see [`carried_money`].
///
/// For example, a chargeback of €50 was assigned to a new order. A refund of €50 in the original order then fails, so the house owes the
/// buyer €50. The chargeback now has to be moved to the original order, where it cancels that debt.
pub(crate) async fn misplaced_dispute(
    context: &Context,
    event: EventId,
    id: OrderId,
    links: &[ExchangeLink],
) -> Result<Option<Vec<CarriedMoney>>, Problem> {
    if links.is_empty() {
        return Ok(None);
    }
    let carried = money_of(context, links.to_vec(), Loss::Dispute).await?;
    let judge = |ledger: &Ledger, order: &Order| ledger.has_misplaced_dispute(order, &carried);
    let is_misplaced = read_order(context, event, id, judge).await?;
    Ok((is_misplaced == Some(true)).then_some(carried))
}

fn money_of(
    context: &Context,
    links: Vec<ExchangeLink>,
    loss: Loss,
) -> BoxFuture<'_, Result<Vec<CarriedMoney>, Problem>> {
    Box::pin(async move {
        let mut all = Vec::with_capacity(links.len());
        for ExchangeLink { event, order, .. } in links {
            let further = read_order(context, event, order, |_, it| later_exchanges(it)).await?;
            let further = money_of(context, further.unwrap_or_default(), loss).await?;
            let read = |ledger: &Ledger, order: &Order| {
                let mut money = ledger.carried_money(order, &further);
                if loss == Loss::Refund {
                    money.owed += ledger.closed_debts(order);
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
