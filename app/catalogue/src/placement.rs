//! Commands about the placement: new voters and leaders, added shards, and replicas that shard nodes may close.

use std::collections::BTreeMap;

use cluster::SYSTEM_GROUP;
use cluster::members::{GroupPlacement, NewShards, REPLICATION_MAX};
use cluster::route::SHARDS_MAX;
use probes::planted;

use super::Catalogue;
use super::commands::{CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};

type Groups<'a> = &'a [(u32, GroupPlacement)];

impl Catalogue {
    pub(super) fn set_placement(&mut self, expected: u64, replication: u8, groups: Groups<'_>) -> CatalogueOutcome {
        let router = self.router().ok_or(CatalogueRejection::NoShards)?;
        let last = self.registry.placement.last_group();
        let last = last.max(router.count().into());
        if !self.is_repetition(expected, replication, groups)? {
            self.replace_placement(replication, groups, last)?;
        }
        Ok(self.placement_set())
    }

    pub(super) fn add_shards(&mut self, expected: u64, replication: u8, groups: Groups<'_>) -> CatalogueOutcome {
        if self.is_repetition(expected, replication, groups)? {
            return Ok(self.placement_set());
        }
        let placement = &self.registry.placement;
        let system = placement.groups.get(&SYSTEM_GROUP);
        let system = system.ok_or(CatalogueRejection::NotPlaced)?;
        if placement.new_shards.is_some() {
            return Err(CatalogueRejection::ShardsBeingAdded);
        }
        let first = placement.last_group() + 1;
        let last = groups.iter().map(|(group, _)| *group).max().unwrap_or(0);
        if !(first..=u32::from(SHARDS_MAX)).contains(&last) {
            return Err(CatalogueRejection::PlacementInvalid);
        }
        let nodes = self.registry.nodes();
        let founders = nodes.filter(|(node, _)| system.voters.contains(node));
        let founders = founders.map(|(node, record)| (node, record.peer.clone()));
        let founders = founders.collect();
        self.replace_placement(replication, groups, last)?;
        self.registry.placement.new_shards = Some(NewShards { first, founders });
        Ok(self.placement_set())
    }

    pub(super) fn finish_new_shards(&mut self, shards: u16) -> CatalogueOutcome {
        let placement = &mut self.registry.placement;
        if placement.new_shards.is_some() && placement.last_group() == u32::from(shards) {
            (placement.new_shards, self.shards) = (None, shards);
        }
        if (1..=self.shards).contains(&shards) {
            Ok(CatalogueAcceptance::ShardsFixed { shards })
        } else {
            Err(CatalogueRejection::PlacementInvalid)
        }
    }

    pub(super) fn release_replica(&mut self, expected: u64, group: u32, node: u64) -> CatalogueOutcome {
        let placement = &mut self.registry.placement;
        // With a later placement, the node may have joined the group again.
        if placement.version != expected {
            let version = placement.version;
            return Err(CatalogueRejection::PlacementConflict { version });
        }
        placement.retiring.remove(&(group, node));
        Ok(CatalogueAcceptance::NodeUpdated { node })
    }

    /// Whether the placement results from this change of version `expected`.
    ///
    /// # Errors
    /// It is neither that, nor at version `expected`.
    fn is_repetition(&self, expected: u64, replication: u8, groups: Groups<'_>) -> Result<bool, CatalogueRejection> {
        let placement = &self.registry.placement;
        let by_group: BTreeMap<u32, GroupPlacement> = groups.iter().cloned().collect();
        let version = placement.version;
        let same = placement.replication == replication && placement.groups == by_group;
        if version.checked_sub(1) == Some(expected) && same {
            return Ok(true);
        }
        if version == expected || planted!(OldPlacementAccepted) {
            Ok(false)
        } else {
            Err(CatalogueRejection::PlacementConflict { version })
        }
    }

    /// `groups` must be the system group and the shards up to `last`, each exactly once.
    fn replace_placement(&mut self, replication: u8, groups: Groups<'_>, last: u32) -> Result<(), CatalogueRejection> {
        let by_group: BTreeMap<u32, GroupPlacement> = groups.iter().cloned().collect();
        let complete = groups.len() == by_group.len() && by_group.keys().copied().eq(0..=last);
        let possible = |(number, group): (&u32, &GroupPlacement)| {
            group.voters.len() == usize::from(replication)
                && group.voters.is_subset(&self.registry.candidates(*number))
                && group.leader.is_none_or(|leader| group.voters.contains(&leader))
        };
        if !(1..=REPLICATION_MAX).contains(&replication) || !complete || !by_group.iter().all(possible) {
            return Err(CatalogueRejection::PlacementInvalid);
        }
        self.registry.replace_placement(replication, by_group);
        Ok(())
    }

    fn placement_set(&self) -> CatalogueAcceptance {
        let version = self.registry.placement.version;
        CatalogueAcceptance::PlacementSet { version }
    }
}
