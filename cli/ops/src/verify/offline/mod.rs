//! Verifies the data directories of stopped nodes (`usher verify DIR`).
//!
//! ```text
//!  each directory ─► newest snapshot, then every entry of the log   (stopped_node)
//!                    every change against a second, simpler record  (transitions)
//!                    every late expiry against outages              (expiry)
//!                    every clock against this machine's             (clock)
//!  all directories ─► logs against each other                       (comparison)
//!                     the most advanced state of each group: seats, orders, charges, limits, draws (final_state)
//!                     the tickets of each admission and share        (phase_limits)
//! ```
//!
//! Nothing after the end of a log can be judged, and a log that was cut off or zeroed looks like one that ends
//! earlier. The report therefore names the last entry of each group.

#[cfg(test)]
mod area_tests;
mod checked_ledger;
mod comparison;
mod expiry;
mod final_state;
mod phase_limits;
#[cfg(test)]
mod phase_tests;
mod report;
mod stopped_node;
mod transitions;

use std::path::{Path, PathBuf};

use ledger::Timestamp;
use raft_node::backup::OfflineReplicaError;
use raft_node::replay::ReplayError;

use self::expiry::{Punctuality, Timeline};
pub use self::report::{CheckedNode, Report};
use self::stopped_node::StoppedNode;
use super::clock;
use super::online::provider::Payment;
use super::report::{Promise, VerificationReport};

/// Why a directory cannot be judged.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("no such directory")]
    Missing,
    #[error("it belongs to another cluster than the first directory")]
    OtherCluster,
    #[error("node {0} has two directories here")]
    SameNode(u64),
    #[error(transparent)]
    Io(#[from] std::io::Error),
    #[error(transparent)]
    Read(#[from] ReplayError),
    #[error("group {group}: {source}")]
    Replay { group: u32, source: OfflineReplicaError },
}

/// Verifies the data directories of stopped nodes of one cluster, and compares them with all payments of the
/// provider, if given. Violations are in the report.
///
/// # Errors
/// With the directory that could not be read.
pub async fn verify(dirs: &[PathBuf], payments: Option<&[Payment]>) -> Result<Report, (PathBuf, Box<Error>)> {
    let mut nodes: Vec<StoppedNode> = Vec::new();
    for dir in dirs {
        let node = read(dir, &nodes).await;
        nodes.push(node.map_err(|error| (dir.clone(), Box::new(error)))?);
    }
    // First, because it may retract findings about the state, and the others are certain.
    let mut verdicts = final_state::check(&nodes, payments);
    comparison::compare(&nodes, &mut verdicts);
    let checked = nodes.iter().map(|node| check_logs(node, &mut verdicts));
    let checked: Vec<CheckedNode> = checked.collect();
    Ok(Report {
        nodes: checked,
        are_majority: comparison::are_majority(&nodes),
        verdicts,
    })
}

async fn read(dir: &Path, others: &[StoppedNode]) -> Result<StoppedNode, Error> {
    let node = StoppedNode::read(dir).await?;
    if others.iter().any(|other| other.cluster != node.cluster) {
        return Err(Error::OtherCluster);
    }
    if others.iter().any(|other| other.node == node.node) {
        return Err(Error::SameNode(node.node));
    }
    Ok(node)
}

/// Adds what the replay of a node's logs found to `verdicts`.
fn check_logs(node: &StoppedNode, verdicts: &mut VerificationReport) -> CheckedNode {
    let mut checked = CheckedNode::new(node);
    for (group, log) in &node.logs {
        if let Some(found) = clock::jump(*group, Timestamp(log.last_at_ms), node.read_at) {
            verdicts.add_violation(Promise::P5, found);
        }
    }
    let shards = node.shards.iter().map(|(shard, replica)| {
        let machine = replica.machine();
        let timeline = Timeline {
            entries: &machine.transitions.entries,
            leader: node.logs.get(&shard.0.into()).and_then(|log| log.leader),
        };
        (machine, timeline)
    });
    let shards: Vec<_> = shards.collect();
    let timelines: Vec<Timeline<'_>> = shards.iter().map(|(_, timeline)| *timeline).collect();
    let mut undecided = 0;
    for (machine, own) in &shards {
        if let Some(found) = machine.check_invariants() {
            verdicts.add_violation(Promise::Invariants, found);
        }
        let checker = &machine.transitions;
        for (promise, found) in &checker.violations {
            verdicts.add_violation(*promise, found.clone());
        }
        if let Some(doubt) = &checker.clock_doubt {
            verdicts.not_judged(Promise::P5, doubt.clone());
        }
        checked.changes += checker.changes;
        checked.expired_holds += checker.expiries.len();
        for expiry in &checker.expiries {
            let late_ms = expiry.at.since_ms(expiry.deadline);
            checked.expiry_delay_ms_max = checked.expiry_delay_ms_max.max(late_ms);
            match expiry::judge(expiry, *own, &timelines) {
                Punctuality::Punctual => {}
                Punctuality::Undecided => undecided += 1,
                Punctuality::Late => {
                    let order = expiry.order;
                    let found =
                        format!("order {order} expired {late_ms} ms late, although its leader could append entries");
                    verdicts.add_violation(Promise::P5, found);
                }
            }
        }
    }
    if undecided > 0 {
        let reason = format!(
            "{undecided} holds expired late after a pause in the log of node {}, which was perhaps an outage",
            node.node
        );
        verdicts.not_judged(Promise::P5, reason);
    }
    checked
}
