//! Tests of the Stripe gateway against scripted responses and webhooks in Stripe's format. They cover timeouts, errors,
//! rate limits, pending refunds and disputes.

mod books;
pub(super) mod contract;
mod disputes;
mod parameters;
mod reading;
pub(crate) mod standin;

use std::sync::{Arc, Mutex};

use http::{HeaderMap, HeaderValue};
use ledger::payments::{ActionUrl, PaymentStep};
use ledger::{Money, Timestamp};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;

use super::{KEY, ORDER, PROVIDER, VERSION};
use crate::{
    GatewayAnswer, LookUp, Notice, NoticeRequest, PaymentCall, PaymentGateway, ProviderSettings, ProviderState,
    webhook_signature,
};

const THIS_ORDER: &str = "018f0000-0000-7000-8000-000000000001";
const THIS_KEY: &str = "the-key";

/// One scripted call to the fake Stripe server: the expected HTTP request line, and the status and body of the
/// response. With status 0, the server closes the connection without a response.
type Exchange = (&'static str, u16, Value);

/// Starts a fake Stripe server that answers requests with the scripted responses, one after another, and records the
/// full text of each request.
async fn server(script: Vec<Exchange>) -> (String, Arc<Mutex<Vec<String>>>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let seen = Arc::new(Mutex::new(Vec::new()));
    let noted = seen.clone();
    tokio::spawn(async move {
        let mut script = script.into_iter();
        while let Ok((mut stream, _)) = listener.accept().await {
            while let Some(request) = read_request(&mut stream).await {
                noted.lock().unwrap().push(request);
                let Some((_, status @ 1.., body)) = script.next() else {
                    break;
                };
                let body = body.to_string();
                let length = body.len();
                let answer = format!("HTTP/1.1 {status} X\r\nContent-Length: {length}\r\n\r\n{body}");
                stream.write_all(answer.as_bytes()).await.unwrap();
            }
        }
    });
    (url, seen)
}

async fn read_request(stream: &mut tokio::net::TcpStream) -> Option<String> {
    let mut text = String::new();
    loop {
        let mut bytes = [0; 4096];
        let count = stream.read(&mut bytes).await.ok()?;
        text.push_str(std::str::from_utf8(&bytes[..count]).ok()?);
        if let Some((head, body)) = text.split_once("\r\n\r\n") {
            let length = head.split("\r\n").find_map(|line| {
                let (name, value) = line.split_once(": ")?;
                let is_length = name.eq_ignore_ascii_case("content-length");
                is_length.then(|| value.parse::<usize>().ok())?
            });
            if body.len() >= length.unwrap_or(0) {
                return Some(text);
            }
        }
        if count == 0 {
            return None;
        }
    }
}

fn gateway(url: &str) -> Arc<dyn PaymentGateway> {
    gateway_with(url, &["card", "ideal", "sepa_debit"])
}

fn gateway_with(url: &str, methods: &[&str]) -> Arc<dyn PaymentGateway> {
    let settings = ProviderSettings {
        methods: Some(methods.iter().map(|&name| name.to_owned()).collect()),
        url: Some(url.to_owned()),
        secret_key: Some("sk_test_1".to_owned()),
        publishable_key: Some("pk_test_1".to_owned()),
        webhook_secrets: vec![b"whsec_1".to_vec()],
        shop_url: "https://shop.example".to_owned(),
        ..ProviderSettings::default()
    };
    let opened = (PROVIDER.open)(&settings);
    opened.unwrap_or_else(|error| panic!("{error}"))
}

fn call(reference: &str, is_old: bool) -> PaymentCall {
    PaymentCall {
        key: THIS_KEY.to_owned(),
        order: THIS_ORDER.to_owned(),
        amount: Money(10_000),
        currency: "EUR".to_owned(),
        method: "ctoken_1".to_owned(),
        reference: reference.into(),
        is_old,
        ..PaymentCall::default()
    }
}

fn intent(status: &str) -> Value {
    json!({
        "id": "pi_1", "object": "payment_intent", "amount": 10_000, "currency": "eur",
        "status": status, "client_secret": "pi_1_secret_2", "created": 1_700_000_000,
        "metadata": { ORDER: THIS_ORDER, KEY: THIS_KEY },
        "latest_charge": { "id": "ch_1", "refunded": false, "amount_refunded": 0 },
    })
}

fn refunded_intent() -> Value {
    let mut intent = intent("succeeded");
    intent["latest_charge"]["refunded"] = json!(true);
    intent
}

/// A payment by SEPA direct debit.
fn debit(status: &str) -> Value {
    let mut intent = intent(status);
    intent["latest_charge"]["payment_method_details"] = json!({ "type": "sepa_debit" });
    intent
}

fn error(kind: &str, code: &str) -> Value {
    json!({ "error": { "type": kind, "code": code } })
}

fn list(objects: &[Value]) -> Value {
    json!({ "object": "list", "has_more": false, "data": objects })
}

fn refund(status: &str) -> Value {
    json!({ "id": "re_1", "object": "refund", "status": status, "amount": 10_000, "currency": "eur",
            "metadata": { KEY: THIS_KEY }, "payment_intent": "pi_1", "failure_reason": "lost_or_stolen_card" })
}

fn done() -> GatewayAnswer {
    GatewayAnswer::Done {
        reference: "pi_1".into(),
    }
}

fn accepted() -> GatewayAnswer {
    GatewayAnswer::Accepted {
        reference: "pi_1".into(),
    }
}

fn refused(reason: &str) -> GatewayAnswer {
    GatewayAnswer::Refused {
        reason: reason.to_owned(),
    }
}

const CREATE: &str = "POST /v1/payment_intents ";
const SEARCH: &str = "GET /v1/payment_intents?limit=100&expand[]=data.latest_charge ";
const RETRIEVE: &str = "GET /v1/payment_intents/pi_1?";
const CAPTURE: &str = "POST /v1/payment_intents/pi_1/capture ";
const CANCEL: &str = "POST /v1/payment_intents/pi_1/cancel ";
const RETURN: &str = "POST /v1/refunds ";

#[rustfmt::skip] // one row a line
fn rows() -> Vec<(PaymentStep, Vec<Exchange>, GatewayAnswer)> {
    use GatewayAnswer::Unknown;
    use PaymentStep::{Authorize, Cancel, Capture, Refund};
    let null = Value::Null;
    let mut cancelled = refund("canceled");
    cancelled["failure_reason"] = json!("merchant_request");
    let declined = json!({ "error": { "type": "card_error", "code": "card_declined", "decline_code": "insufficient_funds" } });
    let url = ActionUrl(format!("https://shop.example/o/{THIS_ORDER}/bank#pi_1_secret_2"));
    let mut other_amount = intent("requires_capture");
    other_amount["amount"] = json!(1);
    vec![
        (Authorize, vec![(CREATE, 200, intent("requires_capture"))], done()),
        (Authorize, vec![(CREATE, 200, intent("requires_action"))], GatewayAnswer::BuyerMustAct { reference: "pi_1".into(), url }),
        (Authorize, vec![(CREATE, 200, intent("processing")), (RETRIEVE, 200, intent("processing"))], accepted()),
        (Authorize, vec![(CREATE, 200, intent("processing")), (RETRIEVE, 200, debit("processing"))], done()),
        (Authorize, vec![(CREATE, 200, intent("succeeded"))], done()),
        (Authorize, vec![(CREATE, 200, intent("requires_payment_method"))], accepted()),
        (Authorize, vec![(CREATE, 200, intent("a_new_state"))], Unknown),
        (Authorize, vec![(CREATE, 200, other_amount)], Unknown),
        (Authorize, vec![(CREATE, 200, null.clone())], Unknown),
        (Authorize, vec![(CREATE, 402, declined)], refused("insufficient_funds")),
        (Authorize, vec![(CREATE, 400, error("invalid_request_error", "amount_too_small"))], refused("amount_too_small")),
        (Authorize, vec![(CREATE, 404, error("invalid_request_error", "resource_missing"))], refused("resource_missing")),
        (Authorize, vec![(CREATE, 404, null.clone())], Unknown),
        (Authorize, vec![(CREATE, 400, error("idempotency_error", "parameters_differ")), (SEARCH, 200, list(&[intent("requires_capture")]))], done()),
        (Authorize, vec![(CREATE, 401, error("invalid_request_error", "api_key_expired"))], Unknown),
        (Authorize, vec![(CREATE, 409, error("idempotency_error", "in_use"))], Unknown),
        (Authorize, vec![(CREATE, 403, error("invalid_request_error", "more_permissions_required"))], Unknown),
        (Authorize, vec![(CREATE, 429, error("rate_limit_error", "lock_timeout")), (CREATE, 200, intent("requires_capture"))], done()),
        (Authorize, vec![(CREATE, 0, null.clone()), (CREATE, 200, intent("requires_capture"))], done()),
        (Authorize, vec![(CREATE, 0, null.clone()), (CREATE, 0, null.clone())], Unknown),
        (Authorize, vec![(CREATE, 500, null.clone()), (SEARCH, 200, list(&[intent("requires_capture")]))], done()),
        (Authorize, vec![(CREATE, 500, null.clone()), (SEARCH, 500, null.clone())], Unknown),
        (Authorize, vec![(CREATE, 500, null.clone()), (SEARCH, 200, list(&[])), (CREATE, 500, null.clone()), (SEARCH, 200, list(&[]))], refused("provider_error")),
        (Capture, vec![(CAPTURE, 200, intent("succeeded"))], done()),
        (Capture, vec![(CAPTURE, 500, null.clone())], Unknown),
        (Capture, vec![(CAPTURE, 400, error("invalid_request_error", "payment_intent_unexpected_state")), (RETRIEVE, 200, intent("succeeded"))], done()),
        (Capture, vec![(CAPTURE, 400, error("invalid_request_error", "payment_intent_unexpected_state")), (RETRIEVE, 200, intent("canceled"))], refused("not_capturable")),
        (Capture, vec![(CAPTURE, 400, error("invalid_request_error", "payment_intent_unexpected_state")), (RETRIEVE, 200, debit("processing"))], done()),
        (Cancel, vec![(CANCEL, 200, intent("canceled"))], done()),
        (Cancel, vec![(CANCEL, 400, error("invalid_request_error", "payment_intent_unexpected_state")), (RETRIEVE, 200, intent("succeeded"))], refused("captured")),
        (Refund, vec![(RETURN, 200, refund("succeeded"))], done()),
        (Refund, vec![(RETURN, 200, refund("pending"))], accepted()),
        (Refund, vec![(RETURN, 200, refund("requires_action"))], accepted()),
        (Refund, vec![(RETURN, 200, refund("failed"))], refused("lost_or_stolen_card")),
        (Refund, vec![(RETURN, 200, cancelled)], refused("merchant_request")),
        (Refund, vec![(RETURN, 200, null.clone())], Unknown),
        (Refund, vec![(RETURN, 500, null)], Unknown),
        (Refund, vec![(RETURN, 400, error("idempotency_error", "parameters_differ"))], Unknown),
        (Refund, vec![(RETURN, 400, error("invalid_request_error", "charge_disputed"))], refused("charge_disputed")),
        // People have returned a part, or all, in the dashboard. The next read finds that refund.
        (Refund, vec![(RETURN, 400, error("invalid_request_error", "amount_too_large"))], refused("amount_too_large")),
        (Refund, vec![(RETURN, 400, error("invalid_request_error", "charge_already_refunded"))], refused("charge_already_refunded")),
    ]
}

/// Asserts that the requests that the fake Stripe server has received (`seen`) match the expected request lines
/// (`script`). Only a request that creates a payment or a refund may have an idempotency key.
fn check_requests(about: &str, script: &[&str], seen: &[String]) {
    assert_eq!(script.len(), seen.len(), "{about}: {seen:#?}");
    for (expected, request) in script.iter().zip(seen) {
        assert!(request.starts_with(expected), "{about}: {request}");
        assert!(request.contains("Authorization: Bearer sk_test_1\r\n"));
        assert!(request.contains(&format!("Stripe-Version: {VERSION}\r\n")));
        let has_key = request.contains(&format!("Idempotency-Key: {THIS_KEY}\r\n"));
        let creates = request.starts_with(CREATE) || request.starts_with(RETURN);
        assert_eq!(has_key, creates, "{about}: {request}");
    }
}

#[tokio::test]
async fn every_answer_of_stripe_is_understood() {
    for (number, (step, script, expected)) in rows().into_iter().enumerate() {
        let lines: Vec<&str> = script.iter().map(|(line, ..)| *line).collect();
        let (url, seen) = server(script).await;
        let (gateway, call) = match step {
            PaymentStep::Authorize => (gateway(&url), call("", false)),
            _ => (gateway(&url), call("pi_1", false)),
        };
        let answer = match step {
            PaymentStep::Authorize => gateway.authorize(&call).await,
            PaymentStep::Capture => gateway.capture(&call).await,
            PaymentStep::Cancel => gateway.cancel(&call).await,
            PaymentStep::Refund => gateway.refund(&call).await,
        };
        let about = format!("row {number}, {step:?}");
        assert_eq!(answer, expected, "{about}");
        check_requests(&about, &lines, &seen.lock().unwrap());
    }
}

#[tokio::test]
async fn a_refused_refund_of_all_that_is_left_is_explained_by_its_payment() {
    let mut bounced = intent("requires_payment_method");
    bounced["last_payment_error"] = json!({ "payment_method": { "type": "sepa_debit" } });
    for (code, payment, expected) in [
        ("charge_already_refunded", refunded_intent(), done()),
        ("charge_disputed", intent("succeeded"), refused("charge_disputed")),
        // A debit that has bounced was not refunded.
        ("payment_intent_unexpected_state", bounced, refused("payment_bounced")),
    ] {
        let refusal = error("invalid_request_error", code);
        let (url, seen) = server(vec![(RETURN, 400, refusal), (RETRIEVE, 200, payment)]).await;
        let whole = PaymentCall {
            amount: Money::ZERO,
            ..call("pi_1", false)
        };
        assert_eq!(gateway(&url).refund(&whole).await, expected, "{code}");
        check_requests(code, &[RETURN, RETRIEVE], &seen.lock().unwrap());
    }
    // The payment belongs to a former account.
    let missing = error("invalid_request_error", "resource_missing");
    let (url, _) = server(vec![(RETURN, 400, missing.clone()), (RETRIEVE, 404, missing)]).await;
    let whole = PaymentCall {
        amount: Money::ZERO,
        ..call("pi_1", false)
    };
    assert_eq!(gateway(&url).refund(&whole).await, refused("resource_missing"));
}

#[tokio::test]
async fn a_payment_is_looked_up_without_a_second_one() {
    let found = |state| match state {
        None => "absent".to_owned(),
        Some(state) => format!("{state:?}"),
    };
    let authorized = Some(ProviderState::Authorized);
    let created = intent("requires_capture");
    let rows = [
        ("pi_1", false, vec![(RETRIEVE, 200, created.clone())], authorized),
        (
            "pi_1",
            false,
            vec![(RETRIEVE, 404, error("invalid_request_error", "resource_missing"))],
            None,
        ),
        // The stored answer says what the payment was; it has been cancelled since.
        (
            "",
            false,
            vec![(CREATE, 200, created.clone()), (RETRIEVE, 200, intent("canceled"))],
            Some(ProviderState::Cancelled),
        ),
        // Stripe may have forgotten the key, so the call that creates a payment is not repeated.
        ("", true, vec![(SEARCH, 200, list(&[created]))], authorized),
        ("", true, vec![(SEARCH, 200, list(&[]))], None),
    ];
    for (reference, is_old, script, expected) in rows {
        let lines: Vec<&str> = script.iter().map(|(line, ..)| *line).collect();
        let (url, seen) = server(script).await;
        let answer = gateway(&url).look_up(&call(reference, is_old)).await;
        let state = match answer {
            LookUp::Found(payment) => Some(payment.state),
            LookUp::Absent => None,
            LookUp::Unknown => panic!("{lines:?}: unknown"),
        };
        assert_eq!(found(state), found(expected), "{lines:?}");
        check_requests("look up", &lines, &seen.lock().unwrap());
    }
}

#[tokio::test]
async fn a_404_without_stripes_error_does_not_prove_that_a_payment_is_absent() {
    let (url, _) = server(vec![(RETRIEVE, 404, Value::Null)]).await;
    let answer = gateway(&url).look_up(&call("pi_1", false)).await;
    assert!(matches!(answer, LookUp::Unknown));
}

const NOW_S: u64 = 1_700_000_000;

/// Sends a signed webhook to the gateway, and describes the resulting notice or refusal as a text that tests compare.
fn read(kind: &str, object: &Value, is_live: bool, secret: &[u8], sent_s: u64) -> String {
    let event = json!({ "id": "evt_1", "object": "event", "type": kind, "livemode": is_live,
                        "data": { "object": object } });
    let body = event.to_string();
    let signature = webhook_signature(secret, sent_s, body.as_bytes());
    let mut headers = HeaderMap::new();
    let signature = HeaderValue::from_str(&signature).unwrap();
    headers.insert("stripe-signature", signature);
    let notice = gateway("http://127.0.0.1:9").read_notices(NoticeRequest {
        headers: &headers,
        body: body.as_bytes(),
        now: Timestamp(NOW_S * 1_000),
    });
    match notice.map(|mut all| all.remove(0)) {
        Ok(Notice::Payment(notice)) => {
            assert_eq!((&*notice.order, &*notice.key), (THIS_ORDER, THIS_KEY));
            assert_eq!(notice.price, Some((ledger::Money(10_000), "EUR".to_owned())));
            assert_eq!(notice.payment.reference, "pi_1");
            let returned = notice.refunded.map(|amount| format!(", {amount} returned"));
            let state = match notice.payment.bounce {
                Some(_) => "bounced",
                None => notice.payment.state.name(),
            };
            state.to_owned() + &returned.unwrap_or_default()
        }
        Ok(Notice::Dispute(notice)) => {
            assert_eq!((&*notice.reference, &*notice.dispute.id), ("pi_1", "du_1"));
            let dispute = notice.dispute;
            format!("{:?} {} {}", dispute.status, dispute.amount, dispute.reason)
        }
        Ok(Notice::Changed { reference, .. }) => format!("read {reference}"),
        Ok(Notice::Alarm { about, .. }) => format!("alarm about {about}"),
        Ok(Notice::Irrelevant) => "irrelevant".to_owned(),
        Ok(other) => format!("{other:?}"),
        Err(error) => format!("refused: {}", error.field.unwrap_or("signature")),
    }
}

#[test]
fn webhooks_are_believed_only_if_they_are_signed_new_and_of_the_same_mode() {
    let charge = |refunded: bool, amount: u64| {
        json!({
            "id": "ch_1", "payment_intent": "pi_1", "refunded": refunded, "amount": 10_000, "amount_refunded": amount,
            "currency": "eur", "metadata": { ORDER: THIS_ORDER, KEY: THIS_KEY },
        })
    };
    let stranger = json!({ "id": "pi_2", "status": "succeeded", "metadata": {} });
    let by_hand = json!({ "id": "re_2", "payment_intent": "pi_1", "metadata": {} });
    let good = |kind, object: &Value| read(kind, object, false, b"whsec_1", NOW_S);
    let created = "payment_intent.amount_capturable_updated";
    let authorized = intent("requires_capture");
    assert_eq!(good(created, &authorized), "authorized");
    let succeeded = good("payment_intent.succeeded", &intent("succeeded"));
    assert_eq!(succeeded, "captured");
    // A new payment has the same status as a declined one, and the event may arrive after the buyer has confirmed.
    let new = intent("requires_payment_method");
    assert_eq!(good("payment_intent.created", &new), "irrelevant");
    let waits = intent("requires_action");
    assert_eq!(good("payment_intent.requires_action", &waits), "irrelevant");
    let mut failed = new;
    failed["last_payment_error"] = json!({ "payment_method": { "type": "card" } });
    assert_eq!(good("payment_intent.payment_failed", &failed), "declined");
    failed["last_payment_error"] = json!({ "payment_method": { "type": "sepa_debit" } });
    let returned = good("payment_intent.payment_failed", &failed);
    assert_eq!(returned, "bounced, 10000 returned");
    let all = good("charge.refunded", &charge(true, 10_000));
    assert_eq!(all, "refunded, 10000 returned");
    let part = good("charge.refunded", &charge(false, 4_000));
    assert_eq!(part, "captured, 4000 returned");
    assert_eq!(good("payment_intent.succeeded", &stranger), "irrelevant");
    assert_eq!(good("customer.created", &stranger), "irrelevant");
    assert_eq!(good("charge.dispute.created", &by_hand), "alarm about pi_1");
    // The event of the charge follows, with the sum of all refunds.
    assert_eq!(good("refund.created", &by_hand), "irrelevant");
    assert_eq!(good("refund.failed", &refund("failed")), "read pi_1");
    assert_eq!(good("refund.failed", &by_hand), "read pi_1");
    assert_eq!(good("refund.failed", &stranger), "irrelevant");
    assert_eq!(good("refund.updated", &refund("canceled")), "read pi_1");
    assert_eq!(good("refund.updated", &refund("succeeded")), "irrelevant");
    assert_eq!(good(created, &intent("a_new_state")), "refused: status");
    assert_eq!(good(created, &json!(7)), "refused: type");

    let bad = |is_live, secret, sent_s| read(created, &authorized, is_live, secret, sent_s);
    assert_eq!(bad(true, b"whsec_1", NOW_S), "refused: livemode");
    assert_eq!(bad(false, b"whsec_2", NOW_S), "refused: signature");
    assert_eq!(bad(false, b"whsec_1", NOW_S - 301), "refused: signature");
}
