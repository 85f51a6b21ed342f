//! Goal: a capture or refund that Adyen may repeat suspends its order, and has the same outcome in every order of
//! delivery.

use std::sync::atomic::Ordering;

use ledger::Ledger;
use serde_json::{Value, json};
use test_adyen::{Event, Failure, ModificationReference};
use test_server::server::Answer;

use super::{Order, Sale, alarms, until};

const DAY_MS: u64 = 86_400_000;
pub(super) const ORDERS_OF_THREE: [[usize; 3]; 6] = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]];

impl Order<'_> {
    pub(super) async fn as_operator(&self) -> Value {
        let operator = self.server.token("otto", "operator").await;
        self.server.get(&self.path, &operator).await.expect(200)
    }

    /// The cause of the first open suspension, or null.
    pub(super) async fn suspension(&self) -> Value {
        self.as_operator().await["suspensions"][0]["cause"].clone()
    }
}

impl Sale {
    pub(super) async fn end_expired(&self, after_days: u64) {
        self.server.backend.advance(after_days * DAY_MS);
        ::sale::payment_notices::end_expired_suspensions(&self.server.context).await;
    }

    /// Lets Adyen write its next settlement report, and Usher read it.
    async fn decide_by_report(&self) {
        self.account().pay_out();
        ::sale::payment_notices::decide_doubtful_failures(&self.server.context).await;
    }

    /// The same with a report that is later than all webhooks so far.
    pub(super) async fn decide_by_later_report(&self) {
        self.server.backend.advance(5 * 60_000);
        self.decide_by_report().await;
    }

    /// Exchanges the tickets of an order for the same seats of another event.
    async fn exchange(&self, order: &str, event: &str) -> Answer {
        let olga = self.server.token("olga", "organizer").await;
        let path = format!("/api/v1/orders/{order}");
        let shown = self.server.get(&path, &olga).await.expect(200);
        let tickets =
            [0, 1].map(|at| json!({"ticket_id": shown["ticket_ids"][at], "seat_id": format!("B-left-1-{}", at + 1)}));
        let path = format!("/api/v1/organizer/orders/{order}/move");
        let request = json!({"event_id": event, "tickets": tickets});
        self.server.post(&path, &olga, request).await
    }
}

#[tokio::test]
async fn a_failed_capture_suspends_its_order_and_its_exchange_until_adyen_repeats_it() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    let second = sale.server.event(|_| ()).await;
    let fail = async || {
        let failure = Failure::ACQUIRER_ERROR;
        sale.account().fail_capture_with(&payment, failure).unwrap();
        sale.send_all().await;
    };
    let before = alarms(&sale.server).await;
    fail().await;
    assert_eq!(alarms(&sale.server).await, before + 1);
    assert_eq!(ann.suspension().await, "capture_failed");
    assert_eq!(ann.show().await["status"], "paid");
    let refused = sale.exchange(&ann.id, &second).await;
    refused.refused(409, "PAYMENT_SUSPENDED");

    // The repetition counts also within the second of the failure.
    sale.account().recapture(&payment).unwrap();
    let mut events = sale.last_events(2);
    events[1].at_ms = events[0].at_ms;
    sale.send(&events).await;
    assert_eq!(ann.as_operator().await["disputes"], Value::Null);
    let new = sale.exchange(&ann.id, &second).await.expect(200);
    fail().await;
    let refused = sale.exchange(new["order_id"].as_str().unwrap(), &sale.event);
    refused.await.refused(409, "PAYMENT_SUSPENDED");
}

#[tokio::test]
async fn a_second_failure_of_a_capture_suspends_in_every_order_until_a_report_shows_its_repetition() {
    let sale = Sale::start().await;
    for (row, turns) in (1..).zip(ORDERS_OF_THREE) {
        let (order, payment) = sale.buy(row, "visa").await;
        sale.account().fail_capture(&payment).unwrap();
        sale.account().recapture(&payment).unwrap();
        sale.account().fail_capture(&payment).unwrap();
        let events = sale.last_events(4);
        // A duplicate of the first success can have a later time, and is no repetition.
        let first = Event {
            at_ms: events[3].at_ms + u64::from(row % 2) * 60_000,
            ..events[0].clone()
        };
        for turn in turns {
            sale.send(&[events[turn + 1].clone(), first.clone()]).await;
        }
        assert_eq!(order.suspension().await, "capture_failed", "{turns:?}");

        sale.account().recapture(&payment).unwrap();
        sale.send(&[sale.last_events(1), events].concat()).await;
        assert_eq!(order.suspension().await, "capture_failed", "{turns:?}");
        sale.decide_by_later_report().await;
        assert_eq!(order.suspension().await, Value::Null, "{turns:?}");
        assert_eq!(order.show().await["status"], "paid");
    }
}

