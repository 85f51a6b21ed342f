//! The organizer stores a hall plan and a picture, puts an event into that hall, and deletes everything again.
//! Documents are stored in pieces, and faults interrupt that.

use bytes::Bytes;
use charts::halls::Example;
use http::Request;
use serde_json::{Value, json};

use super::buyer::BuyerClient;
use crate::client::Reply;
use crate::endpoint::Endpoint;

const CHARTS: &str = "/api/v1/charts";
const TRIES: u32 = 10;

impl<D: Endpoint> BuyerClient<D> {
    pub(super) async fn use_hall(&self, key: &str) {
        let chart = Example::Theatre.chart();
        let prices = chart
            .categories
            .iter()
            .map(|category| (category.key.clone(), json!(2_000)));
        let prices: serde_json::Map<String, Value> = prices.collect();
        let chart = serde_json::to_value(&chart).expect("a plan is plain data");
        let stored = self.client.call_until_final(TRIES, "POST", CHARTS, None, &chart).await;
        self.note(&format!("a hall plan is stored: {}", stored.code()));
        let Reply::Answered(201, answer) = &stored else {
            return;
        };
        let chart_id = answer["chart_id"].as_str().unwrap_or_default();
        let shown = format!("{CHARTS}/{chart_id}");
        // The first row is shorter than the grid, so its first cell has no chair.
        let seat = format!("{}-1-5", answer["sections"][0].as_str().unwrap_or_default());
        let way = format!("{shown}/way?seat={}", seat.replace(' ', "%20"));
        for path in [CHARTS, &shown, &format!("{shown}/map"), &way] {
            self.get(path).await;
        }
        let mut event = self.event.body.clone();
        event["chart"] = json!(chart_id);
        event["prices"] = Value::Object(prices);
        event["about"] = json!({ "town": "Lindhaven", "picture": self.store_picture().await });
        for field in ["sections", "ticket_types"] {
            event.as_object_mut().expect("an object").remove(field);
        }
        self.create_and_delete(&format!("{key}-in-hall"), &event).await;
        // Refused if the event could not be deleted.
        let deleted = self
            .client
            .call_until_final(TRIES, "DELETE", &shown, None, &Value::Null)
            .await;
        self.note(&format!("a hall plan is deleted: {}", deleted.code()));
    }

    /// Returns the picture's id, or null.
    async fn store_picture(&self) -> Value {
        const PICTURE: &[u8] = include_bytes!("dot.png");
        let request = Request::builder().method("POST").uri("/api/v1/pictures");
        let request = request.header("authorization", format!("Bearer {}", self.client.token));
        let request = request.header("content-type", "image/png");
        let request = request
            .body(Bytes::from_static(PICTURE))
            .expect("a well formed request");
        let at = self.client.random().next();
        let answer = self.client.endpoint().exchange(at, request).await;
        let answer = answer.filter(|answer| answer.status == 201);
        let body = answer.and_then(|answer| serde_json::from_slice::<Value>(&answer.body).ok());
        let Some(id) = body.as_ref().and_then(|body| body["picture_id"].as_str()) else {
            return Value::Null;
        };
        self.get(&format!("/api/v1/pictures/{id}")).await;
        self.get(&format!("/api/v1/pictures/{id}/small")).await;
        json!(id)
    }
}
