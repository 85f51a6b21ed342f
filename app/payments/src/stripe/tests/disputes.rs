//! Disputes in webhooks and in the list of payments.

use ledger::Money;
use ledger::payments::DisputeStatus;

use super::*;
use crate::{Dispute, DisputeNotice};

fn dispute(status: &str, reason: &str) -> Value {
    json!({ "id": "du_1", "object": "dispute", "amount": 10_000, "currency": "eur", "payment_intent": "pi_1",
            "reason": reason, "status": status, "balance_transactions": [] })
}

#[test]
fn the_status_of_a_dispute_decides_whether_money_has_moved() {
    #[rustfmt::skip] // one row a line
    let rows = [
        ("created", "needs_response", "fraudulent", "ChargedBack 10000 fraudulent"),
        ("created", "warning_needs_response", "general", "alarm about pi_1"),
        ("closed", "warning_closed", "general", "irrelevant"),
        ("closed", "prevented", "general", "irrelevant"),
        ("funds_withdrawn", "under_review", "general", "ChargedBack 10000 general"),
        ("closed", "lost", "duplicate", "ChargedBack 10000 duplicate"),
        ("closed", "won", "duplicate", "Won 10000 duplicate"),
        ("funds_reinstated", "won", "duplicate", "Won 10000 duplicate"),
        // The buyer has reversed a debit, or the bank has not paid it.
        ("created", "lost", "debit_not_authorized", "ChargedBack 10000 debit_not_authorized"),
        ("created", "lost", "insufficient_funds", "Bounced 10000 insufficient_funds"),
    ];
    for (event, status, reason, expected) in rows {
        let kind = format!("charge.dispute.{event}");
        let found = read(&kind, &dispute(status, reason), false, b"whsec_1", NOW_S);
        assert_eq!(found, expected, "{event} {status}");
    }
}

#[tokio::test]
async fn the_order_of_a_dispute_is_looked_up_and_an_outage_is_not_taken_for_a_foreign_payment() {
    let (url, _) = server(vec![
        (RETRIEVE, 200, intent("succeeded")),
        (RETRIEVE, 200, json!({ "id": "pi_1", "metadata": {} })),
        (RETRIEVE, 500, Value::Null),
    ])
    .await;
    let gateway = gateway(&url);
    let origin = gateway.origin_of("pi_1").await.unwrap().unwrap();
    assert_eq!((&*origin.order, &*origin.key), (THIS_ORDER, THIS_KEY));
    assert_eq!(gateway.origin_of("pi_1").await, Ok(None));
    assert!(gateway.origin_of("pi_1").await.is_err());
}

#[tokio::test]
async fn the_present_state_of_a_dispute_replaces_that_of_its_webhook() {
    use DisputeStatus::{ChargedBack, Won};
    /// A dispute's balance transactions, each as amount and exchange rate. The rate is 0 for the dispute's own
    /// currency.
    type Transactions = &'static [(i64, f64)];
    #[rustfmt::skip] // one row a line
    let rows: [(&str, Transactions, _); 10] = [
        ("won", &[(-10_000, 0.0)], Some((ChargedBack, 10_000))),
        ("won", &[(-12_341, 1.234_1), (12_299, 1.229_9)], Some((Won, 10_000))),
        ("won", &[(-10_000, 0.0), (10_000, 0.0), (-10_000, 0.0)], Some((ChargedBack, 10_000))),
        ("lost", &[(-10_000, 0.0), (4_000, 0.0)], Some((ChargedBack, 6_000))),
        ("lost", &[(-12_341, 1.234_1), (4_920, 1.23)], Some((ChargedBack, 6_000))),
        ("lost", &[(-10_000, 0.0), (10_000, 0.0)], Some((Won, 10_000))),
        ("appeal_under_review", &[(-10_000, 0.0)], Some((ChargedBack, 10_000))),
        ("prevented", &[(-10_000, 0.0)], Some((ChargedBack, 10_000))),
        ("prevented", &[(-10_000, 0.0), (10_000, 0.0)], Some((Won, 10_000))),
        ("warning_closed", &[], None),
    ];
    let script = rows.map(|(status, amounts, _)| {
        let mut listed = dispute(status, "general");
        let transaction =
            |&(amount, rate): &(i64, f64)| json!({ "amount": amount, "exchange_rate": (rate > 0.0).then_some(rate) });
        listed["balance_transactions"] = amounts.iter().map(transaction).collect();
        ("GET /v1/disputes?", 200, list(&[listed]))
    });
    let (url, _) = server(script.to_vec()).await;
    let gateway = gateway(&url);
    let notice = DisputeNotice {
        reference: "pi_1".into(),
        origin: None,
        dispute: Dispute {
            id: "du_1".to_owned(),
            status: ChargedBack,
            amount: Money(10_000),
            reason: "general".to_owned(),
        },
    };
    for (status, amounts, expected) in rows {
        let found = gateway.current_dispute(&notice).await.ok();
        assert_eq!(
            found.map(|it| (it.status, it.amount.0)),
            expected,
            "{status} {amounts:?}"
        );
    }
}

#[tokio::test]
async fn the_list_states_what_banks_have_kept() {
    let mut disputed = intent("succeeded");
    disputed["latest_charge"]["disputed"] = json!(true);
    let disputes = |status, reason, amounts: &[i64]| {
        let mut listed = dispute(status, reason);
        listed["balance_transactions"] = amounts.iter().map(|it| json!({ "amount": it })).collect();
        ("GET /v1/disputes?", 200, list(&[listed]))
    };
    let (url, _) = server(vec![
        (SEARCH, 200, list(&vec![disputed; 5])),
        disputes("lost", "fraudulent", &[-10_000]),
        disputes("lost", "fraudulent", &[-10_000, 4_000]),
        disputes("won", "fraudulent", &[-10_000, 10_000]),
        disputes("warning_under_review", "fraudulent", &[]),
        disputes("lost", "insufficient_funds", &[-10_000]),
    ])
    .await;
    let page = gateway(&url).list(Timestamp(0), None).await.unwrap();
    let payments = page.payments.iter();
    let found: Vec<_> = payments
        .map(|it| (it.captured.0, it.disputed.0, it.disputes.len()))
        .collect();
    let expected = [
        (10_000, 10_000, 1),
        (10_000, 6_000, 1),
        (10_000, 0, 1),
        (10_000, 0, 0),
        (0, 0, 1),
    ];
    assert_eq!(found, expected);
}
