//! A simulated payment provider with faults. It is slow, declines cards, loses answers after a step has taken
//! effect, stores errors under their idempotency key, completes calls long after the caller has given up, and
//! refuses a call while another one with the same key is running. Some payments have to be confirmed by their buyer, who
//! may refuse or never answer, and about some it decides later. The payment method `pm_declined` is always
//! declined, and the first call with `pm_silent` gets no answer. What happens to refunds is in `refunds.rs`, and what banks
//! take back is in `disputes.rs`.
//!
//! Its payments and running calls survive all nodes.

mod disputes;
mod listing;
mod refunds;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};
use std::time::Duration;

use futures::future::BoxFuture;
use ledger::Timestamp;
use ledger::payment::{ActionUrl, PaymentStep};
use ledger::payments::DisputeStatus;
use ledger::version::{JOURNAL, REFUNDS_PAUSE};
use payments::{
    Checkout, DisputeNotice, GatewayAnswer, LookUp, Notice, PaymentCall, PaymentGateway,
    PaymentPage, ProviderPayment, ProviderState, WebhookError, WebhookRequest,
    read_sandbox_webhook,
};
use serde_json::json;
use tokio::sync::{mpsc, oneshot};
use tokio::time::Instant;

pub use self::disputes::Dispute;
use self::refunds::{RefundState, Refunds};
use crate::fault::FaultCounts;
use crate::scenario::Scenario;
use crate::seed::Stream;

/// Signs the webhooks.
pub const WEBHOOK_SECRET: &str = "whsec_simulated";
/// How long a node waits for an answer.
const TIMEOUT: Duration = Duration::from_secs(10);
/// Percentage of calls that never reach the provider, until the run heals.
const LOST_CALL_PERCENT: u64 = 3;

/// Percentage of buyers who refuse to confirm a payment, and of those who never answer while there are faults.
const REFUSING_PERCENT: u64 = 20;
const ABSENT_PERCENT: u64 = 20;

/// Percentage of refusals that the provider later revises.
const REVISED_REFUSAL_PERCENT: u64 = 15;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Payment {
    /// Idempotency key of the authorization.
    pub key: String,
    pub order: String,
    /// In minor units, without refunds of single tickets.
    pub amount: u64,
    /// Keys of these refunds.
    pub refund_keys: BTreeSet<String>,
    pub state: ProviderState,
    /// Number of captures. More than one violates P4.
    pub captures: u64,
    pub refunds: u64,
    /// What people have returned in the provider's dashboard. Not contained in `amount`.
    pub returned_by_people: u64,
    /// What the bank has taken stays in `amount`.
    pub dispute: Option<Dispute>,
    /// What the buyer has paid.
    pub price: u64,
}

/// A webhook about a changed payment.
#[derive(Clone, Debug)]
pub struct Webhook {
    /// The payment's new state.
    pub kind: ProviderState,
    pub order: String,
    /// Idempotency key of the call that caused the change.
    pub key: String,
    /// The provider's payment id.
    pub reference: String,
    /// Number of the payment attempt, if it does not follow from the key.
    pub attempt: Option<u8>,
    /// What was returned of the payment, if the webhook is about that.
    pub refunded: Option<u64>,
    /// Idempotency key of the authorization.
    pub payment_key: String,
    /// The refund with this key has failed after all.
    pub has_refund_failed: bool,
    /// The new state of the payment's dispute, if the webhook is about that.
    pub dispute: Option<Dispute>,
}

impl Webhook {
    /// The JSON that the sandbox provider sends. `id` is the same for every repetition.
    pub fn body(&self, id: &str) -> String {
        let kind = match self.dispute.map(|dispute| dispute.status) {
            Some(DisputeStatus::ChargedBack) => "charged_back",
            Some(DisputeStatus::Won) => "dispute_won",
            Some(DisputeStatus::Bounced) => "bounced",
            None if self.has_refund_failed => "refund_failed",
            None => self.kind.name(),
        };
        let body = json!({
            "id": id, "type": kind, "order": self.order, "key": self.key,
            "reference": self.reference, "attempt": self.attempt, "refunded": self.refunded,
            "payment_key": self.payment_key,
            "dispute": self.dispute.map(|_| "dp_1"), "disputed": self.dispute.map(|dispute| dispute.amount),
        });
        body.to_string()
    }
}

