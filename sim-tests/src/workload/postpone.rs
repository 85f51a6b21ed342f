//! An event with a sale phase, a price tier and a door that is postponed after a preview. Under faults the request is
//! repeated, and no time may move twice.

use catalogue::text;
use ledger::Timestamp;
use serde_json::{Map, Value, json};

use super::buyer::BuyerClient;
use crate::client::Reply;
use crate::endpoint::Endpoint;

const TRIES: u32 = 12;
const DAY_MS: u64 = 86_400_000;
const DELAY_DAYS: u64 = 14;

impl<D: Endpoint> BuyerClient<D> {
    /// `None` if a request has no success.
    pub(super) async fn postpone_event(&self) -> Option<()> {
        let now = self.client.endpoint().now_ms();
        let day = |number: u64| text::time(Timestamp(now + number * DAY_MS));
        let post = async |path: &str, key: Option<&str>, body: Value| {
            let path = format!("/api/v1/events{path}");
            let reply = self.client.call_until_final(TRIES, "POST", &path, key, &body).await;
            self.note(&format!("postponement, POST {path}: {}", reply.code()));
            let is_valid = reply.code() != "BODY_INVALID";
            self.must(is_valid, "a valid request about a postponement", reply.clone());
            match reply {
                Reply::Answered(200..300, answer) => Some(answer),
                _ => None,
            }
        };
        let event = json!({
            "name": "The Fair", "venue": "The Square", "currency": "EUR", "opens_at": day(110),
            "max_per_order": 2, "max_per_buyer": 2, "queue": null,
            "about": {"starts_at": day(130), "doors": [{"name": "Side", "until": day(131)}]},
            "areas": [{"name": "Entry", "capacity": 2, "tiers": [
                {"name": "Early", "price": 500, "until": day(120)}, {"name": "Late", "price": 700},
            ]}],
        });
        let created = post("", Some("fair"), event).await?;
        let id = created["event_id"].as_str()?;
        let phase = json!({"name": "Presale", "opens_at": day(100), "ends_at": day(105), "admit_per_minute": 60});
        post(&format!("/{id}/phases"), Some("fair presale"), phase).await?;

        let mut request = json!({"starts_at": day(130 + DELAY_DAYS), "reason": "The square is closed."});
        let preview = format!("/{id}/postponements?check=true");
        let shown = post(&preview, None, request.clone()).await?;
        let expected = times(&shown, "moved_at")?;
        request["expected"] = Value::Object(expected.clone());
        post(&format!("/{id}/postponements"), None, request.clone()).await?;
        let after = post(&preview, None, request).await?;
        let is_as_shown = times(&after, "at")? == expected;
        self.must(is_as_shown, "the times of the preview", Reply::Answered(200, after));
        Some(())
    }
}

/// One field of each time, by its id.
fn times(preview: &Value, field: &str) -> Option<Map<String, Value>> {
    let entry = |time: &Value| Some((time["id"].as_str()?.to_owned(), time[field].clone()));
    preview["times"].as_array()?.iter().map(entry).collect()
}
