//! Detection of groups that lack a majority of their voters, from this node's links and its peers' health reports.
//!
//! A learner never starts an election, and a leader keeps its role without followers, so the roles do not show it.

use std::collections::BTreeSet;

use crate::group::Group;
use crate::groups::Groups;
use crate::health::Health;
use crate::node::Node;
use crate::node_id;

/// A group of which half of the voters or more cannot vote.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostMajority {
    pub group: u32,
    /// The voters that are down, or run with an empty data directory.
    pub missing: BTreeSet<u64>,
}

fn lost_majority(group: &Group, is_missing: impl Fn(u64) -> bool) -> Option<LostMajority> {
    let stored = group.raft.metrics().borrow().membership_config.clone();
    let mut configs = stored.membership().get_joint_config().iter();
    configs.find_map(|voters| {
        let missing: BTreeSet<u64> = voters.iter().copied().filter(|node| is_missing(*node)).collect();
        let is_lost = !missing.is_empty() && 2 * missing.len() >= voters.len();
        is_lost.then_some(LostMajority {
            group: group.id,
            missing,
        })
    })
}

/// The groups in which `node`, or a node that it replaces, votes, and which have no majority without it.
pub(crate) fn groups_depending_on(node: u64, groups: &Groups, health: &Health) -> Vec<u32> {
    let is_node = |voter: u64| node_id::first(voter) == node_id::first(node);
    let all = groups.all().into_iter();
    let lost = all.filter_map(|group| lost_majority(&group, |voter| is_node(voter) || health.cannot_vote(voter)));
    let depending = lost.filter(|lost| lost.missing.iter().copied().any(is_node));
    depending.map(|lost| lost.group).collect()
}

impl Node {
    /// Whether this node votes in a group that has no majority once it and the other stopping nodes have ended.
    #[must_use]
    pub fn stop_ends_majority(&self, group: u32) -> bool {
        let health = &self.context.health;
        let own = health.config.node_id;
        let is_gone = |voter| voter == own || health.cannot_vote(voter) || health.is_leaving(voter);
        let group = self.context.groups.get(group);
        let lost = group.and_then(|group| lost_majority(&group, is_gone));
        lost.is_some_and(|lost| lost.missing.contains(&own))
    }

    /// Those of this node's groups that have no majority in its view. A node that is cut off finds that in all of them.
    #[must_use]
    pub fn lost_majorities(&self) -> Vec<LostMajority> {
        let groups = self.context.groups.all().into_iter();
        let is_missing = |voter| self.context.health.cannot_vote(voter);
        groups.filter_map(|group| lost_majority(&group, is_missing)).collect()
    }
}
