//! A simulated payment provider with faults. It is slow, declines cards, loses answers after a step has taken effect,
//! stores errors under their idempotency key, completes calls long after the caller has given up, and refuses a call
//! while another one with the same key is running. Some payments have to be confirmed by their buyer, who may refuse or
//! never answer, and about some it decides later. The payment method `pm_declined` is always declined, and the first
//! call with `pm_silent` gets no answer. What happens to refunds is in `refunds.rs`, and what banks take back is in
//! `disputes.rs`.
//!
//! Its payments follow [`payments::model`]. They and the running calls survive all nodes. Some runs have a second
//! account (`accounts.rs`), which can be at [`adyen`].

mod accounts;
pub mod adyen;
mod connection;
mod disputes;
mod listing;
mod reads;
mod received;
mod record;
mod refunds;
mod webhook;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};
use std::time::Duration;

use ledger::payments::{DEFAULT_ACCOUNT, PaymentStep};
use payments::model::{self, payment_id};
use payments::{GatewayAnswer, PaymentCall, ProviderState};
use tokio::sync::{mpsc, oneshot};
use tokio::time::Instant;

pub use self::accounts::SimAccounts;
use self::connection::SimGateway;
use self::reads::Reads;
pub use self::received::{ReceivedCalls, SECOND};
pub use self::record::{ByPeople, Dispute, Payment};
pub use self::webhook::Webhook;
use crate::fault::FaultCounts;
use crate::scenario::Scenario;
use crate::seed::Stream;

/// Signs the webhooks of the default account.
pub const WEBHOOK_SECRET: &str = "whsec_simulated";
/// Percentage of calls that never reach the provider, until the run heals.
const LOST_CALL_PERCENT: u64 = 3;

/// Percentage of buyers who refuse to confirm a payment, and of those who never answer while there are faults.
const REFUSING_PERCENT: u64 = 20;
const ABSENT_PERCENT: u64 = 20;

/// Percentage of refusals that the provider later revises.
const REVISED_REFUSAL_PERCENT: u64 = 15;

/// A payment, and what the simulator has observed of it.
struct Entry {
    payment: model::Payment,
    captures: u64,
    refunds: u64,
    reads: Reads,
}

impl Entry {
    /// Changes the payment, and counts the movement of money that its new state shows.
    fn observe<T>(&mut self, change: impl FnOnce(&mut model::Payment) -> T) -> T {
        let (before, known) = (self.payment.status, self.payment.refunds.len());
        let result = change(&mut self.payment);
        if let Some(refund) = self.payment.refunds.get_mut(known) {
            // Short, because one command has all refunds of a payment, also in runs with a small limit for commands.
            refund.id = format!("re_{known}");
        }
        let has_entered = |state| before != state && self.payment.status == state;
        self.captures += u64::from(has_entered(ProviderState::Captured));
        self.refunds += u64::from(has_entered(ProviderState::Refunded));
        result
    }

    fn record(&self) -> Payment {
        Payment {
            key: self.payment.key.clone(),
            order: self.payment.order.clone(),
            amount: self.payment.amount - self.payment.refunded_amount,
            state: self.payment.status,
            captures: self.captures,
            refunds: self.refunds,
            by_people: self.reads.by_people(&self.payment),
            dispute: self.dispute(),
        }
    }
}

/// The provider's queues.
pub struct ProviderQueues {
    pub calls: Calls,
    pub webhooks: mpsc::UnboundedReceiver<Webhook>,
}

/// Incoming calls.
pub struct Calls(mpsc::UnboundedReceiver<Request>);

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
}

impl FaultRates {
    fn of(scenario: &Scenario) -> Self {
        Self {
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
            // Only webhooks report what happens at banks and in the dashboard.
            refund_sent_back_percent: match scenario.webhook_fault_percent {
                0 => 0,
                _ => scenario.refund_fault_percent,
            },
            returned_by_people_percent: match scenario.webhook_fault_percent {
                0 => 0,
                _ => scenario.returned_by_people_percent,
            },
            dispute_percent: match scenario.webhook_fault_percent {
                0 => 0,
                _ => scenario.dispute_percent,
            },
        }
    }
}

