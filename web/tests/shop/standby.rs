//! Sold out: people ask to be told of free tickets, see their place, and pay for what they are offered.

use std::sync::Arc;

use after_sale::standby::process_standby_list;
use catalogue::text;
use serde_json::{Value, json};
use test_server::best;
use test_server::{Placement, TestServer, in_both_placements};

use crate::browser::Browser;
use crate::latest_order::LatestOrder;
use crate::{shop, signed_in};

/// An event with two seats, which Ann has bought. Returns its id and the path of her order in the API.
async fn sold_out(server: &TestServer) -> (String, String) {
    let change = |event: &mut Value| {
        event["name"] = json!("The Night Ferry");
        event["sections"] =
            json!([{"name": "Stalls", "rows": 1, "seats_per_row": 2, "price": 6800}]);
    };
    let event = server.placed_event(change).await;
    let ann = server.token("ann", "buyer").await;
    let (order, _) = server.buy(&event, &ann, best(2)).await;
    (event, order)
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
    olga.cookies
        .insert("usher_organizer".to_owned(), token.clone());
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

    let refund = server
        .post(&format!("{order}/refund"), &token, json!({}))
        .await;
    refund.expect(202);
    let id = text::parse_event(&event).expect("an id");
    let mut tries = 0;
    let offered = loop {
        process_standby_list(&server.context, id)
            .await
            .expect("the cluster works");
        let page = bob.open(&format!("/e/{event}/standby")).await;
        if page.text().contains("Tickets are reserved for you") {
            break page;
        }
        tries += 1;
        assert!(tries < 1_000, "{}", page.text());
        tokio::time::sleep(std::time::Duration::from_millis(2)).await;
    };
    let checkout = bob.click(&offered, "View your reservation").await;
    let tickets = bob.press(&checkout, "Pay €136", &[]).await;
    tickets.has("Your tickets are confirmed");
}
