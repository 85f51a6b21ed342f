//! Goal: the nights of a tour share one queue and one limit, and each phase sells its share to the people who may join
//! it.
//!
//! Method: a tour of two nights on three shards, with a limit of 4 seats, and a clock that the test moves. This file
//! has the steps.

mod ballot;
mod data;
mod features;
mod limits;
mod lists;
mod live;
mod mailboxes;
mod pauses;
mod planning;
mod readiness;
mod rollbacks;
mod sale;

use std::time::Duration;

use base::config::ChallengeMode;
use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::order_path;
use test_server::server::{Answer, SHARDS, example};
use test_server::{LocalBackend, Placement, TestServer};

pub const HOUR_MS: u64 = 3_600_000;

pub struct Tour {
    pub server: TestServer,
    /// The organizer's token.
    pub olga: String,
    pub nights: Vec<String>,
}

pub fn id(body: &Value, field: &str) -> String {
    body[field].as_str().expect("an id").to_owned()
}

impl Tour {
    /// The nights have the sections A, B and C of 20 seats each. Their own sale opens in 100 hours.
    pub async fn new() -> Self {
        Self::with(|_| ()).await
    }

    pub async fn with(change: impl Fn(&mut Value)) -> Self {
        Self::placed(Placement::SeveralShards, change).await
    }

    pub async fn placed(placement: Placement, change: impl Fn(&mut Value)) -> Self {
        let backend = LocalBackend::new(SHARDS).placed(placement);
        let server = TestServer::with_backend(backend, |it| it.challenge = ChallengeMode::Off).await;
        let olga = server.token("olga", "organizer").await;
        let mut tour = Self {
            server,
            olga,
            nights: Vec::new(),
        };
        for _ in 0..2 {
            let night = tour.create_night(&change).await.expect(201);
            tour.nights.push(id(&night, "event_id"));
        }
        tour
    }

    pub fn in_hours(&self, hours: u64) -> String {
        text::time(Timestamp(self.server.now_s() * 1_000 + hours * HOUR_MS))
    }

    pub async fn create_night(&self, change: impl FnOnce(&mut Value)) -> Answer {
        let mut night = example();
        let section = |name| json!({"name": name, "rows": 2, "seats_per_row": 10, "price": 5000});
        night["sections"] = json!(["A", "B", "C"].map(section));
        night["about"] = json!({"starts_at": self.in_hours(200 + 24 * self.nights.len() as u64)});
        (night["opens_at"], night["max_per_buyer"]) = (json!(self.in_hours(100)), json!(4));
        (night["max_per_order"], night["night_of"]) = (json!(4), json!(self.nights.first()));
        change(&mut night);
        self.server.post("/api/v1/events", &self.olga, night).await
    }

    pub fn phases_path(&self) -> String {
        format!("/api/v1/events/{}/phases", self.nights[0])
    }

    /// A phase for everybody that opens at once, apart from `fields`.
    pub async fn create_phase(&self, fields: Value) -> Answer {
        let mut phase = json!({"name": "General sale", "opens_at": self.in_hours(0), "admit_per_minute": 60_000});
        for (field, value) in fields.as_object().expect("fields") {
            phase[field] = value.clone();
        }
        self.server.post(&self.phases_path(), &self.olga, phase).await
    }

    /// Returns the phase's id.
    pub async fn phase(&self, fields: Value) -> String {
        id(&self.create_phase(fields).await.expect(201), "phase_id")
    }

    pub async fn change_phase(&self, number: u8, change: Value) -> Answer {
        let path = format!("{}/{number}", self.phases_path());
        self.server.patch(&path, &self.olga, change).await
    }

    pub async fn change_sale(&self, night: usize, action: &str) {
        let path = format!("/api/v1/events/{}/sale", self.nights[night]);
        self.server
            .patch(&path, &self.olga, json!({"action": action}))
            .await
            .expect(200);
    }

    pub async fn timeline(&self) -> Value {
        self.server.get(&self.phases_path(), &self.olga).await.expect(200)
    }

    /// Moves the clock, and signs the organizer in again.
    pub async fn advance_hours(&mut self, hours: u64) {
        self.server.backend.advance(hours * HOUR_MS);
        self.olga = self.server.token("olga", "organizer").await;
    }

    pub async fn join(&self, phase: &str, buyer: &str, code: &str) -> Answer {
        let path = format!("/api/v1/queue/join?event_id={phase}&code={code}");
        self.server.post(&path, buyer, Value::Null).await
    }

    /// Reads `path` until the answer `is_done`, while the clock runs faster.
    pub async fn wait_for(&self, path: &str, token: &str, is_done: impl Fn(&Value) -> bool) -> Value {
        let mut answer = Value::Null;
        for _ in 0..300 {
            answer = self.server.get(path, token).await.json();
            if is_done(&answer) {
                return answer;
            }
            self.server.backend.advance(300);
            tokio::time::sleep(Duration::from_millis(3)).await;
        }
        panic!("{path} stays at {answer}");
    }

    /// Joins, and waits for the turn.
    pub async fn admitted(&self, phase: &str, name: &str, code: &str) -> Buyer<'_> {
        let token = self.server.sign_in(&format!("{name}@example.org")).await;
        let pass = id(&self.join(phase, &token, code).await.expect(200), "queue_token");
        self.wait_for("/api/v1/queue/status", &pass, |it| it["status"] == "admitted")
            .await;
        Buyer {
            tour: self,
            token,
            pass,
        }
    }
}

pub struct Buyer<'a> {
    tour: &'a Tour,
    pub token: String,
    /// The queue token.
    pub pass: String,
}

impl Buyer<'_> {
    pub async fn request(&self, night: usize, mut want: Value) -> Answer {
        want["queue_token"] = json!(Some(&self.pass).filter(|it| !it.is_empty()));
        let (server, event) = (&self.tour.server, &self.tour.nights[night]);
        server.try_reserve(event, &self.token, want).await
    }

    pub async fn reserve(&self, night: usize, seats: &[&str]) -> Answer {
        self.request(night, json!({"seat_ids": seats})).await
    }

    pub async fn pay(&self, order: &Value, method: &str) -> Answer {
        let (server, order) = (&self.tour.server, order_path(order));
        server.pay_with(&order, &self.token, method).await
    }

    /// Returns the ids of the order and its tickets.
    pub async fn buy(&self, night: usize, seats: &[&str]) -> (String, Vec<String>) {
        let order = self.reserve(night, seats).await.expect(201);
        let tickets = self.pay(&order, "pm_ok").await.tickets();
        (id(&order, "order_id"), tickets)
    }
}
