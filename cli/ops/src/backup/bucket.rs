//! Backups in an object store with the S3 API, through the `object_store` crate (feature `s3`).
//!
//! Credentials, region and endpoint come from the environment variables that all S3 tools use
//! (`AWS_ACCESS_KEY_ID`, `AWS_SECRET_ACCESS_KEY`, `AWS_REGION`, `AWS_ENDPOINT`, `AWS_ALLOW_HTTP`).

use std::fmt;
use std::fs::{self, File};
use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use futures::StreamExt;
use object_store::aws::AmazonS3Builder;
use object_store::path::Path as Key;
use object_store::{ObjectStore, ObjectStoreExt, WriteMultipart};

use super::BackupError;
use super::manifest::{self, Manifest};

const UPLOAD_PART_BYTES: usize = 8 << 20;
const PARTS_IN_FLIGHT_MAX: usize = 4;

/// A prefix of a bucket that holds one backup.
#[derive(Clone)]
pub struct Bucket {
    url: String,
    store: Arc<dyn ObjectStore>,
    prefix: Key,
}

impl fmt::Debug for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The store's own output may contain credentials.
        write!(f, "Bucket({})", self.url)
    }
}

impl fmt::Display for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.url)
    }
}

impl Bucket {
    /// `s3://BUCKET/PREFIX`.
    pub fn open(url: &str) -> Result<Self, String> {
        let prefix = url
            .strip_prefix("s3://")
            .and_then(|rest| rest.split_once('/'));
        let prefix = prefix.map(|(_, prefix)| prefix.trim_matches('/'));
        let Some(prefix) = prefix.filter(|prefix| !prefix.is_empty()) else {
            return Err(format!(
                "{url}: the name of the backup is missing. Write s3://BUCKET/NAME"
            ));
        };
        // Fails if a provider is installed already, and any provider will do.
        #[allow(
            deprecated,
            reason = "ring has no post-quantum key exchange, but needs no further build tools"
        )]
        let _ = rustls::crypto::ring::default_provider().install_default();
        let store = AmazonS3Builder::from_env().with_url(url).build();
        let store = store.map_err(|error| format!("{url}: {error}{}", remedy()))?;
        Ok(Self {
            url: url.to_owned(),
            store: Arc::new(store),
            prefix: Key::from(prefix),
        })
    }

    /// The last segment of the prefix.
    pub(super) fn name(&self) -> String {
        let name = self.prefix.filename();
        name.expect("a prefix is never empty").to_owned()
    }

    fn parent(&self) -> Vec<String> {
        let segments = self.prefix.parts().map(|part| part.as_ref().to_owned());
        let mut segments: Vec<String> = segments.collect();
        segments.pop();
        segments
    }

    fn sibling(&self, name: &str) -> Self {
        let segments = self.parent().into_iter().chain([name.to_owned()]);
        Self {
            url: self.url.clone(),
            store: self.store.clone(),
            prefix: segments.collect(),
        }
    }

    /// Whether both have the same bucket and parent prefix.
    pub(super) fn is_beside(&self, other: &Self) -> bool {
        let bucket = |url: &str| -> Option<String> {
            Some(url.strip_prefix("s3://")?.split('/').next()?.to_owned())
        };
        bucket(&self.url) == bucket(&other.url) && self.parent() == other.parent()
    }

    pub(super) async fn check_vacant(&self) -> Result<(), BackupError> {
        if self.list().await?.is_empty() {
            return Ok(());
        }
        Err(BackupError::NotEmpty {
            path: PathBuf::from(&self.url),
            reason: "it contains objects already. Choose another name".to_owned(),
        })
    }

    pub(super) async fn upload(&self, dir: &Path) -> Result<(), BackupError> {
        let (manifest, _) = Manifest::read(dir)?;
        let parts = manifest.parts().map(|part| part.file.clone());
        // The manifest's hash comes last: it completes the backup.
        let last = [manifest::FILE.to_owned(), manifest::HASH_FILE.to_owned()];
        for name in parts.chain(last) {
            let path = dir.join(&name);
            let mut file = File::open(&path).map_err(BackupError::file(&path))?;
            let upload = self
                .store
                .put_multipart(&self.prefix.clone().join(name))
                .await;
            let mut upload = WriteMultipart::new(upload.map_err(|error| self.failed(error))?);
            let mut buffer = vec![0; UPLOAD_PART_BYTES];
            loop {
                let count = file.read(&mut buffer).map_err(BackupError::file(&path))?;
                if count == 0 {
                    break;
                }
                upload.write(&buffer[..count]);
                let ready = upload.wait_for_capacity(PARTS_IN_FLIGHT_MAX).await;
                ready.map_err(|error| self.failed(error))?;
            }
            upload.finish().await.map_err(|error| self.failed(error))?;
        }
        Ok(())
    }

    /// Downloads the backup and those it continues into subdirectories of `dir`. Returns the directory of the
    /// backup. `is_wanted` selects objects by name.
    pub(super) async fn download_chain(
        &self,
        dir: &Path,
        is_wanted: fn(&str) -> bool,
    ) -> Result<PathBuf, BackupError> {
        let mut next = Some(self.clone());
        while let Some(bucket) = next.take() {
            let into = dir.join(bucket.name());
            if into.exists() {
                let reason = "the backup continues itself".to_owned();
                return Err(BackupError::Chain { path: into, reason });
            }
            bucket.download(&into, is_wanted).await?;
            let (manifest, _) = Manifest::read(&into)?;
            next = manifest
                .previous
                .map(|previous| bucket.sibling(&previous.name));
        }
        Ok(dir.join(self.name()))
    }

    async fn download(&self, into: &Path, is_wanted: fn(&str) -> bool) -> Result<(), BackupError> {
        fs::create_dir_all(into).map_err(BackupError::file(into))?;
        for key in self.list().await? {
            let Some(name) = key.filename().filter(|name| is_wanted(name)) else {
                continue;
            };
            let path = into.join(name);
            let response = self.store.get(&key).await;
            let mut chunks = response.map_err(|error| self.failed(error))?.into_stream();
            let mut file = File::create_new(&path).map_err(BackupError::file(&path))?;
            while let Some(chunk) = chunks.next().await {
                let chunk = chunk.map_err(|error| self.failed(error))?;
                file.write_all(&chunk).map_err(BackupError::file(&path))?;
            }
        }
        Ok(())
    }

    async fn list(&self) -> Result<Vec<Key>, BackupError> {
        let listed = self.store.list_with_delimiter(Some(&self.prefix)).await;
        let listed = listed.map_err(|error| self.failed(error))?;
        let objects = listed.objects.into_iter();
        Ok(objects.map(|object| object.location).collect())
    }

    fn failed(&self, error: object_store::Error) -> BackupError {
        BackupError::Cluster(format!("{}: {error}{}", self.url, remedy()))
    }
}

