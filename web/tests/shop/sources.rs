//! Sales by source: from a tracking link or a campaign to the paid order, and to the organizer's figures.

use serde_json::{Value, json};
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::organizer::{organizer, sign_in};
use crate::{shop, signed_in, theatre};

async fn lines(server: &TestServer, list: &str, event: &str) -> Value {
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/organizer/lists/{list}?events={event}&limit=1000");
    server.get(&path, &olga).await.expect(200)["lines"].clone()
}

fn order_of(page: &Page) -> &str {
    let id = page.path.strip_prefix("/o/").expect("an order's page");
    id.split(['?', '/']).next().expect("an id")
}

#[tokio::test]
async fn a_link_counts_from_the_list_of_events_to_the_archive_and_junk_does_not_displace_it() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let token = server.token("olga", "organizer").await;
    let mut olga = organizer(&server, "olga").await;
    let figures = format!("/organizer/events/{event}/sources");
    let page = olga.open(&figures).await;
    let refused = olga.enter(&page, &[("add", "ann@example.org")]).await;
    refused.has("Enter a name of up to 40 characters");
    assert_eq!(refused.values("add"), ["ann@example.org"]);
    let page = olga.enter(&page, &[("add", "Poster A1")]).await;
    let (_, link) = page.html.rsplit_once("/?organizer=").expect("a link to the list");
    let link = link.split('"').next().expect("a value").replace("&#38;", "&");
    assert!(link.ends_with("&src=poster-a1"), "{link}");
    let voucher = json!({"name": "Friends", "code": "FRIENDS", "tickets_each": 2, "discount": {"amount": 800}});
    let vouchers = format!("/api/v1/events/{event}/vouchers");
    server.post(&vouchers, &token, voucher).await.expect(201);

    let mut robot = Browser::new(shop(&server, None));
    let formula = format!("/e/{event}?utm_source=%3DSUM(A1)&utm_medium=a@b.example&fbclid=1");
    robot.open(&formula).await;
    assert!(robot.cookies.is_empty());
    server.context.report_visits().await;
    let record = server
        .context
        .event(catalogue::text::parse_event(&event).expect("an id"));
    let record = record.expect("it is live");
    for number in 0..10_000 {
        let junk = base::sources::SourceName::parse(&format!("junk-{number}"));
        server.context.count_visit(&record, &junk.expect("a name"));
    }

    // She signs in on the way, lets her first reservation expire, and counts as one visit.
    let mut ann = Browser::new(shop(&server, None));
    let list = ann.open(&format!("/?organizer={link}")).await;
    let page = ann.click(&list, "The Night Ferry").await;
    let seats = ann.click(&page, "Choose seats").await;
    assert!(ann.cookies.is_empty());
    let signin = ann.press(&seats, "Find best seats", &[]).await;
    sign_in(&server, &mut ann, &signin, "ann@example.org").await;
    let checkout = ann.find(&seats, &[]).await;
    let (_, then) = checkout.html.split_once("data-then=\"").expect("a page that follows");
    let then = then.split('"').next().expect("a value").replace("&#38;", "&");
    server.backend.advance(601_000);
    ann.press(&checkout, "Pay €136", &[])
        .await
        .has("Your reservation has expired");
    let over = ann.open(&then).await;
    ann.press(&over, "Try the same seats", &[]).await.has("Reserved until");
    // The order that replaces hers comes from a page without a source.
    ann.open(&format!("/e/{event}/code?code=FRIENDS")).await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let wanted = [("seat", "Stalls-3-4"), ("seat", "Stalls-3-5")];
    let checkout = ann.press(&seats, "Reserve seats", &wanted).await;
    ann.press(&checkout, "Pay €120", &[])
        .await
        .has("Your tickets are confirmed");
    let order = order_of(&checkout);
    let page = olga.open(&format!("/organizer/orders/{order}")).await;
    page.has("Promo code: FRIENDS. Source: poster-a1.");

    let mut ben = signed_in(&server, "ben").await;
    let seats = ben.open(&format!("/e/{event}/seats")).await;
    let checkout = ben.find(&seats, &[]).await;
    ben.press(&checkout, "Pay €136", &[])
        .await
        .has("Your tickets are confirmed");
    let shown = server.get(&format!("/api/v1/orders/{order}"), &token).await;
    let ticket = json!({"ticket_ids": [shown.expect(200)["ticket_ids"][0]]});
    let refund = format!("/api/v1/orders/{order}/refund");
    assert!(server.post(&refund, &token, ticket).await.status.is_success());

    let unreported = lines(&server, "sources", &event).await;
    // Visits have used up their names, but not those of orders.
    let late = base::sources::SourceName::parse("late").expect("a name");
    let id = server.context.source_of_order(&record, &late);
    server.context.report_visits().await;
    let known = server.context.sources(&record).expect("a replica");
    assert_eq!(base::sources::name_of(&known, id), "late");
    server.archive(&event).await;
    let sources = lines(&server, "sources", &event).await;
    assert_eq!(sources.as_array().map(Vec::len), Some(103));
    assert_eq!(sources[0], json!(["poster-a1", 1, 1, 1, "60.00", "EUR"]));
    assert_eq!(sources[100], json!(["sum-a1", 1, 0, 0, "0.00", "EUR"]));
    assert_eq!(sources[101], json!(["other", 9_901, 0, 0, "0.00", "EUR"]));
    assert_eq!(sources[102], json!(["No source", "", 1, 2, "136.00", "EUR"]));
    assert_eq!(unreported[101], sources[101]);
    let codes = json!([
        ["Friends", "FRIENDS", 1, 1, "60.00", "EUR"],
        ["No promo code", "", 1, 2, "136.00", "EUR"],
    ]);
    assert_eq!(lines(&server, "promo_codes", &event).await, codes);
    let page = olga.open(&figures).await;
    page.has("Sum 2 3 196.00 EUR");
    let file = format!("/organizer/events/{event}/lists/file?list=sources&format=en");
    let file = olga.open(&file).await.html;
    for line in ["poster-a1,1,1,1,60.00,EUR", "Sum,10002,2,3,196.00,EUR"] {
        assert!(file.contains(line), "{file}");
    }
}

