//! Goal: orders, tickets, emails and the organizer's figures state where the money of a return is, and promise none
//! that will not come.
//!
//! Method: Ann buys seats at €50. Reports of the provider are proposed as commands; their webhooks have tests of their
//! own.

use std::time::Duration;

use catalogue::text;
use ledger::payments::{DisputeStatus, RecordDispute};
use ledger::{Command, Money, OrderId};
use payments::GatewayAnswer;
use serde_json::{Value, json};
use test_server::server::Answer;
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::{event, mail_to, ticket};
use crate::box_office::ORDERS;

const ANN: &str = "ann@example.org";

struct Sale {
    server: TestServer,
    event: String,
    ann: String,
    olga: String,
}

fn order_id(path: &str) -> OrderId {
    let id = path.rsplit('/').next().expect("a path");
    text::parse_order(id).expect("an id")
}

impl Sale {
    async fn with_returns(placement: Placement, terms: Value) -> Self {
        let server = placement.server().await;
        let event = event(&server, |event| {
            event["about"]["after_sale"] = json!({ "returns": terms });
        })
        .await;
        Self {
            event,
            ann: server.sign_in(ANN).await,
            olga: server.token("olga", "organizer").await,
            server,
        }
    }

    /// Returns the order's id and its ticket.
    async fn sell_for_cash(&self, email: Option<&str>) -> (String, String) {
        let mut want = json!({"event_id": self.event, "seat_ids": ["A-2-1"]});
        if let Some(email) = email {
            want["email"] = json!(email);
        }
        let order = self.server.post(ORDERS, &self.olga, want).await.expect(201);
        let id = order["order_id"].as_str().expect("an id").to_owned();
        let (pay, cash) = (format!("{ORDERS}/{id}/pay"), json!({"method": "cash"}));
        self.server.post(&pay, &self.olga, cash).await.expect(200);
        let paid = self.get(&format!("/api/v1/orders/{id}")).await;
        let ticket = paid["ticket_ids"][0].as_str().expect("an id").to_owned();
        (id, ticket)
    }

    async fn get(&self, path: &str) -> Value {
        self.server.get(path, &self.olga).await.expect(200)
    }

    async fn report(&self, name: &str) -> Value {
        self.get(&format!("/api/v1/events/{}/{name}", self.event)).await
    }

    async fn needs_attention(&self, kind: &str) -> bool {
        let live = self.report("live").await;
        let attention = live["attention"].as_array().expect("a list");
        let home = self.get("/api/v1/organizer/home").await;
        let alerts = home["alerts"].as_array().expect("a list");
        let is_listed = |list: &[Value]| list.iter().any(|it| it["kind"] == kind);
        assert!(
            is_listed(alerts) || !is_listed(attention),
            "{kind} is not on the home page"
        );
        is_listed(attention)
    }

    async fn stated_refund(&self, id: &str) -> Value {
        ticket(&self.server, id, &self.ann).await["refund"]["amount"].clone()
    }

    async fn give_back(&self, ticket: &str, amount: u64) -> Answer {
        let request = json!({"ticket_ids": [ticket], "refund": {"amount": amount}});
        self.server.post("/api/v1/returns", &self.ann, request).await
    }

    async fn refund(&self, order: &str, request: Value) {
        let path = format!("{order}/refund");
        self.server
            .keyed(&path, &self.olga, &request.to_string(), request)
            .await
            .expect(202);
    }

    async fn propose(&self, order: OrderId, command: Command) {
        let backend = &self.server.context.backend;
        let proposed = backend.propose(order.home(), command, Duration::from_secs(5));
        proposed.await.expect("a leader").outcome.expect("accepted");
    }

    async fn dispute(&self, order: &str, status: DisputeStatus, amount: u64) {
        let order = order_id(order);
        let report = RecordDispute {
            order,
            attempt: 1,
            earlier_reports: 0,
            opened_s: None,
            id: "dp_1".to_owned(),
            status,
            amount: Money(amount),
            reason: "fraudulent".to_owned(),
            carried: Vec::new(),
            transfer_clerk: None,
        };
        self.propose(order, Command::RecordDispute(Box::new(report))).await;
    }

