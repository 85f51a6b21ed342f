//! Goal: a shard without a leader makes no webhook fail, and its webhooks are applied when it has one again.

use catalogue::text;
use test_adyen::ModificationReference;

use super::Sale;

#[tokio::test]
async fn webhooks_of_a_shard_without_a_leader_are_stored_and_applied_later() {
    let sale = Sale::start().await;
    sale.account().modification_reference = ModificationReference::Omitted;
    let (ann, page) = sale.open_page(1).await;
    let home = text::parse_order(&ann.id).unwrap().home();
    sale.server.backend.lag(home, 5_000);
    let payment = sale.pay(&page, "ideal").payment;
    // Its payment is in no ledger yet, and it has no merchant reference.
    let refund = sale.account().refund_in_customer_area(&payment, 1_000);
    refund.unwrap();
    let mut events = sale.events();
    events[1].merchant_reference.clear();
    events.reverse();
    let body = sale.account().webhook(&events);
    for _ in 0..2 {
        sale.post(body.clone()).await.expect(200);
        sale.apply_stored().await;
        assert_eq!(sale.stored(), 2);
    }
    sale.server.backend.has_caught_up(home);
    assert_eq!(ann.show().await["status"], "action_required");
    sale.empty_inbox().await;
    assert_eq!(ann.show().await["status"], "paid");
    assert_eq!(ann.refunds().await, [1_000, 0, 0]);
}

#[tokio::test]
async fn a_stored_webhook_that_matches_nothing_holds_up_no_other() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    sale.account().charge_back(&payment, 4_000).unwrap();
    sale.account().reverse_chargeback(&payment).unwrap();
    let events = sale.last_events(2);
    let mut foreign = events[0].clone();
    (foreign.original, foreign.merchant_reference) = ("OTHER".to_owned(), String::new());
    // The reversal is recorded, although it comes after the foreign event and before its own chargeback.
    sale.send(&[foreign, events[1].clone()]).await;
    assert_eq!(sale.stored(), 1);
    sale.send(&events[..1]).await;
    assert_eq!((sale.stored(), ann.money("charged_back").await), (1, 0));
}
