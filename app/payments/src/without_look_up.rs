//! The payment worker's calls to a payment provider that reports results only by webhook.
//!
//! The worker repeats a call with the same idempotency key until the call's webhook is recorded. However, the provider
//! does not send a webhook again once the cluster has acknowledged it. The worker would therefore wait for ever in two
//! cases:
//!
//! - A restore from a backup has lost the record of the webhook.
//! - The cluster has begun the same cancellation of a payment again after the webhook arrived.
//!
//! To end the wait, a call that the provider has accepted counts as done if no failure is reported within a day. A
//! later reconciliation compares the recorded results with the provider's reports.

use std::time::Duration;

use catalogue::backend::{NoReplica, read};
use ledger::Timestamp;
use ledger::payments::{PaymentDue, PaymentStep};

use crate::worker::Worker;
use crate::{GatewayAnswer, PaymentCall};

/// How long a webhook is awaited from a provider that cannot be read.
pub(crate) const WEBHOOK_WITHIN: Duration = Duration::from_hours(24);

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
            (since.unwrap_or(call.now), due.unknown || paused.is_some(), ledger.now())
        })?;
        let age = |now: Timestamp| Duration::from_millis(now.since_ms(first_call));
        let answer = self.make_call(due.step, call).await;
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
}
