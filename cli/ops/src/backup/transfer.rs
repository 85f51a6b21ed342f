//! Copying of backups between their [`Location`] and local directories, in which they are created and checked.
//!
//! A backup that is encrypted or in an object store is created in a temporary directory and uploaded, its manifest's
//! hash last. To be read, it is downloaded together with the backups it continues, and then checked like any other.
//! Whatever the store loses or mixes up is therefore detected.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use futures::{StreamExt, TryStreamExt, stream};
use tempfile::TempDir;

use super::BackupError;
use super::chain::Chain;
use super::create::{self, Created};
use super::encryption::{self, DecryptError, Keys};
use super::location::Location;
use super::manifest::{self, FILE, HASH_FILE, Manifest};

pub(super) const REQUESTS_IN_FLIGHT_MAX: usize = 8;

/// A local directory with a backup. Dropping it deletes the directory if it is temporary.
pub struct LocalBackup {
    pub dir: PathBuf,
    _temporary: Option<TempDir>,
}

/// With keys, all files are encrypted, and plain ones are refused, because anyone could have written them.
#[derive(Default)]
pub struct Transfer {
    keys: Option<Keys>,
}

/// Whether an incremental backup reads this file of the backups that it continues.
pub(super) fn is_state(name: &str) -> bool {
    manifest::blob_key(name).is_none() && name != manifest::AUDIT_FILE
}

pub(super) fn temporary_dir() -> Result<TempDir, BackupError> {
    let dir = tempfile::Builder::new().prefix("usher-backup-").tempdir();
    dir.map_err(BackupError::file(&std::env::temp_dir()))
}

impl Transfer {
    pub fn new(key_file: Option<&Path>) -> Result<Self, BackupError> {
        let keys = key_file.map(Keys::read).transpose()?;
        Ok(Self { keys })
    }