#[tokio::test]
async fn a_refund_counts_once_in_every_order_of_its_success_failure_and_repetition() {
    let sale = Sale::start().await;
    sale.account().modification_reference = ModificationReference::Payment;
    for (row, turns) in (1..).zip(ORDERS_OF_THREE) {
        let (order, payment) = sale.buy(row, "visa").await;
        let own = sale.refund_ticket(&order, &payment).await;
        let by_hand = sale.account().refund_in_customer_area(&payment, 1_000);
        for refund in [own.reference, by_hand.unwrap()] {
            sale.account().fail_refund(&refund).unwrap();
            sale.account().repeat_refund(&refund).unwrap();
            let mut events = sale.events();
            events.retain(|it| it.reference == refund);
            for turn in turns {
                sale.send(&events[turn..=turn]).await;
            }
            sale.empty_inbox().await;
        }
        assert_eq!(order.suspension().await, Value::Null, "{turns:?}");
        assert_eq!(order.refunds().await, [6_000, 0, 0], "{turns:?}");
    }
}

#[tokio::test]
async fn after_ten_days_a_failure_is_posted_and_a_later_repetition_is_posted_too() {
    let sale = Sale::start().await;
    let (ann, captured) = sale.buy(1, "visa").await;
    let (ben, refunded) = sale.buy(2, "visa").await;
    let own = sale.refund_ticket(&ben, &refunded).await.reference;
    let by_hand = sale.account().refund_in_customer_area(&refunded, 1_000);
    let refunds = [own, by_hand.unwrap()];
    sale.send(&sale.last_events(2)).await;
    // In the second round, the repetitions fail too.
    for round in 0..2 {
        sale.account().fail_capture(&captured).unwrap();
        for refund in &refunds {
            sale.account().fail_refund(refund).unwrap();
        }
        sale.send_all().await;
        sale.end_expired(9).await;
        assert_eq!(ann.suspension().await, "capture_failed", "{round}");
        assert_eq!(ben.suspension().await, "refund_failed", "{round}");
        assert_eq!([ann.money("failed").await, ben.money("owed").await], [0, 0]);

        // The shard has been idle since the failures.
        sale.end_expired(2).await;
        if round == 1 {
            assert_eq!(ann.suspension().await, "capture_failed");
            assert_eq!(ben.suspension().await, "refund_failed");
            sale.decide_by_report().await;
        }
        sale.send_all().await;
        for order in [&ann, &ben] {
            assert_eq!(order.suspension().await, Value::Null, "{round}");
        }
        assert_eq!(ann.as_operator().await["status"], "refunded");
        let money = async || [ann.money("failed").await, ann.money("owed").await];
        assert_eq!(money().await, [10_000, 0], "{round}");
        // The money of the refund in the Customer Area belongs to the valid ticket again.
        assert_eq!(ben.refunds().await, [5_000, 0, 5_000], "{round}");

        sale.account().recapture(&captured).unwrap();
        for refund in &refunds {
            sale.account().repeat_refund(refund).unwrap();
        }
        sale.send_all().await;
        if round == 1 {
            assert_eq!(money().await, [10_000, 0]);
            sale.decide_by_later_report().await;
        }
        assert_eq!(money().await, [0, 10_000], "{round}");
        assert_eq!(ben.refunds().await, [6_000, 0, 0], "{round}");
    }
}

#[tokio::test]
async fn a_refund_in_the_customer_area_replaces_a_failed_one_and_voids_no_other_ticket() {
    let sale = Sale::start().await;
    let mut replaced = Vec::new();
    for (row, turns) in (4..).zip(ORDERS_OF_THREE) {
        let (order, payment) = sale.buy(row, "visa").await;
        let own = sale.refund_ticket(&order, &payment).await.reference;
        sale.account().fail_refund(&own).unwrap();
        let by_hand = sale.account().refund_in_customer_area(&payment, 5_000);
        by_hand.unwrap();
        let events = sale.last_events(3);
        for turn in turns {
            sale.send(&events[turn..=turn]).await;
        }
        assert_eq!(order.suspension().await, "refund_failed", "{turns:?}");
        replaced.push(order);
    }

    // This one arrives before the refusal of Usher's refund, and has its merchant reference the second time.
    let mut refused = Vec::new();
    for row in [2, 3] {
        let (order, payment) = sale.buy(row, "visa").await;
        sale.account().refund_refusal = Some(test_adyen::NO_FUNDS.to_owned());
        order.refund(Value::Null).await;
        let refusal = sale.await_event("CANCEL_OR_REFUND", &payment).await;
        sale.account().refund_in_customer_area(&payment, 10_000).unwrap();
        let mut events = sale.last_events(2);
        match row {
            2 => events.reverse(),
            _ => events[1].merchant_reference = refusal.merchant_reference,
        }
        sale.send(&events).await;
        sale.empty_inbox().await;
        refused.push(order);
    }
    sale.end_expired(11).await;
    for order in replaced {
        assert_eq!(order.suspension().await, Value::Null);
        assert_eq!(order.refunds().await, [5_000, 0, 0]);
        assert_eq!(order.as_operator().await["status"], "paid");
    }
    for order in refused {
        assert_eq!(order.refunds().await, [10_000, 0, 0]);
    }
}

