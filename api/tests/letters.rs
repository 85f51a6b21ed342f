//! Goal: everybody who has a ticket gets an organizer's letter once, whatever is clicked again.

use back_office::letters::LetterMails;
use locale::Language;
use mail::MailSource;
use serde_json::{Value, json};
use test_server::TestServer;

use crate::lists::{buy_types, person};

const LETTERS: &str = "/api/v1/organizer/letters";

fn with_types(event: &mut Value) {
    event["ticket_types"] = json!([{"name": "Full"}, {"name": "Half"}]);
    for section in event["sections"].as_array_mut().expect("sections") {
        section["type_prices"] = json!([1_000]);
    }
}

#[tokio::test]
async fn a_letter_reaches_each_address_once_in_its_language() {
    let server = TestServer::start().await;
    let event = server.event(with_types).await;
    let other = server.event(with_types).await;
    let ann = person(&server, "Ann Ost", Language::EN).await;
    let ben = person(&server, "Ben Lind", Language::DE).await;
    let cleo = person(&server, "Cleo Ost", Language::DE).await;
    buy_types(&server, &event, &ann, &["A-1-5", "A-1-6"], &["Full", "Half"]).await;
    buy_types(&server, &other, &ann, &["A-1-5"], &["Full"]).await;
    buy_types(&server, &event, &ben, &["C-1-1"], &["Full"]).await;
    let (order, _) = buy_types(&server, &event, &cleo, &["C-1-5"], &["Full"]).await;
    let olga = server.token("olga", "organizer").await;
    server
        .post(&format!("{order}/refund"), &olga, json!({}))
        .await
        .expect(202);

    let letter = json!({
        "events": [event, other], "subject": "Bring a coat",
        "text": "It is <cold>.\r\n\r\nSee https://example.org/way.",
    });
    let checked = server
        .post(&format!("{LETTERS}?check=true"), &olga, letter.clone())
        .await;
    let checked = checked.expect(200);
    assert_eq!((&checked["people"], &checked["letter_id"]), (&json!(2), &Value::Null));
    let only = |part: &str, name: &str| {
        let mut letter = letter.clone();
        letter[part] = json!(name);
        letter
    };
    for (part, name, people) in [("block", "C", 1), ("ticket_type", "Half", 1), ("block", "B", 0)] {
        let checked = server
            .post(&format!("{LETTERS}?check=true"), &olga, only(part, name))
            .await;
        assert_eq!(checked.expect(200)["people"], people, "{part} {name}");
    }
    let nobody = server.post(LETTERS, &olga, only("block", "B")).await;
    nobody.refused(422, "NO_RECIPIENTS");

    let sent = server.keyed(LETTERS, &olga, "once", letter.clone()).await.expect(202);
    let again = server.keyed(LETTERS, &olga, "once", letter.clone()).await.expect(202);
    assert_eq!(sent["letter_id"], again["letter_id"]);
    let changed = server.keyed(LETTERS, &olga, "once", only("subject", "Or not")).await;
    changed.refused(422, "IDEMPOTENCY_KEY_REUSED");

    let source = LetterMails {
        context: server.context.clone(),
    };
    let due = source.due(10, &|_| true).ids;
    assert_eq!(due.len(), 2);
    let mut mails = Vec::new();
    for id in &due {
        let mail = source.message(*id).await.expect("it can be written");
        mails.push((mail.to.clone(), mail.text.clone(), mail.html.expect("a page")));
    }
    mails.sort();
    let [(ann, english, html), (ben, german, _)] = &mails[..] else {
        panic!("two mails: {}", mails.len());
    };
    assert_eq!([&**ann, &**ben], ["ann@example.org", "ben@example.org"]);
    assert!(english.starts_with("It is <cold>.\n\nSee https://example.org/way.\n"));
    assert!(english.contains("sent this announcement to ticket holders for Gala"));
    assert!(german.contains("sendet diese Mitteilung an Personen, die Tickets für Gala haben"));
    assert!(html.contains("It is &lt;cold&gt;."));
    let mailbox = server.get("/dev/mails", "").await.expect(200);
    let shown = mailbox["mails"].as_array().expect("a list");
    for text in [english, german] {
        assert!(shown.iter().any(|mail| mail["text"] == *text), "{text}");
    }
    assert!(html.contains(">https://example.org/way</a>."));

    source
        .record(vec![(due[0], true), (due[1], false)])
        .await
        .expect("recorded");
    server.keyed(LETTERS, &olga, "once", letter).await.expect(202);
    assert!(source.due(10, &|_| true).ids.is_empty());
    let list = server
        .get(&format!("{LETTERS}?event_id={other}"), &olga)
        .await
        .expect(200);
    let letters = list["letters"].as_array().expect("letters");
    let counts = ["people", "sent", "missed"].map(|name| letters[0][name].clone());
    assert_eq!((letters.len(), counts), (1, [json!(2), json!(1), json!(1)]));
}

