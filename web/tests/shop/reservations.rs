//! A class's reservation as its teacher and the clerk see it.

use std::sync::Arc;

use catalogue::text;
use ledger::limits::CLOSED_ORDER_RETENTION_MS;
use ledger::{Ledger, Timestamp};
use serde_json::{Value, json};
use test_server::TestServer;

use crate::browser::Browser;
use crate::counter::counter_with;
use crate::latest_order::LatestOrder;
use crate::organizer::organizer;
use crate::{shop, theatre};

const TEACHER: &str = "teacher@example.org";

pub fn id(order: &Value) -> &str {
    order["order_id"].as_str().expect("an id")
}

pub async fn as_clerk(server: &TestServer, path: String, body: Value, status: u16) -> Value {
    let olga = server.token("olga", "organizer").await;
    server.post(&path, &olga, body).await.expect(status)
}

pub async fn reserve(server: &TestServer, event: &str, tickets: Value) -> Value {
    let until = text::time(Timestamp((server.now_s() + 86_400) * 1_000));
    let wanted = json!({"name": "7b", "email": TEACHER, "tickets": tickets, "until": until});
    as_clerk(server, format!("/api/v1/events/{event}/reservations"), wanted, 201).await
}

pub async fn teacher(server: &TestServer) -> Browser {
    let mut browser = Browser::new(shop(server, None));
    let token = server.sign_in(TEACHER).await;
    browser.cookies.insert("usher_session".to_owned(), token);
    browser
}

#[tokio::test]
async fn the_first_link_reaches_the_reservation_after_a_choice_in_the_shop_and_after_changes() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut order = reserve(&server, &event, json!([{"count": 12}])).await;
    let list = Arc::new(LatestOrder::default());
    list.set(&server, id(&order));
    assert!(server.state.history.set(list.clone()).is_ok());
    let (mut browser, link) = (teacher(&server).await, format!("/o/{}", id(&order)));
    let seats = browser.open(&format!("/e/{event}/seats")).await;
    browser
        .press(&seats, "Find best seats", &[])
        .await
        .has("exceed the ticket limit per person");
    browser.open(&link).await.has("contact the box office");

    // The ledger has forgotten the first order by the second visit, and the session has expired.
    for (count, is_forgotten) in [(11, false), (10, true)] {
        if is_forgotten {
            server.backend.advance(2 * CLOSED_ORDER_RETENTION_MS);
            browser = teacher(&server).await;
        }
        let path = format!("/api/v1/organizer/orders/{}/reservation", id(&order));
        order = as_clerk(&server, path, json!({"tickets": [{"count": count}]}), 200).await;
        list.set(&server, id(&order));
        let page = browser.open(&link).await;
        page.has("Your reservation was changed.");
        assert!(page.path.contains(id(&order)), "{}", page.path);
    }
    let olga = server.token("olga", "organizer").await;
    let first = link.replace("/o/", "/api/v1/orders/");
    server.get(&first, &olga).await.refused(404, "ORDER_UNKNOWN");

    let page = browser.open(&link).await;
    browser.press(&page, "Yes, release all tickets", &[]).await;
    browser.open(&page.path).await.has("Your reservation was cancelled");
    let sale = format!("/api/v1/events/{event}/sale");
    server
        .patch(&sale, &olga, json!({"action": "cancel"}))
        .await
        .expect(200);
    browser.open(&page.path).await.has("The event is cancelled.");
    browser.cookies.insert("usher_organizer".to_owned(), olga);
    let tab = format!("/organizer/events/{event}/reservations");
    browser.open(&tab).await.has("its reservations have ended");
}

#[tokio::test]
async fn pages_name_the_complimentary_ticket_and_the_missing_answer() {
    const MISSING: &str = "Some required answers are still missing.";
    let server = TestServer::start().await;
    let about = json!({"questions": [{"kind": "text", "text": "Postcode", "per_order": true}]});
    let (mut olga, counter) = counter_with(&server, about).await;
    let event = counter.split('/').nth(3).expect("an id");
    let class = json!([{"ticket_type": "Reduced", "count": 2}, {"count": 1, "complimentary": true}]);
    let order = reserve(&server, event, class).await;
    let (mut teacher, link) = (teacher(&server).await, format!("/o/{}", id(&order)));
    let checkout = teacher.open(&link).await;
    let path = format!("/organizer/orders/{}", id(&order));
    let reserved = olga.open(&path).await;
    reserved.has(MISSING);
    let paid = olga.press(&reserved, "Cash", &[]).await;
    paid.has(MISSING);

    let form = olga.click(&paid, "Enter the answers").await;
    let asked = server.get(&format!("/api/v1/events/{event}"), "").await.expect(200);
    let question = asked["about"]["questions"][0]["id"].as_str();
    let field = format!("o.{}", question.expect("an id"));
    olga.enter(&form, &[(&field, "24103")]).await;
    olga.open(&path).await.has_not(MISSING);

    let roll = olga.open(&format!("{path}/roll")).await;
    for page in [checkout, reserved, paid, roll, teacher.open(&link).await] {
        page.has("Complimentary");
        page.has_not("Full");
    }
}

#[tokio::test]
async fn an_expired_reservation_is_found_renewed_and_paid() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let order = reserve(&server, &event, json!([{"count": 2}])).await;
    server.backend.advance(2 * 86_400_000);
    let expired = text::parse_order(id(&order)).expect("an id");
    let is_open = |ledger: &Ledger| ledger.order(expired).is_some();
    for _ in 0..1_000 {
        if !server.backend.read_ledger(expired.home(), is_open) {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(2)).await;
    }
    let mut olga = organizer(&server, "olga").await;
    let number = order["number"].as_str().expect("a number");
    let found = olga.open(&format!("/organizer/orders?text={number}")).await;
    found.has("reservation expired");
    let page = olga.open(&format!("/organizer/orders/{}", id(&order))).await;
    page.has("This reservation has expired");
    let form = olga.click(&page, "Renew reservation").await;
    let renewed = olga.press(&form, "Renew reservation", &[]).await;
    renewed.has("The reservation is saved.");
    renewed.has(number);
    let outdated = olga.open(&form.path).await;
    outdated.has("This reservation was changed after you opened that page.");

    // Less than the price has arrived, and no refund exceeds that.
    let record = "Record this amount";
    let refused = olga.press(&renewed, record, &[("received", "9000")]).await;
    refused.has("Enter an amount above 0 and up to the price.");
    let paid = olga.press(&refused, record, &[("received", "7")]).await;
    paid.has("Paid.");
    let refund = olga.press(&paid, "Refund all tickets", &[]).await;
    let owed = olga.press(&refund, "Refund €7", &[]).await;
    owed.has("You owe the customer €7");
}
