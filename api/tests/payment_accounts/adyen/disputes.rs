//! Goal: each chargeback and each reversal is posted once, also if amounts are equal or ids are missing.

use std::time::Duration;

use catalogue::backend::Shards;
use ledger::Money;
use ledger::payments::DisputeStatus;
use payments::Dispute;
use test_adyen::Event;

use super::Sale;

#[tokio::test]
async fn a_duplicate_chargeback_and_its_reversal_leave_one_chargeback_in_every_order() {
    let sale = Sale::start().await;
    sale.account().names_reversed_disputes = true;
    for (row, turns) in (1..).zip([[0, 1, 2], [0, 2, 1], [2, 1, 0], [1, 2, 0]]) {
        let (order, payment) = sale.buy(row, "visa").await;
        let open = || sale.account().open_dispute(&payment, 10_000).unwrap();
        let [first, duplicate] = [open(), open()];
        sale.account().reverse_dispute(&duplicate).unwrap();
        let events = sale.last_events(3);
        for _ in 0..2 {
            sale.send(&turns.map(|it| events[it].clone())).await;
            assert_eq!(order.money("charged_back").await, 10_000, "{turns:?}");
        }
        sale.account().reverse_dispute(&first).unwrap();
        sale.send_all().await;
        assert_eq!(order.money("charged_back").await, 0, "{turns:?}");
    }
}

#[tokio::test]
async fn an_early_reversal_without_an_id_covers_only_one_of_two_chargebacks() {
    let sale = Sale::start().await;
    let (order, payment) = sale.buy(1, "visa").await;
    let open = || sale.account().open_dispute(&payment, 10_000).unwrap();
    let [_, duplicate] = [open(), open()];
    sale.account().reverse_dispute(&duplicate).unwrap();
    let events = sale.last_events(3);
    for _ in 0..2 {
        sale.send(&[2, 0, 1].map(|it| events[it].clone())).await;
        assert_eq!(order.money("charged_back").await, 10_000);
    }
}

/// The reversal of the duplicate overtakes its chargeback, and wins the other one in its place. The second chargeback
/// of the duplicate must not count that reversal again.
#[tokio::test]
async fn a_second_chargeback_after_an_early_reversal_leaves_the_other_dispute_lost() {
    let sale = Sale::start().await;
    sale.account().names_reversed_disputes = true;
    for (row, turns) in (1..).zip([[0, 2, 1, 3], [0, 2, 3, 1]]) {
        let (order, payment) = sale.buy(row, "visa").await;
        let open = || sale.account().open_dispute(&payment, 4_000).unwrap();
        let [first, duplicate] = [open(), open()];
        sale.account().reverse_dispute(&duplicate).unwrap();
        sale.account().charge_back_again(&duplicate).unwrap();
        let events = sale.last_events(4);
        for _ in 0..2 {
            sale.send(&turns.map(|it| events[it].clone())).await;
            assert_eq!(order.money("charged_back").await, 8_000, "{turns:?}");
        }
        sale.account().reverse_dispute(&first).unwrap();
        sale.send_all().await;
        assert_eq!(order.money("charged_back").await, 4_000, "{turns:?}");
    }
}

#[tokio::test]
async fn every_stage_of_a_dispute_is_posted_with_its_id_without_one_and_with_new_ones() {
    for ids in ["the dispute's", "the payment's", "new"] {
        let sale = Sale::start().await;
        sale.account().names_reversed_disputes = ids != "the payment's";
        let (order, payment) = sale.buy(1, "visa").await;
        let dispute = sale.account().open_dispute(&payment, 4_000).unwrap();
        sale.account().reverse_dispute(&dispute).unwrap();
        sale.account().charge_back_again(&dispute).unwrap();
        sale.account().reverse_dispute(&dispute).unwrap();
        let mut events = sale.last_events(4);
        for (at, event) in events.iter_mut().enumerate().filter(|_| ids == "new") {
            event.reference = format!("NEW{at}");
            // With an id of its own, a reversal is no duplicate of the first one.
            if at == 3 {
                event.code = "CHARGEBACK_REVERSED";
            }
        }
        for (at, lost) in [4_000, 0, 4_000, 0].into_iter().enumerate() {
            sale.send(&events[at..=at]).await;
            sale.send(&events[..=at]).await;
            assert_eq!(order.money("charged_back").await, lost, "{ids}, {at}");
        }
    }
}

