//! Money that goes back to buyers: refunds that are made here, in the provider's dashboard, or not at all.

use std::sync::atomic::Ordering;

use ::after_sale::restore::{ReportWait, reconcile};
use axum::body::Body;
use ledger::OrderId;
use ledger::payments::{DisputeStatus, PaymentStep};
use payments::{AttemptName, GatewayAnswer, payment_key, webhook_signature};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::gateway::WEBHOOK_SECRET;
use test_server::server::{Answer, CLUSTER, request};

pub async fn send_webhook(server: &TestServer, body: &Value) -> Answer {
    let body = body.to_string();
    let signature = webhook_signature(WEBHOOK_SECRET, server.now_s(), body.as_bytes());
    let request = request("POST", "/webhooks/payments/sandbox", "");
    let request = request.header("usher-signature", signature).body(Body::from(body));
    server.send(request.expect("a request")).await
}

/// The newest refund of `amount` fails, and the provider reports that twice. `payment_key` is the key of the
/// authorization.
pub async fn fail_refund(server: &TestServer, order: &str, payment_key: &str, amount: u64) {
    let refunds = server.gateway.refunds_of(order);
    let refund = refunds.iter().rfind(|it| it.amount == amount);
    let failure = json!({"type": "refund_failed", "order": order, "key": refund.expect("a refund").key,
        "payment_key": payment_key, "reference": "pay", "reason": "expired_or_canceled_card"});
    for _ in 0..2 {
        assert_eq!(send_webhook(server, &failure).await.status, 200);
    }
}

/// Waits until the ledger has this number of the provider's refunds of an order.
pub async fn until_refunds_made(server: &TestServer, order: &str, count: usize) {
    let order = catalogue::text::parse_order(order).expect("an id");
    let recorded = |ledger: &ledger::Ledger| ledger.refunds_of(order).len();
    for _ in 0..1_000 {
        if server.backend.read_ledger(order.home(), recorded) == count {
            return;
        }
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    panic!("{order} never has {count} refunds");
}

/// An order that was paid, and what people need to refund it.
pub struct Paid<'a> {
    server: &'a TestServer,
    organizer: String,
    pub event: String,
    pub id: String,
    pub order: OrderId,
    tickets: Vec<Value>,
    pub price: u64,
}

impl<'a> Paid<'a> {
    /// Seats of these ticket types at 90.00, 45.00 and nothing.
    pub async fn new(server: &'a TestServer, types: &[&str]) -> Self {
        let event = server
            .event(|event| {
                event["ticket_types"] = json!([{"name": "Full"}, {"name": "Half"}, {"name": "Child"}]);
                for section in event["sections"].as_array_mut().expect("sections") {
                    section["type_prices"] = json!([4500, 0]);
                }
            })
            .await;
        let ann = server.token("ann", "buyer").await;
        let want = json!({"event_id": event, "best_available": {"count": types.len(), "sections": ["A"]}});
        let order = server.post("/api/v1/seats/reserve", &ann, want).await;
        let id = order.expect(201)["order_id"].as_str().expect("an id").to_owned();
        let path = format!("/api/v1/orders/{id}");
        let body = json!({ "types": types });
        let priced = server
            .post(&format!("{path}/ticket-types"), &ann, body)
            .await
            .expect(200);
        let body = json!({"payment_method": "pm_ok", "price": priced["price"]});
        let paid = server.post(&format!("{path}/pay"), &ann, body).await.expect(200);
        Self {
            server,
            organizer: server.token("olga", "organizer").await,
            event,
            order: catalogue::text::parse_order(&id).expect("an id"),
            id,
            tickets: paid["ticket_ids"].as_array().expect("tickets").clone(),
            price: priced["price"]["amount"].as_u64().expect("an amount"),
        }
    }

    pub async fn refund(&self, body: Value) -> Answer {
        let path = format!("/api/v1/orders/{}/refund", self.id);
        self.server.post(&path, &self.organizer, body).await
    }