#[tokio::test]
async fn a_campaign_passes_the_sign_in_and_the_waiting_room_as_one_visit() {
    let server = TestServer::start().await;
    let mut event = test_server::server::example();
    event["queue"] = json!({"admit_per_minute": 600_000});
    event["opens_at"] = json!("2027-01-15T08:01:00Z");
    let token = server.token("olga", "organizer").await;
    let created = server.post("/api/v1/events", &token, event).await.expect(201);
    let event = created["event_id"].as_str().expect("an id");
    let mut ann = Browser::new(shop(&server, None));
    let campaign = "utm_source=News&utm_medium=email&utm_content=ann&fbclid=x";
    let page = ann.open(&format!("/e/{event}?{campaign}")).await;
    let signin = ann.press(&page, "Join the waiting room", &[]).await;
    let resume = sign_in(&server, &mut ann, &signin, "ann@example.org").await;
    let mut page = ann.press(&resume, "Continue", &[]).await;
    page.has("You are in the waiting room");
    server.backend.advance(61_000);
    for _ in 0..500 {
        page = ann.open(&page.path).await;
        if page.path.contains("/seats") {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    let checkout = ann.find(&page, &[]).await;
    let history = format!("/api/v1/organizer/orders/{}/history", order_of(&checkout));
    assert_eq!(server.get(&history, &token).await.expect(200)["source"], "news/email");
    let unpaid = json!([["news/email", 1, 0, 0, "0.00", "EUR"]]);
    assert_eq!(lines(&server, "sources", event).await, unpaid);
}
