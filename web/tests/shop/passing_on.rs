//! A friend gets a ticket and has everything that its buyer had, on pages without scripts.

use std::sync::Arc;
use std::time::Duration;

use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::order_id;
use test_server::{Placement, TestServer, in_both_placements};

use crate::browser::Browser;
use crate::latest_order::LatestOrder;
use crate::shop;

/// Gives the server a read model with the order whose page has this path.
pub fn list_only(server: &TestServer, order: &str) {
    let list = LatestOrder::default();
    list.set(server, &order[3..]);
    let set = server.state.history.set(Arc::new(list));
    assert!(set.is_ok());
}

pub async fn signed_in(server: &TestServer, email: &str) -> Browser {
    let mut browser = Browser::new(shop(server, None));
    let token = server.sign_in(email).await;
    browser.cookies.insert("usher_session".to_owned(), token);
    browser
}

/// Buys a seat through the API. Returns the path of the order's page.
pub async fn order_page(server: &TestServer, browser: &Browser, event: &str) -> String {
    let token = &browser.cookies["usher_session"];
    let (order, _) = server.buy(event, token, ["A-1-2"]).await;
    format!("/o/{}", order_id(&order))
}

in_both_placements!(a_friend_has_the_files_and_the_history_of_a_ticket);
async fn a_friend_has_the_files_and_the_history_of_a_ticket(placement: Placement) {
    let server = placement.server().await;
    let set = server.state.history.set(Arc::new(LatestOrder::default()));
    assert!(set.is_ok());
    let event = server
        .placed_event(|event| {
            let doors = json!([{"name": "North", "from": "2000-01-01T00:00:00Z"}]);
            event["about"] = json!({"starts_at": "2999-01-01T19:00:00Z", "doors": doors});
        })
        .await;
    let (mut ann, mut ben) = (
        signed_in(&server, "ann@example.org").await,
        signed_in(&server, "ben@example.org").await,
    );
    let order = order_page(&server, &ann, &event).await;
    let token = ann.cookies["usher_session"].clone();
    let path = format!("/api/v1/orders{}", &order[2..]);
    let shown = server.get(&path, &token).await.expect(200);
    let ticket = shown["ticket_ids"][0].clone();
    let offer = json!({"ticket_ids": [ticket], "email": "ben@example.org"});
    let offered = server.post("/api/v1/ticket-offers", &token, offer).await;
    assert_eq!(offered.status, 204);
    let offers = ben.open("/offers").await;
    ben.press(&offers, "Accept", &[("name", "Ben Ost")]).await;

    let page = ben.open(&order).await;
    page.has("Ben Ost");
    let pdf = ben.click(&page, "Download tickets (PDF)").await;
    assert_eq!(pdf.header("content-type"), "application/pdf");
    let calendar = ben.open(&format!("{order}/event.ics")).await;
    assert_eq!(calendar.status, 200);
    let past = ben.click(&page, "History of ticket 1 of 1").await;
    past.has("Ticket history");
    past.has("Purchased.");

    let path = format!("/api/v1/tickets/{}", ticket.as_str().expect("an id"));
    let shown = server.get(&path, &ben.cookies["usher_session"]).await;
    let scan = json!({
        "scan_id": "01890000-0000-7000-8000-000000000001", "code": shown.expect(200)["code"],
        "at": text::time(Timestamp(server.now_s() * 1_000)),
    });
    let scans = json!({"event_id": event, "door": "North", "scans": [scan]});
    let gate = server.token("gate", "gate").await;
    server.post("/api/v1/gate/scans", &gate, scans).await.expect(200);
    ben.open(&order).await.has("Used Scanned on");

    let page = ann.open(&order).await;
    page.has("This ticket was transferred.");
    page.has_not("Download tickets (PDF)");

    // Ben calls, and the order is Ann's.
    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let found = olga.open("/organizer/orders?text=ben").await;
    found.has("ann@example.org");
    found.has("Attendees: Ben Ost");
}

