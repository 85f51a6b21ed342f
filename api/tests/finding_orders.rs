//! Goal: a clerk finds an order by whatever the caller remembers or holds in the hand, and only among the house's own.

use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::{event, ticket};
use crate::box_office::ORDERS;
use crate::houses;

/// The paths of the orders that are found.
pub async fn found(server: &TestServer, clerk: &str, text: &str) -> Vec<String> {
    let text: String = text.bytes().map(|byte| format!("%{byte:02X}")).collect();
    paths(&server.get(&format!("{ORDERS}?text={text}"), clerk).await.expect(200))
}

fn paths(found: &Value) -> Vec<String> {
    let orders = found["orders"].as_array().expect("a list").iter();
    let path = |order: &Value| format!("/api/v1/orders/{}", order["order_id"].as_str().expect("an id"));
    orders.map(path).collect()
}

#[tokio::test]
async fn names_are_found_in_plain_letters_and_by_two_characters_and_whole_names_come_first() {
    let server = TestServer::start().await;
    let event = crate::box_office::event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let mut orders = Vec::new();
    let names = ["Ola Wołczyńska", "柳岚", "Hanna Berg", "Anna Berg", "Ann Berg"];
    for (at, name) in names.into_iter().enumerate() {
        let want = json!({
            "event_id": event, "general_admission": [{"section": "Floor", "count": 1}],
            "email": format!("guest{at}@example.org"), "name": name,
        });
        let order = server.post(ORDERS, &olga, want).await.expect(201);
        orders.push(order);
    }
    for (text, expected) in [("wolczynska", &[0][..]), ("柳岚", &[1]), ("ann", &[4, 3, 2])] {
        let expected = Vec::from_iter(expected.iter().map(|at: &usize| &orders[*at]));
        let expected = paths(&json!({"orders": expected}));
        assert_eq!(found(&server, &olga, text).await, expected, "{text}");
    }
}

in_both_placements!(an_order_is_found_by_a_seat_and_by_any_code_of_its_tickets);
async fn an_order_is_found_by_a_seat_and_by_any_code_of_its_tickets(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |_| {}).await;
    let (ann, ben) = (
        server.sign_in("ann@example.org").await,
        server.sign_in("ben@example.org").await,
    );
    let (hers, tickets) = server.buy(&event, &ann, ["A-2-3"]).await;
    server.backend.advance(1_000);
    let (his, _) = server.buy(&event, &ben, ["B-2-3"]).await;
    let first = ticket(&server, &tickets[0], &ann).await;
    let renew = format!("/api/v1/tickets/{}/renew", tickets[0]);
    server.post(&renew, &ann, json!({"revision": 0})).await.expect(200);
    let second = ticket(&server, &tickets[0], &ann).await;
    assert_ne!(first["short_code"], second["short_code"]);

    let (olga, stranger) = (
        server.token("olga", "organizer").await,
        server.token("stranger", "organizer").await,
    );
    let text = |value: &Value| value.as_str().expect("a text").to_owned();
    for text in [
        text(&first["code"]),
        text(&second["code"]),
        text(&first["short_code"]),
        text(&second["short_code"]).to_lowercase().replace('-', " "),
        tickets[0].clone(),
        "a row 2, seat 3".to_owned(),
        "ANN@example.org".to_owned(),
    ] {
        assert_eq!(found(&server, &olga, &text).await, [&*hers], "{text}");
        assert!(found(&server, &stranger, &text).await.is_empty(), "{text}");
    }
    assert_eq!(found(&server, &olga, "2 3").await.len(), 2, "in both parts of the hall");
    for nothing in ["2 4", "9 9", "0 0", "0000-0000-0000-0000"] {
        assert!(found(&server, &olga, nothing).await.is_empty(), "{nothing}");
    }
    let short = server.get(&format!("{ORDERS}?text=a"), &olga).await;
    short.refused(400, "QUERY_INVALID");
    let latest = server.get(ORDERS, &olga).await.expect(200);
    assert_eq!(paths(&latest), [his, hers]);
    assert!(paths(&server.get(ORDERS, &stranger).await.expect(200)).is_empty());
}

#[tokio::test]
async fn a_role_without_customers_finds_an_order_by_its_number_only() {
    let server = TestServer::start().await;
    let event = event(&server, |_| {}).await;
    let ann = server.sign_in("annabel@example.org").await;
    let (order, _) = server.buy(&event, &ann, ["A-2-3"]).await;
    let olga = server.token("olga", "organizer").await;
    houses::name(&server, &olga, "Old Theatre").await;
    houses::invite(&server, &olga, "sam@example.org", "sale").await;
    let sam = houses::organizer(&server, "sam@example.org").await;
    let number = &order[order.len() - 6..];
    let answer = server.get(&format!("{ORDERS}?text={number}"), &sam).await.expect(200);
    assert_eq!(paths(&answer), [order.as_str()]);
    assert!(!answer.to_string().contains("annabel"));
    assert!(found(&server, &sam, "annabel").await.is_empty());
    let stranger = server.token("stranger", "organizer").await;
    assert!(found(&server, &stranger, number).await.is_empty());
}
