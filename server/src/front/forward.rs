//! Forwards requests to core nodes.
//!
//! A core node acts only after the front has confirmed the request, which it does when the stream is open. Until then,
//! the request can go to another node. After that, only one that changes nothing can.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use api::bodies::FromPage;
use api::clients::Peer;
use api::{CoreNodes, QueuePoll};
use api_types::problem::{Code, Problem};
use axum::body::Body;
use axum::extract::Request;
use axum::http::{StatusCode, header};
use axum::response::Response;
use base::address_block::AddressBlock;
use bytes::Bytes;
use futures::channel::oneshot;
use futures::future::BoxFuture;
use futures::{StreamExt, TryFutureExt, TryStreamExt, stream};
use people::SessionId;
use prost::Message;
use proto::v1;
use raft_node::front::{FrontClient, Pieces};

use super::cores::Cores;
use super::ended_sessions::EndedSessions;
use super::wire;

/// A core node opens a stream without any work, so one that takes longer is not used.
const OPEN_TIMEOUT: Duration = Duration::from_secs(2);

pub(super) struct Forwarder {
    client: FrontClient,
    cores: Arc<Cores>,
    ended_sessions: Arc<EndedSessions>,
    pub(super) counts: ForwardCounts,
}

#[derive(Default)]
pub(super) struct ForwardCounts {
    pub(super) answered: AtomicU64,
    pub(super) failed: AtomicU64,
}

impl Forwarder {
    pub(super) fn new(client: FrontClient, cores: Arc<Cores>, ended_sessions: Arc<EndedSessions>) -> Self {
        Self {
            client,
            cores,
            ended_sessions,
            counts: ForwardCounts::default(),
        }
    }

    async fn send(&self, request: Request, client: Option<AddressBlock>) -> Result<Response, Problem> {
        let (mut parts, body) = request.into_parts();
        let is_safe = parts.method.is_safe();
        if is_safe {
            parts.headers.remove(header::CONTENT_LENGTH);
        }
        let peer = parts.extensions.get::<Peer>();
        let head = wire::bytes(&v1::ForwardedRequest {
            method: parts.method.to_string(),
            uri: parts.uri.to_string(),
            headers: wire::encode_headers(&parts.headers),
            peer: peer.map_or(String::new(), |Peer(peer)| peer.to_string()),
            is_read_by_page: is_safe && parts.extensions.get::<FromPage>().is_some(),
        });
        let mut reason = None;
        for node in self.cores.in_order(self.affinity(client)) {
            let (outbound, confirmation) = outbound(head.clone());
            let confirmation = if is_safe {
                confirmation.send(Body::empty());
                None
            } else {
                Some(confirmation)
            };
            let opening = self
                .client
                .open_stream(node, outbound)
                .map_err(|error| error.to_string());
            let opening = self.unless_silent(node, opening);
            let inbound = match tokio::time::timeout(OPEN_TIMEOUT, opening).await {
                Ok(Ok(inbound)) => inbound,
                Ok(Err(error)) => {
                    reason = Some(error);
                    continue;
                }
                Err(_) => {
                    reason = Some(format!("node {node} does not answer"));
                    continue;
                }
            };
            if let Some(confirmation) = confirmation {
                confirmation.send(body);
                return self.unless_silent(node, response(inbound)).await.map_err(|error| {
                    tracing::debug!(node, error, "lost a forwarded request");
                    let detail =
                        "the connection to a core node was lost; repeat the request with the same Idempotency-Key";
                    Problem::new(Code::OUTCOME_UNKNOWN, detail).retry_after_s(1)
                });
            }
            match self.unless_silent(node, response(inbound)).await {
                Ok(response) => return Ok(response),
                Err(error) => reason = Some(error),
            }
        }
        let reason = reason.unwrap_or_else(|| self.cores.why_unusable());
        // The reason names nodes and addresses, which are no business of clients.
        tracing::debug!(reason, "no core node took a request");
        Err(Problem::new(Code::NOT_READY, "this front reaches no core node").retry_after_s(1))
    }

    async fn unless_silent<T>(&self, node: u64, work: impl Future<Output = Result<T, String>>) -> Result<T, String> {
        tokio::select! {
            biased;
            done = work => done,
            () = self.client.silenced(node) => Err(format!("node {node} does not answer")),
        }
    }

    /// Budgets and challenges count per node, so a client stays with one core node.
    fn affinity(&self, client: Option<AddressBlock>) -> u64 {
        let Some(client) = client else {
            return self.counts.answered.load(Ordering::Relaxed);
        };
        let mut hasher = DefaultHasher::new();
        client.hash(&mut hasher);
        hasher.finish()
    }
}

impl CoreNodes for Forwarder {
    fn has_ended(&self, session: SessionId) -> bool {
        self.ended_sessions.contains(session)
    }

    fn forward(&self, request: Request, client: Option<AddressBlock>) -> BoxFuture<'_, Result<Response, Problem>> {
        Box::pin(async move {
            let response = self.send(request, client).await;
            let count = match response {
                Ok(_) => &self.counts.answered,
                Err(_) => &self.counts.failed,
            };
            count.fetch_add(1, Ordering::Relaxed);
            response
        })
    }
}

/// Releases the rest of a request.
struct Confirmation(oneshot::Sender<Pieces>);

impl Confirmation {
    fn send(self, body: Body) {
        let body = body.into_data_stream().map_err(|error| error.to_string());
        let pieces = stream::iter([Ok(Bytes::new())]).chain(body).boxed();
        // Fails if the stream has ended, and then no response arrives either.
        drop(self.0.send(pieces));
    }
}

/// The pieces of a request: its head, and the rest after the confirmation.
fn outbound(head: Bytes) -> (Pieces, Confirmation) {
    let (confirm, confirmed) = oneshot::channel();
    let rest = confirmed.map_err(|_| "not confirmed".to_owned());
    let pieces = stream::iter([Ok(head)]).chain(rest.try_flatten_stream());
    (pieces.boxed(), Confirmation(confirm))
}

async fn response(mut inbound: Pieces) -> Result<Response, String> {
    let head = inbound.next().await.ok_or("no response")??;
    let head = v1::ForwardedResponse::decode(head).map_err(|error| error.to_string())?;
    let status = u16::try_from(head.status).ok();
    let status = status.and_then(|status| StatusCode::from_u16(status).ok());
    let mut response = Response::new(Body::from_stream(inbound));
    *response.status_mut() = status.ok_or("no status")?;
    *response.headers_mut() = wire::decode_headers(head.headers)?;
    if head.is_queue_poll {
        response.extensions_mut().insert(QueuePoll);
    }
    Ok(response)
}
