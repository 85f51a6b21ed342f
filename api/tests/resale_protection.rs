//! Goal: at an event that is protected against resale, no buyer changes a name or gets a code early, and the switch is
//! never half on.

use catalogue::text;
use ledger::Timestamp;
use mail::Message;
use serde_json::{Value, json};
use test_server::server::Answer;
use test_server::{Placement, TestServer, in_both_placements, order_id};

use crate::after_sale::{event, ticket};
use crate::bank_transfer::{choose, offering};
use crate::event_reminders::{names, send_reminders};
use crate::tours::HOUR_MS;

fn in_hours(server: &TestServer, hours: u64) -> String {
    text::time(Timestamp(server.now_s() * 1_000 + hours * HOUR_MS))
}

/// Its doors open in five hours.
async fn protected(server: &TestServer) -> String {
    let about = json!({
        "starts_at": in_hours(server, 6), "doors_at": in_hours(server, 5), "resale_protection": true, "reminder": false,
        "questions": [{"kind": "text", "text": "Meal", "optional": true}],
    });
    event(server, |event| event["about"] = about).await
}

async fn change(server: &TestServer, event: &str, about: Value) -> Answer {
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}");
    server.patch(&path, &olga, json!({ "about": about })).await
}

async fn about(server: &TestServer, event: &str) -> Value {
    let shown = server.get(&format!("/api/v1/events/{event}"), "").await;
    shown.expect(200)["about"].take()
}

/// The id of the event's question at this position.
async fn question(server: &TestServer, event: &str, at: usize) -> String {
    let id = &about(server, event).await["questions"][at]["id"];
    id.as_str().expect("an id").to_owned()
}

/// Buys a seat for "Ann Ost". Returns the order and the ticket.
async fn buy(server: &TestServer, event: &str, buyer: &str, seat: &str) -> (String, String) {
    let order = server.reserve(event, buyer, [seat]).await;
    let unnamed = server.pay(&order, buyer).await;
    assert_eq!(unnamed.error(), "ANSWERS_MISSING");
    let name = question(server, event, 0).await;
    for given in ["Ann Typo", "Ann Ost"] {
        let named = json!({"tickets": [{&name: given}]});
        let path = format!("{order}/answers");
        server.patch(&path, buyer, named).await.expect(200);
    }
    let ticket = server.pay(&order, buyer).await.tickets().remove(0);
    (order, ticket)
}

/// The name that a steward sees for a ticket.
async fn name_at_door(server: &TestServer, event: &str, id: &str) -> Value {
    let olga = server.token("olga", "organizer").await;
    let code = ticket(server, id, &olga).await["code"].take();
    let scan = json!({"scan_id": "1".repeat(32), "code": code, "at": in_hours(server, 0)});
    let request = json!({"event_id": event, "scans": [scan]});
    let scanned = server.post("/api/v1/gate/scans", &olga, request).await;
    scanned.expect(200)["results"][0]["name"].take()
}

fn has_pdf(mail: &Message) -> bool {
    mail.attachments.iter().any(|it| it.name == "tickets.pdf")
}

#[tokio::test]
async fn the_switch_sets_its_settings_and_refuses_what_contradicts_them() {
    let server = TestServer::start().await;
    let event = event(&server, |event| {
        event["about"]["questions"] = json!([{"kind": "name", "optional": true}]);
        event["about"]["after_sale"] = json!({"returns": {"kept": 1000}});
    })
    .await;
    let before = about(&server, &event).await;
    assert_eq!(before["resale_protection"], Value::Null);
    let texts = (0..10).map(|at| json!({"kind": "text", "text": at.to_string()}));
    let conflicts = [
        (json!({"after_sale": {"law": "US"}}), "resale_protection"),
        (
            json!({"after_sale": {"pass_on": true, "resale": {"kept": 0}}}),
            "after_sale.pass_on",
        ),
        (json!({"after_sale": {"pass_on": false}}), "after_sale.resale"),
        (json!({"questions": [{"kind": "name", "optional": true}]}), "questions"),
        (json!({"questions": Vec::from_iter(texts)}), "questions"),
    ];
    let refuses = async |request: Value, field: &str| {
        let refused = change(&server, &event, request).await;
        let refused = refused.refused(422, "FIELD_INVALID");
        assert_eq!(refused["field"], format!("about.{field}"));
    };
    for (mut request, field) in conflicts.clone() {
        request["resale_protection"] = json!(true);
        refuses(request, field).await;
    }
    assert_eq!(about(&server, &event).await, before);

    let switch = async |is_on: bool| {
        let request = json!({ "resale_protection": is_on });
        change(&server, &event, request).await.expect(200);
        about(&server, &event).await
    };
    let on = switch(true).await;
    assert_eq!(on["resale_protection"], true);
    let rules =
        |pass_on: bool| json!({"pass_on": pass_on, "returns": {"kept": 1000}, "resale": {"kept": 0}, "ends_at": null});
    assert_eq!(on["after_sale"], rules(false));
    assert_eq!(on["questions"][0]["id"], before["questions"][0]["id"]);
    assert_ne!(on["questions"][0]["optional"], true);
    for (request, field) in conflicts {
        refuses(request, field).await;
    }
    assert_eq!(switch(true).await, on);

    let off = switch(false).await;
    assert_eq!(off["resale_protection"], Value::Null);
    assert_eq!(off["after_sale"], rules(true));
    let personal = json!({"after_sale": {"pass_on": false}});
    change(&server, &event, personal).await.expect(200);
    let was_off = switch(false).await;
    assert_eq!(was_off["after_sale"]["pass_on"], false);

    let ann = server.sign_in("ann@example.org").await;
    buy(&server, &event, &ann, "A-2-1").await;
    refuses(json!({"resale_protection": true}), "resale_protection").await;
}

