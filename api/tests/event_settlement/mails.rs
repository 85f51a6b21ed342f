//! Goal: each recipient gets a settlement once every morning, until the morning after the event.
//!
//! Method: the clock is moved, and a new mail source sends what is due, as a new leader would. The server starts on 15
//! January 2027 at 09:00 in Berlin.

use back_office::event_settlement::SettlementMails;
use mail::{MailSource, Message};
use serde_json::{Value, json};
use test_server::server::Answer;
use test_server::{TestServer, order_id};

use crate::event_reminders::names;
use crate::houses;
use crate::tours::{HOUR_MS, Tour, id};

pub(super) async fn send_after(server: &TestServer, hours: u64) -> Vec<Message> {
    server.backend.advance(hours * HOUR_MS);
    let source = SettlementMails::new(server.context.clone());
    let due = source.due(100, &|_| true).ids;
    let sent = source.messages(due.clone()).await;
    let finished = due.iter().map(|id| (*id, true)).collect();
    source.record(finished).await.expect("recorded");
    assert!(!due.iter().any(|id| source.is_due(id)));
    sent
}

async fn set(server: &TestServer, event: &str, request: Value) -> Answer {
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}/settlement/recipients");
    server.patch(&path, &olga, request).await
}

#[tokio::test]
async fn recipients_get_one_email_each_morning_until_the_postponed_event_is_over() {
    let server = TestServer::start().await;
    let about = json!({"starts_at": "2027-01-16T19:00:00Z", "time_zone": "Europe/Berlin"});
    let event = crate::after_sale::event(&server, |event| event["about"] = about).await;
    let buyer = server.sign_in("buyer@example.org").await;
    let (order, _) = server.buy(&event, &buyer, ["A-2-1"]).await;
    server.charge_back(&order_id(&order), 5_000).await;
    let eleven = Vec::from_iter((0..11).map(|it| format!("agent{it}@example.org")));
    for emails in [json!(eleven), json!(["ann@example.org", "ben"])] {
        let refused = set(&server, &event, json!({"emails": emails})).await;
        assert_eq!(refused.error(), "FIELD_INVALID");
    }
    let first = json!({"emails": ["ann@example.org", "ben@example.org", "Ann@example.org"]});
    let saved = set(&server, &event, first).await.expect(200);
    assert_eq!(saved["emails"], json!(["ann@example.org", "ben@example.org"]));
    assert!(send_after(&server, 21).await.is_empty(), "it is 06:00");

    let sent = send_after(&server, 1).await;
    assert_eq!(names(&sent), ["ann", "ben"]);
    assert_eq!(
        sent[0].subject,
        "Settlement: Gala, Saturday 16 January 2027, 20:00, Opera"
    );
    assert!(
        sent[0].text.contains("Tickets sold: 1 of") && !sent[0].text.contains("buyer@"),
        "{}",
        sent[0].text
    );
    let text = &sent[0].text;
    assert!(text.contains("Net after chargebacks: €0"), "{text}");
    let files = Vec::from_iter(sent[0].attachments.iter().map(|it| &*it.name));
    assert_eq!(
        files,
        [
            "settlement-gala-2027-01-16-2000.pdf",
            "settlement-gala-2027-01-16-2000.xlsx"
        ]
    );
    let second = json!({"emails": ["ben@example.org", "cleo@example.org"], "language": "de", "expected_version": saved["version"]});
    set(&server, &event, second.clone()).await.expect(200);
    set(&server, &event, second).await.refused(409, "VERSION_CONFLICT");
    assert!(send_after(&server, 1).await.is_empty(), "today's emails are sent");

    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}");
    let london = json!({"about": {"time_zone": "Europe/London"}});
    server.patch(&path, &olga, london).await.expect(200);
    let sent = send_after(&server, 0).await;
    assert_eq!(names(&sent), ["cleo"], "Ben has had today's email");
    let later = json!({"about": {"starts_at": "2027-01-20T19:00:00Z"}});
    server.patch(&path, &olga, later).await.expect(200);
    let sent = send_after(&server, 3 * 24).await;
    assert_eq!(names(&sent), ["ben", "cleo"], "three mornings are one email");
    assert!(
        sent[0].text.contains("Die nächste E-Mail folgt morgen"),
        "{}",
        sent[0].text
    );
    assert_eq!(send_after(&server, 24).await.len(), 2, "the day of the event");
    let sent = send_after(&server, 24).await;
    assert!(sent[1].text.contains("Dies ist die letzte E-Mail."), "{}", sent[1].text);
    assert!(send_after(&server, 24).await.is_empty());
    let late = set(&server, &event, json!({"emails": ["dan@example.org"]})).await;
    assert_eq!(late.error(), "TRANSITION_ILLEGAL");

    let (_, catalogue, _) = server.backend.copy();
    assert_eq!(catalogue.settlement_mails().count(), 0, "no address is kept");
    let records = catalogue.audit_log().records().map(|it| &it.entry);
    let changes = Vec::from_iter(records.filter(|it| it.action == "event.settlement_recipients"));
    assert!(
        changes.len() == 2 && changes.iter().all(|it| !it.about.contains('@')),
        "{changes:?}"
    );
}

