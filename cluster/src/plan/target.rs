//! Computes desired placements that need as few changes as possible.

use std::collections::BTreeMap;

use super::leaders;
use super::observation::GroupObservations;
use super::voters::{Unplaceable, VoterAssignment};
use crate::members::{GroupPlacement, Registry};

/// The present voters of each group as a placement without preferred leaders.
pub fn current_placement(observed: &GroupObservations) -> BTreeMap<u32, GroupPlacement> {
    let groups = observed.iter().map(|(group, observed)| {
        let voters = observed.as_ref().and_then(|observed| observed.configs.last());
        let placement = GroupPlacement {
            voters: voters.cloned().unwrap_or_default(),
            leader: None,
        };
        (*group, placement)
    });
    groups.collect()
}

/// Replaces voters and leaders that are no members any more, and changes nothing else.
pub fn repair(
    registry: &Registry,
    replication: u8,
    base: &BTreeMap<u32, GroupPlacement>,
) -> Result<BTreeMap<u32, GroupPlacement>, Unplaceable> {
    let mut assignment = VoterAssignment::new(registry, replication, base)?;
    assignment.fill();
    let mut groups = assignment.into_groups();
    leaders::replace_lost(&mut groups);
    Ok(groups)
}

/// The present placement with further shards, up to the number `shards`. The other groups keep their voters and
/// leaders.
pub fn with_shards(registry: &Registry, shards: u16) -> Result<BTreeMap<u32, GroupPlacement>, Unplaceable> {
    let placement = registry.placement();
    let added = placement.last_group() + 1..=u32::from(shards);
    let mut base = placement.groups.clone();
    base.extend(added.clone().map(|group| (group, GroupPlacement::default())));
    let mut groups = repair(registry, placement.replication, &base)?;
    leaders::choose_where(&mut groups, |group, _| added.contains(&group));
    Ok(groups)
}

/// Spreads votes and leaderships evenly over nodes, and the voters of each group over zones. The votes in shards go to
/// shard nodes wherever the zones allow it.
///
/// `load` is the cost of leading each group, in any unit. Groups without an entry cost nothing.
pub fn balance(
    registry: &Registry,
    replication: u8,
    base: &BTreeMap<u32, GroupPlacement>,
    load: &BTreeMap<u32, u64>,
) -> Result<BTreeMap<u32, GroupPlacement>, Unplaceable> {
    let mut assignment = VoterAssignment::new(registry, replication, base)?;
    assignment.fill();
    assignment.improve_groups();
    assignment.balance_votes();
    let mut groups = assignment.into_groups();
    leaders::assign(&mut groups, &registry.members(), load);
    Ok(groups)
}
