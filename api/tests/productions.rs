//! Goal: a change for all dates reaches each date once and keeps what is special about it, and ticket types come and go
//! without an effect on what was sold.

use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::example;

const HOUR_S: u64 = 3_600;

struct House {
    server: TestServer,
    olga: String,
}

fn path(event: &str) -> String {
    format!("/api/v1/events/{event}")
}

/// One member of each entry of a list.
fn column(list: &Value, member: &str) -> Vec<String> {
    let entries = list.as_array().expect("a list").iter();
    entries
        .map(|it| it[member].as_str().expect("a text").to_owned())
        .collect()
}

fn added(name: &str, price: u64) -> Value {
    let ordinary = json!({"name": "Full", "ordinary": true});
    json!({"ticket_types": [ordinary, {"name": name, "add": true, "prices": {"A": price, "B": 1}}]})
}

fn retired(name: &str) -> Value {
    json!({"ticket_types": [{"name": name, "retired": true}]})
}

impl House {
    async fn start() -> Self {
        let server = TestServer::start().await;
        let olga = server.token("olga", "organizer").await;
        Self { server, olga }
    }

    fn after(&self, hours: u64) -> String {
        text::time(Timestamp((self.server.now_s() + hours * HOUR_S) * 1_000))
    }

    /// An event on two shards, without ticket types.
    async fn event(&self, hours: u64, currency: &str) -> String {
        let section = |name: &str| json!({"name": name, "capacity": 20, "price": 3000});
        let change = |event: &mut Value| {
            event["opens_at"] = json!("2020-01-01T00:00:00Z");
            event["currency"] = json!(currency);
            event["sections"] = json!([section("A"), section("B")]);
            event["about"] = json!({"starts_at": self.after(hours)});
        };
        self.server.event(change).await
    }

    async fn copy(&self, event: &str, hours: u64) -> String {
        let series = json!({"dates": [self.after(hours)], "publish": true});
        let path = format!("{}/series", path(event));
        let answer = self.server.post(&path, &self.olga, series).await.expect(200);
        column(&answer["dates"], "event_id").remove(0)
    }

    async fn get(&self, rest: &str) -> Value {
        self.server.get(&path(rest), &self.olga).await.expect(200)
    }

    async fn change(&self, rest: &str, change: Value, status: u16) -> Value {
        self.server.patch(&path(rest), &self.olga, change).await.expect(status)
    }

    /// Returns the status of each date.
    async fn change_all(&self, rest: &str, mut change: Value) -> Vec<String> {
        change["all_dates"] = json!(true);
        column(&self.change(rest, change, 200).await["dates"], "status")
    }

    async fn dates(&self, event: &str) -> Vec<String> {
        let event = self.get(event).await;
        let id = event["production_id"].as_str().expect("an id");
        let path = format!("/api/v1/organizer/events?order=start&production={id}");
        let list = self.server.get(&path, &self.olga).await.expect(200);
        column(&list["events"], "event_id")
    }

    /// Holds two places. Returns the order's path and its buyer's token.
    async fn hold(&self, event: &str, buyer: &str) -> (String, String) {
        let token = self.server.token(buyer, "buyer").await;
        let want = json!({"general_admission": [{"section": "A", "count": 2}]});
        (self.server.reserve(event, &token, want).await, token)
    }

    async fn choose(&self, (order, buyer): &(String, String), types: [&str; 2], status: u16) -> Value {
        let (path, types) = (format!("{order}/ticket-types"), json!({"types": types}));
        self.server.post(&path, buyer, types).await.expect(status)
    }

    async fn pay(&self, (order, buyer): &(String, String)) -> Value {
        self.server.pay(order, buyer).await.expect(200);
        self.server.get(order, buyer).await.expect(200)
    }
}

#[tokio::test]
async fn a_change_for_all_dates_keeps_what_is_special_about_each() {
    let house = House::start().await;
    let first = house.event(48, "EUR").await;
    let gala = house.copy(&first, 72).await;
    house.change(&gala, added("Patron", 9000), 200).await;
    let abroad = house.event(96, "CHF").await;
    house.change(&abroad, json!({"date_of": gala}), 200).await;
    let cancelled = house.copy(&first, 120).await;
    house
        .change(&format!("{cancelled}/sale"), json!({"action": "cancel"}), 200)
        .await;

    let before = house.get(&gala).await;
    let mut change = added("Child", 1000);
    change["about"] = json!({"description": "With music", "starts_at": house.after(49)});
    let results = ["done", "done", "refused"];
    assert_eq!(
        house.change_all(&format!("{first}?check=true"), change.clone()).await,
        results
    );
    assert_eq!(house.get(&gala).await, before);
    assert_eq!(house.change_all(&first, change.clone()).await, results);
    let after = house.get(&gala).await;
    assert_eq!(after["sections"][0]["type_prices"], json!([9000, 1000]));
    assert_eq!(after["about"]["description"], "With music");
    assert_eq!(after["about"]["starts_at"], before["about"]["starts_at"]);
    assert_eq!(house.change_all(&first, change).await, results);
    assert_eq!(house.get(&gala).await, after, "a repetition changes nothing");

    // Both dates now have three types, in different orders.
    house.change(&first, added("Patron", 8000), 200).await;
    let by_position = json!({"sections": [{"name": "A", "type_prices": [500, 8000]}]});
    assert_eq!(
        house.change_all(&first, by_position).await,
        ["done", "refused", "refused"]
    );
    assert_eq!(house.change_all(&first, retired("Patron")).await, ["done"; 3]);
    let later = house.copy(&gala, 144).await;
    let inherited = house.get(&later).await;
    assert_eq!(column(&inherited["ticket_types"], "name"), ["Full", "Child"]);
    assert_eq!(inherited["sections"][0]["type_prices"], json!([1000]));

    let eve = house.server.token("eve", "organizer").await;
    let mut foreign = example();
    foreign["date_of"] = json!(first);
    let refused = house.server.post("/api/v1/events", &eve, foreign).await;
    assert_eq!(refused.expect(422)["field"], "date_of");
    let left = house.change(&first, json!({"date_of": ""}), 200).await;
    assert_eq!(house.change(&first, json!({"date_of": ""}), 200).await, left);
    assert_eq!(house.dates(&first).await, [first.as_str()]);
    assert_eq!(house.dates(&gala).await, [gala.clone(), abroad, cancelled, later]);
}

