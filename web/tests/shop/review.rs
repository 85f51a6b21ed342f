//! An order looks like a reseller's. Its tickets come later, which the buyer's page says in friendly words, and then
//! they are released.

use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::{best, order_id};

use crate::browser::Browser;
use crate::{shop, signed_in};

const HOUR_MS: u64 = 3_600_000;

/// More accounts than a household has.
const RING: [&str; 7] = ["kim1", "kim2", "kim3", "kim4", "kim5", "kim6", "kim7"];

/// An event in six hours.
async fn event(server: &TestServer) -> String {
    let starts_at = Timestamp(server.now_s() * 1_000 + 6 * HOUR_MS);
    let change = |event: &mut Value| {
        event["name"] = json!("The Night Ferry");
        event["spread"] = json!(1);
        event["about"] = json!({"starts_at": text::time(starts_at), "time_zone": "Europe/Berlin"});
    };
    server.event(change).await
}

/// Buys two tickets with a card that others use as well, and returns the path of the order's page.
async fn buy_with_shared_card(server: &TestServer, event: &str, who: &str) -> String {
    let token = server.token(who, "buyer").await;
    let order = server.reserve(event, &token, best(2)).await;
    let paid = server.pay_with(&order, &token, "pm_card_7").await;
    paid.expect(200);
    format!("/o/{}", order_id(&order))
}

#[tokio::test]
async fn a_refund_to_a_reseller_needs_a_yes() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    for who in RING {
        buy_with_shared_card(&server, &event, who).await;
    }
    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let page = olga.open(&format!("/organizer/events/{event}/review")).await;
    page.has("Yes, void these 14 tickets.");
    let refund = [("action", "refund")];
    let asked = olga.press(&page, "Approve", &refund).await;
    asked.has("Nothing was refunded.");
    asked.has("14 tickets");
    let sure = [("action", "refund"), ("sure", "1")];
    let refunded = olga.press(&asked, "Approve", &sure).await;
    refunded.has("The refund has started.");
    refunded.has("No orders are flagged.");
}

#[tokio::test]
async fn tickets_of_a_suspicious_order_come_later_until_somebody_releases_them() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let order = buy_with_shared_card(&server, &event, "kim1").await;
    for who in &RING[1..] {
        buy_with_shared_card(&server, &event, who).await;
    }
    let mut kim = signed_in(&server, "kim1").await;
    kim.open(&order).await.has("Download tickets (PDF)");

    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let page = olga.open(&format!("/organizer/events/{event}")).await;
    let list = olga.tab(&page, &["Guests", "Fraud review"]).await;
    list.has("One card paid for 7 people");
    list.has("and 6 more");
    list.has("14 tickets");
    list.has("7 accounts");
    assert_eq!(list.values("order").len(), 7);
    let later = olga.press(&list, "Delay delivery", &[]).await;
    later.has("The tickets will be delivered shortly before the event.");
    later.has_not("Genuine buyers lose nothing.");

    let held_back = kim.open(&order).await;
    held_back.has("Your tickets are confirmed");
    held_back.has("You do not need to do anything.");
    for gone in [
        "Download tickets (PDF)",
        "aria-label=\"Ticket code",
        "Resend tickets by email",
    ] {
        assert!(!held_back.html.contains(gone), "{gone}");
    }

    let released = olga.press(&later, "Approve", &[]).await;
    released.has("No orders are flagged.");
    kim.open(&order).await.has("Download tickets (PDF)");

    let rules = olga.click(&released, "Scoring rules").await;
    rules.has("You can test the rules once tickets have been scanned");
    let wrong = olga.press(&rules, "Save", &[("fast", "many")]).await;
    assert_eq!(wrong.status, 422);
    wrong.has("Enter a number from 0 to 100.");
    let much = olga.press(&wrong, "Save", &[("fast", "90")]).await;
    much.has("The risk signals add up to more than 100 points.");
    assert_eq!(much.values("fast"), ["90"]);
    let saved = olga.press(&much, "Save", &[("fast", "8"), ("threshold", "40")]);
    let saved = saved.await;
    saved.has("Saved.");
    assert_eq!(saved.values("threshold"), ["40"]);
}

#[tokio::test]
async fn alerts_of_the_home_page_and_the_live_page_lead_to_the_review() {
    let server = TestServer::start().await;
    let section = json!([{"name": "A", "rows": 7, "seats_per_row": 2, "price": 5000}]);
    let event = server.event(|event| event["sections"] = section).await;
    for who in RING {
        buy_with_shared_card(&server, &event, who).await;
    }
    let mut leader = back_office::resale_watch::ResaleWatcher::default();
    leader.pass(&server.context).await.expect("a pass");

    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let home = olga.open("/organizer").await;
    home.has("14 tickets need a fraud review");
    let link = format!("href=\"/organizer/events/{event}/review\"");
    assert!(home.html.contains(&link));
    let live = olga.open(&format!("/organizer/events/{event}/live")).await;
    let review = olga.click(&live, "Open the fraud review").await;
    review.has("One card paid for 7 people");
}
