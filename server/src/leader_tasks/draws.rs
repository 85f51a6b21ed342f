//! Brings the beacon's values to the waiting rooms whose rosters are closed, while this node leads their shard.
//!
//! Admission waits until the value is there: there is no other way to draw. If no beacon server can be reached from here,
//! anyone can submit the value (`POST /api/v1/events/{id}/queue/draw`).

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use catalogue::backend::read;
use futures::future::BoxFuture;
use ledger::queue::beacon::{Beacon, test_value};
use ledger::{Command, Ledger};
use raft_node::{LeaderTask, Leadership};
use services::Context;

use super::{ledger_shard, propose, wait_for_api};
use crate::providers::BeaconSource;

/// Pause between two looks at the waiting rooms.
const PAUSE: Duration = Duration::from_millis(500);

pub struct DrawTask {
    /// See [`Providers::beacon`](crate::providers::Providers::beacon).
    pub source: Option<Arc<dyn BeaconSource>>,
    /// Set after the node has started, because the API's state needs the running node.
    pub api: Arc<OnceLock<Context>>,
}

impl LeaderTask for DrawTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (source, api) = (self.source.clone(), self.api.clone());
        Box::pin(async move {
            let Some(shard) = ledger_shard(lead.group) else {
                return;
            };
            let api = wait_for_api(&api).await;
            loop {
                let pending = read(&*api.backend, shard, |ledger, _| {
                    Ledger::pending_draws(ledger)
                });
                for (event, beacon, round) in pending.unwrap_or_default() {
                    if api.backend.now() < beacon.published_at(round) {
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
