//! Sold out: people ask to be told of free tickets, see their place, and pay for what they are offered.

use std::sync::Arc;

use after_sale::standby::process_standby_list;
use catalogue::text;
use serde_json::{Value, json};
use test_server::best;
use test_server::{Placement, TestServer, in_both_placements};

use crate::browser::{Browser, Page};
use crate::latest_order::LatestOrder;
use crate::{shop, signed_in};

/// An event with two seats, which Ann has bought. Returns its id and the path of her order in the API.
async fn sold_out(server: &TestServer) -> (String, String) {
    let change = |event: &mut Value| {
        event["name"] = json!("The Night Ferry");
        event["sections"] = json!([{"name": "Stalls", "rows": 1, "seats_per_row": 2, "price": 6800}]);
    };
    let event = server.placed_event(change).await;
    let ann = server.token("ann", "buyer").await;
    let (order, _) = server.buy(&event, &ann, best(2)).await;
    (event, order)
}

/// Processes the waiting list until the buyer's page has an offer.
async fn await_offer(server: &TestServer, buyer: &mut Browser, event: &str) -> Page {
    let id = text::parse_event(event).expect("an id");
    let mut tries = 0;
    loop {
        process_standby_list(&server.context, id)
            .await
            .expect("the cluster works");
        let page = buyer.open(&format!("/e/{event}/standby")).await;
        if page.text().contains("Tickets are reserved for you") {
            return page;
        }
        tries += 1;
        assert!(tries < 1_000, "{}", page.text());
        tokio::time::sleep(std::time::Duration::from_millis(2)).await;
    }
}