#[tokio::test]
async fn a_production_has_each_date_once_in_a_hall() {
    let house = House::start().await;
    let (server, olga) = (&house.server, &house.olga);
    let (first, evening) = (house.event(48, "EUR").await, house.after(72));
    let publish = async |key: &str| {
        let series = json!({"dates": [evening], "publish": true});
        let path = format!("{}/series", path(&first));
        server.keyed(&path, olga, key, series).await.expect(200)["dates"][0].take()
    };
    let published = publish("1").await;
    let second = published["event_id"].as_str().expect("an id");
    assert_eq!(publish("1").await, published);
    let repeated = publish("2").await;
    assert_eq!(repeated["draft_id"], Value::Null);

    let about = json!({"starts_at": evening});
    let rescheduled = house.change(&first, json!({"about": about}), 422).await;
    let mut event = example();
    event["opens_at"] = json!("2020-01-01T00:00:00Z");
    (event["about"], event["date_of"]) = (about, json!(first));
    let created = server.post("/api/v1/events", olga, event.clone()).await;
    for problem in [&repeated["refusal"], &rescheduled, &created.expect(422)] {
        assert_eq!(problem["field"], "about.starts_at");
        assert_eq!(problem["cause"]["code"], "date_exists");
    }
    assert_eq!(house.dates(&first).await, [first.as_str(), second]);

    event["venue"] = json!("Studio");
    server.post("/api/v1/events", olga, event).await.expect(201);
    let (sale, cancel) = (format!("{second}/sale"), json!({"action": "cancel"}));
    house.change(&sale, cancel, 200).await;
    assert_eq!(publish("3").await["status"], "done");
}

#[tokio::test]
async fn promo_codes_are_shared_by_code_and_inherited_while_they_are_valid() {
    let house = House::start().await;
    let first = house.event(48, "EUR").await;
    let second = house.copy(&first, 72).await;
    let vouchers = format!("{}/vouchers", path(&first));
    for mut request in [
        json!({"name": "Press", "code": "PRESS"}),
        json!({"name": "Friends", "code": "FRIENDS", "all_dates": true}),
        json!({"name": "Prizes", "single_codes": 3, "all_dates": true}),
    ] {
        request["discount"] = json!({"share": 2000});
        let key = request["name"].as_str().expect("a name");
        for _ in 0..2 {
            house
                .server
                .keyed(&vouchers, &house.olga, key, request.clone())
                .await
                .expect(201);
        }
    }
    let names = async |event: &str| column(&house.get(&format!("{event}/vouchers")).await["vouchers"], "name");
    assert_eq!(names(&second).await, ["Friends", "Prizes"]);
    assert_eq!(
        house.change_all(&format!("{first}/vouchers/1"), json!({})).await,
        ["done"; 2]
    );
    assert_eq!(names(&second).await, ["Friends", "Prizes", "Press"]);
    let (friends, end) = (format!("{first}/vouchers/2"), house.after(0));
    assert_eq!(house.change_all(&friends, json!({"ends_at": end})).await, ["done"; 2]);
    let third = house.copy(&second, 96).await;
    assert_eq!(names(&third).await, ["Press"]);
    let (order, buyer) = house.hold(&third, "ann").await;
    let used = house
        .server
        .post(&format!("{order}/voucher"), &buyer, json!({"code": "press"}))
        .await;
    assert_eq!(used.expect(200)["price"]["amount"], 4800);

    let start = async |event: &str| house.get(event).await["about"]["starts_at"].clone();
    house
        .change_all(&friends, json!({"ends_at": start(&first).await}))
        .await;
    let resumed = house.get(&format!("{second}/vouchers")).await;
    assert_eq!(resumed["vouchers"][0]["ends_at"], start(&second).await);
}

