//! Answers the requests that fronts forward, with the routes of the public listener.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use api::QueuePoll;
use api::bodies::{FromFront, FromPage};
use api::clients::Peer;
use axum::body::{Body, HttpBody};
use axum::extract::Request;
use axum::http::header;
use bytes::Bytes;
use futures::channel::mpsc;
use futures::future::BoxFuture;
use futures::{FutureExt, SinkExt, StreamExt, TryStreamExt, stream};
use prost::Message;
use proto::v1;
use raft_node::front::Pieces;

use crate::front::wire;
use crate::routes::Routes;

/// Large responses are sent in pieces of this size.
const PIECE_BYTES_MAX: usize = 64 << 10;
/// How long a front may take to confirm a request.
const CONFIRMATION_TIMEOUT: Duration = Duration::from_secs(10);
/// How long a stopping node waits for running requests.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(10);

type Spawn = Box<dyn Fn(BoxFuture<'static, ()>) + Send + Sync>;

#[derive(Default)]
pub(crate) struct ForwardedRequests {
    served: OnceLock<(Routes, Spawn)>,
    is_closed: AtomicBool,
    /// Each running request has a clone.
    running: Arc<()>,
}

impl ForwardedRequests {
    /// Begins to take requests. `spawn` runs each of them. Only the first call counts.
    pub(crate) fn serve(&self, routes: Routes, spawn: Spawn) {
        self.served.get_or_init(|| (routes, spawn));
    }

    pub(super) fn is_open(&self) -> bool {
        self.served.get().is_some() && !self.is_closed.load(Ordering::Relaxed)
    }

    /// Refuses further requests, and waits for the running ones.
    #[cfg_attr(madsim, allow(dead_code, reason = "called when the listeners stop"))]
    pub(crate) async fn close(&self) {
        self.is_closed.store(true, Ordering::Relaxed);
        let drained = async {
            while Arc::strong_count(&self.running) > 1 {
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        };
        if tokio::time::timeout(DRAIN_TIMEOUT, drained).await.is_err() {
            tracing::warn!("some forwarded requests did not finish in time and were aborted");
        }
    }

    pub(super) fn open(&self, inbound: Pieces) -> Result<Pieces, String> {
        let running = self.running.clone();
        let served = self.served.get().filter(|_| self.is_open());
        let (routes, spawn) = served.ok_or("it is starting or stopping")?;
        let (sender, pieces) = mpsc::channel(1);
        let response = answer(routes.clone(), inbound).boxed();
        let sending = stream::once(response)
            .try_flatten()
            .map(Ok)
            .forward(sender.sink_map_err(drop));
        // The request ends when the front no longer waits, as it does with a client's connection.
        let (task, handle) = sending.remote_handle();
        spawn(task.boxed());
        let kept = (handle, running);
        let pieces = pieces.inspect(move |_| {
            let _until_the_stream_is_dropped = &kept;
        });
        Ok(pieces.boxed())
    }
}

/// The head of the response, and then its body.
async fn answer(routes: Routes, mut inbound: Pieces) -> Result<Pieces, String> {
    let confirmed = async { Some((inbound.next().await?, inbound.next().await?)) };
    let confirmed = tokio::time::timeout(CONFIRMATION_TIMEOUT, confirmed).await;
    let (head, confirmation) = confirmed.ok().flatten().ok_or("no confirmation")?;
    confirmation?;
    let request = request(head?, Body::from_stream(inbound))?;
    let response = routes.answer(request).await;
    let (mut parts, body) = response.into_parts();
    if let Some(length) = body.size_hint().exact().filter(|length| *length > 0) {
        let header = parts.headers.entry(header::CONTENT_LENGTH);
        header.or_insert(length.into());
    }
    let head = wire::bytes(&v1::ForwardedResponse {
        status: parts.status.as_u16().into(),
        headers: wire::encode_headers(&parts.headers),
        is_queue_poll: parts.extensions.get::<QueuePoll>().is_some(),
    });
    let body = body.into_data_stream().map_err(|error| error.to_string());
    let body = body.map_ok(|bytes| {
        let starts = (0..bytes.len()).step_by(PIECE_BYTES_MAX);
        stream::iter(starts.map(move |at| Ok(bytes.slice(at..bytes.len().min(at + PIECE_BYTES_MAX)))))
    });
    Ok(stream::iter([Ok(head)]).chain(body.try_flatten()).boxed())
}

fn request(head: Bytes, body: Body) -> Result<Request, String> {
    let head = v1::ForwardedRequest::decode(head).map_err(|error| error.to_string())?;
    let request = Request::builder().method(&*head.method).uri(head.uri);
    let mut request = request.body(body).map_err(|error| error.to_string())?;
    *request.headers_mut() = wire::decode_headers(head.headers)?;
    request.extensions_mut().insert(FromFront);
    if head.is_read_by_page {
        request.extensions_mut().insert(FromPage);
    }
    if let Ok(peer) = head.peer.parse() {
        request.extensions_mut().insert(Peer(peer));
    }
    Ok(request)
}
