//! This node's links with the other members, in both directions (ADR 0107).
//!
//! A node knows whose answers it receives. The peers' reports add whether they receive its answers, and whether a
//! silent member still runs. A member that no peer reaches is down, and does not count against this node.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use super::{Health, POISONED};
use crate::transport::link::{Link, LinkState};
use crate::transport::peer::HealthReport;

/// Exchanges for which a link has to be broken before it counts.
const CONFIRMING_ROUNDS: u32 = 2;
/// The same after the member was down: its peers connect one after the other.
const RETURNING_ROUNDS: u32 = 14;

/// What is wrong between this node and a member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkProblem {
    /// Neither this node nor a peer that it reaches gets an answer. With the reason.
    Down(String),
    /// Peers reach it, and this node does not. With the reason.
    Outbound(String),
    /// It does not reach this node.
    Inbound,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MemberLink {
    pub node: u64,
    pub address: String,
    pub problem: Option<LinkProblem>,
    /// Further exchanges with a broken link until it counts.
    grace: u32,
    /// The problem was logged. One that is not `Down` waits until it counts: it is normal while a restarted node
    /// connects.
    is_logged: bool,
}

impl MemberLink {
    pub fn answers(&self) -> bool {
        matches!(self.problem, None | Some(LinkProblem::Inbound))
    }
}

impl fmt::Display for MemberLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "node {} at {} ", self.node, self.address)?;
        match &self.problem {
            None => f.write_str("is connected"),
            Some(LinkProblem::Down(reason)) => write!(f, "cannot be reached ({reason})"),
            Some(LinkProblem::Outbound(reason)) => write!(
                f,
                "answers other nodes, but not this one ({reason}): check the network between the two"
            ),
            Some(LinkProblem::Inbound) => {
                f.write_str("cannot reach this node: check this node's peer address and the firewall of its port")
            }
        }
    }
}

/// The result of one exchange of health reports.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Connectivity {
    pub members: BTreeMap<u64, MemberLink>,
    /// Running members with which this node has no link in one direction or both.
    pub broken: BTreeSet<u64>,
    /// This node has no links in both directions with a majority of the voters.
    pub is_cut_off: bool,
    /// Of the first group, to which every node belongs.
    pub(super) voters: BTreeSet<u64>,
}

/// A member's id and address, the link to it, and its recent report.
type Observed<'a> = (u64, String, LinkState, Option<&'a HealthReport>);

impl Connectivity {
    fn next(&self, own: u64, voters: BTreeSet<u64>, observed: &[Observed<'_>]) -> Self {
        let answering = observed.iter().filter(|(_, _, link, _)| *link == LinkState::Up);
        let reports = answering.filter_map(|(.., report)| *report);
        let running: BTreeSet<&u64> = reports.flat_map(|report| &report.reaches).collect();
        let mut next = Self {
            voters,
            ..Self::default()
        };
        for (node, address, link, report) in observed.iter().cloned() {
            let problem = match link {
                LinkState::Down(reason) if running.contains(&node) => Some(LinkProblem::Outbound(reason)),
                LinkState::Down(reason) => Some(LinkProblem::Down(reason)),
                _ => report
                    .is_some_and(|it| it.misses.contains(&own))
                    .then_some(LinkProblem::Inbound),
            };
            let before = self.members.get(&node).map_or(RETURNING_ROUNDS, |it| it.grace);
            let grace = match problem {
                None => before.saturating_sub(1).max(CONFIRMING_ROUNDS),
                Some(LinkProblem::Down(_)) => RETURNING_ROUNDS,
                Some(_) => before.saturating_sub(1),
            };
            let was_logged = self.members.get(&node).is_some_and(|it| it.is_logged);
            let is_logged = problem
                .as_ref()
                .is_some_and(|it| was_logged || grace == 0 || matches!(it, LinkProblem::Down(_)));
            if grace == 0 {
                next.broken.insert(node);
            }
            next.members.insert(
                node,
                MemberLink {
                    node,
                    address,
                    problem,
                    grace,
                    is_logged,
                },
            );
        }
        let voters = next.voters.iter().filter_map(|node| next.members.get(node));
        let lost = voters.filter(|member| member.problem.is_some()).count();
        next.is_cut_off = lost > 0 && 2 * lost >= next.voters.len();
        next
    }

    /// Logs each condition once when it begins, and once when it ends.
    fn log_changes(&self, before: &Self) {
        for (node, member) in &self.members {
            let was_logged = before.members.get(node).is_some_and(|it| it.is_logged);
            match (was_logged, member.is_logged) {
                (false, true) => tracing::warn!("{member}"),
                (true, false) => tracing::info!("{member}"),
                _ => {}
            }
        }
        match (before.is_cut_off, self.is_cut_off) {
            (false, true) => {
                tracing::warn!("this node is cut off from the majority, and is not ready")
            }
            (true, false) => tracing::info!("this node is connected with a majority again"),
            _ => {}
        }
    }
}

impl Health {
    pub fn connectivity(&self) -> Arc<Connectivity> {
        self.connectivity.lock().expect(POISONED).clone()
    }

