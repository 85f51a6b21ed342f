//! Replacement of a node's files within its data directory, which may be a mount point in a read-only parent.
//!
//! New files are written into a staging folder, and then moved up. A node refuses to start while that folder exists, so
//! it never uses a part of them.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use raft_node::platform::{Platform, private_files};
use raft_node::storage::{NODE_ID_FILE, ORIGIN_FILE};
use server::closed_shop::RECONCILED_FILE;

use super::BackupError;
use super::manifest::sync_dir;

const STAGING: &str = "restoring";
/// The folder in which a recovery keeps the old cluster's files.
pub(crate) const BEFORE_RECOVERY: &str = "before-recovery";
pub const READ_MODEL: &str = "read-model";
/// Persisted: what has happened to the node's scheduled backups.
pub const HISTORY_FILE: &str = "backup-history.json";
/// Persisted: the directory of the scheduled backups, and where its disk was mounted.
pub const MOUNT_FILE: &str = "backup-mount.json";
/// What a node stores; operators may keep other files beside it. In this order, an interrupted move leaves a directory
/// that is still refused as damaged.
const STORED: [&str; 20] = [
    "admitted",
    "wal",
    "snapshots",
    "halts",
    "evidence",
    "feed",
    "archives",
    "archive-index",
    "documents",
    READ_MODEL,
    "scrub",
    "recovery.json",
    HISTORY_FILE,
    MOUNT_FILE,
    server::clock_watch::FILE,
    server::secret_fingerprint::FILE,
    RECONCILED_FILE,
    ORIGIN_FILE,
    "identity",
    NODE_ID_FILE,
];
/// Beginnings of the names that a directory without a node's data may have: those of a volume or a home directory, data
/// that was moved aside, and what remains then.
const HARMLESS: [&str; 8] = [
    ".",
    "lost+found",
    "old-",
    "damaged-",
    BEFORE_RECOVERY,
    "recovered.toml",
    "lock",
    "backup-work",
];

/// Checks that a restore overwrites nothing.
pub(super) fn check_vacant(dir: &Path) -> Result<(), BackupError> {
    let refused = |reason: String| {
        let path = dir.to_owned();
        Err(BackupError::NotEmpty { path, reason })
    };
    check_not_interrupted(dir)?;
    if dir.join("identity").exists() {
        return refused("it is the data directory of a node. Move its contents into a folder in it whose name begins with `old-`, or restore into a new directory".to_owned());
    }
    let listed = match fs::read_dir(dir) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
        listed => listed.map_err(BackupError::file(dir))?,
    };
    for found in listed {
        let name = found.map_err(BackupError::file(dir))?.file_name();
        let name = name.to_string_lossy();
        if !HARMLESS.iter().any(|start| name.starts_with(start)) {
            return refused(format!(
                "it is not empty: it contains {name}. Restore into a new directory"
            ));
        }
    }
    Ok(())
}

/// Checks that no restore or recovery has left a part of its files in `dir`.
pub fn check_not_interrupted(dir: &Path) -> Result<(), BackupError> {
    let path = dir.join(STAGING);
    let reason = "a restore or a recovery is running, or was interrupted. See docs/operators/restore-reference.md, \"Interrupted commands\"".to_owned();
    if path.exists() {
        Err(BackupError::NotEmpty { path, reason })
    } else {
        Ok(())
    }
}

/// Records durably that an operator resumes the restored cluster with this id. The node does so when it starts.
pub(super) fn mark_reconciled(dir: &Path, cluster: uuid::Uuid, force: bool) -> Result<(), BackupError> {
    let path = dir.join(RECONCILED_FILE);
    let lines = format!("{cluster}\n{}", if force { "force\n" } else { "" });
    server::durable_file::replace(&path, lines.as_bytes()).map_err(BackupError::file(&path))
}

/// Creates the staging folder, and `dir` if it does not exist.
pub(super) fn begin_staging(dir: &Path) -> Result<PathBuf, BackupError> {
    let created = Platform::os(dir).and_then(|_| private_files::make_private(dir));
    created.map_err(BackupError::file(dir))?;
    let staging = dir.join(STAGING);
    fs::create_dir(&staging).map_err(BackupError::file(&staging))?;
    sync_dir(dir)?;
    Ok(staging)
}

/// Removes the staging folder before any of its files was installed.
pub(crate) fn discard_staged(dir: &Path) -> Result<(), BackupError> {
    let staging = dir.join(STAGING);
    match fs::remove_dir_all(&staging) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        removed => removed.map_err(BackupError::file(&staging)),
    }
}

/// Makes the staged files those of the node, durably.
pub(crate) fn install_staged(dir: &Path) -> Result<(), BackupError> {
    let staging = dir.join(STAGING);
    for found in fs::read_dir(&staging)
        .and_then(Iterator::collect::<Result<Vec<_>, _>>)
        .map_err(BackupError::file(&staging))?
    {
        let to = dir.join(found.file_name());
        fs::rename(found.path(), &to).map_err(BackupError::file(&to))?;
    }
    sync_dir(dir)?;
    fs::remove_dir(&staging).map_err(BackupError::file(&staging))?;
    sync_dir(dir)
}

/// Moves the node's files into a new folder of `dir`, durably, and returns that folder.
pub fn move_aside(dir: &Path, folder: &str) -> Result<PathBuf, BackupError> {
    let aside = dir.join(folder);
    fs::create_dir(&aside).map_err(BackupError::file(&aside))?;
    for name in STORED {
        let path = dir.join(name);
        if path.try_exists().map_err(BackupError::file(&path))? {
            fs::rename(&path, aside.join(name)).map_err(BackupError::file(&path))?;
            sync_dir(&aside)?;
            sync_dir(dir)?;
        }
    }
    Ok(aside)
}