#[tokio::test]
async fn the_link_to_the_tickets_has_the_punctuation_of_its_language() {
    let server = TestServer::with_config(|config| {
        config.shop.public_url = Some("https://tickets.example".to_owned());
    })
    .await;
    let event = server.event(with_types).await;
    let french = Language::find("fr").expect("a language of the shop");
    let ann = person(&server, "Ann Ost", french).await;
    buy_types(&server, &event, &ann, &["A-1-5"], &["Full"]).await;
    let olga = server.token("olga", "organizer").await;
    let letter = json!({"events": [event], "subject": "Il fait froid", "text": "Couvrez-vous."});
    server.post(LETTERS, &olga, letter).await.expect(202);
    let source = LetterMails {
        context: server.context.clone(),
    };
    let due = source.due(10, &|_| true).ids;
    let mail = source.message(due[0]).await.expect("it can be written");
    let link = "Vos billets\u{a0}: https://tickets.example/my";
    assert!(mail.text.contains(link), "{}", mail.text);
}

#[tokio::test]
async fn letters_of_others_and_without_a_text_are_refused() {
    let server = TestServer::start().await;
    let event = server.event(with_types).await;
    let letter = |subject: &str, text: &str| json!({"events": [event], "subject": subject, "text": text});
    let otto = server.token("otto", "organizer").await;
    let foreign = server.post(LETTERS, &otto, letter("a", "b")).await;
    foreign.refused(403, "FORBIDDEN");
    let path = format!("{LETTERS}?event_id={event}");
    server.get(&path, &otto).await.refused(403, "FORBIDDEN");
    let olga = server.token("olga", "organizer").await;
    let long = "a".repeat(10_001);
    for (subject, text, field) in [
        ("", "b", "subject"),
        ("two\nlines", "b", "subject"),
        ("a", " \r\n ", "text"),
        ("a", long.as_str(), "text"),
        ("a", "bell \u{7}", "text"),
    ] {
        let refused = server.post(LETTERS, &olga, letter(subject, text)).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], field);
    }
    let none = json!({"events": [], "subject": "a", "text": "b"});
    let none = server.post(LETTERS, &olga, none).await;
    assert_eq!(none.refused(422, "FIELD_INVALID")["field"], "events");
}

/// The letter went to the address with the typing error, which the box office had corrected.
#[tokio::test]
async fn a_letter_goes_to_the_corrected_address_of_an_order() {
    let server = TestServer::start().await;
    let event = server.event(with_types).await;
    let ann = person(&server, "Ann Ost", Language::EN).await;
    let (order, _) = buy_types(&server, &event, &ann, &["A-1-5"], &["Full"]).await;
    let olga = server.token("olga", "organizer").await;
    let path = order.replace("/orders/", "/organizer/orders/") + "/mail-address";
    let right = json!({"email": "ann.ost@example.org", "language": "en"});
    server.patch(&path, &olga, right).await.expect(200);
    let letter = json!({"events": [event], "subject": "Bring a coat", "text": "It is cold."});
    server.post(LETTERS, &olga, letter).await.expect(202);
    let source = LetterMails {
        context: server.context.clone(),
    };
    let [due] = source.due(10, &|_| true).ids[..] else {
        panic!("one mail is due");
    };
    let mail = source.message(due).await.expect("it can be written");
    assert_eq!(mail.to, "ann.ost@example.org");
}
