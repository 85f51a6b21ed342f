//! Delays the return of leaderships to the preferred node after an unplanned change of leader.
//!
//! Without it, a node that fails and recovers repeatedly would get its leaderships back each time, and each
//! failure costs its groups an election. A change of the desired placement ends every cooldown: it was
//! requested by an operator, or by a node that stops.

use std::collections::BTreeMap;
use std::time::Duration;

use cluster::plan::Step;
use tokio::time::Instant;

use super::ClusterObservation;

/// A new leader keeps its leadership for at least this time.
const COOLDOWN: Duration = Duration::from_secs(10);

/// Observed changes of leaders. The next reconciler starts without it, which costs at most one more cooldown.
#[derive(Default)]
pub struct LeaderCooldown {
    /// Version of the placement that was observed last.
    placement: Option<u64>,
    /// Each group's leader and when it was first observed; `None` if no cooldown applies to it.
    leaders: BTreeMap<u32, (u64, Option<Instant>)>,
}

impl LeaderCooldown {
    /// Starts a cooldown for every group with a new leader.
    pub fn observe(&mut self, observed: &ClusterObservation, now: Instant) {
        let placement = observed.registry.placement().version;
        let changed = self.placement.is_some_and(|last| last != placement);
        self.placement = Some(placement);
        for (group, seen) in &observed.groups {
            let Some(seen) = seen else { continue };
            let (leader, since) = self.leaders.entry(*group).or_insert((0, None));
            if *leader != seen.leader {
                (*leader, *since) = (seen.leader, Some(now));
            }
            if changed {
                *since = None;
            }
        }
    }

    /// No cooldown applies to a leader that the reconciler itself has chosen.
    pub fn record_transfer(&mut self, step: &Step) {
        if let Step::TransferLeader { group, to } = step {
            self.leaders.insert(*group, (*to, None));
        }
    }

    /// Whether `step` returns a leadership to its preferred node during the current leader's cooldown.
    pub fn delays(&self, observed: &ClusterObservation, step: &Step, now: Instant) -> bool {
        let Step::TransferLeader { group, to } = step else {
            return false;
        };
        let Some(Some(seen)) = observed.groups.get(group) else {
            return false;
        };
        let desired = observed.registry.placement().groups.get(group);
        // With other voters than desired, the leader moves because it is to lose its vote.
        let returns = desired.is_some_and(|desired| desired.leader == Some(*to) && desired.voters == seen.voters());
        let since = self.leaders.get(group).and_then(|(_, since)| *since);
        returns && since.is_some_and(|since| now.duration_since(since) < COOLDOWN)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use cluster::members::{GroupPlacement, Placement, Registry};
    use cluster::plan::GroupObservation;

    use super::*;

    /// Group 4 with voters 1, 2 and 3, of which 1 is the preferred leader.
    fn observed(placement: u64, leader: u64) -> ClusterObservation {
        let voters = BTreeSet::from([1, 2, 3]);
        let desired = GroupPlacement {
            voters: voters.clone(),
            leader: Some(1),
        };
        let placement = Placement {
            version: placement,
            replication: 3,
            groups: BTreeMap::from([(4, desired)]),
            ..Placement::default()
        };
        let seen = GroupObservation {
            leader,
            configs: vec![voters],
            ..GroupObservation::default()
        };
        ClusterObservation {
            shards: 4,
            version: catalogue::version::NEWEST,
            registry: Registry::from_parts(BTreeMap::new(), BTreeSet::new(), placement),
            groups: BTreeMap::from([(4, Some(seen))]),
            membership_indexes: BTreeMap::new(),
        }
    }

    const RETURN: Step = Step::TransferLeader { group: 4, to: 1 };

    #[test]
    fn a_leadership_returns_after_the_cooldown_or_when_the_placement_changes() {
        let (start, mut cooldown) = (Instant::now(), LeaderCooldown::default());
        let after = |seconds| start + Duration::from_secs(seconds);
        cooldown.observe(&observed(1, 1), start);
        cooldown.observe(&observed(1, 2), after(20));
        assert!(cooldown.delays(&observed(1, 2), &RETURN, after(29)));
        assert!(!cooldown.delays(&observed(1, 2), &RETURN, after(30)));
        cooldown.observe(&observed(1, 3), after(31));
        assert!(cooldown.delays(&observed(1, 3), &RETURN, after(40)), "a new cooldown");
        cooldown.observe(&observed(2, 3), after(32));
        assert!(
            !cooldown.delays(&observed(2, 3), &RETURN, after(32)),
            "the placement changed"
        );
        cooldown.record_transfer(&Step::TransferLeader { group: 4, to: 2 });
        cooldown.observe(&observed(2, 2), after(33));
        assert!(
            !cooldown.delays(&observed(2, 2), &RETURN, after(33)),
            "the reconciler chose this leader"
        );
    }

    #[test]
    fn a_new_reconciler_waits_unless_the_leader_is_to_lose_its_vote() {
        let (start, mut cooldown) = (Instant::now(), LeaderCooldown::default());
        cooldown.observe(&observed(7, 2), start);
        assert!(cooldown.delays(&observed(7, 2), &RETURN, start));
        let mut changing = observed(7, 2);
        let seen = changing.groups.get_mut(&4).and_then(Option::as_mut);
        seen.expect("it has a leader").configs = vec![BTreeSet::from([2, 3, 4])];
        assert!(!cooldown.delays(&changing, &RETURN, start));
    }
}
