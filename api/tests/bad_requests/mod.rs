//! A table of invalid requests: what is sent, which 4xx problem is the answer, and which field it names.
//! Afterwards every ledger and the catalogue have the same digest as before.
//!
//! Requests for taken seats are not in the table, because they may change the state: if the order's home
//! shard does not own the seat, it opens the order, closes it and remembers the refusal. A test of their own
//! shows that they leave seats and allowances as they were.

mod event;
mod hall;
mod order;
mod queue;
mod reserve;
mod sale;
mod shape;
mod token;

use axum::body::Body;
use http::Request;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{example, request, with_json};

const NIL: &str = "00000000-0000-0000-0000-000000000000";
const ABSENT_ORDER: &str = "00000000-0000-8001-8000-00000000abcd";

/// A description, the request, and the expected status, code and field ("" for none).
struct Case(&'static str, Request<Body>, u16, &'static str, &'static str);

/// What the requests refer to.
struct World {
    event: String,
    /// A hall plan with an event.
    chart: String,
    queued: String,
    order: String,
    paid: String,
    cancelled: String,
    ticket: String,
    ann: String,
    bob: String,
    olga: String,
    otto: String,
    gus: String,
    queue_token: String,
}

/// Two rows of two categories.
fn small_hall() -> Value {
    let row =
        |label: &str, y: u32, category: &str| json!({"label": label, "at": [[100, y], [150, y]], "category": category});
    json!({
        "usher_chart": 1, "name": "Hall", "size": [1000, 1000], "focus": [500, 0],
        "categories": [{"key": "A", "name": "Front"}, {"key": "B", "name": "Back"}],
        "blocks": [{"name": "Stalls", "rows": [row("A", 100, "A"), row("B", 200, "B")]}],
    })
}

async fn world(server: &TestServer) -> World {
    let event = server.event(|_| ()).await;
    let olga = server.token("olga", "organizer").await;
    let chart = server.post("/api/v1/charts", &olga, small_hall()).await.expect(201);
    let chart = chart["chart_id"].as_str().expect("an id").to_owned();
    let in_hall = |event: &mut Value| {
        event.as_object_mut().expect("an object").remove("sections");
        event["chart"] = json!(chart);
        event["prices"] = json!({"A": 1_000, "B": 500});
    };
    server.event(in_hall).await;
    let queued = server
        .event(|event| event["queue"] = json!({"admit_per_minute": 0}))
        .await;
    let (ann, bob) = (server.token("ann", "buyer").await, server.token("bob", "buyer").await);
    let reserve = |seat: &str| json!({"event_id": event, "seat_ids": [seat]});
    let path = "/api/v1/seats/reserve";
    let id = |value: &Value| value["order_id"].as_str().expect("an id").to_owned();
    let order = id(&server.keyed(path, &ann, "taken", reserve("A-1-2")).await.expect(201));
    let paid = id(&server.post(path, &ann, reserve("A-1-3")).await.expect(201));
    let pay = format!("/api/v1/orders/{paid}/pay");
    let answer = server
        .post(&pay, &ann, json!({"payment_method": "pm_ok"}))
        .await
        .expect(200);
    let cancelled = id(&server.post(path, &ann, reserve("A-1-4")).await.expect(201));
    let hold = format!("/api/v1/orders/{cancelled}/hold");
    server.delete(&hold, &ann).await.expect(200);
    let join = format!("/api/v1/queue/join?event_id={queued}");
    let joined = server.post(&join, &ann, Value::Null).await.expect(200);
    World {
        ticket: answer["ticket_ids"][0].as_str().expect("an id").to_owned(),
        queue_token: joined["queue_token"].as_str().expect("a token").to_owned(),
        olga,
        chart,
        otto: server.token("otto", "organizer").await,
        gus: server.token("gus", "gate").await,
        event,
        queued,
        order,
        paid,
        cancelled,
        ann,
        bob,
    }
}

#[tokio::test]
async fn every_invalid_request_gets_its_problem_and_changes_nothing() {
    let server = TestServer::start().await;
    let world = world(&server).await;
    tokio::time::sleep(std::time::Duration::from_millis(300)).await;
    server.backend.freeze();
    let mut before = server.backend.copy();
    let cases: Vec<Case> = [
        event::cases(&world),
        hall::cases(&world),
        sale::cases(&world),
        reserve::cases(&world),
        order::cases(&world),
        queue::cases(&world),
        token::cases(&world),
        shape::cases(&world),
    ]
    .into_iter()
    .flatten()
    .collect();
    assert!(cases.len() >= 150, "{} cases", cases.len());
    let mut wrong = Vec::new();
    for Case(what, request, status, error, field) in cases {
        let line = format!("{what}: {} {}", request.method(), request.uri());
        let answer = server.send(request).await;
        let body = answer.json();
        if !server.backend.unchanged_since(&mut before) {
            wrong.push(format!("{line}\n    changed the state"));
            break;
        }
        let named = body["field"].as_str().unwrap_or_default();
        let as_expected = answer.status.as_u16() == status && answer.error() == error && named == field;
        let is_complete = answer.header("content-type") == "application/problem+json"
            && body["status"] == status
            && body["type"]
                .as_str()
                .is_some_and(|uri| uri.starts_with("https://usher.invalid/problems/"))
            && body["instance"] == answer.header("x-request-id");
        if !as_expected || !is_complete {
            wrong.push(format!(
                "{line}\n    wanted {status} {error} {field:?}\n    got    {body}"
            ));
        }
    }
    assert!(wrong.is_empty(), "{} wrong:\n{}", wrong.len(), wrong.join("\n"));
}

#[tokio::test]
async fn a_request_for_a_taken_seat_leaves_seats_and_allowances_as_they_were() {
    let server = TestServer::start().await;
    let world = world(&server).await;
    let event = format!("/api/v1/events/{}", world.event);
    // Until the seats of the cancelled order are released.
    tokio::time::sleep(std::time::Duration::from_millis(300)).await;
    let before = server.get(&event, "").await.expect(200);
    // The home shards of 12 buyers include the shards of the seats and others.
    for number in 0..12 {
        let buyer = server.token(&format!("late {number}"), "buyer").await;
        for seat in ["A-1-1", "A-1-2", "A-1-3"] {
            let want = json!({"event_id": world.event, "seat_ids": [seat, "C-1-1"]});
            server
                .post("/api/v1/seats/reserve", &buyer, want)
                .await
                .refused(409, "SEAT_TAKEN");
        }
        let buyer_id = base::identity::person_id(base::config::OWN_ISSUER, &format!("late {number}"));
        let event_id = catalogue::text::parse_event(&world.event).expect("an id");
        let allowance_used: u16 = (1..=test_server::server::SHARDS)
            .map(|shard| {
                server
                    .backend
                    .read_ledger(ledger::ShardId(shard), |ledger| ledger.buyer(event_id, buyer_id).seats)
            })
            .sum();
        assert_eq!(allowance_used, 0);
    }
    tokio::time::sleep(std::time::Duration::from_millis(100)).await;
    assert_eq!(server.get(&event, "").await.expect(200), before);
}