pub struct Provider {
    /// Name of the account in the cluster's settings.
    pub account: &'static str,
    /// By payment id.
    entries: Mutex<BTreeMap<String, Entry>>,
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
    keys: Mutex<Keys>,
    /// References of payments that were ever declined or cancelled, by order.
    refused: Mutex<BTreeMap<String, BTreeSet<String>>>,
    /// Cloned for each [`Provider::report_under_way`].
    reports: Arc<()>,
    received: Mutex<ReceivedCalls>,
    observer: OnceLock<CaptureObserver>,
}

/// Called with a node and the order whose payment it captures.
pub type CaptureObserver = Arc<dyn Fn(usize, &str) + Send + Sync>;

/// The state of idempotency keys.
#[derive(Default)]
struct Keys {
    /// Calls that are being processed, with the ids of their payments.
    running: BTreeMap<(PaymentStep, String), String>,
    /// Stored errors, and until when they are repeated.
    errors: BTreeMap<(PaymentStep, String), Instant>,
    /// The answers to refunds that were refused.
    refusals: BTreeMap<String, GatewayAnswer>,
}

impl Provider {
    /// A provider without payments, and its queues.
    pub fn new(
        scenario: &Scenario,
        account: &'static str,
        fault_counts: Arc<FaultCounts>,
    ) -> (Arc<Self>, ProviderQueues) {
        let (calls, queue) = mpsc::unbounded_channel();
        let (webhooks, written) = mpsc::unbounded_channel();
        let stream = |name: &str| match account {
            DEFAULT_ACCOUNT => Stream::new(scenario.entropy, name),
            _ => Stream::new(scenario.entropy, &format!("{name} of {account}")),
        };
        let provider = Arc::new(Self {
            account,
            entries: Mutex::default(),
            random: stream("provider"),
            banks: stream("banks"),
            decline_percent: scenario.decline_percent,
            challenge_percent: scenario.challenge_percent,
            accepted_percent: scenario.accepted_percent,
            fault_rates: Mutex::new(FaultRates::of(scenario)),
            fault_counts,
            calls,
            webhooks,
            keys: Mutex::default(),
            refused: Mutex::default(),
            reports: Arc::default(),
            received: Mutex::default(),
            observer: OnceLock::new(),
        });
        let queues = ProviderQueues {
            calls: Calls(queue),
            webhooks: written,
        };
        (provider, queues)
    }

    /// The path to which it sends webhooks, and the secret that signs them.
    pub fn webhook_target(&self) -> (String, &'static str) {
        match self.account {
            DEFAULT_ACCOUNT => ("/webhooks/payments/sandbox".to_owned(), WEBHOOK_SECRET),
            name => (format!("/webhooks/payments/{name}"), "whsec_second"),
        }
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
        self.keys().errors.clear();
    }

    pub fn is_healed(&self) -> bool {
        self.fault_rates().lost_call_percent == 0
    }

    /// To be held during the delivery of a webhook. `None` unless it is the only report of a movement of money.
    pub fn report_under_way(&self, webhook: &Webhook) -> Option<Arc<()>> {
        let is_news = webhook.dispute.is_some() || webhook.refunded.is_some();
        is_news.then(|| self.reports.clone())
    }

    pub fn has_reports_under_way(&self) -> bool {
        Arc::strong_count(&self.reports) > 1
    }

    fn fault_rates(&self) -> FaultRates {
        *self.fault_rates.lock().expect(POISONED)
    }

