//! An operator who creates, uses and revokes API keys, moves leaders and spreads them during the faults. Granted
//! changes are recorded with their request ids and checked at the end: each is in the audit log once
//! (`checker/operators_are_in_audit_log`). A node that has applied a revocation must refuse the key.

use std::sync::Arc;
use std::time::Duration;

use base::identity::key::ApiKey;
use bytes::Bytes;
use http::Request;
use http_body_util::Full;
use serde_json::{Value, json};
use tokio::sync::oneshot;

use super::{RunningNode, World};
use crate::client::Reply;
use crate::history::{ForbiddenRequest, History};
use crate::seed::Stream;

const TIMEOUT: Duration = Duration::from_secs(12);
/// Maximum number of polls until a node has applied a revocation.
const READS_MAX: u32 = 40;
/// The action of spreading leaders in the audit log.
const SPREAD: &str = "cluster.rebalance";
/// An order that does not exist.
const ORDER: &str = "/api/v1/orders/00000000-0000-4000-8000-000000000000";

/// Carries out the number of actions that the scenario asks for.
pub async fn work(world: Arc<World>, history: Arc<History>) {
    let actions = world.scenario.operator_actions;
    let operator = Operator::new(world, history, "clerk");
    if operator.world.scenario.spread {
        // Refused until the members are registered.
        let done = operator
            .retry_until_granted("first", SPREAD, "POST", "/operator/admin/rebalance", &json!({}))
            .await;
        if done {
            operator.world.fault_counts.count("leaders are spread at the beginning");
        }
    }
    let pause = operator.world.scenario.duration_ms / (actions + 1);
    for number in 0..actions {
        let ms = operator.random.between(pause / 2, pause);
        tokio::time::sleep(Duration::from_millis(ms)).await;
        operator.start_scrub(number).await;
        match operator.random.below(100) {
            0..20 => operator.move_a_leader(number).await,
            20..35 => operator.spread_leaders(number).await,
            35..45 => operator.issue_for_house(number).await,
            _ => operator.issue_and_revoke(number).await,
        }
    }
}

pub(super) struct Operator {
    random: Stream,
    world: Arc<World>,
    history: Arc<History>,
}

impl Operator {
    pub(super) fn new(world: Arc<World>, history: Arc<History>, stream: &str) -> Self {
        Self {
            random: Stream::new(world.scenario.entropy, stream),
            world,
            history,
        }
    }

    /// Sends a request to any core node. Returns the body of an answer with status 200.
    pub(super) async fn ask(&self, method: &str, path: &str, request: &str, body: &Value) -> Option<Value> {
        let running = self.world.running_member(self.random.next())?;
        let (status, body) = self.send(&running, method, path, request, "", body).await;
        if method != "GET" {
            self.history.note(&format!("{request}: {status} {}", body["detail"]));
        }
        (status == 200).then_some(body)
    }

    pub(super) fn granted(&self, request: &str, action: &str) {
        self.history.granted(request, action);
    }

    /// A new key, and the request that creates it.
    fn new_key(&self, number: u64, role: &str) -> (ApiKey, Value) {
        let random = std::array::from_fn(|_| self.random.below(256) as u8);
        let key = ApiKey::from_random(&random);
        let body = json!({
            "id": key.id.to_string(), "hash": catalogue::text::hex(&key.hash()), "role": role,
            "name": format!("key {number}"),
        });
        (key, body)
    }

    async fn issue_for_house(&self, number: u64) {
        let houses = self.ask("GET", "/operator/admin/houses", "", &Value::Null);
        let houses = houses.await.unwrap_or_default();
        if let Some(house) = houses[0]["house_id"].as_str() {
            let (_, mut body) = self.new_key(number, "organizer");
            body["house"] = house.into();
            self.try_once(number, "key.create", "/operator/admin/keys", &body).await;
        }
    }

