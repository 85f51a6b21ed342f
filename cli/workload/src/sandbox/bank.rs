//! The bank: a page on which buyers confirm or refuse a payment, and decisions that come later.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use http_body_util::Full;
use hyper::{Method, Response};
use payments::ProviderState;
use payments::model::Payment;

use super::payments::Operation;
use super::routes::{event_of, send_webhook};
use super::{Shared, lock};

const PROCESSING_MS_MAX: u32 = 3_000;
const BUYER_MS_MAX: u32 = 2_000;
/// Simulated buyers who refuse a payment, and those who close the page.
const REFUSING_PERCENT: u8 = 10;
const ABSENT_PERCENT: u8 = 5;

/// `GET /bank/{id}` asks the buyer, and `POST` with `answer=confirm` or `answer=refuse` decides. Both lead back to the
/// shop.
pub(super) fn answer(shared: &Shared, method: &Method, id: &str, body: &[u8]) -> Response<Full<Bytes>> {
    let payment = lock(&shared.payments).payment(id).cloned();
    let Some(payment) = payment else {
        return page(404, "<h1>No such payment</h1>");
    };
    if method == Method::POST {
        decide(shared, id, body == b"answer=confirm");
    } else if payment.status == ProviderState::AwaitingBuyer {
        return page(200, &question(&payment));
    }
    let back = format!("{}/o/{}?back=1", payment.return_url, payment.order);
    let mut response = page(303, "");
    if let Ok(location) = back.parse() {
        response.headers_mut().insert("location", location);
    }
    response
}

fn question(payment: &Payment) -> String {
    let (whole, rest) = (payment.amount / 100, payment.amount % 100);
    format!(
        "<h1>Test bank</h1><p>Do you want to pay {whole}.{rest:02} {}? No money moves.</p>\
         <form method=post><button name=answer value=confirm>Confirm</button> \
         <button name=answer value=refuse>Refuse</button></form>",
        payment.currency
    )
}

fn page(status: u16, content: &str) -> Response<Full<Bytes>> {
    let html = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content=\"width=device-width\">\
         <title>Test bank</title><style>body{{font:1.1rem sans-serif;margin:2rem auto;max-width:24rem;padding:0 1rem}}\
         button{{font:inherit;padding:.7rem 1.2rem}}</style>{content}</html>"
    );
    Response::builder()
        .status(status)
        .header("content-type", "text/html; charset=utf-8")
        .body(Full::new(Bytes::from(html)))
        .expect("every status used here is a valid one")
}

/// Decides about a payment, and reports it.
fn decide(shared: &Shared, id: &str, is_authorized: bool) {
    let event = {
        let mut payments = lock(&shared.payments);
        let decide = |it: &mut Payment| it.decide(is_authorized).then(|| it.clone());
        let Some(payment) = payments.payment_mut(id).and_then(decide) else {
            return;
        };
        if let Some(journal) = lock(&shared.journal).as_mut()
            && let Err(error) = journal.append(&payments, &payment.key)
        {
            tracing::error!(%error, "cannot write the provider's ledger");
        }
        event_of(&payment, &payment.key)
    };
    send_webhook(shared, event);
}

/// After an authorization that is not decided: the provider decides, or a simulated buyer does. Buyers who chose the
/// test method `pm_3ds` decide themselves.
pub(super) fn decide_later(shared: &Arc<Shared>, key: &str, operation: &Operation) {
    let Operation::Authorize(authorization) = operation else {
        return;
    };
    let payment = match lock(&shared.payments).by_key(key) {
        Ok(Some(payment)) => payment.clone(),
        _ => return,
    };
    let (pause_ms, is_authorized) = {
        let mut rng = lock(&shared.rng);
        match payment.status {
            ProviderState::Processing => (rng.below(PROCESSING_MS_MAX.into()), true),
            ProviderState::AwaitingBuyer if authorization.method == "pm_3ds" => return,
            ProviderState::AwaitingBuyer if rng.percent(ABSENT_PERCENT) => return,
            ProviderState::AwaitingBuyer => {
                let pause = rng.below(BUYER_MS_MAX.into());
                (pause, !rng.percent(REFUSING_PERCENT))
            }
            _ => return,
        }
    };
    let shared = shared.clone();
    tokio::spawn(async move {
        tokio::time::sleep(Duration::from_millis(pause_ms)).await;
        decide(&shared, &payment.id, is_authorized);
    });
}
