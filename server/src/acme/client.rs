//! The HTTP client of `instant-acme`, on `service-client`, which has the limits and the outgoing proxy of all other
//! calls.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use axum::http::header::{CONTENT_TYPE, RETRY_AFTER};
use axum::http::uri::Authority;
use axum::http::{Request, Response, StatusCode, Uri};
use bytes::Bytes;
use futures::future::BoxFuture;
use http_body_util::{BodyExt, Full};
use instant_acme::{BodyWrapper, BytesResponse, Error, HttpClient};
use rustls::ClientConfig;
use service_client::{Client, Limits};

const LIMITS: Limits = Limits {
    deadline: Duration::from_secs(30),
    calls_max: 1,
    answer_bytes_max: 1 << 20,
};

/// Sends the requests of one order. Clones share their state.
#[derive(Clone)]
pub(super) struct AcmeClient {
    tls: Arc<ClientConfig>,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    /// The server of the last request. A directory may name URLs on other hosts.
    server: Option<(Authority, Arc<Client>)>,
    /// Of the last answer. The errors of `instant-acme` contain neither.
    status: Option<StatusCode>,
    retry_after: Option<String>,
}

impl AcmeClient {
    pub(super) fn new(tls: Arc<ClientConfig>) -> Self {
        let state = Arc::default();
        Self { tls, state }
    }

    pub(super) fn last_status(&self) -> Option<StatusCode> {
        self.state().status
    }

    pub(super) fn last_retry_after(&self) -> Option<String> {
        self.state().retry_after.clone()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn client_for(&self, url: &Uri) -> Result<Arc<Client>, String> {
        let server = url.authority();
        let server = server.filter(|_| url.scheme_str() == Some("https"));
        let server = server.ok_or_else(|| format!("{url} does not start with https://"))?;
        let mut state = self.state();
        if let Some((_, client)) = state.server.as_ref().filter(|it| it.0 == *server) {
            return Ok(client.clone());
        }
        let client = Arc::new(Client::new(url, &self.tls, LIMITS)?);
        state.server = Some((server.clone(), client.clone()));
        Ok(client)
    }

    async fn send(self, request: Request<BodyWrapper<Bytes>>) -> Result<BytesResponse, Error> {
        let (head, body) = request.into_parts();
        let Ok(body) = body.collect().await;
        let body = body.to_bytes();
        let client = self.client_for(&head.uri);
        let client = client.map_err(|why| Error::Other(why.into()))?;
        let kind = head.headers.get(CONTENT_TYPE);
        let kind = kind.and_then(|it| Some(("Content-Type", it.to_str().ok()?)));
        let request = service_client::Request {
            method: head.method.as_str(),
            path: head.uri.path_and_query().map_or("/", |it| it.as_str()),
            headers: kind.as_slice(),
            body: &body,
        };
        let answer = client.call(&request).await;
        let answer = answer.map_err(|error| Error::Other(error.into()))?;
        let response = Response::builder().status(answer.status);
        let mut response = response.body(Full::new(Bytes::from(answer.body)))?;
        let retry_after = answer.headers.get(RETRY_AFTER);
        let mut state = self.state();
        state.status = Some(response.status());
        state.retry_after = retry_after.and_then(|it| Some(it.to_str().ok()?.to_owned()));
        *response.headers_mut() = answer.headers;
        Ok(response.into())
    }
}

impl HttpClient for AcmeClient {
    fn request(&self, request: Request<BodyWrapper<Bytes>>) -> BoxFuture<'static, Result<BytesResponse, Error>> {
        Box::pin(self.clone().send(request))
    }
}
