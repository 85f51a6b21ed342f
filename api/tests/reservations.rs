//! Goal: a class is one order with its documents, and its reservation changes without losing seats, customer or notes.

use std::sync::atomic::Ordering;

use back_office::office::ReminderMails;
use catalogue::backend::Backend;
use mail::{MailSource, NoMessage};
use people::People;
use serde_json::{Value, json};
use test_server::server::Answer;
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale;
use crate::box_office::{ORDERS, event_of};

const DAY_S: u64 = 86_400;
const TEACHER: &str = "teacher@example.org";

struct Office {
    server: TestServer,
    olga: String,
    event: String,
}

async fn date(server: &TestServer) -> String {
    let change = |event: &mut Value| {
        event["ticket_types"] = json!([{"name": "Adults"}, {"name": "Pupils"}]);
        event["sections"] = json!([
            {"name": "A", "rows": 4, "seats_per_row": 16, "price": 2000, "type_prices": [900]},
            {"name": "B", "rows": 2, "seats_per_row": 15, "price": 1500, "type_prices": [700]},
            {"name": "Floor", "capacity": 30, "price": 1000, "type_prices": [500]},
        ]);
        event["about"]["tax"] = json!({"rates": [{"rate": 700}], "seller": {
            "name": "Old Theatre", "address": "Harbour Street 4", "postcode": "12345", "town": "Lindhaven", "country": "DE",
            "vat_id": "DE123456789",
        }});
    };
    after_sale::event(server, change).await
}

/// With one paying teacher and one who is free.
fn class(pupils: u8) -> Value {
    json!([{"ticket_type": "Pupils", "count": pupils}, {"count": 1}, {"count": 1, "complimentary": true}])
}

fn school() -> Value {
    json!({"company": "Harbour School", "address": "Mill Lane 1", "postcode": "54321", "town": "Lindhaven", "country": "DE"})
}

fn id(order: &Value) -> &str {
    order["order_id"].as_str().expect("an id")
}

impl Office {
    async fn open(server: TestServer) -> Self {
        let (olga, event) = (server.token("olga", "organizer").await, date(&server).await);
        Self { server, olga, event }
    }

    fn in_days(&self, days: u64) -> String {
        catalogue::text::time(ledger::Timestamp((self.server.now_s() + days * DAY_S) * 1_000))
    }

    /// Sends a request twice with one key.
    async fn twice(&self, path: &str, request: Value, status: u16) -> Value {
        let send = || self.server.keyed(path, &self.olga, "key", request.clone());
        let first = send().await.expect(status);
        assert_eq!(send().await.expect(status), first);
        first
    }

    async fn reserve_class(&self) -> Value {
        let request = json!({"name": "Class 7b", "email": TEACHER, "tickets": class(26), "sections": ["A"], "until": self.in_days(20), "send_email": true});
        self.twice(&format!("/api/v1/events/{}/reservations", self.event), request, 201)
            .await
    }

    async fn change(&self, order: &Value, request: Value) -> Value {
        self.twice(&format!("{ORDERS}/{}/reservation", id(order)), request, 200)
            .await
    }

    async fn post(&self, order: &Value, route: &str, request: Value) -> Answer {
        self.server
            .post(&format!("{ORDERS}/{}/{route}", id(order)), &self.olga, request)
            .await
    }

    async fn get(&self, order: &Value, route: &str) -> Answer {
        self.server
            .get(&format!("{ORDERS}/{}/{route}", id(order)), &self.olga)
            .await
    }

    async fn read(&self, path: String) -> Value {
        self.server
            .get(&format!("/api/v1/{path}"), &self.olga)
            .await
            .expect(200)
    }

    async fn list(&self, event: &str) -> Value {
        self.read(format!("events/{event}/reservations")).await["reservations"].take()
    }

    async fn notes(&self, order: &Value) -> Vec<Value> {
        let history = self.get(order, "history").await.expect(200);
        let entries = history["history"].as_array().expect("a list").iter();
        entries.filter(|it| it["type"] == "note").cloned().collect()
    }
}

