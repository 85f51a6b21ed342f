//! Exchanges of tickets for other dates and types. The dates are small events of their own.

use serde_json::{Value, json};

use super::buyer::{BuyerClient, read_success};
use crate::client::Reply;
use crate::endpoint::Endpoint;
use crate::history::{Success, SuccessKind};

const TRIES: u32 = 6;
const SECTION: &str = "Yard";
const CAPACITY: u64 = 3;

impl<D: Endpoint> BuyerClient<D> {
    pub(super) async fn exchange_at_counter(&self, key: &str) {
        let office = self.office().await;
        if let Some(order) = office.exchange_twice(&format!("{key}-exchange")).await {
            office.refund_exchanged(&order).await;
        }
    }

    pub(super) async fn refund_exchanged(&self, order: &Success) {
        self.announce_change(SuccessKind::RefundRequested, order);
        self.request_refund(order, "rest", &json!({})).await;
    }

    /// Returns the last order.
    async fn exchange_twice(&self, key: &str) -> Option<Success> {
        let first = self.create_date(key).await?;
        let wanted = json!({"event_id": first, "general_admission": [{"section": SECTION, "count": 2}]});
        let order = self.take_money(key, &wanted, "cash").await?;
        self.exchange_first_ticket(&order, &first).await;
        let second = self.exchange_for_new_date(&order).await?;
        self.exchange_first_ticket(&second, &first).await
    }

    pub(super) async fn exchange_for_new_date(&self, order: &Success) -> Option<Success> {
        let date = self.create_date(&order.order).await?;
        self.exchange_first_ticket(order, &date).await
    }

    async fn create_date(&self, key: &str) -> Option<String> {
        // In these runs every order has to end.
        if self.event.other_id.is_empty() {
            return None;
        }
        let reduced = [100, 1_200, 6_000][self.client.random().below(3) as usize];
        let event = json!({
            "name": "The Revival", "venue": "The Yard", "currency": "EUR", "opens_at": "2998-01-01T00:00:00Z",
            "hold_seconds": 600, "max_per_order": 2, "max_per_buyer": 2, "queue": null, "spread": 1,
            "ticket_types": [{"name": "Full"}, {"name": "Reduced"}],
            "sections": [{"name": SECTION, "capacity": CAPACITY, "price": reduced + 500, "type_prices": [reduced]}],
        });
        let key = format!("{key}-date");
        let created = self
            .client
            .call_until_final(TRIES, "POST", "/api/v1/events", Some(&key), &event);
        let Reply::Answered(201, created) = created.await else {
            return None;
        };
        let id = created["event_id"].as_str()?;
        self.event.published.add(id, CAPACITY);
        Some(id.to_owned())
    }

    /// Asks twice for a reduced ticket at `event`. Returns the new order, which only another event has.
    async fn exchange_first_ticket(&self, order: &Success, event: &str) -> Option<Success> {
        let shown = format!("/api/v1/orders/{}?consistency=linearizable", order.order);
        let shown = self.answer_to("GET", &shown, &Value::Null).await?;
        let ticket =
            json!({"ticket_id": shown["ticket_ids"][0].as_str()?, "section": SECTION, "ticket_type": "Reduced"});
        let mut request = json!({"event_id": event, "tickets": [ticket], "method": "card"});
        let path = format!("/api/v1/organizer/orders/{}/move", order.order);
        let prices = self.answer_to("POST", &format!("{path}?check=true"), &request).await?;
        request["price"] = json!({"amount": prices["after"]["amount"].as_u64()?});
        self.announce_change(SuccessKind::RefundRequested, order);
        self.announce_change(SuccessKind::MoveRequested, order);
        let mut known: Option<String> = None;
        for _ in 0..2 {
            let reply = self.client.call_until_final(TRIES, "POST", &path, None, &request).await;
            self.note(&format!("exchange {} for {event}: {}", order.order, reply.code()));
            let Reply::Answered(200 | 409 | 410 | 422, answer) = &reply else {
                continue;
            };
            let new = answer["order_id"].as_str().map(str::to_owned);
            self.must(
                known.is_none() || known == new,
                "a repeated exchange names the same order",
                reply,
            );
            known = new;
        }
        let shown = format!("/api/v1/orders/{}?consistency=linearizable", known?);
        let new = read_success(SuccessKind::Paid, &self.answer_to("GET", &shown, &Value::Null).await?);
        self.client.history().success(new.clone());
        Some(new)
    }

    async fn answer_to(&self, method: &str, path: &str, body: &Value) -> Option<Value> {
        match self.client.call_until_final(TRIES, method, path, None, body).await {
            Reply::Answered(200, answer) => Some(answer),
            _ => None,
        }
    }

    /// Tells the checkers that a paid order may change.
    fn announce_change(&self, kind: SuccessKind, order: &Success) {
        self.client.history().success(Success { kind, ..order.clone() });
    }
}
