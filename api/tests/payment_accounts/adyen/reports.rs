//! Goal: after a restore, settlement reports add each lost chargeback once, and failures that Adyen may repeat only
//! suspend their orders.
//!
//! Method: webhooks that the test does not send stand for those that the lost entries have acknowledged.

use std::sync::atomic::Ordering;
use std::time::Duration;

use ::after_sale::restore::{ReportWait, reconcile};
use catalogue::backend::Shards;
use catalogue::text;
use ledger::command::RepairStep;
use ledger::{Command, Ledger};
use test_adyen::Failure;

use super::{Order, Sale, until};

fn is_suspended(order: &Order<'_>) -> bool {
    order.read(Ledger::is_suspended)
}

#[tokio::test]
async fn a_duplicate_chargeback_is_posted_once_for_each_dispute() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    sale.account().open_dispute(&payment, 4_000).unwrap();
    sale.send_all().await;
    let duplicate = sale.account().open_dispute(&payment, 4_000).unwrap();
    for _ in 0..2 {
        sale.restore().await;
        assert_eq!(ann.money("charged_back").await, 8_000);
    }
    sale.send_all().await;
    assert_eq!(ann.money("charged_back").await, 8_000);
    sale.account().reverse_dispute(&duplicate).unwrap();
    sale.restore().await;
    assert_eq!(ann.money("charged_back").await, 4_000);
}

#[tokio::test]
async fn a_failed_capture_voids_tickets_only_when_adyen_no_longer_repeats_it() {
    let sale = Sale::start().await;
    let (ann, old) = sale.buy(1, "visa").await;
    let (ben, recent) = sale.buy(2, "visa").await;
    let (cem, uncleared) = sale.buy(3, "visa").await;
    let fail = |payment: &str| sale.account().fail_capture_with(payment, Failure::ACQUIRER_ERROR);
    fail(&old).unwrap();
    sale.account().reverse_settlement(&uncleared).unwrap();
    sale.server.backend.advance(11 * 86_400_000);
    fail(&recent).unwrap();
    sale.restore().await;
    assert_eq!(ann.money("failed").await, 10_000);
    assert_eq!([ben.money("failed").await, cem.money("failed").await], [0, 0]);
    assert_eq!([&ann, &ben, &cem].map(is_suspended), [false, true, false]);

    sale.account().recapture(&recent).unwrap();
    sale.restore().await;
    assert!(!is_suspended(&ben));
    assert_eq!(ben.money("failed").await, 0);
}

#[tokio::test]
async fn a_failed_refund_that_adyen_may_repeat_is_no_debt() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    let ticket = ann.show().await["ticket_ids"][0].clone();
    ann.refund(serde_json::json!({"ticket_ids": [ticket]})).await;
    let refund = sale.await_event("REFUND", &payment).await.reference;
    sale.send_all().await;
    until("the refund", async || ann.money("returned").await == 5_000).await;
    sale.account()
        .fail_refund_with(&refund, Failure::ACQUIRER_ERROR)
        .unwrap();
    sale.restore().await;
    assert!(is_suspended(&ann));
    assert_eq!(ann.money("owed").await, 0);

    sale.account().repeat_refund(&refund).unwrap();
    sale.restore().await;
    assert!(!is_suspended(&ann));
    assert_eq!([ann.money("returned").await, ann.money("owed").await], [5_000, 0]);
}

#[tokio::test]
async fn a_refund_that_the_bank_has_sent_back_is_a_debt_unless_a_person_has_replaced_it() {
    let sale = Sale::start().await;
    let mut sold = Vec::new();
    for row in 1..=3 {
        let (order, payment) = sale.buy(row, "ideal").await;
        let refund = sale.refund_ticket(&order, &payment).await.reference;
        sale.send_all().await;
        sold.push((order, payment, refund));
    }
    sale.account().reverse_refund(&sold[0].2).unwrap();
    sale.account().reverse_refund(&sold[1].2).unwrap();
    sale.account().fail_refund(&sold[2].2).unwrap();
    for (_, payment, _) in &sold[1..] {
        let by_hand = sale.account().refund_in_customer_area(payment, 10_000);
        by_hand.unwrap();
    }
    for _ in 0..2 {
        sale.restore().await;
        assert_eq!(sold[0].0.refunds().await, [5_000, 0, 5_000]);
        assert!(!is_suspended(&sold[0].0));
        sale.end_expired(11).await;
        for (order, ..) in &sold[1..] {
            assert_eq!(order.refunds().await, [10_000, 0, 0]);
            assert_eq!(order.read(Ledger::excess_refunds).0, 0);
        }
    }
}

