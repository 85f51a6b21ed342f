//! P8: the leader's answers equal the log. Replaying the log gives every outcome byte for byte. Together with
//! [`answers_follow_the_log`](super::answers_follow_the_log) this proves linearizability: the answers are those
//! of the log, and the log's order agrees with real time.
//!
//! Mechanism: `Ledger::apply` is pure, and outcomes are stored.

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    record.outcome_differences.clone()
}
