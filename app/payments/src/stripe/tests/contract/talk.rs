//! Recording of the calls, responses and events between the gateway and the stand-in of Stripe.

use std::collections::BTreeMap;

use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::payments::PaymentRef;
use ledger::{Money, Timestamp};
use test_stripe::{Answer, Call, Endpoint, Event, Form};

use crate::stripe::tests::standin::{StandIn, settings};
use crate::tests::failure_matrix::calls_to_stripe;
use crate::{PaymentCall, PaymentGateway, ProviderSettings};

pub(crate) struct Talk {
    /// One example call with its response for each combination of endpoint, parameters and error code.
    pub(super) calls: BTreeMap<String, (Call, Answer)>,
    pub(crate) events: Vec<Event>,
}

impl Talk {
    /// The Stripe API version that the gateway sends in the header `stripe-version`.
    pub(super) fn version(&self) -> &str {
        let (call, _) = self.calls.values().next().expect("there are calls");
        call.header("stripe-version")
    }
}

/// The parameters of a call.
pub(super) fn form_of(call: &Call) -> Form {
    let query = call.path.split_once('?').map_or("", |(_, query)| query);
    let text = if call.method == "GET" { query } else { &call.body };
    Form::parse(text).expect("the stand-in has read it")
}

/// The key by which recorded calls are deduplicated: endpoint, parameters and error code, without ids and amounts.
fn kind_of(call: &Call, answer: &Answer) -> String {
    let (endpoint, _) = Endpoint::of(&call.method, &call.path).expect("the stand-in knows it");
    let parameters = form_of(call).sorted().into_iter().map(|(name, value)| {
        let is_word = value.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_');
        if is_word { format!("{name}={value}") } else { name }
    });
    let parameters: Vec<String> = parameters.collect();
    let code = &answer.body["error"]["code"];
    format!("{} {} {} {code}", endpoint.method, endpoint.path, parameters.join("&"))
}

/// Returns the result of an async gateway call without an async runtime. This works because the Stripe stand-in answers
/// at once.
fn now<T>(call: BoxFuture<'_, T>) -> T {
    call.now_or_never().expect("the stand-in answers at once")
}

fn payment(key: &str, method: &str, currency: &str) -> PaymentCall {
    PaymentCall {
        key: key.to_owned(),
        order: "018f0000-0000-7000-8000-000000000001".to_owned(),
        amount: Money(10_000),
        currency: currency.to_owned(),
        method: method.to_owned(),
        reference: PaymentRef::default(),
        ..PaymentCall::default()
    }
}

/// Takes one test payment through the gateway, from its authorization to its refund or cancellation.
fn pay(gateway: &dyn PaymentGateway, stripe: &StandIn, method: &str, currency: &str) {
    let token = if method.starts_with("pm_card_visa") {
        // As a client of the API.
        method.to_owned()
    } else {
        stripe.account().token_of(method)
    };
    now(gateway.fingerprint(&token));
    let call = payment(method, &token, currency);
    now(gateway.authorize(&call));
    now(gateway.look_up(&call));
    let old = PaymentCall {
        is_old: true,
        ..call.clone()
    };
    now(gateway.look_up(&old));
    let Some(intent) = stripe.account().intents().last().cloned() else {
        return;
    };
    let known = PaymentCall {
        reference: intent.id.as_str().into(),
        ..call
    };
    if intent.status == "requires_action" {
        now(gateway.resume(&known));
        let agrees = method != "pm_card_threeDSecure2Required";
        let answered = stripe.account().answer_bank(&intent.id, agrees);
        answered.expect("the payment waits for its buyer");
        now(gateway.resume(&known));
    }
    stripe.account().settle(true);
    now(gateway.capture(&known));
    now(gateway.cancel(&known));
    let part = PaymentCall {
        key: format!("{method} 1"),
        amount: Money(4_000),
        claim: "tickets:1:0".to_owned(),
        ..known.clone()
    };
    now(gateway.refund(&part));
    now(gateway.read_payment(&known.order, &known.reference)).expect("the payment exists");
    now(gateway.refund(&PaymentCall {
        amount: Money::ZERO,
        ..known
    }));
}

/// Runs the Stripe gateway against a simulated Stripe, and records the requests and responses. The run covers every
/// gateway operation with every payment method, and the scenarios of the payment failure tests.
pub(crate) fn talk() -> Talk {
    let methods = ["card", "paypal", "ideal", "bancontact", "eps", "twint", "sepa_debit"];
    let methods = methods.map(str::to_owned).to_vec();
    let stripe = StandIn::new();
    stripe.account().methods = methods.clone();
    let settings = ProviderSettings {
        methods: Some(methods.clone()),
        ..settings()
    };
    let gateway = crate::stripe::connect(&settings, Box::new(stripe.clone()));
    let gateway = gateway.unwrap_or_else(|error| panic!("{error}"));
    for card in [
        "pm_card_visa",
        "pm_card_visa_chargeDeclined",
        "pm_card_mastercard",
        "pm_card_threeDSecure2Required",
        "pm_card_refundFail",
    ] {
        pay(&*gateway, &stripe, card, "EUR");
    }
    for method in &methods {
        let currency = if method == "twint" { "CHF" } else { "EUR" };
        pay(&*gateway, &stripe, method, currency);
    }
    // The contents are compared elsewhere.
    let _ = now(gateway.list(Timestamp(0), None));
    let last = stripe.account().intents().last().map(|intent| intent.id.clone());
    let _ = now(gateway.list(Timestamp(1), last.as_deref()));
    stripe.account().domains.push("shop.example".to_owned());
    // The second call deletes the endpoint of the first.
    for _ in 0..2 {
        now(gateway.register_webhook(crate::Replace::Own)).expect("the key may create endpoints");
    }
    now(gateway.check(&["EUR".to_owned()], ledger::Timestamp(0)));

    let mut account = stripe.account();
    account.settle_refunds();
    let paid = account.intents().iter().find(|intent| intent.status == "succeeded");
    let paid = paid.expect("a payment has succeeded").id.clone();
    account.dispute(&paid, "fraudulent").expect("it was captured");
    account.win_dispute(&paid).expect("it is disputed");
    drop(account);
    now(gateway.list(Timestamp(0), None)).expect("the disputes are listed");
    let account = stripe.account();
    let calls = account.calls.iter().cloned().chain(calls_to_stripe());
    let calls = calls.map(|(call, answer)| (kind_of(&call, &answer), (call, answer)));
    Talk {
        calls: calls.collect(),
        events: account.events().to_vec(),
    }
}
