//! A small sale that leaves a record of every kind that a release can store.

use std::path::Path;
use std::process::Command;

use futures::future::join_all;
use serde_json::{Value, json};

use super::api::{Api, Listener};
use super::held::Use;
use super::support::{HALL, PICTURE, eventually};

pub const ORGANIZER: &str = "organizer";
const OPERATOR: &str = "operator";
pub const BUYERS: [&str; 4] = ["ann", "ben", "cat", "dan"];
const MANY_EVENTS: usize = 101;

/// A record that has a route of its own.
pub struct Record {
    /// As in its path, `/api/v1/COLLECTION/ID`.
    pub collection: &'static str,
    pub id: String,
    /// Name of the token with which it can be read.
    pub reader: String,
}

/// What the sale has created.
#[derive(Default)]
pub struct Records {
    pub all: Vec<Record>,
    /// Names of the tokens of places in waiting rooms.
    pub places: Vec<String>,
    /// Names of the tokens of people who have signed in by mail.
    pub people: Vec<String>,
    /// Names of API keys.
    pub keys: Vec<String>,
    pub uses: Vec<Use>,
}

pub struct Sale<'a> {
    pub api: &'a mut Api,
    program: &'a Path,
    pub records: Records,
}

impl<'a> Sale<'a> {
    pub async fn new(api: &'a mut Api, program: &'a Path) -> Self {
        for (person, role) in [(ORGANIZER, "organizer"), (OPERATOR, "operator")] {
            api.sign_in(person, role).await;
        }
        for buyer in BUYERS {
            api.sign_in(buyer, "buyer").await;
        }
        Self {
            api,
            program,
            records: Records::default(),
        }
    }

    /// The sale of a node that is stopped afterwards.
    pub async fn run(mut self) -> Records {
        // First, because the operators' page shows the newest events.
        self.create_many_events().await;
        self.sell_places().await;
        self.sell_to_waiting_people().await;
        self.change_sales().await;
        self.sell_in_hall().await;
        self.sign_people_in().await;
        self.issue_links_and_codes().await;
        self.create_keys().await;
        self.records
    }

    /// The shorter sale of a cluster that is killed afterwards.
    pub async fn run_with_archive(mut self) -> Records {
        self.sell_places().await;
        self.change_sales().await;
        self.issue_links_and_codes().await;
        self.sell_and_archive().await;
        self.records
    }

    pub fn add(&mut self, collection: &'static str, id: &str, reader: &str) {
        self.records.all.push(Record {
            collection,
            id: id.to_owned(),
            reader: reader.to_owned(),
        });
    }

    /// Creates an event that has opened, unless `more` says otherwise.
    async fn event(&mut self, name: &str, more: Value) -> String {
        let mut event = json!({
            "name": name, "venue": "Hall \"Ü\" & more", "opens_at": "2020-01-01T00:00:00Z",
            "currency": "EUR", "hold_seconds": 86_400, "max_per_order": 8, "max_per_buyer": 20,
            "queue": null,
        });
        let fields = event.as_object_mut().expect("an object");
        fields.extend(more.as_object().expect("an object").clone());
        let created = self.api.post("/api/v1/events", &event, ORGANIZER).await;
        let id = created.text("event_id");
        self.add("events", &id, ORGANIZER);
        if event["opens_at"] == "2020-01-01T00:00:00Z" {
            let path = format!("/api/v1/events/{id}");
            self.api.await_state(&path, None, "sale", "open").await;
        }
        id
    }

    async fn reserve(&mut self, buyer: &str, event: &str, mut places: Value) -> String {
        places["event_id"] = event.into();
        let held = self.api.post("/api/v1/seats/reserve", &places, buyer).await;
        let id = held.text("order_id");
        self.add("orders", &id, buyer);
        id
    }

    async fn pay(&mut self, buyer: &str, order: &str) {
        let path = format!("/api/v1/orders/{order}");
        let method = json!({ "payment_method": "pm_ok" });
        self.api.post(&format!("{path}/pay"), &method, buyer).await;
        self.api.await_state(&path, Some(buyer), "status", "paid").await;
        let paid = self.api.get(&path, Some(buyer)).await;
        let tickets = paid.body["ticket_ids"].as_array().expect("tickets").clone();
        for ticket in tickets {
            self.add("tickets", ticket.as_str().expect("an id"), buyer);
        }
    }

