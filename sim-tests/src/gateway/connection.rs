//! The port through which a simulated node reaches the provider.

use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use ledger::payments::{PaymentStep, Purpose};
use ledger::{Money, Timestamp};
use payments::model::payment_id;
use payments::{
    Checkout, DisputeNotice, FailurePage, GatewayAnswer, GatewayTerms, LookUp, Notice, NoticeError, NoticeRequest,
    PaymentCall, PaymentGateway, PaymentOrigin, PaymentPage, PaymentReading, ProviderRefund, parse_claim,
    read_sandbox_webhook,
};
use tokio::sync::oneshot;

use super::received::Reachability;
use super::{Provider, Request};

/// How long a node waits for an answer.
const TIMEOUT: Duration = Duration::from_secs(10);

/// A node's connection to the provider.
pub struct SimGateway {
    pub provider: Arc<Provider>,
    pub node: usize,
    pub is_reachable: Reachability,
}

impl SimGateway {
    /// Answers a question after a delay, in which the payments can change again. `look` runs only if the provider is
    /// reachable.
    fn ask<'a, T: Send + 'a>(
        &'a self,
        look: impl FnOnce() -> Result<T, String> + Send + 'a,
    ) -> BoxFuture<'a, Result<T, String>> {
        Box::pin(async move {
            let found = (self.is_reachable)().then(look);
            let delay = self.provider.random.between(5, 100);
            tokio::time::sleep(Duration::from_millis(delay)).await;
            found.unwrap_or_else(|| Err("no answer".to_owned()))
        })
    }

    fn call_provider<'a>(&'a self, step: PaymentStep, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        Box::pin(async move {
            if !(self.is_reachable)() {
                tokio::time::sleep(TIMEOUT).await;
                return GatewayAnswer::Unknown;
            }
            let (reply, answer) = oneshot::channel();
            let call = call.clone();
            // The provider outlives every node.
            let _ = self.provider.calls.send(Request { step, call, reply });
            match tokio::time::timeout(TIMEOUT, answer).await {
                Ok(Ok(answer)) => answer,
                _ => GatewayAnswer::Unknown,
            }
        })
    }
}

impl PaymentGateway for SimGateway {
    fn name(&self) -> &'static str {
        "sandbox"
    }

    fn fingerprint<'a>(&'a self, method: &'a str) -> BoxFuture<'a, Option<String>> {
        let card = method.strip_prefix("pm_card_").map(str::to_owned);
        Box::pin(std::future::ready(card))
    }

    fn authorize<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.call_provider(PaymentStep::Authorize, call)
    }

    fn capture<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        if let Some(watch) = self.provider.observer.get() {
            watch(self.node, &call.order);
        }
        self.call_provider(PaymentStep::Capture, call)
    }

    fn cancel<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.call_provider(PaymentStep::Cancel, call)
    }

    fn refund<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        Box::pin(async move { self.refund_with_record(call).await.0 })
    }

    fn refund_with_record<'a>(
        &'a self,
        call: &'a PaymentCall,
    ) -> BoxFuture<'a, (GatewayAnswer, Option<ProviderRefund>)> {
        Box::pin(async move {
            let id = payment_id(call);
            // Goodwill and credit are due on top of earlier refunds.
            let is_for_tickets = parse_claim(&call.claim)
                .is_some_and(|it| matches!(it.purpose, Purpose::Tickets | Purpose::Cancellation));
            if is_for_tickets && let Some(entry) = self.provider.entries().get_mut(&id) {
                entry.reads.add_call(self.node, &call.key);
            }
            let answer = self.call_provider(PaymentStep::Refund, call).await;
            match self.provider.entries().get(&id) {
                Some(entry) if answer != GatewayAnswer::Unknown => entry.payment.with_record(call, answer),
                _ => (answer, None),
            }
        })
    }

    fn current_dispute<'a>(&'a self, notice: &'a DisputeNotice) -> BoxFuture<'a, Result<payments::Dispute, String>> {
        let entries = self.provider.entries();
        let found = entries.get(notice.reference.as_str()).and_then(|it| it.dispute());
        let found = found.map(|dispute| payments::Dispute {
            status: dispute.status,
            amount: Money(dispute.amount),
            ..notice.dispute.clone()
        });
        let found = found.ok_or_else(|| "the payment has no dispute".to_owned());
        Box::pin(std::future::ready(found))
    }

    fn read_payment<'a>(&'a self, _: &'a str, reference: &'a str) -> BoxFuture<'a, Result<PaymentReading, String>> {
        self.ask(move || {
            let mut entries = self.provider.entries();
            let entry = entries.get_mut(reference).ok_or("no such payment")?;
            entry.reads.add_read(self.node, &entry.payment);
            Ok(entry.reading())
        })
    }

    fn origin_of<'a>(&'a self, reference: &'a str) -> BoxFuture<'a, Result<Option<PaymentOrigin>, String>> {
        self.ask(move || {
            let entries = self.provider.entries();
            Ok(entries.get(reference).map(|it| PaymentOrigin {
                order: it.payment.order.clone(),
                key: it.payment.key.clone(),
            }))
        })
    }

    fn look_up<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, LookUp> {
        Box::pin(async move {
            let (provider, id) = (&self.provider, payment_id(call));
            provider.wait(provider.random.between(5, 100)).await;
            // A payment with a running call is neither found nor absent.
            if !(self.is_reachable)() || provider.keys().running.values().any(|it| *it == id) {
                return LookUp::Unknown;
            }
            let found = provider.entries().get(&id).map(|it| it.payment.describe());
            found.map_or(LookUp::Absent, LookUp::Found)
        })
    }

    fn terms(&self) -> GatewayTerms {
        GatewayTerms::current(std::time::Duration::from_hours(23))
    }

    fn read_notices(&self, request: NoticeRequest<'_>) -> Result<Vec<Notice>, NoticeError> {
        let (_, secret) = self.provider.webhook_target();
        read_sandbox_webhook(&[secret.as_bytes().to_vec()], request).map(|it| vec![it])
    }

    fn list<'a>(&'a self, _: Timestamp, after: Option<&'a str>) -> BoxFuture<'a, Result<PaymentPage, String>> {
        self.ask(move || Ok(self.provider.page(after)))
    }

    fn list_failed_refunds<'a>(&'a self, _: Option<&'a str>) -> BoxFuture<'a, Result<FailurePage, String>> {
        self.ask(|| Ok(self.provider.failures()))
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        if (self.is_reachable)() {
            Box::pin(std::future::ready(Ok(())))
        } else {
            Box::pin(std::future::pending())
        }
    }

    fn checkout(&self) -> Checkout {
        Checkout::TestMethods
    }
}