    /// The directory of a backup that can be used without a copy.
    fn in_place<'a>(&self, location: &'a Location) -> Option<&'a Path> {
        let Location::Dir(dir) = location else {
            return None;
        };
        // Reading the manifest reports the errors.
        let is_encrypted = encryption::is_encrypted(&dir.join(FILE)).unwrap_or(false);
        (self.keys.is_none() && !is_encrypted).then_some(dir)
    }

    /// Takes a backup like [`create::create`], to any location. It checks all files of the backups that it continues,
    /// because no schedule checks a manual chain.
    pub async fn create(
        &self,
        to: &Location,
        addresses: &[String],
        since: Option<&Location>,
    ) -> Result<Created, BackupError> {
        let local_since = since.map(|since| self.in_place(since));
        if let Some(dir) = self.in_place(to)
            && local_since != Some(None)
        {
            let since = local_since.flatten();
            since.map(Chain::open).transpose()?;
            return create::create(dir, addresses, since).await;
        }
        let (parent, name) = to.split()?;
        if let Some(since) = since
            && since.split()?.0.to_string() != parent.to_string()
        {
            return Err(BackupError::Invalid(format!(
                "--to {to}: an incremental backup must have the same parent as the backup it continues, {since}"
            )));
        }
        let listing = to.list().await?;
        if !listing.files.is_empty() || !listing.folders.is_empty() {
            let reason = "it is not empty. Choose another name".to_owned();
            return Err(BackupError::NotEmpty {
                path: to.to_path(),
                reason,
            });
        }
        let staging = temporary_dir()?;
        let since = match since {
            Some(since) => Some(self.download_chain(since, staging.path(), |_| true).await?),
            None => None,
        };
        since.as_deref().map(Chain::open).transpose()?;
        let dir = staging.path().join(name);
        let created = create::create(&dir, addresses, since.as_deref()).await?;
        self.upload_incomplete(&dir, to).await?;
        self.put(&dir, HASH_FILE, to).await?;
        Ok(created)
    }

    /// A backup and those it continues, in a local directory.
    pub async fn fetch(&self, from: &Location) -> Result<LocalBackup, BackupError> {
        if let Some(dir) = self.in_place(from) {
            return Ok(LocalBackup {
                dir: dir.to_owned(),
                _temporary: None,
            });
        }
        let temporary = temporary_dir()?;
        Ok(LocalBackup {
            dir: self.download_chain(from, temporary.path(), |_| true).await?,
            _temporary: Some(temporary),
        })
    }

    /// The manifest of a complete backup.
    pub async fn manifest(&self, from: &Location) -> Result<Manifest, BackupError> {
        if let Some(dir) = self.in_place(from) {
            return Ok(Manifest::read(dir)?.0);
        }
        let is_manifest = |name: &str| [FILE, HASH_FILE].contains(&name);
        self.download(from, temporary_dir()?.path(), is_manifest).await
    }

    /// Uploads all files but [`HASH_FILE`], which completes the backup. Returns their names.
    pub(super) async fn upload_incomplete(&self, dir: &Path, to: &Location) -> Result<Vec<String>, BackupError> {
        let (manifest, _) = Manifest::read(dir)?;
        let parts = manifest.parts().map(|part| part.file.clone());
        let names: Vec<String> = parts.chain([FILE.to_owned()]).collect();
        for name in &names {
            self.put(dir, name, to).await?;
        }
        Ok(names)
    }

    /// Downloads a backup and those it continues into subdirectories of `dir`, and returns that of the backup.
    pub(super) async fn download_chain(
        &self,
        from: &Location,
        dir: &Path,
        is_wanted: fn(&str) -> bool,
    ) -> Result<PathBuf, BackupError> {
        let (parent, newest) = from.split()?;
        let mut next = Some(newest.clone());
        while let Some(name) = next {
            let into = dir.join(&name);
            if !is_plain_name(&name) || into.exists() {
                let reason = format!("it continues {name:?}, which is not an earlier backup");
                return Err(BackupError::Chain {
                    path: from.to_path(),
                    reason,
                });
            }
            let manifest = self.download(&parent.join(&name), &into, is_wanted).await?;
            next = manifest.previous.map(|previous| previous.name);
        }
        Ok(dir.join(newest))
    }

    /// Downloads the wanted files of a backup, and checks that the others exist.
    async fn download(
        &self,
        from: &Location,
        into: &Path,
        is_wanted: fn(&str) -> bool,
    ) -> Result<Manifest, BackupError> {
        let listing = from.list().await?;
        if !listing.has_file(FILE) || !listing.has_file(HASH_FILE) {
            return Err(BackupError::NoManifest(from.to_path()));
        }
        fs::create_dir_all(into).map_err(BackupError::file(into))?;
        let mut wanted = listing.files.clone();
        wanted.retain(|name| is_wanted(name));
        self.get_all(from, &wanted, into).await?;
        let (manifest, _) = Manifest::read(into)?;
        if let Some(part) = manifest.parts().find(|part| !listing.has_file(&part.file)) {
            return Err(BackupError::part(&from.join(&part.file).to_path(), "it is missing"));
        }
        Ok(manifest)
    }

    /// Uploads the file `name` of `dir`.
    pub(super) async fn put(&self, dir: &Path, name: &str, to: &Location) -> Result<(), BackupError> {
        let path = dir.join(name);
        let Some(keys) = &self.keys else {
            return to.put(name, &path).await;
        };
        let sealed = tempfile::NamedTempFile::new().and_then(|mut sealed| {
            keys.encrypt(name, &mut File::open(&path)?, &mut sealed)?;
            Ok(sealed)
        });
        to.put(name, sealed.map_err(BackupError::file(&path))?.path()).await
    }

    /// Like [`Self::put`], for a file that may exist. A bucket with versions loses the earlier one.
    pub(super) async fn replace(&self, dir: &Path, name: &str, to: &Location) -> Result<(), BackupError> {
        let Location::Bucket(object) = to.join(name) else {
            return self.put(dir, name, to).await;
        };
        let earlier = object.version().await?;
        self.put(dir, name, to).await?;
        if let Some(earlier) = earlier
            && object.version().await?.is_some_and(|new| new != earlier)
        {
            object.delete_version(&earlier).await?;
        }
        Ok(())
    }

    /// Downloads files into `dir`, and replaces those that exist.
    pub(super) async fn get_all(&self, from: &Location, names: &[String], dir: &Path) -> Result<(), BackupError> {
        let downloads: Vec<_> = names.iter().map(|name| self.get(from, name, dir)).collect();
        stream::iter(downloads)
            .buffered(REQUESTS_IN_FLIGHT_MAX)
            .try_collect()
            .await
    }

    async fn get(&self, from: &Location, name: &str, dir: &Path) -> Result<(), BackupError> {
        let (stored, path) = (from.join(name).to_path(), dir.join(name));
        if !is_plain_name(name) {
            return Err(BackupError::part(&stored, "it does not belong to this backup"));
        }
        from.get(name, &path).await?;
        if self.keys_of(&path, &stored)?.is_none() {
            return Ok(());
        }
        // Under a name that no file of a backup has, so that the plain one can take its place.
        let sealed = dir.join(format!("{name}.sealed"));
        fs::rename(&path, &sealed).map_err(BackupError::file(&path))?;
        let mut plain = File::create_new(&path).map_err(BackupError::file(&path))?;
        self.copy_plain(name, &sealed, &stored, &mut plain)?;
        fs::remove_file(&sealed).map_err(BackupError::file(&sealed))
    }

    /// Writes the plain contents of a file to `to`. Reading from a directory needs no disk space.
    pub(super) async fn read(
        &self,
        from: &Location,
        name: &str,
        to: &mut (dyn Write + Send),
    ) -> Result<(), BackupError> {
        let stored = from.join(name).to_path();
        if let Location::Dir(dir) = from {
            return self.copy_plain(name, &dir.join(name), &stored, to);
        }
        let dir = temporary_dir()?;
        let path = dir.path().join("download");
        from.get(name, &path).await?;
        self.copy_plain(name, &path, &stored, to)
    }

    /// The size in the store of a file with so many plain bytes.
    pub(super) fn stored_bytes(&self, plain: u64) -> u64 {
        match self.keys {
            Some(_) => encryption::encrypted_bytes(plain),
            None => plain,
        }
    }

    /// The keys that decrypt the file at `path`, which errors call `stored`; `None` if it is plain.
    fn keys_of(&self, path: &Path, stored: &Path) -> Result<Option<&Keys>, BackupError> {
        let is_encrypted = encryption::is_encrypted(path).map_err(BackupError::file(path))?;
        let reason = match (&self.keys, is_encrypted) {
            (None, true) => "it is encrypted. Name its key with --key-file",
            (Some(_), false) => "it is not encrypted. If that is expected, use --key-file none",
            (keys, _) => return Ok(keys.as_ref()),
        };
        let path = stored.to_owned();
        Err(BackupError::Key { path, reason })
    }

    fn copy_plain(&self, name: &str, path: &Path, stored: &Path, to: &mut dyn Write) -> Result<(), BackupError> {
        let keys = self.keys_of(path, stored)?;
        let mut file = File::open(path).map_err(BackupError::file(path))?;
        let copied = match keys {
            Some(keys) => keys.decrypt(name, &mut file, to),
            None => io::copy(&mut file, to).map(drop).map_err(DecryptError::Io),
        };
        copied.map_err(|error| match error {
            DecryptError::OtherKey => BackupError::Key {
                path: stored.to_owned(),
                reason: "it is encrypted with another key. Add that key to the key file",
            },
            DecryptError::Damaged => BackupError::part(stored, "it was damaged or changed after it was encrypted"),
            DecryptError::Io(error) => BackupError::file(path)(error),
        })
    }
}

