//! Adyen in a run: the product's own gateway talks to the stand-in [`test_adyen`]. Calls and answers are lost, and
//! calls take effect long after their caller has given up. What buyers, banks and organizers do there is in
//! `people.rs`, and what Adyen corrects by itself in `corrections.rs`.
//!
//! A settlement report appears some seconds after a node has missed it, so that the repair of a shard has to wait.

mod connection;
mod corrections;
mod people;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};
use std::time::Duration;

use ledger::payments::{DisputeStatus, PaymentStep};
use payments::ProviderState;
use test_adyen::{Account, Event, ModificationReference, State};
use tokio::sync::mpsc;

use self::connection::Request;
use super::received::ReceivedCalls;
use super::{ByPeople, CaptureObserver, Dispute, FaultRates, POISONED, Payment};
use crate::fault::FaultCounts;
use crate::scenario::Scenario;
use crate::seed::Stream;

const MERCHANT_ACCOUNT: &str = "UsherSimulated";

/// An event for a webhook. The run does not settle while it exists.
#[derive(Clone)]
pub struct Notification {
    pub event: Event,
    _under_way: Arc<()>,
}

pub struct AdyenQueues {
    pub calls: Calls,
    pub notifications: mpsc::UnboundedReceiver<Notification>,
}

/// Incoming calls.
pub struct Calls(mpsc::UnboundedReceiver<Request>);

pub struct Adyen {
    books: Mutex<Books>,
    scenario: Arc<Scenario>,
    /// The true wall clock.
    now_ms: fn() -> u64,
    random: Stream,
    fault_rates: Mutex<FaultRates>,
    fault_counts: Arc<FaultCounts>,
    calls: mpsc::UnboundedSender<Request>,
    notifications: mpsc::UnboundedSender<Notification>,
    /// Cloned for each notification, and for each buyer on a hosted page.
    under_way: Arc<()>,
    pub(super) received: Mutex<ReceivedCalls>,
    pub(super) observer: OnceLock<CaptureObserver>,
}

/// The account, and what the simulator has observed of it.
struct Books {
    account: Account,
    /// Payments that a call has captured. Only these can belong to a sale for certain.
    captured_by_call: BTreeSet<String>,
    /// What was refunded in the Customer Area, by payment.
    returned_by_people: BTreeMap<String, u64>,
    /// The `sessionResult` of each page that was paid, by its URL.
    results: BTreeMap<String, String>,
    /// Merchant references of sessions that were refused, or that could not be paid any more.
    refused: BTreeSet<String>,
    /// Payments with a failure that Adyen will repeat, or with a duplicate chargeback that it will defend.
    awaiting_correction: BTreeSet<String>,
    is_payout_planned: bool,
}

/// The order of a merchant reference `ORDER-KEY-CURRENCY`.
fn order_of(merchant_reference: &str) -> &str {
    merchant_reference.rsplitn(3, '-').last().unwrap_or_default()
}

/// An account with random settings.
fn account_of(scenario: &Scenario) -> Account {
    use ModificationReference::{Call, Omitted, Payment};
    let random = Stream::new(scenario.entropy, "adyen's account");
    let mut account = Account::new(MERCHANT_ACCOUNT);
    account.modification_reference = [Call, Payment, Omitted][random.below(3) as usize];
    account.names_reversed_disputes = random.percent(50);
    account.omits_optional_fields = random.percent(50);
    account
}

impl Adyen {
    /// An account without payments, and its queues.
    pub fn new(
        scenario: &Arc<Scenario>,
        now_ms: fn() -> u64,
        fault_counts: Arc<FaultCounts>,
    ) -> (Arc<Self>, AdyenQueues) {
        let (calls, queue) = mpsc::unbounded_channel();
        let (notifications, written) = mpsc::unbounded_channel();
        let books = Books {
            account: account_of(scenario),
            captured_by_call: BTreeSet::new(),
            returned_by_people: BTreeMap::new(),
            results: BTreeMap::new(),
            refused: BTreeSet::new(),
            awaiting_correction: BTreeSet::new(),
            is_payout_planned: false,
        };
        let adyen = Arc::new(Self {
            books: Mutex::new(books),
            scenario: scenario.clone(),
            now_ms,
            random: Stream::new(scenario.entropy, "adyen"),
            fault_rates: Mutex::new(FaultRates::of(scenario)),
            fault_counts,
            calls,
            notifications,
            under_way: Arc::default(),
            received: Mutex::default(),
            observer: OnceLock::new(),
        });
        let queues = AdyenQueues {
            calls: Calls(queue),
            notifications: written,
        };
        (adyen, queues)
    }