    async fn refund_ticket(&self, number: usize) {
        let body = json!({"ticket_ids": [self.tickets[number]]});
        self.refund(body).await.expect(202);
    }

    /// Whether the provider was asked for a refund.
    pub fn has_refund_calls(&self) -> bool {
        let calls = self.server.gateway.refund_calls.lock().expect("no panics");
        !calls.is_empty()
    }

    /// The idempotency key of the authorization.
    pub fn key(&self) -> String {
        self.key_of(PaymentStep::Authorize, 1)
    }

    fn key_of(&self, step: PaymentStep, number: u8) -> String {
        let started = |ledger: &ledger::Ledger| ledger.attempt(self.order, 1).map(|it| it.opened_s);
        let started = self.server.backend.read_ledger(self.order.home(), started);
        let attempt = AttemptName {
            number,
            opened_s: started.expect("it was paid").seconds(),
        };
        payment_key(CLUSTER, self.order, step, attempt)
    }

    /// The provider reports a dispute about the whole payment, or its bounce. Webhooks come more than once.
    pub async fn report_bank(&self, kind: &str) {
        let body = json!({"type": kind, "order": self.id, "key": self.key(), "reference": "pay", "amount": self.price,
            "currency": "EUR", "dispute": "dp_1", "disputed": self.price, "reason": "general"});
        for _ in 0..2 {
            assert_eq!(self.webhook(&body).await.status, 200);
        }
    }

    /// The provider reports how much of the payment was returned so far.
    pub async fn report(&self, returned: u64) -> Answer {
        let key = self.key();
        let state = if returned == self.price { "refunded" } else { "captured" };
        let body = json!({"type": state, "order": self.id, "key": "a person", "payment_key": key,
            "reference": "pay", "amount": self.price, "currency": "EUR", "refunded": returned});
        self.webhook(&body).await
    }

    pub async fn webhook(&self, body: &Value) -> Answer {
        send_webhook(self.server, body).await
    }

    pub async fn shown(&self) -> Value {
        let path = format!("/api/v1/orders/{}", self.id);
        self.server.get(&path, &self.organizer).await.expect(200)
    }

    pub async fn valid_tickets(&self) -> usize {
        self.shown().await["ticket_ids"].as_array().expect("tickets").len()
    }

    pub async fn refunds(&self) -> Value {
        let path = format!("/api/v1/events/{}/refunds", self.event);
        self.server.get(&path, &self.organizer).await.expect(200)
    }

    /// Waits until the payment worker has done its part.
    pub async fn until(&self, is_done: impl Fn(&Value) -> bool) -> Value {
        for _ in 0..500 {
            let refunds = self.refunds().await;
            if is_done(&refunds) {
                return refunds;
            }
            tokio::time::sleep(std::time::Duration::from_millis(10)).await;
        }
        panic!("{}", self.refunds().await)
    }

    pub async fn alarms(&self) -> u64 {
        let metrics = self.server.metrics().await;
        let mut lines = metrics.lines();
        let line = lines.find_map(|line| line.strip_prefix("usher_api_payment_alarms_total "));
        line.map_or(0, |count| count.parse().expect("a number"))
    }
}

/// A child's free ticket was voided and sold again after the paid one beside it had been refunded.
#[tokio::test]
async fn a_free_ticket_stays_valid_when_all_paid_ones_are_refunded() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full", "Child"]).await;
    paid.refund_ticket(0).await;
    until_refunds_made(&server, &paid.id, 1).await;
    for _ in 0..2 {
        assert_eq!(paid.report(9_000).await.status, 200);
    }
    assert_eq!((paid.valid_tickets().await, paid.alarms().await), (1, 0));
}

