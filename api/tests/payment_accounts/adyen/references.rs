//! Goal: Adyen's ids decide what a webhook is about, whatever its merchant reference is.

use ledger::payments::AttemptState;
use test_adyen::{Event, Failure, ModificationReference};

use super::{Sale, alarms};

#[tokio::test]
async fn results_are_found_with_the_reference_of_the_payment_and_without_one() {
    let kinds = [ModificationReference::Payment, ModificationReference::Omitted];
    for kind in kinds {
        let sale = Sale::start().await;
        sale.account().modification_reference = kind;
        let (ann, payment) = sale.buy(1, "visa").await;
        let own = sale.refund_ticket(&ann, &payment).await;
        sale.send_all().await;
        sale.empty_inbox().await;
        assert_eq!(ann.refunds().await, [5_000, 0, 0], "{kind:?}");
        sale.account().reverse_refund(&own.reference).unwrap();
        sale.send_all().await;
        assert_eq!(ann.refunds().await, [5_000, 0, 5_000], "{kind:?}");
        assert_eq!(ann.show().await["status"], "paid");

        let (ben, payment) = sale.buy(2, "visa").await;
        let failure = Failure::REVOKED;
        sale.account().fail_capture_with(&payment, failure).unwrap();
        sale.send_all().await;
        assert_eq!(ben.money("failed").await, 10_000, "{kind:?}");

        // The second payment of a page has no order.
        let (cem, page) = sale.open_page(3).await;
        sale.pay(&page, "ideal");
        sale.send(&sale.last_events(1)).await;
        let second = sale.account().pay_anyway(&page, "ideal").unwrap().payment;
        sale.send(&sale.last_events(1)).await;
        let reversal = sale.await_event("CANCEL_OR_REFUND", &second).await;
        sale.send(&[reversal]).await;
        let state = cem.read(|ledger, id| ledger.attempt(id, 128).map(|it| it.state));
        assert_eq!(state, Some(AttemptState::Cancelled));
        assert_eq!(cem.refunds().await, [0, 0, 0]);
    }
}

#[tokio::test]
async fn a_refund_in_the_customer_area_counts_for_its_payment_with_any_reference() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    let (ben, other) = sale.buy(2, "visa").await;
    let of_ben = sale.await_event("CAPTURE", &other).await.merchant_reference;
    let own = sale.refund_ticket(&ann, &payment).await;
    sale.send_all().await;
    for typed in ["", "Mrs Berg: row 1", &of_ben, &own.merchant_reference] {
        let refund = sale.account().refund_in_customer_area(&payment, 1_000);
        refund.unwrap();
        let mut events = sale.last_events(1);
        typed.clone_into(&mut events[0].merchant_reference);
        sale.send(&events).await;
        sale.send(&events).await;
    }
    assert_eq!(ann.refunds().await, [9_000, 0, 0]);
    assert_eq!(ben.refunds().await, [0, 0, 0]);

    // Neither the payment nor the reference is known.
    let before = alarms(&sale.server).await;
    let unknown = Event {
        original: "UNKNOWN".to_owned(),
        merchant_reference: String::new(),
        ..own
    };
    sale.send(&[unknown]).await;
    assert_eq!(alarms(&sale.server).await, before + 1);
    assert_eq!(ann.refunds().await, [9_000, 0, 0]);
}

#[tokio::test]
async fn a_refund_without_a_reference_finds_its_payment_in_the_archive() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    sale.server.archive(&sale.event).await;
    let refund = sale.account().refund_in_customer_area(&payment, 1_000);
    refund.unwrap();
    let mut events = sale.last_events(1);
    events[0].merchant_reference.clear();
    sale.send(&events).await;
    sale.empty_inbox().await;
    assert_eq!(ann.refunds().await, [1_000, 0, 0]);
}
