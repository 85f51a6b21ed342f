//! Waiting rooms that people join with an unverified email address.

use std::time::Duration;

use api::clients::Peer;
use axum::body::Body;
use base::config::ChallengeMode;
use ledger::limits::{CALL_GRACE_MS, LATE_VERIFICATION_MS};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{Answer, example, request};

const JOIN: &str = "/api/v1/queue/join-unverified";

/// An event whose sale has not opened, and its organizer's token.
async fn event(server: &TestServer, verify_at_turn: bool) -> (String, String) {
    let (olga, mut event) = (server.token("olga", "organizer").await, example());
    event["queue"] = json!({"admit_per_minute": 600, "verify_at_turn": verify_at_turn});
    event["hold_seconds"] = json!(600);
    let created = server.post("/api/v1/events", &olga, event).await.expect(201);
    (created["event_id"].as_str().expect("an id").to_owned(), olga)
}

async fn join(server: &TestServer, event: &str, email: &str, host: [u8; 4]) -> Answer {
    let body = json!({"event_id": event, "email": email}).to_string();
    let request = request("POST", JOIN, "").extension(Peer(host.into()));
    let request = request.header("content-type", "application/json");
    server.send(request.body(Body::from(body)).expect("a request")).await
}

/// Polls until the status `fits`.
async fn status(server: &TestServer, joined: &Value, fits: impl Fn(&Value) -> bool) -> Value {
    let token = joined["queue_token"].as_str().expect("a token");
    let mut status = Value::Null;
    for _ in 0..200 {
        status = server.get("/api/v1/queue/status", token).await.expect(200);
        if fits(&status) {
            return status;
        }
        server.backend.advance(250);
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    panic!("{status}");
}

#[tokio::test]
async fn only_the_verified_owner_of_an_address_uses_its_position() {
    let server = TestServer::with_config(|config| config.challenge = ChallengeMode::Off).await;
    let (event, olga) = event(&server, true).await;
    let join = async |email| join(&server, &event, email, [192, 0, 2, 1]).await;
    let verify = async |session: &str| {
        let path = format!("/api/v1/queue/join?event_id={event}");
        server.post(&path, session, Value::Null).await.expect(200)
    };
    let reserve = async |session: &str, joined: &Value| {
        let token = &joined["queue_token"];
        let body = json!({"event_id": event, "best_available": {"count": 1}, "queue_token": token});
        server.post("/api/v1/seats/reserve", session, body).await
    };
    join("ann@").await.refused(422, "FIELD_INVALID");
    let anns = join("Ann@example.org").await.expect(200);
    let bobs = join("bob@example.org").await.expect(200);
    assert_eq!(status(&server, &anns, |_| true).await["verification"], "later");
    let people = server.backend.copy().2;
    assert_eq!(people.mails_waiting(), 0, "no email is sent");

    server.open_sale(&event, &olga).await;
    let due = status(&server, &anns, |it| it["verification"] == "due").await;
    assert_eq!(due["verify_until"], Value::Null);
    let strangers = join("ann@example.org").await.expect(200);
    assert_eq!(strangers["queue_position"], 3, "as for a new address");

    server.backend.advance(CALL_GRACE_MS);
    status(&server, &anns, |it| it["verify_until"].is_string()).await;
    let ann = server.sign_in("ann@example.org").await;
    reserve(&ann, &anns).await.refused(403, "QUEUE_TOKEN_INVALID");
    let verified = verify(&ann).await;
    assert_eq!(verified["queue_position"], due["queue_position"]);
    let admitted = status(&server, &verified, |it| it["status"] == "admitted").await;
    assert_eq!(admitted["verification"], Value::Null);
    reserve(&ann, &verified).await.expect(201);
    assert_eq!(status(&server, &strangers, |_| true).await["status"], "waiting");

    server.backend.advance(LATE_VERIFICATION_MS);
    status(&server, &bobs, |it| it["status"] == "lapsed").await;
    let bob = server.sign_in("bob@example.org").await;
    let verified = verify(&bob).await;
    assert_eq!(verified["queue_position"], 4, "the end of the queue");
    status(&server, &verified, |it| it["status"] == "admitted").await;
    reserve(&bob, &verified).await.expect(201);
}

#[tokio::test]
async fn unverified_joins_need_the_events_choice_and_have_a_budget_per_network() {
    let server = TestServer::with_config(|config| {
        config.challenge = ChallengeMode::Off;
        config.client_limits.unverified_joins_max = 2;
        config.client_limits.trusted_proxies = Some(Vec::new());
    })
    .await;
    let (event, olga) = event(&server, false).await;
    let join = async |host| join(&server, &event, "ann@example.org", host).await;
    join([192, 0, 2, 1]).await.refused(403, "FORBIDDEN");
    let (sale, choice) = (format!("/api/v1/events/{event}/sale"), json!({"verify_at_turn": true}));
    server.patch(&sale, &olga, choice).await.expect(200);
    join([192, 0, 2, 1]).await.expect(200);
    join([192, 0, 2, 2]).await.expect(200);
    join([192, 0, 2, 3]).await.refused(429, "CLIENT_LIMIT_EXCEEDED");
    join([198, 51, 100, 1]).await.expect(200);
}

#[tokio::test]
async fn the_first_unverified_join_gets_a_challenge() {
    let server = TestServer::with_config(|config| config.challenge = ChallengeMode::Auto).await;
    let (event, _) = event(&server, true).await;
    let joined = join(&server, &event, "ann@example.org", [192, 0, 2, 1]).await;
    joined.refused(428, "CHALLENGE_REQUIRED");
}
