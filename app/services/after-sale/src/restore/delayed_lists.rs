//! Accounts whose list lags by days, because it consists of settlement reports. The reconciliation waits for a report that covers
//! everything that the lost entries have done. It then also records their payments, which `usher backup reconcile` could not see.

use std::collections::BTreeSet;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::backend::read_catalogue;
use catalogue::restores::AWAIT_REPORT_ACTION;
use catalogue::{Actor, AuditEntry, Catalogue, text};
use ledger::payments::{AttemptState, PaymentStep, ReturnedSum};
use ledger::{Ledger, Timestamp};
use payments::{Account, GatewayAnswer, PaymentCall, payment_key};

use super::{Returned, list_payments, record_all};

/// How often settlement reports are read within their delay, while one is missing.
const READINGS: u32 = 96;
const PAUSE_MIN: Duration = Duration::from_secs(1);

/// What the reconciliation keeps between two readings of the settlement reports. It has to begin anew after a repair.
#[derive(Default)]
pub struct ReportWait {
    /// The time that the reports have to cover; `None` before the first reading.
    pub since: Option<Timestamp>,
    /// The references of the payments without an order that the ledgers were told to return.
    ///
    /// A ledger forgets such a payment when it has gone back, and the reports show that only days later. If it were recorded again, the
    /// second return would wait a day for a webhook that the provider does not repeat.
    pub unclaimed: BTreeSet<String>,
}

/// Reconciles an account with its reports, and adds to `refunded`. While a report is missing, it returns the pause before the next call.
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
        let is_wanted = |it: &Returned| it.has_returned() || it.may_be_lost(context);
        let (listed, until) = list_payments(context, account, Timestamp(0), is_wanted).await?;
        let is_ordered = !read_catalogue(&*context.backend, Catalogue::returns_are_held);
        let mut are_handled = true;
        for payment in listed.iter().filter(|it| it.may_be_lost(context)) {
            let returned =
                payment.return_if_lost(context, account, is_ordered, &mut wait.unclaimed);
            are_handled &= returned.await?;
        }
        let returned = listed.iter().filter(|it| it.has_returned());
        *refunded += record_all(context, returned.collect()).await?;
        if !are_handled {
            tracing::warn!(
                account = account.name,
                "refunds wait for `usher backup reconcile --apply`, because a lost payment was partly returned"
            );
            return Ok(pause);
        }
        if until.is_none_or(|until| until >= since) {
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
    let entry = AuditEntry {
        id: context.random_id(),
        actor: Actor::CommandLine,
        request: String::new(),
        action: AWAIT_REPORT_ACTION.to_owned(),
        about: format!(
            "refunds wait for the settlement report of {}",
            text::time(now)
        ),
    };
    context.add_audit_entry(entry).await?;
    Ok(now)
}

impl Returned {
    /// Whether the live ledger lacks the capture of money that the provider still has or that a sale waits for, or cannot return it.
    fn may_be_lost(&self, context: &Context) -> bool {
        let has_money = self.payment.captured > self.payment.disputed;
        (has_money || self.is_awaited(context).unwrap_or(true))
            && !self.is_known(context).unwrap_or(false)
    }

    /// Whether a sale waits for this payment. Its webhook may have been acknowledged by a lost entry, and does not come again.
    fn is_awaited(&self, context: &Context) -> Result<bool, Problem> {
        Ok(self.judge(context)? == Some(ReturnedSum::Early) && !self.is_other_payment(context)?)
    }

    fn is_known(&self, context: &Context) -> Result<bool, Problem> {
        context.read(self.order.home(), |ledger, _| {
            let known = ledger.attempt_with_payment(self.order, &self.payment.reference);
            known.is_some_and(|it| it.captured) && !self.is_return_stuck(ledger)
        })
    }

    fn is_whole(&self) -> bool {
        self.payment.refunded.is_zero() && self.payment.disputed.is_zero()
    }

    /// Whether the ledger gives the payment back because it has bought nothing, although a part has already gone back. The provider
    /// refuses that.
    fn is_return_stuck(&self, ledger: &Ledger) -> bool {
        use AttemptState::{Cancelling, RefundAccepted, RefundFailed, Refunding};
        let state = ledger
            .attempt(self.order, self.attempt.number)
            .map(|it| it.state);
        matches!(
            state,
            Some(Cancelling | Refunding | RefundAccepted | RefundFailed)
        ) && !self.is_whole()
            && self.belongs_to_attempt(ledger)
            && !ledger.was_paid_with(self.order, &self.payment.reference)
    }

    /// Records the capture like its webhook. The ledger returns money that no order accounts for, but only a whole payment. The rest of
    /// a partly returned one is refunded here, if the ledger has begun its return or an operator has ordered that of lost payments
    /// (`is_ordered`). Returns `false` if it has to wait for that. `unclaimed` is [`ReportWait::unclaimed`].
    pub(super) async fn return_if_lost(
        &self,
        context: &Context,
        account: &Account,
        is_ordered: bool,
        unclaimed: &mut BTreeSet<String>,
    ) -> Result<bool, Problem> {
        let (payment, name) = (&self.payment, self.attempt);
        let archive = context.for_order(self.order).await?;
        let located = archive.as_ref().unwrap_or(context);
        let (is_own, is_stuck) = located.read(self.order.home(), |ledger, _| {
            (
                self.belongs_to_attempt(ledger),
                self.is_return_stuck(ledger),
            )
        })?;
        if !is_stuck && (is_own || self.is_awaited(context)?) {
            self.record_success(context, PaymentStep::Capture).await?;
            return Ok(true);
        }
        if self.is_whole() {
            let reference = payment.reference.to_string();
            if !unclaimed.contains(&reference) {
                self.record_success(context, PaymentStep::Capture).await?;
                unclaimed.insert(reference);
            }
            return Ok(true);
        }
        if payment.captured <= payment.disputed {
            return Ok(true);
        }
        if !is_ordered && !is_stuck {
            return Ok(false);
        }
        let key = payment_key(
            &context.config.cluster,
            self.order,
            PaymentStep::Refund,
            name,
        );
        let call = PaymentCall {
            key: format!("{key}.r{:x}", payment.refunded.0),
            order: payment.order.clone(),
            amount: payment.captured - payment.disputed,
            currency: payment.currency.clone(),
            reference: payment.reference.clone(),
            ..PaymentCall::default()
        };
        match account.gateway.refund(&call).await {
            GatewayAnswer::Done { .. } | GatewayAnswer::Accepted { .. } => Ok(true),
            GatewayAnswer::Refused { reason } => {
                context.metrics.payments.count_alarm();
                tracing::error!(order = %self.order, reason, "the rest of a lost payment cannot be refunded");
                Ok(true)
            }
            GatewayAnswer::BuyerMustAct { .. } | GatewayAnswer::Unknown => {
                let detail = "the provider does not answer the refund of a lost payment";
                Err(Problem::new(Code::NOT_READY, detail))
            }
        }
    }
}
