//! Backups in an object store with the S3 API, through the `object_store` crate.
//!
//! Without an [`S3Access`], credentials, region and endpoint come from the environment variables that all S3 tools use
//! (`AWS_ACCESS_KEY_ID`, `AWS_SECRET_ACCESS_KEY`, `AWS_REGION`, `AWS_ENDPOINT`, `AWS_ALLOW_HTTP`). Pruning
//! uses the request `DeleteObjects`, unless `AWS_DISABLE_BULK_DELETE` is set.

use std::collections::BTreeMap;
use std::fmt;
use std::fs::{self, File};
use std::io::{Read, Write};
use std::path::Path;
use std::sync::Arc;

use futures::StreamExt;
use object_store::aws::AmazonS3Builder;
use object_store::path::Path as Key;
use object_store::{GetOptions, GetRange, ObjectStore, ObjectStoreExt, RetryConfig, WriteMultipart};
use server::config::BackupSettings;

use super::bucket_versions::Versions;
use super::{BackupError, s3_transport};

const UPLOAD_PART_BYTES: usize = 8 << 20;
const PARTS_IN_FLIGHT_MAX: usize = 4;
/// An object has several versions if its upload was repeated.
const VERSIONS_MAX: usize = 16;

/// An object or a prefix in a bucket.
#[derive(Clone)]
pub struct Bucket {
    bucket: String,
    store: Arc<dyn ObjectStore>,
    prefix: Key,
    /// `None` without an [`S3Access`]: old versions are then left to the bucket's lifecycle rules.
    versions: Option<Arc<Versions>>,
}

/// How a bucket is reached. It has the keys, so it does not implement `Debug`.
pub struct S3Access {
    /// `None`: Amazon S3.
    pub endpoint: Option<String>,
    pub region: Option<String>,
    pub access_key: String,
    pub secret_key: String,
}

impl S3Access {
    /// `None` unless the settings name a file with keys.
    pub fn of(settings: &BackupSettings) -> Result<Option<Self>, String> {
        let Some(path) = &settings.s3_keys_file else {
            return Ok(None);
        };
        let invalid = |why: &str| format!("backup.s3_keys_file {}: {why}", path.display());
        let text = fs::read_to_string(path).map_err(|error| invalid(&error.to_string()))?;
        let [access_key, secret_key] = Vec::from_iter(text.split_whitespace())[..] else {
            return Err(invalid("it needs two lines: the access key, and the secret key"));
        };
        Ok(Some(Self {
            endpoint: settings.s3_endpoint.clone(),
            region: settings.s3_region.clone(),
            access_key: access_key.to_owned(),
            secret_key: secret_key.to_owned(),
        }))
    }

    /// The contents of `backup.s3_keys_file`.
    pub fn keys(&self) -> String {
        format!("{}\n{}", self.access_key, self.secret_key)
    }

    fn allows_http(&self) -> bool {
        self.endpoint.as_ref().is_some_and(|it| it.starts_with("http://"))
    }

    fn builder(&self) -> Result<AmazonS3Builder, String> {
        let mut builder = AmazonS3Builder::new()
            .with_access_key_id(&self.access_key)
            .with_secret_access_key(&self.secret_key)
            // Not every provider has `DeleteObjects`.
            .with_disable_bulk_delete(true);
        if let Some(endpoint) = &self.endpoint {
            // The library would notice this only while it signs a request.
            reqwest::Url::parse(endpoint).map_err(|error| format!("{endpoint}: {error}"))?;
            let builder_at = builder.with_endpoint(endpoint);
            builder = builder_at.with_allow_http(self.allows_http());
        }
        Ok(match &self.region {
            Some(region) => builder.with_region(region),
            None => builder,
        })
    }
}

impl fmt::Debug for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The store's own output may contain credentials.
        write!(f, "Bucket({self})")
    }
}

impl fmt::Display for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "s3://{}/{}", self.bucket, self.prefix)
    }
}

impl Bucket {
    /// `s3://BUCKET/PREFIX`.
    pub fn open(url: &str) -> Result<Self, String> {
        Self::build(url, AmazonS3Builder::from_env(), None)
    }

    /// Like [`Self::open`], without the variables.
    pub fn open_with(url: &str, access: &S3Access) -> Result<Self, String> {
        Self::build(url, access.builder()?, Some(access))
    }

