//! A front's copy of the sessions that were ended, so that it refuses their tokens without asking a core node each
//! time.
//!
//! A session that is not listed counts as running. A new one therefore works at once, and an ended one until the next
//! update.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use people::SessionId;
use people::limits::ENDED_SESSION_MS;
use prost::Message;
use proto::v1;
use proto::v1::front_query::Kind;
use proto::wire::Wire;
use raft_node::front::FrontClient;
use raft_node::platform::Clock;

use super::cores::Cores;
use super::wire;

const INTERVAL: Duration = Duration::from_millis(250);
const TIMEOUT: Duration = Duration::from_secs(2);
/// Longer than a token is valid.
const KEPT: Duration = Duration::from_millis(ENDED_SESSION_MS);

/// Each session with the monotonic time at which it was first reported.
#[derive(Default)]
pub(super) struct EndedSessions(RwLock<BTreeMap<SessionId, Duration>>);

impl EndedSessions {
    pub(super) fn contains(&self, session: SessionId) -> bool {
        let known = self.0.read().unwrap_or_else(PoisonError::into_inner);
        known.contains_key(&session)
    }

    /// Runs until it is dropped. Fronts begin with a random `affinity`, which spreads them over the core nodes.
    pub(super) async fn follow(
        self: Arc<Self>,
        client: FrontClient,
        cores: Arc<Cores>,
        clock: Arc<dyn Clock>,
        mut affinity: u64,
    ) {
        let mut from_ms = 0;
        loop {
            tokio::time::sleep(INTERVAL).await;
            let Some(&node) = cores.in_order(affinity).first() else {
                continue;
            };
            match ask(&client, node, from_ms).await {
                Ok((sessions, next_ms)) => {
                    self.add(sessions, clock.monotonic());
                    from_ms = next_ms;
                }
                Err(error) => {
                    tracing::debug!(node, error, "no list of ended sessions");
                    affinity = affinity.wrapping_add(1);
                }
            }
        }
    }

    fn add(&self, mut sessions: Vec<SessionId>, now: Duration) {
        sessions.retain(|session| !self.contains(*session));
        if sessions.is_empty() {
            return;
        }
        let mut known = self.0.write().unwrap_or_else(PoisonError::into_inner);
        known.retain(|_, since| now.saturating_sub(*since) < KEPT);
        known.extend(sessions.into_iter().map(|session| (session, now)));
    }
}

async fn ask(client: &FrontClient, node: u64, from_ms: u64) -> Result<(Vec<SessionId>, u64), String> {
    let kind = Some(Kind::EndedSessions(v1::EndedSessionsQuery { from_ms }));
    let answer = client.query(node, wire::bytes(&v1::FrontQuery { kind }), TIMEOUT);
    let answer = answer.await.map_err(|error| error.to_string())?;
    let answer = v1::EndedSessions::decode(answer).map_err(|error| error.to_string())?;
    let sessions = Wire::decode(answer.sessions, "sessions").map_err(|error| error.to_string())?;
    Ok((sessions, answer.next_ms))
}
