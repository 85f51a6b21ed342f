//! The organizer chooses an event's web address, unlists it, and reads the season's totals.

use serde_json::json;
use test_server::TestServer;

use crate::browser::Page;
use crate::organizer::organizer;
use crate::{signed_in, theatre};

const NOINDEX: &str = r#"<meta name="robots" content="noindex">"#;

#[tokio::test]
async fn every_address_of_an_event_keeps_working_until_it_is_made_secret() {
    let server = TestServer::start().await;
    let (event, gala) = (theatre(&server).await, server.event(|_| ()).await);
    let mut olga = organizer(&server, "olga").await;
    let mut ann = signed_in(&server, "ann").await;
    let own = format!("/organizer/events/{event}");
    let details = olga.open(&own).await;
    assert_eq!(details.values("slug"), ["the-night-ferry"]);
    for (slug, why) in [("gala", "Another event has"), ("a b", "Use up to 80")] {
        let refused = olga.press(&details, "Save", &[("slug", slug)]).await;
        refused.has(why);
        assert_eq!(refused.values("slug"), [slug]);
    }
    let details = olga.press(&details, "Save", &[("slug", "Ferry")]).await;
    let by_id = format!("/e/{event}");
    for path in ["/e/ferry", "/e/FERRY", "/e/the-night-ferry", by_id.as_str()] {
        let page = ann.open(path).await;
        assert!(page.html.contains(r#"/e/ferry">"#), "{path}");
        assert!(!page.html.contains(NOINDEX));
    }
    assert_eq!(ann.open("/e/ferry").await.header("usher-event"), event);
    ann.open("/e/ferry/seats").await.has("The Night Ferry");
    for (path, target) in [
        ("/e/ferry/?utm_source=poster", "/e/ferry?utm_source=poster"),
        ("/e/ferry/seats//", "/e/ferry/seats"),
    ] {
        let page = ann.open(path).await;
        assert_eq!((page.status.as_u16(), &*page.path), (200, target));
    }
    assert_eq!(ann.open("//example.org/").await.status, 404);

    let secret = [("slug", ""), ("unlisted", "1")];
    olga.press(&details, "Save", &secret).await;
    assert_eq!(ann.open("/e/the-night-ferry").await.status, 404);
    assert!(ann.open(&by_id).await.html.contains(NOINDEX));
    // The list of events is a second old at most.
    server.backend.advance(2_000);
    for list in ["/", "/embed/"] {
        let html = ann.open(list).await.html;
        assert!(html.contains("/e/gala") && !html.contains("Night Ferry"));
    }
    let found = olga.open("/organizer?search=&state=unlisted").await;
    found.has("The Night Ferry");
    found.has("All Upcoming 1 ");
    found.has_not("Gala");

    // A title without Latin letters gives no address, so the next one does.
    let play = server.event(|event| event["name"] = json!("歌舞伎")).await;
    let details = olga.open(&format!("/organizer/events/{play}")).await;
    assert_eq!(details.values("slug"), [""]);
    olga.press(&details, "Save", &[("name", "Kabuki")]).await;
    assert_eq!(ann.open("/e/kabuki").await.header("usher-event"), play);

    server.archive(&gala).await;
    ann.open("/e/gala").await.has("Opera");
}

/// The address that the row of a production has.
pub fn link_to_dates(home: &Page) -> String {
    let (_, rest) = home.html.split_once("production=").expect("several dates");
    format!("/organizer?production={}", &rest[..36])
}

#[tokio::test]
async fn the_list_of_events_groups_a_production_and_adds_it_up() {
    let server = TestServer::start().await;
    let first = theatre(&server).await;
    let is_date = |event: &mut serde_json::Value| event["date_of"] = json!(first);
    server.event(is_date).await;
    let ann = server.token("ann", "buyer").await;
    server.buy(&first, &ann, ["Circle-1-1", "Circle-1-2"]).await;

    let mut olga = organizer(&server, "olga").await;
    let events = olga.open("/organizer").await;
    events.has("€85 in 30 days 2 tickets €85 today");
    events.has("Nothing needs attention");
    events.has("2 dates");
    events.has("2 in 7 days Revenue: €85");
    events.has_not("All upcoming events");
    let tickets = olga.click(&events, "Tickets").await;
    tickets.has("2 tickets in 30 days €85 revenue");
    let dates = olga.open(&link_to_dates(&events)).await;
    dates.has("All matching events");
    dates.has("Tickets sold: 2 Revenue: €85");
    assert_eq!(dates.html.matches("/live\">").count(), 2);
    let none = olga.open("/organizer?search=%3Cb%3Enothing&period=x").await;
    none.has("No events found.");
    assert_eq!(none.values("search"), ["<b>nothing"]);
}