    /// Sets the organizer's profile.
    pub async fn change_house(&mut self, face: Value) {
        let path = "/api/v1/house";
        let house = self.api.get(path, Some(ORGANIZER)).await.body;
        let change = json!({"revision": house["revision"], "face": face});
        self.api.change("PATCH", path, &change, ORGANIZER).await;
    }

    /// An event on two shards whose seller issues invoices.
    pub async fn taxed_event(&mut self, name: &str) -> String {
        let section = |name| json!({"name": name, "rows": 2, "seats_per_row": 2, "price": 5_000});
        let seller = json!({
            "name": "Old Theatre", "address": "Harbour Street 4", "postcode": "12345", "town": "Lindhaven",
            "country": "DE", "vat_id": "DE123456789",
        });
        let event = json!({
            "spread": 2, "sections": [section("Left"), section("Right")],
            "about": {"tax": {"seller": seller, "rates": [{"rate": 1_900}]}},
        });
        self.event(name, event).await
    }

    /// Buys a seat in each section of a [`Self::taxed_event`] for a company.
    pub async fn buy_with_invoice(&mut self, buyer: &str, event: &str) -> String {
        let seats = json!({"seat_ids": ["Left-1-1", "Right-1-1"]});
        let order = self.reserve(buyer, event, seats).await;
        let company = json!({"company": "Ost & Sons", "address": "Market 1", "postcode": "54321", "town": "Lindhaven", "country": "DE"});
        let path = format!("/api/v1/orders/{order}/invoice-address");
        self.api.change("PATCH", &path, &company, buyer).await;
        self.pay(buyer, &order).await;
        order
    }

    /// Orders in every state, of standing places and seats, in one shard and in several.
    async fn sell_places(&mut self) {
        let event = self
            .event(
                "Seats and standing",
                json!({"spread": 2, "sections": [
                    {"name": "Stalls", "rows": 4, "seats_per_row": 6, "price": 5_000,
                     "blocked": ["Stalls-1-1"], "accessible": ["Stalls-4-1"]},
                    {"name": "Süd", "rows": 2, "seats_per_row": 4, "price": 3_000, "tier": 1},
                    {"name": "Floor", "capacity": 40, "price": 1_000, "tier": 2},
                ]}),
            )
            .await;
        let floor = |count: u32| json!({"general_admission": [{"section": "Floor", "count": count}]});
        let both = json!({"seat_ids": ["Stalls-2-1", "Süd-1-1"]});
        self.reserve("ann", &event, json!({"seat_ids": ["Stalls-3-1", "Stalls-3-2"]}))
            .await;
        self.reserve("ben", &event, floor(3)).await;
        let paid = self.reserve("ann", &event, both).await;
        self.pay("ann", &paid).await;
        let paid = self.reserve("cat", &event, floor(2)).await;
        self.pay("cat", &paid).await;

        let declined = self
            .reserve("dan", &event, json!({"best_available": {"count": 1}}))
            .await;
        let pay = format!("/api/v1/orders/{declined}/pay");
        let body = json!({"payment_method": "pm_decline"}).to_string();
        let body = ("application/json", body.as_bytes());
        let answer = self.api.send(Listener::Http, ("POST", &pay), body, Some("dan")).await;
        assert_eq!(answer.status, 402, "{}", answer.body);

        let cancelled = self
            .reserve("dan", &event, json!({"best_available": {"count": 2}}))
            .await;
        let hold = format!("/api/v1/orders/{cancelled}/hold");
        self.api.change("DELETE", &hold, &Value::Null, "dan").await;

        let refunded = self
            .reserve("ben", &event, json!({"best_available": {"count": 2}}))
            .await;
        self.pay("ben", &refunded).await;
        let path = format!("/api/v1/orders/{refunded}");
        self.api.post(&format!("{path}/refund"), &Value::Null, ORGANIZER).await;
        self.api.await_state(&path, Some("ben"), "status", "refunded").await;

        let sections = json!([{"name": "Floor", "capacity": 5, "price": 900}]);
        let short = json!({"hold_seconds": 1, "sections": sections});
        let short = self.event("Short holds", short).await;
        let expired = self.reserve("cat", &short, floor(1)).await;
        let path = format!("/api/v1/orders/{expired}");
        self.api.await_state(&path, Some("cat"), "status", "expired").await;
    }

