//! Goal: chargebacks, failed debits and refunds in the provider's dashboard have the same effect after an exchange as
//! without one.

use std::time::Duration;

use catalogue::text;
use ledger::payments::PaymentStep;
use payments::{AttemptName, payment_key};
use serde_json::{Value, json};
use test_server::server::CLUSTER;
use test_server::{Placement, TestServer, in_both_placements};

use super::dates::{ANN, Dates, order_id};
use crate::after_sale::{event, mail_to, ticket};
use crate::refunds::{fail_refund, send_webhook};

fn for_credit(event: &mut Value) {
    event["about"]["after_sale"] = json!({"returns": {"kept": 0, "as_credit": true}});
}

impl Dates {
    fn payment_key(&self) -> String {
        let order = text::parse_order(&self.order).expect("an id");
        let opened = |ledger: &ledger::Ledger| ledger.attempt(order, 1).map(|it| it.opened_s);
        let opened = self.server.backend.read_ledger(order.home(), opened);
        let attempt = AttemptName {
            number: 1,
            opened_s: opened.expect("it was paid").seconds(),
        };
        payment_key(CLUSTER, order, PaymentStep::Authorize, attempt)
    }

    /// The provider reports `fields` about the payment of €100. Webhooks come more than once.
    async fn report(&self, mut fields: Value) {
        let key = self.payment_key();
        let common = json!({"order": self.order, "key": key, "reference": "pay", "amount": 10_000, "currency": "EUR", "dispute": "dp_1"});
        let all = fields.as_object_mut().expect("an object");
        for (name, value) in common.as_object().expect("an object") {
            all.entry(name).or_insert_with(|| value.clone());
        }
        for _ in 0..2 {
            assert_eq!(send_webhook(&self.server, &fields).await.status, 200);
        }
    }

    async fn dispute(&self, kind: &str, amount: u64) {
        self.report(json!({"type": kind, "disputed": amount})).await;
    }

    async fn refund_in_dashboard(&self, total: u64) {
        self.report(json!({"type": "captured", "refunded": total})).await;
    }

    async fn cancel_in_dashboard(&self, amount: u64) {
        fail_refund(&self.server, &self.order, &self.payment_key(), amount).await;
    }

    /// The balances of the statement that are not 0, and the gross amounts of its documents.
    async fn books(&self) -> Value {
        let statement = self.get("organizer/statement").await["currencies"][0].take();
        let lines = |name: &str| statement[name].as_array().expect("lines").iter();
        let accounts = lines("accounts").map(|it| {
            (
                it["account"].as_str().expect("a name").to_owned(),
                it["closing"].clone(),
            )
        });
        let tax = lines("tax").map(|it| (format!("gross {}", it["rate"]), it["gross"].clone()));
        accounts.chain(tax).filter(|(_, amount)| *amount != 0).collect()
    }
}

in_both_placements!(a_chargeback_covers_the_debt_of_the_new_order_until_it_is_won);
async fn a_chargeback_covers_the_debt_of_the_new_order_until_it_is_won(placement: Placement) {
    let dates = Dates::new(placement.server().await).await;
    let new = dates.exchange(&dates.request(0, "A-1-2", 11_000)).await;
    let last = order_id(dates.seat(&new, &dates.first, &["A-2-1"]).await, 200);
    dates.dispute("charged_back", 10_000).await;
    let history = dates.get(&format!("organizer/orders/{last}/history")).await;
    assert_eq!(history["disputed_origin"], Value::Null, "the order has its own part");
    assert_eq!(dates.money(&last, "charged_back").await, 5_000);

    // Only the surcharge is owed.
    dates.refund(&last).await;
    assert_eq!(dates.money(&last, "owed").await, 1_000);
    let payout = json!({"amount": {"amount": 1_000}, "method": "cash"});
    dates.post(&last, "payout", &payout).await.expect(200);
    let lost = json!({"sales": -10_000, "chargebacks": 10_000, "gross 1900": 10_000});
    assert_eq!(dates.books().await, lost);

    dates.dispute("charged_back", 7_000).await;
    assert_eq!(dates.money(&last, "owed").await, 3_000, "won in part");
    dates.dispute("dispute_won", 7_000).await;
    let won = json!({"provider": 10_000, "owed": -5_000, "sales": -5_000, "gross 1900": 5_000});
    assert_eq!(dates.books().await, won);
}