#[tokio::test]
async fn only_a_verdict_wins_a_second_chargeback_in_every_order() {
    let sale = Sale::start().await;
    for (row, (is_named, turns)) in (1..).zip([
        (true, [0, 1, 2, 3]),
        (true, [0, 1, 3, 2]),
        (true, [3, 2, 1, 0]),
        (false, [0, 1, 2, 3]),
        (false, [0, 3, 1, 2]),
    ]) {
        sale.account().names_reversed_disputes = is_named;
        let (order, payment) = sale.buy(row, "visa").await;
        let dispute = sale.account().open_dispute(&payment, 4_000).unwrap();
        sale.account().reverse_dispute(&dispute).unwrap();
        sale.account().charge_back_again(&dispute).unwrap();
        sale.account().reverse_dispute(&dispute).unwrap();
        let events = sale.last_events(4);
        let duplicate = Event {
            at_ms: events[3].at_ms + 60_000,
            ..events[1].clone()
        };
        for turn in turns {
            sale.send(&[events[turn].clone(), duplicate.clone()]).await;
            if turn == 2 && turns[3] == 3 {
                assert_eq!(order.money("charged_back").await, 4_000, "{row}");
            }
        }
        assert_eq!(order.money("charged_back").await, 0, "{row}");
    }
}

#[tokio::test]
async fn arbitrations_and_partial_reversals_are_posted_once() {
    let sale = Sale::start().await;
    sale.account().names_reversed_disputes = true;
    let (ann, payment) = sale.buy(1, "visa").await;
    sale.account().open_dispute(&payment, 4_000).unwrap();
    let first = sale.last_events(1).remove(0);
    let mut sent = vec![first.clone()];
    for (second, (code, value, lost)) in (1..).zip([
        ("CHARGEBACK_REVERSED", 3_000, 1_000),
        ("PREARBITRATION_LOST", 3_000, 4_000),
        ("SECOND_CHARGEBACK", 3_000, 4_000),
        ("SCHEME_ARBITRATION_LOST", 4_000, 4_000),
        ("SCHEME_ARBITRATION_WON", 3_000, 1_000),
        ("CHARGEBACK_REVERSED", 3_000, 1_000),
    ]) {
        sent.push(Event {
            code,
            value,
            at_ms: first.at_ms + second * 1_000,
            ..first.clone()
        });
        sale.send(&sent).await;
        assert_eq!(ann.money("charged_back").await, lost, "{code}");
    }

    let (ben, payment) = sale.buy(2, "visa").await;
    sale.account().open_dispute(&payment, 10_000).unwrap();
    let mut sent = sale.last_events(1);
    for (value, lost) in [(4_000, 6_000), (6_000, 0), (4_000, 0)] {
        sent.push(Event {
            code: "CHARGEBACK_REVERSED",
            value,
            ..sent[0].clone()
        });
        sale.send(&sent).await;
        assert_eq!(ben.money("charged_back").await, lost, "{value}");
    }
}

#[tokio::test]
async fn a_chargeback_from_before_version_7_is_found_by_its_later_reports() {
    let sale = Sale::start().await;
    sale.account().names_reversed_disputes = true;
    let (ann, payment) = sale.buy(1, "visa").await;
    let dispute = sale.account().open_dispute(&payment, 4_000).unwrap();
    let id = catalogue::text::parse_order(&ann.id).unwrap();
    // Its id was made of the payment, the amount and the stage.
    let earlier = Dispute {
        id: format!("{payment}.4000.1"),
        status: DisputeStatus::ChargedBack,
        amount: Money(4_000),
        reason: "general".to_owned(),
    };
    let (backend, report) = (&sale.server.backend, earlier.command(id, 1, None, 0, Vec::new()));
    let recorded = backend.propose(id.home(), report, Duration::from_secs(5));
    recorded.await.unwrap().outcome.unwrap();
    sale.send_all().await;
    assert_eq!(ann.money("charged_back").await, 4_000);

    backend.advance(2 * 86_400_000);
    sale.account().open_dispute(&payment, 4_000).unwrap();
    sale.send_all().await;
    assert_eq!(ann.money("charged_back").await, 8_000);
    sale.account().reverse_dispute(&dispute).unwrap();
    sale.send_all().await;
    assert_eq!(ann.money("charged_back").await, 4_000);
}