#[tokio::test]
async fn a_request_changes_nothing_before_its_audit_record_is_written() {
    let office = Office::open(TestServer::start().await).await;
    let (server, olga, event) = (&office.server, &office.olga, &office.event);
    let order = office.reserve_class().await;
    let (listed, change) = (office.list(event).await, json!({"tickets": class(24)}));
    let at_counter = json!({"event_id": event, "seat_ids": ["B-1-1"]});
    let reservations = format!("/api/v1/events/{event}/reservations");
    let other = json!({"name": "Class 8a", "tickets": class(2), "until": office.in_days(20)});
    let address = format!("/api/v1/orders/{}/invoice-address", id(&order));

    server.backend.refuses_audit_records.store(true, Ordering::Relaxed);
    for answer in [
        server.post(ORDERS, olga, at_counter.clone()).await,
        server.post(&reservations, olga, other).await,
        office.post(&order, "reservation", change.clone()).await,
    ] {
        answer.refused(503, "NO_LEADER");
    }
    let people = server.backend.copy().2;
    server.patch(&address, olga, school()).await.refused(503, "NO_LEADER");
    assert!(server.backend.copy().2 == people);
    assert_eq!(office.list(event).await, listed);
    server.backend.refuses_audit_records.store(false, Ordering::Relaxed);
    server.post(ORDERS, olga, at_counter).await.expect(201);

    // The record of a change that never took place is not in the order's history.
    server.backend.loses_next_proposal.store(true, Ordering::Relaxed);
    office
        .post(&order, "reservation", change)
        .await
        .refused(504, "OUTCOME_UNKNOWN");
    let history = office.get(&order, "history").await.expect(200);
    assert!(!history.to_string().contains("reservation_changed"), "{history}");
    let path = format!("{ORDERS}/{}", id(&order));
    server.delete(&path, olga).await.expect(200);
    let history = office.get(&order, "history").await.expect(200);
    assert!(!history.to_string().contains("reservation_changed"), "{history}");
}

in_both_placements!(a_class_changes_and_keeps_its_number_names_and_notes);
async fn a_class_changes_and_keeps_its_number_names_and_notes(placement: Placement) {
    let office = Office::open(placement.server().await).await;
    let (server, olga) = (&office.server, &office.olga);
    let first = office.reserve_class().await;
    assert_eq!(first["seats"], json!(["A 1: 1-14", "A 2: 1-14"]));
    assert_eq!(first["price"]["amount"], 26 * 900 + 2000);
    office
        .post(&first, "notes", json!({"text": "By bus"}))
        .await
        .expect(201);
    let notes = office.notes(&first).await;
    let mut names = vec![Value::Null; 28];
    names[27] = json!("Teacher");
    let path = format!("{ORDERS}/{}/names", id(&first));
    assert_eq!(server.patch(&path, olga, json!({"names": names})).await.status, 204);

    // `B` and `Floor` have 30 places, so the class needs its own ones to grow there.
    let (mut order, other) = (first.clone(), date(server).await);
    let all_of_a = json!(["A 1: 1-16", "A 2: 1-16", "A 3: 1-16", "A 4: 1-16"]);
    #[rustfmt::skip] // one change a line
    let changes = [
        (json!({"tickets": class(24)}), json!(["A 1: 1-14", "A 2: 1-12"]), 24 * 900 + 2000),
        (json!({"tickets": class(62)}), all_of_a.clone(), 62 * 900 + 2000),
        (json!({"tickets": class(62), "sections": ["A"]}), all_of_a, 62 * 900 + 2000),
        (json!({"tickets": class(24), "sections": ["Floor"]}), json!(["26 × Floor"]), 24 * 500 + 1000),
        (json!({"tickets": class(27)}), json!(["29 × Floor"]), 27 * 500 + 1000),
        (json!({"sections": ["B"]}), json!(["B 1: 1-15", "B 2: 1-14"]), 27 * 700 + 1500),
        (json!({"tickets": class(28)}), json!(["B 1: 1-15", "B 2: 1-15"]), 28 * 700 + 1500),
        (json!({"event_id": other}), json!(["B 1: 1-15", "B 2: 1-15"]), 28 * 700 + 1500),
    ];
    for (request, seats, amount) in changes {
        order = office.change(&order, request).await;
        assert_eq!((&order["seats"], &order["price"]["amount"]), (&seats, &json!(amount)));
    }
    for field in ["number", "name", "email", "until"] {
        assert_eq!(order[field], first[field]);
    }
    assert_eq!((office.notes(&order).await, notes.len()), (notes, 1));
    let history = office.get(&order, "history").await.expect(200);
    let entries = history["history"].as_array().expect("a list");
    let count = |kind: &str| entries.iter().filter(|it| it["type"] == kind).count();
    assert_eq!(
        ["reserved", "confirmation", "reservation_changed"].map(count),
        [1, 1, 8]
    );
    let answers = office.read(format!("orders/{}/answers", id(&order))).await;
    assert_eq!(answers["tickets"][25]["name"], "Teacher");
    assert_eq!(office.list(&office.event).await, json!([]));
    assert_eq!(office.list(&other).await, json!([order]));

    let stale = office.post(&first, "reservation", json!({"tickets": class(1)})).await;
    assert_eq!(stale.error(), "ORDER_OVER");
    let replaced = office.get(&first, "history").await.expect(200);
    assert_eq!(replaced.to_string().matches("reservation_changed").count(), 1);
    office.post(&order, "pay", json!({"method": "free"})).await.expect(200);
    let paid = office.read(format!("orders/{}", id(&order))).await;
    assert_eq!(paid["price"]["amount"], 0);
    let late = office
        .post(&order, "reservation", json!({"event_id": office.event}))
        .await;
    assert_eq!(late.error(), "ORDER_IN_PAYMENT");
}

