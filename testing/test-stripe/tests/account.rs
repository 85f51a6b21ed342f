//! The stand-in against what Stripe's documentation says: each refusal with its error code, and a payment's way through
//! its states and events.

use serde_json::{Value, json};
use test_stripe::{Account, Behaviour, Call};

const VERSION: &str = "2026-09-30.endive";

fn account() -> Account {
    Account::new("sk_test_1", "pk_test_1")
}

fn call_with(account: &mut Account, headers: &str, line: &str) -> (u16, Value) {
    let (method, rest) = line.split_once(' ').expect("a method and a path");
    let (path, body) = rest.split_once(' ').unwrap_or((rest, ""));
    let answer = account.answer(&Call::new(method, path, headers, body));
    (answer.status, answer.body)
}

/// A line is `POST /path name=value&name=value`.
fn call(account: &mut Account, line: &str) -> (u16, Value) {
    let headers = format!("Authorization: Bearer sk_test_1\r\nStripe-Version: {VERSION}\r\n");
    call_with(account, &headers, line)
}

fn ok(account: &mut Account, line: &str) -> Value {
    let (status, object) = call(account, line);
    assert_eq!(status, 200, "{line}: {object}");
    object
}

/// Status, error code and parameter.
fn refused(account: &mut Account, line: &str) -> (u16, String, String) {
    let (status, body) = call(account, line);
    let text = |name: &str| body["error"][name].as_str().unwrap_or_default().to_owned();
    (status, text("code"), text("param"))
}

const PAY: &str = "POST /v1/payment_intents amount=2000&currency=eur&capture_method=manual&confirm=true&allowed_payment_method_types[]=card&payment_method=";

#[test]
fn what_the_pinned_version_refuses_is_refused_with_its_code() {
    let mut account = account();
    let begin = "POST /v1/payment_intents amount=2000&currency=eur";
    let cases = [
        (
            "&payment_method_types[0]=card",
            "payment_method_types_no_longer_supported",
            "payment_method_types",
        ),
        ("&payment_method_type=card", "parameter_unknown", "payment_method_type"),
        ("&metadata=7", "parameter_unknown", "metadata"),
        ("&confirm=yes", "parameter_invalid_empty", "confirm"),
        ("&capture_method=later", "", "capture_method"),
        ("&return_url=https://shop.example", "", "return_url"),
        (
            "&allowed_payment_method_types[]=card&excluded_payment_method_types[]=link",
            "parameters_exclusive",
            "allowed_payment_method_types",
        ),
        (
            "&allowed_payment_method_types[]=ideal",
            "payment_intent_invalid_parameter",
            "",
        ),
        ("&confirm=true", "parameter_missing", "payment_method"),
        ("&expand[]=latest_change", "", ""),
    ];
    for (more, code, param) in cases {
        let expected = (400, code.to_owned(), param.to_owned());
        assert_eq!(refused(&mut account, &format!("{begin}{more}")), expected, "{more}");
    }
    for (form, code) in [
        ("currency=eur", "parameter_missing"),
        ("amount=20.5&currency=eur", "parameter_invalid_integer"),
        ("amount=49&currency=eur", "amount_too_small"),
        ("amount=5050&currency=isk", "parameter_invalid_integer"),
        ("amount=2000&currency=EUR", ""),
    ] {
        let line = format!("POST /v1/payment_intents {form}");
        assert_eq!(refused(&mut account, &line).1, code, "{form}");
    }
    assert_eq!(
        refused(&mut account, "GET /v1/payment_intents/pi_9").1,
        "resource_missing"
    );
    assert_eq!(refused(&mut account, "GET /v1/payment_intents?limit=101").2, "limit");
    assert_eq!(refused(&mut account, "GET /v1/nothing").0, 404);
    assert!(account.intents().len() <= 1, "refused payments do not exist");
}

#[test]
fn a_confirmed_payment_is_reserved_taken_and_returned_in_parts() {
    let mut account = account();
    let token = account.token_of("4000002500003155");
    let pay = PAY.replace("payment_method=", "confirmation_token=") + &token;
    let payment = ok(&mut account, &pay);
    assert_eq!(payment["status"], "requires_action");
    assert_eq!(payment["latest_charge"], Value::Null);
    let id = payment["id"].as_str().expect("an id").to_owned();
    let capture = format!("POST /v1/payment_intents/{id}/capture");
    assert_eq!(refused(&mut account, &capture).1, "payment_intent_unexpected_state");
    assert_eq!(refused(&mut account, &pay).1, "token_already_used");
    let secret = payment["client_secret"].as_str().expect("a secret").to_owned();
    account.answer_bank(&secret, true).expect("it waits for the buyer");

    let retrieve = format!("GET /v1/payment_intents/{id}");
    let payment = ok(&mut account, &retrieve);
    assert_eq!(payment["status"], "requires_capture");
    assert!(payment["latest_charge"].is_string(), "not expanded");
    ok(&mut account, &capture);
    let expanded = format!("{retrieve}?expand[]=latest_charge.balance_transaction");
    let payment = ok(&mut account, &expanded);
    assert_eq!(payment["latest_charge"]["balance_transaction"]["fee"], 55);

    ok(
        &mut account,
        &format!("POST /v1/refunds payment_intent={id}&amount=500"),
    );
    account.refund_in_dashboard(&id, None).expect("1500 are left");
    let again = format!("POST /v1/refunds payment_intent={id}");
    assert_eq!(refused(&mut account, &again).1, "charge_already_refunded");
    let cancel = format!("POST /v1/payment_intents/{id}/cancel");
    assert_eq!(refused(&mut account, &cancel).1, "payment_intent_unexpected_state");

    let events = account.events().iter();
    let events: Vec<_> = events
        .map(|event| (event.kind, event.object["status"].clone()))
        .collect();
    let text = |text: &str| json!(text);
    assert_eq!(
        events,
        [
            ("payment_intent.created", text("requires_payment_method")),
            ("payment_intent.requires_action", text("requires_action")),
            ("charge.succeeded", text("succeeded")),
            ("payment_intent.amount_capturable_updated", text("requires_capture")),
            ("charge.captured", text("succeeded")),
            ("payment_intent.succeeded", text("succeeded")),
            ("refund.created", text("succeeded")),
            ("charge.refunded", text("succeeded")),
            ("refund.created", text("succeeded")),
            ("charge.refunded", text("succeeded")),
        ]
    );
    let refunds = account.events().iter().filter(|event| event.kind == "charge.refunded");
    let refunds: Vec<_> = refunds
        .map(|event| {
            (
                &event.object["amount"],
                &event.object["amount_refunded"],
                &event.object["refunded"],
            )
        })
        .collect();
    let (amount, part, all) = (json!(2000), json!(500), json!(2000));
    assert_eq!(
        refunds,
        [(&amount, &part, &json!(false)), (&amount, &all, &json!(true))]
    );
}

