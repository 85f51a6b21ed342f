//! Goal: an organizer corrects a published event, and nobody who has seats loses them or pays another price.

use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::example;

const RESERVE: &str = "/api/v1/seats/reserve";

fn order_path(order: &Value) -> String {
    let id = order["order_id"].as_str().expect("an id");
    format!("/api/v1/orders/{id}")
}

/// Somebody has typed 0.65 instead of 65.00.
async fn with_a_wrong_price(server: &TestServer) -> String {
    let change = |event: &mut Value| {
        event["ticket_types"] = json!([{"name": "Full"}, {"name": "Child"}]);
        event["sections"] = json!([
            {"name": "A", "rows": 3, "seats_per_row": 10, "price": 65, "type_prices": [30]},
            {"name": "Floor", "capacity": 5, "price": 2000, "type_prices": [1000]},
        ]);
    };
    server.event(change).await
}

#[tokio::test]
async fn whoever_has_reserved_pays_the_price_that_was_shown() {
    let server = TestServer::start().await;
    let event = with_a_wrong_price(&server).await;
    let (olga, ann) = (
        server.token("olga", "organizer").await,
        server.token("ann", "buyer").await,
    );
    let want = json!({"event_id": event, "seat_ids": ["A-1-1", "A-1-2"]});
    let order = server.post(RESERVE, &ann, want).await.expect(201);
    let path = format!("/api/v1/events/{event}");
    let correction = json!({
        "sections": [
            {"name": "A", "price": 6500, "type_prices": [3000], "blocked": ["A-1-1", "A-3-10"]},
            {"name": "Floor", "capacity": 2},
        ],
        "max_per_buyer": 4, "max_per_order": 3,
    });
    let check = server
        .patch(&format!("{path}?check=true"), &olga, correction.clone())
        .await;
    assert_eq!(check.expect(200)["version"], 2, "the sale was opened");
    let corrected = server.patch(&path, &olga, correction.clone()).await.expect(200);
    assert_eq!(corrected, json!({"version": 3, "announced": []}));
    let again = server.patch(&path, &olga, correction).await.expect(200);
    assert_eq!(again["version"], 3, "nothing is different");
    let shown = server.get(&path, "").await.expect(200);
    assert_eq!(shown["sections"][0]["price"], 6500);
    assert_eq!(
        (&shown["max_per_buyer"], &shown["max_per_order"]),
        (&json!(4), &json!(3))
    );

    let own = order_path(&order);
    let types = json!({"types": ["Child", "Full"]});
    let typed = server.post(&format!("{own}/ticket-types"), &ann, types).await;
    assert_eq!(typed.expect(200)["price"]["amount"], 30 + 65);
    let paid = server.pay(&own, &ann).await.expect(200);
    assert_eq!(paid["status"], "paid");
    let ben = server.token("ben", "buyer").await;
    let want = |seat: &str| json!({"event_id": event, "seat_ids": [seat]});
    let order = server.post(RESERVE, &ben, want("A-2-1")).await.expect(201);
    assert_eq!(order["price"]["amount"], 6500);
    server
        .post(RESERVE, &ben, want("A-3-10"))
        .await
        .refused(409, "SEAT_TAKEN");
    let floor = json!({"event_id": event, "general_admission": [{"section": "Floor", "count": 3}]});
    server.post(RESERVE, &ben, floor).await.refused(409, "NOT_ENOUGH_SEATS");
    // The seat that is needed for something else is not sold again.
    let refund = server.post(&format!("{own}/refund"), &olga, json!({})).await;
    assert!(refund.status.is_success(), "{refund:?}");
    server
        .post(RESERVE, &ben, want("A-1-1"))
        .await
        .refused(409, "SEAT_TAKEN");
    server.post(RESERVE, &ben, want("A-1-2")).await.expect(201);
}

#[tokio::test]
async fn a_correction_is_checked_like_a_new_event() {
    let server = TestServer::start().await;
    let event = with_a_wrong_price(&server).await;
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}");
    for (field, change) in [
        ("sections[0].name", json!({"sections": [{"name": "Z", "price": 1}]})),
        (
            "sections[0].price",
            json!({"sections": [{"name": "A", "price": 1_000_000_000_001u64}]}),
        ),
        (
            "sections[0].type_prices",
            json!({"sections": [{"name": "A", "type_prices": []}]}),
        ),
        (
            "sections[0].capacity",
            json!({"sections": [{"name": "A", "capacity": 5}]}),
        ),
        (
            "sections[1].capacity",
            json!({"sections": [{"name": "Floor", "capacity": 0}]}),
        ),
        (
            "sections[0].blocked[0]",
            json!({"sections": [{"name": "A", "blocked": ["A-9-9"]}]}),
        ),
        ("max_per_order", json!({"max_per_order": 65})),
        ("chart", json!({"prices": {"A": 5}})),
    ] {
        let refused = server.patch(&path, &olga, change).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], field);
    }
    let opened = server
        .patch(&path, &olga, json!({"opens_at": "2999-01-01T00:00:00Z"}))
        .await;
    opened.refused(409, "TRANSITION_ILLEGAL");
    let eve = server.token("eve", "organizer").await;
    let foreign = server.patch(&path, &eve, json!({"max_per_order": 5})).await;
    assert!(foreign.status.is_client_error(), "{foreign:?}");
    let shown = server.get(&path, "").await.expect(200);
    assert_eq!(
        (&shown["version"], &shown["sections"][0]["price"]),
        (&json!(2), &json!(65))
    );
}

#[tokio::test]
async fn the_begin_of_a_sale_can_be_moved_until_it_has_begun() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let mut request = example();
    request["opens_at"] = json!("2999-01-01T00:00:00Z");
    request["queue"] = json!({"admit_per_minute": 60});
    let created = server.post("/api/v1/events", &olga, request).await.expect(201);
    let path = format!("/api/v1/events/{}", created["event_id"].as_str().expect("an id"));
    let moved = json!({"opens_at": "2998-01-01T00:00:00Z"});
    server.patch(&path, &olga, moved).await.expect(200);
    let shown = server.get(&path, "").await.expect(200);
    assert_eq!(shown["opens_at"], "2998-01-01T00:00:00.000Z");
    for wrong in ["2001-01-01T00:00:00Z", "tomorrow"] {
        let refused = server.patch(&path, &olga, json!({"opens_at": wrong})).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], "opens_at");
    }
}
