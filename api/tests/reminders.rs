//! Goal: whoever has seats until a day gets one mail on the day before, unless they have paid.

use back_office::office::ReminderMails;
use mail::{MailSource, NoMessage};
use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::box_office::{ORDERS, event};

const DAY_S: u64 = 86_400;

async fn reserve(server: &TestServer, event: &str, seat: &str, days: u64, key: &str) -> Value {
    let olga = server.token("olga", "organizer").await;
    let until = i64::try_from(server.now_s() + days * DAY_S).expect("a time");
    let until = jiff::Timestamp::from_second(until).expect("a time");
    let want = json!({
        "event_id": event, "seat_ids": [seat], "email": format!("{key}@example.org"), "language": "de",
        "until": until.to_string(),
    });
    let order = server.keyed(ORDERS, &olga, key, want).await;
    order.expect(201)
}

in_both_placements!(kept_seats_have_one_reminder_on_the_day_before);
async fn kept_seats_have_one_reminder_on_the_day_before(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let source = ReminderMails {
        context: server.context.clone(),
    };
    let due = || source.due(10, &|_| true).ids;
    reserve(&server, &event, "A-1-1", 1, "soon").await;
    reserve(&server, &event, "A-1-2", 10, "ann").await;
    reserve(&server, &event, "A-1-2", 10, "ann").await;
    let paid = reserve(&server, &event, "A-2-2", 10, "ben").await;
    assert!(due().is_empty());
    let olga = server.token("olga", "organizer").await;
    let id = paid["order_id"].as_str().expect("an id");
    let pay = format!("{ORDERS}/{id}/pay");
    let cash = json!({"method": "cash"});
    server.post(&pay, &olga, cash).await.expect(200);

    // The last day has begun less than a day ago, or begins within one.
    server.backend.advance(9 * DAY_S * 1_000 + 3_600_000 * 14);
    let reminders = due();
    assert_eq!(reminders.len(), 2);
    let mut texts = Vec::new();
    for reminder in &reminders {
        match source.message(*reminder).await {
            Ok(mail) => texts.push((mail.to, mail.subject, mail.text)),
            Err(why) => assert!(matches!(why, NoMessage::Never(_)), "{why:?}"),
        }
    }
    let [(to, subject, text)] = &texts[..] else {
        panic!("one mail: {texts:?}");
    };
    assert_eq!([&**to, &**subject], ["ann@example.org", "Zahlungserinnerung: Gala"]);
    let mailbox = server.get("/dev/mails", "").await.expect(200);
    assert!(mailbox.to_string().contains("Zahlungserinnerung: Gala"));
    assert!(text.contains("A, Reihe 1, Platz 2. Preis: 50\u{a0}€"), "{text}");

    let finished = reminders.iter().map(|reminder| (*reminder, true)).collect();
    source.record(finished).await.expect("recorded");
    assert!(due().is_empty());
}

#[tokio::test]
async fn a_reservation_that_costs_nothing_gets_no_request_to_pay() {
    let server = TestServer::start().await;
    let free = |event: &mut Value| event["sections"][0]["price"] = json!(0);
    let event = crate::after_sale::event(&server, free).await;
    reserve(&server, &event, "A-1-2", 10, "ann").await;
    server.backend.advance(9 * DAY_S * 1_000 + 3_600_000 * 14);
    let context = server.context.clone();
    let mails = ReminderMails { context }.preview(10).await;
    let [mail] = &mails[..] else {
        panic!("{} mails", mails.len());
    };
    let text = format!("{}\n{}", mail.subject, mail.text);
    assert!(text.starts_with("Ihre Reservierung läuft bald ab"), "{text}");
    assert!(text.contains("Ihre Tickets sind kostenlos."), "{text}");
    assert!(!text.to_lowercase().contains("zahl"), "{text}");
}
