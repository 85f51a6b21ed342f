//! Ordinary actions of organizers lose nothing: Enter in a form, a name without an address, a free ticket type, another
//! date, long texts.

use back_office::office::cancelled::record_cancelled_reservation;
use catalogue::backend::Backend;
use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::browser::{Browser, Page};
use crate::counter::{PROPOSE, sell};
use crate::organizer::{long_form, organizer};

/// A browser of the organizer, and the path of an event's page.
async fn theatre(server: &TestServer, about: Value) -> (Browser, String) {
    let change = |event: &mut Value| {
        event["about"] = about;
        event["ticket_types"] = json!([{"name": "Full"}, {"name": "Companion", "companion": true}]);
        event["sections"] =
            json!([{"name": "Stalls", "rows": 5, "seats_per_row": 8, "price": 6800, "type_prices": [0]}]);
    };
    let event = server.placed_event(change).await;
    let olga = organizer(server, "olga").await;
    (olga, format!("/organizer/events/{event}"))
}

fn in_two_weeks(server: &TestServer) -> String {
    let at = jiff::Timestamp::from_second(server.now_s() as i64 + 14 * 86_400);
    at.expect("a time").strftime("%Y-%m-%d").to_string()
}

in_both_placements!(enter_at_the_counter_reserves_under_the_typed_name);
async fn enter_at_the_counter_reserves_under_the_typed_name(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, path) = theatre(&server, json!({})).await;
    let counter = olga.open(&format!("{path}/counter")).await;
    let asked = olga.enter(&counter, &[("name", "Tilda Berg"), ("zone", "0")]).await;
    asked.has("Total €136");
    let day = in_two_weeks(&server);
    let order = olga.enter(&asked, &[("until", &day)]).await;
    order.has("The tickets are reserved.");
    order.has("Tilda Berg");
    olga.open("/organizer/takings").await.has("Nothing yet.");

    // Each order keeps the name that was typed for it.
    for name in ["Jan Olsen", "Harbour School"] {
        let typed = [
            ("name", name),
            ("email", "jan@example.org"),
            ("until", &day),
            ("zone", "0"),
        ];
        let counter = olga.open(&format!("{path}/counter")).await;
        olga.enter(&counter, &typed).await.has(name);
    }

    let id = order.path.split(['/', '?']).nth(3).expect("an id");
    let id = catalogue::text::parse_order(id).expect("an order");
    let event = olga.open(&format!("{path}/end")).await;
    event.has("Unpaid reservations to cancel: 3");
    olga.press(&event, "Cancel the event", &[("sure", "1")]).await;
    let recorded = record_cancelled_reservation(&server.context, id).await;
    recorded.expect("recorded");
    let event = olga.open(&format!("{path}/live")).await;
    event.has("Reservations cancelled with the event Tilda Berg");
    event.has("No email was sent.");
}

in_both_placements!(enter_keeps_chosen_seats_and_counted_money);
async fn enter_keeps_chosen_seats_and_counted_money(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, path) = theatre(&server, json!({})).await;
    let seats = olga.open(&format!("{path}/seats")).await;
    let rows = [("rows", "Stalls 4: 6-8")];
    let chosen = olga.press(&seats, "Next", &rows).await;
    let day = in_two_weeks(&server);
    let school = [("name", "Harbour School"), ("until", &day)];
    let form = olga.click(&chosen, "Reserve until a date").await;
    let order = olga.enter(&form, &school).await;
    order.has("The tickets are reserved.");
    olga.press(&order, "Cash", &[]).await;

    let till = olga.open("/organizer/closings").await;
    let counted = [("counted", "250"), ("opening", "50")];
    let compared = olga.enter(&till, &counted).await;
    assert_eq!(compared.values("counted"), ["250"]);
    compared.has("€4 short. The till has not been closed yet.");
    let added = olga.enter(&till, &[("piece-10000", "2")]).await;
    assert_eq!(added.values("counted"), ["200"]);
}

in_both_placements!(the_counter_explains_a_companion_without_a_wheelchair_space);
async fn the_counter_explains_a_companion_without_a_wheelchair_space(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, path) = theatre(&server, json!({})).await;
    let path = format!("{path}/counter");
    let counter = olga.open(&path).await;
    let counter = olga.press(&counter, PROPOSE, &[("zone", "0")]).await;
    let refused = olga.press(&counter, "Cash", &[("count-1", "1")]).await;
    refused.has("You can book one companion ticket for each wheelchair space");
    sell(&mut olga, &refused, &[("count-1", "0")]).await.has("Sold €136");
}

