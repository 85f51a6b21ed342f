//! Goal: an `Idempotency-Key` with another request is refused on every route, and no answer claims a change that was
//! not made.

use axum::body::Body;
use base::idempotency::RequestKey;
use catalogue::KEY_BOUND_MS;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{request, with_json};

const COUNTER: &str = "/api/v1/organizer/orders";
const REUSED: &str = "IDEMPOTENCY_KEY_REUSED";

async fn house(server: &TestServer) -> (String, String) {
    let event = server.event(|event| event["spread"] = json!(1)).await;
    (event, server.token("olga", "organizer").await)
}

fn seats(event: &str, count: u8) -> Value {
    json!({"event_id": event, "best_available": {"count": count}})
}

#[tokio::test]
async fn the_same_key_with_another_body_is_refused_and_changes_nothing() {
    let server = TestServer::start().await;
    let (event, olga) = house(&server).await;
    let order = server.post(COUNTER, &olga, seats(&event, 2)).await.expect(201);
    let order = order["order_id"].as_str().expect("an id");
    let closing = |counted| json!({"till": "Foyer", "currency": "EUR", "opening": 0, "counted": counted});
    let voucher = |share| json!({"name": "Press", "single_codes": 2, "discount": {"share": share}});
    let cases = [
        (COUNTER.to_owned(), seats(&event, 2), seats(&event, 5)),
        (
            format!("{COUNTER}/{order}/notes"),
            json!({"text": "one"}),
            json!({"text": "two"}),
        ),
        (
            format!("{COUNTER}/{order}/pay"),
            json!({"method": "cash"}),
            json!({"method": "free"}),
        ),
        ("/api/v1/organizer/closings".to_owned(), closing(100), closing(999)),
        (
            format!("/api/v1/events/{event}/vouchers"),
            voucher(10_000),
            voucher(1_000),
        ),
        (
            format!("/api/v1/orders/{order}/refund"),
            json!({}),
            json!({"paid_otherwise": true}),
        ),
    ];
    for (path, first, other) in cases {
        for _ in 0..2 {
            let answer = server.keyed(&path, &olga, "7", first.clone()).await;
            assert!(answer.status.is_success(), "{path}: {}", answer.json());
        }
        let (_, catalogue, people) = server.backend.copy();
        server.keyed(&path, &olga, "7", other).await.refused(422, REUSED);
        let after = server.backend.copy();
        assert!(after.1 == catalogue && after.2 == people, "{path}");
    }
}

#[tokio::test]
async fn a_key_belongs_to_one_caller_and_one_request() {
    let server = TestServer::start().await;
    let (event, olga) = house(&server).await;
    let order = async |token: &str, body: Value| {
        let order = server.keyed(COUNTER, token, "7", body).await.expect(201);
        order["order_id"].clone()
    };
    // A refused request leaves its key unused.
    let refused = server.keyed(COUNTER, &olga, "7", seats(&event, 0)).await;
    assert!(refused.status.is_client_error());
    let first = order(&olga, seats(&event, 2)).await;

    let respelled = format!(r#"{{ "event_id": "{event}",  "best_available": {{"count": 2}} }}"#);
    let repeated = request("POST", COUNTER, &olga).header("idempotency-key", "7");
    let repeated = repeated.body(Body::from(respelled)).expect("a request");
    assert_eq!(server.send(repeated).await.expect(201)["order_id"], first);

    let colleague = server.token("oscar", "operator").await;
    assert_ne!(order(&colleague, seats(&event, 2)).await, first);

    server.backend.advance(KEY_BOUND_MS);
    let olga = server.token("olga", "organizer").await;
    assert_ne!(order(&olga, seats(&event, 5)).await, first);
}

#[tokio::test]
async fn a_reservation_with_a_promo_code_is_compared_with_the_first_one() {
    let server = TestServer::start().await;
    let (event, olga) = house(&server).await;
    let voucher = json!({"name": "Press", "code": "PRESS", "discount": {"share": 1_000}});
    let path = format!("/api/v1/events/{event}/vouchers");
    server.post(&path, &olga, voucher).await.expect(201);
    let ann = server.token("ann", "buyer").await;
    let reserve = async |seats: &[&str]| {
        let body = json!({"event_id": event, "seat_ids": seats, "voucher": "PRESS"});
        server.keyed("/api/v1/seats/reserve", &ann, "7", body).await
    };
    let first = reserve(&["A-2-1"]).await.expect(201);
    assert_eq!(reserve(&["A-2-1"]).await.expect(201), first);
    reserve(&["A-2-2"]).await.refused(422, REUSED);
    reserve(&["A-2-1", "A-2-2"]).await.refused(422, REUSED);
}

#[tokio::test]
async fn a_request_that_a_release_without_bound_keys_has_answered_can_be_repeated() {
    let server = TestServer::start().await;
    let (event, olga) = house(&server).await;
    let order = server.post(COUNTER, &olga, seats(&event, 2)).await.expect(201);
    let order = format!("{COUNTER}/{}", order["order_id"].as_str().expect("an id"));
    let closing = json!({"till": "Foyer", "currency": "EUR", "opening": 0, "counted": 0});
    let voucher = json!({"name": "Press", "single_codes": 2, "discount": {"share": 1_000}});
    let split = json!({"seats": [true, false], "name": "Ben"});
    let cases = [
        (COUNTER.to_owned(), seats(&event, 2), "order_id"),
        (format!("{order}/split"), split, "order_id"),
        (format!("{order}/notes"), json!({"text": "once only"}), "text"),
        ("/api/v1/organizer/closings".to_owned(), closing, "number"),
        (format!("/api/v1/events/{event}/vouchers"), voucher, "number"),
    ];
    for (path, body, field) in cases {
        // Such a release gave its services the key as it was sent.
        let mut earlier = with_json("POST", &path, &olga, &body);
        let key = RequestKey::unbound(Some("7".to_owned()));
        earlier.extensions_mut().insert(key);
        let first = server.send(earlier).await.json();
        assert!(!first[field].is_null(), "{path}: {first}");
        let again = server.keyed(&path, &olga, "7", body).await.json();
        assert_eq!(again[field], first[field], "{path}");
    }
    let history = server.get(&format!("{order}/history"), &olga).await.expect(200);
    assert_eq!(history.to_string().matches("once only").count(), 1);
}
