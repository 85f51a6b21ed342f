//! Goal: somebody at the counter or on the telephone gets seats whatever the online sale does, and the money in the
//! tills is known.

use std::time::Duration;

use payments::ProviderState;
use serde_json::{Value, json};
use test_server::server::example;
use test_server::{Placement, TestServer, in_both_placements};

pub const ORDERS: &str = "/api/v1/organizer/orders";

/// Two rows of ten seats for 50.00, of which the first is held back, before the online sale begins.
pub async fn event(server: &TestServer) -> String {
    event_of(server, "olga").await
}

pub async fn event_of(server: &TestServer, organizer: &str) -> String {
    let olga = server.token(organizer, "organizer").await;
    let mut request = example();
    request["opens_at"] = json!("2999-01-01T00:00:00Z");
    request["max_per_buyer"] = json!(1);
    request["max_per_order"] = json!(1);
    request["sections"] = json!([
        {"name": "A", "rows": 2, "seats_per_row": 10, "price": 5000, "blocked": ["A-1-1"]},
        {"name": "Floor", "capacity": 50, "price": 2000},
    ]);
    server.backend.placement().apply(&mut request);
    let created = server.post("/api/v1/events", &olga, request).await;
    let created = created.expect(201);
    created["event_id"].as_str().expect("an id").to_owned()
}

async fn takings(server: &TestServer, clerk: &str) -> Vec<(String, u64, u64, u64)> {
    let found = server
        .get("/api/v1/organizer/takings?since=2020-01-01T00:00:00Z", clerk)
        .await
        .expect(200);
    let lines = found["takings"].as_array().expect("a list").iter();
    let number = |line: &Value, field: &str| line[field].as_u64().expect("a number");
    lines
        .map(|line| {
            let method = line["method"].as_str().expect("a text").to_owned();
            let [taken, returned, payments] = ["taken", "returned", "payments"].map(|field| number(line, field));
            (method, taken, returned, payments)
        })
        .collect()
}

/// Waits until the till has this line only.
async fn has_taken(server: &TestServer, clerk: &str, line: (String, u64, u64, u64)) {
    for _ in 0..1_000 {
        if takings(server, clerk).await == [line.clone()] {
            return;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    assert_eq!(takings(server, clerk).await, [line]);
}

#[tokio::test]
async fn the_box_office_waits_for_the_pause_of_a_repair_but_not_for_an_organizers() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let sale = format!("/api/v1/events/{event}/sale");
    let change = async |action: &str| {
        let request = json!({"action": action});
        server.patch(&sale, &olga, request).await.expect(200);
    };
    let reserve = async |seat: &str| {
        let want = json!({"event_id": event, "seat_ids": [seat]});
        server.keyed(ORDERS, &olga, seat, want).await
    };
    change("open").await;
    let id = catalogue::text::parse_event(&event).expect("an id");
    let repair = async |text: &str| {
        let findings = vec![catalogue::repairs::Finding {
            text: text.to_owned(),
            measure: Some(ledger::repair::Measure::Pause { event: id }),
        }];
        let pause = catalogue::CatalogueCommand::RecordFindings { findings };
        let backend = &server.context.backend;
        let paused = backend.propose_own_change(pause, Duration::from_secs(5));
        assert!(paused.await.expect("an answer").outcome.is_ok());
    };
    repair("paused").await;
    reserve("A-1-2").await.refused(409, "SALE_PAUSED");

    change("resume").await;
    reserve("A-1-3").await.expect(201);
    change("open").await;
    change("pause").await;
    reserve("A-1-4").await.expect(201);

    change("close").await;
    repair("paused after the sale").await;
    reserve("A-2-1").await.refused(409, "SALE_PAUSED");
    let live = format!("/api/v1/events/{event}/live");
    assert_eq!(server.get(&live, &olga).await.expect(200)["sale"], "paused");
    change("resume").await;
    assert_eq!(server.get(&live, &olga).await.expect(200)["sale"], "closed");
    reserve("A-2-2").await.expect(201);
}

#[tokio::test]
async fn the_opening_of_a_scheduled_sale_can_move_during_the_pause_of_a_repair() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let id = catalogue::text::parse_event(&event).expect("an id");
    let findings = vec![catalogue::repairs::Finding {
        text: "paused".to_owned(),
        measure: Some(ledger::repair::Measure::Pause { event: id }),
    }];
    let pause = catalogue::CatalogueCommand::RecordFindings { findings };
    let backend = &server.context.backend;
    let paused = backend.propose_own_change(pause, Duration::from_secs(5));
    assert!(paused.await.expect("an answer").outcome.is_ok());

    let path = format!("/api/v1/events/{event}");
    let moved = json!({"opens_at": "2998-01-01T00:00:00Z"});
    server.patch(&path, &olga, moved).await.expect(200);
    let (sale, resume) = (format!("{path}/sale"), json!({"action": "resume"}));
    let resumed = server.patch(&sale, &olga, resume).await.expect(200);
    assert_eq!(resumed["sale"], "scheduled");
}