    /// Ann's email has the first of `stated`, and then must have the others and none of `absent`.
    async fn check_mail(&self, stated: &[&str], absent: &[&str]) {
        let mail = mail_to(&self.server, ANN, stated[0]).await;
        for words in stated {
            assert!(mail.contains(words), "{words:?} in {mail}");
        }
        for words in absent {
            assert!(!mail.contains(words), "no {words:?} in {mail}");
        }
    }
}

in_both_placements!(a_cash_ticket_that_is_returned_at_home_is_owed_at_the_box_office);
async fn a_cash_ticket_that_is_returned_at_home_is_owed_at_the_box_office(placement: Placement) {
    let sale = Sale::with_returns(placement, json!({"kept": 1000})).await;
    let (id, cash) = sale.sell_for_cash(Some(ANN)).await;
    let shown = ticket(&sale.server, &cash, &sale.ann).await;
    assert_eq!(shown["paid_at_box_office"], true);
    sale.give_back(&cash, 4_500).await.expect(202);
    let order = sale.get(&format!("/api/v1/orders/{id}")).await;
    let amounts = ["paid", "returned", "owed", "fees"].map(|it| &order["money"][it]["amount"]);
    assert_eq!(amounts, [5_000, 4_500, 4_500, 500]);
    let refunds = sale.report("refunds").await;
    let figures = ["owed", "owed_amount", "failed"].map(|name| &refunds[name]);
    assert_eq!(figures, [1, 4_500, 0]);
    assert!(sale.needs_attention("payouts_owed").await);
    let stated = ["Collect your refund: Gala", "owes you €45", "at the box office"];
    sale.check_mail(&stated, &["refunded to your original payment method"])
        .await;
}