#[tokio::test]
async fn a_lost_refund_replaces_a_failed_one_and_is_known_to_later_webhooks() {
    let sale = Sale::start().await;
    let mut sold = Vec::new();
    for row in 1..=2 {
        let (order, payment) = sale.buy(row, "ideal").await;
        let refund = sale.refund_ticket(&order, &payment).await.reference;
        sale.send_all().await;
        sold.push((order, payment, refund));
    }
    sale.account().reverse_refund(&sold[0].2).unwrap();
    sale.account()
        .fail_refund_with(&sold[1].2, Failure::ACQUIRER_ERROR)
        .unwrap();
    let by_hand = |payment: &str, amount| sale.account().refund_in_customer_area(payment, amount);
    let replacement = by_hand(&sold[0].1, 5_000).unwrap();
    by_hand(&sold[1].1, 10_000).unwrap();
    sale.account().repeat_refund(&sold[1].2).unwrap();
    let (ann, ben) = (&sold[0].0, &sold[1].0);
    for _ in 0..2 {
        sale.restore().await;
        assert_eq!(ann.refunds().await, [5_000, 0, 0]);
        assert_eq!(ben.read(Ledger::excess_refunds).0, 5_000, "paid twice");
    }
    sale.send_all().await;
    assert_eq!(ann.refunds().await, [5_000, 0, 0]);
    assert_eq!(ben.read(Ledger::excess_refunds).0, 5_000);
    sale.account().reverse_refund(&replacement).unwrap();
    sale.send_all().await;
    assert_eq!(ann.refunds().await, [5_000, 0, 5_000]);
}

#[tokio::test]
async fn of_two_equal_lost_refunds_only_the_failed_one_is_taken_back() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    let refund = || sale.account().refund_in_customer_area(&payment, 2_000);
    let [_, failed] = [refund().unwrap(), refund().unwrap()];
    sale.account().fail_refund(&failed).unwrap();
    for _ in 0..2 {
        sale.restore().await;
        assert!(is_suspended(&ann));
        assert_eq!([ann.money("returned").await, ann.money("owed").await], [4_000, 0]);
    }
    sale.server.backend.advance(11 * 86_400_000);
    ::sale::payment_notices::end_expired_suspensions(&sale.server.context).await;
    assert!(!is_suspended(&ann));
    assert_eq!([ann.money("returned").await, ann.money("owed").await], [2_000, 0]);
}

#[tokio::test]
async fn a_late_webhook_does_not_repeat_a_refund_that_was_recorded_in_a_sum() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "ideal").await;
    let refund = |amount| {
        let made = sale.account().refund_in_customer_area(&payment, amount);
        made.unwrap();
    };
    // The second report has ids, so its lines replace the sum.
    for (lacks_ids, amount, returned) in [(true, 2_000, 4_000), (false, 500, 7_000)] {
        sale.adyen.2.store(lacks_ids, Ordering::SeqCst);
        refund(amount);
        refund(amount);
        let late = sale.last_events(1);
        for _ in 0..2 {
            sale.restore().await;
            assert_eq!(ann.refunds().await, [returned, 0, 0]);
        }
        if lacks_ids {
            // A new refund with the same amount arrives before the late webhook.
            sale.server.backend.advance(60_000);
            refund(amount);
            sale.send(&[sale.last_events(1), late].concat()).await;
            assert_eq!(ann.refunds().await, [6_000, 0, 0]);
        }
    }
    sale.send_all().await;
    assert_eq!((ann.refunds().await, sale.stored()), ([7_000, 0, 0], 0));
}

#[tokio::test]
async fn a_summed_refund_that_comes_back_counts_once_after_a_restore_and_after_a_repair() {
    for is_repair in [false, true] {
        let sale = Sale::start().await;
        let (ann, payment) = sale.buy(1, "ideal").await;
        let refund = sale.account().refund_in_customer_area(&payment, 2_000);
        let backend = &sale.server.backend;
        if is_repair {
            sale.server.repair_from(&backend.copy().0).await;
            let findings = backend.copy().1.repairs().findings.concat();
            assert!(findings.starts_with("check: payment account eu "));
        } else {
            sale.record_restore(true).await;
        }
        sale.adyen.2.store(true, Ordering::SeqCst);
        sale.reconcile().await;
        assert_eq!(ann.refunds().await, [2_000, 0, 0]);

        assert!(is_repair || is_suspended(&ann), "it waits for a decision");

        backend.advance(60_000);
        sale.account().reverse_refund(&refund.unwrap()).unwrap();
        sale.send(&sale.last_events(1)).await;
        assert_eq!(ann.refunds().await, [0, 0, 0], "{is_repair}");
    }
}

