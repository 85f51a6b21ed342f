//! Goal: a payment begins at an account of its house that answers, and stays with that account for ever (ADR 0138).
//!
//! Method: scripted providers, one for each account. Seats cost €50.

mod adyen;
mod going_live;
mod recorded;
mod repair;
mod restored;

use std::sync::Arc;
use std::time::Duration;

use ::after_sale::restore::{ReportWait, reconcile};
use api_types::client::calls;
use api_types::queue::JoinQuery;
use axum::body::Body;
use catalogue::text;
use ledger::payments::{Attempt, DEFAULT_ACCOUNT};
use payments::{NamedAccount, PaymentGateway, ProviderState, webhook_signature};
use serde_json::{Value, json};
use test_server::gateway::WEBHOOK_SECRET;
use test_server::order_id;
use test_server::server::{Answer, SHARDS, example, request};
use test_server::{LocalBackend, ScriptedGateway, TestServer};

use crate::after_sale::becomes;

/// A request to pay waits only briefly, because many payments here stay open.
async fn start(backend: Arc<LocalBackend>, fallback: Option<&str>, named: Vec<NamedAccount>) -> TestServer {
    let wait = Duration::from_millis(100);
    TestServer::with_accounts(backend, fallback, named, |it| it.limits.pay_wait = wait).await
}

fn named(name: &str, gateway: Arc<dyn PaymentGateway>, houses: &[Option<u128>]) -> NamedAccount {
    NamedAccount {
        name: name.to_owned(),
        gateway,
        fallback: None,
        houses: houses.to_vec(),
    }
}

/// The default account, and `second` as its fallback `b`.
async fn with_fallback(second: &Arc<ScriptedGateway>) -> TestServer {
    let b = vec![named("b", second.clone(), &[])];
    start(LocalBackend::new(SHARDS), Some("b"), b).await
}

