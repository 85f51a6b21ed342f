//! Goal: the stand-in's books, reports and webhooks describe the same money, so that other tests can rely on each.
//!
//! Method: one payment goes through every kind of failure and dispute.

use serde_json::{Value, json};
use test_adyen::{API_KEY, Account, Failure, ModificationReference, NO_FUNDS};

fn post(account: &mut Account, path: &str, value: u64, mut body: Value) -> Value {
    body["merchantAccount"] = json!(account.merchant_account);
    body["amount"] = json!({"value": value, "currency": "EUR"});
    let (path, headers) = (format!("/v72/{path}"), [("x-api-key", API_KEY)]);
    let (status, answer) = account.answer("POST", &path, &headers, body.to_string().as_bytes());
    assert_eq!(status, 201, "{}", String::from_utf8_lossy(&answer));
    serde_json::from_slice(&answer).expect("JSON")
}

/// Gross credits less gross debits of a new report.
fn reported(account: &mut Account) -> i64 {
    let number = account.pay_out();
    let path = format!("/reports/download/MerchantAccount/Opera/settlement_detail_report_batch_{number}.csv");
    let (_, report) = account.answer("GET", &path, &[("x-api-key", API_KEY)], &[]);
    let report = String::from_utf8(report).expect("text");
    let cents = |cell: &str| format!("0{}", cell.replace('.', "")).parse::<i64>().expect("an amount");
    let lines = report.lines().skip(1).map(|line| Vec::from_iter(line.split(',')));
    let of_payments = lines.filter(|cells| !cells[2].is_empty());
    of_payments.map(|cells| cents(cells[11]) - cents(cells[10])).sum()
}

#[test]
fn books_reports_and_webhooks_agree_after_repetitions_and_duplicate_disputes() -> Result<(), String> {
    let account = &mut Account::new("Opera");
    account.modification_reference = ModificationReference::Omitted;
    let session =
        json!({"reference": "order", "returnUrl": "https://shop.example", "mode": "hosted", "countryCode": "NL"});
    let session = post(account, "sessions", 10_000, session);
    let page = session["url"].as_str().ok_or("no page")?;
    assert!(account.pay(page, "bcmc").is_err(), "it is for Belgium");
    let payment = account.pay(page, "ideal")?.payment;
    let refunds = format!("payments/{payment}/refunds");

    account.lacks_funds = true;
    post(account, &refunds, 3_000, json!({"reference": "call"}));
    assert_eq!(account.events()[1].reason, NO_FUNDS);
    account.lacks_funds = false;
    let refund = post(account, &refunds, 3_000, json!({"reference": "call"}));
    let refund = refund["pspReference"].as_str().ok_or("no reference")?;
    account.fail_refund_with(refund, Failure::ACQUIRER_ERROR)?;
    account.fail_capture_with(&payment, Failure::ISSUER_UNAVAILABLE)?;
    assert_eq!(reported(account), 0);

    account.recapture(&payment)?;
    account.repeat_refund(refund)?;
    account.leave_refund_uncleared(refund)?;
    account.clear_refund(refund)?;
    let first = account.open_dispute(&payment, 10_000)?;
    let duplicate = account.open_dispute(&payment, 10_000)?;
    account.reverse_dispute(&duplicate)?;
    account.reverse_dispute(&first)?;
    account.charge_back_again(&first)?;
    assert_eq!((account.payments()[0].net(), reported(account)), (-3_000, -3_000));

    let webhook: Value = serde_json::from_slice(&account.webhook(account.events())).expect("JSON");
    let item = |at: usize| &webhook["notificationItems"][at]["NotificationRequestItem"];
    let (failed, repeated, reversed) = (item(3), item(6), item(9));
    assert_eq!(failed["additionalData"]["refusalReasonCode"], "4");
    assert_eq!(failed.get("merchantReference"), None);
    assert_eq!([&failed["pspReference"], &repeated["pspReference"]], [refund; 2]);
    assert!(failed["eventDate"].as_str() < repeated["eventDate"].as_str());
    assert_eq!(reversed["pspReference"], *payment);
    assert_eq!(reversed.get("originalReference"), None);
    Ok(())
}
