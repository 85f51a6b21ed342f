//! Goal: each recipient gets a settlement once every morning, until the morning after the event.
//!
//! Method: the clock is moved, and a new mail source sends what is due, as a new leader would. The server starts on 15 January 2027 at
//! 09:00 in Berlin.

use back_office::event_settlement::SettlementMails;
use mail::{MailSource, Message};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::Answer;

use crate::event_reminders::names;
use crate::tours::HOUR_MS;

async fn send_after(server: &TestServer, hours: u64) -> Vec<Message> {
    server.backend.advance(hours * HOUR_MS);
    let source = SettlementMails::new(server.context.clone());
    let due = source.due(100, &|_| true).ids;
    let sent = source.messages(due.clone()).await;
    assert_eq!(sent.len(), due.len());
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
    server.buy(&event, &buyer, ["A-2-1"]).await;
    let eleven = Vec::from_iter((0..11).map(|it| format!("agent{it}@example.org")));
    for emails in [json!(eleven), json!(["ann@example.org", "ben"])] {
        let refused = set(&server, &event, json!({"emails": emails})).await;
        assert_eq!(refused.error(), "FIELD_INVALID");
    }
    let first = json!({"emails": ["ann@example.org", "ben@example.org", "Ann@example.org"]});
    let saved = set(&server, &event, first).await.expect(200);
    assert_eq!(
        saved["emails"],
        json!(["ann@example.org", "ben@example.org"])
    );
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
    let files = Vec::from_iter(sent[0].attachments.iter().map(|it| &*it.name));
    assert_eq!(
        files,
        [
            "settlement-gala-2027-01-16.pdf",
            "settlement-gala-2027-01-16.xlsx"
        ]
    );
    let second = json!({"emails": ["ben@example.org", "cleo@example.org"], "language": "de", "expected_version": saved["version"]});
    set(&server, &event, second.clone()).await.expect(200);
    set(&server, &event, second)
        .await
        .refused(409, "VERSION_CONFLICT");
    assert!(
        send_after(&server, 1).await.is_empty(),
        "today's emails are sent"
    );

    let olga = server.token("olga", "organizer").await;
    let later = json!({"about": {"starts_at": "2027-01-20T19:00:00Z"}});
    server
        .patch(&format!("/api/v1/events/{event}"), &olga, later)
        .await
        .expect(200);
    let sent = send_after(&server, 3 * 24).await;
    assert_eq!(
        names(&sent),
        ["ben", "cleo"],
        "three mornings are one email"
    );
    assert!(
        sent[0].text.contains("Die nächste E-Mail folgt morgen"),
        "{}",
        sent[0].text
    );
    assert_eq!(
        send_after(&server, 24).await.len(),
        2,
        "the day of the event"
    );
    let sent = send_after(&server, 24).await;
    assert!(
        sent[1].text.contains("Dies ist die letzte E-Mail."),
        "{}",
        sent[1].text
    );
    assert!(send_after(&server, 24).await.is_empty());
    let late = set(&server, &event, json!({"emails": ["dan@example.org"]})).await;
    assert_eq!(late.error(), "TRANSITION_ILLEGAL");

    let (_, catalogue, _) = server.backend.copy();
    assert_eq!(
        catalogue.settlement_mails().count(),
        0,
        "no address is kept"
    );
    let records = catalogue.audit_log().records().map(|it| &it.entry);
    let changes = Vec::from_iter(records.filter(|it| it.action == "event.settlement_recipients"));
    assert!(
        changes.len() == 2 && changes.iter().all(|it| !it.about.contains('@')),
        "{changes:?}"
    );
}
