//! Goal: forged tickets, tokens, keys and webhooks are refused, and no request ends in a failure of the node. Method:
//! genuine ones with random changes.

use api_types::tickets::TicketKeySet;
use axum::body::Body;
use base::keys::tickets::verify;
use http::{HeaderValue, Request};
use serde_json::{Value, json};
use test_changes::try_changed;
use test_server::TestServer;
use test_server::best;
use test_server::server::request;
use tokio::runtime::Handle;

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

#[tokio::test]
async fn changed_tickets_are_refused() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let (_, tickets) = server.buy(&event, &ann, best(1)).await;
    let path = format!("/api/v1/tickets/{}", tickets[0]);
    let shown = server.get(&path, &ann).await.expect(200);
    let ticket = text(&shown["token"]).to_owned();
    let keys = server.get("/.well-known/usher-ticket-keys.json", "").await;
    let keys: TicketKeySet = serde_json::from_value(keys.expect(200)).expect("the published keys");
    assert!(verify(&ticket, &keys).is_some());
    let valid = vec![ticket.clone().into_bytes()];
    try_changed("tickets", &valid, |changed| {
        if let Ok(changed) = String::from_utf8(changed) {
            assert!(changed == ticket || verify(&changed, &keys).is_none());
        }
    });
}

/// For the cases of a property, which are no futures.
fn block_on<T>(future: impl Future<Output = T>) -> T {
    tokio::task::block_in_place(|| Handle::current().block_on(future))
}

/// Sends requests whose header `name` has `before` and a changed text. Only the genuine one is accepted.
fn try_header(
    server: &TestServer,
    (name, before): (&'static str, &str),
    genuine: &str,
    build: impl Fn() -> Request<Body>,
) {
    try_changed(name, &[genuine.as_bytes().to_vec()], |changed| {
        let is_genuine = changed == genuine.as_bytes();
        let value = [before.as_bytes(), &changed].concat();
        let Ok(value) = HeaderValue::from_bytes(&value) else {
            return;
        };
        let mut request = build();
        request.headers_mut().insert(name, value);
        let status = block_on(server.send(request)).status.as_u16();
        assert!(is_genuine || (400..500).contains(&status), "{status}");
    });
}

#[tokio::test(flavor = "multi_thread")]
async fn changed_tokens_and_webhooks_are_refused() {
    let server = TestServer::start().await;
    let event = server.event(|event| event["queue"] = json!({"admit_per_minute": 60}));
    let event = event.await;
    let ann = server.token("ann", "buyer").await;
    let path = format!("/api/v1/queue/join?event_id={event}");
    let joined = server.post(&path, &ann, Value::Null).await.expect(200);
    let get = |path: &'static str| {
        move || {
            let request = request("GET", path, "").body(Body::empty());
            request.expect("a request")
        }
    };
    let bearer = ("authorization", "Bearer ");
    let pass = text(&joined["queue_token"]);
    try_header(&server, bearer, pass, get("/api/v1/queue/status"));
    try_header(&server, bearer, &ann, get("/api/v1/orders"));

    let webhook = || {
        let request = request("POST", "/webhooks/payments/sandbox", "");
        request.body(Body::from("{}")).expect("a request")
    };
    let signature = format!("t=1800000000,v1={}", "ab".repeat(32));
    try_header(&server, ("usher-signature", ""), &signature, webhook);
    assert!(server.metrics().await.contains("usher_api_panics_total 0"));
}
