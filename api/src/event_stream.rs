//! Responses with server-sent events (`text/event-stream`).
//!
//! nginx buffers responses by default and would deliver nothing until a buffer is full. `X-Accel-Buffering` turns that
//! off for this response, and `no-transform` forbids proxies to compress it, which delays events as well.

use std::convert::Infallible;
use std::sync::Arc;

use axum::body::Body;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use catalogue::backend::Backend;
use futures::stream::{Stream, StreamExt, once};
use http::{HeaderName, header};

/// A response that sends `first` at once and then `frames`. It ends with them, or when the node begins to
/// stop, which would wait for open responses otherwise; clients reconnect to another node.
pub fn event_stream(
    backend: &Arc<dyn Backend>,
    first: Bytes,
    frames: impl Stream<Item = Bytes> + Send + 'static,
) -> Response {
    let backend = backend.clone();
    let frames = frames.take_until(async move { backend.stopping().await });
    let body = once(std::future::ready(first)).chain(frames);
    let headers = [
        (header::CONTENT_TYPE, "text/event-stream"),
        (header::CACHE_CONTROL, "no-store, no-transform"),
        (HeaderName::from_static("x-accel-buffering"), "no"),
    ];
    (headers, Body::from_stream(body.map(Ok::<_, Infallible>))).into_response()
}
