//! P3: compares the logs of several nodes with each other.
//!
//! A node that was stopped earlier than the others ends earlier, and so does one whose log was cut off or
//! zeroed afterwards. Each missing entry is reported, but it is a violation only if a majority of the voters
//! lacks an entry that was committed.

use std::collections::BTreeSet;

use raft_node::Machine;

use super::stopped_node::{LogExtent, StoppedNode};
use crate::verify::report::{Promise, VerificationReport};

/// The node whose log of a group would win an election: by last term, then by last index.
pub(super) fn most_advanced(nodes: &[StoppedNode], group: u32) -> Option<(&StoppedNode, &LogExtent)> {
    let logs = nodes.iter().filter_map(|node| Some((node, node.logs.get(&group)?)));
    logs.max_by_key(|(_, log)| log.last)
}

/// Whether the nodes are a majority of the voters of every group, so that each committed entry was in one of
/// their logs.
pub(super) fn are_majority(nodes: &[StoppedNode]) -> bool {
    let given: BTreeSet<u64> = nodes.iter().map(|node| node.node).collect();
    groups(nodes).into_iter().all(|group| {
        let log = most_advanced(nodes, group).map(|(_, log)| log);
        log.is_some_and(|log| {
            let is_majority = |voters: &BTreeSet<u64>| 2 * voters.intersection(&given).count() > voters.len();
            !log.voters.is_empty() && log.voters.iter().all(is_majority)
        })
    })
}

pub(super) fn groups(nodes: &[StoppedNode]) -> BTreeSet<u32> {
    let logs = nodes.iter().flat_map(|node| node.logs.keys());
    logs.copied().collect()
}

/// Adds the differences between the nodes to `report`.
pub(super) fn compare(nodes: &[StoppedNode], report: &mut VerificationReport) {
    for group in groups(nodes) {
        check_committed_entries(nodes, group, report);
        check_states_equal(nodes, group, report);
    }
}

/// A committed entry is in the logs of a majority of the voters. Voters whose directories were not given may
/// have it.
fn check_committed_entries(nodes: &[StoppedNode], group: u32, report: &mut VerificationReport) {
    let logs = || {
        nodes
            .iter()
            .filter_map(|node| Some((node.node, node.logs.get(&group)?)))
    };
    let Some((witness, newest)) = logs().max_by_key(|(_, log)| log.committed) else {
        return;
    };
    let index = newest.committed;
    let given = nodes.iter().map(|node| node.node);
    let lacking: BTreeSet<u64> = given
        .filter(|node| {
            let log = logs().find(|(of, _)| of == node);
            log.is_none_or(|(_, log)| log.last.index < index)
        })
        .collect();
    let is_lost = |voters: &BTreeSet<u64>| 2 * voters.intersection(&lacking).count() >= voters.len();
    if newest.voters.iter().any(is_lost) {
        let what = format!(
            "entry {index} of group {group} was committed, as node {witness} shows, and the logs of the nodes {lacking:?} \
             end before it"
        );
        report.add_violation(Promise::P3, what);
    }
}

/// Logs with the same last entry are equal, so they lead to equal states.
fn check_states_equal(nodes: &[StoppedNode], group: u32, report: &mut VerificationReport) {
    let Some((first, newest)) = most_advanced(nodes, group) else {
        return;
    };
    let digest = |node: &StoppedNode| {
        let mut shards = node.shards.iter();
        let shard = shards.find(|(shard, _)| u32::from(shard.0) == group);
        shard.map(|(_, replica)| replica.machine().digest())
    };
    for other in nodes {
        let at_the_same = |log: &LogExtent| log.last == newest.last;
        if other.logs.get(&group).is_some_and(at_the_same) && digest(other) != digest(first) {
            let (a, b, index) = (first.node, other.node, newest.last.index);
            let what = format!("the states of group {group} on the nodes {a} and {b} differ after entry {index}");
            report.add_violation(Promise::P3, what);
        }
    }
}
