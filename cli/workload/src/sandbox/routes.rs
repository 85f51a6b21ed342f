//! The HTTP routes of the sandbox provider. All faults but those of webhooks are injected here.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use http_body_util::{BodyExt, Full, Limited};
use hyper::body::Incoming;
use hyper::{Method, Request, Response};
use payments::ProviderState;
use payments::model::{BankAction, Payment};
use serde_json::{Value, json};

use super::faults::FaultsUpdate;
use super::payments::{Authorization, Begun, Change, Operation, StoredAnswer};
use super::{Shared, bank, lock};

const BODY_BYTES_MAX: usize = 64 * 1024;
/// Payments in one page of the list.
const PAGE_MAX: usize = 500;

/// Makes the HTTP server close the connection without an answer.
#[derive(Debug, thiserror::Error)]
#[error("the answer is dropped")]
pub(super) struct AnswerDropped;

pub(super) async fn answer(
    shared: Arc<Shared>,
    request: Request<Incoming>,
) -> Result<Response<Full<Bytes>>, AnswerDropped> {
    let method = request.method().clone();
    let path = request.uri().path().to_owned();
    let query = request.uri().query().unwrap_or_default().to_owned();
    let key = request.headers().get("idempotency-key");
    let key = key.and_then(|key| key.to_str().ok()).unwrap_or_default().to_owned();
    let return_url = request.headers().get("return-url");
    let return_url = return_url.and_then(|url| url.to_str().ok());
    let return_url = return_url.unwrap_or_default().to_owned();
    let Ok(body) = Limited::new(request.into_body(), BODY_BYTES_MAX).collect().await else {
        return Ok(problem(413, "body_too_large"));
    };
    let body = body.to_bytes();
    if let Some(id) = path.strip_prefix("/bank/") {
        return Ok(bank::answer(&shared, &method, id, &body));
    }
    match (&method, path.as_str()) {
        (&Method::GET, "/v1/ledger") => Ok(ledger(&shared)),
        (&Method::GET, "/v1/payments") => Ok(look_up(&shared, &query)),
        (&Method::GET, "/v1/faults") => Ok(reply(200, &json!(*lock(&shared.faults)))),
        (&Method::PUT, "/v1/faults") => Ok(set_faults(&shared, &body)),
        (&Method::POST, path) => match parse_call(path, &body, return_url) {
            Ok(call) => {
                // In a separate task, so that a caller that disconnects does not leave its key unsettled.
                let work = tokio::spawn(execute(shared, key, path_and_body(path, &body), call));
                work.await.unwrap_or_else(|_| Ok(problem(500, "internal")))
            }
            Err((status, error)) => Ok(problem(status, error)),
        },
        _ => Ok(problem(404, "no_such_route")),
    }
}

struct Call {
    operation: Operation,
    /// `attempt` and `step` of the request, which the webhook repeats.
    attempt: Value,
    step: Value,
}

/// The error is the status and the code of the answer.
fn parse_call(path: &str, body: &[u8], return_url: String) -> Result<Call, (u16, &'static str)> {
    let value: Value = if body.is_empty() {
        json!({})
    } else {
        serde_json::from_slice(body).map_err(|_| (400, "not_json"))?
    };
    let (attempt, step) = (value["attempt"].clone(), value["step"].clone());
    let operation = if path == "/v1/payments" {
        let authorization = serde_json::from_value::<Authorization>(value).ok();
        let authorization = authorization.filter(|it| !it.capture && it.amount > 0);
        Operation::Authorize(Authorization {
            return_url,
            ..authorization.ok_or((400, "parameters_invalid"))?
        })
    } else {
        parse_change(path, &value).ok_or((404, "no_such_route"))?
    };
    Ok(Call {
        operation,
        attempt,
        step,
    })
}

