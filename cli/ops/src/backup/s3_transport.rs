//! HTTP transport for `object_store` whose requests time out when they make no progress, however long they take.
//!
//! The library's own timeout bounds a whole request. Its read timeout suits downloads, but it runs from the start of a
//! request to the head of the response, and so bounds a whole upload. Uploads therefore have a client of their own,
//! which observes the body.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;
use futures::{StreamExt, stream};
use http_body_util::BodyExt;
use jiff::SignedDuration;
use object_store::client::{
    HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpResponse, HttpService, ReqwestConnector,
};
use object_store::{ClientConfigKey as Key, ClientOptions};
use reqwest::{Certificate, NoProxy, Proxy};
use tokio::sync::Notify;

/// The default of `AWS_READ_TIMEOUT`.
const SILENCE_MAX: Duration = Duration::from_secs(30);
/// Unit in which the progress of an upload is observed.
const PIECE_BYTES: usize = 16 << 10;

type AnyError = Box<dyn std::error::Error + Send + Sync>;

#[derive(Debug)]
pub(super) struct Connector;

#[derive(Debug)]
struct Transport {
    uploads: reqwest::Client,
    others: HttpClient,
    silence_max: Duration,
}

impl HttpConnector for Connector {
    fn connect(&self, options: &ClientOptions) -> object_store::Result<HttpClient> {
        let store = "S3";
        let transport = Transport::new(options.clone());
        let transport = transport.map_err(|source| object_store::Error::Generic { store, source })?;
        Ok(HttpClient::new(transport))
    }
}

impl Transport {
    fn new(mut options: ClientOptions) -> Result<Self, AnyError> {
        if std::env::var_os("AWS_TIMEOUT").is_none() {
            options = options.with_timeout_disabled();
        }
        let silence_max = duration(&options, Key::ReadTimeout)?.unwrap_or(SILENCE_MAX);
        let options = options.with_read_timeout(silence_max);
        Ok(Self {
            others: ReqwestConnector::default().connect(&options)?,
            uploads: upload_client(&options)?,
            silence_max,
        })
    }

    async fn upload(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let (head, body) = request.into_parts();
        let progress = Arc::new(Notify::new());
        let reporter = progress.clone();
        // The connection takes the next piece when its buffers have room again.
        let pieces = stream::iter(pieces(body.collect().await?.to_bytes())).map(move |piece| {
            reporter.notify_one();
            io::Result::Ok(piece)
        });
        let request = self.uploads.request(head.method, head.uri.to_string());
        let request = request.headers(head.headers).body(reqwest::Body::wrap_stream(pieces));
        let exchange = async {
            let (head, body) = http::Response::from(request.send().await?).into_parts();
            let body = body.collect().await?.to_bytes();
            Ok(HttpResponse::from_parts(head, body.into()))
        };
        let silence = async {
            while tokio::time::timeout(self.silence_max, progress.notified())
                .await
                .is_ok()
            {}
        };
        tokio::select! {
            biased;
            response = exchange => response.map_err(classify),
            () = silence => {
                let why = format!("the upload has made no progress for {:?}", self.silence_max);
                Err(HttpError::new_boxed(HttpErrorKind::Timeout, why.into()))
            }
        }
    }
}

impl HttpService for Transport {
    fn call<'a, 'future>(&'a self, request: HttpRequest) -> BoxFuture<'future, Result<HttpResponse, HttpError>>
    where
        'a: 'future,
    {
        if request.method() == http::Method::PUT && request.body().content_length() > 0 {
            Box::pin(self.upload(request))
        } else {
            Box::pin(self.others.execute(request))
        }
    }
}

fn pieces(mut rest: Bytes) -> impl Iterator<Item = Bytes> {
    std::iter::from_fn(move || (!rest.is_empty()).then(|| rest.split_to(rest.len().min(PIECE_BYTES))))
}

/// The library repeats uploads after errors of both kinds.
fn classify(error: reqwest::Error) -> HttpError {
    let kind = if error.is_connect() {
        HttpErrorKind::Connect
    } else if error.is_builder() {
        HttpErrorKind::Unknown
    } else {
        HttpErrorKind::Interrupted
    };
    HttpError::new(kind, error.without_url())
}

/// A client with those options that decide whether and how the store is reached.
fn upload_client(options: &ClientOptions) -> Result<reqwest::Client, AnyError> {
    let value = |key| options.get_config_value(&key);
    let is_set =
        |key| value(key).is_some_and(|text| ["1", "true", "on", "yes", "y"].contains(&text.to_lowercase().as_str()));
    let agent = concat!("usher/", env!("CARGO_PKG_VERSION"));
    let mut client = reqwest::Client::builder()
        .user_agent(value(Key::UserAgent).unwrap_or(agent.to_owned()))
        .https_only(!is_set(Key::AllowHttp))
        .danger_accept_invalid_certs(is_set(Key::AllowInvalidCertificates))
        .http1_only();
    if let Some(url) = value(Key::ProxyUrl) {
        let excluded = value(Key::ProxyExcludes).and_then(|list| NoProxy::from_string(&list));
        client = client.proxy(Proxy::all(url)?.no_proxy(excluded));
        if let Some(pem) = value(Key::ProxyCaCertificate) {
            client = client.tls_certs_merge([Certificate::from_pem(pem.as_bytes())?]);
        }
    }
    if let Some(time) = duration(options, Key::ConnectTimeout)? {
        client = client.connect_timeout(time);
    }
    if let Some(time) = duration(options, Key::Timeout)? {
        client = client.timeout(time);
    }
    Ok(client.build()?)
}

fn duration(options: &ClientOptions, key: Key) -> Result<Option<Duration>, String> {
    let parse = |text: String| {
        let time = text.parse::<SignedDuration>().ok();
        time.and_then(|time| Duration::try_from(time).ok()).ok_or_else(|| {
            let name = key.as_ref().to_uppercase();
            format!("AWS_{name} must be hours, minutes or seconds, as in 90s")
        })
    };
    options.get_config_value(&key).map(parse).transpose()
}