#[tokio::test]
async fn the_switch_needs_a_date_and_cluster_version_8() {
    let server = TestServer::start().await;
    let on = json!({"resale_protection": true});
    let undated = server.event(|_| {}).await;
    let refused = change(&server, &undated, on.clone()).await;
    let refused = refused.refused(422, "FIELD_INVALID");
    assert_eq!(refused["field"], "about.starts_at");

    let server = Placement::OneShard.server_at(7).await;
    let refused = change(&server, &event(&server, |_| {}).await, on).await;
    assert_eq!(refused.error(), "NOT_READY");
}

in_both_placements!(only_the_box_office_changes_a_name_after_the_purchase);
async fn only_the_box_office_changes_a_name_after_the_purchase(placement: Placement) {
    let server = placement.server().await;
    let event = protected(&server).await;
    let ann = server.sign_in("ann@example.org").await;
    let (order, id) = buy(&server, &event, &ann, "A-2-1").await;
    let name = question(&server, &event, 0).await;
    let meal = question(&server, &event, 1).await;
    let path = format!("{order}/answers");
    let answer = async |answers: Value| {
        let request = json!({ "tickets": [answers] });
        server.patch(&path, &ann, request).await
    };
    for other in ["Zoe Buyer", ""] {
        let refused = answer(json!({&name: other, &meal: "Nuts"})).await;
        let refused = refused.refused(409, "NAME_LOCKED");
        assert_eq!(refused["field"], format!("tickets[0].{name}"));
    }
    let saved = answer(json!({&name: "Ann Ost", &meal: "Fish"})).await;
    let saved = saved.expect(200);
    assert_eq!(saved["names_locked"], true);
    assert_eq!(saved["tickets"][0]["answers"][&meal], "Fish");

    let offer = json!({"ticket_ids": [id], "email": "zoe@example.org"});
    let offered = server.post("/api/v1/ticket-offers", &ann, offer).await;
    offered.refused(409, "TICKET_PERSONAL");
    let own = json!({"tickets": [{"ticket_id": id, "answers": {&name: "Zoe Buyer"}}]});
    let accepted = server.post("/api/v1/ticket-offers/accept", &ann, own).await;
    accepted.refused(409, "TICKET_PERSONAL");
    let zoe = server.sign_in("zoe@example.org").await;
    let other_buyer = format!("{order}/buyer");
    let given = server.post(&other_buyer, &ann, json!({"token": zoe})).await;
    assert_eq!(given.status, 409, "{given:?}");
    let profile = json!({"name": "Zoe Buyer"});
    server.patch("/api/v1/me", &ann, profile).await.expect(200);
    let names = format!("/api/v1/organizer/orders/{}/names", order_id(&order));
    let rename = |to: &str| json!({ "names": [to] });
    let refused = server.patch(&names, &ann, rename("Zoe Buyer")).await;
    assert_eq!(refused.status, 403);
    assert_eq!(name_at_door(&server, &event, &id).await, "Ann Ost");

    let olga = server.token("olga", "organizer").await;
    for (to, shown) in [("Ann West", json!("Ann West")), ("", Value::Null)] {
        let renamed = server.patch(&names, &olga, rename(to)).await;
        assert_eq!(renamed.status, 204);
        assert_eq!(name_at_door(&server, &event, &id).await, shown);
    }
    // Neither the account nor the buyer fills in a missing name.
    let first_name = answer(json!({&name: "Zoe Buyer"})).await;
    first_name.refused(409, "NAME_LOCKED");
    answer(json!({&meal: "Nuts"})).await.expect(200);
    let gate = format!("/api/v1/gate/event?event_id={event}");
    let gate = server.get(&gate, &olga).await.expect(200);
    assert_eq!(gate["checks_id"], true);
}