    async fn issue_and_revoke(&self, number: u64) {
        let (key, body) = self.new_key(number, "read-only");
        let id = key.id.to_string();
        let create = "/operator/admin/keys";
        if !self
            .retry_until_granted(number, "key.create", "POST", create, &body)
            .await
        {
            return;
        }
        self.world.fault_counts.count("a key is created");
        let revoke = format!("/operator/admin/keys/{id}");
        if !self
            .retry_until_granted(number, "key.revoke", "DELETE", &revoke, &Value::Null)
            .await
        {
            return;
        }
        let at = self.random.next();
        for _ in 0..READS_MAX {
            let Some(running) = self.world.running_member(at) else {
                return;
            };
            let (_, keys) = self.send(&running, "GET", create, "", "", &Value::Null).await;
            let mut keys = keys.as_array().into_iter().flatten();
            if keys.any(|known| known["id"] == id.as_str() && known["state"] == "revoked") {
                let shown = format!("Bearer {}", key.text());
                let (status, body) = self.send(&running, "GET", ORDER, "", &shown, &Value::Null).await;
                self.world.fault_counts.count("a revoked key is used");
                return self.history.forbidden_request(ForbiddenRequest {
                    who: "operator".to_owned(),
                    what: "a key whose revocation the node has applied".to_owned(),
                    reply: match status {
                        0 => Reply::Unknown,
                        status => Reply::Answered(status, body),
                    },
                    allowed: &["UNAUTHENTICATED"],
                });
            }
            tokio::time::sleep(Duration::from_millis(250)).await;
        }
    }

    async fn move_a_leader(&self, number: u64) {
        let members = self.world.members();
        let group = self.random.below(u64::from(self.world.scenario.shards) + 1);
        let to = members[self.random.below(members.len() as u64) as usize] + 1;
        let body = json!({ "group": group, "to": to });
        self.try_once(number, "leader.move", "/operator/admin/move-leader", &body)
            .await;
    }

    /// The pass runs among the faults, beside compactions and snapshots. It has no audit record.
    async fn start_scrub(&self, number: u64) {
        if let Some(running) = self.world.running_member(number) {
            let (path, request) = ("/operator/admin/scrub", format!("operator-{number}-scrub"));
            let body = json!({});
            let (status, _) = self.send(&running, "POST", path, &request, "", &body).await;
            self.history.note(&format!("{request}: {status}"));
        }
    }

    async fn spread_leaders(&self, number: u64) {
        self.try_once(number, SPREAD, "/operator/admin/rebalance", &json!({}))
            .await;
        self.world.fault_counts.count("leaders are spread again");
    }

    /// Sends one request. It may be refused for valid reasons.
    async fn try_once(&self, number: u64, action: &str, path: &str, body: &Value) {
        let request = format!("operator-{number}-{action}");
        if let Some(running) = self.world.running_member(self.random.next()) {
            let (status, _) = self.send(&running, "POST", path, &request, "", body).await;
            self.record(status, &request, action);
        }
    }

    /// Tries one node after the other until the request is granted. Returns whether it was.
    async fn retry_until_granted(
        &self,
        number: impl std::fmt::Display,
        action: &str,
        method: &str,
        path: &str,
        body: &Value,
    ) -> bool {
        for attempt in 0..20 {
            let request = format!("operator-{number}-{action}-{attempt}");
            let Some(running) = self.world.running_member(self.random.next()) else {
                tokio::time::sleep(Duration::from_millis(500)).await;
                continue;
            };
            let (status, _) = self.send(&running, method, path, &request, "", body).await;
            if self.record(status, &request, action) {
                return true;
            }
            tokio::time::sleep(Duration::from_millis(500)).await;
        }
        false
    }

    fn record(&self, status: u16, request: &str, action: &str) -> bool {
        self.history.note(&format!("{request}: {status}"));
        let granted = status == 200;
        if granted {
            self.history.granted(request, action);
        }
        granted
    }

    /// Returns status and body; the status is 0 if there was no answer.
    async fn send(
        &self,
        running: &RunningNode,
        method: &str,
        path: &str,
        request_name: &str,
        authorization: &str,
        body: &Value,
    ) -> (u16, Value) {
        let mut request = Request::builder().method(method).uri(path);
        for (name, value) in [("x-request-id", request_name), ("authorization", authorization)] {
            if !value.is_empty() {
                request = request.header(name, value);
            }
        }
        let bytes = if body.is_null() {
            Bytes::new()
        } else {
            Bytes::from(body.to_string())
        };
        let request = request
            .header("content-type", "application/json")
            .body(Full::new(bytes))
            .expect("a well formed request");
        let (reply, answer) = oneshot::channel();
        if running.inbox.send((request, reply)).await.is_err() {
            return (0, Value::Null);
        }
        match tokio::time::timeout(TIMEOUT, answer).await {
            Ok(Ok(answer)) => {
                let body = serde_json::from_slice(&answer.body).unwrap_or(Value::Null);
                (answer.status, body)
            }
            _ => (0, Value::Null),
        }
    }
}