in_both_placements!(a_friend_and_the_organizer_see_whose_ticket_and_whose_money_it_is);
async fn a_friend_and_the_organizer_see_whose_ticket_and_whose_money_it_is(placement: Placement) {
    let server = placement.server().await;
    let rules = |event: &mut Value| {
        event["about"] = json!({"after_sale": {"returns": {"kept": 1000}}});
    };
    let event = server.placed_event(rules).await;
    let (mut ann, mut ben) = (
        signed_in(&server, "ann@example.org").await,
        signed_in(&server, "ben@example.org").await,
    );
    let order = order_page(&server, &ann, &event).await;
    let token = ann.cookies["usher_session"].clone();
    let path = format!("/api/v1/orders{}", &order[2..]);
    let shown = server.get(&path, &token).await.expect(200);
    let ticket = shown["ticket_ids"][0].as_str().expect("an id").to_owned();
    list_only(&server, &order);
    let offer = json!({"ticket_ids": [ticket], "email": "ben@example.org"});
    let offered = server.post("/api/v1/ticket-offers", &token, offer).await;
    assert_eq!(offered.status, 204);
    let offers = ben.open("/offers").await;
    ben.press(&offers, "Accept", &[]).await;

    let mut olga = Browser::new(shop(&server, None));
    let organizer = server.token("olga", "organizer").await;
    let own = ("usher_organizer".to_owned(), organizer);
    olga.cookies.extend([own]);
    let sold = olga.open(&format!("/organizer/orders{}", &order[2..])).await;
    let asked = olga.press(&sold, "Refund", &[("ticket", &*ticket)]).await;
    asked.has("Transferred to ben@example.org");
    asked.has("loses the ticket and is notified by email");

    let page = ben.open(&format!("{order}/return")).await;
    let sure = ben.press(&page, "Continue", &[("ticket", &*ticket)]).await;
    sure.has("€81 will be refunded to the original buyer, not to you.");
    ben.press(&sure, "Confirm return (€81 back)", &[]).await;
    for _ in 0..1_000 {
        if server.get(&path, &token).await.expect(200)["status"] == "refunded" {
            break;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    ann.open("/my").await.has("€81 is being refunded");
}

in_both_placements!(a_cash_customer_who_returns_a_ticket_reads_where_the_money_is);
async fn a_cash_customer_who_returns_a_ticket_reads_where_the_money_is(placement: Placement) {
    let server = placement.server().await;
    let set = server.state.history.set(Arc::new(LatestOrder::default()));
    assert!(set.is_ok());
    let rules = |event: &mut Value| {
        event["about"] = json!({"after_sale": {"returns": {"kept": 0}}});
    };
    let event = server.placed_event(rules).await;
    let mut ann = signed_in(&server, "ann@example.org").await;
    let olga = server.token("olga", "organizer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-2"], "email": "ann@example.org"});
    let order = server.post("/api/v1/organizer/orders", &olga, want).await;
    let order = order.expect(201);
    let id = order["order_id"].as_str().expect("an id");
    let pay = format!("/api/v1/organizer/orders/{id}/pay");
    let paid = server.post(&pay, &olga, json!({"method": "cash"})).await;
    paid.expect(200);
    let shown = server.get(&format!("/api/v1/orders/{id}"), &olga).await;
    let shown = shown.expect(200);
    let ticket = shown["ticket_ids"][0].as_str().expect("an id");
    let page = ann.open(&format!("/o/{id}/return")).await;
    let sure = ann.press(&page, "Continue", &[("ticket", ticket)]).await;
    sure.has("Payments made at the box office are refunded there.");
    ann.press(&sure, "Confirm return (€90 back)", &[]).await;
    let page = ann.open(&format!("/o/{id}")).await;
    page.has("These tickets were returned");
    page.has("The organizer owes you €90. Collect it at the box office");
    page.has_not("refunded to your original payment method");
    let payout = format!("/api/v1/organizer/orders/{id}/payout");
    let amount = json!({"amount": {"amount": 9_000, "currency": "EUR"}});
    server.post(&payout, &olga, amount).await.expect(200);
    let page = ann.open(&format!("/o/{id}")).await;
    page.has("The organizer has paid €90 back to you.");
    page.has_not("refunded to your original payment method");
}

#[tokio::test]
async fn a_code_that_changes_is_on_the_page_until_it_is_on_paper() {
    let server = TestServer::start().await;
    let change = |event: &mut Value| event["about"] = json!({ "changing_codes": true });
    let event = server.event(change).await;
    let mut ann = signed_in(&server, "ann@example.org").await;
    let offer = ann.open(&format!("/e/{event}")).await;
    offer.has("Mobile entry only");
    let order = order_page(&server, &ann, &event).await;
    let page = ann.open(&order).await;
    page.has("screenshots will not work");
    assert!(page.html.contains("data-secret=") && page.html.contains("changing-code.js"));

    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let sold = olga.open(&format!("/organizer/orders{}", &order[2..])).await;
    let ticket = sold.values("ticket").first().expect("a ticket").clone();
    let chosen = [("ticket", &*ticket)];
    let ready = olga.press(&sold, "Convert to paper tickets", &chosen).await;
    ready.has("Print the tickets now.");
    let page = ann.open(&order).await;
    page.has("Only the printed ticket is valid for entry.");
    assert!(!page.html.contains("data-secret="));
}
