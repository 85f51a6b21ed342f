//! An event with one standing ticket type is bought from its own page, without scripts. All other events keep their
//! page for choosing.

use std::sync::Arc;

use serde_json::{Value, json};
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::latest_order::LatestOrder;
use crate::signin::code;
use crate::{shop, signed_in};

const TWO: [(&str, &str); 1] = [("standing-Floor", "2")];

/// The path of an event with 20 standing places at €12, and at most 4 for each order.
async fn ceilidh(server: &TestServer, change: impl FnOnce(&mut Value)) -> String {
    let simple = |event: &mut Value| {
        event["sections"] = json!([{"name": "Floor", "capacity": 20, "price": 1200}]);
        event["max_per_order"] = json!(4);
        change(event);
    };
    format!("/e/{}", server.event(simple).await)
}

/// The quantities of the stepper.
fn quantities(page: &Page) -> Vec<&str> {
    let select = page.html.split("<select name=\"standing-Floor\"").nth(1);
    let options = select.and_then(|it| it.split("</select>").next());
    let options = options.unwrap_or_default().split("value=\"").skip(1);
    options.filter_map(|it| it.split('"').next()).collect()
}

#[tokio::test]
async fn a_signed_in_buyer_sees_the_event_the_checkout_and_the_tickets() {
    let server = TestServer::start().await;
    let path = ceilidh(&server, |_| {}).await;
    let mut ann = signed_in(&server, "ann").await;
    let event = ann.open(&path).await;
    assert_eq!(event.header("cache-control"), "private, no-cache");
    assert_eq!(quantities(&event), ["1", "2", "3", "4"]);
    assert!(event.html.contains("<option value=\"1\" selected>"));
    let three = [("standing-Floor", "3")];
    ann.press(&event, "Continue", &three).await.has("Pay €36");
    let again = ann.open(&path).await;
    assert!(again.html.contains("<option value=\"3\" selected>"));
    // The back button shows the same form, and another quantity replaces the reservation.
    let checkout = ann.press(&event, "Continue", &TWO).await;
    let tickets = ann.press(&checkout, "Pay €24", &[]).await;
    tickets.has("Your tickets are confirmed");

    let event = ann.open(&path).await;
    event.has("18 left");
    let second = ann.press(&event, "Continue", &TWO).await;
    second.has("Pay €24");
    assert_ne!(second.path, checkout.path);
}

#[tokio::test]
async fn a_guest_signs_in_and_keeps_the_quantity() {
    let server = TestServer::start().await;
    let path = ceilidh(&server, |_| {}).await;
    let mut guest = Browser::new(shop(&server, None));
    let event = guest.open(&path).await;
    let page = guest.press(&event, "Continue", &TWO).await;
    page.has("2 × Floor");
    let address = [("email", "ann@example.org")];
    let page = guest.press(&page, "Send me a code", &address).await;
    let code = code(&server).await;
    let page = guest.press(&page, "Sign in", &[("code", &code)]).await;
    guest.press(&page, "Continue", &[]).await.has("Pay €24");
}

#[tokio::test]
async fn the_stepper_stops_at_the_last_ticket_and_a_late_buyer_is_told() {
    let server = TestServer::start().await;
    let path = ceilidh(&server, |it| it["sections"][0]["capacity"] = json!(3)).await;
    let mut ann = signed_in(&server, "ann").await;
    let mut bob = signed_in(&server, "bob").await;
    let (early, late) = (ann.open(&path).await, bob.open(&path).await);
    assert_eq!(quantities(&early), ["1", "2", "3"]);
    ann.press(&early, "Continue", &TWO).await.has("Checkout");
    let refused = bob.press(&late, "Continue", &TWO).await;
    refused.has("This quantity is no longer available.");
}

#[tokio::test]
async fn other_events_have_no_stepper_on_their_page() {
    let server = TestServer::start().await;
    let floor = json!({"name": "Floor", "capacity": 20, "price": 1200});
    let reduced = json!({"name": "Floor", "capacity": 20, "price": 1200, "type_prices": [600]});
    let mut guest = Browser::new(shop(&server, None));
    for change in [
        json!({"queue": {"admit_per_minute": 60}}),
        json!({"sections": [floor, {"name": "Gallery", "capacity": 9, "price": 900}]}),
        json!({"sections": [{"name": "Floor", "rows": 2, "seats_per_row": 5, "price": 1200}]}),
        json!({"sections": [reduced], "ticket_types": [{"name": "Full"}, {"name": "Reduced"}]}),
    ] {
        let apply = |event: &mut Value| {
            for (field, value) in change.as_object().expect("fields") {
                event[field] = value.clone();
            }
        };
        let page = guest.open(&ceilidh(&server, apply).await).await;
        assert_eq!(page.status, 200);
        assert!(!page.html.contains("/reserve\""), "{change}");
    }

    let path = ceilidh(&server, |_| {}).await;
    let sale = format!("{}/sale", path.replace("/e/", "/api/v1/events/"));
    let olga = server.token("olga", "organizer").await;
    let pause = json!({"action": "pause"});
    server.patch(&sale, &olga, pause).await.expect(200);
    let paused = guest.open(&path).await;
    paused.has("€12");
    assert!(quantities(&paused).is_empty());
}

#[tokio::test]
async fn the_stepper_leaves_out_the_tickets_that_the_buyer_has() {
    let server = TestServer::start().await;
    let path = ceilidh(&server, |it| it["max_per_buyer"] = json!(4)).await;
    let mut ann = signed_in(&server, "ann").await;
    let event = ann.open(&path).await;
    let checkout = ann.press(&event, "Continue", &TWO).await;
    ann.press(&checkout, "Pay €24", &[]).await;
    assert_eq!(quantities(&ann.open(&path).await), ["1", "2"]);
}

#[tokio::test]
async fn the_order_of_the_browsers_previous_user_does_not_hide_the_buyers_tickets() {
    let server = TestServer::start().await;
    let path = ceilidh(&server, |it| it["max_per_buyer"] = json!(4)).await;
    let (event, token) = (&path["/e/".len()..], server.token("ann", "buyer").await);
    let two = json!({"general_admission": [{"section": "Floor", "count": 2}]});
    let (order, _) = server.buy(event, &token, two).await;
    let list = Arc::new(LatestOrder::default());
    list.set(&server, &test_server::order_id(&order));
    assert!(server.state.history.set(list).is_ok());

    let mut browser = signed_in(&server, "bob").await;
    let page = browser.open(&path).await;
    browser.press(&page, "Continue", &TWO).await;
    browser.cookies.insert("usher_session".to_owned(), token);
    assert_eq!(quantities(&browser.open(&path).await), ["1", "2"]);
}
