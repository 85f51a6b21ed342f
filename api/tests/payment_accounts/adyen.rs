//! Goal: with Adyen, orders and the journal follow its webhooks in any order and any number of times, and nothing else.
//!
//! Method: the real gateway with the stand-in (`test-adyen`), without a network. Tests send the webhooks themselves.

mod disputes;
mod duplicates;
mod failures;
mod inbox;
mod references;
mod reports;
mod unfunded;
mod upgrade;

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use ::after_sale::restore::{ReportWait, reconcile};
use axum::body::Body;
use catalogue::backend::{Shards, read_catalogue};
use catalogue::{CatalogueCommand, Restore, text};
use futures::future::{BoxFuture, ready};
use ledger::{Ledger, OrderId, Timestamp};
use payments::{AdyenRequest, AdyenServer, AdyenSettings, ProviderSettings, connect_adyen};
use serde_json::{Value, json};
use test_adyen::{API_KEY, Account, Event, Failure, HMAC_KEY, Paid, State, TECHNICAL_ISSUE};
use test_server::server::{Answer, CLUSTER, SHARDS, request};
use test_server::{LocalBackend, TestServer};

use super::{Order, alarms, named, start, until};

const MERCHANT: &str = "OperaECOM";

/// The flag removes the column "Modification Reference" from settlement reports.
#[derive(Clone)]
struct StandIn(Arc<Mutex<Account>>, Arc<LocalBackend>, Arc<AtomicBool>);

impl StandIn {
    fn account(&self) -> MutexGuard<'_, Account> {
        let mut account = self.0.lock().expect("no panic");
        account.now_ms = self.1.now().0;
        account
    }
}

impl AdyenServer for StandIn {
    fn send<'a>(&'a self, call: AdyenRequest<'a>) -> BoxFuture<'a, Option<(u16, Vec<u8>)>> {
        let mut account = self.account();
        let mut answer = account.answer(call.method, call.path, call.headers, call.body);
        if self.2.load(Ordering::SeqCst) {
            let text = String::from_utf8_lossy(&answer.1);
            answer.1 = text.replace("Modification Reference", "Other").into();
        }
        Box::pin(ready(Some(answer)))
    }
}

/// An event of a house whose account `eu` is at Adyen. The default account is its fallback.
struct Sale {
    server: TestServer,
    adyen: StandIn,
    event: String,
}

impl Sale {
    async fn start() -> Self {
        Self::with(LocalBackend::new(SHARDS), CLUSTER).await
    }

    async fn with(backend: Arc<LocalBackend>, cluster: &str) -> Self {
        let adyen = StandIn(
            Mutex::new(Account::new(MERCHANT)).into(),
            backend.clone(),
            Arc::default(),
        );
        let settings = ProviderSettings {
            secret_key: Some(API_KEY.to_owned()),
            methods: Some(vec!["scheme".to_owned(), "ideal".to_owned()]),
            webhook_secrets: vec![HMAC_KEY.into()],
            shop_url: "https://tickets.example".to_owned(),
            cluster: cluster.to_owned(),
            adyen: AdyenSettings {
                merchant_account: Some(MERCHANT.to_owned()),
                report_delay_hours: Some(0),
                ..AdyenSettings::default()
            },
            ..ProviderSettings::default()
        };
        let gateway = connect_adyen(&settings, Box::new(adyen.clone()));
        let mut eu = named("eu", gateway.expect("valid settings"), &[None]);
        eu.fallback = Some("default".to_owned());
        let server = start(backend, None, vec![eu]).await;
        Self {
            event: server.event(|_| ()).await,
            server,
            adyen,
        }
    }

