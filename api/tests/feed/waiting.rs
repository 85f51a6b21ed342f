//! Long polls and server-sent events.

use std::time::Duration;

use axum::body::Body;
use catalogue::KeyRole;
use http::Response;
use http_body_util::BodyExt;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::request;

use super::{column, facts, get, now, reserve, string};
use crate::access::key;

/// Only a defect makes a test wait this long.
const PATIENCE: Duration = Duration::from_secs(20);

const STREAM: (&str, &str) = ("accept", "text/event-stream");

async fn open(server: &TestServer, query: &str, token: &str, headers: &[(&str, &str)]) -> Response<Body> {
    let mut request = request("GET", &format!("/api/v1/feed?{query}"), token);
    for (name, value) in headers {
        request = request.header(*name, *value);
    }
    let request = request.body(Body::empty()).expect("a request");
    server.stream(request).await
}

/// The whole body.
async fn finish(response: Response<Body>) -> String {
    let body = tokio::time::timeout(PATIENCE, response.into_body().collect()).await;
    let body = body.expect("it ends").expect("bodies in memory have no errors");
    String::from_utf8(body.to_bytes().to_vec()).expect("UTF-8")
}

/// Reads until at least `count` events with data have arrived. Returns their ids and their facts.
async fn receive(stream: &mut Response<Body>, count: usize) -> (Vec<String>, Vec<Value>) {
    let (mut ids, mut facts) = (Vec::new(), Vec::new());
    while facts.len() < count {
        let frame = tokio::time::timeout(PATIENCE, stream.body_mut().frame()).await;
        let frame = frame.expect("in time").expect("it is open").expect("no error");
        let text = std::str::from_utf8(frame.data_ref().expect("data")).expect("UTF-8");
        for (id, data) in text.split("\n\n").filter_map(|event| event.split_once("\ndata: ")) {
            ids.push(id.strip_prefix("id: ").expect("an id").to_owned());
            facts.push(serde_json::from_str(data).expect("JSON"));
        }
    }
    (ids, facts)
}

#[tokio::test]
async fn long_polls_end_with_a_fact_or_their_time_and_leave_the_requests_to_buyers() {
    let server = TestServer::with_config(|config| config.limits.requests_max = 4).await;
    let olga = server.token("olga", "organizer").await;
    let event = server.event(|_| ()).await;
    let query = format!("types=order_opened&cursor={}", now(&server, &olga).await);
    let mut polls = Vec::new();
    for _ in 0..5 {
        let poll = open(&server, &format!("{query}&wait=30"), &olga, &[]).await;
        assert_eq!(poll.status(), 200);
        polls.push(tokio::spawn(finish(poll)));
    }
    let empty = get(&server, &format!("{query}&wait=1"), &olga).await;
    assert_eq!(empty.header("content-type"), "application/json");
    let empty = empty.expect(200);
    assert_eq!(json!([empty["facts"], empty["has_more"]]), json!([[], false]));
    assert!(server.metrics().await.contains("usher_api_seat_streams 5\n"));

    let order = reserve(&server, &event, &["A-2-1"]).await;
    for poll in polls {
        let page = poll.await.expect("no panic");
        let page: Value = serde_json::from_str(&page).expect("JSON");
        assert_eq!(page["facts"][0]["order_id"], json!(order));
        let rest = format!("types=order_opened&cursor={}", string(&page["next"]));
        assert!(facts(&server, &rest, &olga).await.is_empty());
    }
    assert!(server.metrics().await.contains("usher_api_seat_streams 0\n"));
}

#[tokio::test]
async fn a_stream_sends_old_and_new_facts_and_continues_after_any_of_them() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = server.event(|_| ()).await;
    let query = "types=order_opened,event_created&limit=2";
    for seat in ["A-2-1", "C-2-1"] {
        reserve(&server, &event, &[seat]).await;
    }
    let mut stream = open(&server, query, &olga, &[STREAM]).await;
    assert_eq!(stream.headers()["content-type"], "text/event-stream");
    let (mut ids, mut received) = receive(&mut stream, 3).await;
    server.backend.advance(1_000);
    let order = reserve(&server, &event, &["B-left-2-1"]).await;
    let (new_ids, new) = receive(&mut stream, 1).await;
    assert_eq!(column(&new, "order_id"), [order]);
    ids.extend(new_ids);
    received.extend(new);
    let all = facts(&server, "types=order_opened,event_created", &olga).await;
    assert_eq!(received, all);

    for (seen, id) in (1..).zip(&ids[..3]) {
        let headers = [STREAM, ("last-event-id", id.as_str())];
        let mut again = open(&server, &format!("{query}&cursor=now"), &olga, &headers).await;
        assert_eq!(receive(&mut again, 4 - seen).await.1, all[seen..]);
    }
    let malformed = open(&server, query, &olga, &[STREAM, ("last-event-id", "7")]).await;
    assert_eq!(malformed.status(), 400);
}

#[tokio::test]
async fn waiting_ends_with_the_key_and_a_caller_has_a_limited_number_of_streams() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let expiring = key(&server, KeyRole::ReadOnly, 1, |key| {
        key.expires_at = Some(key.created_at.plus_ms(600_000));
    });
    let expiring = expiring.await.text();
    let query = format!("wait=30&cursor={}", now(&server, &expiring).await);
    let poll = open(&server, &query, &expiring, &[]).await;
    let mut streams = Vec::new();
    for _ in 0..16 {
        streams.push(open(&server, &query, &expiring, &[STREAM]).await);
    }
    assert_eq!(streams.pop().expect("16").status(), 429);
    drop(streams.pop());
    let stream = open(&server, &query, &expiring, &[STREAM]).await;
    assert_eq!(stream.status(), 200);

    server.backend.advance(600_000);
    reserve(&server, &event, &["A-2-1"]).await;
    assert!(!finish(stream).await.contains("data:"));
    let page: Value = serde_json::from_str(&finish(poll).await).expect("JSON");
    assert_eq!(json!([page["facts"], page["has_more"]]), json!([[], true]));
    let again = get(&server, &query, &expiring).await;
    again.refused(401, "UNAUTHENTICATED");
}
