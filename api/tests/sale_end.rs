//! Goal: nobody buys a ticket for an evening that is over, and "Find best seats" finds places where there are no
//! chairs.
//! Method: the clock moves past the beginning of events, whose sale ends then or when their organizer says.

use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::TestServer;

const HOUR_S: u64 = 3_600;
const RESERVE: &str = "/api/v1/seats/reserve";

fn after(server: &TestServer, hours: u64) -> Value {
    text::time(Timestamp((server.now_s() + hours * HOUR_S) * 1_000)).into()
}

/// An event that is on sale since a while and begins in two hours.
async fn event(server: &TestServer, about: Value) -> String {
    let begins = after(server, 2);
    let change = |event: &mut Value| {
        event["opens_at"] = "2026-01-01T00:00:00Z".into();
        event["about"] = about;
        event["about"]["starts_at"] = begins;
    };
    server.event(change).await
}

async fn sale(server: &TestServer, event: &str) -> Value {
    let event = server.get(&format!("/api/v1/events/{event}"), "").await.expect(200);
    event["sale"].clone()
}

#[tokio::test]
async fn a_sale_ends_when_the_event_begins_or_when_its_organizer_says() {
    let server = TestServer::start().await;
    let ann = server.token("ann", "buyer").await;
    let usual = event(&server, json!({})).await;
    let exhibition = json!({"ends_at": after(&server, 9), "sale_ends_at": after(&server, 8)});
    let exhibition = event(&server, exhibition).await;
    let want = |event: &str| json!({"event_id": event, "best_available": {"count": 2}});
    assert_eq!(sale(&server, &usual).await, "open");
    // A little before the end, so that the seats are still held after it.
    server.backend.advance((2 * HOUR_S - 300) * 1_000);
    let order = server.keyed(RESERVE, &ann, "k1", want(&usual)).await;
    let order = order.expect(201);

    server.backend.advance(300 * 1_000);
    assert_eq!(sale(&server, &usual).await, "closed");
    let late = server.post(RESERVE, &ann, want(&usual)).await;
    late.refused(409, "SALE_CLOSED");
    let late = server.keyed(RESERVE, &ann, "k2", want(&usual)).await;
    late.refused(409, "SALE_CLOSED");
    // Somebody whose connection broke is told of the seats that they have.
    let repeated = server.keyed(RESERVE, &ann, "k1", want(&usual)).await;
    assert_eq!(repeated.expect(201)["order_id"], order["order_id"]);
    assert_eq!(sale(&server, &exhibition).await, "open");
    server.post(RESERVE, &ann, want(&exhibition)).await.expect(201);

    server.backend.advance(6 * HOUR_S * 1_000);
    assert_eq!(sale(&server, &exhibition).await, "closed");
}

#[tokio::test]
async fn ends_before_beginnings_are_refused() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    for (about, field) in [
        (
            json!({"starts_at": after(&server, 3), "ends_at": after(&server, 2)}),
            "about.ends_at",
        ),
        (json!({"sale_ends_at": "2026-01-01T00:00:00Z"}), "about.sale_ends_at"),
    ] {
        let mut event = test_server::server::example();
        event["about"] = about;
        let refusal = server
            .post("/api/v1/events", &olga, event)
            .await
            .refused(422, "FIELD_INVALID");
        assert_eq!(refusal["field"], field);
    }
}

#[tokio::test]
async fn the_best_places_of_a_club_are_standing_ones() {
    let server = TestServer::start().await;
    let ann = server.token("ann", "buyer").await;
    let areas = json!([
        {"name": "Floor", "capacity": 3, "price": 2000, "tier": 1},
        {"name": "Gallery", "capacity": 50, "price": 3000, "tier": 0},
    ]);
    let club = server.event(|event| event["sections"] = areas).await;
    let want = |count: u8, max_price: Option<u32>| json!({"event_id": club, "best_available": {"count": count, "max_price": max_price}});
    let section = |order: Value| order["seats"][0]["section"].clone();
    let best = server.post(RESERVE, &ann, want(2, None)).await.expect(201);
    assert_eq!(section(best), "Gallery");
    let cheap = server.post(RESERVE, &ann, want(2, Some(2000))).await.expect(201);
    assert_eq!(section(cheap), "Floor");
    let none = server.post(RESERVE, &ann, want(3, Some(2000))).await;
    none.refused(409, "NOT_ENOUGH_SEATS");
}