in_both_placements!(a_refused_change_leaves_the_reservation_as_it_is);
async fn a_refused_change_leaves_the_reservation_as_it_is(placement: Placement) {
    let office = Office::open(placement.server().await).await;
    let server = &office.server;
    let (order, other) = (office.reserve_class().await, date(server).await);
    for event in [&office.event, &other] {
        let sale = json!({"event_id": event, "seat_ids": ["B-1-1"]});
        server.post(ORDERS, &office.olga, sale).await.expect(201);
    }
    let taken = ["A-1-1", "A-2-14", "B-1-1"];
    #[rustfmt::skip] // one request a line
    let refusals = [
        (json!({"tickets": class(1), "seat_ids": taken}), "SEAT_TAKEN"),
        (json!({"tickets": class(1), "seat_ids": taken, "event_id": other}), "SEAT_TAKEN"),
        (json!({"tickets": class(28), "sections": ["B"], "until": office.in_days(30)}), "NOT_ENOUGH_SEATS"),
        (json!({"seat_ids": taken}), "FIELD_INVALID"),
        (json!({"tickets": class(63)}), "FIELD_INVALID"),
        (json!({"tickets": []}), "FIELD_INVALID"),
        (json!({"tickets": [{"ticket_type": "Pets", "count": 1}]}), "FIELD_INVALID"),
        (json!({"until": office.in_days(46)}), "FIELD_INVALID"),
        (json!({"until": office.in_days(2)}), "FIELD_INVALID"),
        (json!({"event_id": event_of(server, "stranger").await}), "FORBIDDEN"),
    ];
    for (request, error) in refusals {
        let refused = office.post(&order, "reservation", request.clone()).await;
        assert_eq!(refused.error(), error, "{request}");
        assert_eq!(office.list(&office.event).await, json!([order]));
    }
    assert_eq!(office.list(&other).await, json!([]));
    let voucher = format!("/api/v1/orders/{}/voucher", id(&order));
    let removed = server.post(&voucher, &office.olga, json!({"code": null})).await;
    removed.refused(409, "VOUCHER_NOT_FOR_SEATS");
    let stranger = server.token("stranger", "organizer").await;
    let path = format!("{ORDERS}/{}/reservation", id(&order));
    server.get(&path, &stranger).await.refused(404, "ORDER_UNKNOWN");
    let paid = office.post(&order, "pay", json!({"method": "cash"})).await.expect(200);
    assert_eq!(paid["ticket_ids"].as_array().map(Vec::len), Some(28));
}

