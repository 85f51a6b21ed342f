//! The payment worker's calls for refunds (ADR 0152).
//!
//! The claim of a sold order is checked before every call, also before a repetition. The check reads the payment, so a
//! claim that an earlier call or a person has paid is not sent. A provider that cannot be read gets its call only after
//! the ledger has noted it.
//!
//! While an order has a [crossed call](ledger::Ledger::crossed_call), none of its claims is sent. They wait for that
//! call's webhook, and become held debts when it is overdue, because a call that never arrived has no webhook.
//!
//! A payment that has bought nothing is returned whole, which cannot pay too much.

use catalogue::backend::{NoReplica, read};
use ledger::payments::{
    AttemptKey, ClaimTry, PaymentDue, RecordRefunds, Refund, RefundError, RefundStatus, ReportedRefund,
};
use ledger::{Command, Money, Timestamp};

use crate::refund_failure::{ACCOUNT_REPLACED, REFUND_REJECTED};
use crate::without_look_up::WEBHOOK_WITHIN;
use crate::worker::{RECORD_DEADLINE, Worker};
use crate::{GatewayAnswer, PaymentCall, PaymentGateway, ProviderRefund, RetryTerms};

/// The refusal of a refund whose payment belongs to an account that was replaced.
const PAYMENT_MISSING: &str = "resource_missing";

/// How a due call has ended.
pub(crate) enum Sent {
    /// The answer is still to be recorded.
    Answered(GatewayAnswer),
    /// The result is in the log at this index. With 0, the call stays due.
    Recorded(u64),
}

fn report_of(due: &PaymentDue, id: &str, status: RefundStatus) -> ReportedRefund {
    ReportedRefund {
        call: Some(ClaimTry {
            attempt: due.attempt,
            failures: due.failures,
        }),
        request: Some(due.request),
        ..ReportedRefund::new(id, due.amount, status)
    }
}