    /// Like [`Self::open_with`], for a test that a person waits for: a failed request is repeated only once.
    pub fn open_for_test(url: &str, access: &S3Access) -> Result<Self, String> {
        let retry = RetryConfig {
            max_retries: 1,
            ..RetryConfig::default()
        };
        Self::build(url, access.builder()?.with_retry(retry), Some(access))
    }

    fn build(url: &str, builder: AmazonS3Builder, access: Option<&S3Access>) -> Result<Self, String> {
        let rest = url.strip_prefix("s3://").unwrap_or_default();
        let (bucket, prefix) = rest.split_once('/').unwrap_or((rest, ""));
        if bucket.is_empty() {
            return Err(format!("{url}: the bucket is missing. Write s3://BUCKET/NAME"));
        }
        // Fails if a provider is installed already, and any provider will do.
        #[allow(
            deprecated,
            reason = "ring has no post-quantum key exchange, but needs no further build tools"
        )]
        let _ = rustls::crypto::ring::default_provider().install_default();
        let store = builder.with_url(url);
        let store = store.with_http_connector(s3_transport::Connector).build();
        let store = store.map_err(|error| format!("{url}: {error}{}", remedy()))?;
        let versions = access.map(|it| Versions::new(store.clone(), it.allows_http()));
        let versions = versions.transpose().map_err(|error| format!("{url}: {error}"))?;
        Ok(Self {
            versions: versions.map(Arc::new),
            bucket: bucket.to_owned(),
            store: Arc::new(store),
            prefix: Key::from(prefix),
        })
    }

    /// The last segment of the key, unescaped; `None` for the whole bucket.
    pub(super) fn name(&self) -> Option<String> {
        name_of(&self.prefix)
    }

    pub(super) fn join(&self, name: &str) -> Self {
        Self {
            prefix: self.prefix.clone().join(name),
            ..self.clone()
        }
    }

    pub(super) fn parent(&self) -> Self {
        let mut segments: Vec<_> = self.prefix.parts().collect();
        segments.pop();
        Self {
            prefix: segments.into_iter().collect(),
            ..self.clone()
        }
    }

    /// The names of the prefixes, and the names and sizes of the objects, directly below this prefix.
    pub(super) async fn list(&self) -> Result<(Vec<String>, BTreeMap<String, u64>), BackupError> {
        let listed = self.store.list_with_delimiter(Some(&self.prefix)).await;
        let listed = listed.map_err(|error| self.failed(error))?;
        let folders = listed.common_prefixes.iter().filter_map(name_of);
        // Consoles represent a folder by an empty object with the folder's own name.
        let objects = listed.objects.iter().filter(|it| it.location != self.prefix);
        let files = objects.filter_map(|it| Some((name_of(&it.location)?, it.size)));
        Ok((folders.collect(), files.collect()))
    }

    pub(super) async fn write(&self, contents: Vec<u8>) -> Result<(), BackupError> {
        let stored = self.store.put(&self.prefix, contents.into()).await;
        stored.map(drop).map_err(|error| self.failed(error))
    }

    pub(super) async fn read(&self) -> Result<Vec<u8>, BackupError> {
        let response = self.store.get(&self.prefix).await;
        let contents = response.map_err(|error| self.failed(error))?.bytes().await;
        contents.map(Vec::from).map_err(|error| self.failed(error))
    }

    pub(super) async fn put(&self, from: &Path) -> Result<(), BackupError> {
        let bytes = fs::metadata(from).map_err(BackupError::file(from))?.len();
        if bytes <= UPLOAD_PART_BYTES as u64 {
            let contents = fs::read(from).map_err(BackupError::file(from))?;
            return self.write(contents).await;
        }
        let mut file = File::open(from).map_err(BackupError::file(from))?;
        let upload = self.store.put_multipart(&self.prefix).await;
        let mut upload = WriteMultipart::new(upload.map_err(|error| self.failed(error))?);
        let mut buffer = vec![0; UPLOAD_PART_BYTES];
        let parts = async {
            loop {
                let count = file.read(&mut buffer).map_err(BackupError::file(from))?;
                if count == 0 {
                    return Ok::<(), BackupError>(());
                }
                upload.write(&buffer[..count]);
                let ready = upload.wait_for_capacity(PARTS_IN_FLIGHT_MAX).await;
                ready.map_err(|error| self.failed(error))?;
            }
        };
        let sent = parts.await;
        if let Err(error) = sent {
            // The parts of an unfinished upload are billed.
            if let Err(error) = upload.abort().await {
                tracing::warn!(%error, "cannot abort the upload of {self}");
            }
            return Err(error);
        }
        upload.finish().await.map_err(|error| self.failed(error))?;
        Ok(())
    }

    /// Continues a broken download as long as each attempt brings more bytes. The library does so only in the first
    /// three minutes.
    pub(super) async fn get(&self, into: &Path) -> Result<(), BackupError> {
        let response = self.store.get(&self.prefix).await;
        let response = response.map_err(|error| self.failed(error))?;
        let (size, e_tag) = (response.meta.size, response.meta.e_tag.clone());
        let mut chunks = response.into_stream();
        let mut file = File::create(into).map_err(BackupError::file(into))?;
        let (mut received, mut resumed_at) = (0, 0);
        while let Some(chunk) = chunks.next().await {
            match chunk {
                Ok(chunk) => {
                    file.write_all(&chunk).map_err(BackupError::file(into))?;
                    received += chunk.len() as u64;
                }
                Err(error) if e_tag.is_some() && resumed_at < received && received < size => {
                    tracing::info!(%error, received, "continuing the download of {self}");
                    resumed_at = received;
                    let rest = GetOptions {
                        if_match: e_tag.clone(),
                        range: Some(GetRange::Offset(received)),
                        ..GetOptions::default()
                    };
                    let response = self.store.get_opts(&self.prefix, rest).await;
                    chunks = response.map_err(|error| self.failed(error))?.into_stream();
                }
                Err(error) => return Err(self.failed(error)),
            }
        }
        Ok(())
    }

    /// The id of the object's present version; `None` if it is missing, or has no version to delete.
    pub(super) async fn version(&self) -> Result<Option<String>, BackupError> {
        if self.versions.is_none() {
            return Ok(None);
        }
        match self.store.head(&self.prefix).await {
            // `null` is the id in a bucket without versions.
            Ok(found) => Ok(found.version.filter(|id| !id.is_empty() && id != "null")),
            Err(object_store::Error::NotFound { .. }) => Ok(None),
            Err(error) => Err(self.failed(error)),
        }
    }

    /// Returns `false` if the bucket keeps the version.
    pub(super) async fn delete_version(&self, version: &str) -> Result<bool, BackupError> {
        let Some(versions) = &self.versions else {
            return Ok(false);
        };
        let deleted = versions.delete(&self.prefix, version).await;
        deleted.map_err(|why| BackupError::Cluster(format!("{self}: {why}")))
    }

    pub(super) async fn delete(&self) -> Result<(), BackupError> {
        for deleted in 0..VERSIONS_MAX {
            match self.version().await? {
                // A plain deletion would leave a marker.
                None if deleted > 0 => return Ok(()),
                None => break,
                Some(version) => {
                    if !self.delete_version(&version).await? {
                        break;
                    }
                }
            }
        }
        match self.store.delete(&self.prefix).await {
            Ok(()) | Err(object_store::Error::NotFound { .. }) => Ok(()),
            Err(error) => Err(self.failed(error)),
        }
    }

    fn failed(&self, error: object_store::Error) -> BackupError {
        // The store's answer has line breaks, and the error becomes one line of a node's log.
        let error = error.to_string().replace(['\r', '\n'], " ");
        BackupError::Cluster(format!("{self}: {error}{}", remedy()))
    }

    #[cfg(test)]
    pub(super) fn in_memory() -> Self {
        Self {
            bucket: "bucket".to_owned(),
            store: Arc::new(object_store::memory::InMemory::new()),
            prefix: Key::default(),
            versions: None,
        }
    }
}

fn name_of(key: &Key) -> Option<String> {
    let name = percent_encoding::percent_decode_str(key.filename()?);
    Some(name.decode_utf8_lossy().into_owned())
}

/// What to add to an error, which does not say that no certificate can be verified here.
fn remedy() -> String {
    let endpoint = std::env::var("AWS_ENDPOINT").unwrap_or_default();
    if endpoint.starts_with("http://") || service_client::has_authorities() {
        String::new()
    } else {
        format!(". {}", service_client::NO_AUTHORITIES)
    }
}
