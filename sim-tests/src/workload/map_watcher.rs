//! A visitor who keeps looking at seat maps in runs with fronts, so that stale views are read. `reads_are_fresh` judges
//! the answers.

use std::sync::Arc;

use serde_json::Value;

use super::EventOnSale;
use crate::client::Client;
use crate::endpoint::Endpoint;
use crate::history::History;
use crate::scenario::Scenario;

const PAUSE_MS_MAX: u64 = 600;

pub async fn watch<D: Endpoint>(endpoint: Arc<D>, history: Arc<History>, scenario: Arc<Scenario>, event: EventOnSale) {
    if scenario.fronts == 0 {
        return;
    }
    let client = Client::new(endpoint, history, scenario.entropy, "map-watcher");
    let sections = event.sections.iter().cycle();
    for section in sections.take((scenario.duration_ms / PAUSE_MS_MAX) as usize) {
        let path = format!("/api/v1/events/{}/seats?section={section}", event.event_id);
        client.call("GET", &path, None, &Value::Null).await;
        client.pause(PAUSE_MS_MAX / 2, PAUSE_MS_MAX).await;
    }
}
