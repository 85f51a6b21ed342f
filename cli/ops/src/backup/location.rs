//! Where a backup is stored: in a directory, or in an object store with the S3 API.
//!
//! Backups are always created and checked in a local directory. A backup for an object store is created in a
//! temporary directory and uploaded, its manifest last. One that is read from an object store is downloaded
//! together with the backups it continues, and then checked like any other. The object store therefore needs
//! only put, get and list, and whatever it loses or mixes up is detected.

use std::path::{Path, PathBuf};
use std::str::FromStr;

use super::BackupError;
#[cfg(feature = "s3")]
use super::bucket::Bucket;

#[derive(Clone, Debug)]
pub enum Location {
    Dir(PathBuf),
    /// `s3://BUCKET/PREFIX`.
    #[cfg(feature = "s3")]
    Bucket(Bucket),
}

impl FromStr for Location {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text.split_once("://") {
            None => Ok(Self::Dir(PathBuf::from(text))),
            #[cfg(feature = "s3")]
            Some(("s3", _)) => Bucket::open(text).map(Self::Bucket),
            #[cfg(not(feature = "s3"))]
            Some(("s3", _)) => Err(format!(
                "{text}: this program was built without S3 support. Build it with `--features s3`, or name a directory"
            )),
            Some((scheme, _)) => Err(format!(
                "{text}: {scheme}:// is not supported. Name a directory"
            )),
        }
    }
}

/// A local directory with a backup. Dropping it deletes the directory if it is temporary.
pub struct LocalBackup {
    pub dir: PathBuf,
    _temporary: Option<tempfile::TempDir>,
}

impl LocalBackup {
    fn permanent(dir: PathBuf) -> Self {
        Self {
            dir,
            _temporary: None,
        }
    }
}

impl Location {
    /// The backup stored here and those it continues, in a local directory.
    pub async fn fetch(&self) -> Result<LocalBackup, BackupError> {
        self.fetch_parts(|_| true).await
    }

    /// Like [`Self::fetch`], without the files that an incremental backup does not read.
    pub async fn fetch_state(&self) -> Result<LocalBackup, BackupError> {
        self.fetch_parts(|name| super::manifest::blob_key(name).is_none())
            .await
    }

    #[cfg_attr(
        not(feature = "s3"),
        allow(unused_variables, reason = "only an object store needs it")
    )]
    async fn fetch_parts(&self, is_wanted: fn(&str) -> bool) -> Result<LocalBackup, BackupError> {
        match self {
            Self::Dir(dir) => Ok(LocalBackup::permanent(dir.clone())),
            #[cfg(feature = "s3")]
            Self::Bucket(bucket) => {
                let temporary = temporary_dir()?;
                Ok(LocalBackup {
                    dir: bucket.download_chain(temporary.path(), is_wanted).await?,
                    _temporary: Some(temporary),
                })
            }
        }
    }

    /// The directory in which to create a backup for this location. For an object store it is beside `since`,
    /// the fetched backup that the new one continues.
    #[cfg_attr(
        not(feature = "s3"),
        allow(unused_variables, reason = "only an object store needs it")
    )]
    pub fn staging_dir(&self, since: Option<&LocalBackup>) -> Result<LocalBackup, BackupError> {
        match self {
            Self::Dir(dir) => Ok(LocalBackup::permanent(dir.clone())),
            #[cfg(feature = "s3")]
            Self::Bucket(bucket) => {
                if let Some(parent) = since.and_then(|since| since.dir.parent()) {
                    return Ok(LocalBackup::permanent(parent.join(bucket.name())));
                }
                let temporary = temporary_dir()?;
                Ok(LocalBackup {
                    dir: temporary.path().join(bucket.name()),
                    _temporary: Some(temporary),
                })
            }
        }
    }

    /// Checks that an object store has nothing here. A directory is checked by [`super::create::create`].
    pub async fn check_vacant(&self) -> Result<(), BackupError> {
        match self {
            Self::Dir(_) => Ok(()),
            #[cfg(feature = "s3")]
            Self::Bucket(bucket) => bucket.check_vacant().await,
        }
    }

    /// Uploads the complete backup from its staging directory.
    pub async fn upload(&self, staging_dir: &Path) -> Result<(), BackupError> {
        match self {
            Self::Dir(dir) => {
                debug_assert_eq!(dir, staging_dir, "a directory needs no staging");
                Ok(())
            }
            #[cfg(feature = "s3")]
            Self::Bucket(bucket) => bucket.upload(staging_dir).await,
        }
    }

    /// Whether an incremental backup stored here can continue one stored at `other`.
    pub fn is_beside(&self, other: &Self) -> bool {
        match (self, other) {
            // `create` compares the real paths once both exist.
            (Self::Dir(_), Self::Dir(_)) => true,
            #[cfg(feature = "s3")]
            (Self::Bucket(own), Self::Bucket(other)) => own.is_beside(other),
            #[cfg(feature = "s3")]
            _ => false,
        }
    }
}

#[cfg(feature = "s3")]
fn temporary_dir() -> Result<tempfile::TempDir, BackupError> {
    let dir = tempfile::Builder::new().prefix("usher-backup-").tempdir();
    dir.map_err(BackupError::file(&std::env::temp_dir()))
}

impl std::fmt::Display for Location {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Dir(dir) => dir.display().fmt(f),
            #[cfg(feature = "s3")]
            Self::Bucket(bucket) => bucket.fmt(f),
        }
    }
}
