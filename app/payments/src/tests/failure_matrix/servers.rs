//! Adapters that let the failure scenarios run with the production gateways. For the sandbox's gateway, this module
//! imitates the sandbox's HTTP API on top of the scripted test provider.

use std::sync::Arc;

use futures::future::{BoxFuture, pending, ready};
use ledger::Money;
use ledger::payments::PaymentStep;
use serde_json::{Value, json};
use service_client::Request;

use super::provider::{Kind, Provider, Reply};
use super::{adyen, stripe};
use crate::model::{Payment, payment_id};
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
        Kind::Adyen | Kind::AdyenAtOnce => adyen::gateway(provider),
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
        let path = request.path.strip_prefix("/v1/payments");
        let path = path.expect("a known path");
        if request.method == "GET" {
            return Box::pin(ready(Some((200, self.look_up(path)))));
        }
        let (step, call) = read_call(path, key.unwrap_or_default(), request.body);
        Box::pin(ready(Some(match self.0.serve(step, &call) {
            Reply::Never => return Box::pin(pending()),
            Reply::Lost => return Box::pin(ready(None)),
            Reply::Conflict => (409, json!({ "error": "key_in_use" })),
            Reply::Error => (500, Value::Null),
            Reply::Answered(_) => self.answer(step, &call),
        })))
    }
}

/// Parses a request to the sandbox's HTTP API, whose routes are defined in `cli/workload/src/sandbox/routes.rs`.
fn read_call(path: &str, key: &str, body: &[u8]) -> (PaymentStep, PaymentCall) {
    let (step, reference) = match path.trim_start_matches('/').split_once('/') {
        None if path.is_empty() => (PaymentStep::Authorize, ""),
        Some((id, "capture")) => (PaymentStep::Capture, id),
        Some((id, "cancel")) => (PaymentStep::Cancel, id),
        Some((id, "refund")) => (PaymentStep::Refund, id),
        _ => panic!("no such call: {path}"),
    };
    let body: Value = serde_json::from_slice(body).expect("JSON");
    let call = PaymentCall {
        key: key.to_owned(),
        order: body["order"].as_str().unwrap_or_default().to_owned(),
        amount: Money(body["amount"].as_u64().unwrap_or_default()),
        currency: body["currency"].as_str().unwrap_or_default().to_owned(),
        reference: reference.into(),
        claim: body["claim"].as_str().unwrap_or_default().to_owned(),
        ..PaymentCall::default()
    };
    (step, call)
}

impl Server {
    fn look_up(&self, query: &str) -> Value {
        let state = self.0.lock();
        let found = state.payments.values().filter(|payment| {
            query.starts_with("?since=")
                || query == format!("?order={}", payment.order)
                || query == format!("?key={}", payment.key)
        });
        json!({ "payments": found.map(to_json).collect::<Vec<_>>() })
    }

    /// Status and body of the answer to a call that was carried out.
    fn answer(&self, step: PaymentStep, call: &PaymentCall) -> (u16, Value) {
        let state = self.0.lock();
        let payment = &state.payments[&payment_id(call)];
        let is_done = match step {
            PaymentStep::Authorize if payment.status == ProviderState::Declined => {
                return (402, json!({ "error": "declined" }));
            }
            PaymentStep::Authorize => true,
            PaymentStep::Capture => payment.status == ProviderState::Captured,
            PaymentStep::Cancel => payment.status == ProviderState::Cancelled,
            PaymentStep::Refund => payment.refund_keys.contains(&call.key),
        };
        if is_done {
            let mut body = to_json(payment);
            body["refund"] = json!(payment.refund_with_key(&call.key));
            (200, body)
        } else {
            (409, json!({ "error": "wrong_state" }))
        }
    }
}

fn to_json(payment: &Payment) -> Value {
    let mut json = json!(payment);
    json["action"] = json!(payment.describe().action.map(|url| url.0));
    json
}
