//! Reports of chargebacks, of disputes that were won, and of debits that bounce after the sale.

use api_types::problem::Problem;
use base::Context;
use ledger::payments::{Dispute as RecordedDispute, DisputeStatus};
use ledger::{OrderId, Rejection, version};
use payments::{Account, Dispute, DisputeNotice, ProviderPayment};

use super::carried_losses::carry_losses;
use super::location::Location;
use super::reading::read_sale;
use super::{NamedAttempt, not_looked_up, propose, send_again};
use crate::checkout::credit::gather_granted;
use crate::orders::origin::{Loss, carried_money};

/// Records a payment dispute that the payment provider has reported. If the ledger cannot record the dispute, raises an
/// alarm so that an operator learns that the journal lacks it.
pub(super) async fn follow(context: &Context, account: &Account, notice: DisputeNotice) -> Result<(), Problem> {
    let DisputeNotice {
        reference,
        origin,
        dispute,
    } = &notice;
    let mut is_recorded = false;
    if let Some(named) = NamedAttempt::look_up(context, account, reference, origin.clone()).await? {
        let location = Location::find(context, named.order).await?;
        named.check_account(&location.context, account).await?;
        is_recorded = record_current(&location.context, account, &named, &notice).await?;
        carry_losses(&location.context, named.order).await?;
        location.confirm()?;
    }
    if !is_recorded {
        context.metrics.payments.count_alarm();
        tracing::error!(
            payment = %reference,
            status = ?dispute.status,
            amount = dispute.amount.0,
            reason = dispute.reason,
            "a payment is disputed, and the journal does not contain that"
        );
    }
    Ok(())
}

/// Records that a direct debit has bounced, and returns whether the ledger has the bounce afterwards.
///
/// Returns `false` if the payment has not bounced. A bounce also cannot be recorded if the payment did not lead to a
/// sale. The result is then `false` too, and the caller has to record the payment as refunded instead.
pub(super) async fn follow_bounce(
    context: &Context,
    named: &NamedAttempt,
    payment: &ProviderPayment,
) -> Result<bool, Problem> {
    let Some(reason) = &payment.bounce else {
        return Ok(false);
    };
    let (home, deadline) = (named.order.home(), context.config.limits.deadline);
    context.backend.catch_up(home, deadline).await?;
    let bounce = Dispute::bounce(&payment.reference, reason);
    record(context, named, &bounce, None).await
}

/// Asks the payment provider for the current state of a dispute, and records that state in the ledger. Returns whether
/// the ledger has the dispute afterwards.
async fn record_current(
    context: &Context,
    account: &Account,
    named: &NamedAttempt,
    notice: &DisputeNotice,
) -> Result<bool, Problem> {
    let (home, deadline) = (named.order.home(), context.config.limits.deadline);
    context.backend.catch_up(home, deadline).await?;
    if named.is_other_payment(context, account, &notice.reference)? {
        return Ok(false);
    }
    let is_readable = context.read(home, |it, _| {
        it.version() >= version::REFUND_FACTS && it.was_paid_with(named.order, &notice.reference)
    })?;
    // A refund whose webhook is late comes before the dispute.
    if is_readable && account.gateway.terms().can_look_up {
        Box::pin(read_sale(context, account, named.order, &notice.reference)).await?;
    }
    let known = recorded_dispute(context, named.order, &notice.dispute.id).await?;
    let dispute = current_dispute(context, notice, known.as_ref()).await;
    let dispute = dispute.map_err(|why| not_looked_up(context, &notice.reference, &why))?;
    record(context, named, &dispute, known).await
}

/// Returns the current state of a dispute that the payment provider has reported. `known` is the ledger's record of the
/// dispute. Some providers offer no lookup of disputes; for them, a dispute that is recorded as won stays won.
///
/// # Errors
/// The provider did not answer; the error's text gives the reason.
pub async fn current_dispute(
    context: &Context,
    notice: &DisputeNotice,
    known: Option<&RecordedDispute>,
) -> Result<Dispute, String> {
    let gateway = context.accounts.gateway_of(&notice.reference)?;
    let mut dispute = gateway.current_dispute(notice).await?;
    if !gateway.terms().can_look_up && known.is_some_and(|it| it.status == DisputeStatus::Won) {
        dispute.status = DisputeStatus::Won;
    }
    Ok(dispute)
}

/// Reads the ledger's record of a dispute after the local replica has caught up; `None` if the dispute is not recorded.
pub async fn recorded_dispute(context: &Context, order: OrderId, id: &str) -> Result<Option<RecordedDispute>, Problem> {
    let (home, deadline) = (order.home(), context.config.limits.deadline);
    context.backend.catch_up(home, deadline).await?;
    context.read(home, |ledger, _| ledger.dispute(order, id).cloned())
}

/// Records those disputes of a reading that differ from `known`, the ledger's disputes from before it.
pub(super) async fn record_changed(
    context: &Context,
    named: &NamedAttempt,
    disputes: &[Dispute],
    known: &[RecordedDispute],
) -> Result<(), Problem> {
    for dispute in disputes {
        let known = known.iter().find(|it| it.id.as_str() == dispute.id);
        if !known.is_some_and(|it| dispute.is_recorded_as(it)) {
            record(context, named, dispute, known.cloned()).await?;
            let (home, deadline) = (named.order.home(), context.config.limits.deadline);
            context.backend.catch_up(home, deadline).await?;
            carry_losses(context, named.order).await?;
        }
    }
    Ok(())
}

/// Records the state of a payment dispute in the ledger, and returns whether the ledger has the dispute afterwards.
/// `known` is the ledger's earlier record of the dispute. The caller must read `known` before it asks the payment
/// provider for the state, so that the ledger can refuse an outdated state.
async fn record(
    context: &Context,
    named: &NamedAttempt,
    dispute: &Dispute,
    known: Option<RecordedDispute>,
) -> Result<bool, Problem> {
    let order = named.order;
    if dispute.status == DisputeStatus::Bounced {
        gather_granted(context, order).await?;
    }
    let reports = known.as_ref().map_or(0, |known| known.reports);
    let is_new = known.is_none_or(|known| !dispute.is_recorded_as(&known));
    // Recording an unchanged state only makes the ledger refuse delayed reports, which it does for an archived order
    // anyway.
    if !is_new && context.is_archive() {
        return Ok(true);
    }
    let carried = carried_money(context, order, Loss::Dispute).await?;
    let command = dispute.command(order, named.attempt, named.opened_s, reports, carried);
    match propose(context, order, command).await? {
        Ok(_) => {
            if is_new && dispute.status != DisputeStatus::Won {
                context.metrics.payments.count_alarm();
                tracing::error!(
                    %order,
                    status = ?dispute.status,
                    amount = dispute.amount.0,
                    reason = dispute.reason,
                    "the buyer's bank has taken money back"
                );
            }
            Ok(true)
        }
        Err(Rejection::OrderInPayment) => Err(send_again()),
        Err(_) => match recorded_dispute(context, order, &dispute.id).await? {
            // A concurrent report was recorded first. Only the provider knows which of the two is newer.
            Some(other) if other.reports != reports && !dispute.is_recorded_as(&other) => Err(send_again()),
            other => Ok(other.is_some()),
        },
    }
}
