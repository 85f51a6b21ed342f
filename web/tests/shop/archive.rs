//! An organizer archives a finished event, finds it again and restores it.

use serde_json::json;

use crate::organizer::organizer;
use crate::support::TestServer;
use crate::theatre;

#[tokio::test]
async fn an_event_is_archived_found_and_restored_on_the_pages() {
    const NOTICE: &str = "This event is archived.";
    let server = TestServer::start().await;
    server.run_archive();
    let event = theatre(&server).await;
    let path = format!("/organizer/events/{event}");
    let mut olga = organizer(&server, "olga").await;
    olga.open(&path).await.has_not("Archive event");
    let token = server.token("olga", "organizer").await;
    let (sale, close) = (
        format!("/api/v1/events/{event}/sale"),
        json!({"action": "close"}),
    );
    server.patch(&sale, &token, close).await.expect(200);

    let page = olga.open(&path).await;
    // The notice stands above the main part of each page.
    let page = olga.press(&page, "Archive event", &[]).await;
    assert!(page.html.contains(NOTICE));
    let doors = olga.open(&format!("{path}/doors")).await;
    assert!(doors.html.contains(NOTICE));
    let events = olga.open("/organizer").await;
    events.has_not("The Night Ferry");
    let archive = olga.click(&events, "Archived events").await;
    let page = olga.click(&archive, "The Night Ferry").await;
    let page = olga.press(&page, "Restore event", &[]).await;
    page.has("The event was restored.");
    assert!(!page.html.contains(NOTICE));
}
