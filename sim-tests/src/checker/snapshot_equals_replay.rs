//! A snapshot and the log after it lead to the same state as the whole log: replaying the log through snapshots
//! at other indexes gives every digest that a replica had.
//!
//! Mechanism: snapshots contain the whole state.

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    record.state_differences.clone()
}
