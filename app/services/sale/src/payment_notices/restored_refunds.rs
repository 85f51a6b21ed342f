//! Webhooks about refunds in the provider's dashboard, for a ledger that has lost entries in a restore or a repair.
//!
//! Two things can be wrong with a refund whose id the ledger lacks. Before the reconciliation, it may replace a refund whose failure was
//! lost, so it has to wait. After it, the ledger may have it as a part of a sum from a settlement report without ids. That sum has left a
//! note with the amount of each refund, and the first webhook that fits a note claims it instead of being posted.
//!
//! A note is an ended suspension, like those of [`payments::MovementHistory`]. Its reason is the id of the refund that has claimed it.

use api_types::problem::Problem;
use base::Context;
use ledger::payments::{AttemptKey, RecordSuspension, SuspensionCause};
use ledger::{Command, Ledger, Money, OrderId, Timestamp};
use payments::{DashboardRefund, EventKind, Notice, ProviderEvent, Resolution};

use super::{propose, send_again};

fn note_prefix(amount: Money) -> String {
    format!("listed#{}@", amount.0)
}

/// The note for a refund that a settlement report lists without an id. `position` counts the payment's listed refunds, and `latest` is the
/// latest date that the refund's webhook can have.
pub fn listed_refund_note(
    order: OrderId,
    position: usize,
    amount: Money,
    latest: Timestamp,
) -> RecordSuspension {
    note(order, format!("{}{position}", note_prefix(amount)), latest)
}

fn note(order: OrderId, id: String, reported_at: Timestamp) -> RecordSuspension {
    RecordSuspension {
        order,
        id,
        cause: SuspensionCause::RefundFailed,
        is_open: false,
        amount: Money::ZERO,
        reason: String::new(),
        reported_at,
    }
}

/// Whether the event adds a dashboard refund to the order's payment. A failure does so too, if it has overtaken its refund.
pub(super) fn adds_refund(
    ledger: &Ledger,
    order: OrderId,
    event: &ProviderEvent,
    resolution: &Resolution,
) -> bool {
    let is_new = |notice: &Notice| {
        matches!(notice, Notice::DashboardRefund(it)
            if !ledger.has_refund_report(order, DashboardRefund::report(&it.id, false)))
    };
    let adds = match resolution {
        Resolution::Notices(notices) => notices.iter().any(is_new),
        Resolution::AwaitsFailure => true,
        Resolution::AwaitsRefund | Resolution::Unmatched => false,
    };
    adds && ledger.was_paid_with(order, &event.payment)
}

/// Whether a new refund has to wait, because it may replace one whose failure was lost. The failed refund itself may be lost too. A refund
/// that only settles debts is posted at once, so that no clerk pays them again. So is a first refund of the whole payment, which voids the
/// tickets in any case.
pub(super) fn may_replace(ledger: &Ledger, order: OrderId, amount: Money) -> bool {
    let Some(known) = ledger.order(order) else {
        return false;
    };
    let attempt = known.attempts;
    let price = ledger.original_price(AttemptKey { order, attempt });
    let is_part = price.is_some_and(|(price, _)| amount < price);
    let owed: Money = ledger.debts_of(known).iter().map(|it| it.amount).sum();
    amount > owed && (is_part || ledger.counted_refunds(order).is_positive())
}

/// The change by which a first success claims the earliest note that fits it. The note's time advances, so the ledger accepts only one of
/// two concurrent claims. A claim that was interrupted is continued.
fn claim_of(ledger: &Ledger, order: OrderId, event: &ProviderEvent) -> Option<RecordSuspension> {
    if !matches!(event.kind, EventKind::Refunded { is_repetition, .. } if !is_repetition) {
        return None;
    }
    let prefix = note_prefix(event.amount);
    let all = ledger.suspensions_of(order).iter();
    let notes = all.filter(|it| it.id.as_str().starts_with(&prefix));
    let own = notes.clone().find(|it| it.reason.as_str() == event.id);
    let free = notes.filter(|it| it.reason.as_str().is_empty() && event.at_ms <= it.reported_at.0);
    let known = own.or_else(|| free.min_by_key(|it| it.reported_at))?;
    let id = known.id.as_str().to_owned();
    Some(RecordSuspension {
        reason: event.id.clone(),
        ..note(order, id, known.reported_at.plus_ms(1))
    })
}

/// Records only the id of the event's refund, if a note shows that the ledger has its amount. Returns whether that is so.
///
/// # Errors
/// The event has to be applied again.
pub(super) async fn claim_note(
    context: &Context,
    order: OrderId,
    event: &ProviderEvent,
) -> Result<bool, Problem> {
    let found = context.read(order.home(), |ledger, _| {
        claim_of(ledger, order, event).zip(ledger.order(order).map(|it| it.attempts))
    })?;
    let Some((claim, attempt)) = found else {
        return Ok(false);
    };
    let claimed = propose(context, order, Command::RecordSuspension(Box::new(claim))).await?;
    claimed.map_err(|_| send_again())?;
    let command = Command::RecordReturned {
        order,
        attempt,
        opened_s: None,
        total: Money::ZERO,
        failures: 0,
        carried: Vec::new(),
        report: DashboardRefund::report(&event.id, false).0,
    };
    // A rejected id was recorded before.
    let (Ok(_) | Err(_)) = propose(context, order, command).await?;
    context.metrics.payments.count_alarm();
    tracing::error!(
        %order, refund = event.id, amount = event.amount.0,
        "a refund counts as one that a settlement report has listed without its id; compare the order with the provider"
    );
    Ok(true)
}