    fn account(&self) -> MutexGuard<'_, Account> {
        self.adyen.account()
    }

    fn events(&self) -> Vec<Event> {
        self.account().events().to_vec()
    }

    async fn post(&self, body: Vec<u8>) -> Answer {
        let post = request("POST", "/webhooks/payments/eu", "");
        self.server.send(post.body(Body::from(body)).unwrap()).await
    }

    fn last_events(&self, count: usize) -> Vec<Event> {
        let mut events = self.events();
        events.split_off(events.len() - count)
    }

    /// The number of webhooks in the inbox.
    fn stored(&self) -> usize {
        read_catalogue(&*self.server.backend, |it| it.inbox().count())
    }

    /// One round of the leader's task.
    async fn apply_stored(&self) {
        let mut worker = ::sale::payment_notices::InboxWorker::default();
        Box::pin(worker.apply_stored(&self.server.context)).await;
    }

    async fn empty_inbox(&self) {
        until("an empty inbox", async || {
            self.apply_stored().await;
            self.stored() == 0
        })
        .await;
    }

    /// Repeats a webhook until it is accepted, as Adyen does.
    async fn send(&self, events: &[Event]) {
        let body = self.account().webhook(events);
        until("accepted", async || {
            let answer = self.post(body.clone()).await;
            assert!(!answer.status.is_client_error(), "{}", answer.json());
            answer.status == 200
        })
        .await;
        self.apply_stored().await;
    }

    /// Sends all events so far from the newest to the oldest, and then in their order.
    async fn send_all(&self) {
        let events = self.events();
        self.send(&Vec::from_iter(events.iter().rev().cloned())).await;
        self.send(&events).await;
    }

    /// Waits for a call of the worker.
    async fn await_event(&self, code: &str, payment: &str) -> Event {
        let is_it = |it: &Event| it.code == code && it.original == payment;
        until(code, async || self.events().iter().any(is_it)).await;
        self.events().into_iter().rfind(is_it).expect("it exists")
    }

    /// An order that waits for its buyer, and the address of its page.
    async fn open_page(&self, row: u32) -> (Order<'_>, String) {
        let order = Order::reserve(&self.server, &self.event, row).await;
        let page = order.new_page().await;
        (order, page)
    }

    fn pay(&self, page: &str, method: &str) -> Paid {
        self.account().pay(page, method).expect("an open page")
    }

    /// A paid order of €100, and its payment.
    async fn buy(&self, row: u32, method: &str) -> (Order<'_>, String) {
        let (order, page) = self.open_page(row).await;
        let payment = self.pay(&page, method).payment;
        self.send_all().await;
        if method == "visa" {
            self.send(&[self.await_event("CAPTURE", &payment).await]).await;
        }
        order.becomes("paid").await;
        (order, payment)
    }

    /// Refunds the first ticket of an order, and returns Adyen's event without sending it.
    async fn refund_ticket(&self, order: &Order<'_>, payment: &str) -> Event {
        let tickets = order.show().await["ticket_ids"].take();
        order.refund(json!({"ticket_ids": [tickets[0]]})).await;
        self.await_event("REFUND", payment).await
    }

    /// Records a restore that takes no ledger back. With `asks`, every refund counts as made after its backup.
    async fn record_restore(&self, asks: bool) {
        let backend = &self.server.context.backend;
        let restore = CatalogueCommand::RecordRestore(Restore {
            mark: backend.restores().len() as u32 + 1,
            cuts_s: vec![0; if asks { SHARDS.into() } else { 0 }],
            code_series: Vec::new(),
        });
        let recorded = backend.propose_own_change(restore, Duration::from_secs(5));
        recorded.await.unwrap().outcome.expect("it is new");
    }

    /// Lets Adyen write its next settlement report, and finishes the reconciliation with it.
    async fn reconcile(&self) {
        self.account().pay_out();
        let mut wait = ReportWait {
            since: Some(Timestamp(0)),
        };
        let reconciled = reconcile(&self.server.context, &mut wait).await;
        assert_eq!(reconciled.expect("the reports can be read"), None);
    }

    async fn restore(&self) {
        self.record_restore(false).await;
        self.reconcile().await;
    }

    fn books(&self, payment: &str) -> (State, u64) {
        let account = self.account();
        let payment = account.payment(payment).expect("a payment");
        (payment.state, payment.balance())
    }
}

impl Order<'_> {
    /// Begins a payment, and returns the address of its page.
    async fn new_page(&self) -> String {
        self.post("pay", json!({"account": "eu"})).await.expect(202);
        self.becomes("action_required").await;
        let page = self.show().await["action"]["url"].clone();
        page.as_str().expect("an address").to_owned()
    }

    fn read<T>(&self, read: impl FnOnce(&Ledger, OrderId) -> T) -> T {
        let id = text::parse_order(&self.id).expect("an id");
        self.server.backend.read_ledger(id.home(), |it| read(it, id))
    }

    /// What is returned, and how much of that is pending and owed.
    async fn refunds(&self) -> [u64; 3] {
        [
            self.money("returned").await,
            self.money("pending").await,
            self.money("owed").await,
        ]
    }
}

