//! After the last fault, people join the waiting room through every node. During the faults a join may stay
//! without an answer, so only now is it visible that a node has stopped proposing them.

use std::sync::Arc;

use serde_json::Value;

use super::EventOnSale;
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::History;

/// Each try takes up to twice the deadline of a command.
const TRIES: u32 = 20;

/// Returns a description of each node that asks for a repetition every time. If the event is over, the answer is a
/// refusal. A node that does not run, for example because its log is damaged, gives no answer.
pub async fn without_answer<D: Endpoint>(
    endpoint: Arc<D>,
    history: Arc<History>,
    event: &EventOnSale,
    entropy: u64,
) -> Vec<String> {
    if !event.queue {
        return Vec::new();
    }
    let path = format!("/api/v1/queue/join?event_id={}", event.event_id);
    let mut without = Vec::new();
    for node in 0..endpoint.nodes() {
        let (endpoint, history) = (endpoint.clone(), history.clone());
        let name = format!("late-{node}");
        let person = Client::sign_in(endpoint, history, entropy, &name, "buyer").await;
        let mut repetition = None;
        for _ in 0..TRIES {
            let joined = person.call_at(node, "POST", &path, None, &Value::Null).await;
            match joined {
                Reply::Unknown => {}
                Reply::Answered(200..429, _) => {
                    repetition = None;
                    break;
                }
                Reply::Answered(..) => repetition = Some(joined.code()),
            }
            person.pause(100, 800).await;
        }
        without.extend(
            repetition.map(|code| {
                format!("node {node} of a healed cluster did not answer a join of the waiting room: {code}")
            }),
        );
    }
    without
}
