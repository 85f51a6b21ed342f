//! The payment worker's calls to a payment provider that reports results only by webhook.
//!
//! The worker repeats a call with the same idempotency key until the call's webhook is recorded. However, the provider does not send a
//! webhook again once the cluster has acknowledged it. The worker would therefore wait for ever in two cases:
//!
//! - A restore from a backup has lost the record of the webhook.
//! - The cluster has begun the same cancellation of a payment again after the webhook arrived.
//!
//! To end the wait, a call that the provider has accepted counts as done if no failure is reported within a day. A later reconciliation
//! compares the recorded results with the provider's reports.

use std::time::Duration;

use catalogue::backend::{NoReplica, read};
use ledger::payments::{PaymentDue, PaymentStep, RefundCall};
use ledger::{Command, Timestamp};

use crate::refund_failure::REFUND_REJECTED;
use crate::worker::{RECORD_DEADLINE, Worker};
use crate::{GatewayAnswer, PaymentCall};

const WEBHOOK_WITHIN: Duration = Duration::from_hours(24);

impl Worker<'_> {
    pub(crate) async fn call_without_look_up(
        self,
        due: &PaymentDue,
        call: &PaymentCall,
    ) -> Result<GatewayAnswer, NoReplica> {
        let (first_call, was_called, now) = read(self.backend, self.shard, |ledger, _| {
            let attempt = ledger.attempt(due.order, due.attempt);
            let paused = attempt.and_then(|it| Some(it.rare.refund()?.begun));
            let paused = paused.filter(|begun| *begun != Timestamp(0));
            let since = paused.or(attempt.map(|it| it.since));
            (
                since.unwrap_or(call.now),
                due.unknown || paused.is_some(),
                ledger.now(),
            )
        })?;
        let age = |now: Timestamp| Duration::from_millis(now.since_ms(first_call));
        let lifetime = self.gateway.terms().key_lifetime;
        // With an expired key, only the refund of an amount could take effect twice: a refund of 30 EUR out of 100 would return 60.
        if due.step == PaymentStep::Refund && call.amount.is_positive() && age(call.now) > lifetime
        {
            // The node's own clock may prevent a call, but cause no refusal.
            return Ok(match age(now) > lifetime {
                true => GatewayAnswer::Refused {
                    reason: format!(
                        "{REFUND_REJECTED}no result for days; look at the provider before a payout"
                    ),
                },
                false => GatewayAnswer::Unknown,
            });
        }
        let answer = match due.step {
            PaymentStep::Refund => self.refund_and_record_id(due, call).await?,
            step => self.make_call(step, call).await,
        };
        Ok(match answer {
            // The node's own clock can be wrong. The time of a refund that has failed is that of its first try.
            GatewayAnswer::Accepted { reference }
                if due.step != PaymentStep::Authorize
                    && reference.has_payment_id()
                    && was_called
                    && due.failures == 0
                    && age(now) > WEBHOOK_WITHIN =>
            {
                tracing::warn!(order = %due.order, "an accepted call has had no webhook for a day, and counts as done");
                GatewayAnswer::Done { reference }
            }
            answer => answer,
        })
    }

    /// Requests a refund, and records the provider's id of it in the ledger, so that its webhook can be matched. If the id cannot be
    /// recorded, the outcome is reported as unknown, and the refund stays due.
    async fn refund_and_record_id(
        self,
        due: &PaymentDue,
        call: &PaymentCall,
    ) -> Result<GatewayAnswer, NoReplica> {
        let (answer, id) = self.gateway.refund_with_id(call).await;
        let Some(id) = id else {
            return Ok(answer);
        };
        let order = due.order;
        let is_missing = read(self.backend, self.shard, |ledger, _| {
            ledger.order(order).is_some_and(|it| it.was_paid())
                && !ledger.refund_calls_of(order).iter().any(|it| it.id == id)
        })?;
        if !is_missing {
            return Ok(answer);
        }
        let call = RefundCall {
            id,
            attempt: due.attempt,
            failures: due.failures,
            paid: None,
        };
        let command = Command::RecordRefundCall { order, call };
        let recorded = self.backend.propose(self.shard, command, RECORD_DEADLINE);
        Ok(match recorded.await {
            // After a rejection, a webhook has recorded the id first, or the refund has ended otherwise.
            Ok(_) => answer,
            Err(_) => GatewayAnswer::Unknown,
        })
    }
}