/// The ledger asks for the whole payment, which Adyen refuses. The webhook of the payment is either lost or late.
#[tokio::test]
async fn the_rest_of_a_partly_refunded_payment_goes_back_after_a_repair_has_ended_its_order() {
    for is_late in [true, false] {
        let sale = Sale::start().await;
        let (ann, page) = sale.open_page(1).await;
        let payment = sale.pay(&page, "ideal").payment;
        let paid = sale.events();
        let refunded = sale.account().refund_in_customer_area(&payment, 3_000);
        refunded.unwrap();
        let (backend, order) = (&sale.server.backend, text::parse_order(&ann.id).unwrap());
        let is_sold = false;
        let end = Command::Repair(Box::new(RepairStep::EndOrder { order, is_sold }));
        let ended = backend.propose(order.home(), end, Duration::from_secs(5));
        ended.await.unwrap().outcome.expect("it is not paid");
        let paused = || backend.read_ledger(order.home(), |it| it.paused_refunds_count());
        let answer_calls = async |what, count| {
            until(what, async || {
                sale.send(&sale.last_events(1)).await;
                paused() == count
            })
            .await;
        };
        if is_late {
            sale.send(&paid).await;
            sale.await_event("CANCEL_OR_REFUND", &payment).await;
            answer_calls("a refused refund", 1).await;
            assert_eq!(sale.books(&payment).1, 7_000);
        }
        sale.restore().await;
        assert_eq!(sale.books(&payment).1, 0, "{is_late}");

        sale.send_all().await;
        backend.advance(86_400_000);
        answer_calls("the end of the retries", 0).await;
        assert_eq!(sale.books(&payment).1, 0);
    }
}

/// Adyen would answer a second return from its stored response and send no webhook, so that call would stay due for a
/// day.
#[tokio::test]
async fn a_lost_payment_is_returned_once_while_the_reports_lack_its_return() {
    let sale = Sale::start().await;
    let (ann, page) = sale.open_page(1).await;
    sale.pay(&page, "ideal");
    sale.send_all().await;
    ann.becomes("paid").await;
    let lost = sale.account().pay_anyway(&page, "ideal").unwrap().payment;
    sale.account().pay_out();
    let (backend, context) = (&sale.server.backend, &sale.server.context);
    backend.advance(60_000);
    backend.record_restore();
    let home = text::parse_order(&ann.id).expect("an id").home();
    let due = || backend.read_ledger(home, |it| it.payments_due_count());

    let pause = reconcile(context, &mut ReportWait::default()).await;
    assert!(pause.expect("the report can be read").is_some());
    sale.send(&[sale.await_event("CANCEL_OR_REFUND", &lost).await]).await;
    assert_eq!((sale.books(&lost).1, due()), (0, 0));

    // The node has restarted.
    let pause = reconcile(context, &mut ReportWait::default()).await;
    assert!(pause.expect("the report can be read").is_some());
    assert_eq!(due(), 0);
}

#[tokio::test]
async fn a_refund_that_replaces_one_whose_failure_was_lost_voids_no_ticket() {
    let sale = Sale::start().await;
    let mut sold = Vec::new();
    for row in 1..=2 {
        let (order, payment) = sale.buy(row, "ideal").await;
        let refund = sale.refund_ticket(&order, &payment).await.reference;
        sale.send_all().await;
        sold.push((order, payment, refund));
    }
    // The third order has lost its refund as well as the failure.
    let replace = |payment: &str| sale.account().refund_in_customer_area(payment, 5_000);
    let (order, payment) = sale.buy(3, "ideal").await;
    let refund = replace(&payment).unwrap();
    sold.push((order, payment, refund));
    sale.account().reverse_refund(&sold[0].2).unwrap();
    sale.account().fail_refund(&sold[1].2).unwrap();
    sale.account().reverse_refund(&sold[2].2).unwrap();
    sale.server.backend.record_restore();
    // The report lists only the first replacement.
    replace(&sold[0].1).unwrap();
    sale.account().pay_out();
    sale.account().settlement_delay_ms = 3_600_000;
    replace(&sold[1].1).unwrap();
    replace(&sold[2].1).unwrap();
    sale.send(&sale.last_events(3)).await;
    assert_eq!(sale.stored(), 0);

    sale.reconcile().await;
    sale.end_expired(11).await;
    for (order, ..) in &sold {
        assert_eq!(order.refunds().await, [5_000, 0, 0]);
        assert_eq!(order.as_operator().await["status"], "paid");
    }
}

#[tokio::test]
async fn the_page_gets_the_buyers_address_and_the_ledger_does_not() {
    let sale = Sale::start().await;
    let buyer = sale.server.sign_in("ann@example.org").await;
    let want = serde_json::json!({"event_id": sale.event, "seat_ids": ["B-left-1-1"]});
    let order = sale.server.post("/api/v1/seats/reserve", &buyer, want).await;
    let path = format!("/api/v1/orders/{}/pay", order.expect(201)["order_id"].as_str().unwrap());
    let paying = sale.server.post(&path, &buyer, serde_json::json!({"account": "eu"}));
    paying.await.expect(202);
    until("a page", async || !sale.account().sessions().is_empty()).await;
    let request = sale.account().sessions()[0].request.clone();
    assert_eq!(
        [&request["shopperEmail"], &request["shopperLocale"]],
        ["ann@example.org", "en-US"]
    );
    assert_eq!(request["shopperReference"].as_str().map(str::len), Some(32));
    assert!(!format!("{:?}", sale.server.backend.copy().0).contains("example.org"));
}
