//! Serves the requests of one connection.

use std::convert::Infallible;
use std::net::IpAddr;
use std::time::Duration;

use api::QueuePoll;
use api::clients::Peer;
use axum::http::{HeaderValue, Request, header};
use base::input::BODY_BYTES_MAX;
use hyper::body::{Body, Incoming};
use hyper::server::conn::http1::Builder;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use raft_node::watch::Receiver;
use tokio::io::{AsyncRead, AsyncWrite};

use super::client_stream::ClientStream;
use super::head_budget::HeadBudget;
use super::idle_timer::IdleTimer;
use crate::routes::Routes;

/// How long a client may accept no bytes while some are waiting for it.
const WRITE_TIME_MAX: Duration = Duration::from_secs(30);

/// Bounds a connection's buffer, and so the head of a request. It holds the 64 KiB of headers that proxies are asked to
/// accept, and 8 KiB for the request line and the headers that a proxy adds.
const BUFFER_BYTES_MAX: usize = 72 << 10;

/// How a connection is served.
#[derive(Clone)]
pub(super) struct Terms {
    pub(super) routes: Routes,
    /// Limits the time until the head of a request is complete, and between two requests. Protects against clients that
    /// send headers slowly to keep connections busy (slowloris). See also [`IdleTimer`].
    pub(super) head_timeout: Duration,
    /// Whether the connection may be used for more than one request.
    pub(super) keep_alive: bool,
    pub(super) heads: HeadBudget,
}

/// Returns when the connection has ended: soon after `stop` is true, and otherwise when the client wants.
pub(super) async fn serve<S>(stream: S, peer: IpAddr, terms: Terms, mut stop: Receiver<bool>)
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let routes = terms.routes;
    let timer = IdleTimer::new(terms.head_timeout);
    let idle = timer.clone();
    let stream = terms
        .heads
        .meter(ClientStream::new(stream, WRITE_TIME_MAX, stop.clone()));
    let head = stream.head.clone();
    let service = service_fn(move |mut request: Request<Incoming>| {
        let has_large_head = head.complete();
        request.extensions_mut().insert(Peer(peer));
        let sent = request.body().size_hint().upper();
        let has_large_body = sent.is_none_or(|bytes| bytes > BODY_BYTES_MAX as u64);
        let (response, idle, head) = (
            routes.answer(request.map(axum::body::Body::new)),
            idle.clone(),
            head.clone(),
        );
        async move {
            let mut response = response.await;
            idle.answered(response.extensions().get::<QueuePoll>().is_some());
            let status = response.status();
            head.expect_next();
            // A large head's permit returns when the connection ends. After an error, the rest of a large body is
            // probably unread.
            if has_large_head || has_large_body && (status.is_client_error() || status.is_server_error()) {
                let close = HeaderValue::from_static("close");
                response.headers_mut().insert(header::CONNECTION, close);
            }
            Ok::<_, Infallible>(response)
        }
    });
    let connection = Builder::new()
        .timer(timer)
        .header_read_timeout(terms.head_timeout)
        .max_buf_size(BUFFER_BYTES_MAX)
        .max_header_size(BUFFER_BYTES_MAX)
        .keep_alive(terms.keep_alive)
        .serve_connection(TokioIo::new(stream), service);
    let mut connection = std::pin::pin!(connection);
    let ended = tokio::select! {
        biased;
        ended = connection.as_mut() => ended,
        _ = stop.until(|stop| *stop) => {
            connection.as_mut().graceful_shutdown();
            connection.await
        }
    };
    if let Err(error) = ended {
        // Aborted by the client, or not HTTP. Both are frequent under load.
        tracing::debug!(%error, "connection ended");
    }
}