/// The buyer had the money and a valid ticket, because the provider states the original amount.
#[tokio::test]
async fn tickets_become_void_when_the_rest_is_returned_in_the_dashboard() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full", "Half", "Child"]).await;
    paid.refund_ticket(1).await;
    until_refunds_made(&server, &paid.id, 1).await;
    // Reports come in any order, and again.
    for returned in [4_500, 13_500, 4_500, 13_500] {
        assert_eq!(paid.report(returned).await.status, 200);
    }
    assert_eq!(paid.shown().await["status"], "refunded");
    assert_eq!(paid.alarms().await, 0);
    let want = json!({"event_id": paid.event, "seat_ids": ["A-1-2"]});
    let ben = server.token("ben", "buyer").await;
    server.post("/api/v1/seats/reserve", &ben, want).await.expect(201);
}

#[tokio::test]
async fn a_part_that_fits_no_ticket_raises_one_alarm_and_is_not_returned_twice() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full", "Full"]).await;
    for _ in 0..3 {
        assert_eq!(paid.report(2_000).await.status, 200);
    }
    assert_eq!((paid.valid_tickets().await, paid.alarms().await), (2, 1));
    // What was returned counts for the ticket that is refunded next.
    paid.refund_ticket(0).await;
    paid.until(|_| paid.has_refund_calls()).await;
    assert_eq!(server.gateway.refund_calls.lock().expect("no panics")[0].1, 7_000);
    assert_eq!(paid.report(9_000).await.status, 200);
    assert_eq!((paid.valid_tickets().await, paid.alarms().await), (1, 1));
}

/// The buyer's card was closed. The organizer sees it, and returns the money in another way.
#[tokio::test]
async fn a_failed_refund_is_shown_tried_again_with_another_key_and_can_be_settled() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full", "Half"]).await;
    let closed = || GatewayAnswer::Refused {
        reason: "expired_or_canceled_card".to_owned(),
    };
    let accepted = GatewayAnswer::Accepted {
        reference: "pay".into(),
    };
    let answers = vec![accepted, closed()];
    *server.gateway.refunds.lock().expect("no panics") = answers;
    let settle = || paid.refund(json!({"paid_otherwise": true}));
    settle().await.refused(409, "REFUND_NOT_FAILED");
    paid.refund_ticket(1).await;
    let shown = paid.until(|refunds| refunds["failed"] == 1).await;
    let failure = &shown["failures"][0];
    assert_eq!(
        (&failure["order_id"], &failure["amount"]),
        (&json!(paid.id), &json!(4_500))
    );
    assert_eq!(failure["reason"], "expired_or_canceled_card");
    assert_eq!((shown["paid"].as_u64(), paid.alarms().await), (Some(1), 1));
    // The organizer does not wait for the next try.
    paid.refund_ticket(1).await;
    paid.until(|refunds| refunds["waiting"] == 1).await;
    // The read before the next call finds that the accepted refund has failed.
    let accepted = &server.gateway.refunds_of(&paid.id)[0].key;
    server
        .gateway
        .fail_refund(&paid.id, accepted, "expired_or_canceled_card");
    paid.refund_ticket(1).await;
    paid.until(|refunds| refunds["failed"] == 1).await;
    let keys: std::collections::BTreeSet<String> = {
        let calls = server.gateway.refund_calls.lock().expect("no panics");
        assert_eq!(calls.len(), 2, "an accepted refund is not sent again");
        calls.iter().map(|(key, _)| key.clone()).collect()
    };
    assert_eq!(keys.len(), 2);
    for _ in 0..2 {
        assert_eq!(settle().await.expect(202)["status"], "paid");
    }
    let settled = paid.refunds().await;
    assert_eq!((&settled["failed"], &settled["failures"]), (&json!(0), &json!([])));
    assert_eq!(paid.valid_tickets().await, 1);
}

