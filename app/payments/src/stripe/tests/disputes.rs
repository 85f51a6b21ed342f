//! Disputes in webhooks and in the list of payments.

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
    let rows: [(&str, &[i64], _); 8] = [
        ("won", &[-10_000], Some(Won)),
        ("won", &[-10_000, 9_900], Some(Won)),
        ("won", &[-10_000, 10_000, -10_000], Some(ChargedBack)),
        ("lost", &[-10_000, 10_000, -10_000], Some(ChargedBack)),
        ("appeal_under_review", &[-10_000], Some(ChargedBack)),
        ("prevented", &[-10_000], Some(ChargedBack)),
        ("prevented", &[-10_000, 10_000], Some(Won)),
        ("warning_closed", &[], None),
    ];
    let script = rows.map(|(status, amounts, _)| {
        let mut listed = dispute(status, "general");
        let transactions = amounts.iter().map(|amount| json!({ "amount": amount }));
        listed["balance_transactions"] = transactions.collect();
        ("GET /v1/disputes?", 200, list(&[listed]))
    });
    let (url, _) = server(script.to_vec()).await;
    let gateway = gateway(&url);
    let notice = DisputeNotice {
        reference: "pi_1".to_owned(),
        origin: None,
        dispute: Dispute {
            id: "du_1".to_owned(),
            status: ChargedBack,
            amount: 10_000,
            reason: "general".to_owned(),
        },
    };
    for (status, amounts, expected) in rows {
        let found = gateway.current_dispute(&notice).await.ok();
        assert_eq!(found.map(|it| it.status), expected, "{status} {amounts:?}");
    }
}

#[tokio::test]
async fn the_list_states_what_banks_have_kept() {
    let mut disputed = intent("succeeded");
    disputed["latest_charge"]["disputed"] = json!(true);
    let disputes = |status, reason| ("GET /v1/disputes?", 200, list(&[dispute(status, reason)]));
    let (url, _) = server(vec![
        (SEARCH, 200, list(&vec![disputed; 4])),
        disputes("lost", "fraudulent"),
        disputes("won", "fraudulent"),
        disputes("warning_under_review", "fraudulent"),
        disputes("lost", "insufficient_funds"),
    ])
    .await;
    let page = gateway(&url).list(Timestamp(0), None).await.unwrap();
    let payments = page.payments.iter();
    let found: Vec<_> = payments
        .map(|it| (it.captured, it.disputed, it.disputes.len()))
        .collect();
    let expected = [
        (10_000, 10_000, 1),
        (10_000, 0, 1),
        (10_000, 0, 0),
        (0, 0, 1),
    ];
    assert_eq!(found, expected);
}
