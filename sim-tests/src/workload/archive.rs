//! A short sale whose event is archived and restored again and again, while its buyer goes on reading and changing it.
//! `world/archivist.rs` puts the steps in order, and adds the provider's reports.

use std::sync::Arc;

use cluster::route::SHARDS_MAX;
use serde_json::{Value, json};

use super::buyer::BuyerClient;
use super::event::{EventOnSale, create};
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::{History, Success};

const TRIES: u32 = 5;
const SECTIONS: [&str; 2] = ["Gallery", "Pit"];
const SECTION_CAPACITY: u64 = 3;

pub struct PastEvent<D> {
    pub id: String,
    organizer: Client<D>,
    buyer: BuyerClient<D>,
}

/// The answers about an order. `Null` stands for a request without an answer.
pub struct OrderAnswers {
    order: Value,
    ticket: Value,
    receipts: Value,
}

impl<D: Endpoint> PastEvent<D> {
    /// Creates the event, in one shard or in two.
    pub async fn create(endpoint: Arc<D>, history: Arc<History>, main: &EventOnSale, entropy: u64) -> Self {
        let sign_in = |name, role| Client::sign_in(endpoint.clone(), history.clone(), !entropy, name, role);
        let organizer = sign_in("organizer", "organizer").await;
        let client = sign_in("nostalgic", "buyer").await;
        let section = |name| json!({"name": name, "capacity": SECTION_CAPACITY, "price": 700});
        let is_spread = organizer.random().percent(50);
        let event = json!({
            "name": "The Last Night", "venue": "The Bowl", "currency": "EUR",
            "opens_at": "2000-01-01T00:00:00Z",
            "hold_seconds": 10, "max_per_order": 2, "max_per_buyer": 4,
            "queue": null, "release_window_seconds": 0,
            "spread": if is_spread { json!(SHARDS_MAX) } else { json!(1) },
            "about": {"tax": main.body["about"]["tax"]},
            "sections": SECTIONS.map(section),
        });
        let id = create(&organizer, "the-last-night", &event).await;
        main.published.add(&id, SECTIONS.len() as u64 * SECTION_CAPACITY);
        let buyer = BuyerClient {
            client,
            event: main.clone(),
            entropy,
            pass: String::new(),
        };
        Self { id, organizer, buyer }
    }

    /// Reserves a ticket of each section.
    pub async fn reserve(&self, number: u64) -> Option<Success> {
        let places = SECTIONS.map(|section| json!({"section": section, "count": 1}));
        let wanted = json!({"event_id": self.id, "general_admission": places});
        self.buyer.reserve(&format!("last night {number}"), &wanted).await
    }

    /// Pays, and enters with one of the tickets.
    pub async fn attend(&self, order: &Success) {
        self.buyer.pay_shown_price(order).await;
        if let Some(code) = self.read(order).await.ticket["code"].as_str() {
            self.buyer.enter_other(&self.id, code).await;
        }
    }

    pub async fn close_sale(&self) {
        self.change("PATCH", "sale", &json!({"action": "close"})).await;
    }

    /// Returns whether the event was seen in the archive. A refusal is allowed, because payments and mails can be under
    /// way.
    pub async fn archive(&self) -> bool {
        self.change("POST", "archive", &Value::Null).await;
        let list = "/api/v1/organizer/archived-events";
        self.organizer.call("GET", list, None, &Value::Null).await;
        let shown = self.change("GET", "archive", &Value::Null).await;
        matches!(shown, Reply::Answered(200, shown) if shown["status"] == "archived")
    }

    pub async fn restore(&self) {
        self.change("POST", "restore", &Value::Null).await;
    }

    async fn change(&self, method: &str, route: &str, body: &Value) -> Reply {
        let path = format!("/api/v1/events/{}/{route}", self.id);
        let reply = self.organizer.call_until_final(TRIES, method, &path, None, body).await;
        self.buyer
            .note(&format!("the past event, {method} {route}: {}", reply.code()));
        reply
    }

    /// Asks for new codes of a ticket in quick succession, so that a request meets the event while it is sealed.
    pub async fn renew_ticket(&self, known: &OrderAnswers) {
        let Some(ticket) = known.ticket["ticket_id"].as_str() else {
            return;
        };
        let path = format!("/api/v1/tickets/{ticket}/renew");
        let first = known.ticket["revision"].as_u64().unwrap_or(0);
        for revision in first..first + 3 {
            self.buyer.client.pause(1, 40).await;
            let body = json!({ "revision": revision });
            self.buyer.client.call("POST", &path, None, &body).await;
        }
    }

    pub async fn refund(&self, order: &Success) {
        self.buyer.refund(order).await;
    }

    pub async fn read(&self, order: &Success) -> OrderAnswers {
        let get = async |path: String| match self.buyer.client.call("GET", &path, None, &Value::Null).await {
            Reply::Answered(200, body) => body,
            _ => Value::Null,
        };
        let path = format!("/api/v1/orders/{}", order.order);
        let shown = get(format!("{path}?consistency=linearizable")).await;
        let ticket = match shown["ticket_ids"][0].as_str() {
            Some(ticket) => get(format!("/api/v1/tickets/{ticket}")).await,
            None => Value::Null,
        };
        let receipts = get(format!("{path}/receipts")).await;
        OrderAnswers {
            order: shown,
            ticket,
            receipts,
        }
    }

    /// An order that was paid is still found, with the same tickets and invoice. Its bank may have ended it meanwhile.
    pub async fn read_again(&self, order: &Success, before: &OrderAnswers) {
        if before.order["status"] != "paid" {
            return;
        }
        let path = format!("/api/v1/orders/{}?consistency=linearizable", order.order);
        let reply = self.buyer.client.call("GET", &path, None, &Value::Null).await;
        let is_found = !matches!(reply, Reply::Answered(404, _));
        self.buyer.must(is_found, "an archived order", reply);
        let after = self.read(order).await;
        if after.order["status"] != "paid" {
            return;
        }
        let invoice = |of: &OrderAnswers| of.receipts["receipts"][0]["number"].clone();
        let pairs = [
            (before.order["ticket_ids"].clone(), after.order["ticket_ids"].clone()),
            (before.order["seats"].clone(), after.order["seats"].clone()),
            (before.ticket["order_id"].clone(), after.ticket["order_id"].clone()),
            (invoice(before), invoice(&after)),
        ];
        for (before, after) in pairs {
            let is_same = before == after || before.is_null() || after.is_null();
            let both = Reply::Answered(200, json!([before, after]));
            self.buyer.must(is_same, "the same answer from the archive", both);
        }
    }
}
