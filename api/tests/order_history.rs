//! Goal: a clerk sees everything that has happened to an order, colleagues see the notes and the buyer does not, and
//! tickets reach somebody whose address was mistyped.

use std::time::Duration;

use back_office::office::corrected_address::finish_moves;
use ledger::office::OfficeWay;
use locale::Language;
use mail::{MailSource, NoMessage};
use sale::checkout::pay::pay_at_office;
use sale::mails::OrderMails;
use sale::orders::recipient::MailTo;
use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::mail_to;
use crate::box_office::{ORDERS, event_of};
use crate::lists::person;

/// Sells two seats to somebody whose address has a typing error.
async fn sold(server: &TestServer, clerk: &str, event: &str) -> String {
    let want = json!({
        "event_id": event, "seat_ids": ["A-1-1", "A-1-2"], "email": "ben@exmaple.org", "name": "Ben Lind",
    });
    let order = server.post(ORDERS, clerk, want).await.expect(201);
    let id = order["order_id"].as_str().expect("an id").to_owned();
    let pay = format!("{ORDERS}/{id}/pay");
    let cash = json!({"method": "cash"});
    server.post(&pay, clerk, cash).await.expect(200);
    id
}

fn kinds(history: &Value) -> Vec<&str> {
    let entries = history["history"].as_array().expect("a list").iter();
    entries.map(|entry| entry["type"].as_str().expect("a text")).collect()
}

fn entry<'a>(history: &'a Value, kind: &str) -> &'a Value {
    let mut entries = history["history"].as_array().expect("a list").iter();
    let entry = entries.find(|entry| entry["type"] == kind);
    entry.unwrap_or_else(|| panic!("no {kind}: {history}"))
}

in_both_placements!(an_order_shows_what_has_happened_and_who_did_it);
async fn an_order_shows_what_has_happened_and_who_did_it(placement: Placement) {
    let server = placement.server().await;
    person(&server, "Olga Ost", Language::EN).await;
    let olga = server.token("Olga Ost", "organizer").await;
    let event = event_of(&server, "Olga Ost").await;
    let id = sold(&server, &olga, &event).await;
    let (notes, path) = (format!("{ORDERS}/{id}/notes"), format!("{ORDERS}/{id}/history"));
    // Receipts know their second only.
    server.backend.advance(2_000);
    let note = json!({"text": " Comes by wheelchair.\r\nCall back. "});
    for _ in 0..2 {
        let added = server.keyed(&notes, &olga, "once", note.clone()).await;
        assert_eq!(added.expect(201)["text"], "Comes by wheelchair.\nCall back.");
    }
    server.backend.advance(2_000);
    let own = format!("/api/v1/orders/{id}");
    let shown = server.get(&own, &olga).await.expect(200);
    let back = json!({"ticket_ids": [shown["ticket_ids"][0]]});
    let refund = format!("{own}/refund");
    server.post(&refund, &olga, back).await.expect(202);
    let mut history = Value::Null;
    for _ in 0..1_000 {
        history = server.get(&path, &olga).await.expect(200);
        if kinds(&history).contains(&"refunded") {
            break;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    let mut happened = kinds(&history);
    happened.retain(|kind| !["receipt", "correction"].contains(kind));
    let expected = ["reserved", "paid", "note", "refund_asked", "refunded", "mail_due"];
    assert_eq!(happened, expected, "{history}");
    let [reserved, paid, noted, asked, refunded] =
        ["reserved", "paid", "note", "refund_asked", "refunded"].map(|kind| entry(&history, kind));
    for by in [reserved, paid, noted, asked] {
        assert_eq!(by["by"], "Olga Ost", "{by}");
    }
    assert_eq!(
        (&reserved["method"], &paid["method"]),
        (&json!("office"), &json!("cash"))
    );
    assert_eq!(paid["price"]["amount"], 10_000, "with what was refunded later");
    assert_eq!(refunded["price"]["amount"], 5_000);
    assert_eq!(noted["text"], "Comes by wheelchair.\nCall back.");
    let [receipt, correction] = ["receipt", "correction"].map(|kind| entry(&history, kind));
    assert!(receipt["number"].is_string() && correction["number"].is_string());
}

#[tokio::test]
async fn notes_are_for_colleagues_and_have_limits() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = event_of(&server, "olga").await;
    let id = sold(&server, &olga, &event).await;
    let (notes, path) = (format!("{ORDERS}/{id}/notes"), format!("{ORDERS}/{id}/history"));
    for (who, role, status) in [("ann", "buyer", 403), ("otto", "organizer", 404)] {
        let stranger = server.token(who, role).await;
        let note = json!({"text": "hello"});
        let refused = server.post(&notes, &stranger, note).await;
        assert_eq!(refused.status, status, "{who}: {refused:?}");
        assert_eq!(server.get(&path, &stranger).await.status, status, "{who}");
    }
    for text in ["", "  ", "a\u{7}b", &"x".repeat(2_001)] {
        let refused = server.post(&notes, &olga, json!({ "text": text })).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], "text");
    }
    for _ in 0..100 {
        let note = json!({"text": "ü".repeat(2_000)});
        server.post(&notes, &olga, note).await.expect(201);
    }
    let one_more = server.post(&notes, &olga, json!({"text": "x"})).await;
    one_more.refused(409, "NOTES_MAX");

    let history = server.get(&path, &olga).await.expect(200);
    let note = entry(&history, "note")["note_id"].as_str().expect("an id");
    for _ in 0..2 {
        let deleted = server.delete(&format!("{notes}/{note}"), &olga).await;
        assert_eq!(deleted.status, 204);
    }
    let otto = server.token("otto", "organizer").await;
    let refused = server.delete(&format!("{notes}/{note}"), &otto).await;
    assert_eq!(refused.status, 404);
    let history = server.get(&path, &olga).await.expect(200);
    let left = kinds(&history).into_iter().filter(|kind| *kind == "note");
    assert_eq!(left.count(), 99);

    // They end with the buyer.
    let ben = server.sign_in("ben@exmaple.org").await;
    assert_eq!(server.delete("/api/v1/me", &ben).await.status, 204);
    let history = server.get(&path, &olga).await.expect(200);
    assert!(!kinds(&history).contains(&"note"), "{history}");
}

