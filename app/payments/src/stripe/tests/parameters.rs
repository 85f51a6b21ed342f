//! Tests of the parameters that the gateway sends to Stripe, and that the checkout page gives to Stripe's form.

use ledger::Money;
use ledger::payments::PaymentStep;
use serde_json::json;

use super::*;
use crate::{Checkout, NotPayable, Purchase};

/// The fields of the body of a request, sorted.
fn fields(request: &str) -> Vec<String> {
    let (_, body) = request.split_once("\r\n\r\n").expect("a body");
    let mut fields: Vec<String> = body.split('&').map(str::to_owned).collect();
    fields.sort();
    fields
}

/// Authorizes the payment `paid` at a test server, and returns the form fields that the gateway has sent.
async fn created(methods: &[&str], paid: PaymentCall) -> Vec<String> {
    let mut answer = intent("requires_capture");
    answer["currency"] = json!(paid.currency.to_lowercase());
    let (url, seen) = server(vec![(CREATE, 200, answer)]).await;
    gateway_with(&url, methods).authorize(&paid).await;
    let seen = seen.lock().unwrap();
    fields(&seen[0])
}

#[tokio::test]
async fn a_card_is_reserved_first_and_no_parameter_is_sent_that_this_version_refuses() {
    let sent = created(&["card"], call("", false)).await;
    let back = format!("return_url=https%3A%2F%2Fshop.example%2Fo%2F{THIS_ORDER}%3Fback%3D1");
    let expected = [
        "allowed_payment_method_types[0]=card",
        "amount=10000",
        "confirm=true",
        "confirmation_token=ctoken_1",
        "currency=eur",
        "metadata[usher_key]=the-key",
        &format!("metadata[usher_order]={THIS_ORDER}"),
        "payment_method_options[card][capture_method]=manual",
        &back,
        "use_stripe_sdk=true",
    ];
    assert_eq!(sent, expected);
}

/// A payment that an earlier release has begun has no buyer, so its repetition has the parameters above.
#[tokio::test]
async fn a_payment_carries_the_buyer_that_was_stored_with_its_method() {
    let stored = crate::method_with_buyer("ctoken_1".to_owned(), ledger::BuyerId(7));
    let (method, buyer) = crate::payer::split_buyer(&stored);
    assert_eq!(crate::payer::split_buyer(method), ("ctoken_1", None));
    let paid = PaymentCall {
        buyer,
        ..call("", false)
    };
    let field = format!("metadata[usher_buyer]={}", catalogue::text::id(7));
    assert!(created(&["card"], paid).await.contains(&field));
}

#[tokio::test]
async fn each_payment_names_the_methods_that_its_buyer_was_offered() {
    let methods = ["card", "paypal", "ideal", "twint", "sepa_debit"];
    let (url, _) = server(Vec::new()).await;
    let gateway = gateway_with(&url, &methods);
    for (currency, hours, expected) in [
        ("EUR", 22 * 24, "card paypal ideal sepa_debit"),
        ("EUR", 20 * 24, "card paypal ideal"),
        ("CHF", 20 * 24, "card paypal twint"),
        ("JPY", 22 * 24, "card"),
    ] {
        let purchase = Purchase {
            amount: Money(10_000),
            currency,
            starts_in: Some(std::time::Duration::from_hours(hours)),
        };
        let offer = gateway.offer(&purchase).unwrap();
        assert_eq!(offer.methods.join(" "), expected);
        let paid = PaymentCall {
            currency: currency.to_owned(),
            method: gateway.bind("ctoken_1", &purchase).unwrap(),
            ..call("", false)
        };
        let sent = created(&methods, paid).await;
        assert!(sent.contains(&"confirmation_token=ctoken_1".to_owned()));
        let named = |start: &str| -> Vec<String> {
            let values = sent.iter().filter(|field| field.starts_with(start));
            values.cloned().collect()
        };
        let allowed = named("allowed_payment_method_types");
        let allowed: Vec<_> = allowed.iter().filter_map(|field| field.split('=').nth(1)).collect();
        assert_eq!(allowed.join(" "), expected);
        // The others cannot be captured later.
        let reserved = named("payment_method_options").join(" ");
        assert!(
            !reserved.contains("ideal") && !reserved.contains("sepa_debit"),
            "{reserved}"
        );
    }
}

