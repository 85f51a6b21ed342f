//! Membership changes: observes all groups, applies one step of a plan, registers this node, and keeps its replicas.
//!
//! The catalogue holds the desired placement; `cluster::plan` decides which step is safe; the leader task
//! `placement_reconciler` repeats observation and step.

mod apply_step;
mod directory;
mod feed_copies;
mod file_copies;
mod leader_cooldown;
mod observation;
mod registration;
mod replica_keeper;

use std::sync::{Mutex, MutexGuard};

use cluster::plan::ReadinessLimits;

pub use apply_step::apply_step;
pub(crate) use directory::directory;
pub use feed_copies::defer_for_facts;
pub use file_copies::{defer_removals, last_replica_removal};
pub use leader_cooldown::LeaderCooldown;
pub use observation::{ClusterObservation, observe_cluster};
pub use registration::{RegistrationTask, Unregistered, shards_to_register};
pub(crate) use replica_keeper::Kept;
pub use replica_keeper::ReplicaKeeper;

/// A replica is ready while it lacks at most this many entries and has answered its leader this recently.
pub const READINESS_LIMITS: ReadinessLimits = ReadinessLimits {
    lag_entries_max: 1_000,
    silence_ms_max: 3_000,
};

/// What the placement reconciler of this node did last, for operators. Empty on nodes where it does not run.
#[derive(Debug, Default)]
pub struct ReconcilerStatus(Mutex<LastSteps>);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LastSteps {
    pub succeeded: Option<String>,
    /// The last failed step and the reason; `None` after a step has succeeded.
    pub failed: Option<String>,
}

impl ReconcilerStatus {
    pub fn last_steps(&self) -> LastSteps {
        self.lock().clone()
    }

    pub fn reset(&self) {
        *self.lock() = LastSteps::default();
    }

    pub fn record_success(&self, step: String) {
        *self.lock() = LastSteps {
            succeeded: Some(step),
            failed: None,
        };
    }

    pub fn record_failure(&self, step: String, reason: &str) {
        self.lock().failed = Some(format!("{step}: {reason}"));
    }

    fn lock(&self) -> MutexGuard<'_, LastSteps> {
        self.0.lock().expect("nothing under this lock panics")
    }
}
