//! An organizer who subscribes to the facts of the event during the sale, and manages the webhook. The checker
//! `webhooks_arrive` judges what the receiver has got.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};

use super::consumer::{FEED, next_cursor};
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::History;
use crate::receiver::{RECEIVER_URL, Received, Receiver};
use crate::scenario::Scenario;

/// The types of facts to which it subscribes.
pub const SUBSCRIBED_TYPES: [&str; 5] = [
    "event_changed",
    "order_held",
    "order_paid",
    "order_closed",
    "seats_sold",
];

const WEBHOOKS: &str = "/api/v1/organizer/webhooks";
const TRIES: u32 = 10;
/// How long a cluster without faults may take to deliver everything.
const DELIVERED_WITHIN: Duration = Duration::from_secs(120);

/// What a subscription has to deliver, and what it has delivered.
#[derive(Clone, Debug, Default)]
pub struct Deliveries {
    pub event: String,
    /// The cursor at which the subscription began.
    pub from: String,
    /// The end of the feed of the settled cluster; `None` if it could not be read.
    pub to: Option<String>,
    pub received: Received,
}

pub struct Subscriber<D> {
    client: Client<D>,
    /// The path of its webhook.
    path: String,
    event: String,
    from: String,
}

impl<D: Endpoint> Subscriber<D> {
    /// Subscribes and manages the webhook. `None` if the run has none, or if the sale ends before the cluster can store
    /// it.
    pub async fn subscribe(
        endpoint: Arc<D>,
        history: Arc<History>,
        scenario: Arc<Scenario>,
        event: String,
    ) -> Option<Self> {
        if scenario.webhook_actions == 0 {
            return None;
        }
        let until = endpoint.elapsed() + Duration::from_millis(scenario.duration_ms);
        let entropy = scenario.entropy.rotate_left(32) ^ 1;
        let client = Client::sign_in(endpoint, history, entropy, "organizer", "organizer").await;
        let new = json!({"url": RECEIVER_URL, "types": SUBSCRIBED_TYPES, "event_id": event});
        let view = loop {
            client.pause(200, 3_000).await;
            match client.call("POST", WEBHOOKS, Some("the-webhook"), &new).await {
                Reply::Answered(200 | 201, view) => break view,
                _ if client.endpoint().elapsed() >= until => return None,
                _ => {}
            }
        };
        let subscriber = Self {
            client,
            path: path_of(&view),
            event,
            from: view["cursor"].as_str().unwrap_or_default().to_owned(),
        };
        let pause_ms = scenario.duration_ms / scenario.webhook_actions;
        for number in 0..scenario.webhook_actions {
            subscriber.client.pause(pause_ms / 2, pause_ms).await;
            if subscriber.client.endpoint().elapsed() >= until {
                break;
            }
            subscriber.act(&format!("webhook-{number}")).await;
        }
        Some(subscriber)
    }

    /// No action releases the sender from a fact.
    async fn act(&self, key: &str) {
        match self.client.random().below(8) {
            0 => self.post("secret/rotate", key, &Value::Null).await,
            1 => self.post("test", key, &Value::Null).await,
            2 => self.post("replay", key, &json!({"cursor": self.from})).await,
            3 => self.add_and_delete_another(key).await,
            4 | 5 => self.look_and_resend(key).await,
            _ => _ = self.end_pause(key).await,
        }
    }

    async fn get(&self, path: &str) -> Reply {
        self.client.call("GET", path, None, &Value::Null).await
    }

    async fn post(&self, action: &str, key: &str, body: &Value) {
        let path = format!("{}/{action}", self.path);
        let reply = self
            .client
            .call_until_final(TRIES, "POST", &path, Some(key), body)
            .await;
        self.note(action, &reply);
    }

    /// Its receiver answers that it is gone.
    async fn add_and_delete_another(&self, key: &str) {
        let new = json!({"url": format!("{RECEIVER_URL}/gone"), "scheme": "ed25519"});
        let created = self
            .client
            .call_until_final(TRIES, "POST", WEBHOOKS, Some(key), &new)
            .await;
        if let Reply::Answered(200 | 201, view) = created {
            self.client.pause(100, 2_000).await;
            let path = path_of(&view);
            let deleted = self
                .client
                .call_until_final(TRIES, "DELETE", &path, None, &Value::Null)
                .await;
            self.note("delete another", &deleted);
        }
    }

    async fn look_and_resend(&self, key: &str) {
        let path = &self.path;
        for path in [WEBHOOKS, path, &format!("{path}/secret")] {
            self.get(path).await;
        }
        if let Reply::Answered(200, log) = self.get(&format!("{path}/deliveries")).await
            && let Some(id) = log["deliveries"][0]["message_id"].as_str()
        {
            self.post("resend", key, &json!({ "message_id": id })).await;
        }
    }

    /// A change ends the pause after a failure, which a wrong clock can make longer than a run. Returns whether it was
    /// made.
    async fn end_pause(&self, description: &str) -> bool {
        let change = json!({"description": description, "enabled": true});
        let reply = self
            .client
            .call_until_final(TRIES, "PATCH", &self.path, None, &change)
            .await;
        self.note("change", &reply);
        matches!(reply, Reply::Answered(200, _))
    }

    /// In a settled cluster: waits until the receiver has the facts that the feed has, or until that has taken too
    /// long.
    pub async fn finish(self, receiver: &Receiver) -> Deliveries {
        let until = self.client.endpoint().elapsed() + DELIVERED_WITHIN;
        let has_time = || self.client.endpoint().elapsed() < until;
        while has_time() && !self.end_pause("the end").await {
            self.client.pause(500, 500).await;
        }
        let (event, types) = (&self.event, SUBSCRIBED_TYPES.join(","));
        let (mut cursor, mut due, mut to) = (self.from.clone(), Vec::new(), None);
        while has_time() && to.is_none() {
            let path = format!("{FEED}?limit=1000&event_id={event}&types={types}&cursor={cursor}");
            let reply = self.get(&path).await;
            cursor = next_cursor(&reply).map_or(cursor, str::to_owned);
            if let Reply::Answered(200, page) = &reply {
                let facts = page["facts"].as_array().into_iter().flatten();
                due.extend(facts.filter_map(|fact| fact["id"].as_str().map(str::to_owned)));
                to = (page["has_more"] == false).then(|| cursor.clone());
            }
            self.client.pause(100, 100).await;
        }
        while has_time() && !due.iter().all(|id| receiver.received().ids.contains(id)) {
            self.client.pause(250, 250).await;
        }
        Deliveries {
            event: self.event,
            from: self.from,
            to,
            received: receiver.received().clone(),
        }
    }

    fn note(&self, action: &str, reply: &Reply) {
        self.client
            .history()
            .note(&format!("webhook, {action}: {}", reply.code()));
    }
}

fn path_of(view: &Value) -> String {
    format!("{WEBHOOKS}/{}", view["webhook_id"].as_str().unwrap_or_default())
}
