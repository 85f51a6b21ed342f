//! Goal: a ticket has one holder and one valid code at any time, whoever gives it to whom, on whatever seat, and money
//! goes back where it came from.

use std::time::Duration;

use catalogue::text;
use mail::MailSource;
use sale::mails::OrderMails;
use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

const OFFERS: &str = "/api/v1/ticket-offers";

pub async fn event(server: &TestServer, change: impl FnOnce(&mut Value)) -> String {
    let event = |event: &mut Value| {
        event["about"] = json!({ "starts_at": "2999-01-01T19:00:00Z" });
        event["sections"] = json!([
            {"name": "A", "rows": 2, "seats_per_row": 10, "price": 5000, "blocked": ["A-1-1"]},
            {"name": "B", "rows": 2, "seats_per_row": 10, "price": 3000},
        ]);
        change(event);
    };
    server.placed_event(event).await
}

pub async fn ticket(server: &TestServer, id: &str, person: &str) -> Value {
    let shown = server.get(&format!("/api/v1/tickets/{id}"), person).await;
    shown.expect(200)
}

/// Waits until the order has this status.
pub async fn becomes(server: &TestServer, order: &str, buyer: &str, status: &str) {
    for _ in 0..1_000 {
        if server.get(order, buyer).await.expect(200)["status"] == status {
            return;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    assert_eq!(server.get(order, buyer).await.expect(200)["status"], status);
}

in_both_placements!(a_ticket_belongs_to_the_friend_who_accepts_it);
async fn a_ticket_belongs_to_the_friend_who_accepts_it(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        event["about"]["questions"] = json!([{"kind": "name"}]);
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let own = server.reserve(&event, &ann, ["A-1-2", "A-1-3"]).await;
    let asked = server.get(&format!("{own}/answers"), &ann).await.expect(200);
    let name = asked["questions"][0]["id"].as_str().expect("an id");
    let names = json!({"tickets": [{name: "Ann"}, {name: "Ann's guest"}]});
    server.patch(&format!("{own}/answers"), &ann, names).await.expect(200);
    let paid = server.pay(&own, &ann).await;
    let paid = paid.expect(200);
    let id = paid["ticket_ids"][1].as_str().expect("an id");
    let before = ticket(&server, id, &ann).await;

    // Capitals make no difference.
    let offer = json!({"ticket_ids": [id], "email": "BEN@example.org", "words": "See you at seven!"});
    assert_eq!(server.post(OFFERS, &ann, offer.clone()).await.status, 204);
    let other = json!({"ticket_ids": [id], "email": "cleo@example.org"});
    let refused = server.post(OFFERS, &ann, other).await;
    refused.refused(409, "TICKET_OFFERED");
    let shown = ticket(&server, id, &ann).await;
    assert_eq!(shown["offer"]["email"], "BEN@example.org");
    assert_eq!(shown["code"], before["code"], "it is still hers");
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mail = mails["mails"][0].to_string();
    assert!(mail.contains("See you at seven!") && mail.contains("Gala"), "{mail}");

    let ben = server.sign_in("ben@example.org").await;
    let offers = server.get(OFFERS, &ben).await.expect(200);
    assert_eq!(offers["offers"][0]["ticket_id"], id);
    assert_eq!(offers["offers"][0]["from"], "ann@example.org");
    let cleo = server.sign_in("cleo@example.org").await;
    let accept = |answers: Value| json!({"tickets": [{"ticket_id": id, "answers": answers}]});
    let accepting = format!("{OFFERS}/accept");
    let stranger = server.post(&accepting, &cleo, accept(json!({}))).await;
    stranger.refused(409, "OFFER_ENDED");
    let nameless = server.post(&accepting, &ben, accept(json!({}))).await;
    nameless.refused(422, "ANSWERS_MISSING");
    for _ in 0..2 {
        let accepted = server.post(&accepting, &ben, accept(json!({name: "Ben"}))).await;
        assert_eq!(accepted.status, 204, "{accepted:?}");
    }

    let now = ticket(&server, id, &ben).await;
    assert_eq!((&now["status"], &now["revision"]), (&json!("valid"), &json!(1)));
    assert_ne!(now["code"], before["code"]);
    let earlier = ticket(&server, id, &ann).await;
    assert_eq!(earlier["status"], "passed_on");
    assert_eq!(
        [&earlier["code"], &earlier["short_code"], &earlier["token"]],
        [&json!(""); 3]
    );
    let qr = server.get(&format!("/api/v1/tickets/{id}/qr.svg"), &ann).await;
    qr.refused(409, "TICKET_PASSED_ON");

    // Everybody has the files of their own tickets, and nobody else has any.
    for (person, mine, other) in [(&ben, r"A\, Row 1\, Seat 3", "Seat 2"), (&ann, "Seat 2", "Seat 3")] {
        let pdf = server.get(&format!("{own}/tickets.pdf"), person).await;
        assert_eq!(pdf.status, 200, "{pdf:?}");
        let calendar = server.get(&format!("{own}/event.ics"), person).await;
        let calendar = String::from_utf8_lossy(&calendar.bytes).replace("\r\n ", "");
        assert!(calendar.contains(mine) && !calendar.contains(other), "{calendar}");
    }
    for file in ["tickets.pdf", "event.ics"] {
        let refused = server.get(&format!("{own}/{file}"), &cleo).await;
        refused.refused(404, "ORDER_UNKNOWN");
    }
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mut mails = mails["mails"].as_array().expect("a list").iter();
    let with_ticket = mails.find(|mail| {
        let to = mail["to"].as_str().unwrap_or_default();
        to.eq_ignore_ascii_case("ben@example.org") && mail["files"].to_string().contains("tickets.pdf")
    });
    let text = with_ticket.expect("a mail with the ticket")["text"].to_string();
    assert!(text.contains("Seat 3") && !text.contains("Seat 2"), "{text}");
    assert!(!text.contains("€"), "what Ann has paid is her own: {text}");

    // Only the holder changes the name.
    let answers = format!("{own}/answers");
    let rename = json!({"tickets": [{}, {name: "Cleo"}]});
    let refused = server.patch(&answers, &ann, rename).await;
    refused.refused(409, "TICKET_PASSED_ON");
    let rename = |to: &str| json!({"tickets": [{name: to}]});
    let refused = server.patch(&answers, &cleo, rename("Cleo")).await;
    refused.refused(404, "ORDER_UNKNOWN");
    let refused = server.patch(&answers, &ben, rename("")).await;
    refused.refused(422, "ANSWERS_MISSING");
    let renamed = server.patch(&answers, &ben, rename("Ben Ost")).await;
    assert!(!renamed.expect(200).to_string().contains("Ann"));
    let hers = server.get(&answers, &ann).await.expect(200);
    assert_eq!(hers["tickets"][1]["transferred"], true);
    assert!(!hers.to_string().contains("Ben"));
    mail_to(
        &server,
        "ann@example.org",
        "Your remaining ticket: Gala, Tue 1 Jan 2999",
    )
    .await;

    // The door knows who comes.
    let olga = server.token("olga", "organizer").await;
    let attendees = format!("/api/v1/events/{event}/attendees");
    let expected = server.get(&attendees, &olga).await.expect(200);
    let names = expected["attendees"].as_array().expect("a list").iter();
    let mut names: Vec<&str> = names.filter_map(|one| one["name"].as_str()).collect();
    names.sort_unstable();
    assert_eq!(names, ["Ann", "Ben Ost"]);
    // Her friend has it, so Ann can neither return it nor offer it again.
    server.post(OFFERS, &ann, offer).await.refused(409, "TICKET_PASSED_ON");
}

in_both_placements!(an_offer_is_withdrawn_or_declined_and_personal_tickets_stay);
async fn an_offer_is_withdrawn_or_declined_and_personal_tickets_stay(placement: Placement) {
    let server = placement.server().await;
    let event_id = event(&server, |_| ()).await;
    let (ann, ben) = (
        server.sign_in("ann@example.org").await,
        server.sign_in("ben@example.org").await,
    );
    let (_, tickets) = server.buy(&event_id, &ann, ["A-1-2"]).await;
    let offer = json!({"ticket_ids": tickets, "email": "ben@example.org"});
    let ids = json!({ "ticket_ids": tickets });
    let accept = json!({"tickets": [{"ticket_id": tickets[0]}]});
    for person in [&ann, &ben] {
        assert_eq!(server.post(OFFERS, &ann, offer.clone()).await.status, 204);
        let [ending, accepting] = ["withdraw", "accept"].map(|way| format!("{OFFERS}/{way}"));
        let ended = server.post(&ending, person, ids.clone()).await;
        assert_eq!(ended.status, 204);
        let late = server.post(&accepting, &ben, accept.clone()).await;
        late.refused(409, "OFFER_ENDED");
    }
    mail_to(&server, "ben@example.org", "Transfer cancelled: Gala, Tue").await;
    mail_to(&server, "ann@example.org", "Transfer declined: Gala, Tue").await;
    for (way, field) in [("withdraw", "ticket_ids"), ("accept", "tickets")] {
        let nothing = json!({ field: [] });
        let refused = server.post(&format!("{OFFERS}/{way}"), &ann, nothing).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], field);
    }
    for (field, change) in [
        ("email", json!({"email": "no address"})),
        ("email", json!({"email": "Ann@example.org"})),
        ("words", json!({"words": "two\nlines"})),
        ("ticket_ids", json!({"ticket_ids": []})),
        ("ticket_ids[1]", json!({"ticket_ids": [tickets[0], tickets[0]]})),
    ] {
        let mut request = offer.clone();
        for (name, value) in change.as_object().expect("fields") {
            request[name] = value.clone();
        }
        let refused = server.post(OFFERS, &ann, request).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], field);
    }

    let personal = event(&server, |event| {
        event["about"]["after_sale"] = json!({"pass_on": false});
    })
    .await;
    let shown = server.get(&format!("/api/v1/events/{personal}"), "").await;
    let rules = shown.expect(200)["about"]["after_sale"].clone();
    assert_eq!(
        rules,
        json!({"pass_on": false, "returns": null, "resale": null, "ends_at": null})
    );
    let (_, tickets) = server.buy(&personal, &ann, ["A-1-2"]).await;
    let offer = json!({"ticket_ids": tickets, "email": "ben@example.org"});
    let refused = server.post(OFFERS, &ann, offer).await;
    refused.refused(409, "TICKET_PERSONAL");
}

