//! The organizer writes an event down before it is published. Two of them save it at the same time, and one has to be
//! told.

use serde_json::{Value, json};

use super::buyer::BuyerClient;
use crate::client::Reply;
use crate::endpoint::Endpoint;

const DRAFTS: &str = "/api/v1/drafts";
const TRIES: u32 = 10;

impl<D: Endpoint> BuyerClient<D> {
    /// What a ticket office does with an event, while it is being sold.
    async fn look_at_lists(&self, key: &str) {
        let event = &self.event.event_id;
        for list in ["attendees", "orders", "sales"] {
            self.get(&format!("/api/v1/organizer/lists/{list}?events={event}"))
                .await;
        }
        self.get("/api/v1/organizer/statement").await;
        let settlement = format!("/api/v1/events/{event}/settlement");
        self.get(&settlement).await;
        let recipients = format!("{settlement}/recipients");
        let emails = json!({"emails": ["agent@example.org"]});
        let set = self.client.call("PATCH", &recipients, None, &emails).await;
        self.note(&format!("a settlement gets a recipient: {}", set.code()));
        self.get(&recipients).await;
        // A recipient would keep the event out of the archive.
        let nobody = json!({"emails": []});
        let set = self.client.call("PATCH", &recipients, None, &nobody).await;
        self.note(&format!("a settlement loses its recipient: {}", set.code()));
        self.get("/api/v1/house/subscribers").await;
        let letters = "/api/v1/organizer/letters";
        let letter = json!({"events": [event], "subject": "Welcome", "text": "Bring a coat."});
        for _ in 0..2 {
            let key = Some(key);
            let sent = self.client.call_until_final(TRIES, "POST", letters, key, &letter);
            self.note(&format!("a letter is sent: {}", sent.await.code()));
        }
        self.get(&format!("{letters}?event_id={event}")).await;
    }

    pub(super) async fn write_draft(&self, key: &str) {
        let begun = self
            .client
            .call_until_final(TRIES, "POST", DRAFTS, Some(key), &json!({}))
            .await;
        self.note(&format!("a draft is begun: {}", begun.code()));
        let Reply::Answered(201, draft) = begun else {
            return;
        };
        let own = format!("{DRAFTS}/{}", draft["draft_id"].as_str().unwrap_or_default());
        let save = |town: &str| {
            let mut event = self.event.body.clone();
            event["about"] = json!({ "town": town });
            json!({ "revision": 1, "event": event })
        };
        let (north, south) = (save("Northhaven"), save("Southhaven"));
        let (one, other) = tokio::join!(
            self.client.call("PATCH", &own, None, &north),
            self.client.call("PATCH", &own, None, &south),
        );
        let is_saved = |reply: &Reply| matches!(reply, Reply::Answered(200, _));
        let both = is_saved(&one) && is_saved(&other);
        self.must(!both, "one of two changes to the same draft is refused", other);
        for path in [
            DRAFTS,
            "/api/v1/organizer/events",
            "/api/v1/organizer/season?period=all",
            "/api/v1/organizer/home",
            "/api/v1/organizer/test-orders",
            "/api/v1/organizer/orders?text=buyer",
        ] {
            self.get(path).await;
        }
        self.look_at_lists(key).await;
        let read = self.client.call("GET", &own, None, &Value::Null).await;
        if let Reply::Answered(200, draft) = read {
            let publish = draft["publish_key"].as_str().unwrap_or_default();
            if draft["revision"] == 2 {
                self.create_and_delete(publish, &draft["event"]).await;
            }
        }
        let deleted = self
            .client
            .call_until_final(TRIES, "DELETE", &own, None, &Value::Null)
            .await;
        self.note(&format!("a draft is deleted: {}", deleted.code()));
    }
}
