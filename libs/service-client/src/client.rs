//! Connection pool for one server, with a deadline and limits for each call.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use http::header::{CONTENT_LENGTH, CONTENT_TYPE, RETRY_AFTER, USER_AGENT};
use http::uri::{Authority, Scheme};
use http::{HeaderValue, Uri};
use http_body_util::{BodyExt, Full};
use hyper::body::{Body, Bytes, Incoming};
use hyper_util::client::legacy;
use hyper_util::rt::{TokioExecutor, TokioTimer};
use rustls::ClientConfig;
use rustls::pki_types::ServerName;
use tokio::sync::Semaphore;
use tokio::time::timeout;

use crate::address_filter::Refused;
use crate::connector::{Connector, Tls};
use crate::{AddressFilter, Answer, Error, Head, Request};

/// Firewalls in front of public services refuse requests without a `User-Agent`.
const PROGRAM: &str = concat!("usher/", env!("CARGO_PKG_VERSION"));
/// Size of hyper's read buffer, which bounds the head of an answer.
const HEAD_BYTES_MAX: usize = 64 * 1024;
const IDLE_TIMEOUT: Duration = Duration::from_secs(90);
/// Time for a body that is read only to keep its connection.
const DISCARD_TIMEOUT: Duration = Duration::from_millis(250);

type Pool = legacy::Client<Connector, Full<Bytes>>;

/// The limits of a [`Client`].
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// Time for connecting, sending and reading the whole answer. Waiting for one of `calls_max` does not count.
    pub deadline: Duration,
    /// Concurrent calls; further callers wait.
    pub calls_max: usize,
    /// Size of an answer's body.
    pub answer_bytes_max: usize,
}

impl Limits {
    /// One call at a time, with answers of up to 512 MiB.
    pub const fn with_deadline(deadline: Duration) -> Self {
        Self {
            deadline,
            calls_max: 1,
            answer_bytes_max: 512 << 20,
        }
    }
}

/// Keep-alive connections to one server. The first call connects.
pub struct Client {
    scheme: Scheme,
    authority: Authority,
    connector: Connector,
    limits: Limits,
    permits: Semaphore,
    pool: Mutex<Pool>,
}

impl Client {
    /// A client for the server of a URL, whose path is ignored. `tls` is used if the scheme is `https`. The protocol is
    /// HTTP/2 if `tls` offers only `h2` (ALPN), and HTTP/1.1 otherwise.
    ///
    /// # Errors
    /// What is wrong with the URL.
    pub fn new(url: &Uri, tls: &Arc<ClientConfig>, limits: Limits) -> Result<Self, String> {
        let authority = url.authority().ok_or("the URL has no host")?;
        let host = authority.host();
        let tls = match url.scheme_str() {
            Some("https") => {
                let name = ServerName::try_from(host.trim_matches(['[', ']']).to_owned());
                let name = name.map_err(|_| format!("{host} is not a host name"))?;
                Some((name, tls.clone()))
            }
            Some("http") => None,
            _ => return Err("the URL must start with https:// or http://".to_owned()),
        };
        Ok(Self::for_server(authority.clone(), tls, limits))
    }

    /// A client for the server `http://host:port`.
    ///
    /// # Errors
    /// The URL has another form.
    pub fn without_tls(url: &str, limits: Limits) -> Result<Self, String> {
        let authority = url
            .parse::<Uri>()
            .ok()
            .filter(|url| url.scheme() == Some(&Scheme::HTTP) && url.path() == "/" && url.query().is_none())
            .and_then(|url| url.authority().cloned())
            .filter(|authority| authority.port().is_some())
            .ok_or_else(|| format!("{url} must be http://host:port"))?;
        Ok(Self::for_server(authority, None, limits))
    }