in_both_placements!(an_extended_class_pays_its_invoice_weeks_later);
async fn an_extended_class_pays_its_invoice_weeks_later(placement: Placement) {
    let office = Office::open(placement.server().await).await;
    let (server, order) = (&office.server, office.reserve_class().await);
    let address = school();
    let request = json!({"address": address, "send_email": true});
    let refused = office.post(&order, "pro-forma-invoices", request.clone()).await;
    assert_eq!(refused.expect(422)["field"], "bank_details");
    let house = json!({"revision": 0, "face": {"bank_details": "Account 123"}});
    server.patch("/api/v1/house", &office.olga, house).await.expect(200);
    let issued = office
        .twice(&format!("{ORDERS}/{}/pro-forma-invoices", id(&order)), request, 201)
        .await;
    let number = issued["invoices"][0]["number"].as_str().expect("a number");
    let file = format!("reservation.pdf?invoice={number}");
    let pdf = office.get(&order, &file).await.bytes;
    assert!(pdf.starts_with(b"%PDF"));
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mails = mails["mails"].as_array().expect("a list");
    assert_eq!(mails.iter().filter(|it| it["to"] == TEACHER).count(), 2);
    assert!(mails.iter().any(|it| it["files"] == json!([format!("{number}.pdf")])));

    let moved = office.change(&order, json!({"sections": ["B"]})).await;
    assert_eq!(
        [&issued, &moved].map(|it| it["invoices"][0]["current"] == true),
        [true, false]
    );
    let order = office.change(&moved, json!({"until": office.in_days(40)})).await;
    assert_eq!(id(&order), id(&moved));
    server.backend.advance(30 * DAY_S * 1_000);
    let reminders = ReminderMails {
        context: server.context.clone(),
    };
    let due = reminders.due(10, &|_| true).ids;
    assert_eq!(due.len(), 1, "that of the replaced order is deleted");
    for reminder in due {
        assert!(matches!(reminders.message(reminder).await, Err(NoMessage::Never(_))));
    }

    let olga = server.token("olga", "organizer").await;
    let office = Office { olga, ..office };
    // An entry of the people's store deletes what has expired.
    office.post(&order, "notes", json!({"text": "Paid"})).await.expect(201);
    let receipts = || office.read(format!("orders/{}/receipts", id(&order)));
    assert_eq!(receipts().await["receipts"], json!([]));
    office
        .post(&order, "pay", json!({"method": "transfer"}))
        .await
        .expect(200);
    let after = receipts().await;
    assert_eq!(
        (&after["address"], &after["receipts"][0]["price"]),
        (&address, &order["price"])
    );
    assert!(office.get(&order, &file).await.bytes == pdf, "the invoice has changed");
}

#[tokio::test]
async fn earlier_versions_of_a_reservation_do_not_stay_in_the_caps() {
    let office = Office::open(TestServer::start().await).await;
    let server = &office.server;
    let used = || {
        let caps = People::caps(
            &|look| server.backend.read_people(&mut |it, _| look(it)),
            ledger::version::NEWEST,
        );
        let used = |name| caps.iter().find(|cap| cap.name == name).map(|cap| cap.used);
        ["customers", "house_customers", "reminders", "house_reminders"].map(used)
    };
    let mut order = office.reserve_class().await;
    for pupils in 20..24 {
        order = office.change(&order, json!({"tickets": class(pupils)})).await;
    }
    assert_eq!(used(), [Some(1); 4]);
    // The address gets an account, which the cancelled reservation must not reveal.
    server.sign_in(TEACHER).await;
    let path = format!("{ORDERS}/{}", id(&order));
    server.delete(&path, &office.olga).await.expect(200);
    assert_eq!(used(), [Some(0); 4]);
    let history = office.get(&order, "history").await.expect(200);
    assert!(!history.to_string().contains(TEACHER), "{history}");
}

