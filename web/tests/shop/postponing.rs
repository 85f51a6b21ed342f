//! The dates of a festival on the pages: in the shop's list, and in the preview of a postponement.

use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::TestServer;

use crate::browser::Browser;
use crate::organizer::organizer;
use crate::shop;

const HOUR_MS: u64 = 3_600_000;

/// A festival with a pass for days that begin at these times and last 12 hours.
async fn festival(server: &TestServer, name: &str, starts: [Timestamp; 2]) -> String {
    let day = |name, at: Timestamp| json!({"name": name, "starts_at": text::time(at), "ends_at": text::time(at.plus_ms(12 * HOUR_MS)), "capacity": 9});
    let early_until = text::time(Timestamp(starts[0].0 - 24 * HOUR_MS));
    let change = |event: &mut Value| {
        (event["name"], event["sections"]) = (json!(name), json!([]));
        event["about"] = json!({"time_zone": "Europe/Berlin"});
        event["days"] = json!([day("First", starts[0]), day("Second", starts[1])]);
        event["areas"] = json!([{"name": "Pass", "days": ["First", "Second"], "tiers": [
            {"name": "Early", "price": 9900, "until": early_until}, {"name": "Late", "price": 12900},
        ]}]);
    };
    server.event(change).await
}

fn in_july() -> [Timestamp; 2] {
    ["2040-07-06T12:00:00Z", "2040-07-07T12:00:00Z"].map(|it| text::parse_time(it).expect("a time"))
}

#[tokio::test]
async fn the_list_has_a_festivals_dates_and_shows_it_first_while_it_runs() {
    let server = TestServer::start().await;
    let mut visitor = Browser::new(shop(&server, None));
    festival(&server, "Moor Days", in_july()).await;
    visitor.open("/").await.has("Friday 6 July – Saturday 7 July 2040");
    let now = server.now_s() * 1_000;
    let running = [now - 20 * HOUR_MS, now + 4 * HOUR_MS].map(Timestamp);
    festival(&server, "Lake Days", running).await;
    // The answer to the first query is still cached.
    let list = visitor.open("/?search=Days").await;
    list.has("Fri 6 Jul to Sat 7 Jul 2040");
    let text = list.text();
    let [lake, moor] = ["Lake Days", "Moor Days"].map(|it| text.find(it).expect("it is listed"));
    assert!(lake < moor, "{text}");
    list.has("On now.");
    let embedded: Value = serde_json::from_str(&visitor.open("/embed/").await.html).expect("JSON");
    assert_eq!(embedded["events"][0]["name"], "Lake Days");
}

#[tokio::test]
async fn an_organizer_postpones_a_festival_after_its_preview() {
    const CONFIRM: &str = "Postpone and notify 0 people";
    let server = TestServer::start().await;
    let event = festival(&server, "Moor Days", in_july()).await;
    let mut olga = organizer(&server, "olga").await;
    let details = olga.open(&format!("/organizer/events/{event}")).await;
    let page = olga.tab(&details, &["Postpone"]).await;
    for (date, why) in [
        ("2040-07-06", "The event already starts at this time."),
        ("2020-07-06", "This time is in the past."),
        ("3040-07-06", "Choose a date within five years"),
        ("soon", "Enter a date and a time"),
    ] {
        olga.enter(&page, &[("date", date)]).await.has(why);
    }
    let winter = olga.enter(&page, &[("date", "2040-11-03")]).await;
    winter.has("Postpone by 120 days");
    winter.has("The weekdays change.");
    winter.has("Sat 3 Nov, 14:00 to 02:00");

    // The date is edited after the preview.
    let changes = [("date", "2040-08-31"), ("reason", "Roadworks <b>")];
    let preview = olga.press(&winter, CONFIRM, &changes).await;
    preview.has("The event was not postponed");
    preview.has("Postpone by 8 weeks");
    preview.has("Pass – Early: price ends Thu 5 Jul, 14:00 Thu 30 Aug, 14:00");
    assert!(!preview.html.contains("<b>"));
    let (_, field) = preview.html.split_once("name=\"move-Tier").expect("a checkbox");
    let field = format!("move-Tier{}", field.split('"').next().expect("its name"));
    for _ in 0..2 {
        let saved = olga.press(&preview, CONFIRM, &[(&field, "")]).await;
        saved.has("Saved. Ticket holders will be notified by email.");
    }
    let view = server.get(&format!("/api/v1/events/{event}"), "").await.expect(200);
    assert_eq!(view["days"][1]["starts_at"], "2040-09-01T12:00:00.000Z");
    assert_eq!(view["areas"][0]["tiers"][0]["until"], "2040-07-05T12:00:00.000Z");
}