fn parse_change(path: &str, body: &Value) -> Option<Operation> {
    let (id, verb) = path.strip_prefix("/v1/payments/")?.split_once('/')?;
    let amount = body["amount"].as_u64();
    let reason = body["reason"].as_str().map(str::to_owned);
    let change = match verb {
        "capture" => Change::Capture,
        "cancel" => Change::Cancel,
        "refund" => Change::Refund {
            amount,
            claim: body["claim"].as_str().unwrap_or_default().to_owned(),
        },
        "dispute" => Change::Bank(BankAction::Dispute { amount, reason }),
        "dispute/win" => Change::Bank(BankAction::WinDispute { amount }),
        "bounce" => Change::Bank(BankAction::Bounce),
        "expire" => Change::Bank(BankAction::ExpireRefunds),
        _ => return None,
    };
    Some(Operation::Change(id.to_owned(), change))
}

/// The content to which an idempotency key is bound. The body is formatted anew, so that the order of its
/// fields does not matter.
fn path_and_body(path: &str, body: &[u8]) -> String {
    let body: Value = serde_json::from_slice(body).unwrap_or_default();
    format!("{path} {body}")
}

async fn execute(
    shared: Arc<Shared>,
    key: String,
    request: String,
    call: Call,
) -> Result<Response<Full<Bytes>>, AnswerDropped> {
    if key.is_empty() || key.len() > 255 {
        return Ok(problem(400, "key_missing"));
    }
    let begun = lock(&shared.payments).begin(&key, &request);
    if let Begun::Answered(stored) = begun {
        return Ok(reply(stored.status, &stored.body));
    }
    let faults = *lock(&shared.faults);
    if faults.delay_ms > 0 {
        tokio::time::sleep(Duration::from_millis(faults.delay_ms)).await;
    }
    let (injected, drop_answer) = {
        let mut rng = lock(&shared.rng);
        let mut some = |percent| percent > 0 && rng.percent(percent);
        let first_state = match () {
            () if some(faults.decline_percent) => ProviderState::Declined,
            () if some(faults.challenge_percent) => ProviderState::AwaitingBuyer,
            () if some(faults.accepted_percent) => ProviderState::Processing,
            () => ProviderState::Authorized,
        };
        let authorizes = matches!(call.operation, Operation::Authorize(_));
        let fails = rng.percent(faults.error_percent);
        let injected = Injected {
            fails,
            executed: !fails || !authorizes || rng.percent(50),
            first_state,
        };
        (injected, rng.percent(faults.lost_answer_percent))
    };
    let (answer, event) = settle(&shared, &key, &call, injected)?;
    if let Some(event) = event {
        send_webhook(&shared, event);
    }
    bank::decide_later(&shared, &key, &call.operation);
    if drop_answer {
        Err(AnswerDropped)
    } else {
        let mut body = answer.body;
        if body["status"] == ProviderState::AwaitingBuyer.name()
            && let Some(id) = body["id"].as_str()
        {
            body["action"] = json!(shared.bank_url(id));
        }
        Ok(reply(answer.status, &body))
    }
}

/// The faults of one call.
struct Injected {
    /// A failure is stored as the answer.
    fails: bool,
    /// The operation is executed.
    executed: bool,
    /// How an authorization begins.
    first_state: ProviderState,
}

/// Executes the operation and appends it to the journal. Both happen under the lock of the payments, so that
/// the journal has the same order.
fn settle(
    shared: &Shared,
    key: &str,
    call: &Call,
    injected: Injected,
) -> Result<(StoredAnswer, Option<Value>), AnswerDropped> {
    let mut payments = lock(&shared.payments);
    let (mut answer, mut event) = (None, None);
    if injected.executed {
        let settled = payments.settle(key, &call.operation, injected.first_state, (shared.now)());
        let changed = settled.changed.and_then(|id| payments.payment(&id));
        event = changed.map(|payment| match call.operation {
            Operation::Change(_, Change::Bank(_)) => settled.answer.body.clone(),
            _ => event_about(payment, key, call),
        });
        answer = Some(settled.answer);
    }
    if injected.fails {
        answer = Some(payments.settle_as_failed(key));
    }
    let answer = answer.expect("an operation that is not executed has failed");
    if let Some(journal) = lock(&shared.journal).as_mut()
        && let Err(error) = journal.append(&payments, key)
    {
        // An answer that is not in the ledger would be forgotten by a restart.
        tracing::error!(%error, "cannot write the provider's ledger");
        return Err(AnswerDropped);
    }
    Ok((answer, event))
}