/// Stripe's units differ from ISO 4217: 5,000 ISK are sent as 500000, and 50,000.00 MGA as 50000.
#[tokio::test]
async fn buyers_are_charged_what_the_shop_shows_in_every_currency() {
    for (currency, amount, stripe) in [("ISK", 5_000, 500_000), ("MGA", 5_000_000, 50_000)] {
        let mut charged = intent("requires_capture");
        charged["amount"] = json!(stripe);
        charged["currency"] = json!(currency.to_lowercase());
        let script = vec![(CREATE, 200, charged), (RETURN, 200, refund("succeeded"))];
        let (url, seen) = server(script).await;
        let gateway = gateway(&url);
        let mut paid = PaymentCall {
            amount: Money(amount),
            currency: currency.to_owned(),
            ..call("", false)
        };
        assert_eq!(gateway.authorize(&paid).await, done());
        paid.reference = "pi_1".into();
        assert_eq!(gateway.refund(&paid).await, done());
        let seen = seen.lock().unwrap();
        for request in [&seen[0], &seen[1]] {
            assert!(fields(request).contains(&format!("amount={stripe}")));
        }
        let purchase = Purchase {
            amount: Money(amount),
            currency,
            starts_in: None,
        };
        assert_eq!(gateway.offer(&purchase).unwrap().amount, stripe);
    }
}

#[tokio::test]
async fn what_stripe_cannot_charge_is_known_without_a_call() {
    let (url, seen) = server(Vec::new()).await;
    let gateway = gateway_with(&url, &["card"]);
    let purchase = Purchase {
        amount: Money(30),
        currency: "EUR",
        starts_in: None,
    };
    let below = NotPayable::BelowMinimum { minimum: Money(50) };
    assert_eq!(gateway.bind("ctoken_1", &purchase), Err(below));
    let paid = PaymentCall {
        amount: Money(30),
        ..call("", false)
    };
    assert_eq!(gateway.authorize(&paid).await, refused("amount_too_small"));
    assert!(seen.lock().unwrap().is_empty());
}

/// The checkout page must be allowed to load resources from the origins that Stripe's payment form needs. The expected
/// origins are taken from Stripe's security guide.
#[test]
fn the_page_may_load_what_the_form_needs() {
    let Checkout::Form(form) = gateway("http://127.0.0.1:9").checkout() else {
        panic!("stripe has a form");
    };
    for origin in [
        "https://js.stripe.com",
        "https://*.js.stripe.com",
        "https://hooks.stripe.com",
        "https://api.stripe.com",
    ] {
        assert!(form.origins.contains(&origin), "{origin}");
    }
    assert!(form.module.contains("allowedPaymentMethodTypes"));
    // Link would need more origins.
    assert!(form.module.contains(r#"wallets: { link: "never" }"#));
}

/// If the response to a payment request was lost long ago, the gateway searches for the payment in Stripe's list of
/// payments. The search is limited to the period in which the payment can have been created: from the opening of the
/// order until the expiry of the request's idempotency key.
#[tokio::test]
async fn an_old_payment_is_searched_in_the_days_in_which_it_can_have_been_made() {
    let key = crate::payment_key(
        "a cluster",
        ledger::OrderId(7),
        PaymentStep::Authorize,
        crate::AttemptName {
            number: 1,
            opened_s: 1_700_000_000,
        },
    );
    let mut found = intent("requires_capture");
    found["metadata"][KEY] = json!(key);
    let mut first = list(&[intent("requires_capture")]);
    first["has_more"] = json!(true);
    let (url, seen) = server(vec![(SEARCH, 200, first), (SEARCH, 200, list(&[found]))]).await;
    let old = PaymentCall { key, ..call("", true) };
    let LookUp::Found(payment) = gateway(&url).look_up(&old).await else {
        panic!("it is in the list");
    };
    assert_eq!(payment.state, ProviderState::Authorized);
    let days = "&created[gte]=1699996400&created[lte]=1700086400";
    let seen = seen.lock().unwrap();
    assert!(seen[0].contains(days) && seen[1].contains(days), "{seen:?}");
    assert!(seen[1].contains("&starting_after=pi_1"), "{seen:?}");
}