#[tokio::test]
async fn a_page_is_paid_once_and_second_and_late_payments_are_returned() {
    let sale = Sale::start().await;
    let (ann, page) = sale.open_page(1).await;
    sale.account().refuse(&page, "visa").unwrap();
    sale.send_all().await;
    // While the page can be paid, no other payment begins.
    for answer in [
        ann.pay_at(Some("default")).await,
        ann.post("pay/resume", json!({"proof": "forged"})).await,
    ] {
        assert_eq!(answer.expect(202)["action"]["url"], *page);
    }
    let paid = sale.pay(&page, "visa");
    let back = ann.post("pay/resume", json!({"proof": paid.result})).await;
    assert_eq!(back.expect(202)["status"], "processing");
    sale.send_all().await;
    sale.await_event("CAPTURE", &paid.payment).await;
    let second = sale.account().pay_anyway(&page, "ideal").unwrap().payment;
    sale.send_all().await;
    ann.becomes("paid").await;
    sale.await_event("CANCEL_OR_REFUND", &second).await;

    let (ben, page) = sale.open_page(2).await;
    sale.server.backend.advance(11 * 60_000);
    until("the end of the order", async || {
        !["action_required", "processing"].contains(&ben.show().await["status"].as_str().unwrap())
    })
    .await;
    let late = sale.account().pay_anyway(&page, "visa").unwrap().payment;
    sale.send_all().await;
    sale.await_event("CANCEL_OR_REFUND", &late).await;
    sale.send_all().await;
    assert_eq!(
        [&paid.payment, &second, &late].map(|it| sale.books(it)),
        [(State::Captured, 10_000), (State::Captured, 0), (State::Cancelled, 0)]
    );
    assert_eq!([ann.money("paid").await, ann.money("returned").await], [10_000, 0]);
    assert_eq!(ben.show().await["ticket_ids"].as_array().map_or(0, Vec::len), 0);
}

#[tokio::test]
async fn the_failed_return_of_a_second_payment_is_requested_again_once_adyen_no_longer_repeats_it() {
    let sale = Sale::start().await;
    for (row, is_repeated) in [(1, false), (2, true)] {
        let (_, page) = sale.open_page(row).await;
        sale.pay(&page, "ideal");
        sale.send(&sale.last_events(1)).await;
        let second = sale.account().pay_anyway(&page, "ideal").unwrap().payment;
        sale.send(&sale.last_events(1)).await;
        let reversal = sale.await_event("CANCEL_OR_REFUND", &second).await;
        sale.account().fail_refund(&reversal.reference).unwrap();
        sale.send(&sale.last_events(2)).await;
        assert_eq!((sale.stored(), sale.books(&second).1), (1, 10_000));
        if is_repeated {
            sale.account().repeat_refund(&reversal.reference).unwrap();
        }
        let calls = sale.events().len();
        sale.server.backend.advance(11 * 86_400_000);
        sale.empty_inbox().await;
        until("another call", async || sale.events().len() > calls).await;
        sale.send(&sale.last_events(1)).await;
        assert_eq!(sale.account().payment(&second).unwrap().net(), 0);
    }
}

#[tokio::test]
async fn a_payment_on_an_abandoned_page_is_returned_after_a_refund_or_chargeback_of_the_order() {
    let sale = Sale::start().await;
    for (row, is_refund) in [(1, true), (2, false)] {
        let (order, abandoned) = sale.open_page(row).await;
        let path = format!("{}/pay", order.path);
        let answer = sale.server.delete(&path, &order.buyer).await;
        assert!(answer.status.is_success(), "{}", answer.json());
        let first = sale.pay(&abandoned, "visa").payment;
        sale.send_all().await;
        sale.await_event("CANCEL_OR_REFUND", &first).await;
        sale.send_all().await;
        order.becomes("pending").await;

        let payment = sale.pay(&order.new_page().await, "ideal").payment;
        sale.send_all().await;
        order.becomes("paid").await;
        if is_refund {
            _ = sale.refund_ticket(&order, &payment).await;
        } else {
            _ = sale.account().open_dispute(&payment, 5_000).unwrap();
        }
        sale.send_all().await;

        let late = sale.account().pay_anyway(&abandoned, "ideal").unwrap();
        sale.send_all().await;
        sale.await_event("CANCEL_OR_REFUND", &late.payment).await;
        sale.send_all().await;
        let balances = [&first, &payment, &late.payment].map(|it| sale.books(it).1);
        assert_eq!(balances, [0, 5_000, 0]);
    }
}