    /// A waiting room whose places are drawn, and one that is still waiting.
    async fn sell_to_waiting_people(&mut self) {
        let queue = json!({ "admit_per_minute": 6_000 });
        for name in ["Drawn", "Lobby"] {
            let event = json!({
                "opens_at": "2100-01-01T00:00:00Z", "queue": queue,
                "sections": [{"name": "Floor", "capacity": 10, "price": 1_200}],
            });
            let event = self.event(name, event).await;
            for buyer in BUYERS {
                let join = format!("/api/v1/queue/join?event_id={event}");
                let joined = self.api.post(&join, &Value::Null, buyer).await;
                let place = format!("{name} {buyer}");
                let token = joined.text("queue_token");
                self.api.tokens.insert(place.clone(), token);
                self.records.places.push(place);
            }
            if name == "Drawn" {
                self.change_sale(&event, "open").await;
                let place = format!("{name} {}", BUYERS[0]);
                self.api
                    .await_state("/api/v1/queue/status", Some(&place), "status", "admitted")
                    .await;
                let places = json!({
                    "queue_token": self.api.tokens[&place],
                    "general_admission": [{"section": "Floor", "count": 1}],
                });
                let order = self.reserve(BUYERS[0], &event, places).await;
                self.pay(BUYERS[0], &order).await;
            }
        }
    }

    pub async fn change_sale(&mut self, event: &str, action: &str) {
        let path = format!("/api/v1/events/{event}/sale");
        let action = json!({ "action": action });
        self.api.change("PATCH", &path, &action, ORGANIZER).await;
    }

    async fn change_sales(&mut self) {
        for action in ["pause", "close", "cancel"] {
            let sections = json!([{"name": "Floor", "capacity": 5, "price": 100}]);
            let name = format!("To {action}");
            let event = self.event(&name, json!({ "sections": sections })).await;
            let floor = json!({"general_admission": [{"section": "Floor", "count": 1}]});
            let order = self.reserve("ann", &event, floor).await;
            self.pay("ann", &order).await;
            self.change_sale(&event, action).await;
            if action == "cancel" {
                let path = format!("/api/v1/orders/{order}");
                self.api.await_state(&path, Some("ann"), "status", "refunded").await;
            }
        }
    }

    /// A hall plan, a picture, and an event with both and with ticket types.
    async fn sell_in_hall(&mut self) {
        let upload = async |path: &str, kind: &str, body: &[u8], field: &str| {
            let target = ("POST", path);
            let uploaded = self
                .api
                .send(Listener::Http, target, (kind, body), Some(ORGANIZER))
                .await;
            assert_eq!(uploaded.status, 201, "{path}: {}", uploaded.body);
            uploaded.text(field)
        };
        let chart = "/api/v1/charts?name=Barn&format=csv";
        let chart = upload(chart, "application/json", HALL.as_bytes(), "chart_id").await;
        let picture = upload("/api/v1/pictures", "image/png", PICTURE, "picture_id").await;
        self.add("charts", &chart, ORGANIZER);
        self.add("pictures", &picture, ORGANIZER);
        let about = json!({
            "starts_at": "2100-02-01T19:00:00Z", "time_zone": "Europe/Berlin", "town": "Lindhaven",
            "description": "With an interval.", "picture": picture,
        });
        let event = json!({
            "chart": chart, "prices": {"Front": [4_000, 2_000], "Back": 1_000}, "about": about,
            "ticket_types": [{"name": "Full price"}, {"name": "Under 26"}],
            "held_back": [{"block": "Barn", "row": "B"}],
        });
        let event = self.event("In a hall", event).await;
        let order = self
            .reserve("ben", &event, json!({"best_available": {"count": 1}}))
            .await;
        self.pay("ben", &order).await;
    }

