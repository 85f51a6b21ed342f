//! Goal: orders that look like a reseller's are on a list with their reasons, honest ones are not, and tickets that are
//! delivered later come in time and nowhere earlier.

use std::sync::atomic::Ordering;

use back_office::office::ReminderMails;
use catalogue::text;
use ledger::Timestamp;
use locale::Language;
use mail::{MailSource, NoMessage};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::{best, order_id};

use crate::gate::Evening;
use crate::houses;
use crate::lists::person;

const HOUR_MS: u64 = 3_600_000;

fn time(server: &TestServer, after_ms: u64) -> String {
    text::time(Timestamp(server.now_s() * 1_000 + after_ms))
}

/// An event in six hours, of which a person can have four seats.
async fn event(server: &TestServer) -> String {
    let (opens_at, starts_at) = (time(server, HOUR_MS), time(server, 6 * HOUR_MS));
    let change = |event: &mut Value| {
        event["opens_at"] = json!(opens_at);
        event["max_per_order"] = json!(4);
        event["max_per_buyer"] = json!(4);
        event["spread"] = json!(1);
        event["about"] = json!({"starts_at": starts_at, "time_zone": "Europe/Berlin"});
    };
    server.event(change).await
}

/// Buys a seat, and returns the id of the order.
async fn buy_with_card(server: &TestServer, event: &str, buyer: &str, method: &str) -> String {
    let order = server.reserve(event, buyer, best(1)).await;
    let paid = server.pay_with(&order, buyer, method).await;
    assert_eq!(paid.expect(200)["status"], "paid");
    order_id(&order)
}

/// Six accounts with one card buy tickets, and an honest person does. Returns a token of the first one, and their
/// orders.
async fn resellers(server: &TestServer, event: &str) -> (String, Vec<String>) {
    let ann = person(server, "Ann Ost", Language::EN).await;
    buy_with_card(server, event, &ann, "pm_card_1").await;
    let (mut tokens, mut orders) = (Vec::new(), Vec::new());
    for number in 1..=6 {
        let name = format!("k.brandl0{number} Brandl");
        let token = person(server, &name, Language::EN).await;
        orders.push(buy_with_card(server, event, &token, "pm_card_7").await);
        tokens.push(token);
    }
    (tokens.remove(0), orders)
}

/// Extras are no tickets, so this order changes nothing in a review.
async fn buy_parking(server: &TestServer, event: &str, buyer: &str) {
    let olga = server.token("olga", "organizer").await;
    let areas = json!({"areas": [{"name": "Parking", "kind": "extra", "tiers": [{"price": 500}]}]});
    let path = format!("/api/v1/events/{event}");
    server.patch(&path, &olga, areas).await.expect(200);
    let want = json!({"general_admission": [{"section": "Parking", "count": 4}]});
    let order = server.reserve(event, buyer, want).await;
    let paid = server.pay_with(&order, buyer, "pm_card_7").await;
    paid.expect(200);
}

async fn decide(server: &TestServer, event: &str, orders: &[String], decision: &str) -> Value {
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}/review");
    let body = json!({"orders": orders, "decision": decision});
    server.post(&path, &olga, body).await.expect(200)
}

async fn groups(server: &TestServer, event: &str) -> Vec<Value> {
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}/review");
    let list = server.get(&path, &olga).await.expect(200);
    assert_eq!(list["more"], false);
    list["groups"].as_array().expect("a list").clone()
}

#[tokio::test]
async fn accounts_with_one_card_are_listed_together_until_somebody_releases_them() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let (buyer, orders) = resellers(&server, &event).await;
    buy_parking(&server, &event, &buyer).await;
    let found = groups(&server, &event).await;
    let [group] = &found[..] else {
        panic!("one group: {found:?}");
    };
    let listed = group["orders"].as_array().expect("a list").iter();
    let listed: Vec<&str> = listed.filter_map(|order| order["order_id"].as_str()).collect();
    assert_eq!(listed, orders);
    assert_eq!(group["orders"][0]["email"], "k.brandl01@example.org");
    assert_eq!((&group["tickets"], &group["delivered_at"]), (&json!(6), &Value::Null));
    let reasons = group["reasons"].as_array().expect("a list").iter();
    let points: i64 = reasons.clone().filter_map(|reason| reason["points"].as_i64()).sum();
    assert_eq!(group["score"].as_i64(), Some(points));
    let signs: Vec<&str> = reasons.filter_map(|reason| reason["sign"].as_str()).collect();
    assert_eq!(signs, ["shared_card", "address_pattern", "fast", "at_once"]);
    assert_eq!(group["reasons"][1]["names"], json!(["k.brandl01", "k.brandl06"]));

    let path = format!("/api/v1/events/{event}/review");
    let own = server.get(&path, &buyer).await;
    assert_eq!(own.status, 403, "a buyer");
    let other = server.token("otto", "organizer").await;
    server.get(&path, &other).await.refused(403, "FORBIDDEN");

    decide(&server, &event, &orders, "release").await;
    assert!(groups(&server, &event).await.is_empty());
}

