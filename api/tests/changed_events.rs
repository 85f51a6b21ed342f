//! Goal: whoever has tickets reads what has changed, what applied before, and that a cancelled event is cancelled. Free
//! tickets have to do with no money.
//!
//! Method: the mails, answers and files of two buyers after each step of the organizer.

use std::time::Duration;

use mail::MailSource;
use sale::mails::OrderMails;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::best_in;
use test_server::server::with_json;

/// Signs in with an address, as mails about orders need one. Returns the token.
async fn sign_in(server: &TestServer, email: &str) -> String {
    let codes = server.post("/api/v1/signin/codes", "", json!({ "email": email }));
    let sign_in = codes.await.expect(202)["sign_in_id"].clone();
    let mails = server.get("/dev/mails", "").await.expect(200);
    let subject = mails["mails"][0]["subject"].as_str().expect("a mail");
    let request = json!({"sign_in_id": sign_in, "code": &subject[..6]});
    let session = server.post("/api/v1/signin/sessions", "", request).await;
    let token = session.expect(201)["token"].clone();
    token.as_str().expect("a token").to_owned()
}

/// Subject and text of the mail that is due to somebody about their order.
async fn mail_to(server: &TestServer, email: &str) -> String {
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mails = mails["mails"].as_array().expect("mails").clone();
    let text = |mail: &Value, name: &str| mail[name].as_str().expect("a text").to_owned();
    let mut own = mails.iter().filter(|mail| text(mail, "to") == email);
    let own = own.find(|mail| !text(mail, "subject").contains("code"));
    let own = own.unwrap_or_else(|| panic!("no mail to {email}: {mails:?}"));
    format!("{}\n{}", text(own, "subject"), text(own, "text"))
}

