//! Buying, and everything that can come between.

use payments::ProviderState;
use serde_json::json;
use test_server::TestServer;

use crate::browser::Browser;
use crate::{shop, signed_in, theatre};

#[tokio::test]
async fn a_person_buys_from_the_list_of_events_to_the_tickets() {
    let server = TestServer::start().await;
    theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    let events = ann.open("/").await;
    events.has("The Night Ferry");
    events.has("€15 to €68");
    let event = ann.click(&events, "The Night Ferry").await;
    event.has("Stalls");
    event.has("€42.50");
    let seats = ann.click(&event, "Choose seats").await;
    let found = ann.press(&seats, "Find best seats", &[("count", "2")]).await;
    found.has("We found these seats for you");
    found.has("2 tickets, €68 each €136");
    let checkout = ann.click(&found, "Keep these seats").await;
    checkout.has("Reserved until");
    checkout.has("10 minutes left");
    checkout.has("€136");
    let tickets = ann.press(&checkout, "Pay €136", &[]).await;
    tickets.has("Your tickets are confirmed");
    tickets.has("€136 was paid.");
    assert_eq!(tickets.html.matches("<svg").count(), 2, "a code for each ticket");
    assert_eq!(server.gateway.count(ProviderState::Captured), 1);
}

#[tokio::test]
async fn a_double_click_the_back_button_and_a_second_tab_make_one_order_and_one_charge() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let first = ann.find(&seats, &[]).await;
    let again = ann.find(&seats, &[]).await;
    assert_eq!(first.path, again.path);
    let second_tab = ann.open(&first.path).await;
    assert_eq!(until(&first.html), until(&second_tab.html), "one clock");
    ann.press(&first, "Pay €136", &[])
        .await
        .has("Your tickets are confirmed");
    ann.press(&second_tab, "Pay €136", &[])
        .await
        .has("Your tickets are confirmed");
    ann.press(&seats, "Find best seats", &[])
        .await
        .has("Your tickets are confirmed");
    assert_eq!(server.gateway.count(ProviderState::Captured), 1);
}

fn until(html: &str) -> &str {
    let rest = html.split("data-countdown=\"").nth(1).expect("a countdown");
    rest.split('"').next().expect("a value")
}

#[tokio::test]
async fn seats_and_standing_places_are_chosen_in_the_list() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    assert_eq!(seats.values("seat").len(), 60);
    assert!(
        seats
            .html
            .contains("aria-label=\"Stalls, Row\u{a0}3, Seat\u{a0}4, €68\"")
    );
    ann.press(&seats, "Reserve seats", &[]).await.has("No seats selected.");
    let wanted = [("seat", "Stalls-3-4"), ("seat", "Stalls-3-5"), ("standing-Floor", "1")];
    let checkout = ann.press(&seats, "Reserve seats", &wanted).await;
    checkout.has("Row 3 Seat 5");
    checkout.has("1 × Floor €15");
    checkout.has("€151");
    // Given back, they are free again as soon as all shards have heard of it.
    let mut seats = ann.press(&checkout, "Cancel reservation", &[]).await;
    while seats.values("seat").len() < 60 {
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
        seats = ann.open(&seats.path).await;
    }
}

#[tokio::test]
async fn who_comes_second_gets_neighbouring_seats_with_one_more_click() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    let mut ben = signed_in(&server, "ben").await;
    let path = format!("/e/{event}/seats");
    let (of_ann, of_ben) = (ann.open(&path).await, ben.open(&path).await);
    let wanted = [("seat", "Stalls-3-4"), ("seat", "Stalls-3-5")];
    ann.press(&of_ann, "Reserve seats", &wanted).await.has("Reserved until");
    let refused = ben.press(&of_ben, "Reserve seats", &wanted).await;
    assert_eq!(refused.status, 409);
    refused.has("Those seats are no longer available.");
    refused.has("Available nearby: Stalls, Row 3, Seat 2 and Row 3, Seat 3, €68 each.");
    let checkout = ben.press(&refused, "Reserve seats", &[]).await;
    checkout.has("Row 3 Seat 2");
    checkout.has("€136");
}

