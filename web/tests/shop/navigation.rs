//! Menu and tabs offer each role the pages that it can use, mark the current one, and name the event with its date.

use std::collections::BTreeSet;

use serde_json::json;
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::organizer::{organizer, sign_in};
use crate::shop;

const BARS: [&str; 3] = ["house-menu", "event-tabs", "page-tabs"];
const DATE: &str = "Tuesday 20 May 2031, 19:30";

/// Role, menu and tabs.
const OFFERED: [(&str, &str, &str); 6] = [
    (
        "everything",
        "Events Orders Money Doors Settings Shop",
        "Overview Counter Reservations Seats Guests Prices Doors Setup",
    ),
    (
        "sale",
        "Events Money Settings Shop",
        "Overview Counter Reservations Seats Guests Prices Doors Setup",
    ),
    (
        "box_office",
        "Events Orders Money Shop",
        "Overview Counter Reservations Seats Guests Doors",
    ),
    (
        "cashier",
        "Events Orders Money Shop",
        "Overview Counter Reservations Seats",
    ),
    ("gate", "Events Doors Shop", "Overview Doors"),
    ("numbers", "Events Shop", "Overview"),
];

fn labels(page: &Page, bar: &str) -> String {
    let labels = page.links(bar).into_iter().map(|link| link.label);
    labels.collect::<Vec<_>>().join(" ")
}

/// Opens every page that menu and tabs lead to.
async fn walk(browser: &mut Browser, first: &str, role: &str) {
    let mut waiting = vec![first.to_owned()];
    let mut seen = BTreeSet::from(["/".to_owned()]);
    while let Some(path) = waiting.pop() {
        if !seen.insert(path.clone()) {
            continue;
        }
        let page = browser.open(&path).await;
        assert_eq!(page.status, 200, "{role}: {path}");
        let links = || BARS.iter().flat_map(|bar| page.links(bar));
        let innermost = links().rfind(|link| link.is_current);
        assert_eq!(innermost.expect("a marked link").path, path, "{role}");
        let (head, _) = page.html.split_once("<main").expect("a page");
        let (_, above) = head.split_once("<body").expect("a page");
        let is_of_event = path.starts_with("/organizer/events/");
        assert_eq!(above.contains(DATE), is_of_event, "{path}");
        assert!(!page.html.contains("<live>"), "{path}");
        waiting.extend(links().map(|link| link.path));
    }
}

#[tokio::test]
async fn each_role_is_offered_only_pages_that_it_can_open() {
    let server = TestServer::start().await;
    let event = server.event(|event| {
        event["name"] = json!("Antigone <live>");
        event["about"] = json!({"starts_at": "2031-05-20T17:30:00Z", "time_zone": "Europe/Berlin"});
    });
    let details = format!("/organizer/events/{}", event.await);
    let mut olga = organizer(&server, "olga").await;
    let house = olga.open("/organizer/house").await;
    let house = olga.press(&house, "Save", &[("name", "Barn")]).await;
    assert!(house.html.contains("href=\"/organizer\">Barn</a>"));
    let team = olga.tab(&house, &["Team"]).await;
    for (role, menu, tabs) in OFFERED {
        let email = format!("{role}@example.org");
        olga.press(&team, "Invite", &[("email", &email), ("role", role)]).await;
        let mut member = Browser::new(shop(&server, None));
        let page = member.open("/organizer").await;
        let events = sign_in(&server, &mut member, &page, &email).await;
        let first = member.click(&events, "Antigone").await;
        assert!(first.html.contains(&format!("\"signed-in\">{email}<")));
        first.has("Sold by category");
        let has_revenue = first.text().contains("revenue after refunds");
        assert_eq!(has_revenue, !["cashier", "gate"].contains(&role), "{role}");
        assert_eq!(labels(&first, "house-menu"), menu, "{role}");
        assert_eq!(labels(&first, "event-tabs"), tabs, "{role}");
        let may_sell = tabs.ends_with("Setup");
        assert_eq!(first.text().contains("Pause the sale"), may_sell, "{role}");
        let expected = if may_sell { &details } else { &first.path };
        assert_eq!(&member.open(&details).await.path, expected, "{role}");
        walk(&mut member, &first.path, role).await;
    }

    let foreign = organizer(&server, "otto").await.open(&details).await;
    assert_eq!(foreign.status, 404);
    assert!(!foreign.html.contains("Antigone"));
    assert_eq!(labels(&foreign, "event-tabs"), "");
}
