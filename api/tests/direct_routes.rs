//! Goal: the routes that a listener calls without the router answer as they do through it.
//! Method: requests that can be repeated are sent both ways, and status, headers and body are compared.

use axum::body::{Body, to_bytes};
use bytes::Bytes;
use http::{HeaderMap, Request, Response, StatusCode, header};
use serde_json::json;
use test_server::TestServer;
use test_server::server::request;
use tower::ServiceExt;

const UNKNOWN_ID: &str = "00010000-0000-0000-0000-000000000007";

fn sent(method: &str, path: &str, token: &str, body: &str) -> Request<Body> {
    request(method, path, token)
        .header("x-request-id", "the-same")
        .header("idempotency-key", "the-same")
        .header("origin", "https://tickets.example")
        .body(body.to_owned().into())
        .expect("a request")
}

async fn comparable(response: Response<Body>) -> (StatusCode, HeaderMap, Bytes) {
    let (mut parts, body) = response.into_parts();
    // The HTTP server adds it if the router has not.
    parts.headers.remove(header::CONTENT_LENGTH);
    // It counts down.
    if let Some(left) = parts.headers.get_mut("ratelimit") {
        *left = 0.into();
    }
    let body = to_bytes(body, usize::MAX).await.expect("a body in memory");
    (parts.status, parts.headers, body)
}

#[tokio::test]
async fn direct_routes_answer_as_the_router_does_and_leave_unusual_requests_to_it() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let olga = server.token("olga", "organizer").await;
    let best = json!({"event_id": event, "best_available": {"count": 2}});
    let reserve = "/api/v1/seats/reserve";
    let order = server.post(reserve, &ann, best.clone()).await.expect(201);
    let release = |id: &str| format!("/api/v1/orders/{id}/hold");
    let own_order = release(order["order_id"].as_str().expect("an id"));
    let (best, join) = (best.to_string(), "/api/v1/queue/join");
    let no_room = format!("{join}?event_id={event}");
    let document = format!("/api/v1/events/{UNKNOWN_ID}/queue");

    #[rustfmt::skip] // one request a line
    let cases: [(&str, &str, &str, &str, bool); 11] = [
        ("DELETE", &own_order, &ann, "", true),
        ("POST", reserve, &ann, &best, true),
        ("POST", reserve, &ann, "{", false),
        ("POST", reserve, "", &best, false),
        ("POST", reserve, &olga, &best, false),
        ("DELETE", &release(UNKNOWN_ID), &ann, "", false),
        ("DELETE", &own_order, "forged", "", false),
        ("POST", join, &ann, "", false),
        ("POST", &no_room, &ann, "", false),
        ("GET", "/api/v1/queue/status", "forged", "", false),
        ("GET", &document, "", "", false),
    ];
    for (method, path, token, body, succeeds) in cases {
        let direct = server.direct.take(&mut sent(method, path, token, body));
        let direct = comparable(direct.expect("a direct route").await).await;
        let Ok(routed) = server.router.clone().oneshot(sent(method, path, token, body)).await;
        assert_eq!(direct, comparable(routed).await, "{method} {path} {body}");
        assert_eq!(direct.0.is_success(), succeeds, "{direct:?}");
        assert!(direct.1.contains_key("access-control-allow-origin"));
    }

    for (method, path) in [
        ("GET", reserve),
        ("OPTIONS", reserve),
        ("POST", "/api/v1/seats/reserve/"),
        ("HEAD", &document),
        ("DELETE", &release("a/b")),
        ("DELETE", &release(&UNKNOWN_ID.replace('7', "%37"))),
    ] {
        let mut unusual = sent(method, path, &ann, "");
        assert!(server.direct.take(&mut unusual).is_none(), "{method} {path}");
        assert_eq!(unusual.uri().path(), path);
    }
}
