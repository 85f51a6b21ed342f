//! The backend that the payment worker uses in the failure tests: a single ledger without replication.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use catalogue::backend::{BackendError, Committed, Freshness, NoReplica, Shards};
use catalogue::text;
use futures::FutureExt;
use futures::future::{BoxFuture, pending, ready};
use ledger::payments::RecordRefunds;
use ledger::{Command, Ledger, OrderId, Outcome, Rejection, ShardId, Stamp, Timestamp};

use super::provider::{CLUSTER, Content, Provider, Report, record};
use super::servers::gateway;
use crate::{ProviderState, RetryTerms};

pub(super) struct OneLedger {
    pub(super) ledger: Mutex<Ledger>,
    pub(super) now_ms: AtomicU64,
    /// If set, the next command that records a provider's answer is applied to the ledger, but the payment worker is
    /// told that its outcome is unknown.
    pub(super) lose_record: AtomicBool,
    /// Whether the simulated provider's webhooks arrive before its answer to the call that has caused them.
    pub(super) webhooks_first: bool,
    pub(super) provider: Arc<Provider>,
}

impl OneLedger {
    pub(super) fn apply(&self, command: &Command) -> Outcome {
        let stamp = Stamp {
            at: Timestamp(self.now_ms.load(Ordering::Relaxed)),
            entropy: [7; 32],
        };
        self.ledger.lock().expect("no panic").apply(stamp, command)
    }

    /// Delivers the provider's pending webhooks, and records their results in the ledger.
    pub(super) fn deliver_webhooks(&self) {
        for report in self.provider.take_reports() {
            self.follow(&report);
        }
    }

    /// Records a webhook. One about the refund of a sale only triggers a read.
    pub(super) fn follow(&self, report: &Report) {
        let order = text::parse_order(&report.0).expect("an order of this test");
        let ledger = self.ledger.lock().expect("no panic");
        let is_about_claims = matches!(&report.2, Content::State(payment)
            if payment.state == ProviderState::Refunded && ledger.was_paid_with(order, &payment.reference));
        let command = record(report, &ledger);
        drop(ledger);
        if is_about_claims {
            self.read_payment(order);
        } else if let Some(command) = command {
            // A repeated webhook is rejected.
            let _ = self.apply(&command);
        }
    }

    /// The check before a refund, as far as it concerns the provider: records the refunds of an order's payment, if
    /// that can be read.
    pub(super) fn read_payment(&self, order: OrderId) {
        let gateway = gateway(&self.provider);
        if !gateway.terms().can_look_up {
            return;
        }
        let payment = self.ledger.lock().expect("no panic").online_payment(order).cloned();
        let (id, payment) = (text::id(order.0), payment.expect("the order was sold"));
        let reading = gateway.read_payment(&id, &payment).now_or_never();
        let reading = reading.expect("no waiting").expect("reads have no faults");
        let terms = RetryTerms {
            is_disputed: false,
            is_unreconciled: false,
            now: self.now(),
        };
        let refunds = reading.refunds.iter();
        let report = RecordRefunds {
            order,
            payment,
            refunds: refunds.map(|it| it.report(CLUSTER, order, terms)).collect(),
            is_complete: true,
            may_void: true,
            carried: Vec::new(),
        };
        let outcome = self.apply(&Command::RecordRefunds(Box::new(report)));
        assert!(matches!(outcome, Ok(_) | Err(Rejection::PaymentStale)), "{outcome:?}");
    }
}

impl Shards for OneLedger {
    fn now(&self) -> Timestamp {
        Timestamp(self.now_ms.load(Ordering::Relaxed))
    }

    fn propose(
        &self,
        _: ShardId,
        command: Command,
        _: Duration,
    ) -> BoxFuture<'_, Result<Committed<Outcome>, BackendError>> {
        if self.webhooks_first {
            self.deliver_webhooks();
        }
        let outcome = self.apply(&command);
        let answer = if self.lose_record.swap(false, Ordering::Relaxed) {
            Err(BackendError::OutcomeUnknown)
        } else {
            Ok(Committed {
                index: 1,
                at: self.now(),
                outcome,
            })
        };
        Box::pin(ready(answer))
    }

    fn read(&self, _: ShardId, look: &mut dyn FnMut(&Ledger, Freshness)) -> Result<(), NoReplica> {
        let ledger = self.ledger.lock().expect("no panic");
        look(&ledger, Freshness { index: 1, age_ms: 0 });
        Ok(())
    }

    fn changed(&self, _: ShardId, _: u64) -> BoxFuture<'_, ()> {
        Box::pin(pending())
    }
}
