//! Goal: publishing, series, guest lists and reseating do each item once however often they are sent, report every
//! item, and change nothing if the request is invalid or not allowed.

use std::sync::atomic::Ordering;

use serde_json::{Value, json};
use test_server::server::example;
use test_server::{Placement, TestServer, in_both_placements};

use crate::houses::{invite, name, organizer};

struct House {
    server: TestServer,
    token: String,
    event: String,
}

impl House {
    async fn open() -> Self {
        Self::placed(Placement::OneShard).await
    }

    /// An event with three rows of 20 seats, and a standing section for two.
    async fn placed(placement: Placement) -> Self {
        let server = placement.server().await;
        let event = server.placed_event(|event| {
            event["sections"] = json!([
                {"name": "A", "rows": 3, "seats_per_row": 20, "price": 5000},
                {"name": "Floor", "capacity": 2, "price": 3000},
            ]);
        });
        let event = format!("/api/v1/events/{}", event.await);
        let token = server.token("olga", "organizer").await;
        Self { server, token, event }
    }

    /// Sends a request to a route of the event.
    async fn post(&self, route: &str, key: &str, body: &Value) -> Value {
        let path = format!("{}/{route}", self.event);
        let answer = self.server.keyed(&path, &self.token, key, body.clone());
        answer.await.expect(200)
    }

    async fn get(&self, path: &str) -> Value {
        self.server.get(path, &self.token).await.expect(200)
    }

    async fn count(&self, state: &str) -> Value {
        self.get(&self.event).await["counts"][state].clone()
    }

    /// Numbers of events and of drafts.
    async fn events_and_drafts(&self) -> (usize, usize) {
        let events = self.get("/api/v1/organizer/events").await;
        let drafts = self.get("/api/v1/drafts").await;
        (items(&events["events"]).len(), items(&drafts["drafts"]).len())
    }

    /// Returns the path that publishes the draft.
    async fn draft(&self, event: Value) -> String {
        let draft = self
            .server
            .post("/api/v1/drafts", &self.token, json!({ "event": event }));
        let draft = draft.await.expect(201);
        let id = draft["draft_id"].as_str().expect("an id");
        format!("/api/v1/drafts/{id}/publish")
    }

    /// The next proposal to any shard gets no answer.
    fn lose_next_proposal(&self) {
        self.server.backend.loses_next_proposal.store(true, Ordering::SeqCst);
    }
}

fn items(list: &Value) -> &[Value] {
    list.as_array().expect("a list")
}

/// The status of each item, with the code of its refusal.
fn statuses(list: &Value) -> Vec<String> {
    let status = |item: &Value| {
        let words = [&item["status"], &item["refusal"]["error"]].map(Value::as_str);
        words.into_iter().flatten().collect::<Vec<_>>().join(" ")
    };
    items(list).iter().map(status).collect()
}

fn row(row: u8, count: u8) -> Vec<String> {
    (1..=count).map(|seat| format!("A-{row}-{seat}")).collect()
}

fn guest(name: &str) -> Value {
    json!({"name": name, "email": format!("{name}@example.org")})
}

#[tokio::test]
async fn a_draft_is_published_once_and_only_at_the_reviewed_revision() {
    let house = House::open().await;
    let publish = async |path: &str, revision: u64| {
        let request = json!({ "revision": revision });
        house.server.post(path, &house.token, request).await
    };
    let incomplete = house.draft(json!({"name": "Antigone"})).await;
    let refused = publish(&incomplete, 1).await.refused(422, "FIELD_INVALID");
    assert_eq!(refused["field"], "venue");
    let draft = house.draft(example()).await;
    publish(&draft, 2).await.refused(409, "DRAFT_CHANGED");
    assert_eq!(house.events_and_drafts().await, (1, 2));

    let event = publish(&draft, 1).await.expect(201);
    assert_eq!(publish(&draft, 1).await.expect(201), event);
    assert_eq!(house.events_and_drafts().await, (2, 1));
    let otto = house.server.token("otto", "organizer").await;
    let foreign = house.server.post(&draft, &otto, json!({"revision": 1}));
    foreign.await.refused(404, "DRAFT_UNKNOWN");
}

