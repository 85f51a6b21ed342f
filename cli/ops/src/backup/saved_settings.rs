//! The encrypted copy of a shop's settings and secrets that `usher serve` keeps beside its backups.
//!
//! Each cluster writes only the file with its own id, so neither a new shop nor a restored copy can replace that of
//! another. Lists and pruning of backups look at folders only. The contents are the caller's, and are encrypted in
//! memory, so that a full temporary directory cannot stop the backups.

use jiff::Timestamp;
use uuid::Uuid;

use super::BackupError;
use super::encryption::{DecryptError, Keys};
use super::location::Location;
use super::scheduled_name::ScheduledName;

/// Persisted: the name of a copy is this, followed by the cluster's id.
const PREFIX: &str = "settings_";

pub struct SavedSettings {
    pub cluster: Uuid,
    /// Start of the cluster's newest scheduled backup in the same location, complete or not.
    pub newest_backup: Option<Timestamp>,
    /// `None`: they are encrypted with another key.
    pub contents: Option<Result<Vec<u8>, BackupError>>,
}

/// Replaces the cluster's copy, atomically and durably.
pub async fn store(root: &Location, cluster: Uuid, key: [u8; 32], mut contents: &[u8]) -> Result<(), BackupError> {
    let name = format!("{PREFIX}{cluster}");
    let mut sealed = Vec::new();
    let encrypted = Keys::from(key).encrypt(&name, &mut contents, &mut sealed);
    encrypted.map_err(BackupError::file(&root.join(&name).to_path()))?;
    root.write(&name, sealed).await
}

/// The copies of all clusters in a location.
pub async fn read_all(root: &Location, key: [u8; 32]) -> Result<Vec<SavedSettings>, BackupError> {
    let (listing, mut all) = (root.list().await?, Vec::new());
    for name in &listing.files {
        let Some(cluster) = name.strip_prefix(PREFIX).and_then(|id| id.parse().ok()) else {
            continue;
        };
        let backups = listing.folders.iter();
        let backups = backups.filter_map(|name| ScheduledName::parse(name));
        let backups = backups.filter(|backup| backup.cluster == cluster);
        all.push(SavedSettings {
            cluster,
            newest_backup: backups.map(|backup| backup.id.at).max(),
            contents: read(root, name, key).await.transpose(),
        });
    }
    Ok(all)
}

async fn read(root: &Location, name: &str, key: [u8; 32]) -> Result<Option<Vec<u8>>, BackupError> {
    let sealed = root.read(name).await?;
    let (path, mut contents) = (root.join(name).to_path(), Vec::new());
    match Keys::from(key).decrypt(name, &mut sealed.as_slice(), &mut contents) {
        Ok(()) => Ok(Some(contents)),
        Err(DecryptError::OtherKey) => Ok(None),
        Err(DecryptError::Damaged) => Err(BackupError::part(
            &path,
            "it was damaged or changed after it was encrypted",
        )),
        Err(DecryptError::Io(error)) => Err(BackupError::file(&path)(error)),
    }
}
