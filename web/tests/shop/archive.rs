//! An organizer archives a finished event, finds it again and restores it.

use serde_json::json;
use test_server::TestServer;

use crate::organizer::organizer;
use crate::passing_on::{list_only, order_page};
use crate::{signed_in, theatre};

#[tokio::test]
async fn an_event_is_archived_found_and_restored_on_the_pages() {
    const NOTICE: &str = "This event is archived.";
    let server = TestServer::start().await;
    server.run_archive();
    let event = theatre(&server).await;
    let path = format!("/organizer/events/{event}");
    let mut olga = organizer(&server, "olga").await;
    let end = format!("{path}/end");
    olga.open(&end).await.has_not("Archive event");
    let token = server.token("olga", "organizer").await;
    let (sale, close) = (format!("/api/v1/events/{event}/sale"), json!({"action": "close"}));
    let ann = server.token("ann", "buyer").await;
    let want = json!({"event_id": event, "best_available": {"count": 1}});
    let held = server.post("/api/v1/seats/reserve", &ann, want).await;
    let order = held.expect(201)["order_id"].clone();
    server.patch(&sale, &token, close).await.expect(200);

    let page = olga.open(&end).await;
    let page = olga.press(&page, "Archive event", &[]).await;
    page.has("The event cannot be archived yet. Seats are still reserved.");
    let hold = format!("/api/v1/orders/{}/hold", order.as_str().expect("an id"));
    assert!(server.delete(&hold, &ann).await.status.is_success());
    server.archive(&event).await;
    let page = olga.open(&path).await;
    let page = olga.press(&page, "Restore event", &[]).await;
    let page = olga.tab(&page, &["Setup", "Close or cancel"]).await;
    // The notice stands above the main part of each page.
    let page = olga.press(&page, "Archive event", &[]).await;
    assert!(page.html.contains(NOTICE));
    let doors = olga.open(&format!("{path}/doors")).await;
    assert!(doors.html.contains(NOTICE));
    for page in [doors, olga.open(&format!("{path}/counter")).await] {
        page.has("Restore the event to sell tickets or set up scanners.");
        assert!(!page.html.contains("novalidate"), "no form to fill in");
    }
    let events = olga.open("/organizer").await;
    events.has_not("The Night Ferry");
    let archive = olga.click(&events, "Archive").await;
    let page = olga.click(&archive, "The Night Ferry").await;
    let page = olga.press(&page, "Restore event", &[]).await;
    page.has("The event was restored.");
    assert!(!page.html.contains(NOTICE));
}

#[tokio::test]
async fn a_cancelled_event_is_not_past_before_its_date_because_it_is_archived() {
    let server = TestServer::start().await;
    let about = json!({"starts_at": "2999-01-01T19:00:00Z"});
    let event = server.event(|event| event["about"] = about).await;
    let mut ann = signed_in(&server, "ann@example.org").await;
    let order = order_page(&server, &ann, &event).await;
    list_only(&server, &order);
    let olga = server.token("olga", "organizer").await;
    // The test server has no worker that refunds the orders of a cancelled event.
    let refund = format!("/api/v1/orders{}/refund", &order[2..]);
    server.post(&refund, &olga, json!({})).await.expect(202);
    let sale = format!("/api/v1/events/{event}/sale");
    let cancel = json!({"action": "cancel"});
    server.patch(&sale, &olga, cancel).await.expect(200);
    server.archive(&event).await;
    let page = ann.open("/my").await;
    page.has("Cancelled");
    page.has_not("Past");
}
