//! Paths in a file system or in an object store with the S3 API, with the operations that both have.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::str::FromStr;

use server::config::BackupSettings;
use server::durable_file::{self, PRIVATE};

use super::BackupError;
pub use super::bucket::{Bucket, S3Access};

#[derive(Clone, Debug)]
pub enum Location {
    Dir(PathBuf),
    /// `s3://BUCKET/PREFIX`.
    Bucket(Bucket),
}

/// The names directly below a location, sorted.
pub(super) struct Listing {
    pub(super) folders: Vec<String>,
    pub(super) files: Vec<String>,
    /// The size of each file, in bytes.
    pub(super) sizes: BTreeMap<String, u64>,
}

impl Listing {
    pub(super) fn has_file(&self, name: &str) -> bool {
        self.sizes.contains_key(name)
    }
}

impl FromStr for Location {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text.split_once("://") {
            None => Ok(Self::Dir(PathBuf::from(text))),
            Some(("s3", _)) => Bucket::open(text).map(Self::Bucket),
            Some((scheme, _)) => Err(format!(
                "{text}: {scheme}:// is not supported. Name a directory, or s3://BUCKET/NAME"
            )),
        }
    }
}

impl Location {
    /// The place of the scheduled backups. Does not contact it.
    pub fn of(settings: &BackupSettings) -> Result<Self, String> {
        let to = settings.place().ok_or("backup.to: is required")?;
        let access = to.starts_with("s3://").then(|| S3Access::of(settings));
        let opened = match access.transpose()?.flatten() {
            Some(access) => Bucket::open_with(to, &access).map(Self::Bucket),
            None => to.parse(),
        };
        opened.map_err(|why| format!("backup.to: {why}"))
    }

    pub fn join(&self, name: &str) -> Self {
        match self {
            Self::Dir(dir) => Self::Dir(dir.join(name)),
            Self::Bucket(bucket) => Self::Bucket(bucket.join(name)),
        }
    }

    /// Parent and name. Symbolic links are resolved as far as the path exists.
    pub(super) fn split(&self) -> Result<(Self, String), BackupError> {
        let parts = match self {
            Self::Dir(dir) => {
                let real = |path: &Path| fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
                let dir = real(&std::path::absolute(dir).map_err(BackupError::file(dir))?);
                let name = dir.file_name().map(|name| name.to_string_lossy().into_owned());
                dir.parent().map(real).map(Self::Dir).zip(name)
            }
            Self::Bucket(bucket) => Some(Self::Bucket(bucket.parent())).zip(bucket.name()),
        };
        parts
            .ok_or_else(|| BackupError::Invalid(format!("{self}: the name of the backup is missing. Write {self}NAME")))
    }

    /// The location as errors show it.
    pub(super) fn to_path(&self) -> PathBuf {
        self.to_string().into()
    }

    /// Empty if the location does not exist.
    pub(super) async fn list(&self) -> Result<Listing, BackupError> {
        let (mut folders, sizes) = match self {
            Self::Dir(dir) => list_dir(dir).map_err(BackupError::file(dir))?,
            Self::Bucket(bucket) => bucket.list().await?,
        };
        folders.sort();
        let files = sizes.keys().cloned().collect();
        Ok(Listing { folders, files, sizes })
    }

    /// Stores a copy of a local file under `name`, atomically and durably.
    pub(super) async fn put(&self, name: &str, from: &Path) -> Result<(), BackupError> {
        match self {
            Self::Dir(dir) => {
                let source = File::open(from).map_err(BackupError::file(from))?;
                replace_file(dir, name, source)
            }
            Self::Bucket(bucket) => bucket.join(name).put(from).await,
        }
    }

    /// Like [`Self::put`], for a small file in memory.
    pub(super) async fn write(&self, name: &str, contents: Vec<u8>) -> Result<(), BackupError> {
        match self {
            Self::Dir(dir) => replace_file(dir, name, contents.as_slice()),
            Self::Bucket(bucket) => bucket.join(name).write(contents).await,
        }
    }

    /// The contents of the small file `name`.
    pub(super) async fn read(&self, name: &str) -> Result<Vec<u8>, BackupError> {
        match self.join(name) {
            Self::Dir(path) => fs::read(&path).map_err(BackupError::file(&path)),
            Self::Bucket(object) => object.read().await,
        }
    }

    /// Copies the file `name` to a local file.
    pub(super) async fn get(&self, name: &str, into: &Path) -> Result<(), BackupError> {
        match self.join(name) {
            Self::Dir(path) => fs::copy(&path, into).map(drop).map_err(BackupError::file(&path)),
            Self::Bucket(object) => object.get(into).await,
        }
    }

    /// Deletes these files in order, and then the folder if it is empty. Another node may be deleting them too.
    pub(super) async fn delete(&self, names: &[String]) -> Result<(), BackupError> {
        let check = |path: &Path, removed: io::Result<()>| match removed {
            Err(error) if !matches!(error.kind(), ErrorKind::NotFound | ErrorKind::DirectoryNotEmpty) => {
                Err(BackupError::file(path)(error))
            }
            _ => Ok(()),
        };
        for name in names {
            match self.join(name) {
                Self::Dir(path) => check(&path, fs::remove_file(&path))?,
                Self::Bucket(object) => object.delete().await?,
            }
        }
        match self {
            Self::Dir(dir) => check(dir, fs::remove_dir(dir)),
            Self::Bucket(_) => Ok(()),
        }
    }
}

fn replace_file(dir: &Path, name: &str, source: impl io::Read) -> Result<(), BackupError> {
    durable_file::create_dirs(dir, 0o777).map_err(BackupError::file(dir))?;
    let path = dir.join(name);
    durable_file::replace_from(&path, source, PRIVATE).map_err(BackupError::file(&path))
}

fn list_dir(dir: &Path) -> io::Result<(Vec<String>, BTreeMap<String, u64>)> {
    let (mut folders, mut files) = (Vec::new(), BTreeMap::new());
    let entries = match fs::read_dir(dir) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok((folders, files)),
        entries => entries?,
    };
    for entry in entries {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        match fs::metadata(entry.path()) {
            Ok(found) if found.is_dir() => folders.push(name),
            // Reading the file reports the error.
            found => _ = files.insert(name, found.map_or(0, |it| it.len())),
        }
    }
    Ok((folders, files))
}

impl std::fmt::Display for Location {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Dir(dir) => dir.display().fmt(f),
            Self::Bucket(bucket) => bucket.fmt(f),
        }
    }
}