/// Recipients and subjects of the mails about orders that are due.
async fn mails(server: &TestServer) -> Vec<[String; 2]> {
    let due = server.get("/dev/mails", "").await.expect(200);
    let mails = due["mails"].as_array().expect("a list").iter();
    let text = |value: &Value| value.as_str().expect("a text").to_owned();
    mails
        .map(|mail| [text(&mail["to"]), text(&mail["subject"])])
        .filter(|[_, subject]| !subject.contains("is your sign-in code"))
        .collect()
}

#[tokio::test]
async fn tickets_go_to_the_corrected_address_only() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = event_of(&server, "olga").await;
    let id = sold(&server, &olga, &event).await;
    let (path, history) = (format!("{ORDERS}/{id}/mail-address"), format!("{ORDERS}/{id}/history"));
    let to = |mails: &[[String; 2]]| mails.iter().map(|[to, _]| to.clone()).collect::<Vec<_>>();
    assert_eq!(to(&mails(&server).await), ["ben@exmaple.org"]);
    let wrong = json!({"email": "ben"});
    let refused = server.patch(&path, &olga, wrong).await;
    assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], "email");
    let corrected = json!({"email": "ben@example.org"});
    let set = server.patch(&path, &olga, corrected).await.expect(200);
    let expected = json!({"email": "ben@example.org", "instead_of": "ben@exmaple.org"});
    assert_eq!(set, expected);
    let shown = server.get(&history, &olga).await.expect(200);
    assert_eq!((&shown["mail_to"], &shown["by_office"]), (&expected, &json!(true)));
    let found = server.get(&format!("{ORDERS}?text=example"), &olga).await;
    assert_eq!(found.expect(200)["orders"][0]["order_id"], id.as_str());
    let again = format!("/api/v1/orders/{id}/mail");
    server.post(&again, &olga, json!({})).await.expect(202);
    assert_eq!(to(&mails(&server).await), ["ben@example.org"]);
    let own = server.patch(&path, &olga, json!({"email": ""})).await;
    let own = own.expect(200);
    assert_eq!(own, json!({"email": "ben@exmaple.org", "instead_of": null}));
    assert_eq!(to(&mails(&server).await), ["ben@exmaple.org"]);

    // Somebody who left no address wants the tickets by mail after all.
    let want = json!({"event_id": event, "seat_ids": ["A-2-1"]});
    let order = server.post(ORDERS, &olga, want).await.expect(201);
    let id = order["order_id"].as_str().expect("an id");
    let address = json!({"email": "cleo@example.org", "language": "de"});
    let path = format!("{ORDERS}/{id}/mail-address");
    server.patch(&path, &olga, address).await.expect(200);
    let pay = format!("{ORDERS}/{id}/pay");
    let cash = json!({"method": "cash"});
    server.post(&pay, &olga, cash).await.expect(200);
    let mails = mails(&server).await;
    let german = mails.iter().find(|[to, _]| to == "cleo@example.org");
    let [_, subject] = german.expect("a mail");
    assert!(subject.starts_with("Ihr Ticket"), "{subject}");
}

