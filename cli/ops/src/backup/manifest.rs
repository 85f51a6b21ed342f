//! The manifest of a backup: its files, the position at which each group ends, and the hash of every file.
//!
//! It is written last, as two files: `manifest.json`, and `manifest.json.sha256` in the format of `sha256sum
//! -c`. A backup without the second file is incomplete. The hashes detect damage, not manipulation: anyone
//! who can write the backup can write the hashes. `usher backup create` prints the manifest's hash, so that
//! it can be kept elsewhere.
//!
//! Persisted: fields are never renamed and never change their meaning. A change that an older release must
//! not ignore raises [`FORMAT`].

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use raft_node::blobs::{BlobKey, BlobKind};
use serde::{Deserialize, Serialize};
use server::backup_violations::Violation;
use uuid::Uuid;

use super::files::is_hash_of;
use super::{BackupError, digest};

/// The format of a backup with [`Manifest::lost_shards`], and the newest one that this release reads.
pub const FORMAT: u32 = 3;
/// The format of other backups with [`Manifest::files`] or [`Manifest::missing_files`].
pub const FORMAT_WITH_FILES: u32 = 2;
/// The format of other backups, which earlier releases read as well.
pub const FORMAT_WITHOUT_FILES: u32 = 1;
pub const FILE: &str = "manifest.json";
pub const HASH_FILE: &str = "manifest.json.sha256";
/// The name of [`Manifest::audit_log`].
pub const AUDIT_FILE: &str = "audit-log";
/// 4,096 groups need about 2 MB.
const MANIFEST_BYTES_MAX: u64 = 64 << 20;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Manifest {
    /// See [`FORMAT`].
    pub format: u32,
    /// When the backup was started, RFC 3339.
    pub created_at: String,
    pub cluster_id: Uuid,
    /// Origin cluster: the id under which payment keys and signing keys were first derived. Restores do not
    /// change it.
    pub lineage: Uuid,
    /// The release that made the backup.
    pub release: String,
    pub shards: u16,
    /// The backup that an incremental backup continues; `None` in a full one.
    pub previous: Option<Previous>,
    /// Every group, in order of its number.
    pub groups: Vec<GroupRecord>,
    /// The invariants that the saved state violates. Absent if there are none, so that earlier releases can
    /// read the manifest.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub violations: Vec<Violation>,
    /// Archived events, hall plans and pictures, except those in the backups that this one continues.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<Part>,
    /// The files that the state refers to, and that neither a node nor a backup that this one continues had.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub missing_files: Vec<MissingFile>,
    /// The shards that had no majority. Their copies may lack acknowledged entries, also ones on which other groups
    /// depend.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub lost_shards: BTreeSet<u32>,
    /// In a full backup, the audit records that are older than those in the system group's snapshot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub audit_log: Option<Part>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MissingFile {
    /// Its path in a data directory.
    pub path: String,
    /// Ids of the events that use it.
    pub events: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Previous {
    /// Name of its directory, which is in the same parent directory.
    pub name: String,
    /// SHA-256 of its manifest, hex.
    pub sha256: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GroupRecord {
    /// 0 is the system group, shards are from 1 on.
    pub group: u32,
    /// Index of the last entry in the backup: the group's cut.
    pub index: u64,
    /// Term of that entry.
    pub term: u64,
    /// SHA-256 of the state after that entry, hex.
    pub digest: String,
    /// `None` if the log begins at index 0 or continues the previous backup.
    pub snapshot: Option<Part>,
    /// Index of the first entry of the log.
    pub log_from: u64,
    pub log: Part,
}

/// One file of a backup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Part {
    /// Name within the backup's directory.
    pub file: String,
    pub bytes: u64,
    /// Hex.
    pub sha256: String,
}

pub fn snapshot_file(group: u32) -> String {
    format!("group-{group:04}.snapshot")
}

pub fn log_file(group: u32) -> String {
    format!("group-{group:04}.log")
}

/// The name of one of [`Manifest::files`]: its path in a data directory, with a hyphen for the slash.
pub fn blob_file(key: BlobKey) -> String {
    file_of_path(&key.to_string())
}

fn file_of_path(path: &str) -> String {
    path.replace('/', "-")
}

impl MissingFile {
    /// Its name in a backup that has it.
    pub(super) fn file(&self) -> String {
        file_of_path(&self.path)
    }
}

/// The inverse of [`blob_file`].
pub fn blob_key(file: &str) -> Option<BlobKey> {
    let (directory, id) = file.split_once('-')?;
    let mut kinds = BlobKind::ALL.into_iter();
    let key = BlobKey {
        kind: kinds.find(|kind| kind.directory() == directory)?,
        id: u128::from_str_radix(id, 16).ok()?,
    };
    (blob_file(key) == file).then_some(key)
}

/// Whether a file of a backup can have this name.
pub(super) fn is_file_name(name: &str) -> bool {
    let number = name.split(['-', '.']).nth(1);
    let group = number.and_then(|group| group.parse().ok());
    group.is_some_and(|group| name == log_file(group) || name == snapshot_file(group))
        || [FILE, HASH_FILE, AUDIT_FILE].contains(&name)
        || blob_key(name).is_some()
}

impl Part {
    /// Compares the length and the hash of the file at `path` with those of the part.
    pub(super) fn check(&self, path: &Path, found: (u64, String)) -> Result<(), BackupError> {
        let (bytes, sha256) = found;
        check_size(path, bytes, self.bytes)?;
        if sha256 != self.sha256 {
            let reason = format!("its SHA-256 is {sha256}, and should be {}", self.sha256);
            return Err(BackupError::part(path, reason));
        }
        Ok(())
    }
}

pub(super) fn check_size(path: &Path, bytes: u64, expected: u64) -> Result<(), BackupError> {
    if bytes != expected {
        let reason = format!("it has {bytes} bytes, and should have {expected}");
        return Err(BackupError::part(path, reason));
    }
    Ok(())
}

impl Manifest {
    /// Refuses the files of the backup in `dir` that do not belong to it.
    pub(super) fn check_names(&self, dir: &Path, names: &[String]) -> Result<(), BackupError> {
        let mut expected: BTreeSet<&str> = self.parts().map(|part| &*part.file).collect();
        expected.extend([FILE, HASH_FILE]);
        let Some(name) = names.iter().find(|name| !expected.contains(name.as_str())) else {
            return Ok(());
        };
        let reason = "it does not belong to this backup: the manifest does not list it";
        Err(BackupError::part(&dir.join(name), reason))
    }

    pub fn parts(&self) -> impl Iterator<Item = &Part> {
        self.state_parts().chain(self.other_parts())
    }

    /// The parts without which the state can be loaded.
    pub fn other_parts(&self) -> impl Iterator<Item = &Part> {
        self.files.iter().chain(&self.audit_log)
    }

    /// The backup contains everything that was acknowledged before this time.
    pub fn started_at(&self) -> Result<jiff::Timestamp, BackupError> {
        self.created_at.parse().map_err(|error| BackupError::Manifest {
            path: FILE.into(),
            reason: format!("created_at: {error}"),
        })
    }

    /// Whether the log of some group ends later than in `other`, and that of none earlier. As in Raft, the term decides
    /// first.
    pub fn is_ahead_of(&self, other: &Self) -> bool {
        let ends = |manifest: &Self| -> Vec<(u64, u64)> {
            let groups = manifest.groups.iter();
            groups.map(|group| (group.term, group.index)).collect()
        };
        let (own, other) = (ends(self), ends(other));
        own != other && own.len() >= other.len() && own.iter().zip(&other).all(|(a, b)| a >= b)
    }

    /// The snapshots and logs.
    pub fn state_parts(&self) -> impl Iterator<Item = &Part> {
        let groups = self.groups.iter();
        groups.flat_map(|group| group.snapshot.iter().chain([&group.log]))
    }

    /// Total size of all parts.
    pub fn bytes(&self) -> u64 {
        self.parts().map(|part| part.bytes).sum()
    }

    /// Writes the manifest, which completes the backup in `dir`. Returns its hash.
    pub fn write(&self, dir: &Path) -> Result<String, BackupError> {
        let mut text = serde_json::to_string_pretty(self).expect("a manifest is plain data");
        text.push('\n');
        let hash = digest::sha256(text.as_bytes());
        write_durably(&dir.join(FILE), text.as_bytes())?;
        write_durably(&dir.join(HASH_FILE), hash_line(&hash).as_bytes())?;
        sync_dir(dir)?;
        Ok(hash)
    }

    /// Reads the manifest of the backup in `dir`, and returns it with its hash. Does not check the other
    /// files.
    pub fn read(dir: &Path) -> Result<(Self, String), BackupError> {
        let (path, hash_path) = (dir.join(FILE), dir.join(HASH_FILE));
        if !path.is_file() || !hash_path.is_file() {
            return Err(BackupError::NoManifest(dir.to_owned()));
        }
        let length = fs::metadata(&path).map_err(BackupError::file(&path))?.len();
        if length > MANIFEST_BYTES_MAX {
            return Err(refused(&path, format!("it is {length} bytes long")));
        }
        let text = fs::read(&path).map_err(BackupError::file(&path))?;
        let expected = fs::read(&hash_path).map_err(BackupError::file(&hash_path))?;
        Self::parse(dir, &text, &expected)
    }

    /// Like [`Self::read`], from the contents of [`FILE`] and [`HASH_FILE`].
    pub(super) fn parse(dir: &Path, text: &[u8], expected: &[u8]) -> Result<(Self, String), BackupError> {
        let (path, hash) = (dir.join(FILE), digest::sha256(text));
        if expected != hash_line(&hash).as_bytes() {
            let reason = format!("its SHA-256 is {hash}, but {HASH_FILE} contains another one");
            return Err(refused(&path, reason));
        }
        let format = serde_json::from_slice::<serde_json::Value>(text)
            .map_err(|error| refused(&path, error.to_string()))?["format"]
            .as_u64();
        if format.is_none_or(|format| format == 0 || format > u64::from(FORMAT)) {
            let reason = format!(
                "its format is {}, and this release reads up to {FORMAT}",
                format.map_or("missing".to_owned(), |format| format.to_string())
            );
            return Err(refused(&path, reason));
        }
        let manifest: Self = serde_json::from_slice(text).map_err(|error| refused(&path, error.to_string()))?;
        match manifest.contradiction() {
            Some(reason) => Err(refused(&path, reason)),
            None => Ok((manifest, hash)),
        }
    }

    /// Contents that no release writes, although the hash is correct.
    fn contradiction(&self) -> Option<String> {
        let numbers = self.groups.iter().map(|group| group.group);
        if !numbers.eq(0..=u32::from(self.shards)) || self.shards == 0 {
            return Some(format!("it does not list groups 0 to {}", self.shards));
        }
        let is_named_by_hash = |part: &Part| blob_key(&part.file).is_some_and(|key| is_hash_of(key, &part.sha256));
        if let Some(part) = self.files.iter().find(|part| !is_named_by_hash(part)) {
            return Some(format!("its file {:?} is not named by its hash", part.file));
        }
        if let Some(part) = self.audit_log.as_ref().filter(|it| it.file != AUDIT_FILE) {
            return Some(format!("its audit log is named {:?}", part.file));
        }
        let invalid = self.groups.iter().find(|record| {
            let snapshot = record.snapshot.as_ref();
            record.log.file != log_file(record.group)
                || snapshot.is_some_and(|part| part.file != snapshot_file(record.group))
                || record.log_from > record.index + 1
                || (snapshot.is_none() && self.previous.is_none() && record.log_from != 0)
                || (snapshot.is_some() && self.previous.is_some())
        });
        invalid.map(|record| format!("its record of group {} contradicts itself", record.group))
    }
}

fn refused(path: &Path, reason: String) -> BackupError {
    let path = path.to_owned();
    BackupError::Manifest { path, reason }
}

fn hash_line(hash: &str) -> String {
    format!("{hash}  {FILE}\n")
}

fn write_durably(path: &Path, bytes: &[u8]) -> Result<(), BackupError> {
    use std::io::Write;
    let write = || {
        let mut file = fs::OpenOptions::new().write(true).create_new(true).open(path)?;
        file.write_all(bytes)?;
        file.sync_all()
    };
    write().map_err(BackupError::file(path))
}

/// Makes the creation and renaming of files in a directory durable.
pub(crate) fn sync_dir(dir: &Path) -> Result<(), BackupError> {
    server::durable_file::sync_dir(dir).map_err(BackupError::file(dir))
}