fn event_about(payment: &Payment, key: &str, call: &Call) -> Value {
    let step = match &call.step {
        Value::Null => json!(call.operation.name()),
        step => step.clone(),
    };
    let mut event = event_of(payment, key);
    event["step"] = step;
    event["attempt"] = call.attempt.clone();
    event
}

/// The webhook about a payment's state, which the call with this key has caused.
pub(super) fn event_of(payment: &Payment, key: &str) -> Value {
    json!({
        "type": payment.status.name(),
        "order": payment.order,
        "key": key,
        "reference": payment.id,
        "amount": payment.amount,
        "currency": payment.currency,
        "refunded": payment.refunded_amount,
        "payment_key": payment.key,
    })
}

pub(super) fn send_webhook(shared: &Shared, event: Value) {
    let faults = *lock(&shared.faults);
    let (twice, delay) = {
        let mut rng = lock(&shared.rng);
        let delay_ms = if faults.reorder_webhooks { rng.below(500) } else { 0 };
        (
            rng.percent(faults.duplicate_webhook_percent),
            Duration::from_millis(delay_ms),
        )
    };
    let copies = if twice { 2 } else { 1 };
    shared.webhooks.send(event, delay, copies);
}

fn look_up(shared: &Shared, query: &str) -> Response<Full<Bytes>> {
    let show = |payment: &Payment| {
        let mut shown = json!(payment);
        if payment.status == ProviderState::AwaitingBuyer {
            shown["action"] = json!(shared.bank_url(&payment.id));
        }
        shown
    };
    let payments = lock(&shared.payments);
    let parameter = |name: &str| {
        let mut pairs = query.split('&').filter_map(|pair| pair.split_once('='));
        pairs.find(|(key, _)| *key == name).map(|(_, value)| value)
    };
    let found: Vec<Value> = match (parameter("key"), parameter("order"), parameter("since")) {
        (Some(key), ..) => match payments.by_key(key) {
            Ok(payment) => payment.map(show).into_iter().collect(),
            Err(stored) => return reply(stored.status, &stored.body),
        },
        (_, Some(order), _) => payments.by_order(order).map(show).collect(),
        (.., Some(since)) => {
            let (since, after) = (since.parse().unwrap_or(0), parameter("after"));
            let after = after.unwrap_or_default();
            let rest = payments
                .payments()
                .filter(|payment| payment.id.as_str() > after && payment.authorized_at >= since);
            let page: Vec<Value> = rest.take(PAGE_MAX).map(show).collect();
            let next = page.last().filter(|_| page.len() == PAGE_MAX);
            let next = next.map(|last| last["id"].clone());
            return reply(200, &json!({ "payments": page, "next": next }));
        }
        _ => return problem(400, "key_or_order_missing"),
    };
    reply(200, &json!({ "payments": found }))
}

fn ledger(shared: &Shared) -> Response<Full<Bytes>> {
    let payments = lock(&shared.payments);
    let payments: Vec<&Payment> = payments.payments().collect();
    reply(200, &json!({ "payments": payments }))
}

fn set_faults(shared: &Shared, body: &[u8]) -> Response<Full<Bytes>> {
    let update: FaultsUpdate = match serde_json::from_slice(body) {
        Ok(update) => update,
        Err(_) => return problem(400, "parameters_invalid"),
    };
    let mut faults = lock(&shared.faults);
    *faults = update.apply_to(*faults);
    reply(200, &json!(*faults))
}

fn problem(status: u16, error: &str) -> Response<Full<Bytes>> {
    reply(status, &json!({ "error": error }))
}

fn reply(status: u16, body: &Value) -> Response<Full<Bytes>> {
    Response::builder()
        .status(status)
        .header("content-type", "application/json")
        .body(Full::new(Bytes::from(body.to_string())))
        .expect("every status used here is a valid one")
}