in_both_placements!(a_refund_that_the_provider_cannot_make_is_pending_and_then_a_debt);
async fn a_refund_that_the_provider_cannot_make_is_pending_and_then_a_debt(placement: Placement) {
    let sale = Sale::with_returns(placement, json!({"kept": 0})).await;
    let (path, tickets) = sale.server.buy(&sale.event, &sale.ann, ["A-1-2"]).await;
    let reference = "pay".into();
    *sale.server.gateway.refunds.lock().expect("no panics") = vec![GatewayAnswer::Accepted { reference }];
    sale.give_back(&tickets[0], 5_000).await.expect(202);
    for _ in 0..1_000 {
        if sale.report("refunds").await["waiting"] == 1 {
            break;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    assert_eq!(sale.get(&path).await["money"]["pending"]["amount"], 5_000);
    let (order, gateway) = (order_id(&path), &sale.server.gateway);
    let id = text::id(order.0);
    gateway.fail_refund(&id, &gateway.refunds_of(&id)[0].key, "insufficient_funds");
    let read = ::sale::payment_notices::read_payment(&sale.server.context, order).await;
    read.expect("the provider answers");
    let refunds = sale.report("refunds").await;
    assert_eq!([&refunds["failed"], &refunds["owed"]], [1, 1]);
    assert_eq!(refunds["failures"][0]["owed"], true);
    let stated = ["was not possible", "owes you €50"];
    sale.check_mail(
        &stated,
        &["we will try again", "refunded to your original payment method"],
    )
    .await;
}

in_both_placements!(a_refund_without_tickets_counts_for_the_next_return);
async fn a_refund_without_tickets_counts_for_the_next_return(placement: Placement) {
    let sale = Sale::with_returns(placement, json!({"kept": 0})).await;
    let (order, tickets) = sale.server.buy(&sale.event, &sale.ann, ["A-1-2"]).await;
    sale.refund(&order, json!({"amount": {"amount": 2_000}})).await;
    sale.check_mail(&["€20 is being refunded", "Refunded: Gala"], &["No longer valid"])
        .await;
    assert_eq!(sale.report("refunds").await["paid_amount"], 3_000);
    assert_eq!(sale.stated_refund(&tickets[0]).await, 3_000);
    let refused = sale.give_back(&tickets[0], 5_000).await;
    refused.refused(409, "PRICE_CHANGED");
    sale.give_back(&tickets[0], 3_000).await.expect(202);
    let stated = [
        "No longer valid: A, Row 1, Seat 2. €30 is being refunded",
        "Your refund is €50",
    ];
    sale.check_mail(&stated, &[]).await;
}

in_both_placements!(no_money_is_promised_after_a_chargeback_or_a_bounced_debit);
async fn no_money_is_promised_after_a_chargeback_or_a_bounced_debit(placement: Placement) {
    let sale = Sale::with_returns(placement, json!({"kept": 0})).await;
    let (order, tickets) = sale.server.buy(&sale.event, &sale.ann, ["A-1-2"]).await;
    sale.dispute(&order, DisputeStatus::ChargedBack, 5_000).await;
    let shown = sale.get(&order).await;
    assert_eq!(shown["money"]["charged_back"]["amount"], 5_000);
    let dispute = &shown["disputes"][0];
    assert_eq!([&dispute["status"], &dispute["reason"]], ["charged_back", "fraudulent"]);
    assert_eq!(sale.stated_refund(&tickets[0]).await, Value::Null);
    assert!(sale.needs_attention("chargebacks").await);
    assert_eq!(sale.report("live").await["income"], 0);
    sale.refund(&order, Value::Null).await;
    let promises = [
        "You get",
        "Refunded",
        "still yours",
        "Your refund is",
        "is being refunded",
    ];
    sale.check_mail(&["has reversed €50"], &promises).await;

    let (order, _) = sale.server.buy(&sale.event, &sale.ann, ["B-1-1"]).await;
    sale.dispute(&order, DisputeStatus::Bounced, 0).await;
    let money = sale.get(&order).await["money"].clone();
    let amounts = ["paid", "returned", "failed"].map(|it| &money[it]["amount"]);
    assert_eq!(amounts, [0, 0, 3_000]);
    let stated = [
        "Your payment has failed: Gala",
        "payment of €30 has failed",
        "No longer valid",
    ];
    sale.check_mail(&stated, &promises).await;
}

in_both_placements!(an_order_keeps_its_return_terms_until_the_event_is_cancelled);
async fn an_order_keeps_its_return_terms_until_the_event_is_cancelled(placement: Placement) {
    let sale = Sale::with_returns(placement, json!({"kept": 2000})).await;
    let (_, tickets) = sale.server.buy(&sale.event, &sale.ann, ["A-1-2", "A-1-3"]).await;
    let path = format!("/api/v1/events/{}", sale.event);
    sale.server.backend.advance(2_000);
    let change = json!({"about": {"after_sale": {"pass_on": false}}});
    sale.server.patch(&path, &sale.olga, change).await.expect(200);
    assert_eq!(sale.stated_refund(&tickets[0]).await, 4_000);
    sale.give_back(&tickets[0], 4_000).await.expect(202);
    let (path, cancel) = (format!("{path}/sale"), json!({"action": "cancel"}));
    sale.server.patch(&path, &sale.olga, cancel).await.expect(200);
    assert_eq!(sale.stated_refund(&tickets[1]).await, Value::Null);
    let late = sale.give_back(&tickets[1], 4_000).await;
    assert_eq!(late.error(), "RETURNS_ENDED");
}

in_both_placements!(a_ticket_is_not_returned_for_credit_of_a_customer_without_an_account);
async fn a_ticket_is_not_returned_for_credit_of_a_customer_without_an_account(placement: Placement) {
    let sale = Sale::with_returns(placement, json!({"kept": 0, "as_credit": true})).await;
    let (id, cash) = sale.sell_for_cash(None).await;
    let split = json!({"ticket_ids": [cash], "email": ANN});
    let path = format!("{ORDERS}/{id}/split");
    sale.server.post(&path, &sale.olga, split).await.expect(200);
    let shown = ticket(&sale.server, &cash, &sale.ann).await;
    assert_eq!(shown["status"], "valid");
    assert!(shown["refund"].is_null() && shown["refund_credit"].is_null());
    let request = json!({"ticket_ids": [cash], "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
    let refused = sale.server.post("/api/v1/returns", &sale.ann, request).await;
    assert_eq!(refused.error(), "RETURNS_ENDED");
}
