//! Goal: the box office gives some seats of an order to somebody else, and writes names on tickets. Each seat has one
//! holder at any time, and names stay with their seats.

use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::{event, ticket};
use crate::box_office::ORDERS;
use crate::finding_orders::found;

/// Seat and name of each ticket, as this person sees them.
async fn names(server: &TestServer, order: &Value, person: &str) -> Value {
    let path = format!("/api/v1/orders/{}/answers", order.as_str().expect("an id"));
    let answers = server.get(&path, person).await.expect(200);
    let tickets = answers["tickets"].as_array().expect("a list").iter();
    tickets.map(|ticket| json!([ticket["seat"], ticket["name"]])).collect()
}

in_both_placements!(a_part_of_a_reservation_is_paid_by_somebody_else);
async fn a_part_of_a_reservation_is_paid_by_somebody_else(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |_| {}).await;
    let olga = server.token("olga", "organizer").await;
    let want = json!({
        "event_id": event, "seat_ids": ["A-1-1", "A-1-2", "B-1-1"], "names": ["Ann", "Ben", "Cem"], "email": "ann@example.org",
    });
    let whole = server.post(ORDERS, &olga, want).await.expect(201);
    let own = format!("{ORDERS}/{}", whole["order_id"].as_str().expect("an id"));
    let split = format!("{own}/split");
    for (seats, status) in [
        (json!([]), 422),
        (json!([true, true, true]), 422),
        (json!([true, false]), 422),
    ] {
        let refused = server.post(&split, &olga, json!({ "seats": seats })).await;
        assert_eq!(refused.expect(status)["field"], "seats");
    }
    let request = json!({"seats": [false, true, false], "email": "ben@example.org"});
    let stranger = server.token("stranger", "organizer").await;
    let refused = server.post(&split, &stranger, request.clone()).await;
    refused.refused(404, "ORDER_UNKNOWN");
    let part = server.keyed(&split, &olga, "k", request.clone()).await.expect(200);
    let again = server.keyed(&split, &olga, "k", request.clone()).await.expect(200);
    assert_eq!(again["order_id"], part["order_id"]);
    // A colleague who has seen three seats.
    let late = server.keyed(&split, &olga, "other", request).await;
    late.refused(422, "ORDER_INVALID");

    assert_eq!(part["held_until"], whole["held_until"]);
    assert_eq!(names(&server, &part["order_id"], &olga).await, json!([["1 2", "Ben"]]));
    assert_eq!(
        names(&server, &whole["order_id"], &olga).await,
        json!([["1 1", "Ann"], ["1 1", "Cem"]])
    );
    let ben = server.sign_in("ben@example.org").await;
    let pay = format!("/api/v1/orders/{}/pay", part["order_id"].as_str().expect("an id"));
    let online = json!({"payment_method": "pm_ok", "price": {"amount": 5_000}});
    server.post(&pay, &ben, online).await.expect(200);
    let cash = json!({"method": "cash", "price": {"amount": 8_000}});
    let paid = server.post(&format!("{own}/pay"), &olga, cash).await.expect(200);
    assert_eq!(paid["ticket_ids"].as_array().map(Vec::len), Some(2));
}

in_both_placements!(a_paid_ticket_goes_to_another_person_with_a_new_code_and_name);
async fn a_paid_ticket_goes_to_another_person_with_a_new_code_and_name(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        event["about"]["after_sale"] = json!({"pass_on": false})
    })
    .await;
    let (ann, olga) = (
        server.sign_in("ann@example.org").await,
        server.token("olga", "organizer").await,
    );
    let (order, tickets) = server.buy(&event, &ann, ["A-1-2", "A-1-3"]).await;
    let id = json!(order.rsplit('/').next());
    let own = order.replace("/orders/", "/organizer/orders/");
    let rename = async |names| {
        server
            .patch(&format!("{own}/names"), &olga, json!({ "names": names }))
            .await
    };
    assert_eq!(rename(json!(["Ann"])).await.expect(422)["field"], "names");
    assert_eq!(rename(json!(["Ann", "a\nb"])).await.expect(422)["field"], "names[1]");
    assert_eq!(rename(json!(["Ann Berg", "Guest"])).await.status, 204);
    let before = ticket(&server, &tickets[1], &ann).await;

    let split = format!("{own}/split");
    let nowhere = server.post(&split, &olga, json!({"ticket_ids": [tickets[1]]})).await;
    assert_eq!(nowhere.expect(422)["field"], "email");
    let request = json!({"ticket_ids": [tickets[1]], "email": "ben@example.org", "name": "Ben Olsen"});
    for _ in 0..2 {
        server.post(&split, &olga, request.clone()).await.expect(200);
    }
    let ben = server.sign_in("ben@example.org").await;
    let his = ticket(&server, &tickets[1], &ben).await;
    assert_eq!(his["revision"], 1);
    assert_ne!(his["code"], before["code"]);
    assert_eq!(ticket(&server, &tickets[1], &ann).await["status"], "passed_on");
    assert_eq!(found(&server, &olga, "olsen").await, [order]);

    assert_eq!(rename(json!([null, "Ben Holm"])).await.status, 204);
    assert_eq!(
        names(&server, &id, &olga).await,
        json!([["1 2", "Ann Berg"], ["1 3", "Ben Holm"]])
    );
    assert_eq!(
        names(&server, &id, &ann).await[1][1],
        "Guest",
        "she does not learn his name"
    );
    assert_eq!(rename(json!(["", null])).await.status, 204);
    assert_eq!(names(&server, &id, &olga).await[0][1], Value::Null);
    let history = server.get(&format!("{own}/history"), &olga).await.expect(200);
    let entries = history["history"].as_array().expect("a list").iter();
    assert_eq!(entries.filter(|entry| entry["type"] == "split").count(), 1);
}
