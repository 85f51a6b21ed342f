//! Goal: value leaves only after the provider's present state has been recorded, and never during a hold. Tickets can
//! be voided all the same, and the order shows what waits.

use std::time::Duration;

use ledger::payments::{AttemptState, PaymentKind, PaymentResult, PaymentStep};
use ledger::version::REFUND_FACTS;
use ledger::{Command, OrderId};
use serde_json::{Value, json};
use test_server::server::{Answer, SHARDS};
use test_server::{LocalBackend, TestServer};

use crate::after_sale::{event, ticket};
use crate::bank_statements::Office;
use crate::box_office::ORDERS;
use crate::closings::sell;
use crate::exchanges::dates::{Dates, order_id};

fn amount(amount: u64) -> Value {
    json!({"amount": {"amount": amount}})
}

async fn refund(server: &TestServer, olga: &str, order: &str, request: Value) -> Answer {
    let path = format!("/api/v1/orders/{order}/refund");
    server.post(&path, olga, request).await
}

/// The reason of each hold, and whether it stops the payout.
async fn holds(server: &TestServer, olga: &str, order: &str) -> Value {
    let history = server.get(&format!("{ORDERS}/{order}/history"), olga).await;
    let history = history.expect(200);
    let holds = history["refund_holds"].as_array().into_iter().flatten();
    holds.map(|it| json!([it["reason"], it["stops_payout"]])).collect()
}

async fn record(server: &TestServer, order: OrderId, command: Command) {
    let deadline = Duration::from_secs(10);
    let recorded = server.context.backend.propose(order.home(), command, deadline).await;
    assert!(recorded.is_ok_and(|it| it.outcome.is_ok()));
}

/// Reports the capture of another payment for the first attempt. If that has a payment, the new one is unclaimed.
async fn capture_late(server: &TestServer, id: &str) -> OrderId {
    let order = catalogue::text::parse_order(id).expect("an id");
    let reference = "pay_late".into();
    let late = Command::RecordPayment {
        order,
        step: PaymentStep::Capture,
        attempt: 1,
        opened_s: None,
        result: PaymentResult::Done { reference },
    };
    record(server, order, late).await;
    order
}

