//! Goal: each current holder gets one reminder on the day before an event, and no other person does.
//!
//! Method: the clock is moved past 10:00, and the leader's job is run by hand. The server starts on 15 January 2027 at
//! 08:00 UTC.

use back_office::letters::{EventReminderMails, LetterMails, queue_reminders};
use mail::{MailSource, Message};
use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::{event, pass_on};
use crate::tours::HOUR_MS;

/// Queues and sends the reminders that are due. Returns them sorted by address.
pub async fn send_reminders(server: &TestServer) -> Vec<Message> {
    queue_reminders(&server.context).await;
    let source = EventReminderMails::new(server.context.clone());
    let due = source.due(100, &|_| true).ids;
    let mut sent = source.messages(due.clone()).await;
    let finished = due.into_iter().map(|id| (id, true)).collect();
    source.record(finished).await.expect("recorded");
    sent.sort_by(|a, b| a.to.cmp(&b.to));
    sent
}

pub fn names(mails: &[Message]) -> Vec<&str> {
    let addresses = mails.iter().map(|mail| &mail.to);
    Vec::from_iter(addresses.map(|to| to.trim_end_matches("@example.org")))
}

/// Its reminder is due 25 hours after the server's start.
async fn on_sunday(server: &TestServer) -> String {
    let about = json!({"starts_at": "2027-01-17T19:00:00Z", "time_zone": "Europe/Berlin"});
    event(server, |event| event["about"] = about).await
}

async fn change(server: &TestServer, event: &str, tail: &str, body: Value) {
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}{tail}");
    server.patch(&path, &olga, body).await.expect(200);
}

async fn refund(server: &TestServer, order: &str) {
    let olga = server.token("olga", "organizer").await;
    let path = format!("{order}/refund");
    server.post(&path, &olga, Value::Null).await.expect(202);
}

in_both_placements!(each_current_holder_gets_one_reminder_for_each_date);
async fn each_current_holder_gets_one_reminder_for_each_date(placement: Placement) {
    let server = placement.server().await;
    let event = on_sunday(&server).await;
    let buy = async |name: &str, seat: &str| {
        let token = server.sign_in(&format!("{name}@example.org")).await;
        let (order, tickets) = server.buy(&event, &token, [seat]).await;
        (token, order, tickets)
    };
    let (ann, ..) = buy("ann", "A-2-1").await;
    server.buy(&event, &ann, ["B-2-1"]).await;
    let (cleo, _, tickets) = buy("cleo", "A-2-2").await;
    let ben = server.sign_in("ben@example.org").await;
    pass_on(&server, &cleo, &ben, &tickets[0]).await;
    refund(&server, &buy("dan", "A-2-3").await.1).await;
    let (_, refunded_later, _) = buy("eve", "A-2-4").await;
    server.backend.advance(24 * HOUR_MS);
    assert!(send_reminders(&server).await.is_empty(), "it is 9:00");

    server.backend.advance(2 * HOUR_MS);
    queue_reminders(&server.context).await;
    buy("finn", "A-2-5").await;
    let context = server.context.clone();
    assert!(LetterMails { context }.due(10, &|_| true).ids.is_empty());
    refund(&server, &refunded_later).await;
    let mails = send_reminders(&server).await;
    assert_eq!(names(&mails), ["ann", "ben"]);
    assert_eq!(mails[1].subject, "Reminder: Gala, Sun 17 Jan 2027, 20:00");
    for part in ["Sunday 17 January 2027, 20:00", "Opera"] {
        assert!(mails[1].text.contains(part), "{part}: {}", mails[1].text);
    }
    let olga = server.token("olga", "organizer").await;
    let letters = format!("/api/v1/organizer/letters?event_id={event}");
    let letters = server.get(&letters, &olga).await.expect(200);
    assert_eq!(letters["letters"], json!([]), "it is no announcement");

    let start = |at: &str| json!({"about": {"starts_at": at}});
    change(&server, &event, "", start("2027-01-17T20:00:00Z")).await;
    assert!(send_reminders(&server).await.is_empty(), "the same day");
    change(&server, &event, "", start("2027-01-24T19:00:00Z")).await;
    server.backend.advance(7 * 24 * HOUR_MS);
    let mails = send_reminders(&server).await;
    assert_eq!(names(&mails), ["ann", "ben", "finn"]);
}

#[tokio::test]
async fn a_reminder_that_is_turned_on_late_reaches_all_holders() {
    let server = TestServer::start().await;
    let event = on_sunday(&server).await;
    change(&server, &event, "", json!({"about": {"reminder": false}})).await;
    server.backend.advance(26 * HOUR_MS);
    let ann = server.sign_in("ann@example.org").await;
    server.buy(&event, &ann, ["A-2-1"]).await;
    assert!(send_reminders(&server).await.is_empty());
    change(&server, &event, "", json!({"about": {"reminder": true}})).await;
    assert_eq!(names(&send_reminders(&server).await), ["ann"]);
}

#[tokio::test]
async fn a_queued_reminder_is_dropped_if_it_is_turned_off_or_the_event_is_cancelled_or_postponed() {
    for (tail, body) in [
        ("", json!({"about": {"reminder": false}})),
        ("", json!({"about": {"starts_at": "2027-02-01T19:00:00Z"}})),
        ("/sale", json!({"action": "cancel"})),
    ] {
        let url = Some("https://tickets.example".to_owned());
        let server = TestServer::with_config(|config| config.shop.public_url = url).await;
        let event = on_sunday(&server).await;
        let ann = server.sign_in("ann@example.org").await;
        let (order, _) = server.buy(&event, &ann, ["A-2-1"]).await;
        server.backend.advance(26 * HOUR_MS);
        queue_reminders(&server.context).await;
        let source = EventReminderMails::new(server.context.clone());
        let mails = source.preview(10).await;
        assert_eq!(names(&mails), ["ann"]);
        let link = order.replace("/api/v1/orders", "https://tickets.example/o");
        assert!(mails[0].text.contains(&link), "{}", mails[0].text);
        change(&server, &event, tail, body.clone()).await;
        assert!(source.preview(10).await.is_empty(), "{body}");
    }
}