#[test]
fn banks_decline_and_refunds_fail_later() {
    let mut account = account();
    let (status, body) = call(
        &mut account,
        &format!("{PAY}pm_card_visa_chargeDeclinedInsufficientFunds"),
    );
    let error = &body["error"];
    assert_eq!(
        (status, &error["type"], &error["code"]),
        (402, &json!("card_error"), &json!("card_declined"))
    );
    assert_eq!(error["decline_code"], "insufficient_funds");
    assert_eq!(error["payment_intent"]["status"], "requires_payment_method");

    let paid = ok(&mut account, &format!("{PAY}pm_card_refundFail"));
    let id = paid["id"].as_str().expect("an id").to_owned();
    ok(&mut account, &format!("POST /v1/payment_intents/{id}/capture"));
    let refund = ok(&mut account, &format!("POST /v1/refunds payment_intent={id}"));
    assert_eq!(refund["status"], "succeeded");
    account.settle_refunds();
    let refunds = ok(&mut account, &format!("GET /v1/refunds?payment_intent={id}"));
    assert_eq!(refunds["data"][0]["status"], "failed");
    assert_eq!(account.events().last().map(|event| event.kind), Some("refund.updated"));

    account.next_behaviours.push_back(Behaviour::DecidedLater);
    let later = ok(&mut account, &format!("{PAY}pm_card_visa"));
    assert_eq!(later["status"], "processing");
    account.settle(false);
    let last = account.intents().last().map(|intent| intent.status);
    assert_eq!(last, Some("requires_payment_method"));
}

#[test]
fn a_key_is_carried_out_once_and_only_with_the_same_parameters() {
    let mut account = account();
    let headers = format!("Authorization: Bearer sk_test_1\r\nStripe-Version: {VERSION}\r\nIdempotency-Key: k\r\n");
    let mut pay = |line: &str| call_with(&mut account, &headers, line);
    // This is refused before the payment begins, so the key stays free.
    assert_eq!(pay("POST /v1/payment_intents amount=x&currency=eur").0, 400);
    let (status, first) = pay(&format!("{PAY}pm_card_chargeCustomerFail"));
    assert_eq!(status, 402);
    assert_eq!(pay(&format!("{PAY}pm_card_chargeCustomerFail")), (402, first));
    let (status, other) = pay(&format!("{PAY}pm_card_visa"));
    assert_eq!((status, &other["error"]["type"]), (400, &json!("idempotency_error")));
    assert_eq!(account.intents().len(), 1);
    account.forget_keys();
    assert_eq!(call_with(&mut account, &headers, &format!("{PAY}pm_card_visa")).0, 200);
}

#[test]
fn keys_have_rights_and_calls_have_a_version_and_limits() {
    let mut account = account();
    account.add_restricted_key("rk_test_1", &["payment_intent_write"]);
    let mut status = |key: &str, version: &str, line: &str| {
        let headers = format!("Authorization: Bearer {key}\r\nStripe-Version: {version}\r\n");
        let (status, body) = call_with(&mut account, &headers, line);
        (status, body["error"]["message"].as_str().unwrap_or_default().to_owned())
    };
    let list = "GET /v1/payment_intents";
    assert_eq!(status("rk_test_1", VERSION, list).0, 200);
    let (code, why) = status("rk_test_1", VERSION, "GET /v1/refunds");
    assert!(code == 403 && why.contains("'rak_charge_read'"), "{why}");
    assert_eq!(status("pk_test_1", VERSION, list).0, 403);
    assert_eq!(status("sk_test_2", VERSION, list).0, 401);
    assert_eq!(status("sk_test_1", "", list).0, 400);
    assert_eq!(status("sk_test_1", "2026-08-26.dahlia", list).0, 400);
    account.refused_calls = 1;
    let limited = refused(&mut account, list);
    assert_eq!((limited.0, &*limited.1), (429, "rate_limit"));
    assert_eq!(call(&mut account, list).0, 200);
}