    /// Judges the links after an exchange of reports.
    pub(crate) fn compare_links(&self, links: &[(u64, Arc<Link>)], voters: BTreeSet<u64>) {
        let (before, now) = (self.connectivity(), self.now());
        let next = {
            let peers = self.peers();
            let observed = links.iter().map(|(node, link)| {
                let peer = peers.get(node).filter(|peer| peer.is_recent(now));
                (*node, link.address(), link.state(), peer.map(|peer| &peer.report))
            });
            before.next(self.config.node_id, voters, &observed.collect::<Vec<_>>())
        };
        next.log_changes(&before);
        *self.connectivity.lock().expect(POISONED) = Arc::new(next);
        let links = links.iter().map(|(node, link)| (*node, Arc::downgrade(link)));
        *self.links.lock().expect(POISONED) = links.collect();
    }

    /// The members whose link is in such a state now.
    pub(super) fn members_with(&self, state: impl Fn(LinkState) -> bool) -> Vec<u64> {
        let links = self.links.lock().expect(POISONED);
        let found = links
            .iter()
            .filter(|(_, link)| link.upgrade().is_some_and(|link| state(link.state())));
        found.map(|(node, _)| *node).collect()
    }

    /// Whether a member is down, or runs with an empty data directory.
    pub(crate) fn cannot_vote(&self, node: u64) -> bool {
        let connectivity = self.connectivity();
        let problem = connectivity.members.get(&node).and_then(|it| it.problem.as_ref());
        matches!(problem, Some(LinkProblem::Down(_))) || self.is_empty(node)
    }

    /// Whether a member has recently reported that its data directory is empty.
    pub fn is_empty(&self, node: u64) -> bool {
        let now = self.now();
        self.peers()
            .get(&node)
            .is_some_and(|peer| peer.is_recent(now) && peer.report.is_empty)
    }

    /// Whether a member has recently reported that it is stopping.
    pub(crate) fn is_leaving(&self, node: u64) -> bool {
        let now = self.now();
        self.peers()
            .get(&node)
            .is_some_and(|peer| peer.is_recent(now) && peer.report.leaving)
    }

    /// Whether the link to a member is not known to be down.
    pub(crate) fn answers(&self, node: u64) -> bool {
        let link = self
            .links
            .lock()
            .expect(POISONED)
            .get(&node)
            .and_then(std::sync::Weak::upgrade);
        link.is_none_or(|link| !matches!(link.state(), LinkState::Down(_)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Node 1 of three, after some exchanges in which the requests of these links get no answers.
    fn after(before: &Connectivity, rounds: u32, down: &[(u64, u64)]) -> Connectivity {
        let reports = [2, 3].map(|node| {
            let (misses, reaches) = [1, 5 - node].into_iter().partition(|to| down.contains(&(node, *to)));
            HealthReport {
                node,
                misses,
                reaches,
                ..HealthReport::default()
            }
        });
        let observed = reports.each_ref().map(|report| {
            let link = if down.contains(&(1, report.node)) {
                LinkState::Down(String::new())
            } else {
                LinkState::Up
            };
            (report.node, String::new(), link, Some(report))
        });
        (0..rounds).fold(before.clone(), |it, _| it.next(1, [1, 2, 3].into(), &observed))
    }

    #[test]
    fn only_links_with_running_members_count_against_a_node() {
        let sound = after(&Connectivity::default(), RETURNING_ROUNDS, &[]);
        for (what, down, broken, is_cut_off) in [
            ("a dead peer", [(1, 2), (3, 2)], 0, false),
            ("one link", [(1, 2), (2, 1)], 1, false),
            ("the link between the others", [(2, 3), (3, 2)], 0, false),
            ("a closed port", [(2, 1), (3, 1)], 2, true),
            ("no answers", [(1, 2), (1, 3)], 0, true),
        ] {
            let found = after(&sound, CONFIRMING_ROUNDS, &down);
            assert_eq!((found.broken.len(), found.is_cut_off), (broken, is_cut_off), "{what}");
        }
        let dead = after(&sound, 1, &[(1, 2), (3, 2)]);
        assert!(after(&dead, RETURNING_ROUNDS - 1, &[(1, 2)]).broken.is_empty());
        assert_eq!(after(&dead, RETURNING_ROUNDS, &[(1, 2)]).broken, [2].into());
    }

    #[test]
    fn a_restarted_node_blames_no_firewall_while_its_peers_connect() {
        let is_logged = |rounds| after(&Connectivity::default(), rounds, &[(2, 1)]).members[&2].is_logged;
        assert!(!is_logged(RETURNING_ROUNDS - 1) && is_logged(RETURNING_ROUNDS));
    }
}
