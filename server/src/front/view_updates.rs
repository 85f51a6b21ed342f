//! Keeps a front's views up to date: one query to one core node for all of them, ten times a second.

use std::sync::Arc;
use std::time::Duration;

use prost::Message;
use proto::v1;
use proto::v1::front_query::Kind;
use raft_node::front::FrontClient;

use super::cores::Cores;
use super::views::Views;
use super::wire;

const INTERVAL: Duration = Duration::from_millis(100);
const TIMEOUT: Duration = Duration::from_secs(2);
/// With older views, another core node is asked. The replicas of a healthy one are younger.
const AGE_MAX: Duration = Duration::from_secs(2);

/// Runs until it is dropped. Fronts begin with a random `affinity`, which spreads them over the core nodes.
pub(super) async fn run(client: FrontClient, cores: Arc<Cores>, views: Arc<Views>, mut affinity: u64) {
    let mut logged = None;
    loop {
        tokio::time::sleep(INTERVAL).await;
        let Some(&node) = cores.in_order(affinity).first() else {
            continue;
        };
        let Some(query) = views.next_query() else {
            continue;
        };
        let kind = Some(Kind::Views(query));
        let asked_ms = views.now_ms();
        let answer = client.query(node, wire::bytes(&v1::FrontQuery { kind }), TIMEOUT);
        match answer.await {
            Ok(answer) => {
                let answer = v1::Views::decode(answer).map_err(proto::DecodeError::from);
                let error = answer.and_then(|it| views.update(it, asked_ms)).err();
                let error = error.map(|error| error.to_string());
                if error.is_some() && error != logged {
                    tracing::error!(node, error, "cannot read a view: is this front's release too old?");
                    logged = error;
                }
                if views.age().is_none_or(|age| age <= AGE_MAX) {
                    continue;
                }
            }
            Err(error) => tracing::debug!(node, %error, "no views"),
        }
        affinity = affinity.wrapping_add(1);
    }
}
