//! Goal: nobody is asked for a card when there is nothing to pay, and everybody pays who owes something.
//!
//! Method: orders of an event whose prices include 0, with and without a payment method, and the payments that the
//! provider has seen.

use payments::ProviderState;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::SHARDS;

/// An event for adults, who pay, and children, who do not. Its sections are in `spread` shards.
async fn family_event(server: &TestServer, adult: u32, spread: u16) -> String {
    let change = |event: &mut Value| {
        event["ticket_types"] = json!([{"name": "Adult"}, {"name": "Child"}]);
        event["max_per_buyer"] = json!(3);
        event["spread"] = json!(spread);
        for section in event["sections"].as_array_mut().expect("sections") {
            section["price"] = json!(adult);
            section["type_prices"] = json!([0]);
        }
    };
    server.event(change).await
}

/// Two seats of different sections and a standing place.
fn places(row: usize) -> Value {
    json!({
        "seat_ids": [format!("A-{row}-5"), format!("C-{row}-5")], "general_admission": [{"section": "Floor", "count": 1}],
    })
}

fn payments(server: &TestServer) -> usize {
    let states = [
        ProviderState::Authorized,
        ProviderState::Captured,
        ProviderState::Declined,
    ];
    states.map(|state| server.gateway.count(state)).iter().sum()
}

#[tokio::test]
async fn an_order_that_costs_nothing_needs_no_payment_method() {
    let server = TestServer::start().await;
    let event = family_event(&server, 0, SHARDS).await;
    // Clients of earlier releases have to send a payment method. It is not looked at.
    let bodies = [
        json!({}),
        json!({"payment_method": null}),
        json!({"payment_method": "pm_ok"}),
        json!({"payment_method": "pm_decline"}),
    ];
    for (number, body) in (1..).zip(bodies) {
        let person = server.token(&format!("person {number}"), "buyer").await;
        let pay = server.reserve(&event, &person, places(number)).await + "/pay";
        let paid = server.post(&pay, &person, body.clone()).await.expect(200);
        assert_eq!(paid["status"], "paid", "{body}");
        assert_eq!(paid["ticket_ids"].as_array().map(Vec::len), Some(3));
        let again = server.post(&pay, &person, json!({})).await.expect(200);
        assert_eq!(again, paid, "a repeated request has the same answer");
    }
    assert_eq!(payments(&server), 0);
}

#[tokio::test]
async fn a_free_child_and_a_paid_adult_need_a_payment_method() {
    let server = TestServer::start().await;
    let event = family_event(&server, 5_000, SHARDS).await;
    let ann = server.token("ann", "buyer").await;
    let order = server.reserve(&event, &ann, places(1)).await;
    let (pay, types) = (format!("{order}/pay"), format!("{order}/ticket-types"));
    let choose = async |types_of_seats: [&str; 3]| {
        let chosen = json!({ "types": types_of_seats });
        let order = server.post(&types, &ann, chosen).await.expect(200);
        order["price"]["amount"].clone()
    };
    assert_eq!(choose(["Child", "Adult", "Child"]).await, 5_000);
    let refused = server.post(&pay, &ann, json!({})).await;
    assert_eq!(refused.refused(400, "BODY_INVALID")["field"], "payment_method");
    let held = server.get(&order, &ann).await.expect(200);
    assert_eq!(
        (&held["status"], &held["attempts_left"]),
        (&json!("pending"), &json!(3))
    );

    // The price counts that the order has now, not the one that it had.
    assert_eq!(choose(["Child", "Child", "Child"]).await, 0);
    assert_eq!(choose(["Adult", "Child", "Child"]).await, 5_000);
    let method = json!({"payment_method": "pm_ok"});
    let paid = server.post(&pay, &ann, method).await.expect(200);
    assert_eq!(paid["status"], "paid");
    assert_eq!(server.gateway.count(ProviderState::Captured), 1);
}

#[tokio::test]
async fn a_card_that_has_reached_its_limit_is_not_in_the_way_of_free_tickets() {
    let server = TestServer::start().await;
    // Each of an event's shards counts the cards of its own orders.
    let event = family_event(&server, 5_000, 1).await;
    let card = json!({"payment_method": "pm_card_1"});
    let mut statuses = Vec::new();
    for (number, kind) in (1..).zip(["Adult", "Adult", "Adult", "Child"]) {
        let person = server.token(&format!("person {number}"), "buyer").await;
        let order = server.reserve(&event, &person, places(number)).await;
        let types = [kind; 3];
        let chosen = json!({ "types": types });
        let path = format!("{order}/ticket-types");
        server.post(&path, &person, chosen).await.expect(200);
        let pay = format!("{order}/pay");
        let paid = server.post(&pay, &person, card.clone()).await;
        statuses.push(paid.status.as_u16());
    }
    assert_eq!(statuses, [200, 200, 403, 200]);
}
