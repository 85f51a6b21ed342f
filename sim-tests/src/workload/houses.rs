//! The organizer's house: two people change what it says at the same time, and somebody is invited, is limited to one
//! event, gets another role and is removed.

use serde_json::{Value, json};

use super::buyer::BuyerClient;
use crate::client::Reply;
use crate::endpoint::Endpoint;

const HOUSE: &str = "/api/v1/house";
const MEMBERS: &str = "/api/v1/house/members";
const TRIES: u32 = 10;

impl<D: Endpoint> BuyerClient<D> {
    async fn change_member(&self, member: &str) {
        let limit = json!({ "role": "gate", "events": [self.event.event_id] });
        let limited = self.client.call_until_final(TRIES, "PATCH", member, None, &limit).await;
        let numbers = json!({ "role": "numbers" });
        let changed = self
            .client
            .call_until_final(TRIES, "PATCH", member, None, &numbers)
            .await;
        if let (Reply::Answered(200, _), Reply::Answered(200, shown)) = (&limited, &changed) {
            let is_kept = shown["events"] == limit["events"];
            self.must(is_kept, "another role keeps the limit", changed.clone());
        }
    }

    pub(super) async fn run_house(&self, key: &str) {
        let house = self.client.call("GET", HOUSE, None, &Value::Null).await;
        let Reply::Answered(200, house) = house else {
            return;
        };
        let save = |name: &str| {
            let name = format!("{name} of {key}");
            json!({ "revision": house["revision"], "face": { "name": name } })
        };
        let (north, south) = (save("North"), save("South"));
        let (one, other) = tokio::join!(
            self.client.call("PATCH", HOUSE, None, &north),
            self.client.call("PATCH", HOUSE, None, &south),
        );
        let is_saved = |reply: &Reply| matches!(reply, Reply::Answered(200, _));
        let both = is_saved(&one) && is_saved(&other);
        self.must(!both, "one of two changes to the same house is refused", other);
        self.get(&format!("/api/v1/events/{}/house", self.event.event_id)).await;

        let (path, link) = (format!("{HOUSE}/tracking-links"), json!({ "add": "Poster" }));
        let linked = self.client.call("PATCH", &path, None, &link).await;
        if let Reply::Answered(200, shown) = &linked {
            let is_added = shown["tracking_links"] == json!(["poster"]);
            self.must(is_added, "a tracking link is added once", linked.clone());
        }

        let invitation = json!({ "email": format!("{key}@example.org"), "role": "gate" });
        let invited = self
            .client
            .call_until_final(TRIES, "POST", MEMBERS, Some(key), &invitation)
            .await;
        self.note(&format!("a member is invited: {}", invited.code()));
        // Refused until the house has a name.
        let Reply::Answered(201, member) = invited else {
            return;
        };
        let id = member["member_id"].as_str().unwrap_or_default();
        let member = format!("{MEMBERS}/{id}");
        self.change_member(&member).await;
        let removed = self
            .client
            .call_until_final(TRIES, "DELETE", &member, None, &Value::Null)
            .await;
        self.note(&format!("a member is removed: {}", removed.code()));
        let members = self.client.call("GET", MEMBERS, None, &Value::Null).await;
        if let (Reply::Answered(204, _), Reply::Answered(200, left)) = (&removed, &members) {
            let mut left = left["members"].as_array().into_iter().flatten();
            let is_gone = left.all(|member| member["member_id"] != id);
            self.must(is_gone, "a removed member is gone", members.clone());
        }
    }
}
