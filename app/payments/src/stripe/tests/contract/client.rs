//! Translation of the gateway's calls into a TypeScript program that uses Stripe's own client.

use serde_json::Value;
use test_stripe::{Call, ENDPOINTS, Endpoint, Form, Kind, REMOVED};

use super::talk::{Talk, form_of};

/// Maps each endpoint of Stripe's API to the function of Stripe's npm client that calls it. The contract test verifies
/// this table by comparing the client's requests with the gateway's requests.
#[rustfmt::skip] // it is a table
const FUNCTIONS: &[(&str, &str)] = &[
    ("POST /v1/payment_intents", "paymentIntents.create"),
    ("GET /v1/payment_intents", "paymentIntents.list"),
    ("GET /v1/payment_intents/{}", "paymentIntents.retrieve"),
    ("POST /v1/payment_intents/{}/capture", "paymentIntents.capture"),
    ("POST /v1/payment_intents/{}/cancel", "paymentIntents.cancel"),
    ("POST /v1/refunds", "refunds.create"),
    ("GET /v1/refunds", "refunds.list"),
    ("GET /v1/refunds/{}", "refunds.retrieve"),
    ("GET /v1/charges/{}", "charges.retrieve"),
    ("GET /v1/payment_methods/{}", "paymentMethods.retrieve"),
    ("GET /v1/confirmation_tokens/{}", "confirmationTokens.retrieve"),
    ("POST /v1/test_helpers/confirmation_tokens", "testHelpers.confirmationTokens.create"),
    ("POST /v1/tokens", "tokens.create"),
    ("GET /v1/tokens/{}", "tokens.retrieve"),
    ("GET /v1/account", "accounts.retrieveCurrent"),
    ("GET /v1/balance", "balance.retrieve"),
    ("GET /v1/payment_method_configurations", "paymentMethodConfigurations.list"),
    ("GET /v1/webhook_endpoints", "webhookEndpoints.list"),
    ("POST /v1/webhook_endpoints", "webhookEndpoints.create"),
    ("DELETE /v1/webhook_endpoints/{}", "webhookEndpoints.del"),
    ("GET /v1/disputes", "disputes.list"),
    ("GET /v1/payment_method_domains", "paymentMethodDomains.list"),
];

/// The function of Stripe's client for an endpoint, and the index of the argument that takes the parameters.
fn function_of(endpoint: &Endpoint) -> (&'static str, usize) {
    let line = format!("{} {}", endpoint.method, endpoint.path);
    let row = FUNCTIONS.iter().find(|(known, _)| *known == line);
    let (_, function) = row.unwrap_or_else(|| panic!("{line} has no row"));
    (function, usize::from(endpoint.path.contains("{}")))
}

/// Generates a TypeScript program that type-checks the recorded calls, responses and events, and repeats the calls with
/// Stripe's client.
pub(super) fn program(talk: &Talk) -> String {
    let mut program = include_str!("prelude.mts").to_owned();
    for (number, endpoint) in ENDPOINTS.iter().enumerate() {
        let (function, at) = function_of(endpoint);
        program.push_str(&format!(
            "type Sent{number} = NonNullable<Parameters<typeof stripe.{function}>[{at}]>;\n\
             type Got{number} = Awaited<ReturnType<typeof stripe.{function}>>;\n"
        ));
        for (name, kind) in endpoint.parameters {
            let kind = match kind {
                Kind::Text => "string",
                Kind::Integer => "number",
                Kind::Boolean => "boolean",
                Kind::List => "readonly unknown[]",
                Kind::Map => "object",
            };
            let found = type_at(&format!("Sent{number}"), name);
            program.push_str(&format!("true satisfies Has<{found}, {kind}>; // {name}\n"));
        }
        for (name, _) in REMOVED {
            let found = type_at(&format!("Sent{number}"), name);
            program.push_str(&format!("false satisfies Has<{found}, unknown>;\n"));
        }
    }
    for (number, (call, answer)) in talk.calls.values().enumerate() {
        let (endpoint, id) = Endpoint::of(&call.method, &call.path).expect("the stand-in knows it");
        let line = |endpoint: &Endpoint| (endpoint.method, endpoint.path);
        let position = ENDPOINTS.iter().position(|known| line(known) == line(endpoint));
        let position = position.expect("it is in the table");
        let (function, at) = function_of(endpoint);
        let parameters = form_of(call).to_json();
        program.push_str(&format!("const sent{number}: Strict<Sent{position}> = {parameters};\n"));
        let id = if at == 1 { format!("{id:?}, ") } else { String::new() };
        program.push_str(&format!("await stripe.{function}({id}sent{number} as never);\n"));
        program.push_str(&match &answer.body["error"] {
            Value::Null => format!("({}) satisfies Part<Got{position}>;\n", answer.body),
            error => check_error(error),
        });
    }
    for event in &talk.events {
        let (kind, object) = (event.kind, &event.object);
        program.push_str(&format!(
            "({{ type: {kind:?}, data: {{ object: {object} }} }}) satisfies Part<Stripe.Event>;\n"
        ));
    }
    program.push_str("console.log(JSON.stringify(sent));\n");
    program
}

/// The TypeScript type of a possibly nested form parameter, such as `payment_method_data[type]`, within the type
/// `parent`.
fn type_at(parent: &str, name: &str) -> String {
    let parts = name.split(['[', ']']).filter(|part| !part.is_empty());
    parts.fold(parent.to_owned(), |parent, part| format!("At<{parent}, {part:?}>"))
}

fn check_error(error: &Value) -> String {
    let mut error = error.clone();
    let code = error["code"].as_str().unwrap_or_default();
    if REMOVED.iter().any(|(_, replaced)| *replaced == code) {
        // This code is documented in the changelog of the API only.
        error["code"] = Value::Null;
    }
    if error["code"].is_null() {
        error.as_object_mut().expect("an error").remove("code");
    }
    format!("({error}) satisfies Part<PaymentError>;\n")
}

/// Asserts that Stripe's client has sent the same requests as the gateway. `sent` is the JSON output of the generated
/// program.
pub(super) fn compare(talk: &Talk, sent: &str) {
    let sent: Vec<Value> = serde_json::from_str(sent).expect("the program prints JSON");
    assert_eq!(sent.len(), talk.calls.len());
    for ((call, _), sent) in talk.calls.values().zip(&sent) {
        let text = |name: &str| sent[name].as_str().unwrap_or_default().to_owned();
        let theirs = Call {
            method: text("method"),
            path: text("url").replace("https://api.stripe.com", ""),
            body: text("body"),
            ..Call::default()
        };
        let describe = |call: &Call, form: &Form| {
            let path = call.path.split('?').next().unwrap_or_default();
            format!("{} {path} {:?}", call.method, form.sorted())
        };
        let expected = describe(&theirs, &form_of(&theirs));
        assert_eq!(describe(call, &form_of(call)), expected);
        assert_eq!(call.header("stripe-version"), text("version"));
    }
}
