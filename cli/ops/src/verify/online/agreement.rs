//! Checks that all replicas of a group have the same state: equal digests at equal log indexes.
//!
//! Replicas are not paused for this. Every group appends an entry at least a few times a second, so requests
//! to one node after the other might never see the same index. Therefore all nodes are asked for one group's
//! digest at the same time, repeatedly, until all have reported one index. Different digests at the same
//! index are a violation in any case.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use futures::future::try_join_all;
use server::config::Role;

use super::fetch::{self, Digest};
use crate::endpoint::Endpoint;
use crate::verify::report::{Promise, VerificationReport};

/// Computing a digest reads a group's whole state, so nodes are not asked without a pause.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// All digests reported so far: by group, by log index, by position of the node in the list of nodes.
#[derive(Debug, Default)]
pub struct ReportedDigests {
    groups: BTreeMap<u32, BTreeMap<u64, BTreeMap<usize, String>>>,
    /// Groups and positions of shard nodes that had no replica of them when they were last asked.
    absent: BTreeSet<(u32, usize)>,
}

impl ReportedDigests {
    pub fn add(&mut self, node: usize, digests: impl IntoIterator<Item = Digest>) {
        for digest in digests {
            self.absent.remove(&(digest.group, node));
            let indexes = self.groups.entry(digest.group).or_default();
            let nodes = indexes.entry(digest.applied).or_default();
            nodes.insert(node, digest.digest);
        }
    }

    /// Records that a shard node has no replica of the group, so that the comparison does not wait for it.
    pub fn add_absence(&mut self, node: usize, group: u32) {
        self.absent.insert((group, node));
    }

    /// Groups and indexes at which the digests of two nodes differ.
    pub fn differences(&self) -> Vec<(u32, u64)> {
        let differ = |nodes: &BTreeMap<usize, String>| {
            let mut digests = nodes.values();
            let first = digests.next();
            digests.any(|digest| Some(digest) != first)
        };
        let mut found = Vec::new();
        for (&group, indexes) in &self.groups {
            let different = indexes.iter().filter(|(_, nodes)| differ(nodes));
            found.extend(different.map(|(&index, _)| (group, index)));
        }
        found
    }

    /// Groups for which no index was reported by all `nodes` that have a replica.
    pub fn not_compared(&self, nodes: usize) -> Vec<u32> {
        let is_complete = |group: u32, reported: &BTreeMap<usize, String>| {
            (0..nodes).all(|node| reported.contains_key(&node) || self.absent.contains(&(group, node)))
        };
        let open = self
            .groups
            .iter()
            .filter(|(group, indexes)| !indexes.values().any(|reported| is_complete(**group, reported)));
        open.map(|(&group, _)| group).collect()
    }
}

/// Polls digests until every group was compared on all of its nodes, or until the timeout, which counts as a
/// violation of P3.
pub async fn await_agreement(
    admins: &[impl Into<Endpoint> + Clone],
    timeout: Duration,
    report: &mut VerificationReport,
) -> Result<(), fetch::Error> {
    let start = Instant::now();
    let mut reported = ReportedDigests::default();
    let mut roles = Vec::new();
    for (node, admin) in admins.iter().enumerate() {
        roles.push(fetch::role(admin.clone()).await?);
        reported.add(node, fetch::digests(admin.clone()).await?.into_values());
    }
    let not_compared = loop {
        let open = reported.not_compared(admins.len());
        if (open.is_empty() && !reported.groups.is_empty()) || start.elapsed() > timeout {
            break open;
        }
        for group in open {
            let requests = admins.iter().map(|admin| fetch::digest(admin.clone(), group));
            for (node, digest) in try_join_all(requests).await?.into_iter().enumerate() {
                match digest {
                    None if roles[node] == Role::Shard => reported.add_absence(node, group),
                    digest => reported.add(node, digest),
                }
            }
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    };
    let groups = reported.groups.len();
    report.nodes_compared = admins.len();
    report.groups_agreed = groups - not_compared.len();
    for (group, index) in reported.differences() {
        let what = format!("the replicas of group {group} differ after entry {index}");
        report.add_violation(Promise::P3, what);
    }
    if !not_compared.is_empty() || groups == 0 {
        let what = format!(
            "{} of {groups} groups did not have all replicas at one log index within {} s",
            not_compared.len(),
            timeout.as_secs()
        );
        report.add_violation(Promise::P3, what);
    }
    Ok(())
}