#[tokio::test]
async fn publishing_finishes_after_the_event_was_created_and_the_draft_remained() {
    let house = House::open().await;
    let (server, token) = (&house.server, &house.token);
    let path = house.draft(example()).await;
    let draft = house.get(path.trim_end_matches("/publish")).await;
    let key = draft["publish_key"].as_str().expect("a key");
    let created = server.keyed("/api/v1/events", token, key, example()).await;
    let published = server.post(&path, token, json!({"revision": 1})).await;
    assert_eq!(published.expect(201), created.expect(201));
    assert_eq!(house.events_and_drafts().await, (2, 0));
}

#[tokio::test]
async fn each_date_of_a_series_becomes_one_event() {
    let house = House::open().await;
    let dates = ["2030-03-06T20:00:00Z", "2030-03-07T20:00:00Z"];
    let unpublished = json!({"dates": dates[..1], "batch_key": "spring"});
    let drafts = house.post("series", "1", &unpublished).await;
    assert!(drafts["dates"][0]["draft_id"].is_string(), "{drafts}");
    assert_eq!(house.events_and_drafts().await, (1, 1));

    let series = json!({"dates": dates, "batch_key": "spring", "publish": true});
    let published = house.post("series", "2", &series).await;
    assert_eq!(statuses(&published["dates"]), ["done", "done"]);
    assert!(published["dates"][1]["event_id"].is_string(), "{published}");
    assert_eq!(house.post("series", "3", &series).await, published);
    assert_eq!(house.events_and_drafts().await, (3, 0));

    let keyed = json!({"dates": ["2030-04-01T20:00:00Z"], "publish": true});
    let first = house.post("series", "4", &keyed).await;
    assert_eq!(house.post("series", "4", &keyed).await, first);
    assert_eq!(house.events_and_drafts().await, (4, 0));
}

#[tokio::test]
async fn a_date_that_cannot_be_published_stays_a_draft() {
    let house = House::open().await;
    let about = json!({"about": {"starts_at": "2029-01-01T20:00:00Z", "sale_ends_at": "2029-01-01T19:00:00Z"}});
    let changed = house.server.patch(&house.event, &house.token, about);
    changed.await.expect(200);
    // The sale of the first date would end before it opens.
    let dates = ["2030-03-06T20:00:00Z", "2030-05-06T20:00:00Z"];
    let series = json!({"dates": dates, "opens_at": "2030-04-01T10:00:00Z", "publish": true});
    let answer = house.post("series", "1", &series).await;
    assert_eq!(statuses(&answer["dates"]), ["refused FIELD_INVALID", "done"]);
    assert_eq!(answer["dates"][0]["refusal"]["field"], "about.sale_ends_at");
    assert!(answer["dates"][0]["draft_id"].is_string(), "{answer}");
    assert_eq!(house.events_and_drafts().await, (2, 1));
}

in_both_placements!(each_guest_gets_one_ticket_also_after_a_lost_answer);
async fn each_guest_gets_one_ticket_also_after_a_lost_answer(placement: Placement) {
    let house = House::placed(placement).await;
    let mut guests = vec![json!({"name": "Noor"}); 17];
    guests.insert(0, guest("ann"));
    let list = json!({"guests": guests, "seat_ids": row(1, 18)});
    house.lose_next_proposal();
    let first = house.post("guest-list", "1", &list).await;
    let expected = ["unfinished OUTCOME_UNKNOWN", "done", "done"];
    assert_eq!(statuses(&first["orders"]), expected);
    let again = house.post("guest-list", "1", &list).await;
    assert_eq!(statuses(&again["orders"]), ["done"; 3]);
    let tickets = |answer: &Value| answer["orders"][1]["order"]["ticket_ids"].clone();
    assert_eq!(tickets(&again), tickets(&first));
    let printed = &again["orders"][1];
    assert_eq!(
        (&printed["first_guest"], &printed["guest_count"]),
        (&json!(1), &json!(16))
    );
    assert_eq!(items(&printed["order"]["ticket_ids"]).len(), 16);
    assert_eq!(printed["order"]["price"]["amount"], 0);
    assert_eq!(again["orders"][2]["order"]["seats"][0]["seat_id"], "A-1-18");
    assert_eq!(house.count("sold").await, 18);

    // The repetition finds its orders although the section is full.
    let list = json!({"guests": [guest("ben"), guest("cleo"), guest("dora")], "sections": ["Floor"]});
    for _ in 0..2 {
        let answer = house.post("guest-list", "2", &list).await;
        let expected = ["done", "done", "refused NOT_ENOUGH_SEATS"];
        assert_eq!(statuses(&answer["orders"]), expected);
    }
    assert_eq!(house.count("sold").await, 20);
}

