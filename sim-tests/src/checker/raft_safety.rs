//! Raft's safety properties (Ongaro 2014, §3.2): at most one leader per term; a committed entry is the same on
//! every replica for ever; a state machine applies every index once and in order, with terms that never
//! decrease; a replica that was closed keeps its vote and its log.
//!
//! Mechanism: openraft, and the log in `raft-node/src/storage/wal/`.

use std::collections::BTreeMap;

use raft_node::entry_observer::StoredPromises;

use super::RunRecord;

/// Observations of all groups so far.
#[derive(Debug, Default)]
pub struct Safety {
    leaders: BTreeMap<(u32, u64), usize>,
    /// Last applied index and term of each replica.
    at: BTreeMap<(usize, u32), (u64, u64)>,
    /// What each closed replica has stored.
    closed: BTreeMap<(usize, u32), StoredPromises>,
    /// Violations.
    pub broken: Vec<String>,
}

impl Safety {
    pub fn leader_elected(&mut self, node: usize, group: u32, term: u64) {
        let other = *self.leaders.entry((group, term)).or_insert(node);
        if other != node {
            self.broken.push(format!(
                "group {group} has two leaders of term {term}: nodes {} and {}",
                other + 1,
                node + 1
            ));
        }
    }

    /// A state machine starts after `index`. Only the start of a process may go back.
    pub fn started_at(&mut self, node: usize, group: u32, index: u64, at_start: bool) {
        let (before, term) = self.at.get(&(node, group)).copied().unwrap_or_default();
        if !at_start && index < before {
            self.broken.push(format!(
                "group {group}: node {} went back from {before} to a snapshot of {index}",
                node + 1
            ));
        }
        let term = if at_start { 0 } else { term };
        self.at.insert((node, group), (index, term));
    }

    pub fn applied(&mut self, node: usize, group: u32, index: u64, term: u64) {
        let (before, old_term) = self.at.insert((node, group), (index, term)).unwrap_or_default();
        if index != before + 1 && (before, index) != (0, 0) {
            self.broken.push(format!(
                "group {group}: node {} applied {index} after {before}",
                node + 1
            ));
        }
        if term < old_term {
            self.broken.push(format!(
                "group {group}: entry {index} is of term {term}, the one before of {old_term}"
            ));
        }
    }

    pub fn closed(&mut self, node: usize, group: u32, stored: StoredPromises) {
        self.closed.insert((node, group), stored);
    }

    pub fn opening(&mut self, node: usize, group: u32, stored: StoredPromises) {
        let closed = self.closed.remove(&(node, group));
        if let Some(closed) = closed.filter(|closed| *closed != stored) {
            self.broken.push(format!(
                "group {group}: node {} was closed with {closed:?} and is opened with {stored:?}",
                node + 1
            ));
        }
    }

    /// An entry differs from what another replica applied at the same index.
    pub fn differs(&mut self, node: usize, group: u32, index: u64) {
        self.broken.push(format!(
            "group {group}: node {} applied another entry {index} than others did",
            node + 1
        ));
    }
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    record.raft_violations.clone()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_restart_may_go_back_and_nothing_else_may() {
        let mut safety = Safety::default();
        safety.started_at(0, 1, 0, true);
        (1..=5).for_each(|index| safety.applied(0, 1, index, 1));
        safety.started_at(0, 1, 3, true);
        safety.applied(0, 1, 4, 1);
        safety.started_at(0, 1, 9, false);
        safety.applied(0, 1, 10, 2);
        safety.leader_elected(0, 1, 1);
        safety.leader_elected(0, 1, 1);
        let stored = StoredPromises {
            term: 2,
            last_index: 10,
        };
        safety.closed(0, 1, stored);
        safety.opening(0, 1, stored);
        assert!(safety.broken.is_empty(), "{:?}", safety.broken);

        safety.applied(0, 1, 12, 2);
        safety.applied(0, 1, 13, 1);
        safety.started_at(0, 1, 4, false);
        safety.leader_elected(1, 1, 1);
        safety.differs(1, 1, 5);
        safety.closed(0, 1, stored);
        safety.opening(0, 1, StoredPromises::default());
        assert_eq!(safety.broken.len(), 6, "{:?}", safety.broken);
    }
}