#[tokio::test]
async fn a_surcharge_is_not_paid_out_while_the_purchase_is_overdrawn() {
    let dates = Dates::new(TestServer::start().await).await;
    let new = dates.exchange(&dates.request(0, "A-1-2", 11_000)).await;
    // The provider has refunded the other ticket, and the bank then takes the whole payment.
    dates.refund_in_dashboard(5_000).await;
    dates.dispute("charged_back", 10_000).await;

    let parts = dates.refund(&new).await["parts"].take();
    assert_eq!(parts[0]["state"], "owed", "{parts}");
    assert_eq!(dates.money(&new, "owed").await, 1_000);
    let history = dates.get(&format!("organizer/orders/{new}/history")).await;
    assert_eq!(history["disputed_origin"], json!(dates.order));
    let payout = json!({"amount": {"amount": 1_000}, "method": "cash"});
    let answer = dates.post(&new, "payout", &payout).await;
    answer.refused(409, "PAYMENT_DISPUTED");

    // If the bank keeps only what was left, the surcharge is the buyer's again.
    dates.dispute("charged_back", 5_000).await;
    dates.post(&new, "payout", &payout).await.expect(200);
}

#[tokio::test]
async fn exchanged_credit_covers_a_chargeback_of_refunded_money_until_it_is_won() {
    let mut dates = Dates::new(TestServer::start().await).await;
    let (server, ann) = (&dates.server, &dates.ann);
    let returnable = event(server, for_credit).await;
    let (_, tickets) = server.buy(&returnable, ann, ["A-1-2"]).await;
    let back = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
    server.post("/api/v1/returns", ann, back).await.expect(202);

    // Credit pays for the first ticket, and a card for the two others.
    let want = json!({"event_id": returnable, "seat_ids": ["A-2-1", "A-2-2", "A-2-3"]});
    let order = order_id(server.post("/api/v1/seats/reserve", ann, want).await, 201);
    let method = json!({"payment_method": "pm_ok", "price": {"amount": 10_000}});
    for (step, request) in [("credit", json!({"spend": true})), ("pay", method)] {
        let path = format!("/api/v1/orders/{order}/{step}");
        server.post(&path, ann, request).await.expect(200);
    }
    dates.tickets = dates.tickets_of(&order).await;
    dates.order = order;
    let same_price =
        json!({"event_id": dates.second, "tickets": [{"ticket_id": dates.tickets[0], "seat_id": "A-1-2"}]});
    let new = dates.exchange(&same_price).await;
    dates.refund_in_dashboard(5_000).await;
    dates.dispute("charged_back", 8_000).await;

    let granted = async || dates.get(&format!("orders/{new}")).await["credit"]["granted"].take();
    dates.refund(&new).await;
    assert_eq!(granted().await["amount"], 2_000);
    dates.dispute("dispute_won", 8_000).await;
    assert_eq!(granted().await["amount"], 5_000);
}