#[tokio::test]
async fn a_refund_in_the_customer_area_that_has_preempted_ushers_becomes_a_debt_when_it_fails() {
    let sale = Sale::start().await;
    for (row, turns) in (1..).zip(ORDERS_OF_THREE) {
        let (order, payment) = sale.buy(row, "ideal").await;
        let by_hand = sale.account().refund_in_customer_area(&payment, 10_000);
        let tickets = order.show().await["ticket_ids"].take();
        let request = match row % 2 {
            0 => Value::Null,
            _ => json!({"ticket_ids": [tickets[0]]}),
        };
        order.refund(request).await;
        until("refused", async || !sale.last_events(1)[0].success).await;
        sale.account().reverse_refund(&by_hand.unwrap()).unwrap();
        let events = sale.last_events(3);
        for turn in turns {
            sale.send(&events[turn..=turn]).await;
        }
        sale.empty_inbox().await;
        sale.send(&events).await;
        // The second ticket stays valid unless Usher has refunded it, or has seen the whole payment go back.
        let position = |event| turns.iter().position(|it| *it == event);
        let is_void = row % 2 == 0 || position(0) < position(2);
        let owed = if is_void { 10_000 } else { 5_000 };
        assert_eq!(order.refunds().await, [owed, 0, owed], "{turns:?}");
    }

    // The reversal of the whole payment gets only the rest. The stand-in would refuse it, so its result is rewritten.
    let (order, payment) = sale.buy(7, "ideal").await;
    let by_hand = sale.account().refund_in_customer_area(&payment, 3_000);
    order.refund(Value::Null).await;
    let rest = Event {
        success: true,
        value: 7_000,
        ..sale.await_event("CANCEL_OR_REFUND", &payment).await
    };
    let before = alarms(&sale.server).await;
    sale.send(std::slice::from_ref(&rest)).await;
    assert_eq!(order.refunds().await, [10_000, 0, 3_000]);
    assert!(order.read(Ledger::has_unknown_refund));
    sale.send(&[sale.await_event("REFUND", &payment).await]).await;
    assert_eq!(order.refunds().await, [10_000, 0, 0]);
    assert_eq!(alarms(&sale.server).await, before);
    let code = "REFUNDED_REVERSED";
    sale.send(&[Event { code, ..rest }]).await;
    assert_eq!(order.refunds().await, [10_000, 0, 7_000]);
    sale.account().reverse_refund(&by_hand.unwrap()).unwrap();
    sale.send(&sale.last_events(1)).await;
    assert_eq!(order.refunds().await, [10_000, 0, 10_000]);
}

#[tokio::test]
async fn the_debt_for_a_returned_refund_is_what_adyen_keeps_in_every_order_of_the_webhooks() {
    for is_preempted in [false, true] {
        let sale = Sale::start().await;
        for (row, turns) in (1..).zip(ORDERS_OF_THREE) {
            let (order, payment) = sale.buy(row, "ideal").await;
            let by_hand = |amount| {
                let refund = sale.account().refund_in_customer_area(&payment, amount);
                refund.unwrap();
            };
            let own = sale.refund_ticket(&order, &payment).await;
            if is_preempted {
                // A person refunds the second ticket, so Adyen refuses Usher's refund of it.
                sale.send(&sale.last_events(1)).await;
                by_hand(5_000);
                order.refund(Value::Null).await;
                until("refused", async || !sale.last_events(1)[0].success).await;
            }
            sale.account().reverse_refund(&own.reference).unwrap();
            if !is_preempted {
                by_hand(10_000);
            }
            let events = sale.last_events(3);
            for turn in turns {
                sale.send(&events[turn..=turn]).await;
            }
            sale.empty_inbox().await;
            sale.send(&events).await;
            let (story, kept) = ((is_preempted, turns), sale.books(&payment).1);
            assert_eq!(order.refunds().await, [10_000, 0, kept], "{story:?}");
        }
    }
}