    /// Requests a sign-in code. Returns the body of the request that uses it.
    pub async fn request_code(&self, person: &str) -> Value {
        let request = Use::post("/api/v1/signin/codes", &json!({ "email": person }), "");
        let requested = request.send(self.api).await;
        let code = eventually(async || {
            let mails = self.api.get("/dev/mails", None).await;
            let newest = Some(&mails.body["mails"][0]).filter(|mail| mail["to"] == person);
            let code = newest.and_then(|mail| mail["subject"].as_str()?.get(..6));
            code.map(str::to_owned).ok_or(mails.content)
        });
        json!({"sign_in_id": requested["sign_in_id"], "code": code.await})
    }

    /// Returns the new session, whose token is named after the email address.
    pub async fn sign_in_by_email(&mut self, person: &str) -> Value {
        let code = self.request_code(person).await;
        let request = Use::post("/api/v1/signin/sessions", &code, person);
        let session = request.send(self.api).await;
        let token = session["token"].as_str().expect("a token").to_owned();
        self.api.tokens.insert(person.to_owned(), token);
        session
    }

    /// A person with a name and an order, a person who was erased, and a person with a role.
    async fn sign_people_in(&mut self) {
        for person in ["eve@example.org", "gus@example.org"] {
            self.sign_in_by_email(person).await;
        }
        let (person, erased) = ("eve@example.org", "gus@example.org");
        let me = "/api/v1/me";
        self.api.change("DELETE", me, &Value::Null, erased).await;
        self.api.tokens.remove(erased);
        self.api.change("PATCH", me, &json!({"name": "Eve"}), person).await;
        self.records.people.push(person.to_owned());
        let sections = json!([{"name": "Floor", "capacity": 5, "price": 100}]);
        let event = self.event("With a mail", json!({ "sections": sections })).await;
        let floor = json!({"general_admission": [{"section": "Floor", "count": 1}]});
        let order = self.reserve(person, &event, floor).await;
        self.pay(person, &order).await;
        self.usher(&["staff", "add", "ida@example.org", "--role", "gate"]);
    }

    /// Runs a command of the release for its own node.
    fn usher(&self, arguments: &[&str]) -> String {
        let mut command = Command::new(self.program);
        command.args(arguments).arg("--admin").arg(self.api.admin.to_string());
        let output = command.output().expect("the program starts");
        assert!(output.status.success(), "{arguments:?}: {output:?}");
        String::from_utf8(output.stdout).expect("UTF-8")
    }

    /// More events than a page of a list has. None of them is read alone.
    async fn create_many_events(&mut self) {
        let create = async |number: usize| {
            let event = json!({
                "name": format!("Series {number}"), "venue": "Club", "opens_at": "2100-01-01T00:00:00Z",
                "currency": "EUR", "max_per_order": 1, "max_per_buyer": 1, "queue": null,
                "sections": [{"name": "Floor", "capacity": 1, "price": 100}],
            });
            self.api.post("/api/v1/events", &event, ORGANIZER).await;
        };
        join_all((1..=MANY_EVENTS).map(create)).await;
    }

    async fn create_keys(&mut self) {
        let first = self.records.all[0].id.clone();
        for (role, more) in [
            ("organizer", &["--event", &first][..]),
            ("operator", &["--expires", "30d"]),
            ("gate", &[]),
            ("read-only", &[]),
        ] {
            let name = format!("{role} key");
            let create = ["key", "create", "--role", role, "--name", &name];
            let told = self.usher(&[&create, more].concat());
            let key = told.split_whitespace().find(|word| word.starts_with("usher_"));
            let key = key.expect("the key is shown once").to_owned();
            if role == "gate" {
                let id = key.split('_').nth(1).expect("the public part");
                self.usher(&["key", "revoke", id]);
            }
            self.api.tokens.insert(name.clone(), key);
            self.records.keys.push(name);
        }
    }
}
