//! Batch routes: the organizer publishes a draft, issues a guest list for it, clears a row, and copies the event to
//! more dates.
//!
//! Every request is sent twice, to random nodes. The repetition must name the same events, orders and tickets.

use serde_json::{Value, json};

use super::buyer::{BuyerClient, read_success};
use crate::client::Reply;
use crate::endpoint::Endpoint;
use crate::history::{Success, SuccessKind};

const TRIES: u32 = 10;
const ROWS: u64 = 2;
const SEATS_PER_ROW: u64 = 4;

impl<D: Endpoint> BuyerClient<D> {
    pub(super) async fn run_batches(&self, key: &str) {
        // In these runs every order has to end, and an unfinished guest list keeps its seats for ten minutes.
        if self.event.other_id.is_empty() {
            return;
        }
        // The checkers tell seats apart by their ids alone.
        let section: String = key.chars().filter(char::is_ascii_alphanumeric).collect();
        let Some(event) = self.publish_draft(key, &section).await else {
            return;
        };
        self.event.published.add(&event, ROWS * SEATS_PER_ROW);
        let path = format!("/api/v1/events/{event}");
        let row = |row: u64| -> Vec<String> {
            let seats = 1..=SEATS_PER_ROW;
            seats.map(|seat| format!("{section}-{row}-{seat}")).collect()
        };
        let orders = self.issue_guest_list(key, &path, &row(1)).await;
        self.clear_row(&path, &orders, &row(1), &row(2)).await;
        self.create_series(key, &path, &section).await;
    }

    /// The successful answers to a request and to its repetition.
    async fn post_twice(&self, path: &str, key: Option<&str>, body: &Value) -> Vec<Value> {
        let mut answers = Vec::new();
        for _ in 0..2 {
            let reply = self.client.call_until_final(TRIES, "POST", path, key, body);
            let reply = reply.await;
            self.note(&format!("{path}: {}", reply.code()));
            let is_invalid = matches!(reply, Reply::Answered(400 | 422, _));
            let is_wrong = is_invalid || reply.code().starts_with("DRAFT_");
            self.must(!is_wrong, "a valid batch is accepted", reply.clone());
            if let Reply::Answered(200 | 201, answer) = reply {
                answers.push(answer);
            }
        }
        answers
    }

    /// Records a violation unless all `values` are equal.
    fn must_agree(&self, what: &str, values: &[&Value]) {
        let is_same = values.windows(2).all(|pair| pair[0] == pair[1]);
        self.must(is_same, what, Reply::Answered(200, json!(values)));
    }

    /// Returns the event's id.
    async fn publish_draft(&self, key: &str, section: &str) -> Option<String> {
        let draft = json!({"event": {
            "name": "The Studio", "venue": "The Bowl", "currency": "EUR", "opens_at": "2998-01-01T00:00:00Z",
            "max_per_order": 2, "max_per_buyer": 2, "spread": 1,
            "sections": [{"name": section, "rows": ROWS, "seats_per_row": SEATS_PER_ROW, "price": 100}],
        }});
        let created = self
            .client
            .call_until_final(TRIES, "POST", "/api/v1/drafts", Some(key), &draft);
        let Reply::Answered(201, draft) = created.await else {
            return None;
        };
        let path = format!("/api/v1/drafts/{}/publish", draft["draft_id"].as_str()?);
        let answers = self.post_twice(&path, None, &json!({"revision": 1})).await;
        let events: Vec<&Value> = answers.iter().map(|answer| &answer["event_id"]).collect();
        self.must_agree("a draft becomes one event", &events);
        events.first()?.as_str().map(str::to_owned)
    }

    /// Returns the orders whose tickets were issued.
    async fn issue_guest_list(&self, key: &str, event: &str, seats: &[String]) -> Vec<Success> {
        let guests = json!([{"name": "A", "quantity": 2}, {"name": "C", "email": "guest@example.org"}]);
        let file = json!({"guests": [{"name": "A +1"}, guests[1]]});
        let path = format!("{event}/guest-list/preview");
        for read in self.post_twice(&path, None, &file).await {
            self.must_agree("a guest list is read", &[&read["guests"], &guests]);
        }
        let list = json!({"guests": guests, "seat_ids": seats[..3]});
        let path = format!("{event}/guest-list");
        let answers = self.post_twice(&path, Some(key), &list).await;
        let mut orders = Vec::new();
        for (number, seats) in [&seats[..2], &seats[2..3]].into_iter().enumerate() {
            let done = done(&answers, "orders", number);
            let tickets: Vec<&Value> = done.iter().map(|item| &item["order"]["ticket_ids"]).collect();
            self.must_agree("a guest gets one ticket", &tickets);
            let Some(item) = done.first() else {
                continue;
            };
            let order = read_success(SuccessKind::Paid, &item["order"]);
            let is_right = order.seats == seats && order.tickets.len() == seats.len() && order.amount == 0;
            let reply = Reply::Answered(200, (*item).clone());
            self.must(is_right, "guests get their seats for nothing", reply);
            self.client.history().success(order.clone());
            orders.push(order);
        }
        orders
    }