/// The provider's queues.
pub struct ProviderQueues {
    calls: Calls,
    webhooks: mpsc::UnboundedReceiver<Webhook>,
}

/// Incoming calls.
pub struct Calls(mpsc::UnboundedReceiver<Request>);

impl ProviderQueues {
    /// Separates incoming calls from outgoing webhooks.
    pub fn split(self) -> (Calls, mpsc::UnboundedReceiver<Webhook>) {
        (self.calls, self.webhooks)
    }
}

struct Request {
    step: PaymentStep,
    call: PaymentCall,
    reply: oneshot::Sender<GatewayAnswer>,
}

/// Probabilities of the provider's faults.
#[derive(Clone, Copy, Debug, Default)]
struct FaultRates {
    lost_call_percent: u64,
    lost_answer_percent: u64,
    stored_error_percent: u64,
    late_effect_percent: u64,
    revised_refusal_percent: u64,
    refund_percent: u64,
    refund_sent_back_percent: u64,
    returned_by_people_percent: u64,
    dispute_percent: u64,
    /// Whether disputes can be won in part, which clusters record from version 6 on.
    wins_in_part: bool,
}

pub struct Provider {
    payments: Mutex<BTreeMap<String, Payment>>,
    random: Stream,
    /// Decides about disputes, so that runs without them do not change.
    banks: Stream,
    decline_percent: u64,
    challenge_percent: u64,
    accepted_percent: u64,
    fault_rates: Mutex<FaultRates>,
    fault_counts: Arc<FaultCounts>,
    calls: mpsc::UnboundedSender<Request>,
    webhooks: mpsc::UnboundedSender<Webhook>,
    running_calls: Mutex<RunningCalls>,
    /// References of payments that were ever declined or cancelled, by order.
    refused: Mutex<BTreeMap<String, BTreeSet<String>>>,
    refunds: Refunds,
    /// Cloned for each [`Provider::report_under_way`].
    reports: Arc<()>,
    observer: OnceLock<CaptureObserver>,
}

/// Called with a node and the order whose payment it captures.
pub type CaptureObserver = Box<dyn Fn(usize, &str) + Send + Sync>;

/// Calls that are being processed.
#[derive(Default)]
struct RunningCalls {
    /// Their steps and idempotency keys.
    calls: BTreeMap<(PaymentStep, String), ()>,
    /// Number of running calls per payment.
    payments: BTreeMap<String, u32>,
    /// Stored errors, and until when they are repeated.
    stored: BTreeMap<(PaymentStep, String), Instant>,
}

impl Provider {
    /// A provider without payments, and its queues.
    pub fn new(scenario: &Scenario, fault_counts: Arc<FaultCounts>) -> (Arc<Self>, ProviderQueues) {
        let (calls, queue) = mpsc::unbounded_channel();
        let (webhooks, written) = mpsc::unbounded_channel();
        let fault_rates = FaultRates {
            lost_call_percent: LOST_CALL_PERCENT,
            lost_answer_percent: scenario.lost_answer_percent,
            stored_error_percent: scenario.stored_error_percent,
            late_effect_percent: scenario.late_effect_percent,
            // Revised refusals are reported only by webhooks.
            revised_refusal_percent: match scenario.webhook_fault_percent {
                0 => 0,
                _ => REVISED_REFUSAL_PERCENT,
            },
            refund_percent: scenario.refund_fault_percent,
            // Only webhooks report what banks and people do. Below that cluster version a returned refund only raises an alarm.
            refund_sent_back_percent: match scenario.webhook_fault_percent {
                1.. if scenario.first_version() >= REFUNDS_PAUSE => scenario.refund_fault_percent,
                _ => 0,
            },
            returned_by_people_percent: match scenario.webhook_fault_percent {
                0 => 0,
                _ => scenario.returned_by_people_percent,
            },
            dispute_percent: match scenario.webhook_fault_percent {
                1.. if scenario.first_version() >= JOURNAL => scenario.dispute_percent,
                _ => 0,
            },
            wins_in_part: scenario.first_version() >= ledger::version::PROVIDER_AMOUNTS,
        };
        let provider = Arc::new(Self {
            payments: Mutex::new(BTreeMap::new()),
            random: Stream::new(scenario.entropy, "provider"),
            banks: Stream::new(scenario.entropy, "banks"),
            decline_percent: scenario.decline_percent,
            challenge_percent: scenario.challenge_percent,
            accepted_percent: scenario.accepted_percent,
            fault_rates: Mutex::new(fault_rates),
            fault_counts,
            calls,
            webhooks,
            running_calls: Mutex::default(),
            refused: Mutex::default(),
            refunds: Refunds::default(),
            reports: Arc::default(),
            observer: OnceLock::new(),
        });
        let queues = ProviderQueues {
            calls: Calls(queue),
            webhooks: written,
        };
        (provider, queues)
    }

