//! Goal: when a row is no longer used, everybody in it gets a seat as good as theirs, nobody else buys one there, and a
//! second press changes nothing.

use serde_json::{Value, json};
use test_server::order_id;
use test_server::{Placement, TestServer, in_both_placements};

/// Section A has three rows for 50.00, with a wheelchair place at the end of each of the first two. B is cheaper.
async fn event(server: &TestServer) -> String {
    let change = |event: &mut Value| {
        event["max_per_buyer"] = json!(20);
        event["sections"] = json!([
            {"name": "A", "rows": 3, "seats_per_row": 6, "price": 5000, "accessible": ["A-1-6", "A-2-6"]},
            {"name": "B", "rows": 2, "seats_per_row": 6, "price": 3000},
        ]);
    };
    server.placed_event(change).await
}

/// Reserves these seats, and pays for them if `is_paid`. Returns the order's id.
async fn take(server: &TestServer, event: &str, buyer: &str, seats: &[&str], is_paid: bool) -> String {
    let token = server.token(buyer, "buyer").await;
    let order = server.reserve(event, &token, seats).await;
    if is_paid {
        assert_eq!(server.pay(&order, &token).await.expect(200)["status"], "paid");
    }
    order_id(&order)
}

fn first_row() -> Vec<String> {
    (1..=6).map(|seat| format!("A-1-{seat}")).collect()
}

/// The proposed seats of an order, by its id.
fn proposed(view: &Value, order: &str) -> Vec<String> {
    let orders = view["orders"].as_array().expect("a list").iter();
    let tickets = orders
        .filter(|one| one["order_id"] == order)
        .flat_map(|one| one["tickets"].as_array().expect("tickets"));
    let to = tickets.map(|ticket| ticket["to"].as_str().unwrap_or_default().to_owned());
    to.collect()
}

in_both_placements!(everybody_in_a_row_gets_another_seat);
async fn everybody_in_a_row_gets_another_seat(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let pair = take(&server, &event, "ann", &["A-1-2", "A-1-3"], true).await;
    let wheelchair = take(&server, &event, "ben", &["A-1-6"], true).await;
    take(&server, &event, "cleo", &["A-1-1"], false).await;
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}");
    let office = "/api/v1/organizer/orders";
    let school = json!({"event_id": event, "seat_ids": ["A-1-4"], "names": ["Hill School"]});
    let kept = server.post(office, &olga, school).await.expect(201);
    let (seats, reseating) = (format!("{path}/seats"), format!("{path}/reseating"));
    let row = json!({ "seats": first_row() });

    let blocked = json!({ "block": first_row() });
    let first = server.patch(&seats, &olga, blocked.clone()).await;
    let again = server.patch(&seats, &olga, blocked).await.expect(200);
    assert_eq!(first.expect(200), again, "nothing is different");
    let view = server.post(&reseating, &olga, row.clone()).await;
    let view = view.expect(200);
    assert_eq!((&view["unpaid"], proposed(&view, &pair).len()), (&json!(1), 2));
    assert_eq!(proposed(&view, &wheelchair), ["A-2-6"]);
    let reservation = &view["reservations"][0];
    assert_eq!(reservation["name"], "Hill School");
    assert_eq!(reservation["seats"], json!(["A-1-4"]));
    let kept = format!("{office}/{}", kept["order_id"].as_str().expect("an id"));
    for _ in 0..2 {
        let released = server.delete(&kept, &olga).await.expect(200);
        assert_eq!(released["status"], "cancelled");
    }
    let online = format!("{office}/{pair}");
    assert!(server.delete(&online, &olga).await.status.is_client_error());
    let seats_of_pair = proposed(&view, &pair);
    assert!(seats_of_pair.iter().all(|seat| seat.starts_with("A-")));
    assert_eq!(view["orders"][0]["together"], true);

    for order in view["orders"].as_array().expect("a list") {
        let tickets = order["tickets"].as_array().expect("tickets").iter();
        let tickets = tickets
            .map(|one| json!({"ticket_id": one["ticket_id"], "seat_id": one["to"]}))
            .collect::<Vec<_>>();
        let id = order["order_id"].as_str().expect("an id");
        let to = format!("/api/v1/organizer/orders/{id}/move");
        for _ in 0..2 {
            let moved = json!({ "tickets": tickets });
            server.post(&to, &olga, moved).await.expect(200);
        }
    }
    let view = server.post(&reseating, &olga, row).await.expect(200);
    assert_eq!((&view["orders"], &view["unpaid"]), (&json!([]), &json!(1)));
    assert_eq!(view["reservations"], json!([]));
    let ann = server.token("ann", "buyer").await;
    let own = server.get(&format!("/api/v1/orders/{pair}"), &ann).await;
    let own = own.expect(200);
    assert_eq!(own["price"]["amount"], 10_000, "the price stays");
    assert_eq!(own["seats"][0]["seat_id"], json!(seats_of_pair[0]));

    // Nobody gets the seats that are no longer used, until they are.
    let want = json!({"event_id": event, "seat_ids": ["A-1-3"]});
    let dora = server.token("dora", "buyer").await;
    let reserve = "/api/v1/seats/reserve";
    let taken = server.post(reserve, &dora, want.clone()).await;
    taken.refused(409, "SEAT_TAKEN");
    let released = json!({"release": ["A-1-3"]});
    server.patch(&seats, &olga, released).await.expect(200);
    server.post(reserve, &dora, want).await.expect(201);
}