/// A refund can fail after it was reported as done: the bank sends the money back.
#[tokio::test]
async fn a_refund_that_the_bank_sends_back_is_shown_as_failed() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full"]).await;
    let before = paid.refunds().await;
    assert_eq!(
        (&before["paid_by"], &before["paid_amount"]),
        (&json!(1), &json!(paid.price))
    );
    paid.refund(Value::Null).await.expect(202);
    let after = paid.until(|refunds| refunds["refunded"] == 1).await;
    assert_eq!((&after["paid_by"], &after["paid_amount"]), (&json!(0), &json!(0)));
    let key = server.gateway.refund_calls.lock().expect("no panics")[0].0.clone();
    let failed = json!({"type": "refund_failed", "order": paid.id, "key": key, "reference": "pay",
        "reason": "lost_or_stolen_card"});
    // A node that was just added did not know the refund, and the report was lost.
    let home = paid.order.home();
    server.backend.join_anew(home);
    paid.webhook(&failed).await.refused(503, "NO_LEADER");
    server.backend.has_caught_up(home);
    for _ in 0..2 {
        assert_eq!(paid.webhook(&failed).await.status, 200);
    }
    let shown = paid.refunds().await;
    assert_eq!(shown["failures"][0]["reason"], "lost_or_stolen_card");
    assert_eq!((&shown["failed"], paid.alarms().await), (&json!(1), 1));
}

#[tokio::test]
async fn a_late_report_of_a_refund_that_has_failed_since_changes_nothing() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full"]).await;
    *server.gateway.refunded_total.lock().expect("no panics") = Some(0);
    assert_eq!(paid.report(paid.price).await.status, 200);
    assert_eq!((paid.valid_tickets().await, paid.alarms().await), (1, 0));
}

#[tokio::test]
async fn a_chargeback_is_recorded_once_and_its_money_is_not_refunded_again() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full", "Half"]).await;
    paid.report_bank("charged_back").await;
    let shown = paid.shown().await;
    assert_eq!(shown["money"]["charged_back"]["amount"], 13_500);
    assert_eq!(shown["disputes"][0]["reason"], "general");
    assert_eq!((paid.valid_tickets().await, paid.alarms().await), (2, 1));
    paid.refund_ticket(1).await;
    let decide = |status| *server.gateway.dispute_status.lock().expect("no panics") = Some(status);
    decide(DisputeStatus::Won);
    paid.report_bank("dispute_won").await;
    // A late repetition of the first report does not undo the win.
    paid.report_bank("charged_back").await;
    let shown = paid.shown().await;
    assert_eq!(shown["disputes"][0]["status"], "won");
    assert_eq!(shown["money"]["charged_back"], Value::Null);
    assert_eq!(shown["money"]["owed"]["amount"], 4_500);
    assert_eq!(paid.alarms().await, 1);
    // The bank takes the money again, and a late repetition of the win does not undo that.
    decide(DisputeStatus::ChargedBack);
    paid.report_bank("charged_back").await;
    paid.report_bank("dispute_won").await;
    assert_eq!(paid.shown().await["disputes"][0]["status"], "charged_back");
    assert_eq!(paid.alarms().await, 2);
    assert!(!paid.has_refund_calls());
}

#[tokio::test]
async fn a_bounce_voids_the_tickets_and_is_a_failed_payment() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full"]).await;
    paid.report_bank("bounced").await;
    let shown = paid.shown().await;
    assert_eq!(shown["status"], "refunded");
    assert_eq!(shown["disputes"][0]["status"], "bounced");
    assert!(!paid.has_refund_calls());
}