#[tokio::test]
async fn ticket_types_are_added_and_retired_during_a_sale() {
    let house = House::start().await;
    let event = house.event(48, "EUR").await;
    let ann = house.hold(&event, "ann").await;
    house.pay(&ann).await;
    let receipt = format!("{}/receipt.pdf", ann.0);
    let issued = house.server.get(&receipt, &ann.1).await.bytes;
    assert!(issued.starts_with(b"%PDF"));
    let ben = house.hold(&event, "ben").await;
    house.change(&event, added("Child", 1000), 200).await;
    house.change(&event, added("Student", 2000), 200).await;
    let again = house.server.get(&receipt, &ann.1).await.bytes;
    assert!(again == issued, "an issued receipt does not change");
    assert_eq!(
        house.choose(&ben, ["Child", "Student"], 200).await["price"]["amount"],
        3000
    );

    house.change(&event, retired("Child"), 200).await;
    assert_eq!(house.choose(&ben, ["Child", "Child"], 422).await["field"], "types[1]");
    house.choose(&ben, ["Full", "Child"], 200).await;
    assert_eq!(
        column(&house.pay(&ben).await["seats"], "ticket_type"),
        ["Full", "Child"]
    );
    let cleo = house.hold(&event, "cleo").await;
    house.choose(&cleo, ["Full", "Child"], 422).await;
    house
        .change(
            &event,
            json!({"ticket_types": [{"name": "Child", "retired": false}]}),
            200,
        )
        .await;
    house.choose(&cleo, ["Full", "Child"], 200).await;

    let before = house.get(&event).await;
    for (field, entry) in [
        ("retired", json!({"name": "Full", "retired": true})),
        ("name", json!({"name": "Kid", "retired": true})),
        ("name", json!({"name": " ", "add": true})),
        ("companion", json!({"name": "Child", "companion": true})),
        ("prices", json!({"name": "Kid", "add": true, "prices": {"A": 1}})),
        ("prices", json!({"name": "Child", "prices": {"Z": 1}})),
        ("prices", json!({"name": "Child", "prices": {"A": u64::MAX}})),
    ] {
        let refused = house.change(&event, json!({"ticket_types": [entry]}), 422).await;
        assert_eq!(refused["field"], format!("ticket_types[0].{field}"));
    }
    assert_eq!(house.get(&event).await, before);
    for number in 4..=8 {
        house.change(&event, added(&format!("Type {number}"), 1), 200).await;
    }
    assert_eq!(
        house.change(&event, added("Type 9", 1), 422).await["field"],
        "ticket_types"
    );
}

#[tokio::test]
async fn a_festival_is_corrected_until_it_is_over() {
    let mut house = House::start().await;
    let event = house.event(1, "EUR").await;
    let ends = json!({"ends_at": house.after(72), "sale_ends_at": house.after(48)});
    house.change(&event, json!({"about": ends}), 200).await;
    house.server.backend.advance(30 * HOUR_S * 1_000);
    house.olga = house.server.token("olga", "organizer").await;
    let section = json!({"name": "A", "price": 600, "capacity": 50});
    house
        .change(&event, json!({"sections": [section], "about": {"re_entry": true}}), 200)
        .await;
    assert_eq!(house.get(&event).await["sections"][0]["capacity"], 50);
    let order = house.hold(&event, "ann").await;
    assert_eq!(house.pay(&order).await["price"]["amount"], 1200);
    let moved = json!({"about": {"starts_at": house.after(1)}});
    assert_eq!(house.change(&event, moved, 409).await["field"], "about.starts_at");
    house.server.backend.advance(42 * HOUR_S * 1_000);
    house.olga = house.server.token("olga", "organizer").await;
    house.change(&event, json!({"max_per_order": 2}), 409).await;
}

#[tokio::test]
async fn the_price_of_a_closed_area_or_a_donation_is_not_copied_to_a_public_one() {
    let House { server, olga } = House::start().await;
    let date = async |day: u8, of: Option<&str>, areas: Value| {
        let change = |event: &mut Value| {
            event["about"] = json!({"starts_at": format!("2040-07-0{day}T18:00:00Z")});
            event["date_of"] = json!(of);
            event["sections"] = json!([]);
            event["areas"] = areas;
        };
        server.event(change).await
    };
    let special = json!([
        {"name": "Floor", "capacity": 10, "audience": "closed", "tiers": [{"price": 0}]},
        {"name": "Club", "kind": "donation", "tiers": [{"price": 100}]},
    ]);
    let public = json!([
        {"name": "Floor", "capacity": 10, "tiers": [{"price": 3000}]},
        {"name": "Club", "kind": "extra", "capacity": 5, "tiers": [{"price": 1000}]},
    ]);
    let first = date(1, None, special).await;
    let second = date(2, Some(&first), public).await;
    let before = server.get(&path(&second), "").await.expect(200);
    let align = json!({"all_dates": true, "align_prices": true});
    server.patch(&path(&first), &olga, align).await.expect(200);
    let after = server.get(&path(&second), "").await.expect(200);
    assert_eq!(after["areas"], before["areas"]);
}
