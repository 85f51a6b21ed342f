//! Goal: the entry in the buyer's calendar says where to go and where to sit, and follows the event.
//!
//! Method: the file of an order is fetched before and after the organizer's changes.
//! `libs/ticket-files/tests/calendar.rs` lets calendar libraries read such files.

use crate::after_sale::event;
use crate::box_office::ORDERS;

use catalogue::text;
use mail::MailSource;
use sale::mails::OrderMails;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::with_json;

/// The properties of a file's event, with their values unfolded.
fn property<'a>(file: &'a str, name: &str) -> &'a str {
    let line = file
        .split("\r\n")
        .find(|line| line.split([':', ';']).next() == Some(name));
    let line = line.unwrap_or_else(|| panic!("no {name}: {file}"));
    line.split_once(':').expect("a value").1
}

fn sequence(file: &str) -> i32 {
    property(file, "SEQUENCE").parse().expect("a number")
}

#[tokio::test]
async fn the_entry_has_the_seats_and_follows_the_event() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let ann = server.token("ann", "buyer").await;
    let change = |event: &mut Value| {
        event["about"] = json!({
            "starts_at": "2030-12-18T19:30:00Z", "doors_at": "2030-12-18T18:45:00Z",
            "time_zone": "Europe/Berlin", "town": "Lindhaven", "address": "Harbour Street 4",
        });
    };
    let event = server.event(change).await;
    let (order, _) = server.buy(&event, &ann, ["A-2-3", "A-2-4"]).await;
    let file = async || {
        let answer = server.get(&format!("{order}/event.ics"), &ann).await;
        assert_eq!(answer.status, 200);
        let text = String::from_utf8(answer.bytes.to_vec()).expect("UTF-8");
        text.replace("\r\n ", "")
    };
    let first = file().await;
    assert!(!first.contains("METHOD") && !first.contains("DTEND"), "{first}");
    assert_eq!(property(&first, "DTSTART"), "20301218T193000Z");
    assert_eq!(property(&first, "LOCATION"), "Opera\\, Harbour Street 4\\, Lindhaven");
    let description = property(&first, "DESCRIPTION");
    assert!(description.starts_with("Doors 19:45.\\n"), "{description}");
    for seat in ["\\nA\\, Row 2\\, Seat 3", "\\nA\\, Row 2\\, Seat 4"] {
        assert!(description.contains(seat), "{description}");
    }
    assert_eq!(property(&first, "STATUS"), "CONFIRMED");
    // As after a restore that has lost a change: the event is as before, and its file must replace that of the change.
    server.backend.advance(1_000);
    let unchanged = file().await;
    assert!(sequence(&unchanged) > sequence(&first));
    server.backend.advance(1_000);

    let patch = async |path: String, body: Value| {
        let request = with_json("PATCH", &path, &olga, &body);
        server.send(request).await.expect(200);
    };
    let later = json!({"about": {"starts_at": "2030-12-19T19:30:00Z"}});
    patch(format!("/api/v1/events/{event}"), later).await;
    let second = file().await;
    assert_eq!(property(&second, "UID"), property(&first, "UID"));
    assert_eq!(property(&second, "DTSTART"), "20301219T193000Z");
    assert!(sequence(&second) > sequence(&unchanged));
    assert!(property(&second, "DTSTAMP") >= property(&first, "DTSTAMP"));

    let cancel = json!({"action": "cancel"});
    patch(format!("/api/v1/events/{event}/sale"), cancel).await;
    let third = file().await;
    assert_eq!(property(&third, "UID"), property(&first, "UID"));
    assert_eq!(property(&third, "STATUS"), "CANCELLED");
    assert!(sequence(&third) > sequence(&second));
    // The tickets are no longer valid after the refund, and the entry still has to be removed.
    let refund = format!("{order}/refund");
    server.post(&refund, &olga, Value::Null).await.expect(202);
    assert_eq!(property(&file().await, "STATUS"), "CANCELLED");
}

#[tokio::test]
async fn the_entry_is_cancelled_when_the_last_ticket_is_exchanged() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let ann = server.sign_in("ann@example.org").await;
    let (first, second) = (event(&server, |_| ()).await, event(&server, |_| ()).await);
    let seats = ["A-2-3", "A-2-4"];
    let (path, tickets) = server.buy(&first, &ann, &seats).await;
    let order = path.rsplit('/').next().expect("an id");
    let id = text::parse_order(order).expect("an id");
    let mails = OrderMails::new(server.context.clone(), id.home());
    let mut files = Vec::new();
    for (ticket, seat) in tickets.iter().zip(seats) {
        let moved = json!({"event_id": second, "tickets": [{"ticket_id": ticket, "seat_id": seat}]});
        let path = format!("{ORDERS}/{order}/move");
        server.post(&path, &olga, moved).await.expect(200);
        let due = mails.due_about(id).expect("a replica").expect("a mail");
        let attachments = mails.message(due).await.expect("a message").attachments;
        let file = attachments.into_iter().find(|it| it.name == "event.ics");
        let file = String::from_utf8(file.expect("a calendar file").content);
        files.push(file.expect("UTF-8").replace("\r\n ", ""));
    }
    let of_both = |name| [property(&files[0], name), property(&files[1], name)];
    assert_eq!(of_both("STATUS"), ["CONFIRMED", "CANCELLED"]);
    assert!(sequence(&files[1]) > sequence(&files[0]));
    assert_eq!(property(&files[0], "UID"), property(&files[1], "UID"));
}