/// Only the first of the two refunds leaves a debt: in the second case the provider has never had the money.
#[tokio::test]
async fn a_refund_that_can_never_succeed_is_not_tried_again() {
    for (reason, field) in [("insufficient_funds", "owed"), ("payment_bounced", "failed")] {
        let server = TestServer::start().await;
        let paid = Paid::new(&server, &["Full"]).await;
        let reason = reason.to_owned();
        *server.gateway.refunds.lock().expect("no panics") = vec![GatewayAnswer::Refused { reason }];
        paid.refund(Value::Null).await.expect(202);
        paid.until(|refunds| refunds["owed"] == 1 || refunds["refunded"] == 1)
            .await;
        let money = &paid.shown().await["money"];
        assert_eq!(money[field]["amount"], 9_000, "{money}");
        assert_eq!(money["owed"].is_null(), field != "owed", "{money}");
        // A debt stays in the list of failures, with its reason.
        let refunds = paid.refunds().await;
        assert_eq!(refunds["failed"], u64::from(field == "owed"), "{refunds}");
        assert_eq!(refunds["failures"][0]["owed"] == true, field == "owed");
        // A late report still counts the refund that has failed. Then people pay the debt in the dashboard.
        for (total, is_owed) in [(0, field == "owed"), (paid.price, false)] {
            *server.gateway.refunded_total.lock().expect("no panics") = Some(total);
            assert_eq!(paid.report(paid.price).await.status, 200);
            let money = &paid.shown().await["money"];
            assert_eq!(!money["owed"].is_null(), is_owed, "{money}");
        }
    }
}

/// The ticket types were changed in another window after this one had shown the price.
#[tokio::test]
async fn nothing_is_charged_if_the_order_has_another_price_than_the_buyer_saw() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let pay = server.reserve(&event, &ann, ["A-2-1", "C-1-1"]).await + "/pay";
    let paying = |price: Value| {
        let body = json!({"payment_method": "pm_ok", "price": price});
        server.post(&pay, &ann, body)
    };
    let right = json!({"amount": 14_000, "currency": "EUR"});
    for wrong in [json!({"amount": 9_000}), json!({"amount": 14_000, "currency": "CHF"})] {
        // The seats of two shards are recorded as held a moment after the reservation was answered.
        let mut refused = paying(wrong.clone()).await;
        while refused.error() == "ORDER_NOT_HELD_YET" {
            refused = paying(wrong.clone()).await;
        }
        let refused = refused.refused(409, "PRICE_CHANGED");
        assert_eq!(refused["price"], right);
    }
    assert_eq!(paying(right).await.expect(200)["status"], "paid");
    // Whoever repeats the request gets the outcome.
    assert_eq!(paying(json!({"amount": 1})).await.expect(200)["status"], "paid");
}

/// Ann sells a ticket on, and has closed her card when somebody buys it.
#[tokio::test]
async fn a_seller_whose_card_is_gone_hears_that_the_money_is_still_hers() {
    use crate::after_sale::{event, mail_to, ticket};
    let server = TestServer::start().await;
    let event = event(&server, |event| {
        event["about"]["after_sale"] = json!({"resale": {"kept": 0}})
    })
    .await;
    let (ann, ben) = (
        server.sign_in("ann@example.org").await,
        server.sign_in("ben@example.org").await,
    );
    let (order, tickets) = server.buy(&event, &ann, ["A-1-2", "A-1-3"]).await;
    let resale = json!({"ticket_ids": [tickets[0]], "refund": {"amount": 5_000}});
    assert_eq!(server.post("/api/v1/resales", &ann, resale).await.status, 204);
    let reason = "expired_or_canceled_card".to_owned();
    *server.gateway.refunds.lock().expect("no panics") = vec![GatewayAnswer::Refused { reason }];
    let (_, his) = server.buy(&event, &ben, ["A-1-2"]).await;
    while server.get(&order, &ann).await.expect(200)["money"]["stuck"]["amount"] != 5_000 {
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    assert_eq!(ticket(&server, &his[0], &ben).await["status"], "valid");
    let mail = mail_to(&server, "ann@example.org", "has not arrived").await;
    assert!(mail.contains("refund of €50") && mail.contains("still yours"), "{mail}");
    let olga = server.token("olga", "organizer").await;
    let settled = json!({"paid_otherwise": true});
    server
        .post(&format!("{order}/refund"), &olga, settled)
        .await
        .expect(202);
    assert_eq!(
        server.get(&order, &ann).await.expect(200)["money"]["stuck"],
        Value::Null
    );
}

#[tokio::test]
async fn a_report_with_another_amount_is_not_accepted_by_a_node_that_cannot_read_the_order() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full"]).await;
    let report = json!({
        "type": "captured", "order": paid.id, "key": paid.key(), "reference": paid.key(), "amount": 1, "currency": "EUR",
    });
    let (home, absent) = (paid.order.home(), &server.backend.absent_replica);
    absent.store(home.0.into(), Ordering::Relaxed);
    paid.webhook(&report).await.refused(503, "NO_REPLICA");
    absent.store(0, Ordering::Relaxed);
    paid.webhook(&report).await.refused(400, "WEBHOOK_INVALID");
}