#[tokio::test]
async fn a_free_ticket_type_is_questioned_until_it_is_tied_to_wheelchair_spaces() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let page = long_form(&mut olga).await;
    let facts = [
        ("name", "Antigone"),
        ("venue", "Old Theatre"),
        ("zone", "UTC"),
        ("starts", "2031-05-20T19:30"),
    ];
    let prices = olga.press(&page, "Next: prices", &facts).await;
    let lines = [
        ("type-1", "Companion"),
        ("section-0", "Stalls"),
        ("places-0", "120"),
        ("price-0-0", "65"),
        ("price-0-1", "0"),
    ];
    let preview = olga.press(&prices, "Next: preview", &lines).await;
    let warns = |page: &Page, words: &str| page.html.contains(words);
    assert!(warns(&preview, "Companion is free, and every buyer"));
    let refused = olga.publish(&preview).await;
    assert!(warns(&refused, "Every buyer could take tickets for free."));
    assert!(server.backend.events().is_empty());
    let prices = olga.open(&prices.path).await;
    let tied = [("companion-1", "1")];
    olga.press(&prices, "Next: preview", &tied).await;
    // The box stays ticked.
    let prices = olga.open(&prices.path).await;
    let preview = olga.press(&prices, "Next: preview", &[]).await;
    assert!(!warns(&preview, "is free, and"));
    assert!(warns(&preview, "but the event has none"));
    preview.has("Companion: for a person accompanying a wheelchair user.");

    let live = olga.publish(&preview).await;
    let types = olga
        .open(&live.path.replace("/live?done=published", "/ticket-types"))
        .await;
    let press = [("name", "Press"), ("price-0", "0")];
    let refused = olga.press(&types, "Add ticket type", &press).await;
    refused.has("Every buyer could take tickets for free.");
    let confirmed = [("free_for_all", "1")];
    olga.press(&refused, "Add ticket type", &confirmed).await;
    assert_eq!(server.backend.events()[0].details.ticket_types.len(), 3);
}

#[tokio::test]
async fn times_that_the_form_leaves_unchanged_move_to_the_new_day() {
    let server = TestServer::start().await;
    let about = json!({
        "time_zone": "UTC", "starts_at": "2031-05-20T19:30:00Z", "doors_at": "2031-05-20T18:30:20Z", "ends_at": "2031-05-20T22:00:00Z",
        "sale_ends_at": "2031-05-20T18:00:00Z", "after_sale": {"returns": {"kept": 0}, "ends_at": "2031-05-20T12:00:20Z"},
    });
    let (mut olga, path) = theatre(&server, about).await;
    let page = olga.open(&path).await;
    let changes = [
        ("starts", "2031-07-20T19:30"),
        ("sale_ends", "2031-07-19T12:00"),
        ("returns_end", "2031-07-18T12:00"),
    ];
    let saved = olga.press(&page, "Save", &changes).await;
    for (field, at) in [
        ("doors", "2031-07-20T18:30"),
        ("ends", "2031-07-20T22:00"),
        ("tickets_end", "2031-07-20T12:00"),
        ("sale_ends", "2031-07-19T12:00"),
    ] {
        assert_eq!(saved.values(field), [at], "{field}");
    }
    let shop = olga.open(&path.replace("/organizer/events/", "/e/")).await;
    shop.has("Returns are accepted until Friday 18 July 2031, 12:00 UTC.");
}

#[tokio::test]
async fn switches_decide_about_returns_and_resale_whatever_the_fees_say() {
    let server = TestServer::start().await;
    let about = json!({"time_zone": "UTC", "starts_at": "2031-05-20T19:30:00Z"});
    let (mut olga, path) = theatre(&server, about).await;
    let event = path.replace("/organizer/", "/api/v1/");
    let token = server.token("olga", "organizer").await;
    let fees = async || {
        let view = server.get(&event, &token).await.expect(200);
        ["returns", "resale"].map(|it| view["about"]["after_sale"][it]["kept"].as_u64())
    };
    let page = olga.open(&path).await;
    let changes = [("allow_returns", "1"), ("resale", "many")];
    let page = olga.press(&page, "Save", &changes).await;
    assert_eq!(fees().await, [Some(0), None]);

    let changes = [("allow_resale", "1"), ("resale", "101")];
    let page = olga.press(&page, "Save", &changes).await;
    page.has("Enter a number from 0 to 100.");
    let page = olga.press(&page, "Save", &[("resale", "7.5")]).await;
    assert_eq!(fees().await, [Some(0), Some(750)]);

    let changes = [("allow_returns", ""), ("kept", "10"), ("as_credit", "1")];
    olga.press(&page, "Save", &changes).await.has("Saved.");
    assert_eq!(fees().await, [None, Some(750)]);
}

in_both_placements!(enter_at_the_checkout_keeps_the_promo_code);
async fn enter_at_the_checkout_keeps_the_promo_code(placement: Placement) {
    let server = placement.server().await;
    let event = server.placed_event(|_| ()).await;
    let olga = server.token("olga", "organizer").await;
    let voucher = json!({"name": "Poster", "code": "POSTER", "discount": {"share": 2000}});
    let vouchers = format!("/api/v1/events/{event}/vouchers");
    server.post(&vouchers, &olga, voucher).await.expect(201);
    let want = json!({"event_id": event, "seat_ids": ["C-1-4"], "voucher": "POSTER"});
    let token = server.token("ann", "buyer").await;
    let order = server.post("/api/v1/seats/reserve", &token, want).await;
    let path = format!("/o/{}", order.expect(201)["order_id"].as_str().expect("an id"));
    let mut ann = crate::signed_in(&server, "ann").await;
    let checkout = ann.open(&path).await;
    checkout.has("Remove");
    // The buttons above the form belong to it by their attribute `form`.
    let mut buttons = checkout.html.split("<button").skip(1);
    let first = buttons.find(|button| button.contains("form=\"pay\""));
    let (_, action) = first.expect("a button").split_once("value=\"").expect("its action");
    let (action, _) = action.split_once('"').expect("a closed attribute");
    let after = ann.press(&checkout, "Pay €40", &[("action", action)]).await;
    after.has("Pay €40");
}