#[tokio::test]
async fn a_duplicate_failure_with_a_later_time_never_expires_and_a_report_ends_it() {
    let sale = Sale::start().await;
    let mut orders = Vec::new();
    for (row, turns) in (1..).zip(ORDERS_OF_THREE) {
        let (order, payment) = sale.buy(row, "visa").await;
        let refund = sale.refund_ticket(&order, &payment).await.reference;
        sale.send_all().await;
        sale.account().fail_capture(&payment).unwrap();
        sale.account().fail_refund(&refund).unwrap();
        let failures = sale.last_events(2);
        sale.account().recapture(&payment).unwrap();
        sale.account().repeat_refund(&refund).unwrap();
        let mut duplicates = failures.clone();
        for duplicate in &mut duplicates {
            duplicate.at_ms += 60_000;
        }
        let batches = [failures, sale.last_events(2), duplicates];
        for turn in turns {
            sale.send(&batches[turn]).await;
        }
        orders.push(order);
    }
    // This report is older than the duplicates.
    sale.decide_by_report().await;
    sale.end_expired(11).await;
    let before = alarms(&sale.server).await;
    ::sale::payment_notices::decide_doubtful_failures(&sale.server.context).await;
    assert_eq!(alarms(&sale.server).await, before + 12);

    sale.decide_by_report().await;
    for order in orders {
        assert_eq!(order.suspension().await, Value::Null);
        assert_eq!(order.as_operator().await["status"], "paid");
        assert_eq!(order.refunds().await, [5_000, 0, 0]);
    }
}

#[tokio::test]
async fn the_repetition_of_a_refund_that_a_person_has_replaced_is_a_loss() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    ann.refund(Value::Null).await;
    let own = sale.await_event("CANCEL_OR_REFUND", &payment).await.reference;
    sale.account().fail_refund(&own).unwrap();
    sale.send_all().await;
    sale.account().refund_in_customer_area(&payment, 10_000).unwrap();
    sale.send_all().await;
    sale.account().repeat_refund(&own).unwrap();
    sale.send_all().await;
    assert_eq!(ann.suspension().await, Value::Null);
    let money = async || [ann.read(Ledger::excess_refunds).0, ann.money("owed").await];
    assert_eq!(money().await, [10_000, 0]);

    sale.account().reverse_refund(&own).unwrap();
    sale.send_all().await;
    assert_eq!(money().await, [0, 0]);
}

#[tokio::test]
async fn a_failed_refund_in_the_customer_area_takes_back_only_its_own_amount() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    let refund = async |amount| {
        sale.server.backend.advance(1_000);
        let made = sale.account().refund_in_customer_area(&payment, amount);
        sale.send_all().await;
        made.unwrap()
    };
    let send_back = async |refund: String| {
        sale.account().reverse_refund(&refund).unwrap();
        sale.send_all().await;
    };
    send_back(refund(1_000).await).await;
    let second = refund(1_500).await;
    refund(1_400).await;
    send_back(second).await;
    assert_eq!(ann.refunds().await, [1_400, 0, 0]);
}

#[tokio::test]
async fn a_chargeback_replaces_a_failed_refund() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    let own = sale.refund_ticket(&ann, &payment).await.reference;
    sale.account().fail_refund(&own).unwrap();
    sale.account().charge_back(&payment, 5_000).unwrap();
    sale.send(&sale.last_events(3)).await;
    sale.end_expired(11).await;
    assert_eq!(ann.suspension().await, Value::Null);
    assert_eq!([ann.money("charged_back").await, ann.money("owed").await], [5_000, 0]);
}

#[tokio::test]
async fn nothing_is_owed_if_a_capture_and_its_refund_both_fail() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    let own = sale.refund_ticket(&ann, &payment).await.reference;
    sale.send_all().await;
    sale.account().fail_capture(&payment).unwrap();
    sale.account().fail_refund(&own).unwrap();
    sale.send(&sale.last_events(2)).await;
    sale.end_expired(11).await;
    assert_eq!(ann.suspension().await, Value::Null);
    assert_eq!([ann.money("failed").await, ann.money("owed").await], [10_000, 0]);
}

#[tokio::test]
async fn a_suspension_does_not_expire_while_its_repetition_is_in_the_inbox() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    sale.account().fail_capture(&payment).unwrap();
    sale.send_all().await;
    sale.account().recapture(&payment).unwrap();
    let loses = &sale.server.backend.loses_next_proposal;
    loses.store(true, Ordering::SeqCst);
    let repetition = sale.last_events(1);
    let body = sale.account().webhook(&repetition);
    sale.post(body).await.expect(200);
    sale.end_expired(11).await;
    assert_eq!(ann.suspension().await, "capture_failed");
    sale.empty_inbox().await;
    assert_eq!(ann.suspension().await, Value::Null);
    assert_eq!(ann.money("failed").await, 0);
}