in_both_placements!(a_guest_with_a_quantity_gets_consecutive_seats);
async fn a_guest_with_a_quantity_gets_consecutive_seats(placement: Placement) {
    let house = House::placed(placement).await;
    let file = json!({"guests": [{"name": "Noor +2"}, guest("ann")]});
    let read = house.post("guest-list/preview", "1", &file).await;
    let list = json!({"guests": read["guests"], "seat_ids": row(1, 4)});
    for _ in 0..2 {
        let issued = house.post("guest-list", "2", &list).await;
        assert_eq!(items(&issued["orders"][0]["order"]["ticket_ids"]).len(), 3);
        assert_eq!(issued["orders"][1]["order"]["seats"][0]["seat_id"], "A-1-4");
    }
    assert_eq!(house.count("sold").await, 4);
}

in_both_placements!(an_edited_guest_list_issues_no_second_ticket);
async fn an_edited_guest_list_issues_no_second_ticket(placement: Placement) {
    let house = House::placed(placement).await;
    let noor = json!({"name": "Noor"});
    let lists = [
        (json!([guest("ann")]), vec!["done"], 1),
        (json!([guest("ann"), noor]), vec!["done", "done"], 2),
        (
            json!([guest("ann"), noor, {"name": "Tove"}]),
            vec!["done", "refused IDEMPOTENCY_KEY_REUSED"],
            2,
        ),
    ];
    for (number, (guests, expected, sold)) in lists.into_iter().enumerate() {
        let list = json!({"guests": guests, "batch_key": "premiere"});
        let answer = house.post("guest-list", &number.to_string(), &list).await;
        assert_eq!(statuses(&answer["orders"]), expected);
        assert_eq!(house.count("sold").await, sold);
    }
}

in_both_placements!(a_row_is_blocked_and_each_order_is_moved_once);
async fn a_row_is_blocked_and_each_order_is_moved_once(placement: Placement) {
    let house = House::placed(placement).await;
    let guests = [guest("ann"), guest("ben"), guest("cleo")];
    let list = json!({"guests": guests, "seat_ids": ["A-1-1", "A-1-2", "A-2-2"]});
    let issued = house.post("guest-list", "1", &list).await;
    let order = |number: usize, seat: &str| {
        let order = &issued["orders"][number]["order"];
        let ticket = json!({"ticket_id": order["ticket_ids"][0], "seat_id": seat});
        json!({"order_id": order["order_id"], "tickets": [ticket]})
    };
    let request = json!({"seats": row(1, 20), "orders": [order(0, "A-2-1"), order(1, "A-2-2")]});
    let blocked = house.count("blocked").await.as_u64().expect("a number");
    let moved = house.post("reseating/apply", "2", &request).await;
    assert_eq!(statuses(&moved["orders"]), ["done", "refused SEAT_TAKEN"]);
    assert_eq!(house.count("blocked").await, blocked + 19);
    let id = moved["orders"][0]["order_id"].as_str().expect("an id");
    let path = format!("/api/v1/orders/{id}");
    let once = house.get(&path).await;
    assert_eq!(once["seats"][0]["seat_id"], "A-2-1");
    assert_eq!(house.post("reseating/apply", "3", &request).await, moved);
    assert_eq!(house.get(&path).await["ticket_ids"], once["ticket_ids"]);

    // The same house has another event with these seats.
    let other = house.server.placed_event(|_| ()).await;
    let path = format!("/api/v1/events/{other}/reseating/apply");
    let request = json!({"seats": ["A-1-2"], "orders": [order(1, "A-3-1")]});
    let answer = house.server.post(&path, &house.token, request).await;
    assert_eq!(statuses(&answer.expect(200)["orders"]), ["refused ORDER_UNKNOWN"]);
}

