//! Tests of the fees and refund totals that the gateway reads from Stripe's list of payments.

use ledger::{Money, Timestamp};
use serde_json::json;

use super::*;
use crate::Fee;

/// Stripe's fee for a payment is listed in the currency in which Stripe has taken the fee. For example, a payment in
/// euros has a fee in pounds if the Stripe account is paid out in pounds.
#[tokio::test]
async fn fees_are_listed_in_the_currency_in_which_they_are_taken() {
    let mut paid = intent("succeeded");
    paid["latest_charge"] = json!({
        "refunded": false, "amount_refunded": 2_500,
        "balance_transaction": { "fee": 175, "currency": "gbp" },
    });
    let mut icelandic = intent("succeeded");
    icelandic["currency"] = json!("isk");
    icelandic["amount"] = json!(500_000);
    icelandic["latest_charge"] = json!({
        "refunded": true, "amount_refunded": 500_000,
        "balance_transaction": { "fee": 14_500, "currency": "isk" },
    });
    let reserved = intent("requires_capture");
    let bounced = json!({ "payment_method": { "type": "sepa_debit" } });
    let mut debit = intent("requires_payment_method");
    debit["last_payment_error"] = bounced;
    let list = list(&[paid, icelandic, reserved, debit]);
    let path = "GET /v1/payment_intents?";
    let (url, seen) = server(vec![(path, 200, list)]).await;
    let page = gateway(&url).list(Timestamp(1_600_000_000_000), None).await;
    let payments = page.expect("a page").payments;
    let amounts: Vec<_> = payments
        .iter()
        .map(|payment| (payment.amount.0, payment.captured.0, payment.refunded.0))
        .collect();
    let expected = [
        (10_000, 7_500, 2_500),
        (5_000, 0, 5_000),
        (10_000, 0, 0),
        (10_000, 0, 0),
    ];
    assert_eq!(amounts, expected);
    let bounced: Vec<_> = payments.iter().map(|it| it.disputes.len()).collect();
    assert_eq!(bounced, [0, 0, 0, 1]);
    let fee = |amount, currency: &str| {
        let currency = currency.to_owned();
        Some(Fee { amount, currency })
    };
    let fees: Vec<_> = payments.into_iter().map(|payment| payment.fee).collect();
    assert_eq!(fees, [fee(Money(175), "GBP"), fee(Money(145), "ISK"), None, None]);
    let request = &seen.lock().unwrap()[0];
    assert!(request.contains("&expand[]=data.latest_charge.balance_transaction"));
    assert!(request.contains("&created[gte]=1600000000"));
}
