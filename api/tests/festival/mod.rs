//! Goal: a festival sells tiers, day tickets, passes and extras within its capacities, and every other feature knows
//! them.
//!
//! Method: a small festival of three days, and a clock that the test moves. This file has the event and the steps.

mod books;
mod children;
mod days;
mod emails;

mod features;
mod hidden;
mod holders;
mod lines;
mod office;
mod one_day;
mod planning;
mod sale;
mod sold_out;
mod times;

use base::config::ChallengeMode;
use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::server::Answer;
use test_server::{TestServer, order_id};

use crate::tours::{HOUR_MS, id};

pub struct Festival {
    pub server: TestServer,
    /// The organizer's token.
    pub olga: String,
    pub event: String,
    /// The time from which [`Self::at_hour`] counts.
    began: Timestamp,
}

impl Festival {
    /// On sale, without a waiting room. See [`Self::request`].
    pub async fn new() -> Self {
        Self::with(|_| ()).await
    }

    pub async fn with(change: impl FnOnce(&mut Value)) -> Self {
        let mut festival = Self::planned().await;
        festival.publish(change).await;
        festival
    }

    /// A server without the event.
    pub async fn planned() -> Self {
        let server = TestServer::with_config(|it| it.challenge = ChallengeMode::Off).await;
        Self {
            olga: server.token("olga", "organizer").await,
            event: String::new(),
            began: Timestamp(server.now_s() * 1_000),
            server,
        }
    }

    pub async fn publish(&mut self, change: impl FnOnce(&mut Value)) {
        self.event = id(&self.create(change).await.expect(201), "event_id");
        self.server.open_sale(&self.event, &self.olga).await;
    }

    pub async fn create(&self, change: impl FnOnce(&mut Value)) -> Answer {
        let mut event = self.request();
        change(&mut event);
        self.server.post("/api/v1/events", &self.olga, event).await
    }

    /// Days of 14 hours and 10 places each begin at the hours 100, 124 and 148. The sections are Friday, Saturday,
    /// Weekend (the first tier), "Weekend – Regular", "Weekend – Late", Crew, Guests, Camping, Parking and Donation.
    pub fn request(&self) -> Value {
        let day = |name, hour| json!({"name": name, "starts_at": self.at_hour(hour), "ends_at": self.at_hour(hour + 14), "capacity": 10});
        let (all, child) = (["Friday", "Saturday", "Sunday"], json!({"Child": 0}));
        json!({
            "name": "Lakeside Festival", "venue": "Lakeside Park", "opens_at": self.at_hour(50), "currency": "EUR",
            "hold_seconds": 600, "max_per_order": 6, "max_per_buyer": 6, "queue": null,
            "about": {"time_zone": "Europe/Berlin"},
            "ticket_types": [{"name": "Adult"}, {"name": "Child", "needs_adult": true}],
            "days": [day("Friday", 100), day("Saturday", 124), day("Sunday", 148)],
            "areas": [
                {"name": "Friday", "days": ["Friday"], "tiers": [{"price": 5000, "type_prices": child}]},
                {"name": "Saturday", "days": ["Saturday"], "tiers": [{"price": 6000, "type_prices": child}]},
                {"name": "Weekend", "days": all, "tiers": [
                    {"name": "Early", "price": 9900, "quantity": 3, "type_prices": child},
                    {"name": "Regular", "price": 12900, "until": self.at_hour(48), "type_prices": child},
                    {"name": "Late", "price": 14900},
                ]},
                {"name": "Crew", "audience": "box_office", "days": all, "tiers": [{"price": 0}]},
                {"name": "Guests", "audience": "code", "capacity": 4, "tiers": [{"price": 2000}]},
                {"name": "Camping", "kind": "extra", "capacity": 8, "needs_ticket": true, "max_per_order": 2, "tiers": [{"price": 1500}]},
                {"name": "Parking", "kind": "extra", "capacity": 20, "tiers": [{"price": 1000}]},
                {"name": "Donation", "kind": "donation", "tiers": [{"price": 500}]},
            ],
        })
    }