    /// A client for a listener of the operator's own, such as that of a node. It never uses a proxy, which could read
    /// the keys in its requests, and would resolve a loopback address to another machine.
    pub fn direct(address: SocketAddr, tls: Option<Tls>, limits: Limits) -> Self {
        let authority = address.to_string().parse();
        let authority = authority.expect("a socket address is an authority");
        let mut client = Self::for_server(authority, tls, limits);
        client.connector.is_direct = true;
        client.disconnect();
        client
    }

    fn for_server(authority: Authority, tls: Option<Tls>, limits: Limits) -> Self {
        let scheme = match tls {
            Some(_) => Scheme::HTTPS,
            None => Scheme::HTTP,
        };
        let timeout = limits.deadline;
        let connector = Connector {
            tls,
            timeout,
            filter: None,
            is_direct: false,
        };
        Self {
            scheme,
            authority,
            limits,
            permits: Semaphore::new(limits.calls_max),
            pool: Mutex::new(new_pool(&connector)),
            connector,
        }
    }

    /// Connects only to addresses that the filter allows. It sees the result of the name resolution of each new
    /// connection.
    #[must_use]
    pub fn with_filter(mut self, filter: AddressFilter) -> Self {
        self.connector.filter = Some(filter);
        self.disconnect();
        self
    }

    /// Like [`Self::call`], but the body is discarded. A body that is too long or too slow only closes its connection.
    ///
    /// # Errors
    /// As in [`Self::call`].
    pub async fn call_for_status(&self, request: &Request<'_>) -> Result<Head, Error> {
        let request = self.build(request)?;
        let permit = self.permits.acquire().await;
        let _permit = permit.expect("the semaphore is never closed");
        let response = timeout(self.limits.deadline, self.send(request)).await;
        let response = response.unwrap_or(Err(Error::Deadline));
        let (head, body) = response.inspect_err(|_| self.disconnect())?.into_parts();
        let _discarded = timeout(DISCARD_TIMEOUT, self.read_body(body)).await;
        let retry_after = head.headers.get(RETRY_AFTER);
        Ok(Head {
            status: head.status.as_u16(),
            retry_after: retry_after.and_then(|value| Some(value.to_str().ok()?.to_owned())),
        })
    }

    /// Sends a request at most once and reads the whole answer.
    ///
    /// # Errors
    /// [`Error::is_unsent`] tells whether the request certainly did not reach the server; otherwise its outcome is
    /// unknown.
    pub async fn call(&self, request: &Request<'_>) -> Result<Answer, Error> {
        let request = self.build(request)?;
        let permit = self.permits.acquire().await;
        let _permit = permit.expect("the semaphore is never closed");
        let answer = timeout(self.limits.deadline, self.exchange(request)).await;
        // After a restart of the server or a firewall's timeout, the idle connections are dead as well.
        answer
            .unwrap_or(Err(Error::Deadline))
            .inspect_err(|_| self.disconnect())
    }

    /// Like [`Self::call`], for a request that may arrive twice. If its connection breaks, as when the server has just
    /// closed an idle one, it is repeated once on a new connection.
    ///
    /// # Errors
    /// Those of the last attempt. The first one may have reached the server.
    pub async fn call_repeatable(&self, request: &Request<'_>) -> Result<Answer, Error> {
        match self.call(request).await {
            Err(Error::Broken { .. }) => self.call(request).await,
            answer => answer,
        }
    }

    /// Opens a new connection and closes it, without a request.
    ///
    /// # Errors
    /// Why the server cannot be reached.
    pub async fn probe(&self) -> Result<(), String> {
        let server = Uri::builder()
            .scheme(self.scheme.clone())
            .authority(self.authority.clone());
        let server = server.path_and_query("/").build().map_err(|error| error.to_string())?;
        let connected = tower::ServiceExt::oneshot(self.connector.clone(), server).await;
        connected
            .map(drop)
            .map_err(|error| format!("{}: {}", self.authority.host(), root_cause(&*error)))
    }

    /// Makes further calls use new connections. Calls in progress finish on theirs.
    pub fn disconnect(&self) {
        *self.pool() = new_pool(&self.connector);
    }

