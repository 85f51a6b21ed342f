//! Tests of the guidance for first-time buyers: eligibility for ticket types, and the way back to chosen seats.

use serde_json::{Value, json};
use test_server::TestServer;

use crate::names::event_in_theatre;
use crate::{signed_in, theatre};

#[tokio::test]
async fn whoever_goes_back_from_found_seats_comes_back_to_them_and_to_their_highest_price() {
    let server = TestServer::start().await;
    let in_hall = event_in_theatre(&server, |event| {
        let prices = event["prices"].as_object_mut().expect("an object");
        let prices = prices.values_mut().zip([6_000, 4_250, 4_000, 3_000, 2_000]);
        prices.for_each(|(price, amount)| *price = json!(amount));
    });
    for event in [theatre(&server).await, in_hall.await] {
        let mut ann = signed_in(&server, "ann").await;
        let path = format!("/e/{event}/seats");
        let page = ann.open(&path).await;
        let wish = [("count", "3"), ("max_price", "4250")];
        let found = ann.press(&page, "Find best seats", &wish).await;
        found.has("We found these seats for you");
        let back = ann.open(&path).await;
        assert!(back.html.contains("value=\"3\" selected"), "{}", back.html);
        assert!(back.html.contains("value=\"4250\" selected"), "{}", back.html);
        let again = ann.click(&back, "Back to these seats").await;
        assert_eq!(again.path, found.path);
        again.has("We found these seats for you");
    }
}

#[tokio::test]
async fn without_a_picture_of_the_hall_the_payment_follows_the_found_seats_on_their_page() {
    let server = TestServer::start().await;
    let change = |event: &mut Value| {
        event["sections"] = json!([
            {"name": "Stalls", "rows": 5, "seats_per_row": 8, "price": 5_000, "type_prices": [3_000]},
        ]);
        event["ticket_types"] = json!([{"name": "Full price"}, {"name": "Reduced"}]);
    };
    let event = server.event(change).await;
    let mut ann = signed_in(&server, "ann").await;
    let page = ann.open(&format!("/e/{event}/seats")).await;
    let found = ann.press(&page, "Find best seats", &[]).await;
    found.has("Show other seats");
    found.has("Choose my own");
    found.has("Checkout");
    // The price belongs to the ticket types, and nothing is charged before the buyer has seen it.
    let changed = ann.press(&found, "Pay €100", &[("type", "Reduced"); 2]).await;
    changed.has("The total has changed with your ticket types.");
    ann.press(&changed, "Pay €60", &[])
        .await
        .has("Your tickets are confirmed");
}

#[tokio::test]
async fn the_event_says_who_may_have_a_companions_ticket() {
    let server = TestServer::start().await;
    let types = json!([{"name": "Full price"}, {"name": "Companion", "companion": true}]);
    let event = event_in_theatre(&server, |event| {
        event["ticket_types"] = types;
        let prices = event["prices"].as_object_mut().expect("an object");
        prices.values_mut().for_each(|price| *price = json!([5_000, 0]));
    });
    let event = event.await;
    let mut ann = signed_in(&server, "ann").await;
    let page = ann.open(&format!("/e/{event}")).await;
    page.has("Companion: for a person accompanying a wheelchair user.");
    let other = theatre(&server).await;
    ann.open(&format!("/e/{other}")).await.has_not("wheelchair");
}

#[tokio::test]
async fn the_opening_can_be_put_into_a_calendar() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let mut event = test_server::server::example();
    event["opens_at"] = json!("2030-01-10T09:00:00Z");
    event["queue"] = json!({"admit_per_minute": 60});
    let created = server.post("/api/v1/events", &olga, event).await.expect(201);
    let event = created["event_id"].as_str().expect("an id");
    let mut ann = signed_in(&server, "ann").await;
    let page = ann.open(&format!("/e/{event}")).await;
    let room = ann.press(&page, "Join the waiting room", &[]).await;
    room.has("You are in the waiting room");
    for page in [page, room] {
        let file = ann.click(&page, "Add to calendar").await;
        assert_eq!(file.header("content-type"), "text/calendar; charset=utf-8");
        assert!(file.html.contains("DTSTART:20300110T090000Z\r\n"), "{}", file.html);
        assert!(file.html.contains("SUMMARY:Tickets on sale: Gala\r\n"), "{}", file.html);
    }
}
