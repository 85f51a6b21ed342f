//! Assigns the sections of an event to ledger shards. The assignment is made when the event is created and
//! never changes.
//!
//! A large event uses one shard for each node that can lead one, because more would only make log entries smaller (ADR
//! 0106).

use std::collections::BTreeMap;

use ledger::ShardId;

use crate::members::Placement;
use crate::route::Router;

/// A smaller part of an event is sold out before another node could help.
const CAPACITY_PER_SHARD_MIN: u64 = 4_000;
const CAPACITY_PER_SHARD_MAX: u64 = 100_000;

/// The number of shards for an event of this total capacity, unless its organizer chooses another. `nodes` vote in
/// shards.
pub fn default_shard_count(capacity: u64, nodes: usize) -> u16 {
    let count = (capacity / CAPACITY_PER_SHARD_MIN).min(nodes as u64);
    let count = count.max(capacity.div_ceil(CAPACITY_PER_SHARD_MAX));
    u16::try_from(count.max(1)).unwrap_or(u16::MAX)
}

/// Reorders shards so that each preferred leader has one before any has two. The first shard stays.
pub fn alternate_leaders(shards: &mut [ShardId], placement: &Placement) {
    let mut led: BTreeMap<Option<u64>, usize> = BTreeMap::new();
    let mut rounds = BTreeMap::new();
    for shard in &*shards {
        let group = placement.groups.get(&shard.0.into());
        let count = led.entry(group.and_then(|group| group.leader)).or_default();
        *count += 1;
        rounds.insert(*shard, *count);
    }
    shards.sort_by_key(|shard| rounds[shard]);
}

/// All shards, the least loaded one first. `offset` decides among equal ones, so that events which are created at the
/// same time use different shards.
pub fn least_loaded(router: Router, load: &BTreeMap<ShardId, u64>, offset: u64) -> Vec<ShardId> {
    let mut shards: Vec<ShardId> = router.shards().collect();
    shards.rotate_left((offset % u64::from(router.count())) as usize);
    shards.sort_by_key(|shard| load.get(shard).copied().unwrap_or(0));
    shards
}

/// Deals the sections of each price zone over the shards `used`, which must not be empty, so that a buyer finds every
/// zone at home. A zone's largest section goes first, to the shard with the least of that zone, and then with the least
/// in total (Graham's LPT rule).
///
/// `sections`: zone and capacity of each. Returns their shards.
pub fn assign_sections<Zone: Ord + Copy>(used: &[ShardId], sections: &[(Zone, u32)]) -> Vec<ShardId> {
    let mut totals = vec![0u64; used.len()];
    let mut zones: BTreeMap<Zone, Vec<u64>> = BTreeMap::new();
    let mut order: Vec<usize> = (0..sections.len()).collect();
    order.sort_by_key(|&i| (std::cmp::Reverse(sections[i].1), i));
    let mut shards = vec![ShardId(1); sections.len()];
    for i in order {
        let (zone, capacity) = sections[i];
        let of_zone = zones.entry(zone).or_insert_with(|| vec![0; used.len()]);
        let least = (0..used.len())
            .min_by_key(|&shard| (of_zone[shard], totals[shard]))
            .expect("at least one shard is used");
        of_zone[least] += u64::from(capacity);
        totals[least] += u64::from(capacity);
        shards[i] = used[least];
    }
    shards
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assign_sections(router: Router, capacities: &[u32], offset: u64, count: u16) -> Vec<ShardId> {
        let mut used = least_loaded(router, &BTreeMap::new(), offset);
        used.truncate(usize::from(count.max(1)));
        let sections: Vec<_> = capacities.iter().map(|it| ((), *it)).collect();
        super::assign_sections(&used, &sections)
    }

    #[test]
    fn added_shards_are_used_before_loaded_ones() {
        let router = Router::new(4).expect("4 shards");
        let load = BTreeMap::from([(ShardId(1), 500), (ShardId(2), 20)]);
        let ordered = |offset| least_loaded(router, &load, offset);
        assert_eq!(ordered(0), [3, 4, 2, 1].map(ShardId));
        assert_eq!(ordered(3), [4, 3, 2, 1].map(ShardId));
    }

    #[test]
    fn seventy_equal_sections_differ_by_one_section_at_most() {
        let router = Router::new(8).expect("8 shards");
        let shards = assign_sections(router, &[1_000; 70], 3, 8);
        let mut counts = [0; 8];
        for shard in shards {
            counts[usize::from(shard.0) - 1] += 1;
        }
        assert_eq!(counts.iter().sum::<i32>(), 70);
        assert!(counts.iter().all(|&count| count == 8 || count == 9), "{counts:?}");
    }

    #[test]
    fn small_sections_are_not_assigned_to_the_shard_of_a_huge_one() {
        let router = Router::new(2).expect("2 shards");
        let shards = assign_sections(router, &[10, 20_000, 10, 10], 0, 2);
        let huge = shards[1];
        assert!([shards[0], shards[2], shards[3]].iter().all(|&shard| shard != huge));
    }

    #[test]
    fn an_event_uses_the_requested_number_of_shards_and_events_use_different_ones() {
        let router = Router::new(8).expect("8 shards");
        let used = |offset, shard_count| {
            let mut shards = assign_sections(router, &[100; 20], offset, shard_count);
            shards.sort_unstable();
            shards.dedup();
            shards
        };
        assert_eq!(used(0, 1), [ShardId(1)]);
        assert_eq!(used(6, 3), [ShardId(1), ShardId(7), ShardId(8)]);
        assert_eq!(used(5, 0).len(), 1, "at least one");
        assert_eq!(used(5, 4_000).len(), 8, "at most all");
    }

    #[test]
    fn a_theatre_gets_one_shard_and_a_stadium_one_for_each_node() {
        let cases = [
            (0, 3, 1),
            (7_999, 16, 1),
            (8_000, 16, 2),
            (70_000, 1, 1),
            (70_000, 3, 3),
            (70_000, 16, 16),
            (100_001, 1, 2),
            (u64::MAX, 3, u16::MAX),
        ];
        for (capacity, nodes, shards) in cases {
            assert_eq!(default_shard_count(capacity, nodes), shards, "{capacity} on {nodes}");
        }
    }

    #[test]
    fn every_shard_gets_every_price_zone() {
        let sections = [1, 2, 1, 2].map(|zone| (zone, 500));
        assert_eq!(
            super::assign_sections(&[1, 2].map(ShardId), &sections),
            [1, 2, 2, 1].map(ShardId)
        );
    }

    #[test]
    fn the_first_shards_have_different_leaders() {
        let group = |leader| crate::members::GroupPlacement {
            voters: [1, 2, 3].into(),
            leader: Some(leader),
        };
        let placement = Placement {
            groups: (1..).zip([1, 1, 2, 2, 3].map(group)).collect(),
            ..Placement::default()
        };
        let mut shards = [2, 1, 3, 4, 5].map(ShardId);
        alternate_leaders(&mut shards, &placement);
        assert_eq!(shards, [2, 3, 5, 1, 4].map(ShardId));
    }
}