/// Waits until the mail that is due to somebody contains `part`.
async fn mail_with(server: &TestServer, email: &str, part: &str) -> String {
    loop {
        let mail = mail_to(server, email).await;
        if mail.contains(part) {
            return mail;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

#[tokio::test]
async fn changes_name_what_applied_before_and_cancelled_events_are_called_cancelled() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let change = |event: &mut Value| {
        event["name"] = json!("The Tempest");
        event["sections"] = json!([
            {"name": "Stalls", "rows": 5, "seats_per_row": 8, "price": 6800},
            {"name": "Gallery", "rows": 5, "seats_per_row": 8, "price": 0},
        ]);
        event["about"] = json!({
            "starts_at": "2030-12-18T19:30:00Z", "doors_at": "2030-12-18T18:45:00Z",
            "time_zone": "Europe/Berlin", "town": "Lindhaven", "address": "Harbour Street 4",
        });
    };
    let event = server.event(change).await;
    let (paying, free) = ("ann@example.org", "ben@example.org");
    let ann = sign_in(&server, paying).await;
    let ben = sign_in(&server, free).await;
    let (order, _) = server.buy(&event, &ann, best_in("Stalls", 1)).await;
    let (free_order, _) = server.buy(&event, &ben, best_in("Gallery", 1)).await;
    let first = mail_to(&server, paying).await;
    assert!(!first.contains("instead of"), "{first}");

    let patch = async |path: &str, body: Value| {
        let path = format!("/api/v1/events/{event}{path}");
        let request = with_json("PATCH", &path, &olga, &body);
        server.send(request).await.expect(200)
    };
    let about = json!({"starts_at": "2030-12-19T19:00:00Z", "address": "Mill Lane 1"});
    patch("", json!({"venue": "New Hall", "about": about})).await;
    let shown = server.get(&format!("/api/v1/events/{event}"), "").await;
    let shown = shown.expect(200);
    assert_eq!(shown["previous_place"], "Opera, Harbour Street 4, Lindhaven");
    assert_eq!(shown["previous_starts_at"], "2030-12-18T19:30:00.000Z");
    assert_eq!(shown["previous_name"], Value::Null);
    for person in [paying, free] {
        let mail = mail_to(&server, person).await;
        for line in [
            "Changed: The Tempest, Thu 19 Dec 2030, 20:00\n",
            "Thursday 19 December 2030, 20:00 (instead of Wednesday 18 December 2030, 20:30)",
            "New Hall, Mill Lane 1, Lindhaven (instead of Opera, Harbour Street 4, Lindhaven). Doors 19:15",
        ] {
            assert!(mail.contains(line), "{line:?} in {mail}");
        }
    }

    for (zone, line) in [
        ("Europe/London", "19:00 (instead of Wednesday 18 December 2030, 20:30)"),
        ("Europe/Berlin", "20:00 (instead of Wednesday 18 December 2030, 20:30)"),
    ] {
        patch("", json!({"about": {"time_zone": zone}})).await;
        for person in [paying, free] {
            mail_with(&server, person, line).await;
        }
    }

    patch("/sale", json!({"action": "cancel", "reason": "The roof leaks"})).await;
    let calendar = server.get(&format!("{order}/event.ics"), &ann).await;
    let calendar = String::from_utf8(calendar.bytes.to_vec()).expect("UTF-8");
    assert!(calendar.contains("SUMMARY:Cancelled: The Tempest"), "{calendar}");
    for path in [&order, &free_order] {
        let path = format!("{path}/refund");
        server.post(&path, &olga, Value::Null).await.expect(202);
    }
    // The money goes back in the background.
    let mail = mail_with(&server, paying, "€68 is being refunded").await;
    let free_mail = mail_with(&server, free, "Cancelled: ").await;
    for mail in [&mail, &free_mail] {
        assert!(
            mail.starts_with("Cancelled: The Tempest, Thu 19 Dec 2030, 20:00\nThe roof leaks. The event is cancelled."),
            "{mail}"
        );
    }
    for word in ["€", "paid", "money", "card", "being refunded"] {
        assert!(!free_mail.contains(word), "{word}: {free_mail}");
    }
}

#[tokio::test]
async fn an_email_has_the_changes_since_the_purchase_and_that_of_a_move_has_none() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let about = json!({"starts_at": "2030-03-12T19:00:00Z", "time_zone": "UTC"});
    let event = crate::after_sale::event(&server, |event| event["about"] = about).await;
    let change = async |body: Value| {
        server.backend.advance(1_000);
        let path = format!("/api/v1/events/{event}");
        server.patch(&path, &olga, body).await.expect(200);
        server.backend.advance(1_000);
    };
    let (early, late) = ("ann@example.org", "ben@example.org");
    let (ann, ben) = (server.sign_in(early).await, server.sign_in(late).await);
    let (order, tickets) = server.buy(&event, &ann, ["A-2-1"]).await;
    change(json!({"about": {"starts_at": "2030-09-17T19:00:00Z"}})).await;
    server.buy(&event, &ben, ["A-2-2"]).await;
    change(json!({"venue": "Barn"})).await;
    let mail = mail_with(&server, early, "Barn (instead of Opera)").await;
    assert!(mail.contains("(instead of Tuesday 12 March"), "{mail}");
    let mail = mail_with(&server, late, "Barn (instead of Opera)").await;
    assert!(!mail.contains("March"), "{mail}");
    change(json!({"venue": "Opera"})).await;
    mail_with(&server, late, "Opera (instead of Barn)").await;

    let id = order.rsplit('/').next().expect("an id");
    let home = catalogue::text::parse_order(id).expect("an id").home();
    let mails = OrderMails::new(server.context.clone(), home);
    let due = mails.due(10, &|_| true).ids;
    let sent = due.into_iter().map(|id| (id, true)).collect();
    mails.record(sent).await.expect("recorded");
    let path = format!("/api/v1/organizer/orders/{id}");
    let history = server.get(&format!("{path}/history"), &olga).await;
    let history = history.expect(200);
    let mut entries = history["history"].as_array().expect("a list").iter();
    let latest = entries.find(|it| it["type"] == "mail_sent");
    assert_eq!(latest.expect("an email")["email"], "change");

    let seats = json!({"tickets": [{"ticket_id": tickets[0], "seat_id": "A-2-5"}]});
    let moved = server.post(&format!("{path}/move"), &olga, seats).await;
    moved.expect(200);
    let mail = mail_with(&server, early, "Your seats have changed").await;
    for words in ["instead of", "The event has changed"] {
        assert!(!mail.contains(words), "{words}: {mail}");
    }
}
