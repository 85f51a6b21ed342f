//! The doors pages: scanner setup, last contact and door rules.

use catalogue::backend::Shards;
use catalogue::text;
use serde_json::json;
use test_server::TestServer;

use crate::browser::Browser;
use crate::organizer::organizer;
use crate::theatre;

#[tokio::test]
async fn a_code_from_the_page_sets_up_one_phone() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let path = format!("/organizer/events/{event}");
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open(&path).await;
    let page = olga.tab(&page, &["Doors"]).await;
    page.has("0 checked in, 0 still expected");
    let refused = olga.press(&page, "Show setup code", &[("door", " ")]).await;
    assert_eq!(refused.status, 422);
    refused.has("Enter a short name, such as Main door.");
    let shown = olga.press(&refused, "Show setup code", &[("door", "Yard <1>")]).await;
    assert!(!shown.html.contains("<1>"));
    let (_, code) = shown.html.split_once("/gate#").expect("a link");
    let (code, _) = code.split_once('"').expect("its end");
    let phone = server
        .post(
            "/api/v1/gate/devices",
            "",
            json!({ "setup_code": code, "device": "ab".repeat(32) }),
        )
        .await;
    let phone = phone.expect(201);
    assert_eq!(phone["door"], "Yard <1>");

    let page = olga.open(&format!("{path}/doors")).await;
    assert!(!page.html.contains("<1>"));
    let page = olga.press(&page, "Revoke", &[]).await;
    page.has("The scanner is revoked.");
    let key = phone["token"].as_str().expect("a key");
    assert_eq!(server.get("/api/v1/gate/event", key).await.status, 401);

    let mut otto = organizer(&server, "otto").await;
    assert_eq!(otto.open(&format!("{path}/doors")).await.status, 404);
}

/// Waits for a contact, which is stored in the background.
async fn wait_until_online(browser: &mut Browser) {
    for _ in 0..1_000 {
        let page = browser.open("/organizer/doors").await;
        if page.text().contains("North: Online Last contact:") {
            return;
        }
        tokio::time::sleep(std::time::Duration::from_millis(2)).await;
    }
    panic!("no contact is recorded");
}

#[tokio::test]
async fn the_overview_has_running_events_and_the_contacts_at_other_nodes() {
    let server = TestServer::start().await;
    let now = server.backend.now();
    let in_days = |days: u64| text::time(now.plus_ms(days * 86_400_000));
    let mut events = Vec::new();
    for (name, start, end) in [("Festival", 1, 9), ("Bygone", 1, 2), ("Later", 8, 9)] {
        let event = server.event(|event| {
            event["name"] = json!(name);
            event["about"] = json!({"starts_at": in_days(start), "ends_at": in_days(end)});
        });
        events.push(event.await);
    }
    server.backend.advance(4 * 86_400_000);
    let mut olga = organizer(&server, "olga").await;
    let setups = format!("/api/v1/events/{}/gate/setups", events[0]);
    let token = &olga.cookies["usher_organizer"];
    let setup = server.post(&setups, token, json!({"door": "North"})).await;
    let device = json!({"setup_code": setup.expect(201)["setup_code"], "device": "ab".repeat(32)});
    let phone = server.post("/api/v1/gate/devices", "", device).await.expect(201);
    let page = olga.open("/organizer/doors").await;
    page.has("Today Festival");
    page.has("North: No contact recorded Upcoming Later");
    page.has_not("Bygone");

    let other_node = TestServer::with_backend(server.backend.clone(), |_| ()).await;
    let key = phone["token"].as_str().expect("a key");
    for _ in 0..2 {
        other_node.get("/api/v1/gate/event", key).await.expect(200);
        wait_until_online(&mut olga).await;
        server.backend.advance(121_000);
        olga.click(&page, "Festival").await.has("North Offline Last contact:");
    }
}

#[tokio::test]
async fn door_rules_and_re_entry_are_edited_on_the_page() {
    let server = TestServer::start().await;
    let about = json!({"starts_at": "2999-01-01T19:00:00Z", "time_zone": "Europe/Berlin"});
    let event = server.event(|event| event["about"] = about).await;
    let mut olga = organizer(&server, "olga").await;
    let token = olga.cookies["usher_organizer"].clone();
    let path = format!("/api/v1/gate/event?event_id={event}");
    let at_scanners = async |field: &str| server.get(&path, &token).await.expect(200)[field].take();
    let page = olga.open(&format!("/organizer/events/{event}/doors")).await;
    let page = olga.press(&page, "Allow re-entry", &[]).await;
    assert_eq!(at_scanners("re_entry").await, true);

    let name = ("name", "Yard & <1>");
    let rule = [
        name,
        ("part", "A"),
        ("part", "Floor"),
        ("from", "2999-01-01T18:00"),
        ("until", "2999-01-01T17:00"),
    ];
    let page = olga.press(&page, "Save rule", &rule).await;
    page.has("The door must close after it opens.");
    assert_eq!(at_scanners("doors").await, json!([]));
    let page = olga.enter(&page, &[("until", "")]).await;
    page.has("Yard & <1> A, Floor Opens");
    let from = at_scanners("doors").await[0]["from"].to_string();
    assert!(from.contains("2999-01-01T17:00"), "{from}");
    let page = olga.press(&page, "Save rule", &[name]).await;
    page.has("This door already has a rule.");
    let page = olga.press(&page, "Save rule", &[("name", "South")]).await;

    let form = olga.click(&page, "Edit</a>").await;
    let page = olga.enter(&form, &[("from", ""), ("name", "North")]).await;
    page.has("North A, Floor Edit South All sections");
    let form = olga.click(&page, "Edit</a>").await;
    let page = olga.press(&form, "Delete rule", &[]).await;
    let left = json!([{"name": "South", "sections": []}]);
    assert_eq!(at_scanners("doors").await, left);
    olga.press(&page, "Stop re-entry", &[]).await;
    assert_eq!(at_scanners("re_entry").await, false);
}

#[tokio::test]
async fn a_rule_of_an_earlier_release_keeps_its_effect_until_it_is_saved() {
    let server = TestServer::start().await;
    let backend = &server.backend;
    backend.store_events_as(|it| it.details.doors[0].is_exclusive = false);
    let about = json!({"doors": [{"name": "Yard", "sections": ["Floor"]}]});
    let event = server.event(|event| event["about"] = about).await;
    let mut olga = organizer(&server, "olga").await;
    let token = olga.cookies["usher_organizer"].clone();
    let path = format!("/api/v1/gate/event?event_id={event}");
    let exclusive = async || server.get(&path, &token).await.expect(200)["exclusive_doors"].take();
    let page = olga.open(&format!("/organizer/events/{event}/doors")).await;
    page.has("This door also admits A, B-left, C, which no rule includes.");

    let rule = [("name", "Main"), ("part", "A")];
    let page = olga.press(&page, "Save rule", &rule).await;
    page.has("Yard Floor This door also admits B-left, C,");
    assert_eq!(exclusive().await, json!(["Main"]));
    let form = olga.click(&page, "Edit</a>").await;
    let page = olga.enter(&form, &[("name", "Yard")]).await;
    page.has_not("also admits");
    page.has("No door rule includes B-left, C.");
    assert_eq!(exclusive().await, json!(["Yard", "Main"]));
}
