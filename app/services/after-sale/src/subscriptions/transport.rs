//! The port through which webhooks reach their receivers.

use futures::future::BoxFuture;

/// A signed `POST` with a JSON body. It has no `Debug`, because the URL can contain a token.
#[derive(Clone)]
pub struct WebhookRequest {
    pub url: String,
    /// The header `webhook-id`.
    pub id: String,
    /// The header `webhook-timestamp`: seconds since the Unix epoch.
    pub timestamp: u64,
    /// The header `webhook-signature`.
    pub signature: String,
    pub body: Vec<u8>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WebhookAnswer {
    pub status: u16,
    /// The header `Retry-After`.
    pub retry_after: Option<String>,
}

/// The reason why there is no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WebhookError {
    /// Not sent: the operator does not allow the address.
    DestinationRefused,
    Timeout,
    ConnectionFailed,
}

pub trait WebhookTransport: Send + Sync + 'static {
    /// Sends a request at most once, and follows no redirect. The caller drops the future after
    /// [`ATTEMPT_DEADLINE`](base::config::destinations::ATTEMPT_DEADLINE).
    fn post<'a>(&'a self, request: &'a WebhookRequest) -> BoxFuture<'a, Result<WebhookAnswer, WebhookError>>;
}