/// What to add to an error, which does not say that no certificate can be verified here.
fn remedy() -> String {
    let endpoint = std::env::var("AWS_ENDPOINT").unwrap_or_default();
    match endpoint.starts_with("http://") || service_client::has_authorities() {
        true => String::new(),
        false => format!(". {}", service_client::NO_AUTHORITIES),
    }
}

#[cfg(test)]
mod tests {
    use object_store::memory::InMemory;

    use super::*;
    use crate::backup::chain::Chain;

    fn bucket(store: &Arc<dyn ObjectStore>, name: &str) -> Bucket {
        Bucket {
            url: format!("s3://bucket/{name}"),
            store: store.clone(),
            prefix: Key::from(name),
        }
    }

    #[tokio::test]
    async fn an_uploaded_chain_can_be_downloaded_and_an_incomplete_upload_is_refused() {
        let golden = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/backup-v1");
        let store: Arc<dyn ObjectStore> = Arc::new(InMemory::new());
        let full = bucket(&store, "some/where/full");
        let later = bucket(&store, "some/where/later");
        assert!(later.is_beside(&full) && !later.is_beside(&bucket(&store, "else/full")));
        full.upload(&golden.join("full")).await.unwrap();
        later.upload(&golden.join("later")).await.unwrap();
        assert!(full.check_vacant().await.is_err());

        let dir = tempfile::tempdir().unwrap();
        let downloaded = later.download_chain(dir.path(), |_| true).await.unwrap();
        let chain = Chain::open(&downloaded).unwrap();
        assert_eq!(chain.backups().len(), 2, "with the full backup");
        chain.load().unwrap();

        // As after an upload that was interrupted before its last object.
        let hash = later.prefix.clone().join(manifest::HASH_FILE);
        store.delete(&hash).await.unwrap();
        let dir = tempfile::tempdir().unwrap();
        let refused = later
            .download_chain(dir.path(), |_| true)
            .await
            .unwrap_err();
        assert!(matches!(refused, BackupError::NoManifest(_)), "{refused}");
    }
}
