//! The place of a restored shop's backups.
//!
//! It is the one in the saved settings, because the restore may have read a copy. If that place no longer has the
//! shop's backups, as when its disk is mounted elsewhere or its keys were replaced, it is the one that the restore has
//! read.

use std::path::Path;

use api_types::backup_place::{BackupPlaceKind, NewBackupPlace};
use ops::backup::location::Location;
use ops::backup::scheduled;
use server::config::Config;
use uuid::Uuid;

use super::backup_place::{Place, TEST_TIME_MAX};
use super::directory::{S3_KEYS, ShopDir};
use super::settings::{PLACE_KEYS, given_place, place_table};
use super::settings_edit::Edit;
use crate::{CliError, backup};

/// `None` if the saved place stays. `cluster` is the one whose backup was restored. Only reads.
pub async fn replacement(from: &Location, dir: &ShopDir, config: &Config, cluster: Uuid) -> Option<Place> {
    let saved = config.backup.place()?;
    let uses_variables = saved.contains("://") && config.backup.s3_keys_file.is_none();
    if uses_variables || given_place().is_some() || Path::new(saved).starts_with(dir.root()) {
        return None;
    }
    let listed = scheduled::has_backups(&config.backup, cluster);
    if let Ok(Ok(true)) = tokio::time::timeout(TEST_TIME_MAX, listed).await {
        return None;
    }
    Place::of(&as_entered(from)?, dir).ok()
}

/// `None` for a bucket with temporary keys.
fn as_entered(from: &Location) -> Option<NewBackupPlace> {
    let variable = |names: &[&str]| names.iter().find_map(|name| std::env::var(name).ok());
    Some(match from {
        Location::Dir(path) => NewBackupPlace {
            kind: BackupPlaceKind::Directory,
            directory: path.canonicalize().ok()?.to_str()?.to_owned(),
            ..NewBackupPlace::default()
        },
        Location::Bucket(_) if variable(&["AWS_SESSION_TOKEN"]).is_some() => return None,
        Location::Bucket(bucket) => NewBackupPlace {
            kind: BackupPlaceKind::Bucket,
            directory: String::new(),
            endpoint: variable(&["AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL", "AWS_ENDPOINT"]).unwrap_or_default(),
            region: variable(&["AWS_REGION", "AWS_DEFAULT_REGION"]).unwrap_or_default(),
            bucket: bucket.to_string(),
            access_key: variable(&["AWS_ACCESS_KEY_ID"])?,
            secret_key: variable(&["AWS_SECRET_ACCESS_KEY"])?,
        },
    })
}

/// Writes the place into the settings in `file`, and reads them again.
pub fn write(dir: &ShopDir, file: &Path, place: &Place) -> Result<Config, CliError> {
    let edit = Edit {
        table: "backup",
        replaced: &PLACE_KEYS,
        values: &place_table(dir, place, S3_KEYS)?,
    };
    dir.write(file, edit.of_file(file)?.as_bytes())?;
    backup::load_config(Some(file))
}
