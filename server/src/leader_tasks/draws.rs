//! Brings the beacon's values to the waiting rooms whose rosters are closed, while this node leads their shard.
//!
//! Admission waits until the value is there: there is no other way to draw. If no beacon server can be reached from
//! here, anyone can submit the value (`POST /api/v1/events/{id}/queue/draw`).

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use catalogue::backend::{Backend, read};
use futures::future::BoxFuture;
use ledger::queue::beacon::{Beacon, test_value};
use ledger::{Command, EventId, Ledger, ShardId};
use raft_node::{LeaderTask, Leadership};

use super::{ledger_shard, propose};
use crate::machines::Replicas;
use crate::providers::BeaconSource;

/// Pause between two looks at the waiting rooms.
const PAUSE: Duration = Duration::from_millis(500);

pub struct DrawTask {
    /// See [`Providers::beacon`](crate::providers::Providers::beacon).
    pub source: Option<Arc<dyn BeaconSource>>,
    pub backend: Arc<dyn Backend>,
    pub replicas: Arc<Replicas>,
}

/// The events of a shard whose public draw is still to come, so that a look does not read the waiting rooms of all
/// events.
#[derive(Default)]
struct UpcomingDraws {
    events: BTreeSet<EventId>,
    /// Of the catalogue from which `events` were read.
    revision: Option<(u64, u64)>,
}

impl UpcomingDraws {
    fn follow_catalogue(&mut self, replicas: &Replicas, shard: ShardId) {
        // Read first: after a change in between, the next look reads the events again.
        let revision = Some(replicas.catalogue_revision());
        replicas.catalogue.read(|catalogue, _, _| {
            if self.revision != revision && !replicas.catalogue.is_discarded() {
                let plans = catalogue.events().map(|record| &record.plan);
                let drawn_here =
                    plans.filter(|plan| plan.rules.waiting_room_shard == shard && plan.rules.public_draw().is_some());
                self.events = drawn_here.map(|plan| plan.event).collect();
                self.revision = revision;
            }
        });
    }

    /// As [`Ledger::pending_draws`].
    fn pending(&mut self, ledger: &Ledger) -> Vec<(EventId, Beacon, u64)> {
        let mut is_any_closed = false;
        self.events.retain(|event| {
            let room = ledger.waiting_room(*event);
            let is_drawn = room.is_some_and(|room| room.draw().is_some());
            is_any_closed |= !is_drawn && room.is_some_and(|room| room.closed_roster().is_some());
            !is_drawn
        });
        if is_any_closed {
            ledger.pending_draws()
        } else {
            Vec::new()
        }
    }
}

impl LeaderTask for DrawTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let (source, backend) = (self.source.clone(), self.backend.clone());
        let replicas = self.replicas.clone();
        Box::pin(async move {
            let Some(shard) = ledger_shard(lead.group) else {
                return;
            };
            let mut upcoming = UpcomingDraws::default();
            loop {
                upcoming.follow_catalogue(&replicas, shard);
                let Ok(pending) = read(&*backend, shard, |ledger, _| upcoming.pending(ledger)) else {
                    lead.client.wait_for_round(PAUSE).await;
                    continue;
                };
                for (event, beacon, round) in pending {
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
                lead.client.wait_for_round(PAUSE).await;
            }
        })
    }
}
