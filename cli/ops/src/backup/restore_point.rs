//! Restoring to a point before a backup's end, which is named by an entry of one group.
//!
//! The other groups are taken as of that entry's time stamp. Each leader stamps entries with its own clock,
//! so this gives only about the same moment, and entries are added until the cut is consistent ([`cut`]). If
//! the named group itself would need further entries, the cluster as a whole was never in such a state. The
//! point is then refused, and the error names the next possible one.

use std::collections::BTreeMap;
use std::str::FromStr;

use raft_node::backup::LogEntry;

use super::chain::Chain;
use super::cluster_state::ClusterState;
use super::{BackupError, cut};

/// Written as `GROUP=INDEX`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RestorePoint {
    pub group: u32,
    /// The last entry of the group to restore.
    pub index: u64,
}

impl FromStr for RestorePoint {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let numbers = text.split_once('=').and_then(|(group, index)| {
            Some(Self {
                group: group.parse().ok()?,
                index: index.parse().ok()?,
            })
        });
        numbers.ok_or_else(|| format!("{text:?} is not of the form GROUP=INDEX"))
    }
}

/// The state of all groups at a restore point.
pub(super) fn load(chain: &Chain, at: RestorePoint) -> Result<ClusterState, BackupError> {
    let invalid =
        |why: String| BackupError::Invalid(format!("--at {}={}: {why}", at.group, at.index));
    let damaged = |error: raft_node::backup::OfflineReplicaError| {
        BackupError::Inconsistent(format!("--at {}={}: {error}", at.group, at.index))
    };
    let mut state = chain.load_snapshots()?;
    let mut all = chain.all_entries()?;
    let Some(group) = state.groups.get(&at.group) else {
        return Err(invalid("the backup has no such group".to_owned()));
    };
    let (first, last) = (group.next().saturating_sub(1), all[&at.group].last());
    let last = last.map_or(first, |last| last.at.index);
    if !(first..=last).contains(&at.index) {
        return Err(invalid(format!(
            "from this backup, group {} can be restored at entries {first} to {last}",
            at.group
        )));
    }
    let entries = all.remove(&at.group).unwrap_or_default();
    let (restored, later) =
        entries.split_at(entries.partition_point(|entry| entry.at.index <= at.index));
    for entry in restored {
        state.apply(at.group, entry).map_err(damaged)?;
    }
    let moment_ms = state.group(at.group).stamped_ms();
    let mut remaining: BTreeMap<u32, Vec<LogEntry>> = BTreeMap::new();
    for (group, entries) in all {
        let mut entries = entries.into_iter().peekable();
        while let Some(entry) = entries.peek() {
            let stamped_ms = entry.stamped_ms();
            let stamped_ms = stamped_ms.map_err(|error| damaged(error.into()))?;
            if stamped_ms.is_some_and(|stamped_ms| stamped_ms > moment_ms) {
                break;
            }
            state.apply(group, entry).map_err(damaged)?;
            entries.next();
        }
        remaining.insert(group, entries.collect());
    }
    let unmet = cut::make_consistent(&mut state, &remaining).map_err(damaged)?;
    let Some(dependency) = unmet.iter().find(|dependency| dependency.is_strict()) else {
        return Ok(state);
    };
    // Only further entries of the named group can meet it.
    remaining.insert(at.group, later.to_vec());
    cut::make_consistent(&mut state, &remaining).map_err(damaged)?;
    let next = state.group(at.group).next().saturating_sub(1);
    Err(invalid(format!(
        "the cluster was never in this state, because {dependency}. The next entry that can be restored is {next}"
    )))
}
