//! An organizer watches a sale without scripts, and other websites say what is on sale.

use axum::body::Body;
use http::Request;
use http_body_util::BodyExt;
use serde_json::{Value, json};
use test_server::TestServer;
use tower::ServiceExt;

use crate::browser::Browser;
use crate::{shop, signed_in, theatre};

async fn organizer(server: &TestServer, name: &str) -> Browser {
    let mut browser = Browser::new(shop(server, None));
    let token = server.token(name, "organizer").await;
    browser.cookies.insert("usher_organizer".to_owned(), token);
    browser
}

#[tokio::test]
async fn an_organizer_watches_and_steers_a_sale() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open(&format!("/organizer/events/{event}")).await;
    let live = olga.tab(&page, &["Overview"]).await;
    live.has("0 sold");
    live.has("Last 5 minutes 0 reserved 0 paid 0 declined payments");
    live.has("Nothing has been sold yet.");
    live.has("Nothing needs attention.");
    let refresh = format!("content=\"10;url=/organizer/events/{event}/live\"");
    assert!(live.html.contains(&refresh), "it refreshes itself");

    let mut bob = signed_in(&server, "bob").await;
    bob.buy(&event).await;
    server.backend.advance(1_000);
    let live = olga.open(&live.path).await;
    live.has("€136 revenue after refunds");
    live.has("A Stalls €68 0 2 of 40 38 €136");
    live.has("1 reserved 1 paid (100%)");
    live.has("2 sold 0 reserved 78 available");

    let at = |hours: u64| catalogue::text::time(ledger::Timestamp((server.now_s() + hours * 3_600) * 1_000));
    let tiers = json!([{"name": "Early", "price": 900, "quantity": 4}, {"name": "Late", "price": 1200}]);
    let mut areas = json!({
        "areas": [
            {"name": "Lawn", "capacity": 9, "tiers": tiers},
            {"name": "Parking", "kind": "extra", "capacity": 7, "tiers": [{"price": 500}]},
            {"name": "Donation", "kind": "donation", "tiers": [{"price": 500}]},
        ],
    });
    let (path, token) = (
        format!("/api/v1/events/{event}"),
        server.token("olga", "organizer").await,
    );
    server.patch(&path, &token, areas.clone()).await.expect(200);
    server.backend.advance(1_000);
    let live = olga.open(&live.path).await;
    live.has("2 sold 0 reserved 87 available");
    for line in [
        "Lawn €9–€12 0 0 of 9 9 €0",
        "Lawn – Early 0 0 of 4 4",
        "Parking €5 0 0 of 7 7",
        "Donation €5 0 0 –",
        "Lawn – Late €12",
    ] {
        live.has(line);
    }

    // With days, the event has the figures of a festival.
    areas["days"] = json!([{"name": "Friday", "starts_at": at(24), "ends_at": at(30), "capacity": 9}]);
    areas["areas"][0]["days"] = json!(["Friday"]);
    server.patch(&path, &token, areas).await.expect(200);
    server.backend.advance(1_000);
    let live = olga.open(&live.path).await;
    for line in [
        "2 tickets sold",
        "0% 0 of 9 9 available",
        "A Stalls Seats 2 38 €136",
        "Lawn Early €9 On sale. 0 sold Late €12 Not on sale yet 0 9 €0",
        "Parking €5 €0 0 of 7",
    ] {
        live.has(line);
    }

    let paused = olga.press(&live, "Pause the sale", &[]).await;
    assert_eq!(paused.path, live.path, "it stays on the page");
    server.backend.advance(1_000);
    let paused = olga.open(&live.path).await;
    paused.has("The sale is paused");
    paused.has_not("Nothing needs attention");

    let mut other = organizer(&server, "other").await;
    assert_eq!(other.open(&live.path).await.status, 404);
    let mut guest = Browser::new(shop(&server, None));
    assert!(guest.open(&live.path).await.path.starts_with("/signin"));
}