    fn build(&self, request: &Request<'_>) -> Result<http::Request<Full<Bytes>>, http::Error> {
        let uri = Uri::builder()
            .scheme(self.scheme.clone())
            .authority(self.authority.clone())
            .path_and_query(request.path)
            .build()?;
        let mut builder = http::Request::builder()
            .method(request.method)
            .uri(uri)
            .header(USER_AGENT, PROGRAM);
        for (name, value) in request.headers {
            builder = builder.header(*name, *value);
        }
        let mut built = builder.body(Full::new(Bytes::copy_from_slice(request.body)))?;
        if !request.body.is_empty() || request.method == "POST" {
            let headers = built.headers_mut();
            let json = HeaderValue::from_static("application/json");
            headers.entry(CONTENT_TYPE).or_insert(json);
            // hyper omits a length of 0, and some servers refuse a POST without one.
            headers.insert(CONTENT_LENGTH, request.body.len().into());
        }
        Ok(built)
    }

    async fn exchange(&self, request: http::Request<Full<Bytes>>) -> Result<Answer, Error> {
        let (head, body) = self.send(request).await?.into_parts();
        Ok(Answer {
            status: head.status.as_u16(),
            headers: head.headers,
            body: self.read_body(body).await?,
        })
    }

    async fn send(&self, request: http::Request<Full<Bytes>>) -> Result<http::Response<Incoming>, Error> {
        let sending = self.pool().request(request);
        sending.await.map_err(|error| self.classify(&error))
    }

    async fn read_body(&self, mut incoming: Incoming) -> Result<Vec<u8>, Error> {
        let max = self.limits.answer_bytes_max;
        let mut body = Vec::new();
        // The hint is the rest of `Content-Length`, so an announced excess is refused before it is read.
        while (body.len() as u64).saturating_add(incoming.size_hint().lower()) <= max as u64 {
            let Some(frame) = incoming.frame().await else {
                return Ok(body);
            };
            let frame = frame.map_err(|error| Error::Broken {
                reason: root_cause(&error),
            })?;
            if let Some(data) = frame.data_ref() {
                body.extend_from_slice(data);
            }
        }
        Err(Error::TooLarge { max })
    }

    fn classify(&self, error: &legacy::Error) -> Error {
        let reason = root_cause(error);
        let source = std::error::Error::source(error);
        if source.is_some_and(|source| source.is::<Refused>()) {
            return Error::AddressRefused;
        }
        if error.is_connect() {
            let default_port = if self.scheme == Scheme::HTTPS { 443 } else { 80 };
            let port = self.authority.port_u16().unwrap_or(default_port);
            let address = format!("{}:{port}", self.authority.host());
            return Error::Connect { address, reason };
        }
        match source.and_then(|source| source.downcast_ref::<hyper::Error>()) {
            Some(source) if source.is_parse() => Error::Malformed { reason },
            _ => Error::Broken { reason },
        }
    }

    fn pool(&self) -> MutexGuard<'_, Pool> {
        self.pool.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn new_pool(connector: &Connector) -> Pool {
    let tls = connector.tls.as_ref();
    legacy::Client::builder(TokioExecutor::new())
        .http2_only(tls.is_some_and(|(_, config)| config.alpn_protocols == [b"h2"]))
        // This covers only requests of which no byte was written, because their idle connection had been closed.
        .retry_canceled_requests(true)
        .pool_timer(TokioTimer::new())
        .pool_idle_timeout(IDLE_TIMEOUT)
        .http1_max_buf_size(HEAD_BYTES_MAX)
        // Some servers and firewalls compare the names of headers case-sensitively.
        .http1_title_case_headers(true)
        .build(connector.clone())
}

/// The message of the innermost error. hyper's own messages name only the step that failed.
pub(crate) fn root_cause(mut error: &dyn std::error::Error) -> String {
    while let Some(source) = error.source() {
        error = source;
    }
    error.to_string()
}