    /// Registers an observer of all calls that capture money.
    pub fn observe_captures(&self, observer: CaptureObserver) {
        let fresh = self.observer.set(observer).is_ok();
        assert!(fresh, "one watches");
    }

    /// Processes calls concurrently, even if their callers have given up.
    pub async fn work(self: Arc<Self>, mut calls: Calls) {
        while let Some(request) = calls.0.recv().await {
            tokio::spawn(self.clone().serve(request));
        }
    }

    /// Ends all faults.
    pub fn heal(&self) {
        *self.fault_rates.lock().expect(POISONED) = FaultRates::default();
        self.running_calls().stored.clear();
    }

    pub fn is_healed(&self) -> bool {
        self.fault_rates().lost_call_percent == 0
    }

    /// To be held during the delivery of a webhook. `None` unless it is the only report of a movement of money.
    pub fn report_under_way(&self, webhook: &Webhook) -> Option<Arc<()>> {
        let is_news = webhook.dispute.is_some() || webhook.refunded.is_some();
        (is_news || webhook.has_refund_failed).then(|| self.reports.clone())
    }

    pub fn has_reports_under_way(&self) -> bool {
        Arc::strong_count(&self.reports) > 1
    }

    fn fault_rates(&self) -> FaultRates {
        *self.fault_rates.lock().expect(POISONED)
    }