async fn until(what: &str, mut is_reached: impl AsyncFnMut() -> bool) {
    for _ in 0..3_000 {
        if is_reached().await {
            return;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    panic!("never: {what}");
}

async fn alarms(server: &TestServer) -> u64 {
    let metrics = server.metrics().await;
    let mut lines = metrics.lines();
    let count = lines.find_map(|it| it.split_once("payment_alarms_total ")?.1.parse().ok());
    count.expect("a counter")
}

/// A buyer's order of two seats.
struct Order<'a> {
    server: &'a TestServer,
    id: String,
    path: String,
    buyer: String,
}

impl<'a> Order<'a> {
    /// Each row has its own buyer.
    async fn reserve(server: &'a TestServer, event: &str, row: u32) -> Self {
        let buyer = server.token(&format!("buyer-{row}"), "buyer").await;
        let seats = [1, 2].map(|seat| format!("B-left-{row}-{seat}"));
        let mut want = json!({ "seat_ids": seats });
        let record = server.state.event(text::parse_event(event).expect("an id"));
        if record.expect("an event").plan.rules.queue.is_some() {
            want["queue_token"] = json!(server.admitted(event, &buyer).await);
        }
        let path = server.reserve(event, &buyer, want).await;
        let id = order_id(&path);
        Self {
            server,
            path,
            id,
            buyer,
        }
    }

    async fn show(&self) -> Value {
        self.server.get(&self.path, &self.buyer).await.expect(200)
    }

    async fn post(&self, action: &str, body: Value) -> Answer {
        let path = format!("{}/{action}", self.path);
        self.server.post(&path, &self.buyer, body).await
    }

    async fn pay_at(&self, account: Option<&str>) -> Answer {
        let request = json!({"payment_method": "pm_ok", "account": account});
        self.post("pay", request).await
    }

    async fn buy_at(&self, account: Option<&str>) {
        let answer = self.pay_at(account).await;
        assert!(answer.status.is_success(), "{}", answer.json());
        self.becomes("paid").await;
    }

    async fn becomes(&self, status: &str) {
        becomes(self.server, &self.path, &self.buyer, status).await;
    }

    /// The first payment attempt.
    fn attempt(&self) -> Option<Attempt> {
        let (id, backend) = (text::parse_order(&self.id)?, &self.server.backend);
        backend.read_ledger(id.home(), |ledger| ledger.attempt(id, 1).cloned())
    }

    async fn refund(&self, request: Value) {
        let operator = self.server.token("otto", "operator").await;
        let path = format!("{}/refund", self.path);
        self.server.post(&path, &operator, request).await.expect(202);
    }

    /// An amount of the order's money, as its organizer sees it.
    async fn money(&self, name: &str) -> u64 {
        let operator = self.server.token("otto", "operator").await;
        let order = self.server.get(&self.path, &operator).await.expect(200);
        order["money"][name]["amount"].as_u64().unwrap_or_default()
    }
}

#[tokio::test]
async fn the_second_account_takes_new_payments_but_none_with_an_unknown_outcome() {
    let second = ScriptedGateway::new();
    let server = with_fallback(&second).await;
    let (first, event) = (&server.gateway, server.event(|_| ()).await);
    let ann = Order::reserve(&server, &event, 1).await;
    assert_eq!(ann.show().await["payment_account"], DEFAULT_ACCOUNT);
    // The provider reserves Ann's money, and then answers no more.
    *first.lost.lock().unwrap() = vec![true];
    *first.down.lock().unwrap() = true;
    ann.pay_at(None).await.expect(202);
    until("in doubt", async || ann.attempt().is_some_and(|it| it.unknown)).await;
    server.backend.advance(4_000);

    let ben = Order::reserve(&server, &event, 2).await;
    assert_eq!(ben.show().await["payment_account"], "b");
    let refused = ben.pay_at(Some(DEFAULT_ACCOUNT)).await;
    let refused = refused.refused(409, "PAYMENT_ACCOUNT_UNAVAILABLE");
    assert_eq!(refused["account"], "b");
    assert_eq!(ben.attempt(), None);
    ben.buy_at(Some("b")).await;
    assert_eq!(ann.pay_at(Some("b")).await.expect(202)["status"], "processing");

    *first.down.lock().unwrap() = false;
    ann.becomes("paid").await;
    let payments = |it: &ScriptedGateway| ProviderState::ALL.map(|state| it.count(state));
    assert_eq!([payments(first), payments(&second)], [[0, 1, 0, 0, 0, 0, 0]; 2]);
    server.backend.advance(1_000);
    let cem = Order::reserve(&server, &event, 3).await;
    assert_eq!(cem.show().await["payment_account"], DEFAULT_ACCOUNT);

    ben.refund(Value::Null).await;
    until("refunded", async || second.count(ProviderState::Refunded) == 1).await;
    assert_eq!(*first.refund_calls.lock().unwrap(), []);
}

#[tokio::test]
async fn a_house_is_paid_at_its_own_account_and_only_that_account_can_report_about_it() {
    let (backend, own) = (LocalBackend::new(SHARDS), ScriptedGateway::new());
    let earlier = start(backend.clone(), None, Vec::new()).await;
    let event = earlier.event(|_| ()).await;
    let record = earlier.state.event(text::parse_event(&event).unwrap());
    let house = Some(record.expect("an event").organizer);
    drop(earlier);
    let opera = || vec![named("opera", own.clone(), &[house])];
    let server = start(backend.clone(), None, opera()).await;
    let paul = server.token("paul", "organizer").await;
    let other = server.post("/api/v1/events", &paul, example()).await;
    let other = other.expect(201)["event_id"].as_str().unwrap().to_owned();
    server.open_sale(&other, &paul).await;

    let ann = Order::reserve(&server, &event, 1).await;
    let ben = Order::reserve(&server, &other, 2).await;
    for (order, foreign, own) in [(&ann, "default", "opera"), (&ben, "opera", "default")] {
        assert_eq!(order.show().await["payment_account"], own);
        let refused = order.pay_at(Some(foreign)).await;
        assert_eq!(refused.refused(409, "PAYMENT_ACCOUNT_UNAVAILABLE")["account"], own);
        let disguised = json!({"payment_method": format!("account:{foreign}:pm_ok")});
        order.post("pay", disguised).await.refused(422, "FIELD_INVALID");
        order.buy_at(None).await;
    }
    let captured = [&own, &server.gateway].map(|it| it.count(ProviderState::Captured));
    assert_eq!(captured, [1, 1]);

    let reference = ann.attempt().expect("it is paid").reference;
    let (account, key) = (reference.account(), reference.id());
    assert_eq!(account, "opera");
    let chargeback = json!({
        "type": "charged_back", "order": ann.id, "key": key, "reference": key, "dispute": "dp_1", "disputed": 3_000,
    });
    let report_at = async |name: &str| {
        let body = chargeback.to_string();
        let signature = webhook_signature(WEBHOOK_SECRET, server.now_s(), body.as_bytes());
        let post = request("POST", &format!("/webhooks/payments/{name}"), "");
        let post = post.header("usher-signature", signature);
        server.send(post.body(Body::from(body)).unwrap()).await
    };
    report_at("sandbox").await.refused(400, "WEBHOOK_INVALID");
    report_at("ballet").await.refused(404, "NOT_FOUND");
    assert_eq!(ann.money("charged_back").await, 0);
    report_at("opera").await.expect(200);
    assert_eq!(ann.money("charged_back").await, 3_000);

    // A node without the account makes the refund nowhere, and raises the alarm until the account is back.
    let Order { id, path, buyer, .. } = ann;
    drop(server);
    let server = start(backend.clone(), None, Vec::new()).await;
    let ann = Order {
        server: &server,
        id,
        path,
        buyer,
    };
    ann.refund(Value::Null).await;
    until("an alarm", async || alarms(&server).await > 0).await;
    assert_eq!(*server.gateway.refund_calls.lock().unwrap(), []);
    let after_restore = reconcile(&server.context, &mut ReportWait::default()).await;
    let problem = format!("{:?}", after_restore.expect_err("an account is missing"));
    assert!(problem.contains("opera"), "{problem}");
    drop(server);
    let _server = start(backend, None, opera()).await;
    until("refunded", async || !own.refund_calls.lock().unwrap().is_empty()).await;
    assert_eq!(own.refund_calls.lock().unwrap()[0].1, 7_000);
}

#[tokio::test]
async fn a_refund_that_has_failed_after_the_backup_becomes_a_debt_once() {
    let own = ScriptedGateway::new();
    let opera = vec![named("opera", own.clone(), &[None])];
    let server = start(LocalBackend::new(SHARDS), None, opera).await;
    let ann = Order::reserve(&server, &server.event(|_| ()).await, 1).await;
    ann.buy_at(None).await;
    ann.refund(Value::Null).await;
    ann.becomes("refunded").await;
    let key = own.refund_calls.lock().unwrap()[0].0.clone();
    // After a webhook with this reason, the refund would be retried.
    own.fail_refund(&ann.id, &key, "expired_or_canceled_card");
    *own.lists_at.lock().unwrap() = Some(ledger::Timestamp(0));
    server.backend.record_restore();
    for _ in 0..2 {
        let reconciled = reconcile(&server.context, &mut ReportWait::default()).await;
        reconciled.expect("the lists can be read");
        assert_eq!(ann.money("owed").await, 10_000);
    }
}

#[tokio::test]
async fn a_waiting_room_admits_at_the_rate_of_both_accounts_and_divides_its_buyers() {
    let second = ScriptedGateway::new();
    let server = with_fallback(&second).await;
    let fast = json!({"admit_per_minute": 60_000});
    let event = server.event(|event| event["queue"] = fast).await;
    let join = async |person: String| {
        let join = calls::queue_join().query(&JoinQuery {
            event_id: event.clone(),
            code: None,
        });
        let token = server.token(&person, "buyer").await;
        server.call(join.token(&token), 200).await;
    };
    for row in 1..=20 {
        join(format!("buyer-{row}")).await;
    }
    let mut orders = Vec::new();
    for row in 1..=20 {
        orders.push(Order::reserve(&server, &event, row).await);
    }
    let at_second = async || {
        let mut count = 0;
        for order in &orders {
            count += usize::from(order.show().await["payment_account"] == "b");
        }
        count
    };
    server.admit_nobody(&event).await;
    for gateway in [&server.gateway, &second] {
        *gateway.orders_per_minute.lock().unwrap() = Some(1);
    }
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}/sale");
    let admit = |rate: u32| server.patch(&path, &olga, json!({"admit_per_minute": rate}));
    admit(3).await.refused(422, "FIELD_INVALID");
    admit(2).await.expect(200);
    assert_eq!(at_second().await, 0, "the waiting room is empty");

    admit(0).await.expect(200);
    for number in 0..10 {
        join(format!("late-{number}")).await;
    }
    admit(2).await.expect(200);
    until("a share at the second account", async || at_second().await > 0).await;
    assert!(at_second().await < orders.len());
    admit(1).await.expect(200);
    until("all at the first account", async || at_second().await == 0).await;
}
