//! Goal: a reservation ends with its event at the latest, is at one event after any moves, and is renewed after its
//! expiry.

use std::time::Duration;

use catalogue::backend::Shards;
use catalogue::text;
use ledger::{Command, Timestamp};
use serde_json::{Value, json};
use test_server::server::Answer;
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::{becomes, event};
use crate::box_office::ORDERS;
use crate::finding_orders::found;
use crate::issued_documents::tax;

const DAY_MS: u64 = 86_400_000;

struct Office {
    server: TestServer,
    opened_at: Timestamp,
}

fn id(order: &Value) -> &str {
    order["order_id"].as_str().expect("an id")
}

fn school() -> Value {
    json!({"company": "Hill School", "address": "Mill Lane 1", "postcode": "54321", "town": "Lindhaven", "country": "DE"})
}

impl Office {
    fn open(server: TestServer) -> Self {
        let opened_at = Timestamp(server.now_s() * 1_000);
        Self { server, opened_at }
    }

    fn day(&self, number: u64) -> String {
        text::time(self.opened_at.plus_ms(number * DAY_MS))
    }

    /// The times of an event that ends on this day.
    fn until_day(&self, number: u64) -> Value {
        json!({"starts_at": self.day(number - 1), "ends_at": self.day(number)})
    }

    /// A new one each time, because tokens expire.
    async fn clerk(&self) -> String {
        self.server.token("olga", "organizer").await
    }

    async fn date(&self, about: Value, currency: &str) -> String {
        let change = |event: &mut Value| {
            event["about"] = about;
            event["currency"] = json!(currency);
            event["opens_at"] = json!("2020-01-01T00:00:00Z");
            event["release_window_seconds"] = json!(0);
        };
        event(&self.server, change).await
    }

    async fn reserve(&self, event: &str, name: &str, seats: [&str; 2], day: u64) -> Value {
        let wanted = json!({"name": name, "tickets": [{"count": 2}], "seat_ids": seats, "until": self.day(day)});
        let path = format!("/api/v1/events/{event}/reservations");
        let clerk = self.clerk().await;
        self.server.post(&path, &clerk, wanted).await.expect(201)
    }

    async fn post(&self, order: &Value, route: &str, request: Value) -> Answer {
        let path = format!("{ORDERS}/{}/{route}", id(order));
        self.server.post(&path, &self.clerk().await, request).await
    }

    async fn show(&self, order: &Value) -> Value {
        let path = format!("{ORDERS}/{}/reservation", id(order));
        let clerk = self.clerk().await;
        self.server.get(&path, &clerk).await.expect(200)
    }

    async fn list(&self, event: &str) -> Vec<Value> {
        let path = format!("/api/v1/events/{event}/reservations");
        let list = self.server.get(&path, &self.clerk().await).await;
        let list = list.expect(200)["reservations"].take();
        serde_json::from_value(list).expect("a list")
    }

    /// Lets the order expire, and the ledger forget it as a closed order.
    async fn let_expire(&self, order: &Value) {
        let (backend, path) = (&self.server.backend, format!("/api/v1/orders/{}", id(order)));
        backend.advance(2 * DAY_MS);
        becomes(&self.server, &path, &self.clerk().await, "expired").await;
        backend.advance(DAY_MS);
        let order = text::parse_order(id(order)).expect("an id");
        let tick = backend.propose(order.home(), Command::Tick, Duration::from_secs(1));
        tick.await.expect("a leader");
        assert!(backend.read_ledger(order.home(), |it| it.closed_order(order).is_none()));
    }
}

in_both_placements!(a_late_transfer_is_matched_with_its_expired_reservation);
async fn a_late_transfer_is_matched_with_its_expired_reservation(placement: Placement) {
    let office = Office::open(placement.server().await);
    let event = office.date(office.until_day(30), "EUR").await;
    let seats = ["A-2-1", "A-2-2"];
    let order = office.reserve(&event, "Hill School", seats, 1).await;
    let invoice = json!({"address": school(), "bank_details": "Account 123"});
    let invoiced = office.post(&order, "pro-forma-invoices", invoice).await;
    let invoice = invoiced.expect(201)["invoices"][0]["number"].take();
    office.let_expire(&order).await;

    let (server, clerk) = (&office.server, office.clerk().await);
    let number = order["number"].as_str().expect("a number");
    let path = |order: &Value| format!("/api/v1/orders/{}", id(order));
    for text in [number, "Hill", id(&order)] {
        assert_eq!(found(server, &clerk, text).await, [path(&order)], "{text}");
    }
    let stranger = server.token("stranger", "organizer").await;
    assert!(found(server, &stranger, number).await.is_empty());
    assert_eq!(office.show(&order).await["status"], "expired");
    assert!(office.list(&event).await.is_empty());
    let undated = office.post(&order, "reservation", json!({})).await;
    assert_eq!(undated.error(), "HOLD_EXPIRED");

    let renewal = json!({"until": office.day(10)});
    let route = format!("{ORDERS}/{}/reservation", id(&order));
    let renew = |key| server.keyed(&route, &clerk, key, renewal.clone());
    let renewed = renew("first").await.expect(200);
    assert_eq!(renew("first").await.expect(200), renewed);
    assert_eq!(renew("second").await.error(), "HOLD_EXPIRED");
    for field in ["number", "name", "seats", "price"] {
        assert_eq!(renewed[field], order[field], "{field}");
    }
    assert_eq!(renewed["invoices"][0]["number"], invoice);
    let paid = office.post(&renewed, "pay", json!({"method": "transfer"}));
    assert_eq!(paid.await.expect(200)["status"], "paid");
    let shown = server.get(&path(&renewed), &clerk).await.expect(200);
    assert_eq!(shown["money"]["paid"]["amount"], 10_000);
    assert_eq!(found(server, &clerk, number).await, [path(&renewed)]);
}