    /// Moves the orders from the seats `from` to the seats `to`.
    async fn clear_row(&self, event: &str, orders: &[Success], from: &[String], to: &[String]) {
        let (mut to, mut moves) = (to.iter(), Vec::new());
        for order in orders {
            self.client.history().success(Success {
                kind: SuccessKind::MoveRequested,
                ..order.clone()
            });
            let tickets = order.tickets.iter().zip(&mut to);
            let tickets = tickets.map(|(ticket, seat)| json!({"ticket_id": ticket, "seat_id": seat}));
            moves.push(json!({"order_id": order.order, "tickets": tickets.collect::<Vec<_>>()}));
        }
        let request = json!({"seats": from, "orders": moves});
        let path = format!("{event}/reseating/apply");
        let answers = self.post_twice(&path, None, &request).await;
        let path = format!("{event}/reseating");
        let row = json!({ "seats": from });
        let left = self.client.call_until_final(TRIES, "POST", &path, None, &row);
        let left = left.await;
        for (number, order) in orders.iter().enumerate() {
            for answer in &answers {
                let is_refused = answer["orders"][number]["status"] == "refused";
                let reply = Reply::Answered(200, answer.clone());
                self.must(!is_refused, "a move to available seats is accepted", reply);
            }
            let is_moved = !done(&answers, "orders", number).is_empty();
            let has_stayed = is_moved && left.contains(&order.order);
            self.must(!has_stayed, "a moved order has left its row", left.clone());
        }
    }

    /// Adds a ticket type to all dates and retires it. A date that was reported as done must have the type.
    async fn change_all_dates(&self, event: &str, section: &str) {
        let ordinary = json!({"name": "Full", "ordinary": true});
        let child = json!({"name": "Child", "add": true, "prices": {section: 50}});
        let add = json!({"all_dates": true, "ticket_types": [ordinary, child]});
        let added = self.client.call_until_final(TRIES, "PATCH", event, None, &add);
        let Reply::Answered(200, added) = added.await else {
            return;
        };
        let child = json!({"name": "Child", "retired": true});
        let retire = json!({"all_dates": true, "ticket_types": [child]});
        let dates = added["dates"].as_array().cloned().unwrap_or_default();
        let last = dates.iter().rfind(|date| date["status"] == "done");
        if let Some(id) = last.and_then(|date| date["event_id"].as_str()) {
            let path = format!("/api/v1/events/{id}");
            let reply = self.client.call_until_final(TRIES, "PATCH", &path, None, &retire).await;
            let lacks_type = matches!(reply, Reply::Answered(422, _));
            self.must(!lacks_type, "a changed date has the new ticket type", reply);
        }
    }

    /// Publishes two more dates, changes all of them, and deletes them again.
    async fn create_series(&self, key: &str, event: &str, section: &str) {
        let dates = ["2999-01-01T20:00:00Z", "2999-01-02T20:00:00Z"];
        let (path, series) = (format!("{event}/series"), json!({"dates": dates, "publish": true}));
        let answers = self.post_twice(&path, Some(key), &series).await;
        self.change_all_dates(event, section).await;
        for number in 0..dates.len() {
            let done = done(&answers, "dates", number);
            let events: Vec<&Value> = done.iter().map(|date| &date["event_id"]).collect();
            self.must_agree("a date becomes one event", &events);
            let Some(copy) = events.first().and_then(|id| id.as_str()) else {
                continue;
            };
            let copy = format!("/api/v1/events/{copy}");
            let (sale, close) = (format!("{copy}/sale"), json!({"action": "close"}));
            self.client.call_until_final(TRIES, "PATCH", &sale, None, &close).await;
            let deleted = self.client.call_until_final(TRIES, "DELETE", &copy, None, &Value::Null);
            self.note(&format!("a date is deleted: {}", deleted.await.code()));
        }
    }
}

/// The item with this number from each answer in which it is done.
fn done<'a>(answers: &'a [Value], list: &str, number: usize) -> Vec<&'a Value> {
    let items = answers.iter().map(|answer| &answer[list][number]);
    items.filter(|item| item["status"] == "done").collect()
}
