//! The fraud review: decisions about an order, and changes of the scoring rules.

use serde_json::{Value, json};

use super::buyer::BuyerClient;
use crate::client::Reply;
use crate::endpoint::Endpoint;

const TRIES: u32 = 5;
/// Neither is the default.
const THRESHOLDS: [u64; 2] = [30, 40];

impl<D: Endpoint> BuyerClient<D> {
    /// Delays and releases the tickets of an order, changes the house's rules, and reads the list.
    pub(super) async fn review(&self, event: &str, order: &str) {
        let path = format!("/api/v1/events/{event}/review");
        let mut delivery = None;
        for decision in ["later", "release"] {
            let body = json!({ "orders": [order], "decision": decision });
            let decided = self.client.call_until_final(TRIES, "POST", &path, None, &body).await;
            self.note(&format!("{decision} for {order}: {}", decided.code()));
            if let Reply::Answered(200, answer) = &decided {
                let at = answer["delivered_at"].as_str();
                delivery = delivery.or(at.map(str::to_owned));
                let is_right = at.is_some() == (decision == "later");
                self.must(is_right, "a delivery time for delayed tickets only", decided.clone());
            }
        }
        self.try_rules(&path).await;
        let is_changed = self.change_rules(&path).await;
        let listed = self.client.call("GET", &path, None, &Value::Null).await;
        if let Reply::Answered(200, list) = &listed {
            // The list is linearizable. Concurrent sales of real processes share the house, and save the other
            // threshold.
            let has_rules = !is_changed || THRESHOLDS.iter().any(|saved| list["threshold"] == *saved);
            self.must(has_rules, "a list with a saved threshold", listed.clone());
            let has_time = delivery.is_none_or(|at| list["delivers_at"] == at);
            self.must(
                has_time,
                "a list with the delivery time of the decision",
                listed.clone(),
            );
        }
    }

    async fn try_rules(&self, path: &str) {
        let (trial, rules) = (format!("{path}/trial"), json!({ "threshold": 40 }));
        let tried = self.client.call("POST", &trial, None, &rules).await;
        if let Reply::Answered(200, result) = &tried {
            let count = |of: &str, what: &str| result[of][what].as_u64();
            let listed = count("listed", "orders");
            let is_part = listed.is_some() && listed <= count("all", "orders") && count("listed", "came") <= listed;
            self.must(is_part, "a trial that lists a part of all orders", tried.clone());
        }
    }

    /// Sets another threshold, and returns whether the change was acknowledged. A second change of the same revision
    /// must be refused.
    async fn change_rules(&self, path: &str) -> bool {
        let path = format!("{path}/rules");
        let known = self.client.call("GET", &path, None, &Value::Null).await;
        let Reply::Answered(200, known) = known else {
            return false;
        };
        let threshold = THRESHOLDS[usize::from(known["threshold"] == THRESHOLDS[0])];
        let change = json!({ "revision": known["revision"], "threshold": threshold });
        let changed = self.client.call("PATCH", &path, None, &change).await;
        let Reply::Answered(200, rules) = &changed else {
            return false;
        };
        let revision = rules["revision"].as_u64();
        let saved = known["revision"].as_u64().map(|known| known + 1);
        // The answer can already show a later change.
        let is_saved = rules["signs"] == known["signs"]
            && (revision > saved || (revision == saved && rules["threshold"] == threshold));
        self.must(
            is_saved,
            "a new revision in which only the threshold differs",
            changed.clone(),
        );
        let outdated = json!({ "revision": known["revision"], "threshold": 50 });
        let refused = self.client.call("PATCH", &path, None, &outdated).await;
        let is_refused = !matches!(refused, Reply::Answered(200, _));
        self.must(is_refused, "a refusal of an outdated revision", refused);
        true
    }
}
