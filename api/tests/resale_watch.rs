//! Goal: a ring of accounts raises an alert and one email without a request of the organizer, and honest buyers raise
//! none.
//!
//! Method: the test runs the passes of the leader's job and moves the clock. A new `ResaleWatcher` is a new leader.

use std::sync::atomic::Ordering;

use back_office::resale_watch::ResaleWatcher;
use base::config::ChallengeMode;
use base::people::profile::Profile;
use locale::Language;
use serde_json::{Value, json};
use test_server::server::example;
use test_server::{TestServer, best, order_id};

use crate::festival::Festival;
use crate::houses;
use crate::lists::person_with;
use crate::tours::{Tour, id};

const ADMIN: &str = "eve@example.org";
const REVIEW: &str = "suspicious_orders";
const GROUP: &str = "large_group";

async fn server() -> TestServer {
    let server = TestServer::with_config(|config| {
        config.challenge = ChallengeMode::Off;
        config.shop.public_url = Some("https://shop.example".to_owned());
    });
    let server = server.await;
    add_team(&server).await;
    server
}

/// An admin, and a member who is none.
async fn add_team(server: &TestServer) {
    let olga = server.token("olga", "organizer").await;
    houses::name(server, &olga, "Old Theatre").await;
    for (email, role) in [(ADMIN, "everything"), ("sam@example.org", "sale")] {
        houses::invite(server, &olga, email, role).await;
        houses::organizer(server, email).await;
    }
}

async fn event(server: &TestServer, seats: u32) -> String {
    let change = |event: &mut Value| {
        (event["max_per_order"], event["max_per_buyer"]) = (json!(4), json!(4));
        event["sections"] = json!([{"name": "A", "rows": seats / 4, "seats_per_row": 4, "price": 5000}]);
    };
    server.event(change).await
}

/// Names that form no series.
fn address(number: usize, domain: &str) -> String {
    let letter = |factor: usize| char::from(b'a' + (number * factor % 23) as u8);
    let name: String = [3, 5, 7, 11, 13, 17].map(letter).iter().collect();
    format!("{name}@{domain}")
}

/// Each of at most 23 accounts pays with a card of its own. Returns their orders.
async fn buy(server: &TestServer, event: &str, domain: &str, accounts: usize, seats: u8) -> Vec<String> {
    let mut orders = Vec::new();
    for number in 0..accounts {
        // A sign-in reads the mailbox, which renders the tickets of all earlier orders.
        let profile = Profile::new(address(number, domain), Language::EN);
        let token = person_with(server, &profile.email, &profile).await;
        let order = server.reserve(event, &token, best(seats)).await;
        let card = format!("pm_card_{}_{number}", domain.replace(['.', '-'], "_"));
        server.pay_with(&order, &token, &card).await.expect(200);
        orders.push(order_id(&order));
    }
    orders
}

async fn pass(server: &TestServer, leader: &mut ResaleWatcher, after_ms: u64) {
    server.backend.advance(after_ms);
    leader.pass(&server.context).await.expect("a pass");
}

/// The alerts of a kind in the list `field` of an answer.
async fn listed(server: &TestServer, token: &str, path: &str, field: &str, kind: &str) -> Vec<Value> {
    // Live figures are cached for up to a second.
    server.backend.advance(1_001);
    let answer = server.get(path, token).await.expect(200);
    let all = answer[field].as_array().expect("a list").iter();
    all.filter(|it| it["kind"] == kind).cloned().collect()
}

/// The count of an alert, on which the home page and the live page agree.
async fn alert(server: &TestServer, event: &str, kind: &str) -> Option<u64> {
    let (olga, live) = (
        server.token("olga", "organizer").await,
        format!("/api/v1/events/{event}/live"),
    );
    let live = listed(server, &olga, &live, "attention", kind).await;
    let home = listed(server, &olga, "/api/v1/organizer/home", "alerts", kind).await;
    let counts = |alerts: &[Value]| Vec::from_iter(alerts.iter().map(|it| it["count"].as_u64()));
    assert_eq!(counts(&live), counts(&home));
    counts(&live).pop().flatten()
}

/// The texts of the emails with these words in the subject. All are for the admin.
async fn emails(server: &TestServer, subject: &str) -> Vec<String> {
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mails = mails["mails"].as_array().expect("a list").iter();
    let mails = mails.filter(|it| id(it, "subject").contains(subject));
    let mails = mails.inspect(|it| assert_eq!(it["to"], ADMIN));
    mails.map(|it| id(it, "text")).collect()
}

async fn decide(server: &TestServer, event: &str, orders: &[String]) {
    let olga = server.token("olga", "organizer").await;
    let body = json!({"orders": orders, "decision": "release"});
    let path = format!("/api/v1/events/{event}/review");
    server.post(&path, &olga, body).await.expect(200);
}