#[tokio::test]
async fn the_email_waits_for_the_move_that_a_payment_has_left_out() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = event_of(&server, "olga").await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-1"], "email": "ben@exmaple.org"});
    let reserved = server.post(ORDERS, &olga, want).await.expect(201);
    let order = reserved["order_id"].as_str().expect("an id");
    let (path, address) = (format!("{ORDERS}/{order}/mail-address"), "ben@example.org");
    server
        .patch(&path, &olga, json!({ "email": address }))
        .await
        .expect(200);

    // The request ends after the payment.
    let id = catalogue::text::parse_order(order).expect("an id");
    let held = server.backend.read_ledger(id.home(), |it| it.order(id).cloned());
    let (held, cash) = (held.expect("the order"), OfficeWay::parse("cash").expect("a method"));
    let paid = Box::pin(pay_at_office(&server.context, &held, cash.method(1), None)).await;
    assert!(paid.is_ok());

    let source = OrderMails::new(server.context.clone(), id.home());
    let due = source.due_about(id).expect("a replica").expect("an email");
    assert!(matches!(source.message(due).await, Err(NoMessage::NotNow(_))));
    finish_moves(&server.context).await;
    assert_eq!(source.message(due).await.expect("it is written").to, address);
    assert!(source.is_due(&due), "no second email replaces it");
    let shown = server.get(&format!("/api/v1/orders/{order}"), &olga).await.expect(200);
    let path = format!("/api/v1/tickets/{}", shown["ticket_ids"][0].as_str().expect("an id"));
    let ben = server.sign_in(address).await;
    assert_eq!(server.get(&path, &ben).await.expect(200)["status"], "valid");
}

#[tokio::test]
async fn a_ticket_that_has_come_back_to_the_buyer_stays_after_changes_of_seats() {
    let server = TestServer::start().await;
    let (context, olga) = (&server.context, server.token("olga", "organizer").await);
    let event = event_of(&server, "olga").await;
    let order = sold(&server, &olga, &event).await;
    let (path, address) = (format!("{ORDERS}/{order}/mail-address"), "ben@example.org");
    server
        .patch(&path, &olga, json!({ "email": address }))
        .await
        .expect(200);
    let id = catalogue::text::parse_order(&order).expect("an id");
    let stored = || {
        let order = server.backend.read_ledger(id.home(), |it| it.order(id).cloned());
        order.expect("the order")
    };
    let last = || stored().tickets().last().expect("a ticket");
    let holder = |ticket: ledger::TicketId| {
        let known = server
            .backend
            .read_ledger(ticket.shard(), |it| it.tickets().get(ticket));
        known.expect("a ticket").buyer
    };
    let (tickets, from, to) = (vec![last()], holder(last()), stored().buyer);
    assert_ne!(from, to);
    let command = ledger::command::Command::GiveTickets { tickets, from, to };
    let given = context
        .backend
        .propose(last().shard(), command, context.config.limits.deadline);
    assert!(given.await.expect("it is committed").outcome.is_ok());

    for seat in ["A-2-1", "A-2-2"] {
        let ticket = catalogue::text::id(last().0);
        let moved = json!({"tickets": [{"ticket_id": ticket, "seat_id": seat}]});
        server
            .post(&format!("{ORDERS}/{order}/move"), &olga, moved)
            .await
            .expect(200);
        finish_moves(context).await;
        assert_eq!(holder(last()), to, "in {seat}");
    }
}

#[tokio::test]
async fn an_order_that_an_earlier_release_has_corrected_keeps_its_codes() {
    let server = TestServer::start().await;
    let (context, olga) = (&server.context, server.token("olga", "organizer").await);
    let event = event_of(&server, "olga").await;
    let id = catalogue::text::parse_order(&sold(&server, &olga, &event).await).expect("an id");
    let order = server.backend.read_ledger(id.home(), |it| it.order(id).cloned());
    let order = order.expect("the order");
    let stored = json!({"email": "ben@example.org", "language": "en", "after_erasure_ms": 0});
    let stored: MailTo = serde_json::from_value(stored).expect("a record of 0.6.0");
    let command = people::PeopleCommand::SetMailTo {
        person: order.buyer,
        order: id,
        address: stored.seal(context),
        until: context.backend.now().plus_ms(3_600_000),
    };
    context
        .store_for(order.event, None, command)
        .await
        .expect("it is stored");

    finish_moves(context).await;
    let source = OrderMails::new(context.clone(), id.home());
    let due = source.due_about(id).expect("a replica").expect("an email");
    assert_eq!(source.message(due).await.expect("it is written").to, stored.email);
    for ticket in order.tickets() {
        let revision = server
            .backend
            .read_ledger(ticket.shard(), |it| it.tickets().revision(ticket));
        assert_eq!(revision, 0);
    }
}