fn entries(server: &TestServer) -> usize {
    let (_, catalogue, _) = server.backend.copy();
    catalogue.settlement_mails().map(|(_, it)| it.len()).sum()
}

#[tokio::test]
async fn a_stranger_gets_few_emails_which_end_by_link_erasure_or_time() {
    let server = TestServer::start().await;
    let (first, second) = (server.event(|_| ()).await, server.event(|_| ()).await);
    let aliases = Vec::from_iter((0..4).map(|it| format!("ann+{it}@example.org")));
    set(&server, &first, json!({"emails": aliases})).await.expect(200);
    let sixth = json!({"emails": ["ann@example.org", "ann+x@example.org"]});
    let refused = set(&server, &second, sixth).await;
    assert_eq!(refused.json()["settlements_max"], 5);
    for event in [&first, &second] {
        let emails = json!({"emails": ["ann@example.org", "ben@example.org", "cleo@example.org"]});
        set(&server, event, emails).await.expect(200);
    }

    let ben = server.sign_in("ben@example.org").await;
    let data = server.get("/api/v1/me/data", &ben).await.expect(200);
    assert_eq!(data["settlement_emails"].as_array().map(Vec::len), Some(2));
    server.delete("/api/v1/me", &ben).await.expect(204);
    assert_eq!(entries(&server), 4);

    let sent = send_after(&server, 24).await;
    assert_eq!(names(&sent), ["ann", "cleo", "ann", "cleo"]);
    let (_, rest) = sent[0].text.split_once("/unsubscribe/").expect("a link");
    let token = rest.split_whitespace().next().expect("a token");
    assert!(sent[0].unsubscribe.as_ref().is_some_and(|it| it.ends_with(token)));
    let link = format!("/api/v1/unsubscribe/{token}");
    assert_eq!(server.get(&link, "").await.expect(200)["subscribed"], true);
    server.post(&link, "", Value::Null).await.expect(200);
    assert_eq!(names(&send_after(&server, 24).await), ["cleo", "cleo"]);
    let third = server.event(|_| ()).await;
    for (event, email) in [(&first, "ann@example.org"), (&third, "ann+x@example.org")] {
        let again = set(&server, event, json!({"emails": ["cleo@example.org", email]})).await;
        let again = again.json();
        assert_eq!((&again["unsubscribed"], &again["index"]), (&json!(true), &json!(1)));
    }

    let sent = send_after(&server, 29 * 24).await;
    assert!(sent[0].text.contains("This is the last email."));
    assert_eq!(entries(&server), 0, "the events have no date");
}