    fn running_calls(&self) -> MutexGuard<'_, RunningCalls> {
        self.running_calls.lock().expect(POISONED)
    }

    /// All payments by provider reference.
    pub fn payments(&self) -> MutexGuard<'_, BTreeMap<String, Payment>> {
        self.payments.lock().expect(POISONED)
    }

    /// Number of payments that were ever declined or cancelled, by order.
    pub fn refusals(&self) -> BTreeMap<String, usize> {
        let refused = self.refused.lock().expect(POISONED);
        let count =
            |(order, payments): (&String, &BTreeSet<String>)| (order.clone(), payments.len());
        refused.iter().map(count).collect()
    }

    /// References of an order's payments whose money the provider has.
    fn captured_for(&self, order: &str) -> Vec<String> {
        let payments = self.payments();
        let own = payments
            .iter()
            .filter(|(_, it)| it.order == order && it.state == ProviderState::Captured);
        own.map(|(reference, _)| reference.clone()).collect()
    }

    /// Reports the capture of an order's payment once more, as after "resend" in the provider's dashboard.
    pub fn report_again(&self, order: &str) {
        for reference in self.captured_for(order) {
            let webhook = Webhook {
                kind: ProviderState::Captured,
                order: order.to_owned(),
                key: self.payments()[&reference].key.clone(),
                reference,
                attempt: None,
                refunded: None,
                payment_key: String::new(),
                has_refund_failed: false,
                dispute: None,
            };
            // The receiver does not exist in runs without webhooks.
            let _ = self.webhooks.send(webhook);
        }
    }

    /// How a new payment begins.
    fn first_state(&self, call: &PaymentCall) -> ProviderState {
        let some = |percent| percent > 0 && self.random.percent(percent);
        match () {
            () if call.method == "pm_declined" => ProviderState::Declined,
            () if self.random.percent(self.decline_percent) => ProviderState::Declined,
            () if some(self.challenge_percent) => ProviderState::AwaitingBuyer,
            () if some(self.accepted_percent) => ProviderState::Processing,
            () => ProviderState::Authorized,
        }
    }

    fn authorize(&self, call: &PaymentCall) -> GatewayAnswer {
        let reference = payment_of(call);
        let first_state = self.first_state(call);
        let mut payments = self.payments();
        let new = !payments.contains_key(&reference);
        let payment = payments
            .entry(reference.clone())
            .or_insert_with(|| Payment {
                key: call.key.clone(),
                order: call.order.clone(),
                amount: call.amount,
                refund_keys: BTreeSet::new(),
                state: first_state,
                captures: 0,
                refunds: 0,
                returned_by_people: 0,
                dispute: None,
                price: call.amount,
            });
        assert_eq!(
            (&payment.order, payment.price),
            (&call.order, call.amount),
            "an idempotency key was used for something else"
        );
        if new {
            self.send_webhook(payment.state, call, &reference);
        }
        match payment.state {
            ProviderState::Declined => {
                self.fault_counts.count("34 a card is declined");
                GatewayAnswer::Refused {
                    reason: "declined".to_owned(),
                }
            }
            state => describe(&reference, state)
                .result_of(PaymentStep::Authorize)
                .unwrap_or(GatewayAnswer::Unknown),
        }
    }

    /// Decides about a payment that waits for its buyer or for the provider.
    async fn decide_later(self: Arc<Self>, call: PaymentCall) {
        let reference = payment_of(&call);
        let state = self.payments().get(&reference).map(|payment| payment.state);
        let refuses = match state {
            Some(ProviderState::AwaitingBuyer) => self.random.percent(REFUSING_PERCENT),
            Some(ProviderState::Processing) => self.random.percent(self.decline_percent),
            _ => return,
        };
        match state == Some(ProviderState::AwaitingBuyer) && self.random.percent(ABSENT_PERCENT) {
            // Until the faults end, so that the run does not have to last as long as the deadline.
            true => self.wait(u64::MAX).await,
            false => self.wait(self.random.between(100, 20_000)).await,
        }
        let mut payments = self.payments();
        let waits = |payment: &&mut Payment| Some(payment.state) == state;
        if let Some(payment) = payments.get_mut(&reference).filter(waits) {
            self.fault_counts.count("34 a payment is decided later");
            payment.state = match refuses {
                true => ProviderState::Declined,
                false => ProviderState::Authorized,
            };
            self.send_webhook(payment.state, &call, &reference);
        }
    }

    fn settle(&self, call: &PaymentCall, step: PaymentStep) -> GatewayAnswer {
        let mut payments = self.payments();
        let reference = payment_of(call);
        let Some(payment) = payments.get_mut(&reference) else {
            return GatewayAnswer::Refused {
                reason: "no such payment".to_owned(),
            };
        };
        if step == PaymentStep::Refund && payment.refund_keys.contains(&call.key) {
            return GatewayAnswer::Done { reference };
        }
        if step == PaymentStep::Refund && payment.state == ProviderState::Captured {
            if payment.is_blocked_by_dispute(call.amount) {
                self.refunds.fail(call);
            }
            match self.refunds.state(call) {
                Some(RefundState::Failed) => {
                    return GatewayAnswer::Refused {
                        reason: self.reason_of_failure(payment).to_owned(),
                    };
                }
                Some(RefundState::Accepted) => return GatewayAnswer::Accepted { reference },
                None => {}
            }
            if (1..payment.amount).contains(&call.amount) {
                payment.refund_keys.insert(call.key.clone());
                payment.amount -= call.amount;
                return GatewayAnswer::Done { reference };
            }
        }
        let Some(next) = payment.state.after(step) else {
            return GatewayAnswer::Refused {
                reason: format!("{:?}", payment.state),
            };
        };
        if payment.state != next {
            payment.captures += u64::from(next == ProviderState::Captured);
            payment.refunds += u64::from(next == ProviderState::Refunded);
            payment.state = next;
            self.send_webhook(next, call, &reference);
        }
        GatewayAnswer::Done { reference }
    }

    /// Reports the new state of a payment.
    fn send_webhook(&self, state: ProviderState, call: &PaymentCall, reference: &str) {
        if matches!(state, ProviderState::Declined | ProviderState::Cancelled) {
            let mut refused = self.refused.lock().expect(POISONED);
            let of_order = refused.entry(call.order.clone()).or_default();
            of_order.insert(reference.to_owned());
        }
        let webhook = Webhook {
            kind: state,
            order: call.order.clone(),
            key: call.key.clone(),
            reference: reference.to_owned(),
            attempt: None,
            refunded: None,
            payment_key: String::new(),
            has_refund_failed: false,
            dispute: None,
        };
        // The receiver does not exist in runs without webhooks.
        let _ = self.webhooks.send(webhook);
    }

    async fn serve(self: Arc<Self>, request: Request) {
        let Request { step, call, reply } = request;
        let (call_key, payment) = ((step, call.key.clone()), payment_of(&call));
        let is_new = {
            let mut running_calls = self.running_calls();
            let fresh = running_calls.calls.insert(call_key.clone(), ()).is_none();
            if fresh {
                *running_calls.payments.entry(payment.clone()).or_default() += 1;
            }
            fresh
        };
        if !is_new {
            self.fault_counts
                .count("34 a call is refused while one with the same key runs");
            let _ = reply.send(GatewayAnswer::Unknown);
            return;
        }
        if step == PaymentStep::Refund {
            self.begin_refund(&call);
        }
        let answer = self.answer(step, &call).await;
        {
            let mut running_calls = self.running_calls();
            running_calls.calls.remove(&call_key);
            if let Some(left) = running_calls.payments.get_mut(&payment) {
                *left -= 1;
                if *left == 0 {
                    running_calls.payments.remove(&payment);
                }
            }
        }
        if matches!(answer, GatewayAnswer::Done { .. }) {
            self.after_success(step, &call);
        }
        if step == PaymentStep::Authorize {
            match answer {
                GatewayAnswer::Refused { .. } => {
                    tokio::spawn(self.clone().revise_refusal(call));
                }
                _ => {
                    tokio::spawn(self.clone().decide_later(call));
                }
            }
        }
        // The caller may have given up.
        let _ = reply.send(answer);
    }

    /// Revises a refusal: the money is reserved after all, and only a webhook reports it.
    async fn revise_refusal(self: Arc<Self>, call: PaymentCall) {
        if !self
            .random
            .percent(self.fault_rates().revised_refusal_percent)
        {
            return;
        }
        self.wait(self.random.between(500, 10_000)).await;
        let reference = payment_of(&call);
        let mut payments = self.payments();
        let declined = payments.get_mut(&reference);
        let declined = declined.filter(|payment| payment.state == ProviderState::Declined);
        if let Some(payment) = declined
            && !self.is_healed()
        {
            self.fault_counts.count("34 a refusal is revised");
            payment.state = ProviderState::Authorized;
            self.send_webhook(payment.state, &call, &reference);
        }
    }

    /// Processes a call after a delay. The answer may be lost.
    async fn answer(&self, step: PaymentStep, call: &PaymentCall) -> GatewayAnswer {
        self.wait(self.random.between(5, 300)).await;
        let (fault_rates, call_key) = (self.fault_rates(), (step, call.key.clone()));
        let some = |percent: u64| percent > 0 && self.random.percent(percent);
        if some(fault_rates.lost_call_percent) {
            self.fault_counts.count("34 a call is lost");
            return GatewayAnswer::Unknown;
        }
        let stored = self.running_calls().stored.get(&call_key).copied();
        if stored.is_some_and(|until| Instant::now() < until) {
            self.fault_counts
                .count("34 a stored error is answered again");
            return GatewayAnswer::Unknown;
        }
        if stored.is_none() && some(fault_rates.stored_error_percent) {
            self.fault_counts
                .count("34 an error is stored under its key");
            let until = Instant::now() + Duration::from_secs(self.random.between(3, 30));
            self.running_calls().stored.insert(call_key, until);
            if self.random.percent(50) {
                self.carry_out(step, call);
            }
            return GatewayAnswer::Unknown;
        }
        if some(fault_rates.late_effect_percent) {
            self.fault_counts.count("34 a call takes effect late");
            self.wait(self.random.between(2_000, 40_000)).await;
        }
        let silent = step == PaymentStep::Authorize
            && call.method == "pm_silent"
            && !self.payments().contains_key(&payment_of(call));
        let answer = self.carry_out(step, call);
        if silent || some(fault_rates.lost_answer_percent) {
            self.fault_counts
                .count("34 an answer is lost after the call took effect");
            return GatewayAnswer::Unknown;
        }
        answer
    }

    fn carry_out(&self, step: PaymentStep, call: &PaymentCall) -> GatewayAnswer {
        match step {
            PaymentStep::Authorize => self.authorize(call),
            step => self.settle(call, step),
        }
    }

    /// Waits, but not beyond the end of the faults.
    async fn wait(&self, ms: u64) {
        let mut left = ms;
        while left > 0 {
            let piece = left.min(500);
            tokio::time::sleep(Duration::from_millis(piece)).await;
            left -= piece;
            if self.is_healed() {
                return;
            }
        }
    }
}