    pub fn at_hour(&self, hour: u64) -> String {
        text::time(self.began.plus_ms(hour * HOUR_MS))
    }

    /// Moves the clock, and signs the organizer in again.
    pub async fn advance_hours(&mut self, hours: u64) {
        self.server.backend.advance(hours * HOUR_MS);
        self.olga = self.server.token("olga", "organizer").await;
    }

    /// `tail` is empty, or begins with a slash.
    pub fn path(&self, tail: &str) -> String {
        format!("/api/v1/events/{}{tail}", self.event)
    }

    pub async fn view(&self) -> Value {
        self.server.get(&self.path(""), &self.olga).await.expect(200)
    }

    /// The places that a section's quantity and the shared capacities allow.
    pub async fn remaining(&self, section: &str) -> Value {
        let view = self.view().await;
        let mut sections = view["sections"].as_array().expect("sections").iter();
        sections.find(|it| it["name"] == section).expect("a section")["area"]["remaining"].clone()
    }

    pub async fn change(&self, change: Value) -> Answer {
        self.server.patch(&self.path(""), &self.olga, change).await
    }

    pub async fn buyer(&self, name: &str) -> String {
        self.server.sign_in(&format!("{name}@example.org")).await
    }

    /// A request for so many places of each section.
    pub fn want(&self, places: &[(&str, u8)]) -> Value {
        let places = places
            .iter()
            .map(|(section, count)| json!({"section": section, "count": count}));
        json!({"event_id": self.event, "general_admission": places.collect::<Value>()})
    }

    pub async fn reserve(&self, buyer: &str, places: &[(&str, u8)]) -> Answer {
        self.reserve_with(buyer, places, json!({})).await
    }

    /// `fields`: further ones of the request.
    pub async fn reserve_with(&self, buyer: &str, places: &[(&str, u8)], fields: Value) -> Answer {
        let mut want = self.want(places);
        for (field, value) in fields.as_object().expect("fields") {
            want[field] = value.clone();
        }
        self.server.try_reserve(&self.event, buyer, want).await
    }

    pub async fn pay(&self, buyer: &str, order: &str) -> Answer {
        let path = format!("/api/v1/orders/{order}");
        self.server.pay(&path, buyer).await
    }

    /// Returns the ids of the order and its tickets.
    pub async fn buy(&self, buyer: &str, places: &[(&str, u8)]) -> (String, Vec<String>) {
        let (order, tickets) = self.server.buy(&self.event, buyer, self.want(places)).await;
        (order_id(&order), tickets)
    }

    /// `tail`: the route below the order.
    pub async fn post_to(&self, token: &str, order: &Value, tail: &str, body: Value) -> Answer {
        let path = format!("/api/v1/orders/{}/{tail}", id(order, "order_id"));
        self.server.post(&path, token, body).await
    }

    pub async fn set_types(&self, token: &str, order: &Value, types: &[&str]) -> Answer {
        self.post_to(token, order, "ticket-types", json!({"types": types}))
            .await
    }

    pub async fn add_voucher(&self, voucher: Value) -> Answer {
        self.server.post(&self.path("/vouchers"), &self.olga, voucher).await
    }

    pub async fn give_back(&self, holder: &str, tickets: &[String], refund: u64) -> Answer {
        let request = json!({"ticket_ids": tickets, "refund": {"amount": refund}});
        self.server.post("/api/v1/returns", holder, request).await
    }

    /// Waits until a section has so many places, for example after a refund.
    pub async fn wait_for_remaining(&self, section: &str, places: u64) {
        for _ in 0..1_000 {
            if self.remaining(section).await == places {
                return;
            }
            tokio::time::sleep(std::time::Duration::from_millis(5)).await;
        }
        assert_eq!(self.remaining(section).await, places, "{section}");
    }
}

/// Lets holders return and resell tickets at their full price.
pub fn with_returns(event: &mut Value) {
    event["about"]["after_sale"] = json!({"returns": {"kept": 0}, "resale": {"kept": 0}});
}