#[tokio::test]
async fn the_addresses_that_an_admin_has_added_end_with_their_membership() {
    let server = TestServer::start().await;
    houses::make_organizer(&server, "ann@example.org").await;
    let ann = houses::organizer(&server, "ann@example.org").await;
    houses::name(&server, &ann, "Theatre").await;
    let member = houses::invite(&server, &ann, "ben@example.org", "everything").await;
    let ben = houses::organizer(&server, "ben@example.org").await;
    let event = server.post("/api/v1/events", &ann, test_server::server::example());
    let event = id(&event.await.expect(201), "event_id");
    let path = format!("/api/v1/events/{event}/settlement/recipients");
    let own = json!({"emails": ["ben@example.org"]});
    server.patch(&path, &ben, own).await.expect(200);
    let both = json!({"emails": ["ben@example.org", "cleo@example.org"]});
    server.patch(&path, &ann, both).await.expect(200);
    let member = format!("/api/v1/house/members/{}", id(&member, "member_id"));
    server.delete(&member, &ann).await.expect(204);
    let shown = server.get(&path, &ann).await.expect(200);
    assert_eq!(shown["emails"], json!(["cleo@example.org"]));
    assert_eq!(names(&send_after(&server, 24).await), ["cleo"]);
    assert_eq!(entries(&server), 1);
}

#[tokio::test]
async fn a_tour_whose_remaining_night_is_cancelled_gets_a_last_email() {
    let tour = Tour::new().await;
    let (server, night) = (&tour.server, &tour.nights[1]);
    let later = json!({"about": {"starts_at": tour.in_hours(900)}});
    let path = format!("/api/v1/events/{night}");
    server.patch(&path, &tour.olga, later).await.expect(200);
    let recipients = format!("{path}/settlement/recipients?tour=true");
    let emails = json!({"emails": ["ann@example.org"]});
    server.patch(&recipients, &tour.olga, emails).await.expect(200);
    let sent = send_after(server, 15 * 24).await;
    assert!(sent[0].text.contains("0 of 120"), "{}", sent[0].text);

    let (olga, cancel) = (server.token("olga", "organizer").await, json!({"action": "cancel"}));
    server.patch(&format!("{path}/sale"), &olga, cancel).await.expect(200);
    let view = server.get(&format!("{path}/settlement?tour=true"), &olga).await;
    assert_eq!(view.expect(200)["groups"][1]["night"]["is_cancelled"], true);
    let sent = send_after(server, 24).await;
    let text = &sent[0].text;
    assert!(
        text.contains("0 of 60") && text.contains("This is the last email."),
        "{text}"
    );
    assert_eq!(entries(server), 0);
}

#[tokio::test]
async fn a_cancelled_event_can_lose_recipients_and_is_archived_after_its_last_email() {
    let server = TestServer::with_config(|it| it.archive.delivers_mail = true).await;
    let (event, olga) = (server.event(|_| ()).await, server.token("olga", "organizer").await);
    let both = json!({"emails": ["ann@example.org", "ben@example.org"]});
    set(&server, &event, both.clone()).await.expect(200);
    let path = |rest: &str| format!("/api/v1/events/{event}/{rest}");
    let cancel = json!({"action": "cancel"});
    server.patch(&path("sale"), &olga, cancel).await.expect(200);
    let one = json!({"emails": ["ann@example.org"]});
    set(&server, &event, one).await.expect(200);
    set(&server, &event, both).await.refused(409, "TRANSITION_ILLEGAL");
    let operator = server.token("otto", "operator").await;
    let early = server.post(&path("archive"), &operator, Value::Null).await;
    assert_eq!(early.refused(409, "EVENT_IN_USE")["obstacle"], "email");
    let sent = send_after(&server, 24).await;
    assert_eq!(names(&sent), ["ann"]);
    assert!(sent[0].subject.ends_with(", cancelled"), "{}", sent[0].subject);
    server.archive(&event).await;
}