    /// Processes calls concurrently, even if their callers have given up.
    pub async fn work(self: Arc<Self>, mut calls: Calls) {
        while let Some(request) = calls.0.recv().await {
            tokio::spawn(self.clone().serve(request));
        }
    }

    pub(super) fn heal(&self) {
        *self.fault_rates.lock().expect(POISONED) = FaultRates::default();
    }

    fn fault_rates(&self) -> FaultRates {
        *self.fault_rates.lock().expect(POISONED)
    }

    fn is_healed(&self) -> bool {
        self.fault_rates().lost_call_percent == 0
    }

    /// Waits, but not beyond the end of the faults.
    pub async fn wait(&self, low_ms: u64, high_ms: u64) {
        super::wait_until(self.random.between(low_ms, high_ms), || self.is_healed()).await;
    }

    /// Counts a fault, which happens with a probability of `percent` %.
    fn happens(&self, percent: u64, row: &'static str) -> bool {
        let happens = self.random.percent(percent);
        self.fault_counts.count_many(row, happens.into());
        happens
    }

    fn books(&self) -> MutexGuard<'_, Books> {
        self.books.lock().expect(POISONED)
    }

    /// Changes the account, and reports its new events.
    fn change<T>(&self, change: impl FnOnce(&mut Books) -> T) -> T {
        let mut books = self.books();
        books.account.now_ms = (self.now_ms)();
        let known = books.account.events().len();
        let result = change(&mut books);
        self.notify(books.account.events()[known..].iter());
        result
    }

    fn notify<'a>(&self, events: impl Iterator<Item = &'a Event>) {
        for event in events {
            let notification = Notification {
                event: event.clone(),
                _under_way: self.under_way.clone(),
            };
            // The receiver lives as long as the world.
            let _ = self.notifications.send(notification);
        }
    }

    /// The signed body of a webhook.
    pub fn webhook(&self, events: &[Event]) -> Vec<u8> {
        self.books().account.webhook(events)
    }

    /// The same with another key.
    pub fn forged_webhook(events: &[Event]) -> Vec<u8> {
        let mut other = Account::new(MERCHANT_ACCOUNT);
        other.hmac_key = "00".repeat(32);
        other.webhook(events)
    }

    /// With what Adyen has sent the buyer back from a page; `None` unless it was paid.
    pub fn result_of(&self, url: &str) -> Option<String> {
        self.books().results.get(url).cloned()
    }

    pub fn has_reports_under_way(&self) -> bool {
        Arc::strong_count(&self.under_way) > 1
    }

    /// Sends all events of an order again.
    pub(super) fn report_again(&self, order: &str) {
        let books = self.books();
        let is_of_order = |event: &&Event| {
            let payment = books.account.payment(event.payment());
            let reference = payment.map_or(&event.merchant_reference, |it| &it.merchant_reference);
            order_of(reference) == order
        };
        self.notify(books.account.events().iter().filter(is_of_order));
    }

    /// Sends the results of a payment's reversals again, as an operator does in the Customer Area.
    pub fn report_reversals_again(&self, payment: &str) {
        let books = self.books();
        let events = books.account.events().iter();
        self.notify(events.filter(|it| it.code == "CANCEL_OR_REFUND" && it.original == payment));
    }

    /// The order of each session that has ended without a payment.
    pub(super) fn refused_orders(&self) -> Vec<String> {
        let books = self.books();
        let mut refused: BTreeSet<&String> = books.refused.iter().collect();
        // A cluster whose clock has jumped takes any session for expired.
        if self.scenario.has_clock_jumps() {
            refused.extend(books.account.sessions().iter().map(|it| &it.reference));
        }
        refused.iter().map(|it| order_of(it).to_owned()).collect()
    }

    /// The checkers' records of all payments, by Adyen's reference.
    pub(super) fn payments(&self) -> BTreeMap<String, Payment> {
        let books = self.books();
        let record = |payment: &test_adyen::Payment| {
            let amount = payment.value - payment.refunded();
            let state = match payment.state {
                State::Authorised => ProviderState::Authorized,
                State::Cancelled => ProviderState::Cancelled,
                State::Captured | State::CaptureFailed if amount == 0 => ProviderState::Refunded,
                State::Captured | State::CaptureFailed => ProviderState::Captured,
            };
            let dispute = match (payment.state, payment.charged_back()) {
                (State::CaptureFailed, _) => Some((DisputeStatus::Bounced, amount)),
                (_, 0) => payment.chargebacks.first().map(|_| (DisputeStatus::Won, 0)),
                (_, taken) => Some((DisputeStatus::ChargedBack, taken)),
            };
            let by_people = books.returned_by_people.get(&payment.reference);
            let record = Payment {
                key: payment.merchant_reference.clone(),
                order: order_of(&payment.merchant_reference).to_owned(),
                amount,
                state,
                captures: matches!(payment.state, State::Captured | State::CaptureFailed).into(),
                refunds: (state == ProviderState::Refunded).into(),
                // Adyen cannot be read, and its event can be under way at any call.
                by_people: ByPeople::unknown_to_calls(by_people.copied().unwrap_or(0)),
                dispute: dispute.map(|(status, amount)| Dispute { status, amount }),
            };
            (payment.reference.clone(), record)
        };
        books.account.payments().iter().map(record).collect()
    }

    async fn serve(self: Arc<Self>, request: Request) {
        self.record_arrival(&request);
        tokio::time::sleep(Duration::from_millis(self.random.between(5, 300))).await;
        let rates = self.fault_rates();
        if self.happens(rates.lost_call_percent, "34 a call is lost") {
            return;
        }
        if self.happens(rates.late_effect_percent, "34 a call takes effect late") {
            self.wait(2_000, 40_000).await;
        }
        let answer = self.carry_out(&request);
        let row = "34 an answer is lost after the call took effect";
        if !self.happens(rates.lost_answer_percent, row) {
            // The caller may have given up.
            let _ = request.reply.send(answer);
        }
    }

    fn record_arrival(&self, request: &Request) {
        let mut received = self.received.lock().expect(POISONED);
        match (request.session_key(), request.modification()) {
            (Some(key), _) => _ = received.authorizations.insert(key.to_owned()),
            (_, Some((step, payment))) => received.add_change(step, payment),
            (None, None) => {}
        }
    }

    /// Answers a call, and lets people act on what it has changed.
    fn carry_out(self: &Arc<Self>, request: &Request) -> (u16, Vec<u8>) {
        self.change(|books| {
            let (step, id) = request.modification().unzip();
            let id = id.unwrap_or_default();
            let is_sale = books.captured_by_call.contains(id);
            let account = &mut books.account;
            let refunds = |account: &Account| account.payment(id).map_or(0, |it| it.refunds.len());
            let is_open = |account: &Account| account.payment(id).is_some_and(|it| it.is_open());
            let before = (account.sessions().len(), refunds(account), is_open(account));
            let fails = is_sale && self.random.percent(self.fault_rates().refund_percent / 2);
            account.refund_refusal = fails.then(|| "the card was closed".to_owned());
            let answer = request.send_to(account);
            let has_failed = fails && account.refund_refusal.take().is_none();
            self.fault_counts.count_many("34 a refund fails", has_failed.into());
            for session in &account.sessions()[before.0..] {
                let page = self.clone().use_page(session.clone(), self.under_way.clone());
                tokio::spawn(page);
            }
            let payment = account.payment(id);
            if let Some(refund) = payment.and_then(|it| it.refunds.get(before.1))
                && is_sale
            {
                tokio::spawn(self.clone().after_refund(id.to_owned(), refund.reference.clone()));
            }
            if step == Some(PaymentStep::Capture) && before.2 && !is_open(account) {
                books.captured_by_call.insert(id.to_owned());
                tokio::spawn(self.clone().after_capture(id.to_owned()));
            }
            if request.session_key().is_some() && matches!(answer.0, 400 | 422) {
                books.refused.insert(request.merchant_reference());
            }
            if request.is_report && answer.0 == 404 && !books.is_payout_planned {
                books.is_payout_planned = true;
                tokio::spawn(self.clone().pay_out());
            }
            answer
        })
    }

    async fn pay_out(self: Arc<Self>) {
        tokio::time::sleep(Duration::from_millis(self.random.between(2_000, 8_000))).await;
        self.fault_counts.count("34 a settlement report is awaited");
        self.change(|books| {
            books.account.pay_out();
            books.is_payout_planned = false;
        });
    }
}