    fn keys(&self) -> MutexGuard<'_, Keys> {
        self.keys.lock().expect(POISONED)
    }

    fn entries(&self) -> MutexGuard<'_, BTreeMap<String, Entry>> {
        self.entries.lock().expect(POISONED)
    }

    /// True with a probability of `percent` %. For 0 it draws nothing, so that runs without the fault do not change.
    fn happens(&self, percent: u64) -> bool {
        percent > 0 && self.random.percent(percent)
    }

    /// The checkers' records of all payments, by provider reference.
    pub fn payments(&self) -> BTreeMap<String, Payment> {
        let record = |(id, entry): (&String, &Entry)| (id.clone(), entry.record());
        self.entries().iter().map(record).collect()
    }

    /// Number of payments that were ever declined or cancelled, by order.
    pub fn refusals(&self) -> BTreeMap<String, usize> {
        let refused = self.refused.lock().expect(POISONED);
        let count = |(order, payments): (&String, &BTreeSet<String>)| (order.clone(), payments.len());
        refused.iter().map(count).collect()
    }

    /// The payments of an order whose money the provider has.
    fn captured_for(&self, order: &str) -> Vec<model::Payment> {
        let entries = self.entries();
        let all = entries.values().map(|entry| &entry.payment);
        let own = all.filter(|it| it.order == order && it.status == ProviderState::Captured);
        own.cloned().collect()
    }

    /// Reports the capture of an order's payment once more, as after "resend" in the provider's dashboard.
    pub fn report_again(&self, order: &str) {
        for payment in self.captured_for(order) {
            self.send(Webhook::new(&payment, &payment.key));
        }
    }

    /// How a new payment begins.
    fn first_state(&self, call: &PaymentCall) -> ProviderState {
        match () {
            () if call.method == "pm_declined" => ProviderState::Declined,
            () if self.random.percent(self.decline_percent) => ProviderState::Declined,
            () if self.happens(self.challenge_percent) => ProviderState::AwaitingBuyer,
            () if self.happens(self.accepted_percent) => ProviderState::Processing,
            () => ProviderState::Authorized,
        }
    }

    fn authorize(&self, call: &PaymentCall) -> GatewayAnswer {
        let (id, first_state) = (payment_id(call), self.first_state(call));
        let mut entries = self.entries();
        let Entry { payment, .. } = entries.entry(id.clone()).or_insert_with(|| {
            let payment = model::Payment::new(id, call, first_state);
            self.report_state(&payment, call);
            Entry {
                payment,
                captures: 0,
                refunds: 0,
                reads: Reads::default(),
            }
        });
        assert_eq!(
            (&payment.order, payment.amount),
            (&call.order, call.amount.0),
            "an idempotency key was used for something else"
        );
        if payment.status == ProviderState::Declined {
            self.fault_counts.count("34 a card is declined");
        }
        payment.carry_out(PaymentStep::Authorize, call)
    }

    /// Decides about a payment that waits for its buyer or for the provider.
    async fn decide_later(self: Arc<Self>, call: PaymentCall) {
        let id = payment_id(&call);
        let state = self.entries().get(&id).map(|entry| entry.payment.status);
        let refuses = match state {
            Some(ProviderState::AwaitingBuyer) => self.random.percent(REFUSING_PERCENT),
            Some(ProviderState::Processing) => self.random.percent(self.decline_percent),
            _ => return,
        };
        if state == Some(ProviderState::AwaitingBuyer) && self.random.percent(ABSENT_PERCENT) {
            // Until the faults end, so that the run does not have to last as long as the deadline.
            self.wait(u64::MAX).await;
        } else {
            self.wait(self.random.between(100, 20_000)).await;
        }
        if let Some(Entry { payment, .. }) = self.entries().get_mut(&id)
            && payment.decide(!refuses)
        {
            self.fault_counts.count("34 a payment is decided later");
            self.report_state(payment, &call);
        }
    }

    fn carry_out(&self, step: PaymentStep, call: &PaymentCall) -> GatewayAnswer {
        if step == PaymentStep::Authorize {
            return self.authorize(call);
        }
        let mut entries = self.entries();
        let Some(entry) = entries.get_mut(&payment_id(call)) else {
            return GatewayAnswer::Refused {
                reason: "no such payment".to_owned(),
            };
        };
        if step == PaymentStep::Refund {
            return self.refund(entry, call);
        }
        let before = entry.payment.status;
        let answer = entry.observe(|payment| payment.carry_out(step, call));
        if entry.payment.status != before {
            self.report_state(&entry.payment, call);
        }
        answer
    }

    /// Reports the new state of a payment.
    fn report_state(&self, payment: &model::Payment, call: &PaymentCall) {
        if let ProviderState::Declined | ProviderState::Cancelled = payment.status {
            let mut refused = self.refused.lock().expect(POISONED);
            let of_order = refused.entry(call.order.clone()).or_default();
            of_order.insert(payment.id.clone());
        }
        self.send(Webhook {
            order: call.order.clone(),
            ..Webhook::new(payment, &call.key)
        });
    }

    fn send(&self, webhook: Webhook) {
        // The receiver does not exist in runs without webhooks.
        let _ = self.webhooks.send(webhook);
    }

    fn record_arrival(&self, step: PaymentStep, call: &PaymentCall) {
        let mut received = self.received.lock().expect(POISONED);
        match step {
            PaymentStep::Authorize => _ = received.authorizations.insert(call.key.clone()),
            _ => received.add_change(step, &payment_id(call)),
        }
    }

    async fn serve(self: Arc<Self>, request: Request) {
        let Request { step, call, reply } = request;
        self.record_arrival(step, &call);
        let call_key = (step, call.key.clone());
        if self.keys().running.contains_key(&call_key) {
            self.fault_counts
                .count("34 a call is refused while one with the same key runs");
            let _ = reply.send(GatewayAnswer::Unknown);
            return;
        }
        self.keys().running.insert(call_key.clone(), payment_id(&call));
        let has_refund = || self.refund_state(&payment_id(&call), &call.key).is_some();
        let had_refund = has_refund();
        let answer = self.answer(step, &call).await;
        self.keys().running.remove(&call_key);
        if has_refund() && !had_refund {
            tokio::spawn(self.clone().after_refund(payment_id(&call), call.key.clone()));
        }
        if step == PaymentStep::Capture && matches!(answer, GatewayAnswer::Done { .. }) {
            self.after_capture(&call);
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
        if !self.random.percent(self.fault_rates().revised_refusal_percent) {
            return;
        }
        self.wait(self.random.between(500, 10_000)).await;
        if let Some(Entry { payment, .. }) = self.entries().get_mut(&payment_id(&call))
            && payment.status == ProviderState::Declined
            && !self.is_healed()
        {
            self.fault_counts.count("34 a refusal is revised");
            payment.status = ProviderState::Authorized;
            self.report_state(payment, &call);
        }
    }

    /// Processes a call after a delay. The answer may be lost.
    async fn answer(&self, step: PaymentStep, call: &PaymentCall) -> GatewayAnswer {
        self.wait(self.random.between(5, 300)).await;
        let (fault_rates, call_key) = (self.fault_rates(), (step, call.key.clone()));
        if self.happens(fault_rates.lost_call_percent) {
            self.fault_counts.count("34 a call is lost");
            return GatewayAnswer::Unknown;
        }
        let stored = self.keys().errors.get(&call_key).copied();
        if stored.is_some_and(|until| Instant::now() < until) {
            self.fault_counts.count("34 a stored error is answered again");
            return GatewayAnswer::Unknown;
        }
        if stored.is_none() && self.happens(fault_rates.stored_error_percent) {
            self.fault_counts.count("34 an error is stored under its key");
            let until = Instant::now() + Duration::from_secs(self.random.between(3, 30));
            self.keys().errors.insert(call_key, until);
            if self.random.percent(50) {
                self.carry_out(step, call);
            }
            return GatewayAnswer::Unknown;
        }
        if self.happens(fault_rates.late_effect_percent) {
            self.fault_counts.count("34 a call takes effect late");
            self.wait(self.random.between(2_000, 40_000)).await;
        }
        let silent = step == PaymentStep::Authorize
            && call.method == "pm_silent"
            && !self.entries().contains_key(&payment_id(call));
        let answer = self.carry_out(step, call);
        if silent || self.happens(fault_rates.lost_answer_percent) {
            self.fault_counts
                .count("34 an answer is lost after the call took effect");
            return GatewayAnswer::Unknown;
        }
        answer
    }

    /// Waits, but not beyond the end of the faults.
    async fn wait(&self, ms: u64) {
        wait_until(ms, || self.is_healed()).await;
    }
}

/// Waits for `ms`, but only half a second longer than until `is_over`.
async fn wait_until(ms: u64, is_over: impl Fn() -> bool) {
    let mut left = ms;
    while left > 0 {
        let piece = left.min(500);
        tokio::time::sleep(Duration::from_millis(piece)).await;
        left -= piece;
        if is_over() {
            return;
        }
    }
}

const POISONED: &str = "no holder of the lock panics";
