//! The page of a settlement: its figures, its files, and the recipients of its daily email.

use serde_json::json;
use test_server::TestServer;

use crate::organizer::organizer;

#[tokio::test]
async fn the_sheet_has_its_files_and_an_admin_sets_its_recipients() {
    let server = TestServer::start().await;
    let event = server.event(|event| event["name"] = json!("<Gala>")).await;
    server.buy_as(&event, "ann", ["A-2-1", "A-2-2"]).await;
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open(&format!("/organizer/events/{event}/settlement")).await;
    page.has("A €90.00 200 1 0 2 197 0 €180.00 €0.00 €180.00");
    page.has("Online €180.00 €0.00 €0.00 €180.00");
    page.has_not("Fees");
    assert!(!page.html.contains("<Gala>"));
    for link in ["PDF", "Excel (XLSX)"] {
        assert_eq!(olga.click(&page, link).await.status, 200);
    }

    let refused = olga.press(&page, "Save", &[("emails", "ann@example.org, agent")]).await;
    refused.has("“agent” is not an email address.");
    let typed = "Ann Lee <ann@example.org>; ben@example.org cleo@example.org";
    let saved = olga.press(&refused, "Save", &[("emails", typed)]).await;
    assert_eq!(
        saved.values("emails"),
        ["ann@example.org, ben@example.org, cleo@example.org"]
    );
    let stale = olga.press(&page, "Save", &[("emails", "dan@example.org")]).await;
    stale.has("Someone else has changed this");
    let stopped = olga.press(&saved, "Save", &[("emails", "")]).await;
    assert_eq!(stopped.values("emails"), [""]);

    let mut stranger = organizer(&server, "otto").await;
    assert_eq!(stranger.open(&page.path).await.status, 404);
}
