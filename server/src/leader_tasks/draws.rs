//! Brings the beacon's values to the waiting rooms whose rosters are closed, while this node leads their shard.
//!
//! Admission waits until the value is there: there is no other way to draw. If no beacon server can be reached from here,
//! anyone can submit the value (`POST /api/v1/events/{id}/queue/draw`).

use std::sync::Arc;
use std::time::Duration;

use catalogue::backend::{Backend, read};
use futures::future::BoxFuture;
use ledger::queue::beacon::{Beacon, test_value};
use ledger::{Command, Ledger};
use raft_node::{LeaderTask, Leadership};

use super::{ledger_shard, propose};
use crate::providers::BeaconSource;

/// Pause between two looks at the waiting rooms.
const PAUSE: Duration = Duration::from_millis(500);

pub struct DrawTask {
    /// See [`Providers::beacon`](crate::providers::Providers::beacon).
    pub source: Option<Arc<dyn BeaconSource>>,
    pub backend: Arc<dyn Backend>,
}

impl LeaderTask for DrawTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (source, backend) = (self.source.clone(), self.backend.clone());
        Box::pin(async move {
            let Some(shard) = ledger_shard(lead.group) else {
                return;
            };
            loop {
                let pending = read(&*backend, shard, |ledger, _| Ledger::pending_draws(ledger));
                for (event, beacon, round) in pending.unwrap_or_default() {
                    if backend.now() < beacon.published_at(round) {
                        continue;
                    }
                    let signature = match (beacon, &source) {
                        (Beacon::Test, _) => Some(test_value(round).to_vec()),
                        (Beacon::Quicknet, Some(source)) => source.value(round).await,
                        (Beacon::Quicknet, None) => None,
                    };
                    if let Some(signature) = signature {
                        let draw = Command::DrawQueue {
                            event,
                            round,
                            signature,
                        };
                        // A draw whose outcome is unknown is found again.
                        propose(&lead.client, shard, &draw).await;
                    }
                }
                tokio::time::sleep(PAUSE).await;
            }
        })
    }
}