#[tokio::test]
async fn an_organizer_sets_the_rate_and_the_message_of_the_waiting_room() {
    let server = TestServer::start().await;
    let change = |event: &mut Value| event["queue"] = json!({"admit_per_minute": 60});
    let event = server.event(change).await;
    let mut olga = organizer(&server, "olga").await;
    let live = olga.open(&format!("/organizer/events/{event}/live")).await;
    live.has("0 people waiting");
    live.has("No domain stands out.");
    assert_eq!(live.values("rate"), ["60"]);
    let refused = olga.press(&live, "Apply", &[("rate", "many")]).await;
    assert_eq!(refused.status, 422);
    refused.has("Enter a whole number above 0.");
    assert_eq!(refused.values("rate"), ["many"]);
    assert!(!refused.html.contains("http-equiv"), "it does not disappear");
    let asked = olga.press(&refused, "Apply", &[("rate", "5000")]).await;
    asked.has("5,000 a minute is far more than now.");
    server.backend.advance(1_000);
    assert_eq!(olga.open(&live.path).await.values("rate"), ["60"]);
    olga.press(&asked, "Apply", &[]).await;
    server.backend.advance(1_000);
    let confirmed = olga.open(&live.path).await;
    assert_eq!(confirmed.values("rate"), ["5000"]);
    olga.press(&confirmed, "Apply", &[("rate", "90")]).await;
    server.backend.advance(1_000);
    let saved = olga.open(&live.path).await;
    assert_eq!(saved.values("rate"), ["90"]);

    let text = "The <b>stalls</b> sell out first.";
    let shown = olga.press(&saved, "Show message", &[("text", text)]).await;
    assert_eq!(shown.path, live.path);
    assert!(shown.html.contains("The &#60;b&#62;stalls"), "it stays text");
    for typed in [" ", &"x".repeat(201)] {
        let refused = olga.press(&shown, "Show message", &[("text", typed)]).await;
        assert_eq!(refused.status, 422);
        refused.has("Enter plain text of up to 200 characters.");
        refused.has(text);
        assert_eq!(refused.values("rate"), ["90"]);
        assert!(refused.html.contains(&format!("{typed}</textarea>")));
    }
    olga.press(&shown, "Remove", &[]).await.has_not("Showing since");
    let typing = olga.click(&shown, "Stop reloading this page").await;
    assert!(!typing.html.contains("http-equiv"));
}

#[tokio::test]
async fn before_the_opening_the_page_has_its_time_and_the_domains_with_ten_people() {
    let server = TestServer::with_config(|it| it.challenge = base::config::ChallengeMode::Off);
    let (server, mut event) = (server.await, test_server::server::example());
    event["queue"] = json!({"admit_per_minute": 60});
    event["opens_at"] = json!("2040-01-15T01:00:00Z");
    event["about"] = json!({"starts_at": "2040-02-01T10:00:00Z", "time_zone": "Asia/Tokyo"});
    let token = server.token("olga", "organizer").await;
    let event = server.post("/api/v1/events", &token, event).await;
    let event = event.expect(201)["event_id"].take();
    let event = event.as_str().expect("an id");
    for (domain, people) in [("firm.example", 10), ("club.example", 9), ("gmail.com", 11)] {
        for number in 0..people {
            let buyer = server.sign_in(&format!("p{number}@{domain}")).await;
            let join = format!("/api/v1/queue/join?event_id={event}");
            server.post(&join, &buyer, json!(null)).await.expect(200);
        }
    }
    let mut olga = organizer(&server, "olga").await;
    let live = olga.open(&format!("/organizer/events/{event}/live")).await;
    live.has("On sale from Sun 15 Jan 2040, 10:00. As of");
    live.has(" JST ");
    live.has("Opens on Sun 15 Jan 2040 at 10:00");
    live.has("30 people waiting");
    live.has("Domain People Share firm.example 10 33.3% Mailbox providers");
    live.has_not("Last 5 minutes");

    server.admit_nobody(event).await;
    server.open_sale(event, &token).await;
    server.backend.advance(1_000);
    let open = olga.open(&live.path).await;
    open.has("On sale since");
    olga.press(&open, "Pause the sale", &[]).await;
    server.backend.advance(1_000);
    olga.open(&live.path).await.has("Paused, with 30 people waiting");
    let figures = server
        .get(&format!("/api/v1/events/{event}/live"), &token)
        .await
        .expect(200);
    assert!(
        figures["over_time"]["from"].as_str() <= figures["at"].as_str(),
        "the chart begins with the early opening"
    );
}

#[tokio::test]
async fn the_page_names_declined_payments_and_offers_a_pause() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    for number in 0..20 {
        let buyer = server.token(&format!("fan{number}"), "buyer").await;
        let order = server.reserve(&event, &buyer, test_server::best(1)).await;
        server.pay_with(&order, &buyer, "pm_decline").await;
    }
    let mut olga = organizer(&server, "olga").await;
    let live = olga.open(&format!("/organizer/events/{event}/live")).await;
    live.has("Nobody is paying");
    server.backend.advance(150_000);
    let live = olga.open(&live.path).await;
    live.has("Nobody has paid for 2 minutes");
    live.has("Likely cause: your payment account. The payment provider declined 20 of 20 payments.");
    live.has("20 declined payments (see the alert)");
    live.has_not("Nothing needs attention");
    assert_eq!(live.text().matches("Pause the sale").count(), 2);
    olga.press(&live, "Pause the sale", &[]).await;
    server.backend.advance(300_000);
    let paused = olga.open(&live.path).await;
    paused.has("Likely cause: your payment account.");
    paused.has_not("Pause the sale");
}

