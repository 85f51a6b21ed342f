//! Goal: another account takes over a held order with everything that its buyer has chosen, and gains nothing by that
//! which it could not have had alone.

use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::event;

const RESERVE: &str = "/api/v1/seats/reserve";

fn path(order: &Value) -> String {
    format!("/api/v1/orders/{}", order["order_id"].as_str().expect("an id"))
}

fn with_types_and_names(event: &mut Value) {
    event["ticket_types"] = json!([{"name": "Full"}, {"name": "Child"}]);
    event["about"]["questions"] = json!([{"kind": "name"}]);
    for section in event["sections"].as_array_mut().expect("sections") {
        section["type_prices"] = json!([1_000]);
    }
}

/// Reserves two seats, one of them for a child, and gives both names.
async fn choose(server: &TestServer, buyer: &str, want: Value) -> Value {
    let own = path(&server.post(RESERVE, buyer, want).await.expect(201));
    let asked = server.get(&format!("{own}/answers"), buyer).await.expect(200);
    let name = asked["questions"][0]["id"].as_str().expect("an id");
    let names = json!({"tickets": [{name: "Ann"}, {name: "Tim"}]});
    server.patch(&format!("{own}/answers"), buyer, names).await.expect(200);
    let types = json!({"types": ["Full", "Child"]});
    server
        .post(&format!("{own}/ticket-types"), buyer, types)
        .await
        .expect(200)
}

/// Changes the buyer twice with the same request, and compares the orders. Returns the new one.
async fn change(server: &TestServer, before: &Value, from: &str, to: &str) -> Value {
    let (request, body) = (format!("{}/buyer", path(before)), json!({ "token": to }));
    let after = server.post(&request, from, body.clone()).await.expect(200);
    let again = server.post(&request, from, body).await.expect(200);
    assert_eq!(again["order_id"], after["order_id"]);
    for field in ["status", "seats", "price", "voucher"] {
        assert_eq!(after[field], before[field], "{field}");
    }
    let names = server.get(&format!("{}/answers", path(&after)), to).await.expect(200);
    assert_eq!(names["tickets"][1]["name"], "Tim");
    server.get(&path(&after), from).await.refused(404, "ORDER_UNKNOWN");
    assert_eq!(server.get(&path(before), from).await.expect(200)["status"], "cancelled");
    after
}

in_both_placements!(seats_types_names_and_the_presale_code_go_to_the_other_account);
async fn seats_types_names_and_the_presale_code_go_to_the_other_account(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, with_types_and_names).await;
    let olga = server.token("olga", "organizer").await;
    let vouchers = format!("/api/v1/events/{event}/vouchers");
    let guests =
        json!({"name": "Guests", "code": "GUEST", "tickets": 2, "seats": ["A-1-1"], "discount": {"share": 2000}});
    server.post(&vouchers, &olga, guests).await.expect(201);
    let ann = server.sign_in("ann@example.org").await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-1", "A-1-2"], "voucher": "GUEST"});
    let before = choose(&server, &ann, want).await;
    assert_eq!(before["voucher"]["required"], true);
    let removed = server
        .post(&format!("{}/voucher", path(&before)), &ann, json!({"code": null}))
        .await;
    removed.refused(409, "VOUCHER_NEEDED");
    let work = server.sign_in("ann@work.example").await;
    let after = change(&server, &before, &ann, &work).await;
    assert_eq!(after["held_until"], before["held_until"]);
    server.pay(&path(&after), &work).await.expect(200);
    assert_eq!(server.get(&vouchers, &olga).await.expect(200)["vouchers"][0]["used"], 2);
}

#[tokio::test]
async fn seats_of_several_shards_go_to_the_other_account() {
    let server = Placement::SeveralShards.server().await;
    let event = event(&server, with_types_and_names).await;
    let ann = server.sign_in("ann@example.org").await;
    let before = choose(
        &server,
        &ann,
        json!({"event_id": event, "seat_ids": ["A-1-2", "B-1-2"]}),
    )
    .await;
    change(&server, &before, &ann, &server.sign_in("ann@work.example").await).await;
}

in_both_placements!(the_order_stays_if_the_other_account_may_not_have_it);
async fn the_order_stays_if_the_other_account_may_not_have_it(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        (event["max_per_order"], event["max_per_buyer"]) = (json!(2), json!(2))
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;
    server.buy(&event, &ben, ["B-1-1"]).await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-2", "A-1-3"]});
    let own = path(&server.post(RESERVE, &ann, want).await.expect(201));
    let change = async |caller: &str, token: &str| {
        server
            .post(&format!("{own}/buyer"), caller, json!({ "token": token }))
            .await
    };
    change(&ann, &ben).await.refused(403, "ALLOWANCE_EXCEEDED");
    change(&ben, &ben).await.refused(404, "ORDER_UNKNOWN");
    for token in ["forged", &server.token("olga", "organizer").await] {
        assert_eq!(change(&ann, token).await.json()["field"], "token");
    }
    assert_eq!(path(&change(&ann, &ann).await.expect(200)), own);
    assert_eq!(server.get(&own, &ann).await.expect(200)["status"], "pending");
}

in_both_placements!(one_turn_in_the_waiting_room_serves_one_account);
async fn one_turn_in_the_waiting_room_serves_one_account(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        event["queue"] = json!({"admit_per_minute": 6_000, "draw": "random"})
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let pass = server.admitted(&event, &ann).await;
    server.admit_nobody(&event).await;
    let join = format!("/api/v1/queue/join?event_id={event}");
    let waiting = server.sign_in("cleo@example.org").await;
    server.post(&join, &waiting, Value::Null).await.expect(200);
    let want = |seat| json!({"event_id": event, "seat_ids": [seat], "queue_token": pass});
    let own = path(&server.post(RESERVE, &ann, want("A-1-2")).await.expect(201));
    let other = json!({ "token": server.sign_in("ann@work.example").await });
    server.post(&format!("{own}/buyer"), &ann, other).await.expect(200);
    assert_eq!(server.post(RESERVE, &ann, want("A-1-3")).await.error(), "PASS_EXPIRED");
}

in_both_placements!(a_reservation_of_the_box_office_stays_with_its_customer);
async fn a_reservation_of_the_box_office_stays_with_its_customer(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |_| ()).await;
    let olga = server.token("olga", "organizer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-2"], "email": "ann@example.org", "name": "Ann Lee"});
    let own = path(&server.post("/api/v1/organizer/orders", &olga, want).await.expect(201));
    let ann = server.sign_in("ann@example.org").await;
    let other = json!({ "token": server.sign_in("ben@example.org").await });
    let changed = server.post(&format!("{own}/buyer"), &ann, other).await;
    changed.refused(409, "ORDER_NOT_REPLACEABLE");
    let stored = server.get("/api/v1/me/data", &ann).await.expect(200);
    assert_eq!(stored["customer_records"][0]["name"], "Ann Lee");
}
