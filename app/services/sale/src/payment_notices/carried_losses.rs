//! Passes a chargeback, or a refund in the provider's dashboard, from an order on to the new orders for which its
//! tickets were exchanged (ADR 0111).
//!
//! This happens while the provider's webhook is handled. The provider repeats the webhook until all of the new orders
//! have recorded the loss.

use api_types::problem::Problem;
use base::Context;
use futures::future::BoxFuture;
use ledger::command::CarryLoss;
use ledger::exchanges::{CarriedLoss, ExchangeLink};
use ledger::orders::Order;
use ledger::{Command, EventId, Ledger, OrderId, Rejection};

use super::location::Location;
use super::reading::report_unpaid_credit;
use super::{propose, send_again};
use crate::checkout::credit::gather_granted;
use crate::orders::origin::{Loss, carried_money, disputed_exchanges, later_exchanges, misplaced_dispute, read_order};
use crate::orders::overdrawn::changed_claims;

/// The most attempts to record a chargeback or a similar loss in one order. An attempt has to be repeated if a
/// concurrent message of the payment provider has changed the loss.
const TRIES_MAX: usize = 4;

/// Passes an order's chargebacks and dashboard refunds on to the orders for which its tickets were exchanged. If a
/// ticket of €50 was exchanged and its payment is charged back, the new order records the loss of €50. The order `id`
/// must be readable in `context`.
///
/// # Errors
/// The loss may be recorded only in part, and the call has to be repeated.
pub async fn carry_losses(context: &Context, id: OrderId) -> Result<(), Problem> {
    let event = context.read(id.home(), |ledger, _| {
        let order = ledger.order(id)?;
        order.later_exchanges().next().map(|_| order.event)
    })?;
    if let Some(event) = event {
        // A failed payment voids the later tickets, which returns their credit.
        claim_spent_credit(context, id).await?;
        carry_from(&context.live(), event, id).await?;
    }
    claim_spent_credit(context, id).await
}

/// Withholds store credit that was spent on the orders of an overdrawn purchase, and releases the credit once the
/// purchase is no longer overdrawn. For example, a buyer has got back €20 too much and has spent €30 of credit on the
/// purchase. Only €10 of that credit can then be returned. The order `id` must be readable in `context`.
///
/// # Errors
/// The withheld amounts may have been recorded only in part, and the call has to be repeated.
pub fn claim_spent_credit(context: &Context, id: OrderId) -> BoxFuture<'_, Result<(), Problem>> {
    Box::pin(async move {
        let event = context.read(id.home(), |ledger, _| {
            let order = ledger.order(id)?;
            let has_links = order.exchanged_from().is_some() || order.later_exchanges().count() > 0;
            // Another order of a reversed transfer can have spent credit too.
            let may_have_credit = has_links || order.credit().is_some() || ledger.is_disputed(id);
            may_have_credit.then_some(order.event)
        })?;
        let Some(event) = event else {
            return Ok(());
        };
        let live = context.live();
        for _ in 0..TRIES_MAX {
            let claims = changed_claims(&live, event, id).await?;
            if claims.is_empty() {
                return Ok(());
            }
            for (order, amount) in claims {
                let location = Location::find(&live, order).await?;
                let command = Command::ClaimCredit { order, amount };
                if let Err(rejection) = propose(&location.context, order, command).await? {
                    // The next round looks again.
                    tracing::debug!(%order, ?rejection, "a claim to spent credit was refused");
                }
                location.confirm()?;
            }
        }
        Err(send_again())
    })
}

fn carry_from(live: &Context, event: EventId, id: OrderId) -> BoxFuture<'_, Result<(), Problem>> {
    Box::pin(async move {
        let read = |ledger: &Ledger, order: &Order| (later_exchanges(order), disputed_exchanges(ledger, order));
        let (links, disputed) = read_order(live, event, id, read).await?.unwrap_or_default();
        for _ in 0..TRIES_MAX {
            for &link in &links {
                carry_along(live, event, id, link).await?;
                carry_from(live, link.event, link.order).await?;
            }
            // Only now do the later orders show what a cancelled refund has brought back.
            if !divide_again(live, event, id, &disputed).await? {
                return Ok(());
            }
        }
        Err(send_again())
    })
}

/// Redistributes an order's chargebacks between the order and the new orders for which its tickets were exchanged
/// (`links`), if the recorded distribution is out of date. Returns `true` if a command was proposed for that, and
/// `false` if no change was needed.
async fn divide_again(live: &Context, event: EventId, order: OrderId, links: &[ExchangeLink]) -> Result<bool, Problem> {
    let Some(carried) = misplaced_dispute(live, event, order, links).await? else {
        return Ok(false);
    };
    let report = CarryLoss {
        order,
        earlier: CarriedLoss::default(),
        loss: CarriedLoss::default(),
        reason: String::new(),
        carried,
    };
    let location = Location::find(live, order).await?;
    let command = Command::CarryLoss(Box::new(report));
    if let Err(rejection) = propose(&location.context, order, command).await? {
        // The caller looks again.
        tracing::debug!(%order, ?rejection, "another report has divided the disputes");
    }
    location.confirm()?;
    Ok(true)
}

async fn carry_along(live: &Context, event: EventId, from: OrderId, link: ExchangeLink) -> Result<(), Problem> {
    let order = link.order;
    for _ in 0..TRIES_MAX {
        let known = read_order(live, link.event, order, |_, it| it.exchanged_from()).await?;
        let stated = read_order(live, event, from, |ledger, old| {
            let loss = old.later_exchanges().find(|it| it.order == order)?.loss;
            let reason = ledger.disputes_of(from).last().map(|it| it.reason.as_str().to_owned());
            Some((loss, reason.unwrap_or_default()))
        });
        let (Some(known), Some((loss, reason))) = (known.flatten(), stated.await?.flatten()) else {
            return Ok(());
        };
        let earlier = known.loss;
        if earlier.followed_by(loss) == earlier {
            return Ok(());
        }
        let location = Location::find(live, order).await?;
        let context = &location.context;
        gather_granted(context, order).await?;
        let kind = if loss.refunded > earlier.refunded {
            Loss::Refund
        } else {
            Loss::Dispute
        };
        let carried = carried_money(context, order, kind).await?;
        let report = CarryLoss {
            order,
            earlier,
            loss,
            reason,
            carried,
        };
        match propose(context, order, Command::CarryLoss(Box::new(report))).await? {
            Ok(_) => report_unpaid_credit(context, order).await?,
            // Another report was faster.
            Err(Rejection::PaymentStale) => {}
            Err(rejection) => {
                live.metrics.payments.count_alarm();
                tracing::error!(%order, %from, ?rejection, "a loss cannot be recorded in the order of an exchange");
                return Ok(());
            }
        }
        location.confirm()?;
    }
    Err(send_again())
}
