//! The gateways of real providers play the matrix as well: the sandbox's HTTP API stands in front of the scripted provider.

use std::sync::Arc;

use futures::future::{BoxFuture, pending, ready};
use ledger::payment::PaymentStep;
use serde_json::{Value, json};
use service_client::Request;

use super::provider::{Kind, Payment, Provider, Reply};
use super::stripe;
use crate::transport::Transport;
use crate::{PaymentCall, PaymentGateway, ProviderSettings, ProviderState, sandbox};

/// The gateway that a worker uses with this provider.
pub(super) fn gateway(provider: &Arc<Provider>) -> Arc<dyn PaymentGateway> {
    match provider.kind {
        Kind::Sandbox => {
            let server = Box::new(Server(provider.clone()));
            sandbox::connect(&ProviderSettings::default(), server)
        }
        Kind::Stripe | Kind::StripeAtOnce => stripe::gateway(provider),
        Kind::Reserves | Kind::TakesAtOnce | Kind::ReportsLater => provider.clone(),
    }
}

struct Server(Arc<Provider>);

impl Transport for Server {
    fn send<'a>(&'a self, request: Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>> {
        let key = request
            .headers
            .iter()
            .find_map(|(name, value)| (*name == "Idempotency-Key").then_some(*value));
        let body = std::str::from_utf8(request.body).expect("text");
        let answered = self.sandbox(request.method, request.path, key.unwrap_or_default(), body);
        match answered {
            Answer::Never => Box::pin(pending()),
            Answer::Lost => Box::pin(ready(None)),
            Answer::Json(status, body) => Box::pin(ready(Some((status, body)))),
        }
    }
}

enum Answer {
    Never,
    Lost,
    Json(u16, Value),
}

impl Answer {
    /// `answered` makes the answer if no fault prevents it.
    fn of(reply: &Reply, answered: impl FnOnce() -> (u16, Value)) -> Self {
        let (status, body) = match reply {
            Reply::Never => return Self::Never,
            Reply::Lost => return Self::Lost,
            Reply::Conflict => (409, json!({ "error": "key_in_use" })),
            Reply::Error => (500, Value::Null),
            Reply::Answered(_) => answered(),
        };
        Self::Json(status, body)
    }
}

fn call(key: &str, reference: &str, amount: u64) -> PaymentCall {
    PaymentCall {
        key: key.to_owned(),
        order: String::new(),
        amount,
        currency: "EUR".to_owned(),
        method: "card".to_owned(),
        reference: reference.to_owned(),
        is_old: false,
    }
}

fn step_of(verb: &str) -> PaymentStep {
    match verb {
        "capture" => PaymentStep::Capture,
        "cancel" => PaymentStep::Cancel,
        "refund" => PaymentStep::Refund,
        other => panic!("no such call: {other}"),
    }
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

impl Server {
    /// The payments with their keys, in the order of their ids.
    fn payments(&self) -> Vec<(String, Payment)> {
        self.0.lock().payments.clone().into_iter().collect()
    }

    fn payment(&self, id: &str) -> Option<(String, Payment)> {
        let payments = self.payments().into_iter();
        payments
            .into_iter()
            .find(|(key, _)| format!("pay_{key}") == id)
    }

    /// See `cli/workload/src/sandbox/routes.rs`.
    fn sandbox(&self, method: &str, path: &str, key: &str, body: &str) -> Answer {
        let path = path.strip_prefix("/v1/payments").expect("a known path");
        if method == "GET" {
            let payments = self.payments().into_iter().filter(|(key, payment)| {
                path == format!("?order={}", payment.order) || path == format!("?key={key}")
            });
            let payments: Vec<Value> = payments
                .map(|(key, payment)| of_sandbox(&key, &payment))
                .collect();
            return Answer::Json(200, json!({ "payments": payments }));
        }
        let body: Value = serde_json::from_str(body).expect("JSON");
        let amount = body["amount"].as_u64().unwrap_or_default();
        if path.is_empty() {
            let call = PaymentCall {
                order: text(&body["order"]),
                ..call(key, "", amount)
            };
            let reply = self.0.serve(PaymentStep::Authorize, &call);
            return Answer::of(&reply, || {
                let payment = &self.0.lock().payments[key];
                match payment.state {
                    ProviderState::Declined => (402, json!({ "error": "declined" })),
                    _ => (200, of_sandbox(key, payment)),
                }
            });
        }
        let (id, verb) = path[1..].split_once('/').expect("a payment and a verb");
        let step = step_of(verb);
        let reply = self.0.serve(step, &call(key, id, amount));
        Answer::of(&reply, || {
            let (of, payment) = self.payment(id).expect("it was authorized");
            let is_done = match step {
                PaymentStep::Capture => payment.state == ProviderState::Captured,
                PaymentStep::Cancel => payment.state == ProviderState::Cancelled,
                _ => payment.refunds.contains(key),
            };
            match is_done {
                true => (200, of_sandbox(&of, &payment)),
                false => (409, json!({ "error": "wrong_state" })),
            }
        })
    }
}

fn of_sandbox(key: &str, payment: &Payment) -> Value {
    let waits = payment.state == ProviderState::AwaitingBuyer;
    json!({
        "id": format!("pay_{key}"), "key": key, "order": payment.order, "amount": payment.amount,
        "status": payment.state.name(), "refund_keys": payment.refunds,
        "action": waits.then_some("https://bank.example/"),
    })
}