const POISONED: &str = "no holder of the lock panics";

/// The provider's payment id for a call. An authorization without a known reference can be cancelled by its key.
fn payment_of(call: &PaymentCall) -> String {
    match call.reference.is_empty() {
        true => format!("pay_{}", call.key),
        false => call.reference.clone(),
    }
}

fn describe(reference: &str, state: ProviderState) -> ProviderPayment {
    let waits = state == ProviderState::AwaitingBuyer;
    ProviderPayment {
        action: waits.then(|| ActionUrl(format!("https://bank.test/{reference}"))),
        ..ProviderPayment::new(reference, state)
    }
}

/// A node's connection to the provider.
pub struct SimGateway {
    pub provider: Arc<Provider>,
    pub node: usize,
    pub is_reachable: Box<dyn Fn() -> bool + Send + Sync>,
}

impl SimGateway {
    fn call_provider<'a>(
        &'a self,
        step: PaymentStep,
        call: &'a PaymentCall,
    ) -> BoxFuture<'a, GatewayAnswer> {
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
        self.call_provider(PaymentStep::Refund, call)
    }

    fn current_dispute<'a>(
        &'a self,
        notice: &'a DisputeNotice,
    ) -> BoxFuture<'a, Result<payments::Dispute, String>> {
        let payments = self.provider.payments();
        let found = payments.get(&notice.reference).and_then(|it| it.dispute);
        let found = found.map(|dispute| payments::Dispute {
            status: dispute.status,
            amount: dispute.amount,
            ..notice.dispute.clone()
        });
        let found = found.ok_or_else(|| "the payment has no dispute".to_owned());
        Box::pin(std::future::ready(found))
    }

    fn refunded_total<'a>(
        &'a self,
        reference: &'a str,
    ) -> BoxFuture<'a, Result<Option<u64>, String>> {
        let payments = self.provider.payments();
        let total = payments.get(reference).map(Payment::refunded);
        Box::pin(async move {
            // A refund can fail while the answer is on its way.
            let delay = self.provider.random.between(5, 100);
            self.provider.wait(delay).await;
            Ok(total)
        })
    }

    fn look_up<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, LookUp> {
        Box::pin(async move {
            self.provider
                .wait(self.provider.random.between(5, 100))
                .await;
            let reference = payment_of(call);
            // A payment with a running call is neither found nor absent.
            if !(self.is_reachable)()
                || self
                    .provider
                    .running_calls()
                    .payments
                    .contains_key(&reference)
            {
                return LookUp::Unknown;
            }
            let payments = self.provider.payments();
            let found = payments.get(&reference);
            found.map_or(LookUp::Absent, |payment| {
                LookUp::Found(describe(&reference, payment.state))
            })
        })
    }

    fn read_webhook(&self, request: WebhookRequest<'_>) -> Result<Notice, WebhookError> {
        read_sandbox_webhook(&[WEBHOOK_SECRET.as_bytes().to_vec()], request)
    }

    fn list<'a>(
        &'a self,
        _: Timestamp,
        after: Option<&'a str>,
    ) -> BoxFuture<'a, Result<PaymentPage, String>> {
        Box::pin(async move {
            let delay = self.provider.random.between(5, 100);
            tokio::time::sleep(Duration::from_millis(delay)).await;
            match (self.is_reachable)() {
                true => Ok(self.provider.page(after)),
                false => Err("no answer".to_owned()),
            }
        })
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        match (self.is_reachable)() {
            true => Box::pin(std::future::ready(Ok(()))),
            false => Box::pin(std::future::pending()),
        }
    }

    fn checkout(&self) -> Checkout {
        Checkout::TestMethods
    }
}
