//! The box office sells tickets of an event whose online sale has not begun, takes the money itself, returns some of
//! it, splits orders, and counts its till.

use serde_json::{Value, json};

use super::buyer::{BuyerClient, read_success};
use crate::client::Reply;
use crate::endpoint::Endpoint;
use crate::history::{Success, SuccessKind};

const TRIES: u32 = 12;

impl<D: Endpoint> BuyerClient<D> {
    pub(super) async fn sell_at_counter(&self, key: &str, way: &str) {
        let event = &self.event.other_id;
        if event.is_empty() {
            return;
        }
        let mut wanted = self.counter_ticket();
        if way == "transfer" {
            wanted["email"] = json!("school@example.org");
            wanted["name"] = json!("School");
        }
        let Some(order) = self.take_money(key, &wanted, way).await else {
            return;
        };
        self.reserve_and_release(key, &wanted).await;
        self.split_reservation(key).await;
        self.hand_out(&order).await;
        self.name_and_give(&order, way == "cash").await;
        self.write_about(key, &order.order).await;
        self.review(event, &order.order).await;
        self.close_till(key).await;
        self.get("/api/v1/organizer/takings").await;
        self.get("/api/v1/organizer/orders?text=school").await;
        if way == "card" {
            let refund = format!("/api/v1/orders/{}/refund", order.order);
            self.client.history().success(Success {
                kind: SuccessKind::RefundRequested,
                ..order.clone()
            });
            self.client
                .call_until_final(TRIES, "POST", &refund, Some("refund"), &json!({}))
                .await;
        }
    }

    /// The body of a reservation of one ticket.
    pub(super) fn counter_ticket(&self) -> Value {
        json!({"event_id": self.event.other_id, "general_admission": [{"section": "Shed", "count": 1}]})
    }

    /// Reserves and pays. Returns the order, unless one of the two was refused.
    pub(super) async fn take_money(&self, key: &str, wanted: &Value, way: &str) -> Option<Success> {
        let path = "/api/v1/organizer/orders";
        let reply = self
            .client
            .call_until_final(TRIES, "POST", path, Some(key), wanted)
            .await;
        self.note(&format!("{key} at the counter: {}", reply.code()));
        let Reply::Answered(201, reserved) = reply else {
            return None;
        };
        let order = read_success(SuccessKind::Held, &reserved);
        self.client.history().success(order.clone());
        let pay = format!("{path}/{}/pay", order.order);
        let by = json!({ "method": way });
        for _ in 0..TRIES {
            let reply = self.client.call_until_final(TRIES, "POST", &pay, None, &by).await;
            self.note(&format!("{} taken for {}: {}", way, order.order, reply.code()));
            match &reply {
                Reply::Answered(200, paid) => {
                    let tickets = paid["ticket_ids"].as_array().into_iter().flatten();
                    let tickets = tickets.filter_map(Value::as_str).map(str::to_owned);
                    self.client.history().success(Success {
                        kind: SuccessKind::Paid,
                        tickets: tickets.collect(),
                        amount: if way == "free" { 0 } else { order.amount },
                        ..order.clone()
                    });
                    break;
                }
                Reply::Answered(202, _) | Reply::Unknown => self.client.pause(300, 1_500).await,
                _ => return None,
            }
        }
        Some(order)
    }

    /// Two people who have reserved together want to pay separately, and then neither comes.
    async fn split_reservation(&self, key: &str) {
        let (path, key) = ("/api/v1/organizer/orders", format!("{key}-split"));
        let wanted = json!({
            "event_id": self.event.other_id, "general_admission": [{"section": "Shed", "count": 2}], "names": ["A", "B"],
        });
        let reserved = self
            .client
            .call_until_final(TRIES, "POST", path, Some(&key), &wanted)
            .await;
        let Some(order) = order_of(&reserved) else {
            return self.note(&format!("{key}: {}", reserved.code()));
        };
        let (split, seats) = (
            format!("{path}/{order}/split"),
            json!({"seats": [true, false], "name": "A"}),
        );
        let mut parts = Vec::new();
        for _ in 0..2 {
            let part = self
                .client
                .call_until_final(TRIES, "POST", &split, Some(&key), &seats)
                .await;
            self.note(&format!("{order} is split: {}", part.code()));
            parts.extend(order_of(&part));
            self.must(parts.first() == parts.last(), "an order is split once", part);
        }
        for order in parts.into_iter().take(1).chain([order]) {
            let order = format!("{path}/{order}");
            self.client
                .call_until_final(TRIES, "DELETE", &order, None, &Value::Null)
                .await;
        }
    }

    /// A clerk prints the ticket for a customer without a phone, and downloads the calendar file.
    async fn hand_out(&self, order: &Success) {
        let Some(ticket) = self.first_ticket(order).await else {
            return;
        };
        let print = format!("/api/v1/organizer/orders/{}/print", order.order);
        let request = json!({ "ticket_ids": [ticket] });
        let printed = self
            .client
            .call_until_final(TRIES, "POST", &print, None, &request)
            .await;
        self.note(&format!("print {}: {}", order.order, printed.code()));
        self.get(&format!("/api/v1/orders/{}/event.ics", order.order)).await;
    }