#[tokio::test]
async fn simultaneous_saves_of_a_name_and_an_answer_keep_both() {
    let server = TestServer::start().await;
    let event = protected(&server).await;
    let olga = server.token("olga", "organizer").await;
    let ann = server.sign_in("ann@example.org").await;
    let (order, _) = buy(&server, &event, &ann, "A-2-1").await;
    let (meal, path) = (question(&server, &event, 1).await, format!("{order}/answers"));
    let names = format!("/api/v1/organizer/orders/{}/names", order_id(&order));
    // The requests overlap at different steps.
    for yields in 0..20 {
        let (name, answer) = (format!("Ann {yields}"), format!("Meal {yields}"));
        let rename = server.patch(&names, &olga, json!({ "names": [name] }));
        let choose_meal = async {
            for _ in 0..yields {
                tokio::task::yield_now().await;
            }
            server.patch(&path, &ann, json!({"tickets": [{&meal: answer}]})).await
        };
        let (renamed, chosen) = futures::future::join(rename, choose_meal).await;
        assert!(renamed.status.is_success() && chosen.status.is_success());
        let saved = server.get(&path, &ann).await.expect(200)["tickets"][0].take();
        assert_eq!(saved["name"], name);
        assert_eq!(saved["answers"][&meal], answer);
    }
}

#[tokio::test]
async fn the_choice_of_a_bank_transfer_locks_the_names() {
    let server = TestServer::start().await;
    let protect = |event: &mut Value| event["about"]["resale_protection"] = json!(true);
    let event = offering(&server, 10, protect).await;
    let ann = server.sign_in("ann@example.org").await;
    let order = server.reserve(&event, &ann, ["A-2-1"]).await;
    let (name, path) = (question(&server, &event, 0).await, format!("{order}/answers"));
    let rename = async |to: &str| server.patch(&path, &ann, json!({"tickets": [{&name: to}]})).await;
    rename("").await.expect(200);
    rename("Ann Ost").await.expect(200);
    // A simultaneous payment may have checked the name.
    rename("").await.refused(422, "FIELD_INVALID");
    choose(&server, &order, &ann).await.expect(200);
    rename("Zoe Buyer").await.refused(409, "NAME_LOCKED");
    let erased = server.delete("/api/v1/me", &ann).await;
    erased.refused(409, "NAME_IN_USE");
}

#[tokio::test]
async fn the_box_office_exchanges_a_withheld_ticket_with_its_name() {
    let server = TestServer::start().await;
    let (event, other) = (protected(&server).await, protected(&server).await);
    let ann = server.sign_in("ann@example.org").await;
    let (order, id) = buy(&server, &event, &ann, "A-2-1").await;
    let path = format!("/api/v1/organizer/orders/{}/move", order_id(&order));
    let request = json!({"event_id": other, "tickets": [{"ticket_id": id, "seat_id": "A-2-2"}]});
    let refused = server.post(&path, &ann, request.clone()).await;
    assert_eq!(refused.status, 403);
    let olga = server.token("olga", "organizer").await;
    let new = server.post(&path, &olga, request).await.expect(200)["order_id"].take();
    let new = format!("/api/v1/orders/{}", new.as_str().expect("an id"));
    let answers = server.get(&format!("{new}/answers"), &ann).await.expect(200);
    assert_eq!(answers["tickets"][0]["name"], "Ann Ost");
    assert_eq!(answers["names_locked"], true);
    let pdf = server.get(&format!("{new}/tickets.pdf"), &ann).await;
    pdf.refused(409, "TICKETS_LATER");
}

