//! Reserving and paying as a buyer does. Orders are named by their path, `/api/v1/orders/ID`.

use serde::Serialize;
use serde_json::{Value, json};

use super::server::{Answer, TestServer};

impl TestServer {
    /// Holds places for the buyer with this token, and returns the order. `wanted` is a list of seat ids, or the fields
    /// of the request without `event_id`, such as those of [`best`].
    pub async fn reserve(&self, event: &str, buyer: &str, wanted: impl Serialize) -> String {
        order_path(&self.try_reserve(event, buyer, wanted).await.expect(201))
    }

    /// As [`Self::reserve`], but returns the answer, which can be a refusal.
    pub async fn try_reserve(&self, event: &str, buyer: &str, wanted: impl Serialize) -> Answer {
        let mut request = json!(wanted);
        if request.is_array() {
            request = json!({ "seat_ids": request });
        }
        request["event_id"] = json!(event);
        self.post("/api/v1/seats/reserve", buyer, request).await
    }

    /// Pays with a card that the provider accepts.
    pub async fn pay(&self, order: &str, buyer: &str) -> Answer {
        self.pay_with(order, buyer, "pm_ok").await
    }

    pub async fn pay_with(&self, order: &str, buyer: &str, method: &str) -> Answer {
        let request = json!({ "payment_method": method });
        self.post(&format!("{order}/pay"), buyer, request).await
    }

    /// Reserves and pays. Returns the order and the ids of its tickets.
    pub async fn buy(&self, event: &str, buyer: &str, wanted: impl Serialize) -> (String, Vec<String>) {
        let order = self.reserve(event, buyer, wanted).await;
        let tickets = self.pay(&order, buyer).await.tickets();
        (order, tickets)
    }

    /// As [`Self::buy`] for the person with this name. Returns the order.
    pub async fn buy_as(&self, event: &str, person: &str, wanted: impl Serialize) -> String {
        let buyer = self.token(person, "buyer").await;
        self.buy(event, &buyer, wanted).await.0
    }
}

impl Answer {
    /// Asserts that the order is paid, and returns the ids of its tickets.
    #[track_caller]
    pub fn tickets(self) -> Vec<String> {
        let mut paid = self.expect(200);
        assert_eq!(paid["status"], "paid");
        serde_json::from_value(paid["ticket_ids"].take()).expect("ids")
    }
}

/// Asks for the best available seats.
pub fn best(count: u8) -> Value {
    json!({"best_available": {"count": count}})
}

/// Asks for the best available seats of one section.
pub fn best_in(section: &str, count: u8) -> Value {
    json!({"best_available": {"count": count, "sections": [section]}})
}

/// The path of the order that an answer names.
pub fn order_path(answer: &Value) -> String {
    let id = answer["order_id"].as_str().expect("an id");
    format!("/api/v1/orders/{id}")
}

/// The id in the path of an order.
pub fn order_id(path: &str) -> String {
    let id = path.strip_prefix("/api/v1/orders/");
    id.expect("the path of an order").to_owned()
}
