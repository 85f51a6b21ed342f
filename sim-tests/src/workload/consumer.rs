//! A program that follows the feed with one cursor at random nodes. The checker `pages_follow_the_log` judges its
//! requests.

use std::sync::Arc;
use std::time::Duration;

use serde_json::Value;

use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::History;
use crate::scenario::Scenario;

pub const FEED: &str = "/api/v1/feed";

/// Follows the feed of the event, or of all houses, during the sale.
pub async fn follow<D: Endpoint>(endpoint: Arc<D>, history: Arc<History>, scenario: Arc<Scenario>, event: String) {
    if scenario.feed_page_max == 0 {
        return;
    }
    let until = endpoint.elapsed() + Duration::from_millis(scenario.duration_ms);
    let (role, scope) = match scenario.seed % 2 {
        0 => ("organizer", format!("&event_id={event}")),
        _ => ("operator", String::new()),
    };
    let client = Client::sign_in(endpoint, history, !scenario.entropy, role, role).await;
    if role == "operator" {
        let problems = "/api/v1/organizer/problems";
        client.call("GET", problems, None, &Value::Null).await;
    }
    let mut cursor = String::new();
    while client.endpoint().elapsed() < until {
        let limit = client.random().between(1, scenario.feed_page_max);
        let wait_s = client.random().below(3);
        let path = format!("{FEED}?limit={limit}&wait={wait_s}{scope}{cursor}");
        let reply = client.call("GET", &path, None, &Value::Null).await;
        if let Some(next) = next_cursor(&reply) {
            cursor = format!("&cursor={next}");
        }
        match reply {
            Reply::Answered(200, page) if page["has_more"] == true => client.pause(20, 200).await,
            _ => client.pause(200, 2_000).await,
        }
    }
}

/// Where a reader continues: behind a page, or behind facts that are no longer kept.
pub(super) fn next_cursor(reply: &Reply) -> Option<&str> {
    match reply {
        Reply::Answered(200, page) => page["next"].as_str(),
        Reply::Answered(_, problem) if reply.code() == "FEED_GONE" => problem["cursor"].as_str(),
        _ => None,
    }
}
