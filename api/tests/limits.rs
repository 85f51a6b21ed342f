//! One client, or requests without proof of identity, cannot take what all buyers share.

use std::convert::Infallible;

use api::clients::Peer;
use axum::body::Body;
use base::config::ChallengeMode;
use bytes::Bytes;
use catalogue::backend::{BackendError, Shards};
use catalogue::text;
use futures::future::join_all;
use futures::stream::pending;
use ledger::ShardId;
use ledger::limits::{PASS_DURATION_MS, UNPAID_ORDERS_MAX};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::human_check::ScriptedHumanCheck;
use test_server::server::{SHARDS, request};

const RESERVE: &str = "/api/v1/seats/reserve";
const WEBHOOK: &str = "/webhooks/payments/sandbox";

/// Any client can send half of a webhook, because its signature covers the whole body. Four of them made the node
/// refuse reservations here, and 16,384 did in production.
#[tokio::test]
async fn half_sent_webhooks_do_not_keep_buyers_out() {
    let server = TestServer::with_config(|config| {
        config.limits.requests_max = 4;
        config.limits.webhooks_max = 4;
    });
    let server = server.await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let half_sent = (0..4).map(|_| {
        let body = Body::from_stream(pending::<Result<Bytes, Infallible>>());
        server.stream(request("POST", WEBHOOK, "").body(body).expect("a request"))
    });
    let others = async {
        let want = json!({"event_id": event, "best_available": {"count": 1}});
        server.post(RESERVE, &ann, want).await.expect(201);
        let webhook = server.post(WEBHOOK, "", json!({})).await;
        webhook.refused(503, "OVERLOADED");
    };
    tokio::select! {
        biased;
        _ = join_all(half_sent) => panic!("a webhook without a body was answered"),
        () = others => {}
    }
    let webhook = server.post(WEBHOOK, "", json!({})).await;
    webhook.refused(400, "WEBHOOK_INVALID");
}

/// One address could open all 10,000 streams of a node.
#[tokio::test]
async fn a_client_address_has_a_limited_number_of_streams_behind_a_proxy_as_well() {
    let server = TestServer::with_config(|config| {
        let proxy = "10.0.0.1".parse().expect("an address");
        config.client_limits.trusted_proxies = Some(vec![proxy]);
        config.client_limits.streams_max = 2;
    });
    let server = server.await;
    let event = server.event(|_| ()).await;
    let path = format!("/api/v1/events/{event}/seats");
    let open = async |peer: &str, client: &str| {
        let request = request("GET", &path, "")
            .header("accept", "text/event-stream")
            .header("x-forwarded-for", client)
            .extension(Peer(peer.parse().expect("an address")));
        let response = server.stream(request.body(Body::empty()).expect("a request"));
        response.await
    };
    let first = open("192.0.2.1", "").await;
    assert_eq!(first.headers()["x-accel-buffering"], "no");
    let _second = open("10.0.0.1", "192.0.2.1").await;
    let refused = open("10.0.0.1", "203.0.113.9, 192.0.2.1").await;
    assert_eq!(refused.status(), 429);
    assert_eq!(refused.headers()["retry-after"], "1");
    assert_eq!(open("10.0.0.1", "192.0.2.2").await.status(), 200);
    drop(first);
    assert_eq!(open("192.0.2.1", "").await.status(), 200);
}

/// Uses up a person's budget of unpaid orders.
async fn reserve_without_paying(server: &TestServer, token: &str, want: &Value) {
    let event = want["event_id"].as_str().expect("an id");
    for _ in 0..UNPAID_ORDERS_MAX {
        let hold = server.reserve(event, token, want).await + "/hold";
        server.delete(&hold, token).await.expect(200);
    }
}

/// Another person joins the waiting room. Then the turn of the one who sends `want` is over.
async fn assert_over_when_others_wait(server: &TestServer, token: &str, want: Value) {
    let event = want["event_id"].as_str().expect("an id");
    server.admit_nobody(event).await;
    let join = format!("/api/v1/queue/join?event_id={event}");
    let bob = server.token("bob", "buyer").await;
    server.post(&join, &bob, Value::Null).await.expect(200);
    let pass = want["queue_token"].as_str().expect("a token");
    let status = server.get("/api/v1/queue/status", pass).await.expect(200);
    assert_eq!(status["status"], "expired");
    let refused = server.post(RESERVE, token, want).await;
    refused.refused(403, "PASS_EXPIRED");
}

/// Goal: who reserves seats again and again without paying has to pause, and the others can buy.
#[tokio::test]
async fn people_who_do_not_pay_have_to_pause() {
    let server = TestServer::start().await;
    let event = server.event(|event| event["max_per_buyer"] = json!(4)).await;
    let want = json!({"event_id": event, "best_available": {"count": 1}});
    let ann = server.token("ann", "buyer").await;
    reserve_without_paying(&server, &ann, &want).await;
    let refused = server.post(RESERVE, &ann, want.clone()).await;
    let until = refused.refused(429, "TOO_MANY_UNPAID")["until"].clone();
    assert!(text::parse_time(until.as_str().expect("a time")) > Some(server.backend.now()));
    let bob = server.token("bob", "buyer").await;
    server.post(RESERVE, &bob, want).await.expect(201);
}