#[tokio::test]
async fn a_replica_that_lacks_the_payment_accepts_no_proof() {
    let sale = Sale::start().await;
    let ann = Order::reserve(&sale.server, &sale.event, 1).await;
    let (backend, order) = (&sale.server.backend, text::parse_order(&ann.id).unwrap());
    let lag = backend.lag_later(order.home(), 0);
    ann.post("pay", json!({"account": "eu"})).await.expect(202);
    ann.becomes("action_required").await;
    lag();
    let resumed = ann.post("pay/resume", json!({"proof": "forged"})).await;
    assert_eq!(resumed.status, 503, "{}", resumed.json());
    backend.has_caught_up(order.home());
    assert_eq!(ann.show().await["status"], "action_required");
}

#[tokio::test]
async fn failed_captures_and_chargebacks_are_posted_in_any_order() {
    let sale = Sale::start().await;
    // The failure overtakes the success of its capture.
    let (ann, page) = sale.open_page(1).await;
    let payment = sale.pay(&page, "visa").payment;
    sale.send_all().await;
    sale.await_event("CAPTURE", &payment).await;
    let failure = Failure::REVOKED;
    sale.account().fail_capture_with(&payment, failure).unwrap();
    sale.send_all().await;
    ann.becomes("refunded").await;
    assert_eq!([ann.money("failed").await, ann.money("owed").await], [10_000, 0]);
    // The money arrives after all. The tickets are void, so it is owed.
    sale.account().recapture(&payment).unwrap();
    sale.send_all().await;
    assert_eq!([ann.money("failed").await, ann.money("owed").await], [0, 10_000]);

    let (ben, payment) = sale.buy(2, "visa").await;
    let before = alarms(&sale.server).await;
    sale.account().fail_capture_because(&payment, TECHNICAL_ISSUE).unwrap();
    sale.send(&[sale.await_event("CAPTURE_FAILED", &payment).await]).await;
    assert_eq!(alarms(&sale.server).await, before + 1);
    sale.account().recapture(&payment).unwrap();
    sale.send_all().await;
    assert_eq!(ben.show().await["status"], "paid");
    assert_eq!([ben.money("failed").await, ben.money("returned").await], [0, 0]);
    assert_eq!(ben.show().await["disputes"], Value::Null);

    for (row, is_overtaken) in [(3, false), (4, true)] {
        let (order, payment) = sale.buy(row, "visa").await;
        sale.account().charge_back(&payment, 4_000).unwrap();
        if !is_overtaken {
            sale.send_all().await;
            assert_eq!(order.money("charged_back").await, 4_000);
        }
        sale.account().reverse_chargeback(&payment).unwrap();
        sale.send_all().await;
        assert_eq!(order.money("charged_back").await, 0);
        sale.account().charge_back(&payment, 4_000).unwrap();
        sale.send_all().await;
        assert_eq!(order.money("charged_back").await, 4_000);
        order.refund(Value::Null).await;
        assert_eq!(sale.await_event("REFUND", &payment).await.value, 6_000);
    }
}

#[tokio::test]
async fn a_report_adds_what_lost_webhooks_have_stated_and_nothing_twice() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    sale.account().charge_back(&payment, 4_000).unwrap();
    let lost = sale.await_event("CHARGEBACK", &payment).await;
    // Another chargeback, which is in no report yet.
    let other = Event {
        reference: "OTHER".to_owned(),
        value: 1_000,
        ..lost.clone()
    };
    sale.send(&[other]).await;
    assert_eq!(ann.money("charged_back").await, 1_000);
    sale.restore().await;
    assert_eq!(ann.money("charged_back").await, 5_000);
    sale.send(&[lost]).await;
    assert_eq!(ann.money("charged_back").await, 5_000);

    // All webhooks of these payments are lost, so only the report can end their sales.
    let (ben, page) = sale.open_page(2).await;
    let payment = sale.pay(&page, "ideal").payment;
    sale.account().charge_back(&payment, 10_000).unwrap();
    let mut refunded = Vec::new();
    for (row, amount) in [(3, 1_000), (4, 10_000)] {
        let (order, page) = sale.open_page(row).await;
        let payment = sale.pay(&page, "ideal").payment;
        sale.account().refund_in_customer_area(&payment, amount).unwrap();
        refunded.push((order, payment, amount));
    }
    sale.restore().await;
    assert_eq!(ben.money("charged_back").await, 10_000);
    for (order, payment, amount) in refunded {
        assert_eq!(order.money("returned").await, amount);
        assert_eq!(sale.books(&payment), (State::Captured, 10_000 - amount));
    }
}