in_both_placements!(people_pay_in_cash_before_the_online_sale_begins);
async fn people_pay_in_cash_before_the_online_sale_begins(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-1", "A-1-2", "A-2-1"]});
    let order = server.keyed(ORDERS, &olga, "first", want.clone()).await;
    let order = order.expect(201);
    let again = server.keyed(ORDERS, &olga, "first", want).await.expect(201);
    assert_eq!(order["order_id"], again["order_id"], "a repeated request");
    assert_eq!(order["price"]["amount"], 15_000);
    let id = order["order_id"].as_str().expect("an id");
    let pay = format!("{ORDERS}/{id}/pay");
    let cheap = json!({"method": "cash", "price": {"amount": 100}});
    let refused = server.post(&pay, &olga, cheap).await;
    refused.refused(409, "PRICE_CHANGED");
    let by = |method: &str| json!({ "method": method });
    let refused = server.post(&pay, &olga, by("gold")).await;
    assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], "method");
    for _ in 0..2 {
        let paid = server.post(&pay, &olga, by("cash")).await.expect(200);
        assert_eq!(paid["ticket_ids"].as_array().map(Vec::len), Some(3));
    }
    assert_eq!(server.gateway.count(ProviderState::Captured), 0, "no provider is asked");
    has_taken(&server, &olga, ("cash".to_owned(), 15_000, 0, 1)).await;

    // One comes back with a ticket.
    let own = format!("/api/v1/orders/{id}");
    let shown = server.get(&own, &olga).await.expect(200);
    let back = json!({"ticket_ids": [shown["ticket_ids"][0]]});
    server.post(&format!("{own}/refund"), &olga, back).await.expect(202);
    has_taken(&server, &olga, ("cash".to_owned(), 15_000, 5_000, 1)).await;
    // Then the rest.
    server
        .post(&format!("{own}/refund"), &olga, json!({}))
        .await
        .expect(202);
    has_taken(&server, &olga, ("cash".to_owned(), 15_000, 15_000, 1)).await;
}

in_both_placements!(a_school_reserves_by_telephone_and_pays_by_transfer);
async fn a_school_reserves_by_telephone_and_pays_by_transfer(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let until = server.now_s() + 20 * 86_400;
    let until = jiff::Timestamp::from_second(until as i64).expect("a time");
    let want = json!({
        "event_id": event, "general_admission": [{"section": "Floor", "count": 16}],
        "email": "office@school.example", "name": "Hill School", "until": until.to_string(),
    });
    let order = server.post(ORDERS, &olga, want.clone()).await.expect(201);
    let held_until = order["held_until"].as_str().expect("a time");
    assert_eq!(held_until.parse::<jiff::Timestamp>().ok(), Some(until));
    let found = server.get(&format!("{ORDERS}?text=hill"), &olga).await;
    let found = found.expect(200);
    assert_eq!(found["orders"][0]["order_id"], order["order_id"]);
    assert_eq!(found["orders"][0]["status"], "pending");
    let id = order["order_id"].as_str().expect("an id");
    let paid = json!({"method": "transfer"});
    let paid = server.post(&format!("{ORDERS}/{id}/pay"), &olga, paid).await;
    assert_eq!(paid.expect(200)["status"], "paid");

    for (field, change) in [
        ("email", json!({"email": "no address"})),
        ("name", json!({"name": "a\nb"})),
        ("until", json!({"until": "2999-01-01T00:00:00Z"})),
        ("until", json!({"until": "tomorrow"})),
        ("event_id", json!({"event_id": "0"})),
    ] {
        let mut request = want.clone();
        for (name, value) in change.as_object().expect("fields") {
            request[name] = value.clone();
        }
        let refused = server.post(ORDERS, &olga, request).await;
        let refused = refused.json();
        assert_eq!(refused["field"], field, "{refused}");
    }
}

in_both_placements!(tickets_are_given_away_and_only_the_house_does_it);
async fn tickets_are_given_away_and_only_the_house_does_it(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-1"]});
    for (who, role) in [("ann", "buyer"), ("otto", "organizer")] {
        let stranger = server.token(who, role).await;
        let refused = server.post(ORDERS, &stranger, want.clone()).await;
        assert_eq!(refused.status, 403, "{refused:?}");
    }
    let order = server.post(ORDERS, &olga, want).await.expect(201);
    let id = order["order_id"].as_str().expect("an id");
    let free = json!({"method": "free"});
    let given = server.post(&format!("{ORDERS}/{id}/pay"), &olga, free).await;
    assert_eq!(given.expect(200)["status"], "paid");
    let own = format!("/api/v1/orders/{id}");
    let shown = server.get(&own, &olga).await.expect(200);
    assert_eq!(shown["price"]["amount"], 0);
    assert_eq!(takings(&server, &olga).await, []);

    // Nobody pays online with what the counter writes down.
    let ann = server.token("ann", "buyer").await;
    let open = server.placed_event(|_| ()).await;
    let want = json!({"event_id": open, "best_available": {"count": 1}});
    let order = server.post("/api/v1/seats/reserve", &ann, want).await;
    let order = order.expect(201);
    let id = order["order_id"].as_str().expect("an id");
    let forged = json!({"payment_method": "office:cash:00000000000000000000000000000001"});
    let pay = format!("/api/v1/orders/{id}/pay");
    let refused = server.post(&pay, &ann, forged).await;
    refused.refused(422, "FIELD_INVALID");
}

