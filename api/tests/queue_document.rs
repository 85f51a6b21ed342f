//! Goal: the status that the shop's script calculates from a queue's public document is the one that the API gives the
//! buyer.
//!
//! Method: 450 people wait for 100 seats, so that they have every chance and interval. Node.js runs the script.

use std::path::Path;
use std::process::Command;

use api::clients::Peer;
use axum::body::Body;
use base::config::ChallengeMode;
use catalogue::text;
use sale::queue::document;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{Answer, example, request};

/// Prints the statuses that follow from the document for buyers who know only their position, and whether each is
/// distant.
const FOLLOW: &str = r#"
import { readFileSync } from "node:fs";
import { follow, isDistant } from "./queue-position.mjs";
const { document, statuses } = JSON.parse(readFileSync("input.json"));
const stale = { people_ahead: 9999, estimated_wait_minutes: 9999, odds: "", chance_in_20: 0, poll_after_ms: 0 };
console.log(JSON.stringify(statuses.map((status) => [follow({ ...status, ...stale }, document), isDistant(status)])));
"#;

fn follow(node: &Path, document: &Value, statuses: &[Value]) -> Vec<(Value, bool)> {
    let folder = tempfile::tempdir().expect("a folder");
    let script = include_str!("../../web/assets/shop/queue-position.js");
    let input = json!({"document": document, "statuses": statuses}).to_string();
    let files = [
        ("queue-position.mjs", script),
        ("follow.mjs", FOLLOW),
        ("input.json", &input),
    ];
    for (name, text) in files {
        std::fs::write(folder.path().join(name), text).expect("written");
    }
    let mut command = Command::new(node);
    let output = command.arg("follow.mjs").current_dir(&folder).output();
    let output = output.expect("Node.js runs");
    let errors = String::from_utf8_lossy(&output.stderr);
    serde_json::from_slice(&output.stdout).expect(&errors)
}

/// A server that knows the addresses of its clients, and so has budgets for networks.
async fn server_with_budgets() -> TestServer {
    TestServer::with_config(|config| {
        config.challenge = ChallengeMode::Off;
        config.client_limits.network_per_s = 1;
        config.client_limits.trusted_proxies = Some(Vec::new());
    })
    .await
}

async fn poll(server: &TestServer, event: &str) -> Answer {
    let path = format!("/api/v1/events/{event}/queue");
    let request = request("GET", &path, "").extension(Peer([192, 0, 2, 1].into()));
    let request = request.body(Body::empty()).expect("a request");
    server.send(request).await
}

/// JavaScript writes 2.0 as 2.
fn comparable(mut status: Value) -> Value {
    let minutes = &mut status["estimated_wait_minutes"];
    *minutes = json!(minutes.as_f64());
    status
}

#[tokio::test]
async fn the_script_calculates_each_buyers_status_from_the_public_document() {
    let Some(node) = test_programs::debian("node", "nodejs") else {
        return;
    };
    let server = server_with_budgets().await;
    let (olga, mut event) = (server.token("olga", "organizer").await, example());
    event["queue"] = json!({"admit_per_minute": 18});
    event["sections"] = json!([{"name": "Floor", "capacity": 100, "price": 3000}]);
    let created = server.post("/api/v1/events", &olga, event).await.expect(201);
    let event = created["event_id"].as_str().expect("an id");
    let mut tokens = Vec::new();
    for person in 0..450 {
        let person = server.token(&format!("person-{person}"), "buyer").await;
        let join = format!("/api/v1/queue/join?event_id={event}");
        let joined = server.post(&join, &person, Value::Null).await.expect(200);
        tokens.push(joined["queue_token"].as_str().expect("a token").to_owned());
    }
    let document = async || {
        server.backend.advance(1_100);
        let answer = poll(&server, event).await;
        assert!(!answer.headers.contains_key("ratelimit"), "it has no budget");
        answer.expect(200)
    };
    let status = async |token: &str| server.get("/api/v1/queue/status", token).await.expect(200);
    let in_lobby = [status(&tokens[0]).await];
    let followed = follow(&node, &document().await, &in_lobby);
    assert_eq!(followed[0].0["status"], "waiting");

    server.open_sale(event, &olga).await;
    for _ in 0..1_000 {
        if document().await["admitted"].as_u64() >= Some(2) {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    server.backend.freeze();
    let mut statuses = Vec::new();
    for token in &tokens {
        statuses.push(status(token).await);
    }
    // Not from the cache, which does not expire while the clock stands.
    let current = || {
        let context = &server.context;
        let record = context.event(text::parse_event(event).expect("an id"));
        let document = document::document(context, &record.expect("an event"));
        json!(document.expect("a document"))
    };
    let open = current();
    assert_eq!(open["available"], 100);
    assert_eq!(follow(&node, &open, &in_lobby)[0].0, Value::Null, "drawn");
    for (status, (followed, is_distant)) in statuses.iter().zip(follow(&node, &open, &statuses)) {
        assert_eq!(is_distant, status["people_ahead"].as_u64() >= Some(100));
        if status["status"] == "waiting" {
            assert_eq!(comparable(followed), comparable(status.clone()));
        } else {
            assert_eq!(followed, Value::Null);
        }
    }

    // During a pause, the document has everything that anyone needs, also people who are next or admitted.
    let sale = format!("/api/v1/events/{event}/sale");
    let pause = json!({"action": "pause"});
    server.patch(&sale, &olga, pause).await.expect(200);
    let paused = current();
    statuses.clear();
    for token in &tokens {
        statuses.push(status(token).await);
    }
    for (status, (followed, is_distant)) in statuses.iter().zip(follow(&node, &paused, &statuses)) {
        assert!(is_distant, "{status}");
        assert_eq!(followed["sale"], status["sale"]);
        assert_eq!(followed["status"], status["status"]);
    }
}

#[tokio::test]
async fn requests_for_the_document_of_an_archived_event_have_a_budget() {
    let server = server_with_budgets().await;
    let event = server.event(|_| ()).await;
    server.archive(&event).await;
    let answer = poll(&server, &event).await;
    assert!(answer.headers.contains_key("ratelimit"));
}