#[tokio::test]
async fn a_paid_group_that_is_too_large_to_reseat_is_not_moved_in_part() {
    let office = Office::open(TestServer::start().await).await;
    let order = office.reserve_class().await;
    let row = |name: &'static str| (1..=11).map(move |seat| format!("{name}-{seat}"));
    let seats: Vec<_> = ["A-1", "A-2", "A-3"].into_iter().flat_map(row).collect();
    let order = office
        .change(&order, json!({"tickets": class(31), "seat_ids": seats}))
        .await;
    let paid = office.post(&order, "pay", json!({"method": "cash"})).await.expect(200);
    let tickets = paid["ticket_ids"].as_array().expect("a list").iter();
    let moves = tickets.zip(["A-4", "B-1", "B-2"].into_iter().flat_map(row));
    let moves: Vec<_> = moves
        .map(|(ticket, seat)| json!({"ticket_id": ticket, "seat_id": seat}))
        .collect();
    let request = json!({"seats": seats, "orders": [{"order_id": id(&order), "tickets": moves}]});
    let path = format!("/api/v1/events/{}/reseating/apply", office.event);
    let answer = office.server.post(&path, &office.olga, request).await;
    assert_eq!(answer.expect(200)["orders"][0]["status"], "refused");
    let after = office.read(format!("orders/{}", id(&order))).await;
    assert_eq!(after["ticket_ids"], paid["ticket_ids"]);
}

#[tokio::test]
async fn replaces_ends_only_reservations_that_earlier_releases_could_make() {
    let office = Office::open(TestServer::start().await).await;
    let (server, olga, event) = (&office.server, &office.olga, &office.event);
    let teacher = server.sign_in(TEACHER).await;
    let reserve = async |tickets: Value| {
        let until = office.in_days(20);
        let wanted = json!({"name": "7b", "email": TEACHER, "tickets": tickets, "until": until});
        let path = format!("/api/v1/events/{event}/reservations");
        server.post(&path, olga, wanted).await.expect(201)
    };
    let in_shop = async |order: &Value| {
        let wanted = json!({"event_id": event, "seat_ids": ["A-4-1"], "replaces": id(order)});
        server.post("/api/v1/seats/reserve", &teacher, wanted).await
    };
    let pair = reserve(json!([{"count": 2}])).await;
    in_shop(&pair).await.expect(201);
    assert_eq!(office.list(event).await, json!([]));

    let invoiced = reserve(json!([{"count": 2}])).await;
    let invoice = json!({"address": school(), "bank_details": "Account 123"});
    office.post(&invoiced, "pro-forma-invoices", invoice).await.expect(201);
    let large = reserve(json!([{"count": 17}])).await;
    for order in [invoiced, large, reserve(class(1)).await] {
        in_shop(&order).await.refused(409, "ORDER_NOT_REPLACEABLE");
        let wanted = json!({"event_id": event, "replaces": id(&order)});
        let at_counter = server.post(ORDERS, olga, wanted).await;
        at_counter.refused(409, "ORDER_NOT_REPLACEABLE");
    }
}

#[tokio::test]
async fn a_class_learns_of_a_new_date_and_gets_documents_that_name_its_free_ticket() {
    let office = Office::open(TestServer::start().await).await;
    let (server, order) = (&office.server, office.reserve_class().await);
    let order = office.change(&order, json!({"tickets": class(1)})).await;
    let mail = async |words: &str| {
        let mails = server.get("/dev/mails", "").await.expect(200);
        let mut all = mails["mails"].as_array().expect("a list").iter();
        let found = all.find(|it| it["subject"].to_string().contains(words));
        found.expect(words)["text"].to_string()
    };
    let event = format!("/api/v1/events/{}", office.event);
    let later = json!({"about": {"starts_at": "2999-02-01T19:00:00Z"}});
    server.patch(&event, &office.olga, later).await.expect(200);
    let notice = mail("Changed:").await;
    for words in ["February", "instead of", "stays valid", "reserved until"] {
        assert!(notice.contains(words), "{notice}");
    }

    let invoice = json!({"address": school(), "bank_details": "Account 123"});
    office.post(&order, "pro-forma-invoices", invoice).await.expect(201);
    office
        .post(&order, "pay", json!({"method": "transfer"}))
        .await
        .expect(200);
    let path = format!("/api/v1/orders/{}/receipt.xml", id(&order));
    let invoice = server.get(&path, &office.olga).await.bytes;
    let invoice = String::from_utf8_lossy(&invoice).into_owned();
    for text in [mail("tickets").await, invoice] {
        let counts = ["Adults", "Complimentary"].map(|name| text.matches(name).count());
        assert_eq!(counts, [1, 1], "{text}");
    }
}
