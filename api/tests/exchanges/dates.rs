//! Two dates of a play with a paid order, and the requests of its box office.

use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::Answer;

use crate::after_sale::event;
use crate::box_office::ORDERS;

pub const ANN: &str = "ann@example.org";

pub struct Dates {
    pub server: TestServer,
    pub first: String,
    pub second: String,
    pub ann: String,
    pub olga: String,
    pub order: String,
    pub tickets: Vec<String>,
}

pub async fn date(server: &TestServer, price: u64, currency: &str) -> String {
    let change = |event: &mut Value| {
        event["currency"] = json!(currency);
        event["ticket_types"] = json!([{"name": "Adults"}, {"name": "Children"}]);
        event["sections"][0]["price"] = json!(price);
        let seller = json!({
            "name": "Old Theatre", "address": "Harbour Street 4", "postcode": "12345", "town": "Lindhaven", "country": "DE",
            "vat_id": "DE123456789",
        });
        event["about"]["doors"] = json!([{"name": "North", "from": "2000-01-01T00:00:00Z"}]);
        event["about"]["tax"] = json!({"seller": seller, "rates": [{"rate": 1900}]});
        // Only at the second date, so that emails about the first one name no terms of refunds.
        if price == 6_000 {
            event["about"]["after_sale"] = json!({"returns": {"kept": 0}, "resale": {"kept": 0}});
        }
        for section in 0..2 {
            event["sections"][section]["type_prices"] = json!([2_000]);
        }
    };
    event(server, change).await
}

pub fn order_id(answer: Answer, status: u16) -> String {
    let body = answer.expect(status);
    body["order_id"].as_str().expect("an id").to_owned()
}

impl Dates {
    pub async fn new(server: TestServer) -> Self {
        let (first, second) = (date(&server, 5_000, "EUR").await, date(&server, 6_000, "EUR").await);
        let (ann, olga) = (server.sign_in(ANN).await, server.token("olga", "organizer").await);
        let (path, tickets) = server.buy(&first, &ann, ["A-1-2", "A-1-3"]).await;
        let order = path.rsplit('/').next().expect("an id").to_owned();
        Self {
            server,
            first,
            second,
            ann,
            olga,
            order,
            tickets,
        }
    }

    /// `price`: that of the order plus the difference.
    pub fn request(&self, ticket: usize, seat: &str, price: u64) -> Value {
        json!({
            "event_id": self.second, "tickets": [{"ticket_id": self.tickets[ticket], "seat_id": seat}],
            "price": {"amount": price}, "method": "cash",
        })
    }

    pub async fn post(&self, order: &str, route: &str, request: &Value) -> Answer {
        let path = format!("{ORDERS}/{order}/{route}");
        self.server.post(&path, &self.olga, request.clone()).await
    }

    pub async fn send(&self, request: &Value) -> Answer {
        self.post(&self.order, "move", request).await
    }

    pub async fn tickets_of(&self, order: &str) -> Vec<String> {
        let mut shown = self.get(&format!("orders/{order}")).await;
        serde_json::from_value(shown["ticket_ids"].take()).expect("ids")
    }

    /// Gives the tickets of an order these seats or standing sections of `event`, at the same price.
    pub async fn seat(&self, order: &str, event: &str, places: &[impl AsRef<str>]) -> Answer {
        let tickets = self.tickets_of(order).await.into_iter().zip(places);
        let tickets = tickets.map(|(id, place)| match place.as_ref() {
            "Floor" => json!({"ticket_id": id, "section": "Floor"}),
            seat => json!({"ticket_id": id, "seat_id": seat}),
        });
        let request = json!({"event_id": event, "tickets": tickets.collect::<Vec<_>>()});
        self.post(order, "move", &request).await
    }

    /// Returns the new order.
    pub async fn exchange(&self, request: &Value) -> String {
        order_id(self.send(request).await, 200)
    }

    pub async fn sell_for_cash(&self, event: &str, mut want: Value) -> String {
        let tomorrow = Timestamp((self.server.now_s() + 86_400) * 1_000);
        (want["name"], want["until"]) = (json!("Class 7b"), json!(text::time(tomorrow)));
        let path = format!("/api/v1/events/{event}/reservations");
        let order = order_id(self.server.post(&path, &self.olga, want).await, 201);
        self.post(&order, "pay", &json!({"method": "cash"})).await.expect(200);
        order
    }

    pub async fn refund(&self, order: &str) -> Value {
        let path = format!("/api/v1/orders/{order}/refund");
        self.server.post(&path, &self.olga, json!({})).await.expect(202)
    }

    pub async fn charge_back(&self) {
        self.server.charge_back(&self.order, 10_000).await;
    }

    pub async fn get(&self, path: &str) -> Value {
        self.server
            .get(&format!("/api/v1/{path}"), &self.olga)
            .await
            .expect(200)
    }

    pub async fn money(&self, order: &str, name: &str) -> Value {
        self.get(&format!("orders/{order}")).await["money"][name]["amount"].clone()
    }
}