#[tokio::test]
async fn invalid_and_forbidden_requests_change_nothing() {
    let house = House::open().await;
    let (server, olga) = (&house.server, &house.token);
    name(server, olga, "Old Theatre").await;
    invite(server, olga, "gus@example.org", "gate").await;
    let member = organizer(server, "gus@example.org").await;
    let stranger = server.token("otto", "organizer").await;
    let draft = house.draft(example()).await;
    let [series, guests, apply] =
        ["series", "guest-list", "reseating/apply"].map(|route| format!("{}/{route}", house.event));
    let (date, ann) = ("2030-03-06T20:00:00Z", guest("ann"));
    let id = "00000000-0000-8001-8000-000000000000";
    let to = |seat: &str| json!({"order_id": id, "tickets": [{"ticket_id": id, "seat_id": seat}]});
    let moves = |orders: &[Value]| json!({"seats": ["A-1-1"], "orders": orders});
    #[rustfmt::skip] // one case a line
    let invalid = [
        (&draft, json!({"revision": 0}), "revision"),
        (&series, json!({"dates": []}), "dates"),
        (&series, json!({"dates": vec![date; 61]}), "dates"),
        (&series, json!({"dates": [date, "soon"]}), "dates[1]"),
        (&series, json!({"dates": [date, date]}), "dates[1]"),
        (&series, json!({"dates": [date], "opens_at": "soon"}), "opens_at"),
        (&series, json!({"dates": [date], "batch_key": ""}), "batch_key"),
        (&guests, json!({"guests": []}), "guests"),
        (&guests, json!({"guests": [{"name": "Ben", "quantity": 0}]}), "guests[0].quantity"),
        (&guests, json!({"guests": vec![json!({"name": "Ben", "quantity": 16}); 13]}), "guests"),
        (&format!("{guests}/preview?columns=0:name"), json!({}), "columns"),
        (&guests, json!({"guests": vec![&ann; 201]}), "guests"),
        (&guests, json!({"guests": [ann, {"name": ""}]}), "guests[1].name"),
        (&guests, json!({"guests": [ann, {"name": "Ben", "email": "ben@"}]}), "guests[1].email"),
        (&guests, json!({"guests": [ann, ann], "seat_ids": ["A-1-1"]}), "seat_ids"),
        (&guests, json!({"guests": [ann, ann], "seat_ids": ["A-1-1", "A-9-1"]}), "seat_ids[1]"),
        (&guests, json!({"guests": [ann, ann], "seat_ids": ["A-1-1", "A-1-1"]}), "seat_ids[1]"),
        (&guests, json!({"guests": [ann], "seat_ids": ["A-1-1"], "sections": ["A"]}), "sections"),
        (&guests, json!({"guests": [ann], "sections": ["A", "Z"]}), "sections[1]"),
        (&apply, json!({"seats": [], "orders": []}), "seats"),
        (&apply, json!({"seats": ["A-1-1", "A-9-1"], "orders": []}), "seats[1]"),
        (&apply, moves(&[to("A-9-1")]), "orders[0].tickets[0].seat_id"),
        (&apply, moves(&[to("A-1-1")]), "orders[0].tickets[0].seat_id"),
        (&apply, moves(&[to("A-2-1"), to("A-2-2")]), "orders[1].order_id"),
        (&apply, moves(&[json!({"order_id": id, "tickets": []})]), "orders[0].tickets"),
    ];
    // The email with the invitation is recorded in the background.
    tokio::time::sleep(std::time::Duration::from_millis(50)).await;
    server.backend.freeze();
    let mut before = server.backend.copy();
    for (path, body, field) in invalid {
        let refused = server.post(path, olga, body).await.expect(422);
        assert_eq!(refused["field"], field, "{path}: {refused}");
    }
    for (path, body) in [
        (&series, json!({"dates": [date]})),
        (&guests, json!({"guests": [ann]})),
        (&format!("{guests}/preview"), json!({"guests": [ann]})),
        (&apply, moves(&[])),
    ] {
        let refused = server.post(path, &stranger, body.clone()).await;
        refused.refused(403, "FORBIDDEN");
        let refused = server.post(path, &member, body).await;
        refused.refused(403, "ROLE_MISSING");
    }
    for token in [&stranger, &member] {
        let refused = server.post(&draft, token, json!({"revision": 1})).await;
        refused.refused(404, "DRAFT_UNKNOWN");
    }
    assert!(server.backend.unchanged_since(&mut before));
}