impl Worker<'_> {
    pub(crate) async fn refund_claim(self, due: &PaymentDue, call: &PaymentCall) -> Result<Sent, NoReplica> {
        let (order, attempt) = (due.order, due.attempt);
        self.metrics.progress.begin();
        if !probes::planted!(RefundWithoutCheck) && !(self.may_refund)(order).await {
            return Ok(Sent::Recorded(0));
        }
        let key = AttemptKey { order, attempt };
        let (current, known, crossed) = read(self.backend, self.shard, |ledger, _| {
            let crossed = ledger.crossed_call(order);
            (ledger.payment_due(key), ledger.refund_of_claim(key), crossed)
        })?;
        if current.as_ref() != Some(due) {
            return Ok(Sent::Recorded(0));
        }
        if let Some(report) = self.report_without_call(due, call, known.as_ref(), crossed)? {
            return Ok(Sent::Recorded(self.record_refund(due, report).await));
        }
        if crossed.is_some() {
            return Ok(Sent::Recorded(0));
        }
        if !self.gateway.terms().can_look_up && known.is_none() {
            let unknown = report_of(due, "", RefundStatus::Unknown);
            let index = self.record_refund(due, unknown).await;
            // A report may have covered the claim before this entry.
            let is_noted = read(self.backend, self.shard, |ledger, _| {
                ledger.refund_of_claim(key).is_some() && ledger.payment_due(key).as_ref() == Some(due)
            })?;
            if !is_noted {
                return Ok(Sent::Recorded(index));
            }
        }
        let (answer, refund) = self.gateway.refund_with_record(call).await;
        if answer != GatewayAnswer::Unknown {
            self.metrics.progress.record_answer();
        }
        if matches!(&answer, GatewayAnswer::Refused { reason } if reason == PAYMENT_MISSING) {
            // The former account may have carried out an earlier call, of which a stopped node leaves no trace.
            let held = ReportedRefund {
                failure: Some(RefundError {
                    reason: ACCOUNT_REPLACED.to_owned(),
                    is_final: true,
                }),
                ..report_of(due, "", RefundStatus::Unknown)
            };
            return Ok(Sent::Recorded(self.record_refund(due, held).await));
        }
        match refund {
            Some(refund) => self.record_made(due, call, refund).await,
            None => Ok(Sent::Answered(answer)),
        }
    }

    /// What to record instead of a call, if the provider has the refund or may have forgotten its key, or if the
    /// webhook of the call that was noted at `crossed` is overdue.
    fn report_without_call(
        self,
        due: &PaymentDue,
        call: &PaymentCall,
        known: Option<&Refund>,
        crossed: Option<Timestamp>,
    ) -> Result<Option<ReportedRefund>, NoReplica> {
        let terms = self.gateway.terms();
        let (since, now) = read(self.backend, self.shard, |ledger, _| {
            let attempt = ledger.attempt(due.order, due.attempt);
            (attempt.map(|it| it.since), ledger.now())
        })?;
        let age = |at: Timestamp| u128::from(now.max(call.now).since_ms(at));
        let is_overdue = |at: Timestamp, now: Timestamp| u128::from(now.since_ms(at)) > WEBHOOK_WITHIN.as_millis();
        if let Some(known) = known.filter(|it| it.status.is_live()) {
            // A restore can lose a webhook that the provider does not repeat.
            let is_done = !terms.can_look_up && is_overdue(known.at, now);
            let status = if is_done { RefundStatus::Succeeded } else { known.status };
            return Ok(Some(report_of(due, known.id.as_str(), status)));
        }
        // An earlier release has noted only that its call had no answer.
        let first_call = known.map(|it| it.at).or(since.filter(|_| due.unknown));
        // With an expired key, only the refund of an amount could take effect twice.
        let has_expired = first_call.is_some_and(|at| age(at) > terms.key_lifetime.as_millis());
        let gives_up = !terms.can_look_up && call.amount.is_positive() && has_expired;
        let is_blocked = crossed.is_some_and(|at| is_overdue(at, call.now));
        Ok((gives_up || is_blocked).then(|| ReportedRefund {
            // A claim that was never sent cannot have taken money.
            amount: first_call.map_or(Money::ZERO, |_| due.amount),
            failure: Some(RefundError {
                reason: format!("{REFUND_REJECTED}no result for days; look at the provider"),
                is_final: true,
            }),
            ..report_of(due, "", RefundStatus::Unknown)
        }))
    }

    async fn record_made(
        self,
        due: &PaymentDue,
        call: &PaymentCall,
        mut refund: ProviderRefund,
    ) -> Result<Sent, NoReplica> {
        refund.key.clone_from(&call.key);
        // The amount of a pending refund of the whole rest may be unknown.
        if refund.amount.is_zero() {
            refund.amount = due.amount;
        }
        let terms = RetryTerms {
            is_disputed: read(self.backend, self.shard, |it, _| it.is_disputed(due.order))?,
            is_unreconciled: !(self.is_reconciled)(due.account()),
            now: self.backend.now(),
        };
        let outcome = match refund.status {
            RefundStatus::Unknown => "unknown",
            RefundStatus::Pending => "accepted",
            RefundStatus::Succeeded => "done",
            RefundStatus::Failed => {
                self.metrics.count_alarm();
                tracing::error!(order = %due.order, reason = refund.reason, "a refund has failed");
                "refused"
            }
        };
        self.metrics.count_call("refund", outcome);
        let report = refund.report(self.cluster, due.order, terms);
        Ok(Sent::Recorded(self.record_refund(due, report).await))
    }

    /// Returns the index of the log entry, or 0 if the claim's next check has to find the refund.
    async fn record_refund(self, due: &PaymentDue, refund: ReportedRefund) -> u64 {
        let command = Command::RecordRefunds(Box::new(RecordRefunds {
            order: due.order,
            payment: due.reference.clone(),
            refunds: vec![refund],
            is_complete: false,
            may_void: false,
            carried: Vec::new(),
        }));
        let recorded = self.backend.propose(self.shard, command, RECORD_DEADLINE);
        recorded.await.map_or_else(
            |error| {
                probes::reached(probes::Mark::AnswerNotRecorded);
                tracing::debug!(order = %due.order, %error, "a refund could not be recorded");
                0
            },
            |committed| committed.index,
        )
    }
}

/// Returns a payment that has bought nothing. A repeated key would only replay its first answer, so the refund is
/// looked for first. The payment of a replaced account is refused, so that staff see the refund and can settle it.
pub(crate) async fn return_payment(
    gateway: &dyn PaymentGateway,
    call: &PaymentCall,
    has_replaced: bool,
) -> GatewayAnswer {
    let reading = match gateway.read_payment(&call.order, &call.reference).await {
        Ok(reading) if !reading.is_absent => reading,
        Ok(_) if has_replaced => {
            let reason = ACCOUNT_REPLACED.to_owned();
            return GatewayAnswer::Refused { reason };
        }
        _ => return GatewayAnswer::Unknown,
    };
    match reading.refunds.iter().find(|it| it.key == call.key) {
        Some(known) => known.answer(&call.reference),
        None => gateway.refund(call).await,
    }
}