in_both_placements!(buyers_return_tickets_for_the_stated_part_of_the_price);
async fn buyers_return_tickets_for_the_stated_part_of_the_price(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        event["about"]["after_sale"] = json!({"returns": {"kept": 1000}});
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let (order, tickets) = server.buy(&event, &ann, ["A-1-2", "A-1-3"]).await;
    let shown = ticket(&server, &tickets[0], &ann).await;
    assert_eq!(shown["refund"], json!({"amount": 4500, "currency": "EUR"}));
    let back = |amount: u64| json!({"ticket_ids": [tickets[0]], "refund": {"amount": amount}});
    let refused = server.post("/api/v1/returns", &ann, back(5_000)).await;
    refused.refused(409, "PRICE_CHANGED");
    for _ in 0..2 {
        let returned = server.post("/api/v1/returns", &ann, back(4_500)).await;
        assert_eq!(returned.expect(202)["status"], "paid");
    }
    assert_eq!(server.get(&order, &ann).await.expect(200)["price"]["amount"], 5_000);
    let rest = json!({"ticket_ids": [tickets[1]], "refund": {"amount": 4500}});
    server.post("/api/v1/returns", &ann, rest).await.expect(202);
    becomes(&server, &order, &ann, "refunded").await;
    let money = server.get(&order, &ann).await.expect(200)["money"].clone();
    let amounts = [&money["paid"]["amount"], &money["returned"]["amount"]];
    assert_eq!(amounts, [10_000, 9_000], "as the receipts say");
    let receipts = server.get(&format!("{order}/receipts"), &ann).await;
    let receipts = receipts.expect(200);
    let amounts = receipts["receipts"].as_array().expect("a list").iter();
    let amounts: Vec<u64> = amounts
        .filter_map(|receipt| receipt["price"]["amount"].as_u64())
        .collect();
    assert_eq!(amounts, [10_000, 4_500, 4_500]);

    let ben = server.sign_in("ben@example.org").await;
    let stranger = json!({"ticket_ids": [tickets[0]], "refund": {"amount": 0}});
    let refused = server.post("/api/v1/returns", &ben, stranger).await;
    refused.refused(404, "TICKET_UNKNOWN");
}

