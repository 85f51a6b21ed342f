//! Chooses the next step of one group.

use std::collections::BTreeSet;

use super::observation::{GroupObservation, ReadinessLimits};
use super::step::{Reason, Step};
use crate::members::{GroupPlacement, NodeState, Registry, Zones};

pub(super) struct GroupPlanner<'a> {
    pub(super) registry: &'a Registry,
    pub(super) zones: &'a Zones,
    pub(super) limits: ReadinessLimits,
    pub(super) group: u32,
    pub(super) observed: &'a GroupObservation,
    /// Nodes whose replica of this group must not be removed yet.
    pub(super) retained: &'a BTreeSet<u64>,
}

impl GroupPlanner<'_> {
    /// `None` if the group matches its placement.
    ///
    /// # Errors
    /// Why the next step would not be safe now.
    pub(super) fn next_step(&self) -> Result<Option<Step>, Reason> {
        let (group, observed) = (self.group, self.observed);
        if !observed.settled {
            return Err(Reason::MembershipUncommitted);
        }
        for config in &observed.configs {
            if let Some(missing) = observed.missing(config, self.limits) {
                return Err(Reason::NoQuorum { missing });
            }
        }
        if let [_, voters] = &observed.configs[..] {
            let voters = voters.clone();
            return Ok(Some(Step::FinishVoterChange { group, voters }));
        }
        let voters = observed.voters();
        if !voters.contains(&observed.leader) {
            // The finished change removed the leader's vote. The leader may also step down by itself.
            let target = self.transfer_target(&voters, None);
            return Ok(target.map(|to| Step::TransferLeader { group, to }));
        }
        if let Some(step) = self.learner_to_add() {
            return Ok(Some(step));
        }
        let unplaced = GroupPlacement::default();
        let groups = &self.registry.placement().groups;
        let desired = groups.get(&group).unwrap_or(&unplaced);
        if voters != desired.voters {
            return self.change_voters(&voters, desired).map(Some);
        }
        if let Some(step) = self.learner_to_remove().or(self.replica_to_release()) {
            return Ok(Some(step));
        }
        match desired.leader.filter(|to| *to != observed.leader) {
            Some(node) if !observed.is_ready(node, self.limits) => Err(Reason::LeaderNotReady { node }),
            Some(to) => Ok(Some(Step::TransferLeader { group, to })),
            None => Ok(None),
        }
    }

    fn learner_to_add(&self) -> Option<Step> {
        let mut nodes = self.registry.nodes();
        let (node, record) = nodes.find(|(node, record)| {
            record.state != NodeState::Leaving
                && self.registry.belongs_to(*node, self.group)
                && !self.observed.replicas.contains_key(node)
        })?;
        Some(Step::AddLearner {
            group: self.group,
            node,
            peer: record.peer.clone(),
        })
    }

    fn learner_to_remove(&self) -> Option<Step> {
        let stays = |node: &u64| {
            let state = self.registry.state(*node);
            state.is_some_and(|state| state != NodeState::Leaving) && self.registry.belongs_to(*node, self.group)
        };
        let mut learners = self.observed.learners();
        let node = learners.find(|node| !stays(node) && !self.retained.contains(node))?;
        let group = self.group;
        Some(Step::RemoveLearner { group, node })
    }

    fn replica_to_release(&self) -> Option<Step> {
        let mut retiring = self.registry.placement().retiring.iter().copied();
        let has_left = |node| !self.observed.replicas.contains_key(&node);
        let (group, node) = retiring.find(|(group, node)| *group == self.group && has_left(*node))?;
        Some(Step::ReleaseReplica { group, node })
    }

    /// The next step from the present voters towards the desired ones.
    fn change_voters(&self, voters: &BTreeSet<u64>, desired: &GroupPlacement) -> Result<Step, Reason> {
        let (observed, group) = (self.observed, self.group);
        for node in desired.voters.difference(voters).copied() {
            if !observed.is_responsive(node, self.limits) {
                return Err(Reason::NotResponding { node });
            }
            if !observed.is_ready(node, self.limits) {
                let entries = observed.lag(node);
                return Err(Reason::Behind { node, entries });
            }
        }
        if let Some(missing) = observed.missing(&desired.voters, self.limits) {
            return Err(Reason::NoNewQuorum { missing });
        }
        let members = self.registry.candidates(group);
        if self.zones.worsens_skew(voters, &desired.voters, &members) {
            return Err(Reason::ZonesUneven);
        }
        if desired.voters.contains(&observed.leader) {
            let voters = desired.voters.clone();
            return Ok(Step::ChangeVoters { group, voters });
        }
        // The present leader will lose its vote, so a voter that stays has to take over first.
        let staying = voters.intersection(&desired.voters).copied().collect();
        if let Some(to) = self.transfer_target(&staying, desired.leader) {
            return Ok(Step::TransferLeader { group, to });
        }
        // No such voter is ready. Old and new voters vote together until one of the new ones can take over.
        let voters: BTreeSet<u64> = voters.union(&desired.voters).copied().collect();
        match observed.missing(&voters, self.limits) {
            Some(missing) => Err(Reason::NoNewQuorum { missing }),
            None => Ok(Step::ChangeVoters { group, voters }),
        }
    }

    /// The best of these voters to take over the leadership: the preferred one if it is ready, otherwise the
    /// one that lacks the fewest entries.
    fn transfer_target(&self, voters: &BTreeSet<u64>, preferred: Option<u64>) -> Option<u64> {
        let ready = voters.iter().copied();
        let ready = ready.filter(|node| self.observed.is_ready(*node, self.limits));
        ready.min_by_key(|node| (preferred != Some(*node), self.observed.lag(*node), *node))
    }
}
