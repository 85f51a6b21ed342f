//! Goal: whoever asks for the best seats gets them, whichever shard they belong to, and a repeated request gets the
//! same ones.
//! Method: an event whose sections with the same price belong to three shards.

use axum::body::Body;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::request;

const RESERVE: &str = "/api/v1/seats/reserve";

async fn event(server: &TestServer) -> String {
    let section = |name: &str| json!({"name": name, "rows": 4, "seats_per_row": 4, "price": 5_000});
    let change = |event: &mut Value| {
        event["sections"] = json!([section("A"), section("B"), section("C")]);
        event["spread"] = 3.into();
        event["max_per_order"] = 4.into();
    };
    server.event(change).await
}

fn places(order: &Value) -> Vec<String> {
    let seats = order["seats"].as_array().expect("a list").iter();
    let id = |seat: &Value| seat["seat_id"].as_str().expect("a numbered seat").to_owned();
    seats.map(id).collect()
}

#[tokio::test]
async fn front_rows_of_all_shards_are_sold_before_any_second_row() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let want = json!({"event_id": event, "best_available": {"count": 4}});
    let mut sections = Vec::new();
    for buyer in ["ann", "bob", "cid"] {
        let token = server.token(buyer, "buyer").await;
        let order = server.keyed(RESERVE, &token, "k", want.clone()).await;
        let places = places(&order.expect(201));
        let (section, row) = places[0].split_once('-').expect("section, row and seat");
        assert!(row.starts_with("1-"), "{places:?}");
        sections.push(section.to_owned());
    }
    sections.sort();
    assert_eq!(sections, ["A", "B", "C"]);
}

#[tokio::test]
async fn a_repeated_request_finds_its_order_although_other_seats_are_better_now() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let want = |count: u8| json!({"event_id": event, "best_available": {"count": count}});
    let ann = server.token("ann", "buyer").await;
    let first = server.keyed(RESERVE, &ann, "k", want(2)).await.expect(201);
    for number in 0..5 {
        let other = server.token(&format!("other {number}"), "buyer").await;
        server.post(RESERVE, &other, want(4)).await.expect(201);
        let again = server.keyed(RESERVE, &ann, "k", want(2)).await.expect(201);
        assert_eq!(again["order_id"], first["order_id"]);
        assert_eq!(places(&again), places(&first));
    }
    let reused = server.keyed(RESERVE, &ann, "k", want(3)).await;
    reused.refused(422, "IDEMPOTENCY_KEY_REUSED");
}

#[tokio::test]
async fn the_best_seats_of_a_seat_list_are_the_dearest_whatever_its_order() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let list = "row,number,category\nA,1-20,Standard\nB,1-20,Premium\nC,1-20,Standard\n";
    let upload = request("POST", "/api/v1/charts", &olga).body(Body::from(list));
    let chart = server.send(upload.expect("a request")).await.expect(201);
    let change = |event: &mut Value| {
        event.as_object_mut().expect("an object").remove("sections");
        event["chart"] = chart["chart_id"].clone();
        event["prices"] = json!({"Standard": 3200, "Premium": 4500});
    };
    let event = server.event(change).await;
    let price_of_best = async |buyer: &str| {
        let want = json!({"event_id": event, "best_available": {"count": 2}});
        let buyer = server.token(buyer, "buyer").await;
        server.post(RESERVE, &buyer, want).await.expect(201)["price"]["amount"].take()
    };
    assert_eq!(price_of_best("ann").await, 9_000);
    let (path, dearer) = (format!("/api/v1/events/{event}"), json!({"prices": {"Standard": 6000}}));
    server.patch(&path, &olga, dearer).await.expect(200);
    assert_eq!(price_of_best("bob").await, 12_000);
}
