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
