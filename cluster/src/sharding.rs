//! Assigns the sections of an event to ledger shards. The assignment is made when the event is created and
//! never changes.
//!
//! An event uses as few shards as it needs: an order within one shard takes one log entry, an order across
//! shards takes three entries in two groups (ADR 0006).

use std::collections::BTreeMap;

use ledger::ShardId;

use crate::route::Router;

/// Capacity for which one shard is sufficient. A shard sells that many seats within seconds; more shards
/// would only add orders that cross shards.
pub const CAPACITY_PER_SHARD: u64 = 100_000;

/// The number of shards for an event of this total capacity, unless its organizer chooses another.
pub fn default_shard_count(capacity: u64) -> u16 {
    u16::try_from(capacity.div_ceil(CAPACITY_PER_SHARD).max(1)).unwrap_or(u16::MAX)
}

/// All shards, the least loaded one first. `offset` decides among equal ones, so that events which are created at the same time use
/// different shards.
pub fn least_loaded(router: Router, load: &BTreeMap<ShardId, u64>, offset: u64) -> Vec<ShardId> {
    let mut shards: Vec<ShardId> = router.shards().collect();
    shards.rotate_left((offset % u64::from(router.count())) as usize);
    shards.sort_by_key(|shard| load.get(shard).copied().unwrap_or(0));
    shards
}

/// Assigns sections to the shards `used`, which must not be empty, so that they have similar total capacities. The largest section
/// goes first, always to the shard with the least capacity so far (Graham's LPT rule: at most 4/3 of the optimum).
///
/// Returns the shard of each section, in the order of `capacities`.
pub fn assign_sections(used: &[ShardId], capacities: &[u32]) -> Vec<ShardId> {
    let mut load = vec![0u64; used.len()];
    let mut order: Vec<usize> = (0..capacities.len()).collect();
    order.sort_by_key(|&i| (std::cmp::Reverse(capacities[i]), i));
    let mut shards = vec![ShardId(1); capacities.len()];
    for i in order {
        let least = (0..used.len())
            .min_by_key(|&shard| load[shard])
            .expect("at least one shard is used");
        load[least] += u64::from(capacities[i]);
        shards[i] = used[least];
    }
    shards
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assign_sections(
        router: Router,
        capacities: &[u32],
        offset: u64,
        count: u16,
    ) -> Vec<ShardId> {
        let mut used = least_loaded(router, &BTreeMap::new(), offset);
        used.truncate(usize::from(count.max(1)));
        super::assign_sections(&used, capacities)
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
        assert!(
            counts.iter().all(|&count| count == 8 || count == 9),
            "{counts:?}"
        );
    }

    #[test]
    fn small_sections_are_not_assigned_to_the_shard_of_a_huge_one() {
        let router = Router::new(2).expect("2 shards");
        let shards = assign_sections(router, &[10, 20_000, 10, 10], 0, 2);
        let huge = shards[1];
        assert!(
            [shards[0], shards[2], shards[3]]
                .iter()
                .all(|&shard| shard != huge)
        );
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
    fn a_stadium_gets_one_shard_and_a_festival_several() {
        assert_eq!(default_shard_count(0), 1);
        assert_eq!(default_shard_count(100_000), 1);
        assert_eq!(default_shard_count(100_001), 2);
        assert_eq!(default_shard_count(2_000_000), 20);
        assert_eq!(default_shard_count(u64::MAX), u16::MAX);
    }
}
