//! The ledger invariants that did not hold in the latest backup. `usher backup create` checks them outside
//! the node and reports them, so that they raise an alarm.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Mutex, PoisonError};

use serde::{Deserialize, Serialize};

const NAME_CHARACTERS_MAX: usize = 200;

/// An invariant that a shard's state violates. Persisted in the manifests of backups.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Violation {
    pub shard: u16,
    /// The statement that does not hold.
    pub invariant: String,
    /// The order, seat or count that contradicts it; may be empty.
    pub detail: String,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (shard, invariant) = (self.shard, &self.invariant);
        write!(f, "shard {shard} violates the invariant \"{invariant}\"")?;
        if self.detail.is_empty() {
            Ok(())
        } else {
            write!(f, ": {}", self.detail)
        }
    }
}

/// The latest report, in memory.
#[derive(Default)]
pub struct BackupViolations(Mutex<BTreeMap<u16, String>>);

impl BackupViolations {
    /// Replaces the report. Names are reduced to what the label of a metric can hold.
    pub fn replace(&self, violations: &[Violation]) {
        let is_plain = |at: &char| !at.is_control() && !matches!(at, '"' | '\\');
        let names = violations.iter().map(|violation| {
            let name = violation.invariant.chars().filter(is_plain);
            (violation.shard, name.take(NAME_CHARACTERS_MAX).collect())
        });
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = names.collect();
    }

    /// The name of the violated invariant, by shard.
    pub fn by_shard(&self) -> BTreeMap<u16, String> {
        let names = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        names.clone()
    }
}