#[tokio::test]
async fn a_chargeback_freezes_the_credit_of_the_old_order_if_the_new_one_is_paid_out() {
    let mut dates = Dates::new(TestServer::start().await).await;
    let (server, ann) = (&dates.server, &dates.ann);
    let date = event(server, for_credit).await;
    let (path, tickets) = server.buy(&date, ann, ["A-1-2", "A-1-3"]).await;
    dates.order = path.rsplit('/').next().expect("an id").to_owned();
    let same_price = json!({"event_id": dates.first, "tickets": [{"ticket_id": tickets[0], "seat_id": "A-2-1"}]});
    let new = dates.exchange(&same_price).await;
    let back = json!({"ticket_ids": [tickets[1]], "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
    server.post("/api/v1/returns", ann, back).await.expect(202);
    dates.refund(&new).await;
    let payout = json!({"amount": {"amount": 5_000}, "method": "cash"});
    dates.post(&new, "payout", &payout).await.expect(200);

    for (kind, left) in [("charged_back", 3_000), ("dispute_won", 5_000)] {
        dates.dispute(kind, 2_000).await;
        let credit = server.get("/api/v1/credit", ann).await.expect(200);
        assert_eq!(credit["credit"][0]["balance"]["amount"], left, "{kind}");
    }
}

#[tokio::test]
async fn a_failed_debit_voids_the_new_tickets_and_withdraws_their_credit() {
    let dates = Dates::new(TestServer::start().await).await;
    let (server, ann) = (&dates.server, &dates.ann);
    let date = event(server, for_credit).await;
    let new = order_id(dates.seat(&dates.order, &date, &["A-1-2", "A-1-3"]).await, 200);
    let tickets = dates.tickets_of(&new).await;
    let stated = ticket(server, &tickets[0], ann).await;
    let request =
        json!({"ticket_ids": [tickets[0]], "refund": stated["refund"], "refund_credit": stated["refund_credit"]});
    assert!(server.post("/api/v1/returns", ann, request).await.status.is_success());

    dates.report(json!({"type": "bounced"})).await;
    assert_eq!(ticket(server, &tickets[1], ann).await["status"], "void");
    assert_eq!(server.get("/api/v1/credit", ann).await.expect(200)["credit"], json!([]));
    assert_eq!(dates.books().await, json!({}));
    mail_to(server, ANN, "Your payment of €100").await;
}

#[tokio::test]
async fn a_refund_in_the_dashboard_withdraws_credit_before_it_is_a_loss() {
    let dates = Dates::new(TestServer::start().await).await;
    let (server, ann) = (&dates.server, &dates.ann);
    let date = event(server, for_credit).await;
    let paid_out = order_id(dates.seat(&dates.order, &date, &["A-1-2"]).await, 200);
    let credited = order_id(dates.seat(&dates.order, &date, &["A-1-3"]).await, 200);
    dates.refund(&paid_out).await;
    let payout = json!({"amount": {"amount": 5_000}, "method": "cash"});
    dates.post(&paid_out, "payout", &payout).await.expect(200);
    let tickets = dates.tickets_of(&credited).await;
    let stated = ticket(server, &tickets[0], ann).await;
    let request = json!({"ticket_ids": tickets, "refund": stated["refund"], "refund_credit": stated["refund_credit"]});
    let returned = server.post("/api/v1/returns", ann, request).await;
    assert!(returned.status.is_success());

    let refund = json!({"type": "captured", "refunded": 5_000});
    dates.report(refund).await;
    let even = json!({"provider": 5_000, "cash": -5_000});
    assert_eq!(dates.books().await, even);
}

#[tokio::test]
async fn a_refund_in_the_dashboard_withdraws_the_credit_of_two_exchanges_before_a_valid_ticket() {
    let mut dates = Dates::new(TestServer::start().await).await;
    let seats = ["A-2-1", "A-2-2", "A-2-3"];
    let (path, _) = dates.server.buy(&dates.first, &dates.ann, seats).await;
    dates.order = path.rsplit('/').next().expect("an id").to_owned();
    let (server, ann) = (&dates.server, &dates.ann);
    let date = event(server, for_credit).await;
    for seat in ["A-1-2", "A-1-3"] {
        let credited = order_id(dates.seat(&dates.order, &date, &[seat]).await, 200);
        let tickets = dates.tickets_of(&credited).await;
        let stated = ticket(server, &tickets[0], ann).await;
        let request =
            json!({"ticket_ids": tickets, "refund": stated["refund"], "refund_credit": stated["refund_credit"]});
        assert!(server.post("/api/v1/returns", ann, request).await.status.is_success());
    }
    let credit = async || server.get("/api/v1/credit", ann).await.expect(200)["credit"].take();
    assert_eq!(credit().await[0]["balance"]["amount"], 10_000);
    let refund = json!({"type": "captured", "amount": 15_000, "refunded": 10_000});
    dates.report(refund).await;
    assert_eq!(credit().await, json!([]));
}

/// The credit of one of two tickets is spent, and the buyer's whole balance is frozen by another order's chargeback.
#[tokio::test]
async fn frozen_credit_of_another_order_does_not_replace_spent_credit() {
    for is_exchanged in [false, true] {
        let mut dates = Dates::new(TestServer::start().await).await;
        let date = event(&dates.server, for_credit).await;
        if !is_exchanged {
            let (path, _) = dates.server.buy(&date, &dates.ann, ["A-1-2", "A-1-3"]).await;
            dates.order = test_server::order_id(&path);
        }
        let (server, ann, olga) = (&dates.server, &dates.ann, &dates.olga);
        let credited = if is_exchanged {
            order_id(dates.seat(&dates.order, &date, &["A-1-2"]).await, 200)
        } else {
            dates.order.clone()
        };
        let give_back = async |ticket: Value| {
            let back = json!({"ticket_ids": [ticket], "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
            server.post("/api/v1/returns", ann, back).await.expect(202);
        };
        give_back(json!(dates.tickets_of(&credited).await[0])).await;
        let next = server.reserve(&date, ann, ["A-2-1"]).await;
        for (action, request) in [("credit", json!({"spend": true})), ("pay", json!({}))] {
            server.post(&format!("{next}/{action}"), ann, request).await.expect(200);
        }
        let (other, tickets) = server.buy(&date, ann, ["A-2-2"]).await;
        let other = test_server::order_id(&other);
        give_back(json!(tickets[0])).await;
        server.charge_back(&other, 5_000).await;

        let path = format!("/api/v1/orders/{credited}/refund");
        let request = |action: &str| json!({"credit": {"action": action, "amount": {"amount": 5_000}}});
        let history = dates.get(&format!("organizer/orders/{credited}/history")).await;
        assert_eq!(history["refund_limits"]["pay_out_credit"]["amount"], 0);
        let paid_out = server.keyed(&path, olga, "pay-out", request("pay_out")).await;
        assert_eq!(paid_out.json()["error"], "AMOUNT_TOO_HIGH");

        // The refund takes the money of the valid ticket, and leaves the balance alone.
        dates.refund_in_dashboard(5_000).await;
        if !is_exchanged {
            let withdrawn = server.keyed(&path, olga, "withdraw", request("withdraw")).await;
            assert_eq!(withdrawn.json()["error"], "AMOUNT_TOO_HIGH");
        }
        server.win_dispute(&other).await;
        let left = server.get("/api/v1/credit", ann).await.expect(200);
        assert_eq!(left["credit"][0]["balance"]["amount"], 5_000);
    }
}

#[tokio::test]
async fn a_refund_in_the_dashboard_withdraws_credit_that_has_moved_to_another_shard() {
    let dates = Dates::new(Placement::SeveralShards.server().await).await;
    let (server, ann) = (&dates.server, &dates.ann);
    let date = event(server, for_credit).await;
    let credited = order_id(dates.seat(&dates.order, &date, &["A-1-3"]).await, 200);
    let tickets = dates.tickets_of(&credited).await;
    let stated = ticket(server, &tickets[0], ann).await;
    let request = json!({"ticket_ids": tickets, "refund": stated["refund"], "refund_credit": stated["refund_credit"]});
    assert!(server.post("/api/v1/returns", ann, request).await.status.is_success());
    let (order, backend) = (text::parse_order(&credited).expect("an id"), &server.context.backend);
    let account = |it: &ledger::Ledger| it.granted_to(it.order(order)?);
    let account = server.backend.read_ledger(order.home(), account).expect("credit");
    let router = server.context.router().expect("a router");
    let to = router.shards().find(|it| *it != order.home()).expect("two shards");
    let send = ledger::Command::SendCredit { account, to };
    let sent = backend.propose(order.home(), send, Duration::from_secs(5));
    sent.await.expect("a leader").outcome.expect("a balance");
    let credit = async || server.get("/api/v1/credit", ann).await.expect(200)["credit"].take();
    let arrival = async {
        while credit().await[0]["balance"]["amount"] != 5_000 {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    let arrival = tokio::time::timeout(Duration::from_secs(10), arrival);
    arrival.await.expect("the credit arrives");

    dates.refund_in_dashboard(5_000).await;
    assert_eq!(credit().await, json!([]));
}

#[tokio::test]
async fn a_refund_in_the_dashboard_settles_the_debt_of_the_new_order_first() {
    let dates = Dates::new(TestServer::start().await).await;
    let new = dates.exchange(&dates.request(0, "A-1-2", 11_000)).await;
    dates.refund(&new).await;
    dates.report(json!({"type": "captured", "refunded": 5_000})).await;
    let settled = json!({"provider": 5_000, "sales": -5_000, "gross 1900": 5_000});
    assert_eq!(dates.books().await, settled);

    // The rest of the payment voids its ticket, wherever that is.
    let last = dates.exchange(&dates.request(1, "A-1-3", 6_000)).await;
    dates.report(json!({"type": "refunded", "refunded": 10_000})).await;
    assert!(dates.tickets_of(&last).await.is_empty());
    assert_eq!(dates.books().await, json!({"cash": 1_000, "owed": -1_000}));
}

#[tokio::test]
async fn a_refund_in_the_dashboard_does_not_replace_the_payment_of_a_closed_debt() {
    let dates = Dates::new(TestServer::start().await).await;
    let new = dates.exchange(&dates.request(0, "A-1-2", 11_000)).await;
    dates.refund(&new).await;
    let path = format!("/api/v1/orders/{new}/refund");
    let close = json!({"paid_otherwise": true});
    let closed = dates.server.post(&path, &dates.olga, close).await;
    assert!(closed.status.is_success());
    let refund = json!({"type": "captured", "refunded": 5_000});
    dates.report(refund).await;
    assert_eq!(dates.tickets_of(&dates.order).await.len(), 1);
    let twice = json!({"provider": 5_000, "paid_otherwise": -5_000});
    assert_eq!(dates.books().await, twice);
}

#[tokio::test]
async fn money_that_was_paid_out_is_not_owed_when_its_second_refund_is_cancelled() {
    for exchanges in 1..=2 {
        let dates = Dates::new(TestServer::start().await).await;
        let both = dates.seat(&dates.order, &dates.second, &["A-1-2", "A-1-3"]);
        let mut new = order_id(both.await, 200);
        if exchanges == 2 {
            let back = dates.seat(&new, &dates.first, &["A-1-3", "A-1-4"]);
            new = order_id(back.await, 200);
        }
        dates.refund(&new).await;
        let payout = json!({"amount": {"amount": 10_000}, "method": "cash"});
        dates.post(&new, "payout", &payout).await.expect(200);
        let before = dates.books().await;
        for _ in 0..2 {
            dates.refund_in_dashboard(5_000).await;
            assert_ne!(dates.books().await, before);
            dates.cancel_in_dashboard(5_000).await;
            assert_eq!(dates.books().await, before);
        }
    }
}

#[tokio::test]
async fn the_new_order_owes_the_money_of_a_cancelled_refund() {
    let dates = Dates::new(TestServer::start().await).await;
    let both = dates.seat(&dates.order, &dates.second, &["A-1-2", "A-1-3"]);
    let new = order_id(both.await, 200);
    dates.refund_in_dashboard(6_000).await;
    dates.refund_in_dashboard(10_000).await;
    dates.cancel_in_dashboard(4_000).await;
    assert_eq!(dates.money(&new, "owed").await, 4_000);
    assert_eq!(dates.books().await, json!({"provider": 4_000, "owed": -4_000}));
    mail_to(&dates.server, ANN, "payment method was not possible").await;

    dates.dispute("charged_back", 4_000).await;
    assert_eq!(dates.books().await, json!({}));
    let mails = dates.server.get("/dev/mails", "").await.expect(200);
    assert!(!mails.to_string().contains("back from the box office"));
}

#[tokio::test]
async fn a_chargeback_that_has_covered_nothing_covers_a_refund_that_is_cancelled_later() {
    for is_second_exchanged in [false, true] {
        let dates = Dates::new(TestServer::start().await).await;
        let new = dates.seat(&dates.order, &dates.second, &["A-1-2"]).await;
        let new = order_id(new, 200);
        let mut valid = dates.order.clone();
        if is_second_exchanged {
            let second = dates.seat(&dates.order, &dates.second, &["A-1-3"]).await;
            valid = order_id(second, 200);
        }
        dates.refund(&new).await;
        let payout = json!({"amount": {"amount": 5_000}, "method": "cash"});
        dates.post(&new, "payout", &payout).await.expect(200);
        dates.refund_in_dashboard(5_000).await;
        dates.dispute("charged_back", 5_000).await;
        dates.cancel_in_dashboard(5_000).await;
        // The valid ticket has its money again, and the chargeback takes it.
        dates.refund(&valid).await;
        let books = dates.books().await;
        let money = ["provider", "cash", "chargebacks"].map(|it| books[it].clone());
        assert_eq!(money, [5_000, -5_000, 5_000], "{books}");
        assert!(books["owed"].is_null() && books["pending_refunds"].is_null(), "{books}");
    }
}

#[tokio::test]
async fn a_chargeback_that_is_won_in_part_stays_with_its_ticket() {
    let dates = Dates::new(TestServer::start().await).await;
    let new = order_id(dates.seat(&dates.order, &dates.second, &["A-1-2"]).await, 200);
    dates.dispute("charged_back", 5_000).await;
    dates.refund(&dates.order).await;
    dates.refund(&new).await;
    dates.dispute("charged_back", 2_000).await;
    assert_eq!(dates.money(&new, "owed").await, 5_000);
    assert_eq!(dates.money(&dates.order, "owed").await, 3_000);
    assert_eq!(dates.books().await["chargebacks"], 2_000);
}

#[tokio::test]
async fn a_payout_needs_a_confirmation_while_another_ticket_bears_a_loss() {
    for seats in [&["A-1-2"][..], &["A-1-2", "A-1-3"][..]] {
        let dates = Dates::new(TestServer::start().await).await;
        let mut last = String::new();
        for seat in seats {
            let exchanged = dates.seat(&dates.order, &dates.second, &[*seat]).await;
            last = order_id(exchanged, 200);
        }
        let refund = json!({"type": "captured", "refunded": 5_000});
        dates.report(refund).await;
        dates.refund(&last).await;
        let payout = json!({"amount": {"amount": 5_000}});
        let answer = dates.post(&last, "payout", &payout).await;
        answer.refused(409, "PAYMENT_DISPUTED");
    }
}

#[tokio::test]
async fn a_group_that_is_exchanged_one_by_one_is_told_to_exchange_the_rest_together() {
    let dates = Dates::new(TestServer::start().await).await;
    let hall =
        |price: u64| move |it: &mut Value| it["sections"] = json!([{"name": "Floor", "capacity": 40, "price": price}]);
    let (first, second) = (
        event(&dates.server, hall(5_000)).await,
        event(&dates.server, hall(4_000)).await,
    );
    let order = dates.sell_for_cash(&first, json!({"tickets": [{"count": 32}]})).await;
    let tickets = dates.tickets_of(&order).await;
    let exchange = async |done: usize, count: usize| {
        let wanted = tickets[done..done + count]
            .iter()
            .map(|id| json!({"ticket_id": id, "section": "Floor"}));
        let price = (32 - done) * 5_000 - count * 1_000;
        let request = json!({"event_id": second, "tickets": wanted.collect::<Vec<_>>(), "price": {"amount": price}});
        dates.post(&order, "move", &request).await
    };
    for done in 0..30 {
        exchange(done, 1).await.expect(200);
    }
    let refused = exchange(30, 1).await.refused(422, "FIELD_INVALID");
    assert_eq!(refused["reason"], "too_many_refunds");
    exchange(30, 2).await.expect(200);
}
