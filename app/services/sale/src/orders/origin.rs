//! The orders that exchanges link: the earlier ones from which an order's money has come, and the later ones to which it has gone.
//!
//! A loss at the payment provider follows the money into the later orders (ADR 0121). Where it has not, because it is on its way or was
//! recorded below cluster version 6, whatever returns carried money asks the earlier ones first. The provider names no tickets, so the same
//! holds while other valid tickets bear a loss that may have been meant for these.

use api_types::problem::Problem;
use base::{Context, rejections};
use futures::future::BoxFuture;
use ledger::exchanges::{CarriedMoney, ExchangeLink};
use ledger::orders::Order;
use ledger::{EventId, Ledger, OrderId, Rejection, version};

use super::overdrawn::overdrawn_order;

/// Exchanges of one ticket in a row. Bounds the walk along them, in which each step can open an archived event.
const ORIGINS_MAX: usize = 16;

/// How money has left the payment provider.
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
    /// Whether the buyer may have got back money that the later orders still count.
    may_lack_money: bool,
}

/// An order that was exchanged for this one, directly or in several steps, and whose loss this one has not recorded or whose
/// payment is suspended. The order itself if its exchanges still bear a dispute that its own money has to cover. Otherwise the
/// order with the greatest loss, if the purchase is overdrawn.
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

/// Refuses a holder's return or resale if the buyer may have the money already. The box office decides then.
pub async fn check_self_service(context: &Context, id: OrderId) -> Result<(), Problem> {
    let origins = origins(context, id).await?;
    match origins.iter().any(|it| it.is_disputed || it.may_lack_money) {
        true => Err(rejections::problem(Rejection::ReturnsEnded)),
        false => refuse_suspended(&origins),
    }
}

/// Refuses to return money that has come from an order whose payment is suspended. The ledger checks only the order's own payment.
pub async fn check_not_suspended(context: &Context, id: OrderId) -> Result<(), Problem> {
    refuse_suspended(&origins(context, id).await?)
}

fn refuse_suspended(origins: &[Origin]) -> Result<(), Problem> {
    match origins.iter().any(|it| it.is_suspended) {
        true => Err(rejections::problem(Rejection::PaymentSuspended)),
        false => Ok(()),
    }
}

/// Refuses an exchange of money whose payment is suspended, or after which the walk would not reach the first order.
pub async fn check_exchange(context: &Context, id: OrderId) -> Result<(), Problem> {
    let origins = origins(context, id).await?;
    refuse_suspended(&origins)?;
    if origins.len() < ORIGINS_MAX {
        return Ok(());
    }
    let detail = format!("tickets can be exchanged {ORIGINS_MAX} times; refund them instead");
    Err(Problem::field("event_id", detail).with("max", ORIGINS_MAX))
}

/// The latest one first.
async fn origins(context: &Context, mut id: OrderId) -> Result<Vec<Origin>, Problem> {
    let mut next = context.read(id.home(), |ledger, _| ledger.order(id)?.exchanged_from())?;
    let mut origins = Vec::new();
    while let Some(link) = next.filter(|_| origins.len() < ORIGINS_MAX) {
        let read = read_order(context, link.event, link.order, move |ledger, order| {
            let has_loss = ledger.has_loss_beside(order, id);
            let may_lack_money = ledger.may_lack_carried_money(order, id, link.loss)
                || has_loss && ledger.refunded_in_advance(order) > 0;
            let mut others = later_exchanges(ledger, order);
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

/// The exchanges of an order's own tickets. None below the cluster version from which losses follow them.
pub(crate) fn later_exchanges(ledger: &Ledger, order: &Order) -> Vec<ExchangeLink> {
    let links = order.later_exchanges().copied();
    links
        .filter(|_| ledger.version() >= version::LOSSES_CARRIED)
        .collect()
}

/// As [`later_exchanges`], if the order is disputed. It gets no further exchanges then.
pub(crate) fn disputed_exchanges(ledger: &Ledger, order: &Order) -> Vec<ExchangeLink> {
    match ledger.is_disputed(order.id) {
        true => later_exchanges(ledger, order),
        false => Vec::new(),
    }
}

/// The state of the money of an order's exchanges, for a command that records a loss.
pub async fn carried_money(
    context: &Context,
    id: OrderId,
    loss: Loss,
) -> Result<Vec<CarriedMoney>, Problem> {
    let links = context.read(id.home(), |ledger, _| {
        Some(later_exchanges(ledger, ledger.order(id)?))
    })?;
    money_of(context, links.unwrap_or_default(), loss).await
}

/// As [`carried_money`], if the order's disputes have to be divided again by it. `links`: its [`disputed_exchanges`].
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
            let further = read_order(context, event, order, later_exchanges).await?;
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
