//! Accounts whose list lags by days, because it consists of settlement reports. The reconciliation waits for a report
//! that covers everything that the lost entries have done. It then also returns their payments, once the shop has
//! resumed.

use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::restores::AWAIT_REPORT_ACTION;
use catalogue::text;
use ledger::payments::{AttemptState, PaymentKind, PaymentStep, RefundStatus};
use ledger::{Ledger, Timestamp};
use payments::{Account, GatewayAnswer, PaymentCall, payment_key};

use super::{Returned, is_closed, list_payments, own_entry, record_all};

/// How often settlement reports are read within their delay, while one is missing.
const READINGS: u32 = 96;
const PAUSE_MIN: Duration = Duration::from_secs(1);

/// What the reconciliation keeps between two readings of the settlement reports. It has to begin anew after a repair.
#[derive(Default)]
pub struct ReportWait {
    /// The time that the reports have to cover; `None` before the first reading.
    pub since: Option<Timestamp>,
}

/// Reconciles an account with its reports, and adds to `refunded`. While a report is missing, it returns the pause
/// before the next call.
pub(super) async fn reconcile(
    context: &Context,
    account: &Account,
    wait: &mut ReportWait,
    refunded: &mut usize,
) -> Result<Option<Duration>, Problem> {
    let delay = account.gateway.terms().list_delay.unwrap_or_default();
    let pause = Some((delay / READINGS).max(PAUSE_MIN));
    let since = match wait.since {
        Some(since) => since,
        None => *wait.since.insert(begin_waiting(context).await?),
    };
    if Duration::from_millis(context.backend.now().since_ms(since)) >= delay {
        let is_wanted = |it: &Returned, live: &Ledger| it.may_differ(live) || it.may_be_lost(live);
        let (listed, until) = list_payments(context, account, Timestamp(0), is_wanted).await?;
        let is_covered = until.is_none_or(|until| until >= since);
        let mut differing = Vec::new();
        for payment in &listed {
            // A whole refund voids tickets for good, and its failure can be in a report that is still missing.
            let waits = !is_covered && payment.payment.refunded >= payment.payment.amount;
            if !waits && context.read(payment.order.home(), |it, _| payment.may_differ(it))? {
                differing.push(payment);
            }
        }
        *refunded += record_all(context, differing).await?;
        let mut are_handled = true;
        for payment in &listed {
            if is_covered {
                Box::pin(payment.fail_unlisted_refunds(context, since)).await?;
            }
            if context.read(payment.order.home(), |it, _| payment.may_be_lost(it))? {
                are_handled &= Box::pin(payment.return_if_lost(context, account)).await?;
            }
        }
        if !are_handled {
            tracing::warn!(
                account = account.name,
                "the payments of lost orders are returned when the shop has resumed"
            );
            return Ok(pause);
        }
        if is_covered {
            return Ok(None);
        }
    }
    tracing::warn!(
        account = account.name,
        "refunds wait for a settlement report; see `usher backup skip-reconciliation --help`"
    );
    Ok(pause)
}

/// Notes the time for later leaders.
async fn begin_waiting(context: &Context) -> Result<Timestamp, Problem> {
    let now = context.backend.now();
    let about = format!("refunds wait for the settlement report of {}", text::time(now));
    let entry = own_entry(context, AWAIT_REPORT_ACTION, about);
    context.add_audit_entry(entry).await?;
    Ok(now)
}

impl Returned {
    /// Whether the reports can change the payment's order. The webhook that a sale waits for may have been acknowledged
    /// by a lost entry.
    fn may_differ(&self, ledger: &Ledger) -> bool {
        let refunds = ledger.refunds_of(self.order);
        self.has_returned()
            || self.is_early(ledger)
            || ledger.has_unknown_refund(self.order)
            || refunds.iter().any(|it| it.status == RefundStatus::Pending)
    }

    /// Whether the live ledger lacks the capture of money that the provider still has, or cannot return it.
    fn may_be_lost(&self, ledger: &Ledger) -> bool {
        let known = ledger.attempt_with_payment(self.order, &self.payment.reference);
        let is_known = known.is_some_and(|it| it.captured) && !self.is_return_stuck(ledger);
        self.amount_kept().is_positive() && !is_known
    }

    fn is_whole(&self) -> bool {
        self.payment.refunded.is_zero() && self.payment.disputed.is_zero()
    }

    /// Whether the ledger gives the payment back because it has bought nothing, although a part has already gone back.
    /// The provider refuses that.
    fn is_return_stuck(&self, ledger: &Ledger) -> bool {
        use AttemptState::{Cancelling, RefundAccepted, RefundFailed, Refunding};
        let (order, reference) = (self.order, &self.payment.reference);
        let numbers = PaymentKind::Checkout.numbers().chain(PaymentKind::Unclaimed.numbers());
        let is_returning = numbers.filter_map(|it| ledger.attempt(order, it)).any(|it| {
            it.reference.is_same_payment(reference)
                && matches!(it.state, Cancelling | Refunding | RefundAccepted | RefundFailed)
        });
        is_returning && !self.is_whole() && !ledger.was_paid_with(order, reference)
    }

    /// Records the capture like its webhook. The ledger returns money that no order accounts for, but only a whole
    /// payment, so the rest of a partly returned one is refunded here. Returns `false` if the return has to wait until
    /// the shop has resumed.
    pub(super) async fn return_if_lost(&self, context: &Context, account: &Account) -> Result<bool, Problem> {
        let (home, deadline) = (self.order.home(), context.config.limits.deadline);
        let archive = context.for_order(self.order).await?;
        let located = archive.as_ref().unwrap_or(context);
        if located.read(home, |it, _| self.belongs_to_attempt(it))? {
            self.record_success(context, PaymentStep::Capture).await?;
            context.backend.catch_up(home, deadline).await?;
        }
        if !self.is_lost(located)? && !located.read(home, |it, _| self.is_return_stuck(it))? {
            return Ok(true);
        }
        if is_closed(context) {
            return Ok(false);
        }
        if !self.is_whole() {
            self.refund_rest(context, account).await?;
        }
        self.return_lost(context).await.map(|()| true)
    }

    async fn refund_rest(&self, context: &Context, account: &Account) -> Result<(), Problem> {
        let (payment, name) = (&self.payment, self.attempt);
        let key = payment_key(&context.config.cluster, self.order, PaymentStep::Refund, name);
        let call = PaymentCall {
            key: format!("{key}.r{:x}", payment.refunded.0),
            order: payment.order.clone(),
            amount: self.amount_kept(),
            currency: payment.currency.clone(),
            reference: payment.reference.clone(),
            ..PaymentCall::default()
        };
        match account.gateway.refund(&call).await {
            GatewayAnswer::Done { .. } | GatewayAnswer::Accepted { .. } => Ok(()),
            GatewayAnswer::Refused { reason } => {
                context.metrics.payments.count_alarm();
                tracing::error!(order = %self.order, reason, "the rest of a lost payment cannot be refunded");
                Ok(())
            }
            GatewayAnswer::BuyerMustAct { .. } | GatewayAnswer::Unknown => {
                let detail = "the provider does not answer the refund of a lost payment";
                Err(Problem::new(Code::NOT_READY, detail))
            }
        }
    }
}
