//! Requests that must be refused, with the correct codes. Their answers are recorded, and the checker
//! `abuse_is_refused` judges them.

use futures::future::{join, join_all};
use serde_json::{Value, json};

use super::buyer::BuyerClient;
use super::event::ORDER_MAX;
use super::person::{OtherAction, Person, SeatRequest};
use crate::client::Reply;
use crate::endpoint::Endpoint;
use crate::history::ForbiddenRequest;

const RESERVE: &str = "/api/v1/seats/reserve";
const INVALID_PASS: &[&str] = &["QUEUE_TOKEN_INVALID"];
/// The API server checks the pass first, and a clock jump can have ended it (seed 182).
const KEY_REUSED: &[&str] = &["IDEMPOTENCY_KEY_REUSED", "NOT_ADMITTED_YET", "PASS_EXPIRED"];
const UNAUTHENTICATED: &[&str] = &["UNAUTHENTICATED"];
const ORDER_UNKNOWN: &[&str] = &["ORDER_UNKNOWN"];
/// A sale that is not open is refused before the limits are checked, and so is a request to a node that is
/// behind.
const LIMIT_CODES: &[&str] = &[
    "TOO_MANY_SEATS",
    "ORDER_INVALID",
    "NOT_ENOUGH_SEATS",
    "NOT_ADMITTED_YET",
    "PASS_EXPIRED",
    "SALE_PAUSED",
    "SALE_CLOSED",
    "SALE_NOT_OPEN",
];
const FORBIDDEN: &[&str] = &["FORBIDDEN"];