/// Waits until the provider has these refunds of the order.
async fn await_refunds(server: &TestServer, order: &str, expected: &[u64]) {
    let made = || Vec::from_iter(server.gateway.refunds_of(order).iter().map(|it| it.amount));
    for _ in 0..1_000 {
        if made() == expected {
            break;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    assert_eq!(made(), expected);
}

#[tokio::test]
async fn a_payout_counts_an_unreported_refund_of_the_exchanged_order() {
    let dates = Dates::new(TestServer::start().await).await;
    let (server, olga) = (&dates.server, &dates.olga);
    let new = dates.seat(&dates.order, &dates.second, &["A-1-2", "A-1-3"]);
    let new = order_id(new.await, 200);
    dates.refund(&new).await;

    server.gateway.refund_in_dashboard(&dates.order, 2_000);
    let refused = dates.post(&new, "payout", &amount(10_000)).await;
    assert_eq!(refused.refused(409, "PRICE_CHANGED")["price"]["amount"], 8_000);
    server.gateway.refund_in_dashboard(&dates.order, 1_000);
    let refused = refund(server, olga, &new, json!({"paid_otherwise": true})).await;
    assert_eq!(refused.refused(409, "PRICE_CHANGED")["price"]["amount"], 7_000);

    dates.post(&new, "payout", &amount(7_000)).await.expect(200);
    assert_eq!(dates.money(&new, "paid_out").await, 7_000);
}

#[tokio::test]
async fn without_the_provider_tickets_are_voided_and_no_value_leaves() {
    let dates = Dates::new(TestServer::start().await).await;
    let (server, ann, olga) = (&dates.server, &dates.ann, &dates.olga);
    let terms = json!({"returns": {"kept": 0, "as_credit": true}, "resale": {"kept": 0}});
    let returnable = event(server, |it| it["about"]["after_sale"] = terms).await;
    let (_, tickets) = server.buy(&returnable, ann, ["A-1-2"]).await;
    let stated = ticket(server, &tickets[0], ann).await;
    let new = dates.exchange(&dates.request(0, "A-1-2", 11_000)).await;

    *server.gateway.down.lock().expect("no panics") = true;
    let for_credit = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
    let listing = json!({"ticket_ids": tickets, "refund": stated["resale_refund"]});
    let mut refused = vec![
        server.post("/api/v1/returns", ann, for_credit).await,
        server.post("/api/v1/resales", ann, listing).await,
        dates.send(&dates.request(1, "A-1-3", 6_000)).await,
        // It would pay out the surcharge.
        refund(server, olga, &new, json!({})).await,
    ];
    for order in [&new, &dates.order] {
        let voided = refund(server, olga, order, json!({"pay_out": false}));
        voided.await.expect(202);
        assert!(dates.tickets_of(order).await.is_empty());
    }
    refused.push(dates.post(&new, "payout", &amount(6_000)).await);
    refused.push(refund(server, olga, &new, json!({"paid_otherwise": true})).await);
    for answer in refused {
        answer.refused(503, "PAYMENT_PROVIDER_UNAVAILABLE");
    }
    assert_eq!(holds(server, olga, &new).await, json!([]));

    // The worker reads before it sends, and so refunds only the rest of the second ticket.
    server.gateway.refund_in_dashboard(&dates.order, 2_000);
    *server.gateway.down.lock().expect("no panics") = false;
    await_refunds(server, &dates.order, &[2_000, 3_000]).await;
}

#[tokio::test]
async fn a_payment_that_the_account_lacks_is_refunded_only_after_a_listed_replacement() {
    let dates = Dates::new(TestServer::start().await).await;
    let server = &dates.server;
    let order = catalogue::text::parse_order(&dates.order).expect("an id");
    *server.gateway.is_replaced.lock().expect("no panics") = true;
    let mut accounts = server.context.accounts.clone();
    accounts.removed.push("acct_former".to_owned());
    let config = server.context.config.clone();
    let replaced = base::Context::new(server.backend.clone(), config, accounts).expect("good keys");
    for (context, expected) in [(&server.context, false), (&replaced, true)] {
        assert_eq!(::sale::outflows::may_refund(context)(order).await, expected);
    }
}

#[tokio::test]
async fn a_refund_at_a_replaced_account_becomes_a_held_debt() {
    let dates = Dates::new(TestServer::start().await).await;
    let (server, olga) = (&dates.server, &dates.olga);
    let reason = "resource_missing".to_owned();
    *server.gateway.refunds.lock().expect("no panics") = vec![payments::GatewayAnswer::Refused { reason }];
    refund(server, olga, &dates.order, json!({})).await.expect(202);
    for _ in 0..1_000 {
        if holds(server, olga, &dates.order).await != json!([]) {
            break;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    let held = holds(server, olga, &dates.order).await;
    assert_eq!(held, json!([["unknown_refund", true]]));
}

/// The first payment is captured after it was declined. The second one pays the order, or is declined too.
#[tokio::test]
async fn the_return_of_an_unused_payment_at_a_replaced_account_is_held() {
    for (second, status, state) in [
        ("pm_ok", 200, AttemptState::Owed),
        ("pm_decline", 402, AttemptState::RefundFailed),
    ] {
        let server = &TestServer::start().await;
        let hall = server.event(|_| ()).await;
        let ann = &server.token("ann", "buyer").await;
        let olga = &server.token("olga", "organizer").await;
        let path = server.reserve(&hall, ann, ["A-2-1"]).await;
        assert_eq!(server.pay_with(&path, ann, "pm_decline").await.status, 402);
        assert_eq!(server.pay_with(&path, ann, second).await.status, status);
        let id = path.rsplit('/').next().expect("an id");

        let reason = payments::ACCOUNT_REPLACED.to_owned();
        *server.gateway.refunds.lock().expect("no panics") = vec![payments::GatewayAnswer::Refused { reason }];
        let order = capture_late(server, id).await;
        let first = |ledger: &ledger::Ledger| ledger.attempt(order, 1).map(|it| it.state);
        for _ in 0..1_000 {
            if server.backend.read_ledger(order.home(), first) == Some(state) {
                break;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        assert_eq!(server.backend.read_ledger(order.home(), first), Some(state));
        if state == AttemptState::Owed {
            assert_eq!(holds(server, olga, id).await, json!([["unknown_refund", true]]));
        }

        let mut close = json!({"paid_otherwise": true});
        let refused = refund(server, olga, id, close.clone()).await;
        assert_eq!(refused.refused(409, "PAYMENT_DISPUTED")["hold"], "unknown_refund");
        close["despite_dispute"] = json!(true);
        refund(server, olga, id, close).await.expect(202);
        let closed = server.backend.read_ledger(order.home(), first);
        assert_eq!(closed, Some(AttemptState::ReturnedOtherwise));
    }
}

#[tokio::test]
async fn the_failed_return_of_a_second_payment_at_a_replaced_account_is_closed_with_a_confirmation() {
    let dates = Dates::new(TestServer::start().await).await;
    let (server, olga, id) = (&dates.server, &dates.olga, &dates.order);
    // The worker gets no answers, so the test records them.
    *server.gateway.down.lock().expect("no panics") = true;
    let order = capture_late(server, id).await;
    let attempt = PaymentKind::Unclaimed.first_number();
    let refusal = |reason: &str| PaymentResult::Refused { reason: reason.into() };
    let cancellation = Command::RecordPayment {
        order,
        step: PaymentStep::Cancel,
        attempt,
        opened_s: None,
        result: refusal("captured"),
    };
    record(server, order, cancellation).await;
    let failure = Command::AbandonRefund {
        order,
        attempt,
        opened_s: 0,
        failures: 0,
        reason: payments::ACCOUNT_REPLACED.to_owned(),
    };
    record(server, order, failure).await;
    *server.gateway.down.lock().expect("no panics") = false;

    let mut close = json!({"paid_otherwise": true});
    let refused = refund(server, olga, id, close.clone()).await;
    assert_eq!(refused.refused(409, "PAYMENT_DISPUTED")["hold"], "unknown_refund");
    close["despite_dispute"] = json!(true);
    refund(server, olga, id, close).await.expect(202);
    let second = |ledger: &ledger::Ledger| ledger.attempt(order, attempt).map(|it| it.state);
    let closed = server.backend.read_ledger(order.home(), second);
    assert_eq!(closed, Some(AttemptState::ReturnedOtherwise));
}

#[tokio::test]
async fn a_debt_with_a_disputed_origin_is_closed_only_with_a_confirmation() {
    let dates = Dates::new(TestServer::start().await).await;
    let (server, olga) = (&dates.server, &dates.olga);
    let new = dates.seat(&dates.order, &dates.second, &["A-1-2"]).await;
    let new = order_id(new, 200);
    // The ticket that was not exchanged bears it.
    server.charge_back(&dates.order, 5_000).await;
    dates.refund(&new).await;
    assert_eq!(holds(server, olga, &new).await, json!([["dispute", true]]));

    let mut close = json!({"paid_otherwise": true});
    let refused = refund(server, olga, &new, close.clone()).await;
    assert_eq!(refused.refused(409, "PAYMENT_DISPUTED")["hold"], "dispute");
    close["despite_dispute"] = json!(true);
    refund(server, olga, &new, close).await.expect(202);
    assert_eq!(holds(server, olga, &new).await, json!([]));
}

#[tokio::test]
async fn a_refund_that_a_chargeback_has_paid_is_not_paid_otherwise() {
    let dates = Dates::new(TestServer::start().await).await;
    let (server, olga, order) = (&dates.server, &dates.olga, &dates.order);
    // The refund is not sent before the chargeback.
    *server.gateway.down.lock().expect("no panics") = true;
    dates.refund(order).await;
    dates.charge_back().await;
    let refused = refund(server, olga, order, json!({"paid_otherwise": true})).await;
    refused.refused(409, "PAYMENT_DISPUTED");

    // The return of a second payment has not failed, so there is still nothing to pay.
    capture_late(server, order).await;
    let close = json!({"paid_otherwise": true, "despite_dispute": true});
    let refused = refund(server, olga, order, close).await;
    refused.refused(409, "PAYMENT_DISPUTED");
}

#[tokio::test]
async fn after_a_restore_no_request_pays_what_a_lost_file_may_have_paid() {
    let office = Office::open().await;
    let (server, olga) = (&office.server, &office.olga);
    let hall = event(server, |_| ()).await;
    let in_cash = sell(server, olga, &hall, "A-2-1", "cash").await;
    let order = sell(server, olga, &hall, "A-1-2", "transfer").await;
    let ticket = server.get(&order, olga).await.expect(200)["ticket_ids"][0].take();
    let order = order.rsplit('/').next().expect("an id");
    server.backend.record_restore();

    let path = format!("{ORDERS}/{order}/move");
    let mut cheaper = json!({"tickets": [{"ticket_id": ticket, "seat_id": "B-2-1"}], "price": {"amount": 3_000}});
    let refused = server.post(&path, olga, cheaper.clone()).await;
    assert_eq!(refused.refused(409, "BANK_CHECK_NEEDED")["field"], "pay_out");
    cheaper["pay_out"] = json!(false);
    server.post(&path, olga, cheaper).await.expect(200);

    for (query, status) in [("?check=true", 200), ("", 202)] {
        let path = format!("/api/v1/orders/{order}/refund{query}");
        let refunded = server.post(&path, olga, json!({"pay_out": true})).await;
        let part = refunded.expect(status)["parts"][0].take();
        assert_eq!(json!([part["state"], part["amount"]["amount"]]), json!(["owed", 3_000]));
    }
    let close = json!({"paid_otherwise": true, "despite_dispute": true});
    let refused = refund(server, olga, order, close).await;
    refused.refused(409, "BANK_CHECK_NEEDED");
    assert_eq!(holds(server, olga, order).await, json!([["payout_files", true]]));

    let paid = server.post(&format!("{in_cash}/refund"), olga, json!({})).await;
    assert_eq!(paid.expect(202)["parts"][0]["state"], "paid_out");
}

#[tokio::test]
async fn during_the_upgrade_claims_are_recorded_and_only_tills_pay() {
    let backend = LocalBackend::at_version(SHARDS, REFUND_FACTS - 1);
    let dates = Dates::new(TestServer::with_backend(backend, |_| ()).await).await;
    let (server, olga) = (&dates.server, &dates.olga);
    let refused = dates.send(&dates.request(0, "A-1-2", 11_000)).await;
    assert_eq!(refused.refused(503, "NOT_READY")["hold"], "upgrade");
    dates.refund(&dates.order).await;
    let shown = holds(server, olga, &dates.order).await;
    assert_eq!(shown, json!([["upgrade", false]]));
    let in_cash = sell(server, olga, &dates.first, "A-2-1", "cash").await;
    let paid = server.post(&format!("{in_cash}/refund"), olga, json!({})).await;
    assert_eq!(paid.expect(202)["parts"][0]["state"], "paid_out");
    assert!(server.gateway.refunds_of(&dates.order).is_empty());

    server.backend.upgrade(REFUND_FACTS);
    await_refunds(server, &dates.order, &[10_000]).await;
}

#[tokio::test]
async fn nothing_is_refunded_while_the_shard_is_repaired() {
    let office = Office::open().await;
    let (server, olga) = (&office.server, &office.olga);
    let (order, _) = office.paid(1).await;
    server.backend.close_copies_for_repair(&server.backend.copy().0);
    let refused = refund(server, olga, &order, json!({"pay_out": false})).await;
    assert_eq!(refused.refused(503, "NOT_READY")["hold"], "repair");
    assert_eq!(holds(server, olga, &order).await, json!([["repair", false]]));
}