in_both_placements!(a_mistyped_address_loses_the_tickets);
async fn a_mistyped_address_loses_the_tickets(placement: Placement) {
    let server = placement.server().await;
    let olga = server.token("olga", "organizer").await;
    let (event, other) = (event_of(&server, "olga").await, event_of(&server, "olga").await);
    let correct = async |order: &str, email: &str| {
        let path = format!("{ORDERS}/{order}/mail-address");
        server.patch(&path, &olga, json!({ "email": email })).await.expect(200);
    };
    let ticket_of = async |order: &str| {
        let order = server.get(&format!("/api/v1/orders/{order}"), &olga).await.expect(200);
        order["ticket_ids"][0].as_str().expect("a ticket").to_owned()
    };
    let code = async |order: &str, token: &str| {
        let path = format!("/api/v1/tickets/{}", ticket_of(order).await);
        server.get(&path, token).await.json()["code"]
            .as_str()
            .unwrap_or_default()
            .to_owned()
    };
    let stranger = server.sign_in("ben@exmaple.org").await;
    let second_stranger = server.sign_in("bne@example.org").await;
    let ben = server.sign_in("ben@example.org").await;

    let order = sold(&server, &olga, &event).await;
    let first = code(&order, &stranger).await;
    correct(&order, "bne@example.org").await;
    let second = code(&order, &second_stranger).await;
    correct(&order, "ben@example.org").await;
    let third = code(&order, &ben).await;
    assert_eq!(
        std::collections::BTreeSet::from(["", &*first, &*second, &*third]).len(),
        4
    );
    assert_eq!(
        [code(&order, &stranger).await, code(&order, &second_stranger).await],
        ["", ""]
    );
    correct(&order, "ben@example.org").await;
    assert_eq!(code(&order, &ben).await, third, "a repetition");
    let due = mails(&server).await;
    let [[to, subject]] = &due[..] else {
        panic!("not one email: {due:?}");
    };
    assert!(
        to == "ben@example.org" && subject.starts_with("Your 2 tickets"),
        "{to}: {subject}"
    );
    mail_to(&server, "ben@example.org", "are no longer valid").await;
    let printed = server.get(&format!("/api/v1/orders/{order}/tickets.pdf"), &olga).await;
    assert_eq!(printed.status, 200);

    // Tickets that are issued after the correction: by an exchange, and for a reservation.
    let exchange = json!({"event_id": other, "tickets": [{"ticket_id": ticket_of(&order).await, "seat_id": "A-1-1"}]});
    let exchanged = server
        .post(&format!("{ORDERS}/{order}/move"), &olga, exchange)
        .await
        .expect(200);
    let want = json!({"event_id": event, "seat_ids": ["A-2-1"], "email": "ben@exmaple.org"});
    let reserved = server.post(ORDERS, &olga, want).await.expect(201);
    let [exchanged, reserved] = [&exchanged, &reserved].map(|it| it["order_id"].as_str().expect("an id"));
    correct(reserved, "ben@example.org").await;
    let hold = format!("/api/v1/orders/{reserved}/hold");
    server.delete(&hold, &stranger).await.refused(404, "ORDER_UNKNOWN");
    server
        .post(&format!("{ORDERS}/{reserved}/pay"), &olga, json!({"method": "cash"}))
        .await
        .expect(200);
    for order in [exchanged, reserved] {
        assert_eq!(code(order, &stranger).await, "");
        assert_ne!(code(order, &ben).await, "");
    }

    // The order is the customer's, also after the stranger has deleted their account.
    let own = format!("/api/v1/orders/{reserved}");
    for path in [own.clone(), format!("{own}/receipts")] {
        server.get(&path, &stranger).await.refused(404, "ORDER_UNKNOWN");
        server.get(&path, &ben).await.expect(200);
    }
    let company =
        json!({"company": "Lind Ltd", "address": "1 Quay", "postcode": "10115", "town": "Berlin", "country": "DE"});
    let path = format!("{own}/invoice-address");
    let refused = server.patch(&path, &stranger, company).await;
    refused.refused(404, "ORDER_UNKNOWN");
    server.delete("/api/v1/me", &stranger).await.expect(204);
    let history = server.get(&format!("{ORDERS}/{reserved}/history"), &olga).await;
    assert_eq!(history.expect(200)["mail_to"]["email"], "ben@example.org");
    let printed = server.get(&format!("{own}/tickets.pdf"), &olga).await;
    assert_eq!(printed.status, 200);
}
