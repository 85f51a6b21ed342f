//! HTTP client for the admin listener of one node.

use std::net::{SocketAddr, ToSocketAddrs};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use rustls::ClientConfig;
use rustls::pki_types::ServerName;
use serde::de::DeserializeOwned;
use server::admin::token;
use service_client::{Answer, Client, Error, Request};
use tokio::time::Instant;

use crate::endpoint::Endpoint;

const DEADLINE: Duration = Duration::from_secs(20);
/// An election takes less than a second. This is longer than several in a row.
const ELECTIONS_MAX: Duration = Duration::from_secs(15);
const RETRY_INTERVAL: Duration = Duration::from_millis(250);

#[derive(Debug, Default)]
pub struct Identity {
    /// Client certificate and trusted authority; `None`: plain HTTP.
    pub tls: Option<Arc<ClientConfig>>,
    /// Key of the HTTP API, whose name appears in the audit log.
    pub api_key: Option<String>,
}

/// A process acts for one operator, so the identity is set once, before the first call.
static IDENTITY: OnceLock<Identity> = OnceLock::new();

impl Identity {
    /// Uses this identity for all clients of the process. Has no effect if one was set before.
    pub fn set(self) {
        IDENTITY.get_or_init(|| self);
    }
}

/// An admin listener, whose certificate must name `host`.
pub fn admin_endpoint(address: SocketAddr, host: &str) -> Endpoint {
    let config = IDENTITY.get().and_then(|identity| identity.tls.clone());
    let name = ServerName::try_from(host.to_owned()).unwrap_or_else(|_| address.ip().into());
    let tls = config.map(|config| (name, config));
    Endpoint { address, tls }
}

/// The header `Authorization` for the API key of this process.
fn key_authorization() -> Option<String> {
    let key = IDENTITY.get()?.api_key.as_deref()?;
    Some(format!("Bearer {key}"))
}

/// The header `Authorization` with which to repeat a request, if the node at `address` has asked for its operator
/// token. It has done nothing then.
///
/// # Errors
/// Why the token cannot be read, and what to do.
pub(crate) fn demanded_authorization(address: SocketAddr, answer: &Answer) -> Result<Option<String>, String> {
    if answer.status != 401 {
        return Ok(None);
    }
    let problem: serde_json::Value = serde_json::from_slice(&answer.body).unwrap_or_default();
    let Some(file) = problem[token::FILE_FIELD].as_str() else {
        return Ok(None);
    };
    if let Some(key) = key_authorization() {
        return Ok(Some(key));
    }
    match token::read(file.as_ref(), address) {
        Ok(token) => Ok(Some(format!("Bearer {token}"))),
        Err(error) => Err(format!(
            "cannot use its token {file:?}: {error}. Run the command on the node's machine as root or as the node's user, or name an API \
             key with --api-key-file"
        )),
    }
}

#[derive(Debug, thiserror::Error)]
pub enum AdminError {
    #[error("{0}: not of the form HOST:PORT, or the host name cannot be resolved")]
    Address(String),
    /// An argument of the command has characters that a URL cannot have. Nothing was sent.
    #[error("{0:?} is not a valid path of a request")]
    Path(String),
    #[error("{node}: {reason}")]
    Unreachable { node: String, reason: String },
    /// The response is not one that this release understands.
    #[error("{node} answered {answer}")]
    Unexpected { node: String, answer: String },
    /// The node refused the request and changed nothing.
    #[error("{node} refused: {reason}")]
    Refused { node: String, reason: String },
}

pub struct AdminClient {
    name: String,
    endpoint: Endpoint,
    client: Client,
    /// Value of the header `Authorization`: the API key, or else the node's token once it has asked for it.
    authorization: Mutex<Option<String>>,
}

impl AdminClient {
    /// A client for `host:port`.
    pub fn new(address: &str) -> Result<Self, AdminError> {
        let resolved = address.to_socket_addrs().ok();
        let resolved = resolved.and_then(|mut found| found.next());
        let resolved = resolved.ok_or_else(|| AdminError::Address(address.to_owned()))?;
        let (host, _) = address.rsplit_once(':').unwrap_or((address, ""));
        let endpoint = admin_endpoint(resolved, host);
        Ok(Self {
            name: address.to_owned(),
            client: endpoint.client(DEADLINE),
            endpoint,
            authorization: Mutex::new(key_authorization()),
        })
    }

    /// Sets how long a request can take.
    #[must_use]
    pub fn with_deadline(self, deadline: Duration) -> Self {
        let client = self.endpoint.client(deadline);
        Self { client, ..self }
    }