#[tokio::test]
async fn ring_raises_an_alert_and_one_email_until_the_organizer_has_decided() {
    let (server, mut leader) = (server().await, ResaleWatcher::default());
    let event = event(&server, 400).await;
    let ring = buy(&server, &event, "fanpost-box.com", 16, 4).await;
    buy(&server, &event, "gmail.com", 15, 2).await;
    pass(&server, &mut leader, 0).await;
    pass(&server, &mut leader, 60_000).await;
    assert_eq!(alert(&server, &event, REVIEW).await, None, "31 orders");
    buy(&server, &event, "gmx.de", 1, 2).await;
    pass(&server, &mut leader, 0).await;
    pass(&server, &mut leader, 15_000).await;
    assert_eq!(alert(&server, &event, REVIEW).await, None, "too early");
    pass(&server, &mut leader, 15_000).await;
    assert_eq!(alert(&server, &event, REVIEW).await, Some(64));
    let sam = houses::organizer(&server, "sam@example.org").await;
    let of_sam = listed(&server, &sam, "/api/v1/organizer/home", "alerts", REVIEW).await;
    assert!(of_sam.is_empty(), "the role cannot decide");

    let before = server.backend.records_read.load(Ordering::Relaxed);
    let olga = server.token("olga", "organizer").await;
    pass(&server, &mut leader, 2_000).await;
    pass(&server, &mut leader, 2_000).await;
    let read = server.backend.records_read.load(Ordering::Relaxed) - before;
    assert!(read <= 2 * ring.len() as u64, "no review, but {read} records");

    let mut leader = ResaleWatcher::default();
    pass(&server, &mut leader, 0).await;
    // Of 96 tickets, 12 are more than a tenth, and 8 are less.
    decide(&server, &event, &ring[..13]).await;
    pass(&server, &mut leader, 0).await;
    assert_eq!(alert(&server, &event, REVIEW).await, Some(12));
    let refund = format!("/api/v1/orders/{}/refund", ring[13]);
    assert!(server.post(&refund, &olga, json!({})).await.status.is_success());
    pass(&server, &mut leader, 0).await;
    assert_eq!(alert(&server, &event, REVIEW).await, None);
    for order in &ring[14..] {
        let order = server.get(&format!("/api/v1/orders/{order}"), &olga).await;
        assert_eq!(order.expect(200)["status"], "paid");
    }

    buy(&server, &event, "other-box.com", 16, 4).await;
    buy(&server, &event, "yahoo.com", 17, 2).await;
    pass(&server, &mut leader, 0).await;
    pass(&server, &mut leader, 30_000).await;
    assert_eq!(alert(&server, &event, REVIEW).await, Some(72));
    let sent = emails(&server, "Suspicious orders for Gala").await;
    let [text] = &sent[..] else {
        panic!("one email: {sent:?}");
    };
    let link = format!("https://shop.example/organizer/events/{event}/review");
    assert!(text.contains(&link) && text.contains("orders: 64,"), "{text}");
}

#[tokio::test]
async fn sell_out_is_reviewed_at_once_and_new_weights_end_the_alert() {
    let (server, mut leader) = (TestServer::start().await, ResaleWatcher::default());
    let event = event(&server, 48).await;
    buy(&server, &event, "fanpost-box.com", 12, 4).await;
    pass(&server, &mut leader, 0).await;
    assert_eq!(alert(&server, &event, REVIEW).await, Some(48));

    // The email waits for an admin with an address.
    add_team(&server).await;
    pass(&server, &mut leader, 0).await;
    assert_eq!(emails(&server, "Suspicious orders").await.len(), 1);

    let olga = server.token("olga", "organizer").await;
    let rules = format!("/api/v1/events/{event}/review/rules");
    let revision = server.get(&rules, &olga).await.expect(200)["revision"].take();
    let change = json!({"revision": revision, "threshold": 100});
    server.patch(&rules, &olga, change).await.expect(200);
    pass(&server, &mut leader, 0).await;
    assert_eq!(alert(&server, &event, REVIEW).await, None);
}

#[tokio::test]
async fn fans_a_family_and_a_company_raise_no_alert() {
    let (server, mut leader) = (server().await, ResaleWatcher::default());
    let event = event(&server, 100).await;
    buy(&server, &event, "family-ost.de", 4, 4).await;
    buy(&server, &event, "acme-works.com", 22, 2).await;
    buy(&server, &event, "gmail.com", 20, 2).await;
    pass(&server, &mut leader, 0).await;
    pass(&server, &mut leader, 30_000).await;
    let id = catalogue::text::parse_event(&event).expect("an id");
    let watch = catalogue::backend::read_catalogue(&*server.backend, |it| it.resale_watch(id));
    assert_eq!((watch.milestone, watch.sold_out_orders), (32, 46));
    assert_eq!(alert(&server, &event, REVIEW).await, None);
    assert_eq!(emails(&server, "Suspicious orders").await, [""; 0]);
}

#[tokio::test]
async fn alert_of_a_night_is_on_the_live_page_of_its_tour() {
    let small = json!([{"name": "A", "rows": 12, "seats_per_row": 4, "price": 5000}]);
    let tour = Tour::with(|night| night["sections"] = small.clone()).await;
    let (server, night) = (&tour.server, &tour.nights[1]);
    tour.change_sale(1, "open").await;
    buy(server, night, "fanpost-box.com", 12, 4).await;
    pass(server, &mut ResaleWatcher::default(), 0).await;
    let path = format!("/api/v1/events/{}/tour/live", tour.nights[0]);
    let alerts = listed(server, &tour.olga, &path, "attention", REVIEW).await;
    let expected = json!({"kind": REVIEW, "count": 48, "order_id": null, "event_id": night});
    assert_eq!(alerts, [expected]);
}

