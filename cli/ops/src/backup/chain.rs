//! A full backup and the incremental backups that continue it: opened, checked, applied.
//!
//! Everything that reads a backup goes through this module, so nothing unchecked is restored, continued or
//! reported as good. It checks the manifest against its hash, every part against the manifest, the
//! directory's files against the manifest's list, every snapshot and entry against its own checksums, each
//! backup against its predecessor, the resulting state against the saved digest, and the groups against each
//! other ([`super::cut`]).

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use raft_node::backup::{LogEntry, OfflineReplicaError};
use raft_node::blobs::BlobKey;

use super::cluster_state::ClusterState;
use super::cut::{self, Dependency};
use super::files::Files;
use super::log_file::Reader;
use super::manifest::{self, GroupRecord, Manifest, Part};
use super::{BackupError, digest};

/// One full or incremental backup, whose files match its manifest.
#[derive(Clone, Debug)]
pub struct Backup {
    pub dir: PathBuf,
    pub manifest: Manifest,
    /// SHA-256 of the manifest, hex.
    pub hash: String,
}

/// A full backup, followed by the incremental backups that continue it.
#[derive(Clone, Debug)]
pub struct Chain {
    backups: Vec<Backup>,
}

impl Chain {
    /// Opens the backup in `dir` and its predecessors, which are in the same parent directory. Checks every
    /// file, but not the states: see [`Self::load`].
    pub fn open(dir: &Path) -> Result<Self, BackupError> {
        Self::open_with(dir, Backup::open)
    }

    /// Like [`Self::open`], without reading [`Manifest::other_parts`]. An incremental backup would otherwise read the
    /// whole archive.
    pub(super) fn open_state(dir: &Path) -> Result<Self, BackupError> {
        Self::open_with(dir, Backup::open_state)
    }

    fn open_with(dir: &Path, open: fn(&Path) -> Result<Backup, BackupError>) -> Result<Self, BackupError> {
        let mut backups = vec![open(dir)?];
        while let Some(previous) = backups[backups.len() - 1].manifest.previous.clone() {
            let later = &backups[backups.len() - 1];
            let refused = |reason: String| BackupError::Chain {
                path: later.dir.clone(),
                reason,
            };
            let name = Path::new(&previous.name);
            if name.file_name() != Some(name.as_os_str()) {
                return Err(refused(format!(
                    "it continues backup {:?}, which is not the name of a directory",
                    previous.name
                )));
            }
            let dir = fs::canonicalize(&later.dir).map_err(BackupError::file(&later.dir))?;
            let dir = dir.with_file_name(name);
            if !dir.is_dir() {
                return Err(refused(format!(
                    "it continues the backup {0}, which does not exist. Copy that backup to {0}",
                    dir.display()
                )));
            }
            let backup = open(&dir)?;
            if backup.hash != previous.sha256 {
                return Err(refused(format!(
                    "it continues another backup than the one in {}",
                    dir.display()
                )));
            }
            if let Some(reason) = discontinuity(&backup.manifest, &later.manifest) {
                return Err(refused(reason));
            }
            backups.push(backup);
        }
        backups.reverse();
        Ok(Self { backups })
    }

    /// The full backup first.
    pub fn backups(&self) -> &[Backup] {
        &self.backups
    }

    pub fn newest(&self) -> &Backup {
        &self.backups[self.backups.len() - 1]
    }

    /// The archived events, hall plans and pictures of all backups.
    pub fn files(&self) -> Files {
        let files = self.backups.iter().flat_map(|backup| {
            let parts = backup.manifest.files.iter();
            parts.filter_map(|part| Some((manifest::blob_key(&part.file)?, backup.dir.join(&part.file))))
        });
        files.collect()
    }

    /// Checks that the chain has every file to which a state refers, except those that the newest manifest lists as
    /// missing.
    pub(super) fn check_complete(&self, state: &ClusterState) -> Result<(), BackupError> {
        let (files, needed) = (self.files(), server::blobs::referenced(&state.replicas));
        let listed = &self.newest().manifest.missing_files;
        let listed: BTreeSet<&str> = listed.iter().map(|file| file.path.as_str()).collect();
        let is_unlisted = |key: &BlobKey| !listed.contains(key.to_string().as_str());
        let Some(key) = files.missing(&needed).find(is_unlisted) else {
            return Ok(());
        };
        let path = self.newest().dir.join(manifest::blob_file(key));
        Err(BackupError::part(
            &path,
            "the state refers to this file, and the backup does not contain it",
        ))
    }

    /// Applies all snapshots and logs, and checks the state at the end of each backup.
    pub fn load(&self) -> Result<ClusterState, BackupError> {
        let mut state = self.load_snapshots()?;
        for backup in &self.backups {
            for record in &backup.manifest.groups {
                backup.for_each_entry(record, &mut |entry| {
                    let applied = state.apply(record.group, &entry);
                    applied.map_err(|error| damaged(backup, &record.log, error))
                })?;
                backup.check_state(record, &state)?;
            }
            check_consistency(&state, &backup.manifest.lost_shards)?;
        }
        self.check_complete(&state)?;
        Ok(state)
    }

    /// The state of the full backup's snapshots, without any log entry.
    pub fn load_snapshots(&self) -> Result<ClusterState, BackupError> {
        let full = &self.backups[0];
        let cluster = full.manifest.cluster_id.as_u128();
        let mut state = ClusterState::empty(full.manifest.shards);
        for record in &full.manifest.groups {
            if let Some(part) = &record.snapshot {
                let path = full.dir.join(&part.file);
                let bytes = fs::read(&path).map_err(BackupError::file(&path))?;
                let loaded = state.load_snapshot(cluster, record.group, bytes.into());
                loaded.map_err(|error| damaged(full, part, error))?;
            }
            let next = state.group(record.group).next();
            if next != record.log_from {
                let reason = format!(
                    "it ends before entry {next}, but the log begins at entry {}",
                    record.log_from
                );
                let part = record.snapshot.as_ref().unwrap_or(&record.log);
                return Err(BackupError::part(&full.dir.join(&part.file), reason));
            }
        }
        Ok(state)
    }

