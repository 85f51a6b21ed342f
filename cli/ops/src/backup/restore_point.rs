//! Restoring to a point before a backup's end, which is named by a time or by an entry of one group.
//!
//! The other groups are taken as of that entry's time stamp. Each leader stamps entries with its own clock,
//! so this gives only about the same moment, and entries are added until the cut is consistent ([`cut`]). If
//! the named group itself would need further entries, the cluster as a whole was never in such a state. The
//! point is then refused, and the error names the next possible one.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use jiff::Timestamp;
use raft_node::backup::{LogEntry, OfflineReplicaError};

use super::chain::Chain;
use super::cluster_state::ClusterState;
use super::{BackupError, cut};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestorePoint {
    /// The last entry of a group to restore, written as `GROUP=INDEX`.
    Entry { group: u32, index: u64 },
    /// The latest time stamp to restore.
    Time(Timestamp),
}

impl fmt::Display for RestorePoint {
    /// As on the command line.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Entry { group, index } => write!(f, "--at {group}={index}"),
            Self::Time(time) => write!(f, "--time {time}"),
        }
    }
}

impl FromStr for RestorePoint {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let numbers = text.split_once('=').and_then(|(group, index)| {
            Some(Self::Entry {
                group: group.parse().ok()?,
                index: index.parse().ok()?,
            })
        });
        numbers.ok_or_else(|| format!("{text:?} is not of the form GROUP=INDEX"))
    }
}

/// The state of all groups at a restore point.
pub(super) fn load(chain: &Chain, at: RestorePoint) -> Result<ClusterState, BackupError> {
    match at {
        RestorePoint::Entry { group, index } => load_at_entry(chain, group, index),
        RestorePoint::Time(time) => load_at_time(chain, time),
    }
}

fn load_at_time(chain: &Chain, time: Timestamp) -> Result<ClusterState, BackupError> {
    let invalid = |why: String| Err(BackupError::Invalid(format!("--time {time}: {why}")));
    let damaged = |error: OfflineReplicaError| BackupError::Inconsistent(format!("--time {time}: {error}"));
    let end = chain.newest().manifest.started_at()?;
    if time > end {
        return invalid(format!(
            "the backup ends at {end}. Leave out --time to restore all of it"
        ));
    }
    let mut state = chain.load_snapshots()?;
    let moment_ms = u64::try_from(time.as_millisecond()).unwrap_or(0);
    let begin_ms = state.groups.values().map(|group| group.stamped_ms()).max();
    if let Some(begin_ms) = begin_ms.filter(|begin_ms| *begin_ms > moment_ms) {
        let begin = catalogue::text::time(ledger::Timestamp(begin_ms.next_multiple_of(1_000)));
        return invalid(format!(
            "the backup begins at {begin}. Name that time, or restore the backup before it (`usher backup list`)"
        ));
    }
    let remaining = apply_until(&mut state, chain.all_entries()?, moment_ms, count_at_time).map_err(damaged)?;
    cut::make_consistent(&mut state, &remaining).map_err(damaged)?;
    if state.shards_in_catalogue() != chain.newest().manifest.shards {
        return invalid(
            "the cluster or some of its shards did not exist yet. Name a later time, or an earlier backup".to_owned(),
        );
    }
    Ok(state)
}

/// The number of entries before the first one that is stamped after `moment_ms`.
fn count_before_later(stamps: &[Option<u64>], moment_ms: u64) -> usize {
    let is_due = |stamp: &&Option<u64>| stamp.is_none_or(|ms| ms <= moment_ms);
    stamps.iter().take_while(is_due).count()
}

/// The number of entries that existed at a true time. Stamps fall only when a clock that was ahead is reset, so all
/// entries before a stamp up to `moment_ms` are older than it, whatever their own stamps are.
fn count_at_time(stamps: &[Option<u64>], moment_ms: u64) -> usize {
    let last = stamps.iter().rposition(|stamp| stamp.is_some_and(|ms| ms <= moment_ms));
    let last = last.unwrap_or(0);
    last + count_before_later(&stamps[last..], moment_ms)
}

/// Applies as many of each group's entries as `count` finds for their stamps and `moment_ms`, and returns the rest.
fn apply_until(
    state: &mut ClusterState,
    mut logs: BTreeMap<u32, Vec<LogEntry>>,
    moment_ms: u64,
    count: fn(&[Option<u64>], u64) -> usize,
) -> Result<BTreeMap<u32, Vec<LogEntry>>, OfflineReplicaError> {
    for (&group, entries) in &mut logs {
        let stamps = entries.iter().map(LogEntry::stamped_ms);
        let stamps = stamps.collect::<Result<Vec<_>, _>>()?;
        for entry in entries.drain(..count(&stamps, moment_ms)) {
            state.apply(group, &entry)?;
        }
    }
    Ok(logs)
}

fn load_at_entry(chain: &Chain, group: u32, index: u64) -> Result<ClusterState, BackupError> {
    let invalid = |why: String| BackupError::Invalid(format!("--at {group}={index}: {why}"));
    let damaged = |error: OfflineReplicaError| BackupError::Inconsistent(format!("--at {group}={index}: {error}"));
    let mut state = chain.load_snapshots()?;
    let mut all = chain.all_entries()?;
    let Some(replica) = state.groups.get(&group) else {
        return Err(invalid("the backup has no such group".to_owned()));
    };
    let (first, last) = (replica.next().saturating_sub(1), all[&group].last());
    let last = last.map_or(first, |last| last.at.index);
    if !(first..=last).contains(&index) {
        return Err(invalid(format!(
            "from this backup, group {group} can be restored at entries {first} to {last}"
        )));
    }
    let entries = all.remove(&group).unwrap_or_default();
    let (restored, later) = entries.split_at(entries.partition_point(|entry| entry.at.index <= index));
    for entry in restored {
        state.apply(group, entry).map_err(damaged)?;
    }
    let moment_ms = state.group(group).stamped_ms();
    let mut remaining = apply_until(&mut state, all, moment_ms, count_before_later).map_err(damaged)?;
    let unmet = cut::make_consistent(&mut state, &remaining).map_err(damaged)?;
    let Some(dependency) = unmet.iter().find(|dependency| dependency.is_strict()) else {
        return Ok(state);
    };
    // Only further entries of the named group can meet it.
    remaining.insert(group, later.to_vec());
    cut::make_consistent(&mut state, &remaining).map_err(damaged)?;
    let next = state.group(group).next().saturating_sub(1);
    Err(invalid(format!(
        "the cluster was never in this state, because {dependency}. The next entry that can be restored is {next}"
    )))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_after_the_reset_of_a_clock_includes_the_entries_of_its_jump() {
        let stamps = [None, Some(10), Some(900), Some(910), Some(30), None, Some(40)];
        let counts = [5, 10, 29, 30, 40].map(|moment_ms| count_at_time(&stamps, moment_ms));
        assert_eq!(counts, [1, 2, 2, 6, 7]);
        assert_eq!(count_at_time(&[], 10), 0);
        // The other groups of `--at` stay within the jump.
        assert_eq!(count_before_later(&stamps, 900), 3);
    }
}
