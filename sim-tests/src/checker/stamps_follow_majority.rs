//! P5: while at most one clock is wrong, every stamp is close to the true time, whichever node leads.
//!
//! The simulator knows the true time at which each entry was proposed, so this does not depend on any node's
//! measurements.
//!
//! Mechanism: a leader stamps the time of the majority of the voters (`raft-node/src/stamper.rs`).

use super::RunRecord;

/// The largest offset of the clocks that count as right (5 s), and as much again for errors of measurements.
const AHEAD_MS_MAX: u64 = 10_000;
/// A leader that knows only two of three clocks takes the earlier one unless it is behind the log, and a shard
/// can be idle for a whole run.
const BEHIND_MS_MAX: u64 = 180_000;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    for entry in &record.entries {
        let Some(proposed_at) = entry.proposed_at.filter(|at| *at < record.clocks_agree_until) else {
            continue;
        };
        let (stamp_ms, true_ms) = (entry.at.0, record.wall_ms(proposed_at));
        if stamp_ms > true_ms + AHEAD_MS_MAX || stamp_ms + BEHIND_MS_MAX < true_ms {
            wrong.push(format!(
                "shard {} entry {}: the leader of term {} stamped a time that is off by {:+} ms",
                entry.shard,
                entry.index,
                entry.term,
                i128::from(stamp_ms) - i128::from(true_ms)
            ));
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::checker::example::{entry, with};

    #[test]
    fn a_stamp_is_close_to_the_true_time_until_a_second_clock_is_wrong() {
        let run = |stamp_ms, agree_until_s| {
            let mut record = with(vec![entry(1, 1, stamp_ms, Vec::new())]);
            record.entries[0].proposed_at = Some(Duration::from_secs(1_000));
            record.clocks_agree_until = Duration::from_secs(agree_until_s);
            check(&record).len()
        };
        assert_eq!(run(1_004_000, 2_000), 0);
        assert_eq!(run(87_400_000, 2_000), 1, "a day ahead");
        assert_eq!(run(400_000, 2_000), 1, "ten minutes behind");
        assert_eq!(run(87_400_000, 999), 0, "two clocks are wrong");
    }
}
