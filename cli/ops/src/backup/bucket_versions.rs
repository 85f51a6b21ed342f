//! Deletion of one version of an object (<https://docs.aws.amazon.com/AmazonS3/latest/API/API_DeleteObject.html>).
//!
//! In a bucket with versions, which is Backblaze's default, a plain deletion only hides the object. The library has no
//! call for versions, so it only signs the request.

use std::time::Duration;

use http::Method;
use object_store::ClientOptions;
use object_store::aws::AmazonS3;
use object_store::client::{HttpClient, HttpConnector, HttpRequestBody};
use object_store::path::Path as Key;
use object_store::signer::{SignedUrlOptions, Signer};

use super::s3_transport;

const SIGNATURE_LIFETIME: Duration = Duration::from_mins(15);
/// Pauses before the retries of a deletion. Providers answer some requests with 500 or 503, and expect a retry.
const RETRY_PAUSES_MS: [u64; 4] = [100, 500, 2_000, 5_000];

pub(super) struct Versions {
    signer: AmazonS3,
    client: HttpClient,
}

impl Versions {
    pub(super) fn new(signer: AmazonS3, allows_http: bool) -> object_store::Result<Self> {
        let options = ClientOptions::new().with_allow_http(allows_http);
        let client = s3_transport::Connector.connect(&options)?;
        Ok(Self { signer, client })
    }

    /// Returns `false` if the bucket keeps the version, because of a retention lock or because the key lacks the right.
    pub(super) async fn delete(&self, key: &Key, version: &str) -> Result<bool, String> {
        for pause_ms in RETRY_PAUSES_MS {
            match self.try_delete(key, version).await {
                Ok(is_deleted) => return Ok(is_deleted),
                Err(why) => tracing::debug!(%key, %why, "repeating the deletion of a version"),
            }
            tokio::time::sleep(Duration::from_millis(pause_ms)).await;
        }
        self.try_delete(key, version).await
    }

    async fn try_delete(&self, key: &Key, version: &str) -> Result<bool, String> {
        let options = SignedUrlOptions::new().with_query([("versionId", version)]);
        let url = self
            .signer
            .signed_url_opts(Method::DELETE, key, SIGNATURE_LIFETIME, &options)
            .await;
        let url = url.map_err(|error| error.to_string())?;
        let request = http::Request::delete(url.as_str()).body(HttpRequestBody::empty());
        let request = request.map_err(|error| error.to_string())?;
        let response = self.client.execute(request).await;
        match response.map_err(|error| error.to_string())?.status().as_u16() {
            200..300 | 404 => Ok(true),
            status @ (400 | 401 | 403 | 405 | 501) => {
                tracing::warn!(%key, status, "the bucket keeps an old version, which only its lifecycle rules can delete");
                Ok(false)
            }
            status => Err(format!("status {status} for the deletion of a version")),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicBool, Ordering};

    use http::StatusCode;

    use crate::backup::bucket::{Bucket, S3Access};

    #[tokio::test]
    async fn a_deletion_is_repeated_if_the_store_is_busy() {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let access = S3Access {
            endpoint: Some(format!("http://{}", listener.local_addr().expect("an address"))),
            region: None,
            access_key: "access".to_owned(),
            secret_key: "secret".to_owned(),
        };
        let is_busy = Arc::new(AtomicBool::new(true));
        let store = axum::Router::new().fallback(move || {
            std::future::ready(if is_busy.swap(false, Ordering::Relaxed) {
                StatusCode::SERVICE_UNAVAILABLE
            } else {
                StatusCode::NO_CONTENT
            })
        });
        tokio::spawn(async move { axum::serve(listener, store).await });
        let object = Bucket::open_with("s3://bucket/file", &access).expect("valid settings");
        assert!(object.delete_version("1").await.expect("repeated"));
    }
}