#[tokio::test]
async fn a_ring_with_a_card_for_each_account_is_one_entry_and_a_couple_is_none() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    for name in ["Ann Ost", "Ben Ost"] {
        let token = person(&server, name, Language::EN).await;
        for _ in 0..4 {
            buy_with_card(&server, &event, &token, "pm_card_couple").await;
        }
    }
    for number in 1..=12 {
        let token = person(&server, &format!("k.brandl{number:02}"), Language::EN).await;
        buy_with_card(&server, &event, &token, &format!("pm_card_{number}")).await;
    }
    let found = groups(&server, &event).await;
    let [group] = &found[..] else {
        panic!("one group: {found:?}");
    };
    let reason = &group["reasons"][0];
    assert_eq!(
        json!([group["people"], reason["sign"], reason["accounts"], reason["points"]]),
        json!([12, "address_pattern", 12, 30])
    );
}

#[tokio::test]
async fn declined_payments_count_for_one_order_and_for_those_that_they_have_ended() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let ann = person(&server, "Ann Ost", Language::EN).await;
    let (declined, accepted) = ("pm_decline", "pm_ok");
    for methods in [[declined; 3], [declined, declined, accepted]] {
        let order = order_id(&server.reserve(&event, &ann, best(1)).await);
        for method in methods {
            let pay = format!("/api/v1/orders/{order}/pay");
            let paid = server.post(&pay, &ann, json!({ "payment_method": method }));
            assert_eq!(paid.await.json()["status"] == "paid", method == accepted);
        }
    }
    let olga = server.token("olga", "organizer").await;
    let rules = format!("/api/v1/events/{event}/review/rules");
    let change = json!({"revision": 0, "threshold": 10});
    server.patch(&rules, &olga, change).await.expect(200);
    let reason = &groups(&server, &event).await[0]["reasons"][0];
    assert_eq!(json!([reason["sign"], reason["count"]]), json!(["refused_payments", 5]));
}

#[tokio::test]
async fn tickets_that_come_later_are_nowhere_before_and_everywhere_after() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let (buyer, orders) = resellers(&server, &event).await;
    let order = format!("/api/v1/orders/{}", orders[0]);
    let shown = server.get(&order, &buyer).await.expect(200);
    let ticket = shown["ticket_ids"][0].as_str().expect("a ticket");
    let ticket = format!("/api/v1/tickets/{ticket}");
    let before = server.get(&ticket, &buyer).await.expect(200);

    let decided = decide(&server, &event, &orders, "later").await;
    let olga = server.token("olga", "organizer").await;
    let renewed = server.get(&ticket, &olga).await.expect(200);
    let again = decide(&server, &event, &orders, "later").await;
    assert_eq!(decided, again);
    let at = decided["delivered_at"].as_str().expect("a time");
    let group = &groups(&server, &event).await[0];
    assert_eq!(group["delivered_at"], at);

    let held_back = server.get(&ticket, &buyer).await.expect(200);
    assert_eq!(held_back["delivered_at"], at);
    assert_eq!(held_back["status"], "valid");
    for field in ["code", "short_code", "token"] {
        assert_eq!(held_back[field], "", "{field}");
    }
    let files = [
        format!("{ticket}/qr.svg"),
        format!("{ticket}/apple-wallet"),
        format!("{ticket}/google-wallet"),
        format!("{order}/apple-wallet"),
        format!("{order}/tickets.pdf"),
        format!("{order}/event.ics"),
    ];
    for file in &files {
        let refused = server.get(file, &buyer).await;
        let problem = refused.refused(409, "TICKETS_LATER");
        assert_eq!(problem["delivered_at"], at, "{file}");
    }
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mut mails = mails["mails"].as_array().expect("a list").iter();
    let mail = mails.find(|mail| mail["to"] == "k.brandl01@example.org");
    let mail = mail.expect("a mail about the order");
    let subject = mail["subject"].as_str().expect("a subject");
    assert!(subject.starts_with("Order confirmed: Gala, "), "{subject}");
    assert_eq!(mail["files"], json!([]));

    // The box office has the tickets as always. The code that the buyer has seen is replaced.
    let office = server.get(&ticket, &olga).await.expect(200);
    assert_eq!(office["code"], renewed["code"], "a repetition keeps it");
    assert_ne!(office["code"], before["code"]);
    let pdf = server.get(&format!("{order}/tickets.pdf"), &olga).await;
    assert_eq!(pdf.status, 200);
    let history = format!("/api/v1/organizer/orders/{}/history", orders[0]);
    let history = server.get(&history, &olga).await.expect(200);
    let entries = history["history"].as_array().expect("a list").iter();
    let decided = entries.filter(|entry| entry["type"] == "delivered_later");
    assert_eq!(decided.count(), 1, "{history}");

    let source = ReminderMails {
        context: server.context.clone(),
    };
    assert!(source.due(10, &|_| true).ids.is_empty());
    // A node whose clock is ahead does not send them early.
    let lead = &server.backend.clock_lead_ms;
    lead.store(5 * HOUR_MS, Ordering::SeqCst);
    let early = source.message(source.due(10, &|_| true).ids[0]).await;
    assert!(matches!(early, Err(NoMessage::NotNow(_))));
    lead.store(0, Ordering::SeqCst);
    server.backend.advance(4 * HOUR_MS + 1_000);
    let due = source.due(10, &|_| true).ids;
    assert_eq!(due.len(), orders.len());
    let mail = source.message(due[0]).await.expect("a mail");
    let files: Vec<&str> = mail.attachments.iter().map(|file| file.name.as_str()).collect();
    assert!(files.contains(&"tickets.pdf"), "{files:?}");
    let after = server.get(&ticket, &buyer).await.expect(200);
    assert_eq!(after["code"], office["code"]);
}