impl<D: Endpoint> BuyerClient<D> {
    /// Records an answer that has to be one of these refusals.
    pub(super) fn refused(&self, what: &str, reply: Reply, allowed: &'static [&'static str]) {
        self.client.history().forbidden_request(ForbiddenRequest {
            who: self.name().to_owned(),
            what: what.to_owned(),
            reply,
            allowed,
        });
    }

    /// Records a violation unless `so` holds.
    pub(super) fn must(&self, so: bool, what: &str, reply: Reply) {
        if !so {
            self.refused(&format!("{what} (and got another)"), reply, &[]);
        }
    }

    pub(super) async fn forbidden(&self, key: &str, forbidden: &OtherAction) {
        let key = &format!("{key}-{forbidden:?}");
        match forbidden {
            OtherAction::ReserveWithoutWaiting => self.reserve_without_waiting(key).await,
            OtherAction::NoPass
            | OtherAction::ForeignPass
            | OtherAction::ForgedPass
            | OtherAction::PassOfOtherEvent
                if self.event.queue =>
            {
                self.bad_pass(key, forbidden).await;
            }
            // These need a waiting room.
            OtherAction::NoPass
            | OtherAction::ForeignPass
            | OtherAction::ForgedPass
            | OtherAction::PassOfOtherEvent => {}
            OtherAction::ForgedToken => {
                let token = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJidXllci0wIiwicm9sZSI6ImJ1eWVyIn0.";
                let reply = self.reserve_as(token, key, &SeatRequest::Best(1), &self.pass).await;
                self.refused("a token with an invalid signature", reply, UNAUTHENTICATED);
            }
            OtherAction::TruncatedToken => {
                let mut token = self.client.token.clone();
                token.truncate(token.len() - 3);
                let reply = self.reserve_as(&token, key, &SeatRequest::Best(1), &self.pass).await;
                self.refused("a token whose signature was cut", reply, UNAUTHENTICATED);
            }
            OtherAction::ForeignOrder => self.foreign_order().await,
            OtherAction::KeyReused | OtherAction::Repeat => self.same_key(key, forbidden).await,
            OtherAction::ExceedOrderLimit => {
                let seats = SeatRequest::Best(ORDER_MAX + 1);
                let body = self.wanted(&seats, &self.pass);
                let reply = self.client.call("POST", RESERVE, Some(key), &body).await;
                self.refused("more seats than an order may have", reply, LIMIT_CODES);
            }
            OtherAction::ExceedBuyerLimit => self.exceed_buyer_limit(key).await,
            OtherAction::OrganizersOnly => {
                let path = format!("/api/v1/events/{}/sale", self.event.event_id);
                let close = json!({"action": "close"});
                let reply = self.client.call("PATCH", &path, None, &close).await;
                self.refused("to close the sale", reply, FORBIDDEN);
                let reply = self
                    .client
                    .call("POST", "/api/v1/events", Some(key), &self.event.body)
                    .await;
                self.refused("to create an event", reply, FORBIDDEN);
                if let Some(order) = self.event.others.order_of_another(self.name()) {
                    let path = format!("/api/v1/orders/{order}/refund");
                    let reply = self.client.call("POST", &path, None, &json!({})).await;
                    self.refused("to refund another's order", reply, FORBIDDEN);
                }
            }
            OtherAction::ForgedWebhook => {
                let body = json!({"id": "evt_1", "type": "payment.authorized"});
                let path = "/webhooks/payments/sandbox";
                let reply = self.client_without_token().call("POST", path, None, &body).await;
                self.refused("a webhook with an invalid signature", reply, &["WEBHOOK_INVALID"]);
            }
            OtherAction::UnknownIds => self.unknown_ids(key).await,
            _ => {}
        }
    }

    async fn reserve_as(&self, token: &str, key: &str, seats: &SeatRequest, pass: &str) -> Reply {
        let body = self.wanted(seats, pass);
        self.client_without_token()
            .call_as(token, "POST", RESERVE, Some(key), &body)
            .await
    }

    /// Attempts to reserve before being admitted.
    pub(super) async fn reserve_before_admission(&self, person: &Person) {
        for (round, task) in person.tasks.iter().enumerate() {
            for _ in task
                .other_actions
                .iter()
                .filter(|action| **action == OtherAction::ReserveBeforeAdmission)
            {
                let key = format!("{}-{round}-impatient", self.name());
                let body = self.wanted(&SeatRequest::Best(1), &self.pass);
                let reply = self.client.call("POST", RESERVE, Some(&key), &body).await;
                // The buyer may have been admitted in the meantime; the log shows whether they were.
                self.reserved(&key, &reply);
            }
        }
    }

    /// Sends a reservation without waiting for the answer. If it creates an order, that order has to expire.
    async fn reserve_without_waiting(&self, key: &str) {
        let body = self.wanted(&SeatRequest::Best(1), &self.pass);
        let sent = self.client.call("POST", RESERVE, Some(key), &body);
        let patience = std::time::Duration::from_millis(self.client.random().below(30));
        if tokio::time::timeout(patience, sent).await.is_err() {
            self.note(&format!("{key} did not wait"));
        }
    }

    async fn bad_pass(&self, key: &str, forbidden: &OtherAction) {
        let token = self.client.token.clone();
        let (pass, what, allowed) = match forbidden {
            OtherAction::NoPass => (String::new(), "no pass", &["PASS_REQUIRED"][..]),
            OtherAction::ForeignPass => match self.event.others.pass_of_another(self.name()) {
                Some(pass) => (pass, "another's pass", INVALID_PASS),
                None => return,
            },
            OtherAction::PassOfOtherEvent => {
                let path = format!("/api/v1/queue/join?event_id={}", self.event.other_id);
                let joined = self
                    .client
                    .call_until_final(10, "POST", &path, Some("other"), &Value::Null)
                    .await;
                let Reply::Answered(200, body) = joined else {
                    return;
                };
                let pass = body["queue_token"].as_str().unwrap_or_default();
                (pass.to_owned(), "a pass of another event", INVALID_PASS)
            }
            _ => (self.forged(), "a pass in which a character was changed", INVALID_PASS),
        };
        let reply = self.reserve_as(&token, key, &SeatRequest::Best(1), &pass).await;
        self.refused(what, reply, allowed);
    }

    /// The buyer's own queue token with one changed character.
    fn forged(&self) -> String {
        let mut pass = self.pass.clone().into_bytes();
        // Not the last character, because some of its bits are unused.
        let at = self.client.random().below(pass.len() as u64 - 1) as usize;
        pass[at] = if pass[at] == b'A' { b'B' } else { b'A' };
        String::from_utf8(pass).expect("letters for letters")
    }

    async fn foreign_order(&self) {
        let Some(order) = self.event.others.order_of_another(self.name()) else {
            return;
        };
        let path = format!("/api/v1/orders/{order}");
        let method = json!({"payment_method": "pm_ok"});
        for (verb, end, body) in [
            ("GET", "", &Value::Null),
            ("GET", "?consistency=linearizable", &Value::Null),
            ("POST", "/pay", &method),
            ("DELETE", "/hold", &Value::Null),
        ] {
            let path = format!("{path}{end}");
            let reply = self.client.call(verb, &path, None, body).await;
            self.refused("another's order", reply, ORDER_UNKNOWN);
        }
    }

    /// Reuses an idempotency key: the same request returns the same order, another request is refused.
    async fn same_key(&self, key: &str, forbidden: &OtherAction) {
        let body = self.wanted(&SeatRequest::Best(1), &self.pass);
        if *forbidden == OtherAction::Repeat {
            let request = || self.client.call("POST", RESERVE, Some(key), &body);
            let (first, second) = join(request(), request()).await;
            self.reserved(key, &first);
            self.reserved(key, &second);
            return;
        }
        if self.reserve(key, &body).await.is_some() {
            let other = self.wanted(&SeatRequest::Standing(1), &self.pass);
            let reply = self.client.call("POST", RESERVE, Some(key), &other).await;
            self.refused("another reservation under the same key", reply, KEY_REUSED);
        }
    }

    /// Concurrent requests through all nodes for more seats than one person may have. The log shows whether the
    /// limit held. The orders are kept until they expire.
    async fn exceed_buyer_limit(&self, key: &str) {
        let one = |number: u64| async move {
            let key = format!("{key}-{number}");
            let seats = match number % 2 {
                0 => SeatRequest::Best(3),
                _ => SeatRequest::Standing(3),
            };
            let body = self.wanted(&seats, &self.pass);
            let reply = self.client.call("POST", RESERVE, Some(&key), &body).await;
            self.reserved(&key, &reply);
        };
        join_all((0..4).map(one)).await;
    }

    async fn unknown_ids(&self, key: &str) {
        let unknown = uuid::Uuid::from_u128(u128::from(self.client.random().next()) | 0x8000 << 64);
        let path = format!("/api/v1/orders/{unknown}");
        let reply = self.client.call("GET", &path, None, &Value::Null).await;
        self.refused("an order that does not exist", reply, ORDER_UNKNOWN);
        let body = json!({"event_id": unknown.to_string(), "best_available": {"count": 1}});
        let reply = self.client.call("POST", RESERVE, Some(key), &body).await;
        self.refused("an event that does not exist", reply, &["EVENT_UNKNOWN"]);
        let mut body = self.wanted(&SeatRequest::Best(1), &self.pass);
        body["best_available"]["count"] = json!(0);
        let reply = self.client.call("POST", RESERVE, Some(key), &body).await;
        self.refused("no seats at all", reply, &["FIELD_INVALID", "ORDER_INVALID"]);
        let seats = SeatRequest::Seats(vec!["A-99-1".to_owned()]);
        let body = self.wanted(&seats, &self.pass);
        let reply = self.client.call("POST", RESERVE, Some(key), &body).await;
        self.refused("a seat that does not exist", reply, &["SEAT_UNKNOWN"]);
    }
}