/// Whoever looked at a sale and left could never buy again, although seats were left and nobody waited.
#[tokio::test]
async fn a_turn_that_has_ended_begins_again_when_nobody_waits() {
    let server = TestServer::start().await;
    let event = server
        .event(|event| event["queue"] = json!({"admit_per_minute": 60}))
        .await;
    let pass = server.admitted(&event, &server.token("ann", "buyer").await).await;
    server.backend.advance(PASS_DURATION_MS);
    let ann = server.token("ann", "buyer").await;
    let status = server.get("/api/v1/queue/status", &pass).await.expect(200);
    assert_eq!(status["status"], "admitted");
    assert_eq!(status["admitted_until"], Value::Null);
    let want = json!({"event_id": event, "queue_token": pass, "best_available": {"count": 1}});
    server.post(RESERVE, &ann, want.clone()).await.expect(201);

    assert_over_when_others_wait(&server, &ann, want).await;
}

/// The shop said "Your turn" to somebody whose reservations were refused because their turn had ended.
#[tokio::test]
async fn a_pause_ends_the_turn_while_others_wait() {
    let server = TestServer::start().await;
    let event = server
        .event(|event| {
            event["queue"] = json!({"admit_per_minute": 60});
            event["max_per_buyer"] = json!(4);
        })
        .await;
    let ann = server.token("ann", "buyer").await;
    let pass = server.admitted(&event, &ann).await;
    let want = json!({"event_id": event, "queue_token": pass, "best_available": {"count": 1}});
    reserve_without_paying(&server, &ann, &want).await;
    let refused = server.post(RESERVE, &ann, want.clone()).await;
    refused.refused(429, "TOO_MANY_UNPAID");

    assert_over_when_others_wait(&server, &ann, want).await;
}

#[tokio::test]
async fn one_card_pays_for_two_people_and_not_for_a_third() {
    let server = TestServer::start().await;
    // Each of an event's shards counts the cards of its own orders.
    let one_shard = |event: &mut Value| {
        event["max_per_buyer"] = json!(2);
        event["spread"] = json!(1);
    };
    let event = server.event(one_shard).await;
    let want = json!({"event_id": event, "best_available": {"count": 2}});
    let mut answers = Vec::new();
    for name in ["ann", "bob", "cid"] {
        let token = server.token(name, "buyer").await;
        let order = server.post(RESERVE, &token, want.clone()).await.expect(201);
        let pay = format!("/api/v1/orders/{}/pay", order["order_id"].as_str().expect("an id"));
        let card = |method: &str| json!({"payment_method": method});
        answers.push(server.post(&pay, &token, card("pm_card_1")).await.status.as_u16());
        if name == "cid" {
            server.post(&pay, &token, card("pm_card_2")).await.expect(200);
        }
    }
    assert_eq!(answers, [200, 200, 403]);
}

#[tokio::test]
async fn a_service_that_recognizes_people_replaces_the_proof_of_work() {
    let server = TestServer::with_config(|config| {
        config.challenge = ChallengeMode::Always;
        config.human_check = Some(ScriptedHumanCheck::new());
    });
    let server = server.await;
    let event = server
        .event(|event| event["queue"] = json!({"admit_per_minute": 60}))
        .await;
    let ann = server.token("ann", "buyer").await;
    let join = format!("/api/v1/queue/join?event_id={event}");
    let answer = async |answer: &str| {
        let request = request("POST", &join, &ann).header("human-check", answer);
        server.send(request.body(Body::empty()).expect("a request")).await
    };
    let widget = json!({"script": "https://check.example/api.js", "class": "check", "site_key": "0x4A"});
    let refusals = [
        (server.post(&join, &ann, json!(null)).await, 428),
        (answer("robot").await, 403),
        (answer("unreachable").await, 428),
    ];
    for (refusal, status) in refusals {
        let problem = refusal.expect(status);
        assert_eq!(problem["human_check"], widget, "{problem}");
        assert!(problem["wait_until"].is_string(), "{problem}");
    }
    answer("person").await.expect(200);
    // Joining again needs no check.
    server.post(&join, &ann, json!(null)).await.expect(200);
}

/// The service accepts an answer once. The person whose join failed after that cannot get another verdict for it, and
/// must not need one; nobody else gains anything by the same answer.
#[tokio::test]
async fn a_recognized_person_whose_join_failed_can_repeat_it() {
    let server = TestServer::with_config(|config| {
        config.challenge = ChallengeMode::Always;
        config.human_check = Some(ScriptedHumanCheck::new());
    });
    let server = server.await;
    let room = |event: &mut Value| event["queue"] = json!({"admit_per_minute": 60});
    let (event, other_event) = (server.event(room).await, server.event(room).await);
    let join = async |name: &str, event: &str| {
        let token = server.token(name, "buyer").await;
        let path = format!("/api/v1/queue/join?event_id={event}");
        let request = request("POST", &path, &token).header("human-check", "person");
        server.send(request.body(Body::empty()).expect("a request")).await
    };
    let failing = &server.backend.failing;
    let shards = (1..=SHARDS).map(ShardId);
    let failures = shards.map(|shard| (shard, BackendError::NoLeader { shard }));
    failing.lock().expect("no panics").extend(failures);
    assert_eq!(join("ann", &event).await.status.as_u16(), 503);
    failing.lock().expect("no panics").clear();
    join("ann", &event).await.expect(200);
    join("bob", &event).await.refused(403, "CHALLENGE_INVALID");
    join("ann", &other_event).await.refused(403, "CHALLENGE_INVALID");
}