#[tokio::test]
async fn delayed_tickets_and_their_email_follow_the_start_of_the_event() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let (buyer, orders) = resellers(&server, &event).await;
    decide(&server, &event, &orders[..1], "later").await;
    let (olga, path) = (
        server.token("olga", "organizer").await,
        format!("/api/v1/events/{event}"),
    );
    let pdf = format!("/api/v1/orders/{}/tickets.pdf", orders[0]);
    let start = server.now_s() * 1_000;
    let at = |hours: u64| text::time(Timestamp(start + hours * HOUR_MS));
    for hours in [12, 7] {
        server
            .patch(&path, &olga, json!({"about": {"starts_at": at(hours)}}))
            .await
            .expect(200);
        let refused = server.get(&pdf, &buyer).await;
        assert_eq!(refused.refused(409, "TICKETS_LATER")["delivered_at"], at(hours - 2));
    }
    let source = ReminderMails {
        context: server.context.clone(),
    };
    for (wait_ms, expected) in [(4 * HOUR_MS + 60_000, 0), (HOUR_MS, 1)] {
        server.backend.advance(wait_ms);
        let mut with_tickets = 0;
        for reminder in source.due(10, &|_| true).ids {
            let mail = source.message(reminder).await;
            with_tickets += usize::from(mail.is_ok_and(|it| !it.attachments.is_empty()));
        }
        assert_eq!(with_tickets, expected);
    }
}

#[tokio::test]
async fn released_tickets_go_out_at_once() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let (buyer, orders) = resellers(&server, &event).await;
    decide(&server, &event, &orders, "later").await;
    decide(&server, &event, &orders, "release").await;
    let pdf = format!("/api/v1/orders/{}/tickets.pdf", orders[0]);
    assert_eq!(server.get(&pdf, &buyer).await.status, 200);
    let source = ReminderMails {
        context: server.context.clone(),
    };
    server.backend.advance(4 * HOUR_MS + 1_000);
    for reminder in source.due(10, &|_| true).ids {
        let mail = source.message(reminder).await;
        assert!(mail.is_err(), "the tickets were sent before");
    }
}

#[tokio::test]
async fn only_an_entry_that_was_not_undone_counts_as_attendance() {
    for (enters_again, came) in [(false, 0), (true, 1)] {
        let evening = Evening::new().await;
        let (server, phone) = (&evening.server, evening.phone("North").await);
        let ben = server.token("ben", "buyer").await;
        let (_, tickets) = server.buy(&evening.event, &ben, best(1)).await;
        let path = format!("/api/v1/tickets/{}", tickets[0]);
        let ticket = server.get(&path, &ben).await.expect(200);
        let code = ticket["code"].as_str().expect("a code");
        evening.scan(&phone, 1, evening.code(0), json!({})).await;
        evening.scan(&phone, 2, code, json!({})).await;
        let undo = json!({"kind": "undo", "undoes": text::id(2)});
        assert_eq!(evening.scan(&phone, 3, code, undo).await["result"], "undone");
        if enters_again {
            evening.scan(&phone, 4, code, json!({})).await;
        }
        let (event, olga) = (format!("/api/v1/events/{}", evening.event), &evening.organizer);
        let about = json!({"about": {"starts_at": time(server, HOUR_MS)}});
        server.patch(&event, olga, about).await.expect(200);
        server.backend.advance(2 * HOUR_MS);
        let path = format!("{event}/review/trial");
        let tried = server.post(&path, olga, json!({})).await.expect(200);
        assert_eq!(tried["all"], json!({"orders": 2, "came": 1 + came}));
    }
}