#[tokio::test]
async fn festival_is_sold_out_when_its_days_are() {
    let days = |it: &mut Value| {
        let days = it["days"].as_array_mut().expect("days");
        days.iter_mut().for_each(|day| day["capacity"] = json!(48));
        (it["max_per_order"], it["max_per_buyer"]) = (json!(4), json!(4));
        it["areas"] = json!([
            {"name": "Friday", "days": ["Friday"], "tiers": [{"price": 5000}]},
            {"name": "Weekend", "days": ["Friday", "Saturday", "Sunday"], "tiers": [{"price": 9900}]},
            {"name": "Parking", "kind": "extra", "capacity": 20, "tiers": [{"price": 1000}]},
        ]);
    };
    let festival = Festival::with(days).await;
    let server = &festival.server;
    for number in 0..12 {
        let token = server.sign_in(&address(number, "fanpost-box.com")).await;
        festival.buy(&token, &[("Weekend", 4)]).await;
    }
    pass(server, &mut ResaleWatcher::default(), 0).await;
    assert_eq!(alert(server, &festival.event, REVIEW).await, Some(48));
}

async fn join(server: &TestServer, room: &str, domain: &str, people: std::ops::Range<usize>) {
    for number in people {
        let token = server.sign_in(&address(number, domain)).await;
        let path = format!("/api/v1/queue/join?event_id={room}");
        server.post(&path, &token, Value::Null).await.expect(200);
    }
}

async fn exempt(server: &TestServer, room: &str, domain: &str) {
    let olga = server.token("olga", "organizer").await;
    let change = json!({"domain": domain, "is_exempt": true});
    let path = format!("/api/v1/events/{room}/queue/groups");
    server.patch(&path, &olga, change).await.expect(200);
}

#[tokio::test]
async fn first_group_above_16_entries_is_reported_once_and_shown_until_it_is_exempt() {
    let (server, mut leader) = (server().await, ResaleWatcher::default());
    let (olga, mut event) = (server.token("olga", "organizer").await, example());
    event["queue"] = json!({"admit_per_minute": 600});
    let created = server.post("/api/v1/events", &olga, event).await;
    let event = id(&created.expect(201), "event_id");
    exempt(&server, &event, "acme-works.com").await;
    join(&server, &event, "acme-works.com", 0..18).await;
    join(&server, &event, "fanpost-box.com", 0..16).await;
    pass(&server, &mut leader, 0).await;
    assert_eq!(alert(&server, &event, GROUP).await, None);
    assert_eq!(emails(&server, "A large group").await, [""; 0]);

    join(&server, &event, "fanpost-box.com", 16..17).await;
    pass(&server, &mut leader, 0).await;
    assert_eq!(alert(&server, &event, GROUP).await, Some(17));
    exempt(&server, &event, "fanpost-box.com").await;
    assert_eq!(alert(&server, &event, GROUP).await, None);

    join(&server, &event, "other-box.com", 0..17).await;
    pass(&server, &mut ResaleWatcher::default(), 0).await;
    assert_eq!(alert(&server, &event, GROUP).await, Some(17));
    let sent = emails(&server, "A large group is waiting for Gala").await;
    let [text] = &sent[..] else {
        panic!("one email: {sent:?}");
    };
    let link = format!("https://shop.example/organizer/events/{event}/live");
    for words in ["17 people", "fanpost-box.com", "6 of them", &link] {
        assert!(text.contains(words), "{words}: {text}");
    }

    server.open_sale(&event, &olga).await;
    for _ in 0..200 {
        if alert(&server, &event, GROUP).await.is_none() {
            return;
        }
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    panic!("the alert outlasts the roster");
}

#[tokio::test]
async fn group_in_a_ballot_names_its_phase() {
    let tour = Tour::new().await;
    let server = &tour.server;
    add_team(server).await;
    let ballot = json!({"closes_at": tour.in_hours(1), "winners": 2});
    let fields = json!({"name": "Ballot", "opens_at": tour.in_hours(2), "ballot": ballot});
    let phase = tour.phase(fields).await;
    join(server, &phase, "fanpost-box.com", 0..17).await;
    pass(server, &mut ResaleWatcher::default(), 0).await;
    assert_eq!(alert(server, &tour.nights[0], GROUP).await, Some(17));
    let path = format!("/api/v1/events/{}/tour/live", tour.nights[0]);
    let alerts = listed(server, &tour.olga, &path, "attention", GROUP).await;
    let expected = json!({"kind": GROUP, "count": 17, "order_id": null, "phase_id": phase});
    assert_eq!(alerts, [expected]);
    assert_eq!(emails(server, "waiting for Gala (Ballot)").await.len(), 1);
}
