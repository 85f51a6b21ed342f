//! Goal: every read of an event has the same answer before archiving, in the archive and after a restore. Without the
//! replica of a shard it has that answer or none.
//!
//! Method: the requests follow from the route table. The clock is stopped, and each reading has empty caches.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;

use api::AppState;
use api::auth::access::Access;
use axum::body::Body;
use bytes::Bytes;
use catalogue::archive::ArchiveStatus;
use catalogue::backend::Shards;
use catalogue::text;
use http::Method;
use http_body_util::BodyExt;
use ledger::ShardId;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{SHARDS, example, request};
use tower::ServiceExt;

use super::{MINUTE_MS, soon, status, until};
use crate::after_sale::{becomes, ticket};
use crate::box_office::ORDERS;

/// Its answer has a random nonce.
const RANDOM: &str = "gate_tickets";

/// Routes that name their event in the query.
const BY_QUERY: [&str; 5] = [
    "gate_event",
    "gate_tickets",
    "gate_search",
    "house_show",
    "letters_list",
];

#[derive(Default)]
struct Subjects {
    event: String,
    /// Paths.
    orders: Vec<String>,
    tickets: Vec<String>,
    /// Identity tokens.
    callers: Vec<String>,
    queue_tokens: Vec<String>,
}

/// Status and body, by route, path and number of the caller.
type Reading = BTreeMap<(&'static str, String, usize), (u16, Bytes)>;

impl Subjects {
    fn paths(&self, route: &api::Route) -> Vec<String> {
        let path = route.path.replace("{number}", "1");
        let event = &self.event;
        let with = |id: &str| path.replace("{id}", id.rsplit('/').next().unwrap_or(id));
        match route.name {
            // They report which events are archived.
            "event_archive_show" | "tour_show" | "tour_live" | "phases_list" => Vec::new(),
            // It concerns a sale that is still to come.
            "event_readiness" => Vec::new(),
            // The daily emails end with the archiving.
            "settlement_recipients" => Vec::new(),
            "gate_search" => vec![format!("{path}?event_id={event}&text=ann")],
            name if BY_QUERY.contains(&name) => vec![format!("{path}?event_id={event}")],
            _ if route.access == Access::QueueToken => vec![path.clone()],
            _ if path.contains("/events/{id}") => vec![with(event)],
            _ if path.contains("/orders/{id}") => self.orders.iter().map(|it| with(it)).collect(),
            _ if path.contains("/tickets/{id}") => self.tickets.iter().map(|it| with(it)).collect(),
            _ => Vec::new(),
        }
    }

    async fn read(&self, server: &TestServer) -> Reading {
        let router = api::router(AppState::new(server.context.clone()));
        let mut reading = Reading::new();
        for route in api::routes().iter().filter(|it| it.method == Method::GET) {
            let callers = match route.access {
                Access::QueueToken => &self.queue_tokens[..],
                // Drawing a PDF is slow in tests.
                _ if route.path.ends_with(".pdf") => &self.callers[..1],
                _ => &self.callers[..],
            };
            let mut paths = self.paths(route);
            paths.truncate(if route.path.ends_with(".pdf") { 1 } else { usize::MAX });
            for path in paths {
                for (number, token) in callers.iter().enumerate() {
                    let request = request("GET", &path, token).header("x-request-id", "same");
                    let request = request.body(Body::empty()).expect("a request");
                    let response = router.clone().oneshot(request).await.expect("an answer");
                    let status = response.status().as_u16();
                    let body = response.into_body().collect().await.expect("a body");
                    let body = comparable(route.name, body.to_bytes());
                    reading.insert((route.name, path.clone(), number), (status, body));
                }
            }
        }
        reading
    }

    /// Returns the first reading.
    async fn compare(&self, server: &TestServer) -> Reading {
        let event = text::parse_event(&self.event).expect("an id");
        let sale = format!("/api/v1/events/{}/sale", self.event);
        let close = json!({"action": "close"});
        server.patch(&sale, &self.callers[0], close).await.expect(200);
        let is_settled = |shard| {
            let now = server.backend.now();
            server.backend.read_ledger(ShardId(shard), |ledger| {
                let is_due = ledger.next_due().is_some_and(|due| due <= now);
                ledger.seal_obstacle(event, true).is_none() && !is_due
            })
        };
        until(|| (1..=SHARDS).all(is_settled)).await;
        server.backend.freeze();
        let before = self.read(server).await;
        self.compare_without_replicas(server, &before).await;
        server.archive(&self.event).await;
        assert_same(&before, &self.read(server).await, "archived");
        assert_eq!(status(server, &self.event), ArchiveStatus::Archived);
        server.restore(&self.event).await;
        assert_same(&before, &self.read(server).await, "restored");
        before
    }

    async fn compare_without_replicas(&self, server: &TestServer, before: &Reading) {
        let absent = &server.backend.absent_replica;
        let mut refusals = 0;
        for shard in 1..=SHARDS {
            absent.store(shard.into(), Ordering::Relaxed);
            let mut answered = self.read(server).await;
            answered.retain(|_, (status, _)| *status != 503);
            refusals += before.len() - answered.len();
            assert_same(&answered, before, &format!("without shard {shard}"));
        }
        absent.store(0, Ordering::Relaxed);
        assert!(refusals > 0);
    }
}

fn comparable(route: &str, body: Bytes) -> Bytes {
    match route {
        RANDOM => Bytes::new(),
        // It states the index of the shard's log.
        "seats" => {
            let mut map: Value = serde_json::from_slice(&body).expect("JSON");
            map["index"] = Value::Null;
            map.to_string().into()
        }
        _ => body,
    }
}

fn assert_same(before: &Reading, now: &Reading, when: &str) {
    let differing = before.iter().filter(|(key, answer)| now[*key] != **answer);
    let differing = differing.map(|(key, answer)| format!("{key:?}\n{answer:?}\n{:?}", now[key]));
    let differing: Vec<String> = differing.collect();
    assert!(differing.is_empty(), "{when}: {}", differing.join("\n\n"));
}

fn assert_answered(reading: &Reading, routes: &[&str]) {
    for route in routes {
        let mut answers = reading.iter().filter(|(key, _)| key.0 == *route);
        assert!(answers.any(|(_, answer)| answer.0 == 200), "{route}");
    }
}

/// An event with paid, refunded, transferred and scanned tickets, an invoice and a counter sale.
async fn sold(server: &TestServer, spread: u16) -> Subjects {
    let event = server.event(|event| {
        soon(server, event);
        event["spread"] = json!(spread);
        event["about"]["tax"] = json!({
            "seller": {
                "name": "Old Theatre", "address": "Harbour Street 4", "postcode": "12345", "town": "Lindhaven", "country": "DE",
                "vat_id": "DE123456789",
            },
            "rates": [{"rate": 1900}],
        });
    });
    let event = event.await;
    let olga = server.token("olga", "organizer").await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;
    let (paid, mut tickets) = server.buy(&event, &ann, ["A-1-2", "C-1-1"]).await;
    let company =
        json!({"company": "Ost & Sons", "address": "Market 1", "postcode": "1010", "town": "Vienna", "country": "at"});
    let address = format!("{paid}/invoice-address");
    server.patch(&address, &ann, company).await.expect(200);

    let offer = json!({"ticket_ids": [tickets[1]], "email": "ben@example.org"});
    server.post("/api/v1/ticket-offers", &ann, offer).await.expect(204);
    let accept = json!({"tickets": [{ "ticket_id": tickets[1] }]});
    server
        .post("/api/v1/ticket-offers/accept", &ben, accept)
        .await
        .expect(204);
    let code = ticket(server, &tickets[0], &ann).await["code"].clone();
    let at = text::time(server.backend.now());
    let scan = json!({"scan_id": "01890000-0000-7000-8000-000000000001", "code": code, "at": at});
    let scans = json!({"event_id": event, "door": "North", "scans": [scan]});
    let scanned = server.post("/api/v1/gate/scans", &olga, scans).await;
    assert_eq!(scanned.expect(200)["results"][0]["result"], "admitted");

    let (refunded, void) = server.buy(&event, &ben, ["B-left-1-1"]).await;
    server
        .post(&format!("{refunded}/refund"), &olga, json!({}))
        .await
        .expect(202);
    becomes(server, &refunded, &ben, "refunded").await;
    tickets.extend(void);
    let mut orders = vec![paid, refunded];
    let want = json!({"event_id": event, "seat_ids": ["A-2-1"]});
    let order = server.post(ORDERS, &olga, want).await.expect(201);
    let order = format!("{ORDERS}/{}", order["order_id"].as_str().expect("an id"));
    let cash = json!({"method": "cash"});
    server.post(&format!("{order}/pay"), &olga, cash).await.expect(200);
    orders.push(order);
    server.backend.advance(11 * MINUTE_MS + 1_000);
    Subjects {
        event,
        orders,
        tickets,
        callers: vec![olga, ann, ben],
        queue_tokens: Vec::new(),
    }
}

#[tokio::test]
async fn orders_tickets_and_reports_read_the_same_in_the_archive() {
    for spread in [1, SHARDS] {
        let server = TestServer::start().await;
        let reading = sold(&server, spread).await.compare(&server).await;
        let answered = [
            "attendees",
            "event_live",
            "event_show",
            "gate_search",
            "order_history",
            "order_receipt_pdf",
            "order_show",
            "order_tickets_pdf",
            "ticket_history",
        ];
        assert_answered(&reading, &answered);
    }
}

#[tokio::test]
async fn a_draw_and_its_proofs_read_the_same_in_the_archive() {
    let server = TestServer::start().await;
    let (olga, mut event) = (server.token("olga", "organizer").await, example());
    event["queue"] = json!({"admit_per_minute": 6_000});
    let created = server.post("/api/v1/events", &olga, event).await.expect(201);
    let event = created["event_id"].as_str().expect("an id").to_owned();
    let join = format!("/api/v1/queue/join?event_id={event}");
    let mut queue_tokens = Vec::new();
    for person in ["ann", "ben", "cleo"] {
        let person = server.token(person, "buyer").await;
        let joined = server.post(&join, &person, Value::Null).await.expect(200);
        queue_tokens.push(joined["queue_token"].as_str().expect("a token").to_owned());
    }
    server.open_sale(&event, &olga).await;
    for _ in 0..100 {
        if server.get("/api/v1/queue/proof", &queue_tokens[0]).await.status == 200 {
            break;
        }
        server.backend.advance(1_000);
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    let subjects = Subjects {
        event,
        callers: vec![olga],
        queue_tokens,
        ..Subjects::default()
    };
    let reading = subjects.compare(&server).await;
    assert_answered(&reading, &["queue_draw", "queue_proof", "queue_status"]);
}