in_both_placements!(all_codes_come_two_hours_before_the_doors_also_after_a_postponement);
async fn all_codes_come_two_hours_before_the_doors_also_after_a_postponement(placement: Placement) {
    let server = placement.server().await;
    let event = protected(&server).await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;
    let (order, id) = buy(&server, &event, &ann, "A-2-1").await;
    buy(&server, &event, &ann, "B-2-1").await;
    buy(&server, &event, &ben, "A-2-2").await;
    let withheld = ticket(&server, &id, &ann).await;
    let ms = |at: &Value| at.as_str().and_then(text::parse_time).expect("a time").0;
    let doors = ms(&about(&server, &event).await["doors_at"]);
    assert_eq!(ms(&withheld["delivered_at"]), doors - 2 * HOUR_MS);
    for field in ["code", "short_code", "token"] {
        assert_eq!(withheld[field], "", "{field}");
    }
    assert_eq!(withheld["resale_refund"]["amount"], 5000);
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mut mails = mails["mails"].as_array().expect("a list").iter();
    let is_confirmation = |it: &&Value| it["subject"].to_string().contains("Order confirmed");
    let confirmation = mails.find(is_confirmation).expect("a confirmation");
    assert_eq!(confirmation["files"], json!([]));
    let text = confirmation["text"].as_str().expect("a text");
    let text = Vec::from_iter(text.split_whitespace()).join(" ");
    assert!(text.contains("needs an ID"), "{text}");
    assert!(!text.contains("no longer"), "{text}");

    let later = json!({"starts_at": in_hours(&server, 30)});
    change(&server, &event, later).await.expect(200);
    server.backend.advance(27 * HOUR_MS - 60_000);
    assert!(send_reminders(&server).await.is_empty());
    let ann = server.sign_in("ann@example.org").await;
    let pdf = format!("{order}/tickets.pdf");
    server.get(&pdf, &ann).await.refused(409, "TICKETS_LATER");

    server.backend.advance(120_000);
    let queued = outbox(&server);
    let mails = send_reminders(&server).await;
    assert_eq!(names(&mails), ["ann", "ben"]);
    assert!(mails.iter().all(has_pdf));
    assert_eq!(outbox(&server), queued + 1, "Ann's other order");
    assert_eq!(server.get(&pdf, &ann).await.status, 200);
    assert!(send_reminders(&server).await.is_empty());
    let off = json!({"resale_protection": false});
    change(&server, &event, off).await.expect(200);
    assert!(send_reminders(&server).await.is_empty(), "they were sent");
}

fn outbox(server: &TestServer) -> usize {
    catalogue::backend::read_people(&*server.context.backend, |people, _| people.mails().count())
}

#[tokio::test]
async fn turning_it_off_delivers_the_tickets_and_frees_names_and_transfers() {
    let server = TestServer::start().await;
    let event = protected(&server).await;
    let ann = server.sign_in("ann@example.org").await;
    let (order, id) = buy(&server, &event, &ann, "A-2-1").await;
    let off = json!({"resale_protection": false});
    change(&server, &event, off).await.expect(200);
    let mails = send_reminders(&server).await;
    assert_eq!(names(&mails), ["ann"]);
    assert!(has_pdf(&mails[0]));
    assert_ne!(ticket(&server, &id, &ann).await["code"], "");
    let renamed = json!({"tickets": [{question(&server, &event, 0).await: "Ann West"}]});
    let path = format!("{order}/answers");
    server.patch(&path, &ann, renamed).await.expect(200);
    let ben = server.sign_in("ben@example.org").await;
    let offer = json!({"ticket_ids": [id], "email": "ben@example.org"});
    let offered = server.post("/api/v1/ticket-offers", &ann, offer).await;
    assert!(offered.status.is_success(), "{offered:?}");
    let offers = server.get("/api/v1/ticket-offers", &ben).await.expect(200);
    assert_eq!(offers["offers"][0]["ticket_id"], id);
    server.backend.advance(4 * HOUR_MS);
    assert!(send_reminders(&server).await.is_empty());
}

#[tokio::test]
async fn an_erasure_takes_no_name_off_a_valid_ticket() {
    let server = TestServer::start().await;
    let event = protected(&server).await;
    let ann = server.sign_in("ann@example.org").await;
    let (order, _) = buy(&server, &event, &ann, "A-1-2").await;
    let erased = server.delete("/api/v1/me", &ann).await;
    assert_eq!(erased.refused(409, "NAME_IN_USE")["order_id"], order_id(&order));
    server.backend.advance(72 * HOUR_MS);
    let ann = server.sign_in("ann@example.org").await;
    server.delete("/api/v1/me", &ann).await.expect(204);
}