in_both_placements!(people_for_whom_there_is_no_seat_are_named_and_strangers_change_nothing);
async fn people_for_whom_there_is_no_seat_are_named_and_strangers_change_nothing(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let ann = take(&server, &event, "ann", &["A-1-1"], true).await;
    let rest: Vec<String> = (2..=3)
        .flat_map(|row| (1..=6).map(move |seat| format!("A-{row}-{seat}")))
        .collect();
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}");
    let block = json!({ "block": rest });
    let seats = format!("{path}/seats");
    server.patch(&seats, &olga, block).await.expect(200);
    let reseating = format!("{path}/reseating");
    let row = json!({ "seats": first_row() });
    let view = server.post(&reseating, &olga, row.clone()).await;
    let view = view.expect(200);
    // The free seats of B are cheaper.
    assert_eq!(view["orders"][0]["error"], "NOT_ENOUGH_SEATS");
    assert_eq!(proposed(&view, &ann), [""]);

    for (field, body) in [
        ("seats", json!({"seats": []})),
        ("seats[1]", json!({"seats": ["A-1-1", "A-9-9"]})),
    ] {
        let refused = server.post(&reseating, &olga, body).await;
        assert_eq!(refused.json()["field"], field);
    }
    let unknown = json!({"release": ["C-1-1"]});
    let refused = server.patch(&seats, &olga, unknown).await;
    assert_eq!(refused.refused(422, "SEAT_UNKNOWN")["field"], "release[0]");
    let otto = server.token("otto", "organizer").await;
    let refused = server.post(&reseating, &otto, row).await;
    refused.refused(403, "FORBIDDEN");
    let block = json!({"block": ["B-1-1"]});
    server.patch(&seats, &otto, block).await.refused(403, "FORBIDDEN");
}

in_both_placements!(a_ticket_that_is_listed_for_resale_gets_another_seat_too);
async fn a_ticket_that_is_listed_for_resale_gets_another_seat_too(placement: Placement) {
    let server = placement.server().await;
    let with_resale = |event: &mut Value| {
        event["sections"] = json!([{"name": "A", "rows": 2, "seats_per_row": 6, "price": 5000}]);
        event["about"] = json!({"after_sale": {"resale": {"kept": 0}}});
    };
    let event = server.placed_event(with_resale).await;
    let order = take(&server, &event, "ann", &["A-1-2"], true).await;
    let ann = server.token("ann", "buyer").await;
    let paid = server.get(&format!("/api/v1/orders/{order}"), &ann).await;
    let listing = json!({"ticket_ids": paid.expect(200)["ticket_ids"], "refund": {"amount": 5000}});
    let listed = server.post("/api/v1/resales", &ann, listing).await;
    assert_eq!(listed.status, 204);

    let olga = server.token("olga", "organizer").await;
    let reseating = format!("/api/v1/events/{event}/reseating");
    let row = json!({ "seats": first_row() });
    let view = server.post(&reseating, &olga, row.clone()).await;
    let ticket = view.expect(200)["orders"][0]["tickets"][0].clone();
    let tickets = json!([{"ticket_id": ticket["ticket_id"], "seat_id": ticket["to"]}]);
    let moves = json!({"seats": first_row(), "orders": [{"order_id": order, "tickets": tickets}]});
    let apply = format!("{reseating}/apply");
    server.post(&apply, &olga, moves).await.expect(200);
    let view = server.post(&reseating, &olga, row).await.expect(200);
    assert_eq!(view["orders"], json!([]));
}