    /// All log entries of all groups, in memory.
    pub fn all_entries(&self) -> Result<BTreeMap<u32, Vec<LogEntry>>, BackupError> {
        let mut all: BTreeMap<u32, Vec<LogEntry>> = BTreeMap::new();
        for backup in &self.backups {
            for record in &backup.manifest.groups {
                let entries = all.entry(record.group).or_default();
                backup.for_each_entry(record, &mut |entry| {
                    entries.push(entry);
                    Ok(())
                })?;
            }
        }
        Ok(all)
    }
}

/// Checks that the groups fit together. A violated invariant is no error: the cluster has it as well, and a
/// backup with it is better than none ([`ClusterState::violations`]).
///
/// Returns those of `lost_shards` that lack entries on which other groups depend.
pub(super) fn check_consistency(
    state: &ClusterState,
    lost_shards: &BTreeSet<u32>,
) -> Result<BTreeSet<u32>, BackupError> {
    let unmet = cut::unmet_dependencies(&state.replicas);
    let strict = unmet.into_iter().filter(Dependency::is_strict);
    let lagging = strict.map(|dependency| match dependency.required_group() {
        shard if lost_shards.contains(&shard) => Ok(shard),
        _ => Err(BackupError::Inconsistent(dependency.to_string())),
    });
    lagging.collect()
}

/// The reason why `later` does not begin where `earlier` ends.
fn discontinuity(earlier: &Manifest, later: &Manifest) -> Option<String> {
    if earlier.cluster_id != later.cluster_id || earlier.shards != later.shards {
        return Some("it continues a backup of another cluster".to_owned());
    }
    let pairs = earlier.groups.iter().zip(&later.groups);
    let mut gaps = pairs.filter(|(earlier, later)| later.log_from != earlier.index + 1);
    let (earlier, later) = gaps.next()?;
    Some(format!(
        "group {}: it begins at entry {}, but the backup before it ends at entry {}",
        later.group, later.log_from, earlier.index
    ))
}

fn damaged(backup: &Backup, part: &Part, error: OfflineReplicaError) -> BackupError {
    BackupError::part(&backup.dir.join(&part.file), error)
}

impl Backup {
    /// Reads the manifest in `dir` and checks all files against it.
    pub fn open(dir: &Path) -> Result<Self, BackupError> {
        let backup = Self::open_state(dir)?;
        backup.check_parts(backup.manifest.other_parts())?;
        Ok(backup)
    }

    fn open_state(dir: &Path) -> Result<Self, BackupError> {
        let (manifest, hash) = Manifest::read(dir)?;
        let backup = Self {
            dir: dir.to_owned(),
            manifest,
            hash,
        };
        backup.check_names()?;
        backup.check_parts(backup.manifest.state_parts())?;
        Ok(backup)
    }

    fn check_names(&self) -> Result<(), BackupError> {
        let listed = fs::read_dir(&self.dir).map_err(BackupError::file(&self.dir))?;
        let names = listed.map(|found| found.map(|it| it.file_name().display().to_string()));
        let names: Result<Vec<_>, _> = names.collect();
        let names = names.map_err(BackupError::file(&self.dir))?;
        self.manifest.check_names(&self.dir, &names)
    }

    fn check_parts<'a>(&self, parts: impl Iterator<Item = &'a Part>) -> Result<(), BackupError> {
        for part in parts {
            let path = self.dir.join(&part.file);
            match digest::of_file(&path) {
                Ok(found) => part.check(&path, found)?,
                Err(error) if error.kind() == std::io::ErrorKind::NotFound => {
                    return Err(BackupError::part(&path, "it is missing"));
                }
                Err(error) => return Err(BackupError::file(&path)(error)),
            }
        }
        Ok(())
    }

    /// Passes the entries of a group's log to `handle`, one by one, and checks that none is missing.
    fn for_each_entry(
        &self,
        record: &GroupRecord,
        handle: &mut dyn FnMut(LogEntry) -> Result<(), BackupError>,
    ) -> Result<(), BackupError> {
        let path = self.dir.join(&record.log.file);
        let mut log = Reader::open(&path)?;
        let mut next = record.log_from;
        while let Some(entry) = log.next()? {
            if entry.at.index != next {
                let reason = format!("it has entry {} where {next} should be", entry.at.index);
                return Err(BackupError::part(&path, reason));
            }
            next += 1;
            handle(entry)?;
        }
        if next != record.index + 1 {
            let reason = format!(
                "it ends before entry {next}, and should end with entry {}",
                record.index
            );
            return Err(BackupError::part(&path, reason));
        }
        Ok(())
    }

    /// Compares a group's state with the manifest.
    fn check_state(&self, record: &GroupRecord, state: &ClusterState) -> Result<(), BackupError> {
        let last = state.group(record.group).last();
        let last = last.map(|last| (last.term, last.index));
        if last != Some((record.term, record.index)) {
            let path = self.dir.join(&record.log.file);
            let reason = format!(
                "it ends at {last:?} (term, index), but the manifest has term {} and index {}",
                record.term, record.index
            );
            return Err(BackupError::part(&path, reason));
        }
        let found = state.digest(record.group);
        if found != record.digest {
            return Err(BackupError::StateMismatch {
                group: record.group,
                index: record.index,
                release: self.manifest.release.clone(),
                found,
                expected: record.digest.clone(),
            });
        }
        Ok(())
    }
}
