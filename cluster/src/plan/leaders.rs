//! Chooses preferred leaders. Every node leads the same number of groups as far as its votes allow; among
//! such assignments the load is balanced.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::members::GroupPlacement;

/// Replaces each preferred leader that has lost its vote by the group's voter that leads the fewest groups.
pub(super) fn replace_lost(groups: &mut BTreeMap<u32, GroupPlacement>) {
    choose_where(groups, |_, group| {
        let leader = group.leader;
        leader.is_some_and(|leader| !group.voters.contains(&leader))
    });
}

/// Gives each group that `needs_leader` its voter that leads the fewest groups.
pub(super) fn choose_where(
    groups: &mut BTreeMap<u32, GroupPlacement>,
    needs_leader: impl Fn(u32, &GroupPlacement) -> bool,
) {
    let mut counts: BTreeMap<u64, usize> = BTreeMap::new();
    for leader in groups.values().filter_map(|group| group.leader) {
        *counts.entry(leader).or_default() += 1;
    }
    for (number, group) in groups {
        if !needs_leader(*number, group) {
            continue;
        }
        let voters = group.voters.iter().copied();
        group.leader = voters.min_by_key(|voter| (counts.get(voter).copied().unwrap_or(0), *voter));
        if let Some(leader) = group.leader {
            *counts.entry(leader).or_default() += 1;
        }
    }
}

/// Gives every group a preferred leader.
pub(super) fn assign(groups: &mut BTreeMap<u32, GroupPlacement>, members: &BTreeSet<u64>, load: &BTreeMap<u32, u64>) {
    let mut assignment = LeaderAssignment {
        leaders: BTreeMap::new(),
        groups,
        members,
        load,
    };
    assignment.fill();
    while assignment.balance_counts() {}
    while assignment.balance_load() {}
    for (group, leader) in assignment.leaders {
        if let Some(group) = groups.get_mut(&group) {
            group.leader = Some(leader);
        }
    }
}

struct LeaderAssignment<'a> {
    /// The leader of each group.
    leaders: BTreeMap<u32, u64>,
    groups: &'a BTreeMap<u32, GroupPlacement>,
    members: &'a BTreeSet<u64>,
    load: &'a BTreeMap<u32, u64>,
}

impl LeaderAssignment<'_> {
    fn led_by(&self, node: u64) -> impl Iterator<Item = u32> {
        let led = self.leaders.iter();
        led.filter(move |(_, leader)| **leader == node).map(|(group, _)| *group)
    }

    fn group_load(&self, group: u32) -> u64 {
        self.load.get(&group).copied().unwrap_or(0)
    }

    fn node_load(&self, node: u64) -> u64 {
        self.led_by(node).map(|group| self.group_load(group)).sum()
    }

    /// Keeps leaders that have a vote. The other groups, the one with the highest load first, get the voter
    /// that leads the fewest groups.
    fn fill(&mut self) {
        let mut open = Vec::new();
        for (group, placement) in self.groups {
            let leader = placement.leader;
            match leader.filter(|leader| placement.voters.contains(leader)) {
                Some(leader) => {
                    self.leaders.insert(*group, leader);
                }
                None => open.push(*group),
            }
        }
        open.sort_by_key(|group| (Reverse(self.group_load(*group)), *group));
        for group in open {
            let voters = self.groups[&group].voters.iter().copied();
            let least = voters.min_by_key(|node| (self.led_by(*node).count(), self.node_load(*node), *node));
            if let Some(leader) = least {
                self.leaders.insert(group, leader);
            }
        }
    }

    /// Lets one node lead a group less, and another that leads at least two fewer lead one more. If they have
    /// no group in common, leaderships move along a path of groups. Returns false if there is no such path;
    /// then no assignment is more even (Harvey et al., "Semi-matchings for bipartite graphs", 2006).
    fn balance_counts(&mut self) -> bool {
        let counts = self.members.iter();
        let counts = counts.map(|node| (*node, self.led_by(*node).count()));
        let counts: BTreeMap<u64, usize> = counts.collect();
        let mut most_first: Vec<u64> = self.members.iter().copied().collect();
        most_first.sort_by_key(|node| (Reverse(counts[node]), *node));
        for from in most_first {
            if counts[&from] < 2 {
                break;
            }
            // Breadth-first search. For each node it reaches: the group whose leadership would move there.
            let mut reached_by: BTreeMap<u64, u32> = BTreeMap::new();
            let mut queue = VecDeque::from([from]);
            while let Some(node) = queue.pop_front() {
                for group in self.led_by(node) {
                    for voter in self.groups[&group].voters.iter().copied() {
                        if voter != from && !reached_by.contains_key(&voter) {
                            reached_by.insert(voter, group);
                            queue.push_back(voter);
                        }
                    }
                }
            }
            let mut reached = reached_by.keys().copied();
            if let Some(mut node) = reached.find(|node| counts[node] + 2 <= counts[&from]) {
                while node != from {
                    let former = self.leaders.insert(reached_by[&node], node);
                    node = former.expect("the search follows groups that have a leader");
                }
                return true;
            }
        }
        false
    }

    /// Exchanges the leaders of two groups if that lowers the load of the busier one. Returns false if there
    /// are no such groups.
    fn balance_load(&mut self) -> bool {
        if self.load.is_empty() {
            return false;
        }
        let loads = self.members.iter();
        let loads = loads.map(|node| (*node, self.node_load(*node)));
        let loads: BTreeMap<u64, u64> = loads.collect();
        let led = self.leaders.iter().map(|(group, node)| (*group, *node));
        let led: Vec<(u32, u64)> = led.collect();
        for (index, &(group_a, a)) in led.iter().enumerate() {
            for &(group_b, b) in &led[index + 1..] {
                let possible =
                    a != b && self.groups[&group_a].voters.contains(&b) && self.groups[&group_b].voters.contains(&a);
                if !possible {
                    continue;
                }
                let (load_a, load_b) = (self.group_load(group_a), self.group_load(group_b));
                let exchanged = (loads[&a] - load_a + load_b).max(loads[&b] - load_b + load_a);
                if exchanged < loads[&a].max(loads[&b]) {
                    self.leaders.insert(group_a, b);
                    self.leaders.insert(group_b, a);
                    return true;
                }
            }
        }
        false
    }
}
