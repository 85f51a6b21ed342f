//! Tests of the pages before the choice of seats: the list of events, an event, and the shop's information about
//! itself.

use std::sync::Arc;

use base::legal::{Legal, LegalPage, Statement};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::with_json;

use crate::browser::{Browser, Page};
use crate::shop;

/// An event on this day, in the evening of New York. In UTC, it is on the next day.
async fn event_on(server: &TestServer, day: &str, name: &str) -> String {
    let change = |event: &mut Value| {
        event["name"] = json!(name);
        event["about"] = json!({
            "starts_at": format!("{day}T20:00:00-05:00"), "time_zone": "America/New_York", "town": "Albany",
        });
    };
    server.event(change).await
}

async fn open(server: &TestServer, path: &str) -> Page {
    Browser::new(shop(server, None)).open(path).await
}

/// The names of events in the order of the page.
fn names(page: &Page) -> Vec<&str> {
    let names = page.html.split("<strong class=\"name\">").skip(1);
    names.filter_map(|rest| rest.split('<').next()).collect()
}

#[tokio::test]
async fn a_shop_with_no_event_one_or_a_few_fills_its_page() {
    let server = TestServer::start().await;
    open(&server, "/").await.has("No upcoming events");
    // The list may be a minute old.
    server.backend.advance(60_000);

    event_on(&server, "2030-02-12", "Metropolis").await;
    let one = open(&server, "/").await;
    one.has("Metropolis");
    one.has("Tuesday 12 February 2030, 20:00");
    let mut guest = Browser::new(shop(&server, None));
    guest.click(&one, "Choose seats").await.has("How many tickets?");

    event_on(&server, "2030-01-05", "Antigone").await;
    server.backend.advance(60_000);
    let few = open(&server, "/").await;
    assert_eq!(names(&few), ["Antigone", "Metropolis"]);
    assert_eq!(few.html.matches("class=\"lead ").count(), 1);
    assert!(!few.html.contains("<table"), "no calendar for two events");
}

#[tokio::test]
async fn the_calendar_leads_to_the_events_of_a_day_and_has_their_signs() {
    let server = TestServer::start().await;
    for day in 11..=18 {
        event_on(&server, &format!("2030-02-{day}"), &format!("Play {day}")).await;
    }
    let late = event_on(&server, "2030-02-11", "Second play").await;
    let page = open(&server, "/").await;
    let link = "<a class=\"tickets\" href=\"#day-2030-02-11\">11<";
    assert_eq!(page.html.matches(link).count(), 1);
    assert_eq!(page.html.matches("id=\"day-2030-02-11\"").count(), 1);
    assert_eq!(page.html.matches("class=\"tickets\" href").count(), 8);
    page.has("February 2030");

    // Nobody can go to a cancelled event, but the day has another one.
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{late}/sale");
    let cancel = with_json("PATCH", &path, &olga, &json!({"action": "cancel"}));
    server.send(cancel).await.expect(200);
    let page = open(&server, "/?search=play").await;
    page.has("Cancelled");
    assert!(page.html.contains(link));
    assert!(!page.html.contains("class=\"lead "), "what was found is equal");
}

#[tokio::test]
async fn many_events_have_pages_and_months_to_jump_to() {
    let server = TestServer::start().await;
    for number in 0..45 {
        let day = format!("2030-{:02}-{:02}", 3 + number / 25, 1 + number % 25);
        event_on(&server, &day, &format!("Play {number}")).await;
    }
    let first = open(&server, "/").await;
    assert_eq!(names(&first).len(), 40);
    assert_eq!(names(&first)[0], "Play 0");
    let mut guest = Browser::new(shop(&server, None));
    let second = guest.click(&first, "More events").await;
    assert_eq!(names(&second).len(), 5);
    // The evening of 31 March in New York is in April in UTC, and is not listed in April.
    event_on(&server, "2030-03-31", "Last of March").await;
    let april = open(&server, "/?month=2030-04").await;
    assert_eq!(names(&april)[0], "Play 25");
    assert_eq!(names(&april).len(), 20);
    open(&server, "/?month=2035-01").await.has("No events match");
    for wrong in ["/?month=x", "/?month=2030-13", "/?month=-9999-01"] {
        assert_eq!(names(&open(&server, wrong).await).len(), 40, "{wrong}");
    }
}

#[tokio::test]
async fn what_costs_nothing_is_called_free() {
    let server = TestServer::start().await;
    let free = |event: &mut Value| {
        event["sections"] = json!([{"name": "Hall", "capacity": 50, "price": 0}]);
    };
    let free = server.event(free).await;
    let both = |event: &mut Value| {
        event["sections"] = json!([
            {"name": "Hall", "capacity": 50, "price": 0}, {"name": "Box", "capacity": 50, "price": 0},
        ]);
    };
    let both = server.event(both).await;
    let partly = |event: &mut Value| {
        event["sections"] = json!([
            {"name": "Hall", "capacity": 50, "price": 0}, {"name": "Box", "capacity": 50, "price": 2_000},
        ]);
    };
    let partly = server.event(partly).await;
    for (language, label, word, range) in [
        ("en", "Hall Free", "free", "free, or up to €20"),
        ("de", "Hall Kostenlos", "kostenlos", "kostenlos oder bis 20\u{a0}€"),
    ] {
        let mut guest = Browser::new(shop(&server, None));
        guest.language = language;
        let page = guest.open(&format!("/e/{free}")).await;
        page.has(label);
        page.has_not("€");
        let page = guest.open(&format!("/e/{both}")).await;
        page.has(word);
        page.has_not("€");
        let events = guest.open("/").await;
        assert!(events.html.contains(range), "{}", events.html);
        events.has_not("€0");
        events.has_not("0\u{a0}€ ");
        let page = guest.open(&format!("/e/{partly}")).await;
        assert!(page.html.contains(range), "{}", page.html);
    }
}

#[tokio::test]
async fn the_shop_says_who_runs_it_on_every_page_and_in_mails() {
    let imprint = "Old Theatre <b>GmbH</b>\nHarbour Street 4\n\nLindhaven";
    let statements = [
        (LegalPage::Imprint, Statement::Text(imprint.to_owned())),
        (
            LegalPage::Terms,
            Statement::At("https://theatre.example/terms".to_owned()),
        ),
    ];
    let server = TestServer::with_config(|config| {
        config.shop.legal = Arc::new(Legal(statements.to_vec()));
        config.shop.public_url = Some("https://tickets.example".to_owned());
    })
    .await;
    let mut guest = Browser::new(shop(&server, None));
    for path in ["/", "/signin", "/nothing"] {
        let page = guest.open(path).await;
        assert!(page.html.contains("<a href=\"/imprint\">Legal notice</a>"));
        assert!(
            page.html
                .contains("<a href=\"https://theatre.example/terms\">Terms</a>")
        );
        assert!(!page.html.contains("Privacy"), "it is not set");
    }
    let signin = guest.open("/signin").await;
    let own = guest.click(&signin, "Legal notice").await;
    assert_eq!(own.status, 200);
    own.has("Old Theatre <b>GmbH</b>");
    assert!(!own.html.contains("<b>"), "text stays text");
    assert_eq!(guest.open("/privacy").await.status, 404);

    let address = [("email", "ann@example.org")];
    guest.press(&signin, "Send me a code", &address).await;
    let mails = server.get("/dev/mails", "").await.expect(200);
    let text = mails["mails"][0]["text"].as_str().expect("a text");
    for line in [
        "Legal notice: https://tickets.example/imprint",
        "Terms: https://theatre.example/terms",
    ] {
        assert!(text.contains(line), "{text}");
    }
}
