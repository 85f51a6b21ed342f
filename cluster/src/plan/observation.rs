//! The actual state of the groups, as their leaders report it.

use std::collections::{BTreeMap, BTreeSet};

use ledger::shard_generation;
use probes::planted;

/// The state of a group, as reported by its leader.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GroupObservation {
    pub leader: u64,
    /// The voters: one set, or the old and the new set during a joint configuration (Raft, section 6).
    pub configs: Vec<BTreeSet<u64>>,
    /// Whether the newest membership is committed.
    pub settled: bool,
    /// Index of the last entry in the leader's log.
    pub last_log: u64,
    /// Voters and learners, the leader included.
    pub replicas: BTreeMap<u64, ReplicaObservation>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplicaObservation {
    /// The address at which the group reaches the replica.
    pub peer: String,
    /// Index up to which the replica's log matches the leader's.
    pub matched: u64,
    /// Milliseconds since the replica's last response; `None` if it has not responded to this leader.
    pub heard_ms: Option<u64>,
}

/// Every group; `None` for a group whose leader did not respond.
pub type GroupObservations = BTreeMap<u32, Option<GroupObservation>>;

/// When a replica counts as ready to vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReadinessLimits {
    /// Log entries that the replica may lack.
    pub lag_entries_max: u64,
    /// Milliseconds since its last response.
    pub silence_ms_max: u64,
}

impl GroupObservation {
    /// The voters of all present configurations.
    pub fn voters(&self) -> BTreeSet<u64> {
        self.configs.iter().flatten().copied().collect()
    }

    pub fn learners(&self) -> impl Iterator<Item = u64> {
        let voters = self.voters();
        let members = self.replicas.keys().copied();
        members.filter(move |member| !voters.contains(member))
    }

    fn matched(&self, node: u64) -> u64 {
        self.replicas.get(&node).map_or(0, |replica| replica.matched)
    }

    /// Log entries written since the group's start, or since its last repair, which skips indexes.
    pub fn entries(&self) -> u64 {
        self.last_log - shard_generation::base(shard_generation::of(self.last_log))
    }

    /// Those of the [`Self::entries`] that a node lacks; all if it has no replica.
    pub fn lag(&self, node: u64) -> u64 {
        self.last_log.saturating_sub(self.matched(node)).min(self.entries())
    }

    /// Whether a replica responded recently.
    pub fn is_responsive(&self, node: u64, limits: ReadinessLimits) -> bool {
        let replica = self.replicas.get(&node);
        let silent_ms = replica.and_then(|replica| replica.heard_ms);
        node == self.leader || silent_ms.is_some_and(|ms| ms <= limits.silence_ms_max)
    }

    /// Whether a replica responded recently and has caught up, so that it can vote on the next entries.
    pub fn is_ready(&self, node: u64, limits: ReadinessLimits) -> bool {
        // Not the lag: a replica from before a repair lacks the whole state, however few entries have followed.
        let caught_up = self.last_log.saturating_sub(self.matched(node)) <= limits.lag_entries_max;
        self.replicas.contains_key(&node) && self.is_responsive(node, limits) && caught_up
    }

    /// The voters of `config` that are not ready, if the ready ones are no majority; `None` if they are.
    pub fn missing(&self, config: &BTreeSet<u64>, limits: ReadinessLimits) -> Option<BTreeSet<u64>> {
        let (ready, missing): (BTreeSet<u64>, BTreeSet<u64>) =
            config.iter().copied().partition(|node| self.is_ready(*node, limits));
        let half = 2 * ready.len() == config.len();
        let majority = 2 * ready.len() > config.len() || (half && planted!(PlanCountsHalfAsQuorum));
        (!majority).then_some(missing)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn after_a_repair_the_lag_counts_only_new_entries_and_an_old_replica_is_not_ready() {
        let start = shard_generation::base(1);
        let limits = ReadinessLimits {
            lag_entries_max: 100,
            silence_ms_max: 100,
        };
        for (matched, expected) in [(0, (17, false)), (500, (17, false)), (start + 10, (7, true))] {
            let replica = ReplicaObservation {
                peer: String::new(),
                matched,
                heard_ms: Some(0),
            };
            let seen = GroupObservation {
                last_log: start + 17,
                replicas: BTreeMap::from([(2, replica)]),
                ..GroupObservation::default()
            };
            assert_eq!((seen.lag(2), seen.is_ready(2, limits)), expected, "{matched}");
        }
    }
}
