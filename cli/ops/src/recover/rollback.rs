//! Rolls groups back until their states fit together.
//!
//! The surviving log of each group ends at an arbitrary entry, so one group may depend on entries that
//! another group has lost: for example on a message that, by the other group's state, was never sent. A
//! backup's cut is made consistent by applying further entries ([`cut::make_consistent`]). Here there are
//! none, so the dependent group is rolled back, by as few entries as possible. Usually these are entries of
//! the last moment before the failure.

use std::collections::BTreeMap;

use raft_node::backup::{LogEntry, OfflineReplicaError, SurvivingGroup};

use super::RecoverError;
use crate::backup::cluster_state::ClusterState;
use crate::backup::cut::{self, Dependency};

/// How many entries a group is rolled back at most for a dependency that can be unmet in consistent states as
/// well.
const ENTRIES_MAX_IF_NOT_STRICT: usize = 2_000;

/// A group's surviving snapshot and log, of which only the first `kept` entries are used.
pub(super) struct SurvivingLog {
    data: SurvivingGroup,
    kept: usize,
}

impl SurvivingLog {
    pub(super) fn new(data: SurvivingGroup) -> Self {
        let kept = data.entries.len();
        Self { data, kept }
    }

    /// Number of entries at the end that are not used.
    pub(super) fn dropped_entries(&self) -> u64 {
        (self.data.entries.len() - self.kept) as u64
    }

    fn entries(&self) -> &[LogEntry] {
        &self.data.entries[..self.kept]
    }
}

/// Applies the logs of all groups, each as far as the states fit together. Returns the dependencies that
/// remain unmet because they are not strict.
pub(super) fn apply_consistently(
    state: &mut ClusterState,
    logs: &mut BTreeMap<u32, SurvivingLog>,
) -> Result<Vec<Dependency>, RecoverError> {
    for (&group, log) in logs.iter() {
        apply(state, group, log)?;
    }
    let mut accepted: Vec<Dependency> = Vec::new();
    loop {
        let unmet = cut::unmet_dependencies(&state.replicas);
        let mut open = unmet.into_iter().filter(|found| !accepted.contains(found));
        let Some(dependency) = open.next() else {
            return Ok(accepted);
        };
        let resolved = match dependency.dependent_group(&state.replicas) {
            Some(group) => roll_back(state, group, logs, dependency)?,
            None => false,
        };
        if !resolved && dependency.is_strict() {
            return Err(RecoverError::Inconsistent(dependency.to_string()));
        }
        if !resolved {
            accepted.push(dependency);
        }
    }
}

/// Rolls `group` back until its state no longer has the unmet dependency. Returns false, and leaves the group
/// as it was, if that is impossible within the limit.
fn roll_back(
    state: &mut ClusterState,
    group: u32,
    logs: &mut BTreeMap<u32, SurvivingLog>,
    dependency: Dependency,
) -> Result<bool, RecoverError> {
    let log = logs
        .get_mut(&group)
        .expect("a dependency names a group of this cluster");
    let total = log.kept;
    let min = if dependency.is_strict() {
        0
    } else {
        total.saturating_sub(ENTRIES_MAX_IF_NOT_STRICT)
    };
    let mut is_resolved_at = |kept: usize| -> Result<bool, RecoverError> {
        log.kept = kept;
        apply(state, group, log)?;
        // Another group may have the same dependency; the caller's next round finds it.
        let still_dependent = dependency.dependent_group(&state.replicas) == Some(group);
        Ok(!still_dependent || !cut::unmet_dependencies(&state.replicas).contains(&dependency))
    };
    // Exponential search for some length at which it is resolved, then binary search for the greatest one.
    let (mut unresolved, mut step) = (total, 1);
    let mut resolved = loop {
        let kept = total.saturating_sub(step).max(min);
        if is_resolved_at(kept)? {
            break kept;
        }
        if kept == min {
            is_resolved_at(total)?;
            return Ok(false);
        }
        unresolved = kept;
        step *= 2;
    };
    while unresolved - resolved > 1 {
        let middle = resolved + (unresolved - resolved) / 2;
        if is_resolved_at(middle)? {
            resolved = middle;
        } else {
            unresolved = middle;
        }
    }
    is_resolved_at(resolved)
}

fn apply(state: &mut ClusterState, group: u32, log: &SurvivingLog) -> Result<(), RecoverError> {
    let failed = |source: OfflineReplicaError| RecoverError::Apply { group, source };
    let snapshot = log.data.parts.clone();
    let snapshot = snapshot.map(|parts| (parts, log.data.snapshot));
    state.load_parts(group, snapshot).map_err(failed)?;
    for entry in log.entries() {
        state.apply(group, entry).map_err(failed)?;
    }
    Ok(())
}
