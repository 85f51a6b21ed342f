//! The stamps of one leader never go back and run between 0.9 and 1.1 times as fast as its monotonic clock
//! (checked with a tolerance of 0.1),
//! whatever its wall clock does, so no hold ends early because a clock was corrected. The ledger's clock never
//! goes back and is never behind a stamp; and no stamp is behind the ledger's clock, because time would then
//! stand still until the leader has caught up.
//!
//! A leader that is far behind most voters may step forward, in an entry that extends holds as after an outage.
//!
//! Mechanism: `raft-node/src/pace.rs`. The ledger's clock goes back only when an operator resets it, or a single node
//! follows its corrected clock.

use std::collections::BTreeMap;
use std::time::Duration;

use ledger::{Command, ShardId, Timestamp};

use super::RunRecord;

/// For rounding to milliseconds and for differences between monotonic clocks.
const SLACK_MS: u64 = 20;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    let mut first: BTreeMap<(ShardId, u64), (Duration, u64, u64)> = BTreeMap::new();
    let mut clocks: BTreeMap<ShardId, Timestamp> = BTreeMap::new();
    for entry in &record.entries {
        let clock = clocks.insert(entry.shard, entry.clock).unwrap_or_default();
        if entry.clock < clock.max(entry.at) {
            wrong.push(format!(
                "shard {} entry {}: its clock went from {clock:?} to {:?}",
                entry.shard, entry.index, entry.clock
            ));
        }
        if entry.at < clock {
            wrong.push(format!(
                "shard {} entry {}: stamped {} ms behind its shard's clock",
                entry.shard,
                entry.index,
                clock.since_ms(entry.at)
            ));
        }
        let Some(proposed_at) = entry.proposed_at else {
            continue;
        };
        let command = entry.commands.first().map(|applied| &applied.command);
        if command == Some(&Command::ExtendHolds) {
            first.remove(&(entry.shard, entry.term));
        }
        let known = first.entry((entry.shard, entry.term));
        let (began, at, last) = known.or_insert((proposed_at, entry.at.0, entry.at.0));
        let passed = proposed_at.saturating_sub(*began).as_millis() as u64;
        let stamped = entry.at.0.saturating_sub(*at);
        let slowest = passed * 8 / 10;
        let fastest = passed * 12 / 10 + SLACK_MS;
        if entry.at.0 < *last || stamped + SLACK_MS < slowest || stamped > fastest {
            wrong.push(format!(
                "shard {} entry {}: {stamped} ms by stamps of term {}, {passed} ms by the true clock",
                entry.shard, entry.index, entry.term
            ));
        }
        *last = entry.at.0;
    }
    wrong
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::example::{entry, with};
    use crate::checker::run_record::Entry;

    fn stamped(index: u64, true_ms: u64, stamp_ms: u64) -> Entry {
        Entry {
            proposed_at: Some(Duration::from_millis(true_ms)),
            ..entry(1, index, stamp_ms, Vec::new())
        }
    }

    #[test]
    fn a_jump_of_the_wall_clock_does_not_appear_in_stamps() {
        let run = |stamp| {
            let entries = vec![stamped(1, 0, 50_000), stamped(2, 10_000, stamp)];
            check(&with(entries)).len()
        };
        assert_eq!(run(60_000), 0);
        assert_eq!(run(61_000), 0);
        assert_eq!(run(59_000), 0);
        assert_eq!(run(3_660_000), 1, "an hour's leap");
        assert_eq!(run(50_000), 1, "it stood still");
        assert_eq!(run(49_000), 3, "the stamp went back, and the clock with it");
        let mut entries = vec![entry(1, 1, 5_000, Vec::new()), entry(1, 2, 5_010, Vec::new())];
        entries[1].clock = Timestamp(4_000);
        assert_eq!(check(&with(entries)).len(), 1, "the ledger's went back");
    }
}
