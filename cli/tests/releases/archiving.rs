//! Archives the events of a release after the upgrade, and restores them. Their orders and tickets read the same
//! throughout.

use std::time::Instant;

use serde_json::{Value, json};

use super::answers::{self, Recorded};
use super::api::{Api, Listener, POLL_INTERVAL, STATE_TIMEOUT};
use super::folder::SHARDS;
use super::sale::{BUYERS, ORGANIZER};

const NO_BODY: (&str, &[u8]) = ("application/json", b"");

pub async fn archive_and_restore(api: &Api, recorded: &[Recorded]) {
    dismiss_reversals(api).await;
    let events = finish_sales(api, recorded).await;
    assert!(events.len() >= 5, "every release has these: {events:?}");
    let mut before = Vec::new();
    for answer in recorded.iter().filter(|answer| answer.is_lasting()) {
        before.push(answer.ask_again(api).await);
    }
    archive(api, &events).await;
    assert_eq!(answers::compare(api, &before).await, [""; 0], "archived");

    for event in &events {
        let path = format!("/api/v1/events/{event}");
        api.post(&format!("{path}/restore"), &Value::Null, ORGANIZER).await;
        api.await_state(&format!("{path}/archive"), Some(ORGANIZER), "status", "live")
            .await;
    }
    assert_eq!(answers::compare(api, &before).await, [""; 0], "restored");
}

/// Archives finished events, and waits until the shards have dropped them.
pub async fn archive(api: &Api, events: &[String]) {
    for event in events {
        let path = format!("/api/v1/events/{event}/archive");
        // Released seats and due emails delay it.
        let start = Instant::now();
        loop {
            let answer = api.send(Listener::Http, ("POST", &path), NO_BODY, Some(ORGANIZER));
            let answer = answer.await;
            if answer.body["status"] == "archived" {
                break;
            }
            let is_passing = matches!(answer.status, 202 | 409) && start.elapsed() < STATE_TIMEOUT;
            assert!(is_passing, "{path}: {}", answer.body);
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
    await_dropped(api, events).await;
}

/// A reversal that was only listed below cluster version 7 suspends its order with the next import, until a clerk
/// decides.
async fn dismiss_reversals(api: &Api) {
    let bank = api.get("/api/v1/organizer/bank", Some(ORGANIZER)).await;
    let entries = bank.body["entries"].as_array().into_iter().flatten();
    for entry in entries.filter(|it| it["reason"] == "reversal") {
        let id = entry["entry_id"].as_str().expect("an id");
        let path = format!("/api/v1/organizer/bank/entries/{id}");
        api.post(&path, &json!({"action": "dismiss"}), ORGANIZER).await;
    }
}

/// Releases the holds, and closes the sales that have begun and whose events have no date. Returns the ids of those
/// events.
async fn finish_sales(api: &Api, recorded: &[Recorded]) -> Vec<String> {
    let id = |record: &Value, field: &str| record[field].as_str().expect("an id").to_owned();
    for (buyer, order) in recorded.iter().filter_map(|it| it.record_of("orders")) {
        if order["status"] == "pending" && BUYERS.contains(&buyer) {
            let path = format!("/api/v1/orders/{}/hold", id(order, "order_id"));
            api.change("DELETE", &path, &Value::Null, buyer).await;
        }
    }
    let mut events = Vec::new();
    for (_, event) in recorded.iter().filter_map(|it| it.record_of("events")) {
        if event["sale"] == "scheduled" || event["about"]["starts_at"].is_string() {
            continue;
        }
        let event_id = id(event, "event_id");
        if event["sale"] == "open" || event["sale"] == "paused" {
            let path = format!("/api/v1/events/{event_id}/sale");
            api.change("PATCH", &path, &json!({"action": "close"}), ORGANIZER).await;
        }
        events.push(event_id);
    }
    events
}

async fn await_dropped(api: &Api, events: &[String]) {
    let start = Instant::now();
    for shard in 1..=SHARDS {
        let path = format!("/admin/audit?group={shard}");
        loop {
            let shown = api.admin("GET", &path).await.content;
            if !events.iter().any(|event| shown.contains(event)) {
                break;
            }
            assert!(start.elapsed() < STATE_TIMEOUT, "shard {shard} keeps an event");
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}
