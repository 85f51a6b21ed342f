//! Brings a shard in line with the catalogue: raises its cluster version, installs its new and changed events, and
//! removes deleted ones.
//!
//! The catalogue records what each shard has confirmed. The leader of each shard proposes the rest, so a shard without
//! a leader does not delay the others.

use std::sync::Arc;

use catalogue::{CatalogueCommand, EventRecord};
use cluster::SYSTEM_GROUP;
use futures::future::{BoxFuture, join, join_all};
use ledger::events::EventState;
use ledger::{Acceptance, Command, EventId, Rejection, ShardId, version};
use raft_node::{Client, LeaderTask, Leadership};

use super::{PROPOSAL_TIMEOUT, RETRY_PAUSE, ledger_shard, propose};
use crate::machines::Replicas;

/// Installations that run at once.
const CONCURRENT_MAX: usize = 64;

pub struct CatalogueSync {
    replicas: Arc<Replicas>,
}

impl CatalogueSync {
    pub fn new(replicas: Arc<Replicas>) -> Self {
        Self { replicas }
    }
}

/// What a shard lacks.
struct Missing {
    /// The cluster version, if it is newer than the shard's.
    version: Option<u16>,
    installs: Vec<Install>,
    removals: Vec<EventId>,
}

/// An event of which a shard has no copy, or an old one.
struct Install {
    record: Arc<EventRecord>,
    /// Whether the shard has these sections, and needs only the rules.
    has_sections: bool,
}

impl Missing {
    fn of(shard: ShardId, replicas: &Replicas) -> Option<Self> {
        let ledger = replicas.ledgers.get(shard)?;
        let (known, events) = ledger.read(|ledger, _, _| {
            let events = ledger.events().map(|event| event.plan.event);
            (ledger.version(), events.collect::<Vec<_>>())
        });
        let (version, records, removals) = replicas.catalogue.read(|catalogue, _, _| {
            let removals = events.iter().filter(|event| catalogue.is_deleted(**event));
            (
                version_to_set(catalogue.version(), known),
                catalogue.missing_installs(shard, CONCURRENT_MAX),
                removals.copied().collect::<Vec<_>>(),
            )
        });
        let installs = ledger.read(|ledger, _, _| {
            let install = |record: Arc<EventRecord>| {
                let known = ledger.event(record.plan.event);
                let has_sections = |known: &EventState| known.plan.sections == record.plan.sections;
                Install {
                    has_sections: known.is_some_and(has_sections),
                    record,
                }
            };
            records.into_iter().map(install).collect::<Vec<_>>()
        });
        let is_complete = version.is_none() && installs.is_empty() && removals.is_empty();
        (!is_complete).then_some(Self {
            version,
            installs,
            removals,
        })
    }
}

/// The cluster version that a shard has to be told, if it decides by the version `known`. Before the raise, members of
/// earlier releases may be running, which cannot all decode the command.
fn version_to_set(cluster: u16, known: u16) -> Option<u16> {
    (cluster > known && cluster >= version::PREVIOUS).then_some(cluster)
}

impl LeaderTask for CatalogueSync {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let replicas = self.replicas.clone();
        Box::pin(async move {
            let (Some(shard), Some(mut applied)) = (ledger_shard(lead.group), lead.client.applied(SYSTEM_GROUP)) else {
                return;
            };
            // The catalogue's revision at which the shard lacked nothing.
            let mut complete = None;
            loop {
                let index = applied.borrow().index;
                let revision = replicas.catalogue_revision();
                let missing = (complete != Some(revision)).then(|| Missing::of(shard, &replicas));
                let Some(missing) = missing.flatten() else {
                    complete = Some(revision);
                    applied.eventually(|now| now.index > index).await;
                    continue;
                };
                if !supply(&lead.client, shard, missing).await {
                    tokio::time::sleep(RETRY_PAUSE).await;
                }
            }
        })
    }
}

/// Proposes what `shard` lacks. `false` if a part of it has to be repeated.
async fn supply(client: &Client, shard: ShardId, missing: Missing) -> bool {
    if let Some(version) = missing.version {
        let outcome = propose(client, shard, &Command::SetVersion { version }).await;
        if !matches!(outcome, Some(Ok(Acceptance::VersionSet { .. }))) {
            return false;
        }
    }
    let installs = missing.installs.iter();
    let installed = join_all(installs.map(|missing| install(client, shard, missing)));
    let removals = missing.removals.iter();
    let removed = join_all(removals.map(|event| remove(client, shard, *event)));
    let (installed, removed) = join(installed, removed).await;
    !installed.contains(&false) && !removed.contains(&false)
}

async fn install(client: &Client, shard: ShardId, install: &Install) -> bool {
    let plan = &install.record.plan;
    let (event, version) = (plan.event, plan.version);
    let command = if install.has_sections {
        Command::SetRules {
            event,
            version,
            rules: Box::new(plan.rules.clone()),
        }
    } else {
        Command::InstallEvent(Box::new(plan.clone()))
    };
    let outcome = propose(client, shard, &command).await;
    match outcome {
        Some(Ok(Acceptance::EventInstalled) | Err(Rejection::VersionOld)) => {
            let installed = CatalogueCommand::RecordInstalled { event, shard, version };
            let bytes = catalogue::codec::encode_command(&installed);
            let recorded = client.propose(SYSTEM_GROUP, bytes, PROPOSAL_TIMEOUT);
            recorded.await.is_ok()
        }
        // An attempt to archive it was cancelled, or the local catalogue replica is behind.
        Some(Err(Rejection::EventSealed)) => false,
        Some(outcome) => {
            tracing::error!(%shard, ?outcome, "a shard rejected an event");
            false
        }
        None => false,
    }
}

async fn remove(client: &Client, shard: ShardId, event: EventId) -> bool {
    match propose(client, shard, &Command::RemoveEvent { event }).await {
        Some(Ok(Acceptance::EventRemoved)) => true,
        Some(Err(Rejection::EventSealed | Rejection::Repairing)) => false,
        Some(outcome) => {
            tracing::error!(%shard, ?event, ?outcome, "a shard kept a deleted event");
            false
        }
        None => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A cluster of version 2 was upgraded node by node. The first new leader of a shard told it the version, which the
    /// other nodes could not decode: both stopped, and the majority was lost.
    #[test]
    fn shards_are_told_no_version_that_replicas_of_earlier_releases_cannot_decode() {
        let untold = version::OLDEST;
        assert_eq!(version_to_set(1, untold), None);
        assert_eq!(version_to_set(2, untold), None);
        assert_eq!(version_to_set(7, untold), Some(7));
        assert_eq!(version_to_set(8, 7), Some(8));
        assert_eq!(version_to_set(8, 8), None);
    }
}