#[tokio::test]
async fn later_events_decide_about_calls_whose_own_result_is_missing_or_a_refusal() {
    let sale = Sale::start().await;
    // A chargeback does not wait for the webhook of its capture.
    let (ann, page) = sale.open_page(1).await;
    let payment = sale.pay(&page, "visa").payment;
    sale.send_all().await;
    sale.await_event("CAPTURE", &payment).await;
    sale.account().charge_back(&payment, 4_000).unwrap();
    sale.send(&[sale.await_event("CHARGEBACK", &payment).await]).await;
    assert_eq!(ann.money("charged_back").await, 4_000);

    let (ben, page) = sale.open_page(2).await;
    sale.account().capture_refusal = Some("Transaction is expired".to_owned());
    let payment = sale.pay(&page, "visa").payment;
    sale.send_all().await;
    sale.send(&[sale.await_event("CAPTURE", &payment).await]).await;
    sale.await_event("CANCEL_OR_REFUND", &payment).await;
    assert_eq!(sale.books(&payment), (State::Cancelled, 0));
    assert_ne!(ben.show().await["status"], "paid");

    // The order counts as paid, but its authorization has ended without a capture.
    for (row, code) in [(3, "EXPIRE"), (4, "CANCELLATION")] {
        let (order, payment) = sale.buy(row, "visa").await;
        let capture = sale.await_event("CAPTURE", &payment).await;
        sale.send(&[Event { code, ..capture }]).await;
        order.becomes("refunded").await;
        assert_eq!(order.money("failed").await, 10_000);
    }

    // The money has gone back with a refund that Usher does not know yet, so the debt is held until its webhook covers
    // it.
    let (cem, payment) = sale.buy(5, "ideal").await;
    sale.account().refund_in_customer_area(&payment, 10_000).unwrap();
    let tickets = cem.show().await["ticket_ids"].clone();
    cem.refund(json!({"ticket_ids": [tickets[0]]})).await;
    let refusal = || sale.events().pop().filter(|it| !it.success);
    until("refused", async || refusal().is_some()).await;
    assert_eq!(cem.money("pending").await, 5_000);
    sale.send(refusal().as_slice()).await;
    assert_eq!(cem.refunds().await, [5_000, 0, 5_000]);
    assert!(cem.read(Ledger::has_unknown_refund));
    sale.send(&sale.last_events(2)).await;
    assert_eq!(cem.refunds().await, [10_000, 0, 0]);
    assert!(!cem.read(Ledger::has_unknown_refund));
}