#[tokio::test]
async fn a_sold_out_day_has_a_waiting_list_while_another_is_on_sale() {
    let server = TestServer::start().await;
    let change = |event: &mut Value| {
        event["sections"] = json!([]);
        event["areas"] = json!([
            {"name": "Friday", "capacity": 1, "tiers": [{"price": 5000}]},
            {"name": "Saturday", "capacity": 9, "tiers": [{"price": 6000}]},
        ]);
    };
    let event = server.event(change).await;
    let ann = server.token("ann", "buyer").await;
    let want = json!({"general_admission": [{"section": "Friday", "count": 1}]});
    server.buy(&event, &ann, want).await;

    let mut bob = signed_in(&server, "bob").await;
    let page = bob.open(&format!("/e/{event}")).await;
    page.has("Reserve and continue");
    let form = bob.click(&page, "Join the waiting list").await;
    form.has("Choose the sold-out tickets that you want to wait for.");
    assert!(!form.html.contains(r#"value="Saturday""#));
    let waiting = bob.press(&form, "Join the list", &[("count", "1")]).await;
    waiting.has("You are on the waiting list");
    waiting.has("1 ticket, Friday");
}

in_both_placements!(somebody_waits_for_tickets_and_gets_an_offer);
async fn somebody_waits_for_tickets_and_gets_an_offer(placement: Placement) {
    let server = placement.server().await;
    let (event, order) = sold_out(&server).await;
    let mut bob = signed_in(&server, "bob").await;
    let page = bob.open(&format!("/e/{event}")).await;
    page.has("Sold out");
    let form = bob.click(&page, "Join the waiting list").await;
    let waiting = bob.press(&form, "Join the list", &[("count", "2")]).await;
    waiting.has("You are on the waiting list");
    waiting.has("2 tickets, seated together");
    waiting.has("You are next on the waiting list.");
    let set = server.state.history.set(Arc::new(LatestOrder::default()));
    assert!(set.is_ok());
    let mine = bob.open("/my").await;
    mine.has("On the waiting list");
    mine.has("The Night Ferry");

    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token.clone());
    let path = format!("/organizer/events/{event}/standby");
    let figures = olga.open(&path).await;
    figures.has("1 waiting for 2 tickets");
    figures.has("1. No name Tickets: 2, seated together Joined");
    let closed = olga.press(&figures, "Close the list", &[]).await;
    closed.has("The list is closed.");
    let closed = bob.open(&format!("/e/{event}/standby")).await;
    closed.has("No tickets are being offered right now. You keep your place.");
    let figures = olga.open(&path).await;
    olga.press(&figures, "Open the list", &[]).await;

    let refund = server.post(&format!("{order}/refund"), &token, json!({})).await;
    refund.expect(202);
    let offered = await_offer(&server, &mut bob, &event).await;
    let checkout = bob.click(&offered, "View your reservation").await;
    let tickets = bob.press(&checkout, "Pay €136", &[]).await;
    tickets.has("Your tickets are confirmed");
}

in_both_placements!(a_class_waits_for_as_many_tickets_as_an_order_can_have);
async fn a_class_waits_for_as_many_tickets_as_an_order_can_have(placement: Placement) {
    let server = placement.server().await;
    let stalls = |name, rows| json!({"name": name, "rows": rows, "seats_per_row": 20, "price": 100});
    let floor = |capacity| json!({"name": "Floor", "capacity": capacity, "price": 100});
    let seats = |name: &str, rows: u8| {
        let ids = (0..rows * 20).map(|at| format!("{name}-{}-{}", at / 20 + 1, at % 20 + 1));
        Vec::from_iter(ids)
    };
    let places = |count| json!([{"section": "Floor", "count": count}]);
    for (sections, all, count, together) in [
        (json!([stalls("A", 2)]), json!({"seat_ids": seats("A", 2)}), 30, "1"),
        (json!([floor(40)]), json!({"general_admission": places(40)}), 40, "1"),
        (
            json!([stalls("A", 1), floor(20)]),
            json!({"seat_ids": seats("A", 1), "general_admission": places(20)}),
            39,
            "",
        ),
    ] {
        let change = |event: &mut Value| {
            (event["max_per_order"], event["max_per_buyer"]) = (json!(40), json!(40));
            event["sections"] = sections;
        };
        let event = server.placed_event(change).await;
        let order = server.buy_as(&event, "ann", all).await;
        let (mut bob, path) = (signed_in(&server, "bob").await, format!("/e/{event}/standby"));
        let form = bob.open(&path).await;
        assert!(form.html.contains("<option value=\"40\">"));
        let wish = [("count", &*count.to_string()), ("together", together)];
        bob.press(&form, "Join the list", &wish)
            .await
            .has("You are on the waiting list");

        let olga = server.token("olga", "organizer").await;
        let refund = format!("{order}/refund");
        server.post(&refund, &olga, json!({})).await.expect(202);
        let offered = await_offer(&server, &mut bob, &event).await;
        let checkout = bob.click(&offered, "View your reservation").await;
        let tickets = bob.press(&checkout, &format!("Pay €{count}"), &[]).await;
        tickets.has("Your tickets are confirmed");
    }
}

#[tokio::test]
async fn a_class_that_wants_to_sit_together_gets_no_seats_in_distant_rows() {
    let server = TestServer::start().await;
    let change = |event: &mut Value| {
        (event["max_per_order"], event["max_per_buyer"]) = (json!(40), json!(40));
        event["sections"] = json!([{"name": "A", "rows": 3, "seats_per_row": 16, "price": 100}]);
    };
    let event = server.event(change).await;
    let row = |row: u8| (1..=16).map(move |seat| format!("A-{row}-{seat}"));
    let outer = Vec::from_iter(row(1).chain(row(3)));
    let order = server.buy_as(&event, "ann", json!({"seat_ids": outer})).await;
    let middle = json!({"seat_ids": Vec::from_iter(row(2))});
    server.buy_as(&event, "dan", middle).await;
    let path = format!("/e/{event}/standby");
    let (mut bob, mut cem) = (signed_in(&server, "bob").await, signed_in(&server, "cem").await);
    for (buyer, together) in [(&mut bob, "1"), (&mut cem, "")] {
        let form = buyer.open(&path).await;
        buyer
            .press(&form, "Join the list", &[("count", "20"), ("together", together)])
            .await;
    }

    let olga = server.token("olga", "organizer").await;
    let refund = format!("{order}/refund");
    server.post(&refund, &olga, json!({})).await.expect(202);
    await_offer(&server, &mut cem, &event).await;
    bob.open(&path).await.has("You are on the waiting list");
}