/// Whether a name from a store stays within the directory to which it is appended.
pub(super) fn is_plain_name(name: &str) -> bool {
    Path::new(name).file_name() == Some(name.as_ref())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::backup::bucket::Bucket;

    #[tokio::test]
    async fn an_uploaded_chain_can_be_downloaded_and_an_incomplete_upload_is_refused() {
        let golden = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/backup-v1");
        let (bucket, transfer) = (Location::Bucket(Bucket::in_memory()), Transfer::default());
        let [full, later] = ["full", "later"].map(|name| bucket.join("some").join(name));
        for (name, to) in [("full", &full), ("later", &later)] {
            let dir = golden.join(name);
            transfer.upload_incomplete(&dir, to).await.expect("stored");
            let refused = transfer.fetch(to).await.err();
            assert!(matches!(refused, Some(BackupError::NoManifest(_))), "{refused:?}");
            transfer.put(&dir, HASH_FILE, to).await.expect("stored");
        }
        let local = transfer.fetch(&later).await.expect("complete");
        let chain = Chain::open(&local.dir).expect("intact");
        assert_eq!(chain.backups().len(), 2, "with the full backup");
        chain.load().expect("intact");

        let elsewhere = bucket.join("else").join("new");
        for (to, why) in [
            (&later, "not empty"),
            (&elsewhere, "same parent"),
            (&bucket, "is missing"),
        ] {
            let refused = transfer.create(to, &[], Some(&full)).await.expect_err(why);
            assert!(refused.to_string().contains(why), "{refused}");
        }
    }
}