    /// A clerk answers the first question for each ticket.
    async fn enter_answers(&self, order: &Success) {
        let path = format!("/api/v1/orders/{}/answers", order.order);
        let asked = self.client.call("GET", &path, None, &Value::Null).await;
        if let Reply::Answered(200, asked) = asked
            && let Some(question) = asked["questions"][0]["id"].as_str()
        {
            let count = asked["tickets"].as_array().map_or(0, Vec::len);
            let body = json!({ "tickets": vec![json!({ question: "Entered" }); count] });
            self.client.call_until_final(TRIES, "PATCH", &path, None, &body).await;
        }
    }

    /// A clerk corrects the name on a ticket, and may give the ticket to somebody else.
    async fn name_and_give(&self, order: &Success, gives: bool) {
        self.enter_answers(order).await;
        let path = format!("/api/v1/organizer/orders/{}", order.order);
        let (names, corrected) = (format!("{path}/names"), json!({"names": ["Corrected"]}));
        self.client
            .call_until_final(TRIES, "PATCH", &names, None, &corrected)
            .await;
        let Some(ticket) = self.first_ticket(order).await.filter(|_| gives) else {
            return;
        };
        let split = format!("{path}/split");
        let request = json!({"ticket_ids": [ticket], "email": format!("{}@example.org", order.order)});
        for _ in 0..2 {
            let given = self
                .client
                .call_until_final(TRIES, "POST", &split, None, &request)
                .await;
            self.note(&format!("{ticket} is given away: {}", given.code()));
        }
    }

    /// Somebody calls, and calls again because they do not come.
    async fn reserve_and_release(&self, key: &str, wanted: &Value) {
        let (path, key) = ("/api/v1/organizer/orders", format!("{key}-released"));
        let reply = self
            .client
            .call_until_final(TRIES, "POST", path, Some(&key), wanted)
            .await;
        let Reply::Answered(201, reserved) = reply else {
            return self.note(&format!("{key}: {}", reply.code()));
        };
        let order = reserved["order_id"].as_str().unwrap_or_default();
        let order = format!("{path}/{}", self.name_customer(&key, order).await);
        for _ in 0..2 {
            let released = self
                .client
                .call_until_final(TRIES, "DELETE", &order, None, &Value::Null)
                .await;
            self.note(&format!("{key} is released: {}", released.code()));
        }
    }

    /// The customer gives an address for the proposed seats, and asks for credit. Returns the order that has the seats.
    async fn name_customer(&self, key: &str, order: &str) -> String {
        let (path, key) = ("/api/v1/organizer/orders", format!("{key}-named"));
        let event = &self.event.other_id;
        let wanted = json!({"event_id": event, "replaces": order, "email": "caller@example.org"});
        let named = self
            .client
            .call_until_final(TRIES, "POST", path, Some(&key), &wanted)
            .await;
        self.note(&format!("{order} gets a customer: {}", named.code()));
        let order = order_of(&named).unwrap_or_else(|| order.to_owned());
        let credit = format!("/api/v1/orders/{order}/credit");
        self.client
            .call_until_final(TRIES, "POST", &credit, None, &json!({"spend": true}))
            .await;
        order
    }

    /// A clerk writes a note, and corrects the address for the mails. A request that is repeated adds no second note.
    async fn write_about(&self, key: &str, order: &str) {
        let path = format!("/api/v1/organizer/orders/{order}");
        let notes_path = format!("{path}/notes");
        let note = json!({"text": format!("written with {key}")});
        for _ in 0..2 {
            let added = self
                .client
                .call_until_final(TRIES, "POST", &notes_path, Some(key), &note)
                .await;
            self.note(&format!("a note about {order}: {}", added.code()));
        }
        let address = json!({"email": "corrected@example.org"});
        self.client
            .call_until_final(TRIES, "PATCH", &format!("{path}/mail-address"), None, &address)
            .await;
        let history = self
            .client
            .call_until_final(TRIES, "GET", &format!("{path}/history"), None, &Value::Null)
            .await;
        if let Reply::Answered(200, shown) = &history {
            let entries = shown["history"].as_array().into_iter().flatten();
            let notes = entries.filter(|entry| entry["type"] == "note").count();
            self.must(notes <= 1, "a repeated note is there once", history.clone());
            let entries = shown["history"].as_array().into_iter().flatten();
            if let Some(note) = entries.filter_map(|entry| entry["note_id"].as_str()).next() {
                let note = format!("{notes_path}/{note}");
                self.client
                    .call_until_final(TRIES, "DELETE", &note, None, &Value::Null)
                    .await;
            }
        }
    }

    /// Of two answers to the same closing, both have the same number.
    async fn close_till(&self, key: &str) {
        let path = "/api/v1/organizer/closings";
        let closing = json!({"till": "1", "currency": "EUR", "opening": 0, "counted": 0});
        let mut numbers = Vec::new();
        for _ in 0..2 {
            let closed = self
                .client
                .call_until_final(TRIES, "POST", path, Some(key), &closing)
                .await;
            self.note(&format!("the till is closed: {}", closed.code()));
            if let Reply::Answered(201, closing) = &closed {
                numbers.push(closing["number"].clone());
                let is_same = numbers.first() == numbers.last();
                self.must(is_same, "a till is closed once", closed.clone());
            }
        }
        self.get(path).await;
    }
}

/// The order that a successful answer is about.
fn order_of(reply: &Reply) -> Option<String> {
    match reply {
        Reply::Answered(200 | 201, order) => order["order_id"].as_str().map(str::to_owned),
        _ => None,
    }
}