    /// `host:port`, as given.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Sends JSON and returns the body of the response.
    ///
    /// # Errors
    /// After [`AdminError::Refused`] nothing was changed. After [`AdminError::Unreachable`] it is unknown
    /// whether the node has processed the request.
    pub async fn post(&self, path: &str, body: &str) -> Result<String, AdminError> {
        self.call(&Request::post(path, body.as_bytes())).await
    }

    pub async fn delete(&self, path: &str) -> Result<String, AdminError> {
        let request = Request {
            method: "DELETE",
            ..Request::get(path)
        };
        self.call(&request).await
    }

    pub async fn get_json<T: DeserializeOwned>(&self, path: &str) -> Result<T, AdminError> {
        let body = self.call(&Request::get(path)).await?;
        self.parse(&body)
    }

    /// Like [`Self::get_json`]; `None` for a response with the status `absent`.
    pub async fn get_json_unless<T: DeserializeOwned>(&self, path: &str, absent: u16) -> Result<Option<T>, AdminError> {
        let answer = self.send(&Request::get(path)).await?;
        match answer.status {
            200 => self.parse(&String::from_utf8_lossy(&answer.body)).map(Some),
            status if status == absent => Ok(None),
            // Waits for an election, or turns the refusal into an error.
            _ => self.get_json(path).await.map(Some),
        }
    }

    /// Status and body of any response.
    pub async fn get_bytes(&self, path: &str) -> Result<(u16, Vec<u8>), AdminError> {
        let answer = self.send(&Request::get(path)).await?;
        Ok((answer.status, answer.body))
    }

    /// Parses a body that this node has sent.
    pub fn parse<T: DeserializeOwned>(&self, body: &str) -> Result<T, AdminError> {
        serde_json::from_str(body).map_err(|error| self.unexpected(error.to_string()))
    }

    /// The error for a response that this release does not understand.
    pub fn unexpected(&self, answer: String) -> AdminError {
        AdminError::Unexpected {
            node: self.name.clone(),
            answer,
        }
    }

    fn authorization(&self) -> MutexGuard<'_, Option<String>> {
        let locked = self.authorization.lock();
        locked.unwrap_or_else(PoisonError::into_inner)
    }

    /// Repeats the request if the node asks for its token, as it does again after each of its starts.
    async fn send(&self, request: &Request<'_>) -> Result<Answer, AdminError> {
        let answer = self.send_once(request).await?;
        let demanded = demanded_authorization(self.endpoint.address, &answer);
        let demanded = demanded.map_err(|reason| AdminError::Refused {
            node: self.name.clone(),
            reason,
        })?;
        if demanded.is_none() {
            return Ok(answer);
        }
        *self.authorization() = demanded;
        // The node may close the connection, because it has not read the body.
        self.client.disconnect();
        self.send_once(request).await
    }

    async fn send_once(&self, request: &Request<'_>) -> Result<Answer, AdminError> {
        let authorization = self.authorization().clone();
        let header = authorization.as_deref().map(|it| ("Authorization", it));
        let request = request.with_headers(header.as_slice());
        // A node closes a connection that is idle for ten seconds, as while a backup replays what it has read.
        let answer = match request.method {
            "GET" => self.client.call_repeatable(&request).await,
            _ => self.client.call(&request).await,
        };
        answer.map_err(|error| {
            let reason = match error {
                Error::InvalidRequest(_) => return AdminError::Path(request.path.to_owned()),
                Error::Malformed { .. } => {
                    format!("{error}. If the node has [tls], set USHER_TLS_CA, USHER_TLS_CERT and USHER_TLS_KEY")
                }
                _ => error.to_string(),
            };
            let node = self.name.clone();
            AdminError::Unreachable { node, reason }
        })
    }

    /// Repeats requests that were refused because a leader is being elected.
    async fn call(&self, request: &Request<'_>) -> Result<String, AdminError> {
        let deadline = Instant::now() + ELECTIONS_MAX;
        loop {
            let answer = self.send(request).await?;
            let body = String::from_utf8_lossy(&answer.body).into_owned();
            if (200..=299).contains(&answer.status) {
                return Ok(body);
            }
            let Some((code, detail)) = problem(&body) else {
                return Err(self.unexpected(format!("{} {body}", answer.status)));
            };
            if code != "NO_LEADER" || Instant::now() > deadline {
                let node = self.name.clone();
                let reason = format!("{detail} ({code})");
                return Err(AdminError::Refused { node, reason });
            }
            tokio::time::sleep(RETRY_INTERVAL).await;
        }
    }
}

/// Code and detail of a problem document.
fn problem(body: &str) -> Option<(String, String)> {
    let problem: serde_json::Value = serde_json::from_str(body).ok()?;
    let text = |name: &str| Some(problem.get(name)?.as_str()?.to_owned());
    Some((text("error")?, text("detail")?))
}