in_both_placements!(names_of_guests_stand_on_tickets_that_are_only_printed);
async fn names_of_guests_stand_on_tickets_that_are_only_printed(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let want = |names: Value| json!({"event_id": event, "seat_ids": ["A-1-2", "A-1-3"], "names": names});
    for (names, field) in [
        (json!(["Noor", "Jan", "Meike"]), "names"),
        (json!(["Noor", "two\nlines"]), "names[1]"),
    ] {
        let refused = server.post(ORDERS, &olga, want(names)).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], field);
    }
    let names = ["=Noor Haddad", "Jan Östberg"];
    let order = server.post(ORDERS, &olga, want(json!(names))).await;
    let order = order.expect(201);
    let id = order["order_id"].as_str().expect("an id");
    let free = json!({"method": "free"});
    let pay = format!("{ORDERS}/{id}/pay");
    server.post(&pay, &olga, free).await.expect(200);
    let own = format!("/api/v1/orders/{id}");
    let shown = server.get(&own, &olga).await.expect(200);
    // Names go with their tickets to other seats.
    let ticket = json!({"ticket_id": shown["ticket_ids"][1], "seat_id": "A-2-5"});
    let moved = json!({ "tickets": [ticket] });
    let path = format!("{ORDERS}/{id}/move");
    server.post(&path, &olga, moved).await.expect(200);
    let list = format!("/api/v1/organizer/lists/attendees?events={event}");
    let list = server.get(&list, &olga).await.expect(200);
    let columns = list["columns"].as_array().expect("columns");
    let at = columns.iter().position(|column| column["id"] == "name");
    let at = at.expect("a column for names");
    let lines = list["lines"].as_array().expect("lines").iter();
    let named: Vec<&Value> = lines.map(|line| &line[at]).collect();
    assert_eq!(named, names);
    let doors = format!("/api/v1/events/{event}/attendees");
    let doors = server.get(&doors, &olga).await.expect(200);
    assert!(doors.to_string().contains("=Noor Haddad"), "{doors}");
}

in_both_placements!(a_clerk_changes_only_unpaid_orders_of_the_own_box_office);
async fn a_clerk_changes_only_unpaid_orders_of_the_own_box_office(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let stranger = server.token("stranger", "organizer").await;
    server.open_sale(&event, &olga).await;
    let ann = server.sign_in("ann@example.org").await;
    let floor = json!([{"section": "Floor", "count": 1}]);
    let want = json!({"event_id": event, "general_admission": floor});
    let online = server.post("/api/v1/seats/reserve", &ann, want).await.expect(201);
    let want = json!({"event_id": event, "seat_ids": ["A-1-1"], "general_admission": floor});
    let mut held = server.post(ORDERS, &olga, want).await.expect(201);
    for (order, clerk, status) in [(&online, &olga, 403), (&held, &stranger, 404)] {
        let id = order["order_id"].as_str().expect("an id");
        for (part, body) in [("credit", json!({"spend": true})), ("voucher", json!({"code": "ANY"}))] {
            let path = format!("/api/v1/orders/{id}/{part}");
            server.post(&path, clerk, body).await.expect(status);
        }
    }

    let replace = |order: &Value, event: &str, email: &str| json!({"event_id": event, "replaces": order["order_id"], "email": email});
    let refused = server.post(ORDERS, &olga, replace(&online, &event, "")).await;
    refused.refused(403, "FORBIDDEN");
    let theirs = event_of(&server, "stranger").await;
    let refused = server.post(ORDERS, &stranger, replace(&held, &theirs, "")).await;
    refused.refused(404, "ORDER_UNKNOWN");
    // Ann has her home in the shard of the floor.
    for email in ["ben@example.org", "ann@example.org"] {
        let named = server
            .post(ORDERS, &olga, replace(&held, &event, email))
            .await
            .expect(201);
        assert_eq!(named["seats"], held["seats"]);
        let again = server.post(ORDERS, &olga, replace(&held, &event, "")).await;
        again.refused(409, "ORDER_OVER");
        held = named;
    }
}