#[tokio::test]
async fn a_reported_refund_of_an_unknown_payment_leaves_the_order_paid() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full"]).await;
    for attempt in [2, 40, 99, 200] {
        let body =
            json!({"type": "refunded", "order": paid.id, "key": "test", "attempt": attempt, "reference": "other"});
        assert_eq!(paid.webhook(&body).await.status, 200);
        assert_eq!(paid.shown().await["status"], "paid", "attempt {attempt}");
    }
}

/// The provider has reported each of two refunds, or only their sum.
#[tokio::test]
async fn a_refund_in_the_dashboard_that_fails_gives_valid_tickets_their_money_back() {
    for totals in [&[700, 1_400][..], &[1_400]] {
        let server = TestServer::start().await;
        let paid = Paid::new(&server, &["Full", "Half"]).await;
        server.gateway.refund_in_dashboard(&paid.id, 700);
        for total in totals {
            assert_eq!(paid.report(*total).await.status, 200);
        }
        fail_refund(&server, &paid.id, &paid.key(), 700).await;
        let money = &paid.shown().await["money"];
        assert_eq!(money["returned"]["amount"], 700, "{money}");
        assert_eq!(money["owed"], Value::Null);
        // The last document charges again what a correction has taken back.
        let path = format!("/api/v1/orders/{}/receipts", paid.id);
        let receipts = server.get(&path, &paid.organizer).await.expect(200)["receipts"].take();
        let reversal = &receipts[totals.len() + 1];
        assert_eq!(reversal["price"]["amount"], 700, "{receipts}");
        assert_eq!(reversal["corrects"], Value::Null);
        paid.refund_ticket(0).await;
        until_refunds_made(&server, &paid.id, 3).await;
        assert_eq!(server.gateway.refunds_of(&paid.id)[2].amount, 8_300);
    }
}

/// A repair has lost the requests for three refunds, the last of which has the number of the payment. One of them
/// fails, and its webhook arrives, or only the reconciliation finds it.
#[tokio::test]
async fn a_lost_refund_that_fails_is_owed_with_its_own_amount() {
    for (amount, has_webhook) in [(4_500, true), (9_000, true), (4_500, false)] {
        let server = TestServer::start().await;
        let paid = Paid::new(&server, &["Half", "Half", "Full"]).await;
        let (copies, ..) = server.backend.copy();
        for ticket in 0..3 {
            paid.refund_ticket(ticket).await;
            until_refunds_made(&server, &paid.id, ticket + 1).await;
        }
        server.backend.record_restore();
        server.repair_from(&copies).await;
        if has_webhook {
            fail_refund(&server, &paid.id, &paid.key(), amount).await;
        } else {
            let key = &server.gateway.refunds_of(&paid.id)[0].key;
            server.gateway.fail_refund(&paid.id, key, "expired_or_canceled_card");
            *server.gateway.lists_at.lock().expect("no panics") = Some(ledger::Timestamp(0));
            let reconciled = reconcile(&server.context, &mut ReportWait::default()).await;
            reconciled.expect("the lists can be read");
        }
        let money = &paid.shown().await["money"];
        assert_eq!(money["owed"]["amount"], amount, "{money}");
        assert_eq!(paid.valid_tickets().await, 0);
        assert_eq!(server.gateway.refunds_of(&paid.id).len(), 3);
    }
}