in_both_placements!(a_ticket_is_sold_on_and_valid_until_somebody_has_paid);
async fn a_ticket_is_sold_on_and_valid_until_somebody_has_paid(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        event["about"]["after_sale"] = json!({"pass_on": false, "resale": {"kept": 1000}});
    })
    .await;
    let (ann, ben) = (
        server.sign_in("ann@example.org").await,
        server.sign_in("ben@example.org").await,
    );
    let (order, tickets) = server.buy(&event, &ann, ["A-1-2", "A-1-3"]).await;
    let seats = format!("/api/v1/events/{event}/seats?section=A&consistency=linearizable");
    let is_free = async |free: bool| {
        let map = server.get(&seats, "").await.expect(200);
        let state = map["sections"][0]["states"].as_str().expect("a map").get(1..2);
        assert_eq!(state, Some(if free { "A" } else { "S" }));
    };
    let shown = ticket(&server, &tickets[0], &ann).await;
    assert_eq!(shown["resale_refund"], json!({"amount": 4500, "currency": "EUR"}));
    let resales = "/api/v1/resales";
    let withdraw = format!("{resales}/withdraw");
    let offer = |amount: u64| json!({"ticket_ids": [tickets[0]], "refund": {"amount": amount}});
    let refused = server.post(resales, &ann, offer(5_000)).await;
    refused.refused(409, "PRICE_CHANGED");
    let refused = server.post(resales, &ben, offer(4_500)).await;
    refused.refused(404, "TICKET_UNKNOWN");
    let own = json!({"ticket_ids": [tickets[0]]});
    for _ in 0..2 {
        assert_eq!(server.post(resales, &ann, offer(4_500)).await.status, 204);
        is_free(true).await;
    }
    let olga = server.token("olga", "organizer").await;
    let home = server.get("/api/v1/organizer/home", &olga).await.expect(200);
    let sold = [&home["totals"]["tickets"], &home["rows"][0]["gauges"][0]["sold"]];
    assert_eq!(sold, [2, 2], "a listed ticket stays sold");
    let shown = ticket(&server, &tickets[0], &ann).await;
    assert_eq!(shown["resale"]["until"], "2999-01-01T18:00:00.000Z");
    assert_eq!(
        (&shown["status"], &shown["resale_refund"]),
        (&json!("valid"), &Value::Null)
    );
    assert_eq!(server.post(&withdraw, &ann, own.clone()).await.status, 204);
    is_free(false).await;

    // Ben buys the seat while Ann would like to have it back.
    assert_eq!(server.post(resales, &ann, offer(4_500)).await.status, 204);
    let want = json!({"event_id": event, "seat_ids": ["A-1-2"]});
    let reserved = server.post("/api/v1/seats/reserve", &ben, want).await;
    let reserved = reserved.expect(201);
    let refused = server.post(&withdraw, &ann, own).await;
    let refused = refused.refused(409, "TICKET_BEING_BOUGHT");
    assert_eq!(refused["until"], reserved["held_until"]);
    let shown = ticket(&server, &tickets[0], &ann).await;
    assert_eq!(shown["status"], "valid");
    assert_eq!(shown["resale"]["reserved_until"], reserved["held_until"]);
    let id = reserved["order_id"].as_str().expect("an id");
    let method = json!({"payment_method": "pm_ok"});
    let paid = server.post(&format!("/api/v1/orders/{id}/pay"), &ben, method).await;
    let bought = paid.expect(200)["ticket_ids"][0].clone();
    let bought = ticket(&server, bought.as_str().expect("an id"), &ben).await;
    assert_eq!(
        (&bought["status"], &bought["seat_id"]),
        (&json!("valid"), &json!("A-1-2"))
    );
    assert_eq!(ticket(&server, &tickets[0], &ann).await["status"], "void");
    let kept = server.get(&order, &ann).await.expect(200);
    assert_eq!(kept["price"]["amount"], 5_000);
    assert_eq!(kept["returned_ticket_ids"], json!([tickets[0]]));
    assert_eq!(kept["ticket_ids"], json!([tickets[1]]));
    let mail = "Resale complete. No longer valid: A, Row 1, Seat 2. €45 is being refunded";
    let mut mails = Value::Null;
    for _ in 0..1_000 {
        mails = server.get("/dev/mails", "").await.expect(200);
        if mails.to_string().contains(mail) {
            return;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    panic!("nobody has told Ann: {mails}");
}

/// The text of the latest mail to this address, with its subject before it.
pub async fn mail_to(server: &TestServer, address: &str, word: &str) -> String {
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mails = mails["mails"].as_array().expect("a list").iter();
    let own = mails.filter(|mail| mail["to"] == address);
    let own = own.map(|mail| {
        [&mail["subject"], &mail["text"]]
            .map(|part| part.as_str().unwrap_or_default())
            .join("\n")
    });
    let own: Vec<String> = own.collect();
    let found = own.iter().find(|mail| mail.contains(word));
    found.unwrap_or_else(|| panic!("no mail with {word}: {own:#?}")).clone()
}

/// Ann's friend accepts this ticket.
pub async fn pass_on(server: &TestServer, ann: &str, ben: &str, ticket: &str) {
    let offer = json!({"ticket_ids": [ticket], "email": "ben@example.org"});
    assert_eq!(server.post(OFFERS, ann, offer).await.status, 204);
    let accept = json!({"tickets": [{"ticket_id": ticket}]});
    let accepted = server.post(&format!("{OFFERS}/accept"), ben, accept).await;
    assert_eq!(accepted.status, 204, "{accepted:?}");
}

#[tokio::test]
async fn a_recipient_gets_the_language_of_their_first_sign_in() {
    let server = TestServer::start().await;
    let event = event(&server, |_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let (_, tickets) = server.buy(&event, &ann, ["A-1-2"]).await;
    let offer = json!({"ticket_ids": tickets, "email": "ben@example.org"});
    assert_eq!(server.post(OFFERS, &ann, offer).await.status, 204);
    // A later sign-in changes no account.
    for language in ["fr", "de"] {
        let request = json!({"email": "ben@example.org", "language": language});
        let sent = server.post("/api/v1/signin/codes", "", request).await;
        let mails = server.get("/dev/mails", "").await.expect(200);
        let subject = mails["mails"][0]["subject"].as_str().expect("a mail");
        let (code, _) = subject.split_once(' ').expect("words after the code");
        let request = json!({"sign_in_id": sent.expect(202)["sign_in_id"], "code": code});
        let session = server.post("/api/v1/signin/sessions", "", request).await;
        let session = session.expect(201);
        let ben = session["token"].as_str().expect("a token");
        let profile = server.get("/api/v1/me", ben).await.expect(200);
        assert_eq!(profile["locale"], "fr");
    }
}

in_both_placements!(received_tickets_count_towards_the_limit_of_a_later_purchase);
async fn received_tickets_count_towards_the_limit_of_a_later_purchase(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        event["max_per_order"] = json!(2);
        event["max_per_buyer"] = json!(2);
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;
    let (_, tickets) = server.buy(&event, &ann, ["B-1-1"]).await;
    pass_on(&server, &ann, &ben, &tickets[0]).await;
    let want = json!({"event_id": event, "seat_ids": ["B-2-1", "B-2-2"]});
    let refused = server.post("/api/v1/seats/reserve", &ben, want).await;
    assert_eq!(refused.error(), "ALLOWANCE_EXCEEDED");
    server.buy(&event, &ben, ["B-2-1"]).await;
}

in_both_placements!(whoever_has_a_ticket_hears_when_it_changes_or_is_returned);
/// A friend had a ticket, and it disappeared without a word: mails about later changes went to the buyer only.
async fn whoever_has_a_ticket_hears_when_it_changes_or_is_returned(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |_| ()).await;
    let (ann, ben) = (
        server.sign_in("ann@example.org").await,
        server.sign_in("ben@example.org").await,
    );
    let olga = server.token("olga", "organizer").await;
    let (order, tickets) = server.buy(&event, &ann, ["B-1-1", "B-1-2", "B-1-3"]).await;
    pass_on(&server, &ann, &ben, &tickets[0]).await;

    // Ann's own ticket is no news for Ben.
    let refund = format!("{order}/refund");
    let own = json!({"ticket_ids": [tickets[1]]});
    server.post(&refund, &olga, own).await.expect(202);
    let mail = mail_to(&server, "ann@example.org", "No longer valid").await;
    for words in [
        "Refunded: Gala",
        "No longer valid: B, Row 1, Seat 2. €30 is being refunded",
        "You paid €90. Your refund is €30.",
    ] {
        assert!(mail.contains(words), "{words:?} in {mail}");
    }
    let mails = server.get("/dev/mails", "").await.expect(200);
    assert!(!mails.to_string().contains("Returned, and"), "{mails}");

    let id = order.rsplit('/').next().expect("an id");
    let history = format!("/api/v1/organizer/orders/{id}/history");
    let history = server.get(&history, &olga).await.expect(200);
    let passed_on = json!([{"ticket_id": tickets[0], "holder": "ben@example.org"}]);
    assert_eq!(history["passed_on"], passed_on);
    let path = format!("/api/v1/organizer/orders/{id}/move");
    let seats = json!({"tickets": [{"ticket_id": tickets[0], "seat_id": "B-2-1"}]});
    server.post(&path, &olga, seats).await.expect(200);
    let moved = "B, Row 1, Seat 1 → B, Row 2, Seat 1";
    let mail = mail_to(&server, "ben@example.org", moved).await;
    assert!(
        mail.contains("The tickets for your previous seats are no longer valid"),
        "{mail}"
    );
    assert!(!mail.contains('€'), "what Ann has paid is her own: {mail}");
    let mail = mail_to(&server, "ann@example.org", moved).await;
    for words in [
        "The seats have changed for tickets you transferred",
        "No longer valid: B, Row 1, Seat 2.",
    ] {
        assert!(mail.contains(words), "{words:?} in {mail}");
    }

    let shown = server.get(&order, &ann).await.expect(200);
    let ids = shown["ticket_ids"].as_array().expect("tickets");
    let new = ids.iter().find(|id| **id != tickets[2]).expect("Ben's");
    let his = json!({"ticket_ids": [new]});
    server.post(&refund, &olga, his).await.expect(202);

    // The worker that sends Ann's mail leaves one for Ben, also if it has to record the result again.
    let id = text::parse_order(id).expect("an id");
    let source = OrderMails::new(server.context.clone(), id.home());
    let due = source.due_about(id).expect("a replica");
    let due = due.expect("a mail to Ann");
    for _ in 0..2 {
        source.record(vec![(due, true)]).await.expect("recorded");
    }
    let mail = mail_to(&server, "ben@example.org", "Returned, and").await;
    for words in [
        "No longer valid: Gala",
        "Returned, and no longer valid: ",
        "B, Row 2, Seat 1",
        "The refund goes to the original buyer.",
        "2999",
    ] {
        assert!(mail.contains(words), "{words:?} in {mail}");
    }
    let mails = server.get("/dev/mails", "").await.expect(200);
    assert_eq!(
        mails.to_string().matches("Returned, and").count(),
        2,
        "as text and as page: {mails}"
    );
}

in_both_placements!(the_box_office_moves_people_to_other_seats);
async fn the_box_office_moves_people_to_other_seats(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let olga = server.token("olga", "organizer").await;
    let (order, tickets) = server.buy(&event, &ann, ["B-1-1", "B-1-2"]).await;
    let id = order.rsplit('/').next().expect("an id");
    let path = format!("/api/v1/organizer/orders/{id}/move");
    let to = |seats: [&str; 2]| {
        json!({"tickets": [
            {"ticket_id": tickets[0], "seat_id": seats[0]}, {"ticket_id": tickets[1], "seat_id": seats[1]},
        ]})
    };
    let prices = server
        .post(&format!("{path}?check=true"), &olga, to(["A-1-1", "B-1-1"]))
        .await
        .expect(200);
    assert_eq!(prices["before"]["amount"], 6_000);
    assert_eq!(prices["after"]["amount"], 8_000);
    let mut moved = to(["A-1-1", "B-1-1"]);
    moved["price"] = json!({"amount": 8000});
    let unpaid = server.post(&path, &olga, moved.clone()).await;
    assert_eq!(unpaid.status, 422, "nobody has paid the difference: {unpaid:?}");
    moved["method"] = json!("cash");
    for _ in 0..2 {
        server.post(&path, &olga, moved.clone()).await.expect(200);
    }
    let shown = server.get(&order, &ann).await.expect(200);
    assert_eq!(shown["price"]["amount"], 8_000);
    assert_eq!(shown["returned_ticket_ids"], Value::Null, "none is gone");
    let seats = shown["seats"].as_array().expect("seats").iter();
    let mut seats: Vec<&str> = seats.filter_map(|seat| seat["seat_id"].as_str()).collect();
    seats.sort_unstable();
    assert_eq!(seats, ["A-1-1", "B-1-1"]);
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mail = mails["mails"].to_string();
    for words in [
        "B, Row 1, Seat 1 → A, Row 1, Seat 1; B, Row 1, Seat 2 → B, Row 1, Seat 1",
        "Please use the new tickets attached.",
    ] {
        assert!(mail.contains(words), "{words:?} in {mail}");
    }

    let taken = server.buy(&event, &ann, ["A-2-1"]).await;
    let refused = json!({"tickets": [{"ticket_id": shown["ticket_ids"][0], "seat_id": "A-2-1"}]});
    let refused = server.post(&path, &olga, refused).await;
    assert_eq!(refused.status, 409, "{refused:?}");
    for person in [&ann, &server.token("otto", "organizer").await] {
        let refused = server.post(&path, person, to(["A-2-2", "A-2-3"])).await;
        assert!([403, 404].contains(&refused.status.as_u16()), "{refused:?}");
    }
    // The organizer cancels the evening for them: everything goes back.
    let refund = format!("{order}/refund");
    server.post(&refund, &olga, json!({})).await.expect(202);
    becomes(&server, &order, &ann, "refunded").await;
    assert_eq!(taken.1.len(), 1);
}