#[tokio::test]
async fn after_a_declined_card_the_seats_are_kept_and_another_card_pays_once() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let checkout = ann.find(&seats, &[]).await;
    let declined = ann.press(&checkout, "Pay €136", &[("method", "pm_decline")]).await;
    declined.has("The payment did not go through. Nothing was charged, and your tickets are still reserved.");
    let paid = ann.press(&declined, "Pay €136", &[]).await;
    paid.has("Your tickets are confirmed");
    assert_eq!(server.gateway.count(ProviderState::Captured), 1);
}

#[tokio::test]
async fn a_price_that_cannot_be_paid_online_is_explained_instead_of_a_form() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    *server.gateway.minimum.lock().expect("no panics") = 20_000;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let checkout = ann.find(&seats, &[]).await;
    checkout.has("This amount cannot be paid online.");
    checkout.has("The minimum for online payments is €200.");
    assert!(!checkout.html.contains("Pay €136"));
}

#[tokio::test]
async fn when_the_time_is_over_nothing_was_charged_and_the_same_seats_are_one_click_away() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let checkout = ann.find(&seats, &[]).await;
    let (_, then) = checkout.html.split_once("data-then=\"").expect("a page that follows");
    let then = then.split('"').next().expect("a value").to_owned();
    server.backend.advance(601_000);
    let late = ann.press(&checkout, "Pay €136", &[]).await;
    late.has("Your reservation has expired Nothing was charged.");
    late.has("Still available: Stalls, Row 1, Seat 4 and Row 1, Seat 5.");
    assert_eq!(server.gateway.count(ProviderState::Captured), 0);
    let over = ann.open(&then).await;
    let checkout = ann.press(&over, "Try the same seats", &[]).await;
    checkout.has("Reserved until");
}

#[tokio::test]
async fn somebody_who_is_not_signed_in_comes_back_after_it() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = Browser::new(shop(&server, None));
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let signin = ann.press(&seats, "Find best seats", &[]).await;
    signin.has("Email address");
    // Without the cookie with the form, the page of the seats is shown again.
    let return_to = signin.values("return_to").remove(0);
    assert!(return_to.starts_with("/resume?to="), "{return_to}");
}

#[tokio::test]
async fn orders_and_tickets_of_others_do_not_exist() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let checkout = ann.find(&seats, &[]).await;
    let mut ben = signed_in(&server, "ben").await;
    let page = ben.open(&checkout.path).await;
    assert_eq!(page.status, 404);
    page.has("Page not found");
}

#[tokio::test]
async fn the_waiting_room_leads_to_the_seats() {
    let server = TestServer::start().await;
    let with_queue = |event: &mut serde_json::Value| {
        event["queue"] = json!({"admit_per_minute": 600_000});
        event["opens_at"] = json!("2027-01-15T08:01:00Z");
    };
    let organizer = server.token("olga", "organizer").await;
    let mut event = test_server::server::example();
    with_queue(&mut event);
    let created = server.post("/api/v1/events", &organizer, event).await.expect(201);
    let event = created["event_id"].as_str().expect("an id");
    let mut ann = signed_in(&server, "ann").await;
    let page = ann.open(&format!("/e/{event}")).await;
    page.has("On sale Friday 15 January");
    let lobby = ann.press(&page, "Join the waiting room", &[]).await;
    lobby.has("You are in the waiting room");
    // Without a turn the seats are not shown.
    let early = ann.open(&format!("/e/{event}/seats")).await;
    assert_eq!(early.path, format!("/e/{event}/queue"));
    server.backend.advance(61_000);
    for _ in 0..500 {
        let page = ann.open(&format!("/e/{event}/queue")).await;
        if page.path.ends_with("/seats") {
            page.has("Select tickets by");
            let checkout = ann.find(&page, &[]).await;
            return checkout.has("Reserved until");
        }
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    panic!("not admitted");
}
