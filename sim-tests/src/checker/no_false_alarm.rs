//! P14: a check quarantines no replica whose state is right, whatever the faults, upgrades, roles and snapshots. No
//! state is corrupted before this is judged.
//!
//! Mechanism: only digests of one checkpoint and one release are compared.

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let describe = |(node, group, index): &(usize, u32, u64)| {
        format!("group {group}: node {} was quarantined at entry {index}", node + 1)
    };
    record.quarantines.iter().map(describe).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_quarantine_is_a_violation() {
        assert!(check(&RunRecord::default()).is_empty());
        let record = RunRecord {
            quarantines: vec![(0, 2, 40)],
            ..RunRecord::default()
        };
        assert_eq!(check(&record), ["group 2: node 1 was quarantined at entry 40"]);
    }
}