in_both_placements!(a_renewal_takes_no_seats_of_others);
async fn a_renewal_takes_no_seats_of_others(placement: Placement) {
    let office = Office::open(placement.server().await);
    let event = office.date(office.until_day(30), "EUR").await;
    let order = office.reserve(&event, "7b", ["A-2-1", "A-2-2"], 1).await;
    office.let_expire(&order).await;
    let other = office.reserve(&event, "8a", ["A-2-2", "A-2-3"], 9).await;

    let mut renewal = json!({"until": office.day(10)});
    let refused = office.post(&order, "reservation", renewal.clone()).await;
    assert_eq!(refused.error(), "SEAT_TAKEN");
    assert_eq!(office.show(&order).await["status"], "expired");
    renewal["sections"] = json!(["B"]);
    let renewed = office.post(&order, "reservation", renewal).await;
    let renewed = renewed.expect(200);
    assert_eq!(renewed["price"]["amount"], 6_000);
    assert_eq!(office.list(&event).await, [other, renewed]);
}

in_both_placements!(no_reservation_outlasts_its_event);
async fn no_reservation_outlasts_its_event(placement: Placement) {
    let office = Office::open(placement.server().await);
    let near = office.date(office.until_day(4), "EUR").await;
    let far = office.date(office.until_day(30), "EUR").await;
    let (front, back) = (["B-1-1", "B-1-2"], ["B-2-1", "B-2-2"]);
    let new = office.reserve(&near, "7a", front, 25).await;
    assert_eq!(new["until"], office.day(4));

    let order = office.reserve(&far, "7b", back, 25).await;
    let moved = office.post(&order, "reservation", json!({"event_id": near}));
    assert_eq!(moved.await.expect(200)["until"], office.day(4));

    let long = office.reserve(&far, "8a", front, 25).await;
    let short = office.reserve(&far, "8b", ["A-2-1", "A-2-2"], 2).await;
    let (path, clerk) = (format!("/api/v1/events/{far}"), office.clerk().await);
    let earlier = json!({"about": office.until_day(6)});
    office.server.patch(&path, &clerk, earlier).await.expect(200);
    assert_eq!(office.show(&long).await["until"], office.day(6));
    assert_eq!(office.show(&short).await["until"], office.day(2));

    // Without an end, the event lasts until midnight at the venue.
    let about = json!({"starts_at": office.day(4), "time_zone": "Asia/Tokyo"});
    let abroad = office.date(about, "EUR").await;
    let until = office.reserve(&abroad, "9a", front, 25).await["until"].take();
    let last_minute = format!("{}T14:59:00", &office.day(4)[..10]);
    assert!(until.to_string().contains(&last_minute), "{until}");
}

#[tokio::test]
async fn the_billing_address_of_a_reservation_is_a_correction_in_the_feed() {
    let office = Office::open(TestServer::start().await);
    let mut about = office.until_day(30);
    about["tax"] = tax();
    let event = office.date(about, "EUR").await;
    let order = office.reserve(&event, "7b", ["B-1-1", "B-1-2"], 9).await;
    let (server, clerk) = (&office.server, office.clerk().await);
    let path = format!("/api/v1/orders/{}/invoice-address", id(&order));
    server.patch(&path, &clerk, school()).await.expect(200);
    let feed = server.get("/api/v1/feed?types=order_corrected", &clerk);
    assert_eq!(feed.await.expect(200)["facts"][0]["order_id"], id(&order));
}

#[tokio::test]
async fn a_reservation_keeps_its_currency() {
    let office = Office::open(TestServer::start().await);
    let home = office.date(office.until_day(30), "EUR").await;
    let abroad = office.date(office.until_day(30), "JPY").await;
    let order = office.reserve(&home, "7b", ["B-1-1", "B-1-2"], 9).await;
    let moved = office.post(&order, "reservation", json!({"event_id": abroad}));
    let problem = moved.await.refused(422, "FIELD_INVALID");
    assert_eq!(problem["field"], "event_id");
    assert_eq!(office.list(&home).await, [order]);
    assert!(office.list(&abroad).await.is_empty());
}

in_both_placements!(of_two_clerks_only_one_moves_a_reservation);
async fn of_two_clerks_only_one_moves_a_reservation(placement: Placement) {
    let office = Office::open(placement.server().await);
    let mut dates = Vec::new();
    for day in [20, 21, 22] {
        dates.push(office.date(office.until_day(day), "EUR").await);
    }
    let order = office.reserve(&dates[0], "7b", ["B-1-1", "B-1-2"], 9).await;
    let move_to = |event: &str| office.post(&order, "reservation", json!({"event_id": event}));
    let mut answers: [Answer; 2] = tokio::join!(move_to(&dates[1]), move_to(&dates[2])).into();
    answers.sort_by_key(|answer| answer.status);
    let [moved, refused] = answers;
    assert_eq!(refused.error(), "ORDER_OVER");
    let mut reservations = Vec::new();
    for event in &dates {
        reservations.extend(office.list(event).await);
    }
    assert_eq!(reservations, [moved.expect(200)]);
}