/// What the script on another website gets.
async fn embedded(server: &TestServer, path: &str, language: &str) -> (http::HeaderMap, Value) {
    let request = Request::get(path).header("accept-language", language);
    let request = request.body(Body::empty()).expect("a request");
    let answer = shop(server, None).oneshot(request).await;
    let (parts, body) = answer.expect("the router does not fail").into_parts();
    let bytes = body.collect().await.expect("in memory").to_bytes();
    let json = serde_json::from_slice(&bytes).unwrap_or_default();
    (parts.headers, json)
}

#[tokio::test]
async fn other_websites_say_what_is_on_sale_and_get_no_cookies() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = server.event(|event| event["name"] = json!("Antigone <live>")).await;
    let path = format!("/embed/e/{event}");
    let (headers, shown) = embedded(&server, &path, "de").await;
    assert_eq!(headers["access-control-allow-origin"], "*");
    assert!(!headers.contains_key("set-cookie"));
    assert_eq!(shown["language"], "de");
    let line = &shown["events"][0];
    assert_eq!((&line["name"], &line["state"]), (&json!("Antigone <live>"), &json!("")));
    assert_eq!(line["path"], "/e/antigone-live");

    let close = json!({"action": "close"});
    let sale = format!("/api/v1/events/{event}/sale");
    server.patch(&sale, &olga, close).await.expect(200);
    let (_, shown) = embedded(&server, &path, "de").await;
    assert_eq!(shown["events"][0]["state"], "Verkauf beendet");
    let mut later = test_server::server::example();
    later["opens_at"] = json!("2040-01-01T18:00:00Z");
    server.post("/api/v1/events", &olga, later).await.expect(201);
    let own = server.get("/api/v1/organizer/events", &olga).await;
    let organizer = own.expect(200)["events"][0]["organizer"].clone();
    let organizer = organizer.as_str().expect("a name");
    let path = format!("/embed/?organizer={organizer}");
    let (_, shown) = embedded(&server, &path, "en").await;
    let lines = shown["events"].as_array().expect("a list");
    let of_later = lines.iter().find(|line| line["path"] == "/e/gala");
    let of_later = of_later.expect("it is in the list");
    assert_eq!(of_later["state"], "from {0}");
    assert_eq!(of_later["opens_at"], "2040-01-01T18:00:00.000Z");
    let (headers, nothing) = embedded(&server, "/embed/e/unknown", "en").await;
    assert_eq!(
        (nothing["events"].clone(), &headers["cache-control"]),
        (Value::Null, &"no-store".parse().expect("a value"))
    );
    let (headers, _) = embedded(&server, "/embed.js", "en").await;
    assert_eq!(headers["cross-origin-resource-policy"], "cross-origin");
}

#[tokio::test]
async fn organizers_copy_a_line_for_their_own_website() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open(&format!("/organizer/events/{event}/website")).await;
    page.has("The operator of this shop has to set its address first (public_url).");

    let mut olga = Browser::new(shop(&server, Some("https://tickets.example")));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("__Host-usher_organizer".to_owned(), token);
    let page = olga.open(&format!("/organizer/events/{event}/website")).await;
    let script = "<script async src=\"https://tickets.example/embed.js\"></script>";
    page.has(&format!(
        "<a href=\"https://tickets.example/e/the-night-ferry\" data-usher>Tickets</a>{script}"
    ));
    let events = olga.open("/organizer").await;
    events.has("<a href=\"https://tickets.example/?organizer=");
    let link = events.html.split("tickets.example").nth(1).expect("the line");
    let link = link.split("&#34;").next().expect("its end");
    let mut guest = Browser::new(shop(&server, None));
    guest.open(link).await.has("The Night Ferry");
    guest
        .open("/?organizer=0000000000000000")
        .await
        .has_not("The Night Ferry");
}

#[tokio::test]
async fn an_organizer_retries_the_refunds_that_lacked_funds() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut bob = signed_in(&server, "bob").await;
    let paid = bob.buy(&event).await;
    let order = paid.path.split(['/', '?']).nth(2).expect("/o/ID");
    // As release 0.5.0 has stored it.
    let reason = "rejected: Insufficient in-process funds on account".to_owned();
    *server.gateway.refunds.lock().unwrap() = vec![payments::GatewayAnswer::Refused { reason }];
    let token = server.token("olga", "organizer").await;
    let refund = format!("/api/v1/orders/{order}/refund");
    server.post(&refund, &token, json!({})).await.expect(202);

    let mut olga = organizer(&server, "olga").await;
    let path = format!("/organizer/events/{event}/live");
    let shows = async |olga: &mut Browser, words: &str| {
        for _ in 0..1_000 {
            let page = olga.open(&path).await;
            if page.text().contains(words) {
                return page;
            }
            tokio::time::sleep(std::time::Duration::from_millis(10)).await;
        }
        panic!("never: {words}");
    };
    let live = shows(&mut olga, "1 order was not refunded").await;
    let retried = olga.press(&live, "Retry these refunds", &[]).await;
    retried.has("The refunds are being sent again.");
    let live = shows(&mut olga, "1 order refunded").await;
    live.has_not("Retry these refunds");
}
