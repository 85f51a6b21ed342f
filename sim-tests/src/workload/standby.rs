//! A place that more people want than there are. Whoever does not get it waits on the standby list, and buys what is
//! offered when the ticket comes back, or when its holder sells it on. The checkers `freed_seats_in_line` and
//! `capacity_at_every_index` judge the log.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::buyer::{BuyerClient, read_success};
use super::event::{EventOnSale, create};
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::{History, Success, SuccessKind};
use crate::scenario::Scenario;
use crate::seed::Stream;

const TRIES: u32 = 6;
/// How often somebody looks whether there is an offer.
const LOOKS: u32 = 25;

/// What somebody does with the only place of the small event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WithTicket {
    Keep,
    /// The organizer refunds it.
    Return,
    /// Sells it on, and wants it back after a while.
    Resell {
        wait_ms: u64,
    },
}

/// Creates the event with the single place. Runs in which every order has to end have none, because an offer lasts for
/// hours.
pub async fn create_small_event<D: Endpoint>(
    endpoint: &Arc<D>,
    history: &Arc<History>,
    scenario: &Scenario,
    event: &mut EventOnSale,
) {
    if scenario.cross_shard_orders > 0 {
        return;
    }
    let (endpoint, history) = (endpoint.clone(), history.clone());
    let entropy = scenario.entropy;
    let organizer = Client::sign_in(endpoint, history, entropy, "organizer", "organizer").await;
    let kept = Stream::new(scenario.seed, "share of resales");
    let kept = [0, 1_000, 10_000][kept.below(3) as usize];
    let cellar = json!({
        "name": "The Cellar", "venue": "The Bowl", "currency": "EUR", "opens_at": "2000-01-01T00:00:00Z",
        "hold_seconds": 10, "max_per_order": 1, "max_per_buyer": 1, "queue": null, "spread": 1,
        "release_window_seconds": 0, "about": {"after_sale": {"resale": {"kept": kept}}},
        "sections": [{"name": "Cellar", "capacity": 1, "price": 100}],
    });
    event.small_id = create(&organizer, "the-cellar", &cellar).await;
    event.small_capacity = 1;
}

impl<D: Endpoint> BuyerClient<D> {
    pub(super) async fn set_standby_rules(&self) {
        if self.event.small_id.is_empty() {
            return;
        }
        let path = format!("/api/v1/events/{}/standby", self.event.small_id);
        for closed in [true, false] {
            let rules = json!({"closed": closed, "offer_minutes": 45});
            let set = self.client.call_until_final(TRIES, "PATCH", &path, None, &rules).await;
            self.note(&format!("the standby list: {}", set.code()));
        }
        self.get(&format!("{path}/figures?list_from=1")).await;
    }

    /// Buys the place, or waits for it.
    pub(super) async fn buy_or_wait(&self, key: &str, then: &WithTicket) {
        let event = &self.event.small_id;
        if event.is_empty() {
            return;
        }
        let wanted = json!({
            "event_id": event, "general_admission": [{"section": "Cellar", "count": 1}],
        });
        let order = match self.reserve(&format!("{key} cellar"), &wanted).await {
            Some(order) => order,
            None => match self.wait_in_line(event).await {
                Some(order) => order,
                None => return,
            },
        };
        self.pay_shown_price(&order).await;
        match then {
            WithTicket::Keep => {}
            WithTicket::Return => self.refund(&order).await,
            WithTicket::Resell { wait_ms } => self.resell(&order, *wait_ms).await,
        }
    }

    /// Sells the ticket on. Whoever waits for too long wants it back, while somebody else may be buying it.
    pub(super) async fn resell(&self, order: &Success, wait_ms: u64) {
        let Some(ticket) = self.first_ticket(order).await else {
            return;
        };
        let path = format!("/api/v1/tickets/{ticket}");
        let shown = self.client.call("GET", &path, None, &Value::Null).await;
        let Reply::Answered(200, shown) = shown else {
            return;
        };
        let Some(refund) = shown["resale_refund"]["amount"].as_u64() else {
            return;
        };
        // From now on, the money can go back at any time.
        self.client.history().success(Success {
            kind: SuccessKind::RefundRequested,
            ..order.clone()
        });
        let own = json!({ "ticket_ids": [ticket] });
        let mut offer = own.clone();
        offer["refund"] = json!({ "amount": refund });
        let resales = "/api/v1/resales";
        let offered = self.client.call_until_final(TRIES, "POST", resales, None, &offer).await;
        self.note(&format!("{} is sold on: {}", order.order, offered.code()));
        self.client.pause(wait_ms, wait_ms).await;
        if self.client.random().percent(25) {
            // They come after all, perhaps while somebody is buying the seat.
            let [event, code] = ["event_id", "code"].map(|it| shown[it].as_str().unwrap_or_default());
            self.enter_other(event, code).await;
        }
        let back = format!("{resales}/withdraw");
        let back = self.client.call_until_final(TRIES, "POST", &back, None, &own).await;
        self.note(&format!("{} is wanted back: {}", order.order, back.code()));
        self.reread(order).await;
    }

    /// Returns the order that is offered. Whoever loses patience leaves the list, and with it an offer that comes at
    /// that moment.
    async fn wait_in_line(&self, event: &str) -> Option<Success> {
        let path = format!("/api/v1/events/{event}/standby");
        self.get(&path).await;
        let wish = json!({"count": 1});
        let joined = self.client.call_until_final(TRIES, "POST", &path, None, &wish).await;
        self.note(&format!("{} waits: {}", self.name(), joined.code()));
        for _ in 0..LOOKS {
            let own = "/api/v1/standby";
            let own = self.client.call("GET", own, None, &Value::Null).await;
            if let Reply::Answered(200, own) = own
                && let Some(order) = own["entries"][0]["order_id"].as_str()
            {
                let path = format!("/api/v1/orders/{order}");
                let shown = self.client.call("GET", &path, None, &Value::Null).await;
                if let Reply::Answered(200, shown) = shown {
                    self.note(&format!("{} is offered {order}", self.name()));
                    return Some(read_success(SuccessKind::Held, &shown));
                }
            }
            self.client.pause(400, 1_200).await;
        }
        let left = self
            .client
            .call_until_final(TRIES, "DELETE", &path, None, &Value::Null)
            .await;
        self.note(&format!("{} waits no more: {}", self.name(), left.code()));
        None
    }
}