#[tokio::test]
async fn a_member_with_one_event_does_not_learn_which_other_one_a_buyer_attended() {
    let evening = Evening::new().await;
    let (server, olga) = (&evening.server, &evening.organizer);
    let phone = evening.phone("North").await;
    evening.scan(&phone, 1, evening.code(0), json!({})).await;
    let earlier = format!("/api/v1/events/{}", evening.event);
    let about = json!({"about": {"starts_at": time(server, HOUR_MS)}});
    server.patch(&earlier, olga, about).await.expect(200);
    server.backend.advance(2 * HOUR_MS);
    let event = event(server).await;
    server.buy(&event, &evening.buyer, best(1)).await;

    houses::name(server, olga, "Old Theatre").await;
    let review = format!("/api/v1/events/{event}/review");
    let rules = format!("{review}/rules");
    let known = server.get(&rules, olga).await.expect(200);
    let signs = json!([{"sign": "came_before", "points": 4}]);
    let change = json!({"revision": known["revision"], "threshold": 1, "signs": signs});
    server.patch(&rules, olga, change).await.expect(200);
    let invitation = json!({"email": "clara@example.org", "role": "box_office", "events": [event]});
    server.post("/api/v1/house/members", olga, invitation).await.expect(201);
    let clara = houses::organizer(server, "clara@example.org").await;
    for (caller, names) in [(olga, json!(["Gala"])), (&clara, json!([]))] {
        let list = server.get(&review, caller).await.expect(200);
        let mut reasons = list["groups"][0]["reasons"].as_array().expect("a list").iter();
        let came = reasons.find(|it| it["sign"] == "came_before").expect("the signal");
        assert_eq!(came["names"], names);
    }
}

#[tokio::test]
async fn rules_can_be_tried_on_people_who_came_before_they_count() {
    let evening = Evening::new().await;
    let (server, olga) = (&evening.server, &evening.organizer);
    let phone = evening.phone("North").await;
    let admitted = evening.scan(&phone, 1, evening.code(0), json!({})).await;
    assert_eq!(admitted["result"], "admitted");
    let event = format!("/api/v1/events/{}", evening.event);
    let about = json!({"about": {"starts_at": time(server, HOUR_MS)}});
    server.patch(&event, olga, about).await.expect(200);
    let review = format!("{event}/review");
    let trial = async |body: Value| {
        let path = format!("{review}/trial");
        server.post(&path, olga, body).await.expect(200)
    };
    assert_eq!(trial(json!({})).await["events"], json!([]));

    server.backend.advance(2 * HOUR_MS);
    let one = json!({"orders": 1, "came": 1});
    let none = json!({"orders": 0, "came": 0});
    let tried = trial(json!({})).await;
    assert_eq!(tried["events"], json!(["Gala"]));
    assert_eq!((&tried["all"], &tried["listed"]), (&one, &none));
    let signs = tried["signs"].as_array().expect("a list").iter();
    let hit = signs.filter(|sign| sign["hits"] == one);
    let hit: Vec<&str> = hit.filter_map(|sign| sign["sign"].as_str()).collect();
    assert_eq!(hit, ["fast"], "tests pay faster than people");
    assert_eq!(trial(json!({"threshold": 8})).await["listed"], one);

    let rules = format!("{review}/rules");
    let known = server.get(&rules, olga).await.expect(200);
    assert_eq!((&known["revision"], &known["threshold"]), (&json!(0), &json!(25)));
    assert!(groups(server, &evening.event).await.is_empty());
    let change = json!({"revision": 0, "signs": [{"sign": "fast", "points": 101}]});
    let refused = server.patch(&rules, olga, change).await;
    refused.refused(422, "FIELD_INVALID");
    let change = json!({"revision": 0, "threshold": 8});
    server.patch(&rules, olga, change).await.expect(200);
    assert_eq!(groups(server, &evening.event).await.len(), 1);
    let other = json!({"revision": 0, "threshold": 9});
    let refused = server.patch(&rules, olga, other).await;
    refused.refused(409, "HOUSE_CHANGED");
}