#[tokio::test]
async fn refunds_count_once_and_become_debts_when_they_fail() {
    let sale = Sale::start().await;
    let figures = async |order: &Order<'_>| [order.money("returned").await, order.money("owed").await];
    let (ann, payment) = sale.buy(1, "ideal").await;
    let by_hand = |amount| sale.account().refund_in_customer_area(&payment, amount).unwrap();
    let [first, _] = [1_000, 1_000].map(by_hand);
    sale.send_all().await;
    assert_eq!(figures(&ann).await, [2_000, 0]);
    let failure = Failure::EXPIRED_CARD;
    sale.account().fail_refund_with(&first, failure).unwrap();
    sale.send_all().await;
    assert_eq!(figures(&ann).await, [1_000, 0]);
    // This one is reversed before it is reported, so it voids no ticket.
    let (ben, payment) = sale.buy(2, "ideal").await;
    let refund = sale.account().refund_in_customer_area(&payment, 10_000).unwrap();
    sale.account().reverse_refund(&refund).unwrap();
    sale.send_all().await;
    assert_eq!(ben.show().await["status"], "paid");
    assert_eq!(figures(&ben).await, [0, 0]);
    let refund = sale.account().refund_in_customer_area(&payment, 10_000);
    sale.send_all().await;
    ben.becomes("refunded").await;
    sale.account().reverse_refund(&refund.unwrap()).unwrap();
    sale.send_all().await;
    assert_eq!(figures(&ben).await, [10_000, 10_000]);

    // Refunds of Usher: one succeeds and fails later, and one is refused.
    let (cem, payment) = sale.buy(3, "visa").await;
    let tickets = cem.show().await["ticket_ids"].clone();
    cem.refund(json!({"ticket_ids": [tickets[0]]})).await;
    let refund = sale.await_event("REFUND", &payment).await;
    until("pending", async || cem.money("pending").await == 5_000).await;
    sale.send_all().await;
    assert_eq!((figures(&cem).await, cem.money("pending").await), ([5_000, 0], 0));
    sale.account().fail_refund_with(&refund.reference, failure).unwrap();
    sale.send_all().await;
    assert_eq!(figures(&cem).await, [5_000, 5_000]);
    sale.account().repeat_refund(&refund.reference).unwrap();
    sale.send_all().await;
    assert_eq!(figures(&cem).await, [5_000, 0]);
    let (dan, payment) = sale.buy(4, "visa").await;
    sale.account().refund_refusal = Some("The maximum period for this operation has expired".into());
    dan.refund(Value::Null).await;
    sale.await_event("CANCEL_OR_REFUND", &payment).await;
    sale.send_all().await;
    assert_eq!(figures(&dan).await, [10_000, 10_000]);
    assert_eq!(sale.books(&payment), (State::Captured, 10_000));
}

#[tokio::test]
async fn webhooks_that_are_forged_foreign_or_wrong_book_nothing() {
    let sale = Sale::start().await;
    let (ann, page) = sale.open_page(1).await;
    sale.pay(&page, "ideal");
    let genuine = sale.events().remove(0);
    let webhook = |change: fn(&mut Account, &mut Event)| {
        let (mut account, mut event) = (sale.account().clone(), genuine.clone());
        change(&mut account, &mut event);
        account.webhook(&[event])
    };
    let replaced = |old: &str, new: &str| {
        let body = String::from_utf8(webhook(|_, _| ())).unwrap();
        assert!(body.contains(old), "{body}");
        body.replace(old, new).into_bytes()
    };
    for body in [
        webhook(|account, _| account.hmac_key = "00".repeat(32)),
        replaced("10000", "10001"),
        replaced("hmacSignature", "signature"),
    ] {
        let problem = sale.post(body).await.refused(400, "WEBHOOK_INVALID");
        assert!(problem.to_string().contains("hmacSignature"), "{problem}");
    }
    for body in [
        "",
        "[]",
        "<soap:Envelope/>",
        "eventCode=AUTHORISATION",
        "{\"notificationItems\": [{}]}",
    ] {
        let problem = sale.post(body.into()).await.refused(400, "WEBHOOK_INVALID");
        assert!(problem.to_string().contains("JSON"), "{problem}");
    }
    assert_eq!(sale.post(vec![b' '; 100_000]).await.status, 413);
    // Adyen would repeat these for weeks if they were refused.
    for (is_alarming, body) in [
        (true, webhook(|_, it| it.value = 9_999)),
        (true, webhook(|_, it| it.currency = "CHF".to_owned())),
        (false, webhook(|it, _| it.merchant_account.push('2'))),
        (true, webhook(|_, it| it.merchant_reference = "7".into())),
        (false, webhook(|_, it| it.code = "A_LATER_EVENT")),
    ] {
        let before = alarms(&sale.server).await;
        sale.post(body).await.expect(200);
        assert_eq!(alarms(&sale.server).await > before, is_alarming);
    }
    // Another cluster uses the same merchant account.
    let other = Sale::with(LocalBackend::new(SHARDS), "another cluster").await;
    let mut copy = other.server.backend.copy();
    other.post(webhook(|_, _| ())).await.expect(200);
    assert!(other.server.backend.unchanged_since(&mut copy));
    assert_eq!(ann.show().await["status"], "action_required");

    // A wrong item does not hold up the others of its batch.
    let wrong = Event {
        value: 1,
        ..genuine.clone()
    };
    let batch = sale.account().webhook(&[wrong, genuine.clone()]);
    sale.post(batch).await.expect(200);
    ann.becomes("paid").await;
    assert_eq!(sale.events().len(), 1, "nothing was returned");
}
