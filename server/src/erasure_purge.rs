//! Removal of erased personal data from this node's snapshots and log, within a day of the erasure.
//!
//! The entries up to an erasure are replaced by a snapshot, and the files of the log are written anew. Later entries
//! stay, so incremental backups continue. Nothing is recorded: after a start, a log without such entries only has its
//! files written once more.

use std::sync::Arc;
use std::time::Duration;

use cluster::SYSTEM_GROUP;
use ledger::Timestamp;
use raft_node::Node;
use tokio::time::sleep;

use crate::machines::Replicas;

const HOUR_S: u64 = 3_600;
/// Age of an erasure from which it is purged. By then, backups and followers have the entries before it.
const DELAY_MS: u64 = 6 * HOUR_S * 1_000;
/// Least time between two purges.
const PAUSE: Duration = Duration::from_secs(12 * HOUR_S);
/// Copying the log delays appends, so a purge waits this long for the end of a rush.
const POSTPONEMENT_MAX: Duration = Duration::from_secs(5 * HOUR_S);
const POLL_INTERVAL: Duration = Duration::from_secs(10);
/// Growth of the log in one such interval that counts as a rush.
const RUSH_BYTES_MIN: u64 = 1 << 20;
const RETRY_INTERVAL: Duration = Duration::from_secs(600);

/// The times up to which logs can have erased data.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Cutoffs {
    system: Option<Timestamp>,
    /// Only a retention period erases anything in shards: imported attendees.
    shards: Option<Timestamp>,
}

impl Cutoffs {
    fn due(replicas: &Replicas, now_ms: u64) -> Self {
        let until = Timestamp(now_ms.saturating_sub(DELAY_MS));
        let person = replicas.people.read(|it, _, _| it.latest_erasure(until));
        let retention = replicas.catalogue.read(|it, _, _| {
            let records = it.audit_log().records();
            let passes = records.filter(|it| it.entry.action == back_office::retention::ERASE_ACTION);
            passes.map(|it| it.at).filter(|at| *at <= until).max()
        });
        Self {
            system: person.max(retention),
            shards: retention,
        }
    }
}

/// Runs until the task is dropped.
pub(crate) async fn run(node: Arc<Node>, replicas: Arc<Replicas>) {
    let (mut purged, mut postponed) = (Cutoffs::default(), Duration::ZERO);
    loop {
        let written = node.wal().bytes();
        sleep(POLL_INTERVAL).await;
        let due = Cutoffs::due(&replicas, node.health().now_ms());
        if due == purged || due.system.is_none() {
            continue;
        }
        if node.wal().bytes() - written >= RUSH_BYTES_MIN && postponed < POSTPONEMENT_MAX {
            postponed += POLL_INTERVAL;
            continue;
        }
        match purge(&node, due).await {
            Ok(()) => {
                tracing::info!("erased personal data was removed from snapshots and log");
                (purged, postponed) = (due, Duration::ZERO);
                sleep(PAUSE).await;
            }
            Err(error) => {
                tracing::warn!(error, "the log still has erased personal data");
                sleep(RETRY_INTERVAL).await;
            }
        }
    }
}

async fn purge(node: &Node, cutoffs: Cutoffs) -> Result<(), String> {
    for group in node.groups() {
        let cutoff = match group {
            SYSTEM_GROUP => cutoffs.system,
            _ => cutoffs.shards,
        };
        if let Some(until) = cutoff {
            let purged = node.purge_until(group, until.0).await;
            purged.map_err(|error| format!("group {group}: {error}"))?;
        }
    }
    node.rewrite_log().await.map_err(|error| error.to_string())
}

#[cfg(test)]
mod tests {
    use ledger::BuyerId;
    use people::PeopleCommand;

    use super::*;
    use crate::machines::MachineFactory;

    #[test]
    fn an_erasure_is_purged_within_a_day_even_if_later_ones_follow() {
        let (_machines, replicas) = MachineFactory::default().first(1);
        for at in [1_000, 2_000] {
            let erased = vec![(BuyerId(at.into()), Timestamp(at))];
            let (erase, version) = (PeopleCommand::EraseAgain { erased }, ledger::version::NEWEST);
            let outcome = replicas.people.write().machine.apply(Timestamp(at), version, &erase);
            assert!(outcome.is_ok());
        }
        let due = [999, 1_000, 1_999, 2_000].map(|ms| Cutoffs::due(&replicas, DELAY_MS + ms));
        let times = due.map(|it| it.system.map(|at| at.0));
        assert_eq!(times, [None, Some(1_000), Some(1_000), Some(2_000)]);
        assert!(due.iter().all(|it| it.shards.is_none()));
        let longest = Duration::from_millis(DELAY_MS) + PAUSE + POSTPONEMENT_MAX;
        assert!(longest < Duration::from_secs(24 * HOUR_S));
    }
}
