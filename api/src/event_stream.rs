//! Responses with server-sent events (`text/event-stream`).
//!
//! nginx buffers responses by default and would deliver nothing until a buffer is full. `X-Accel-Buffering` turns that
//! off for this response, and `no-transform` forbids proxies to compress it, which delays events as well.
//!
//! Streams share only this response. A seat map's stream has changes, because snapshots would be too large, so it uses
//! a `broadcast` channel and a slow client reloads. The operators' page gets snapshots through a `watch` channel,
//! because one missed change would show a wrong cluster.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use base::metrics::Metrics;
use base::pools::{Member, Permit, Tenant};
use bytes::Bytes;
use catalogue::backend::SaleBackend;
use futures::stream::{Stream, StreamExt, once};
use http::request::Parts;
use http::{HeaderMap, HeaderName, header};
use people::HouseId;

use crate::AppState;
use crate::clients::limit::Slot;

/// Proxies close a response that is idle for a minute.
pub(crate) const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(15);

/// A response that sends `first` at once and then `frames`. It ends with them, or when the node begins to
/// stop, which would wait for open responses otherwise; clients reconnect to another node.
pub fn event_stream(
    backend: Arc<dyn SaleBackend>,
    first: Bytes,
    frames: impl Stream<Item = Bytes> + Send + 'static,
) -> Response {
    let frames = frames.take_until(async move { backend.stopping().await });
    let body = once(std::future::ready(first)).chain(frames);
    let headers = [
        (header::CONTENT_TYPE, "text/event-stream"),
        (header::CACHE_CONTROL, "no-store, no-transform"),
        (HeaderName::from_static("x-accel-buffering"), "no"),
    ];
    (headers, Body::from_stream(body.map(Ok::<_, Infallible>))).into_response()
}

/// Whether `Accept` lists event streams with a weight above 0.
pub(crate) fn accepts_events(headers: &HeaderMap) -> bool {
    let texts = headers
        .get_all(header::ACCEPT)
        .into_iter()
        .filter_map(|value| value.to_str().ok());
    texts.flat_map(|text| text.split(',')).any(|item| {
        let mut pieces = item.split(';').map(str::trim);
        let named = pieces
            .next()
            .is_some_and(|name| name.eq_ignore_ascii_case("text/event-stream"));
        named && !pieces.any(|piece| matches!(piece, "q=0" | "q=0.0" | "q=0.00" | "q=0.000"))
    })
}

/// Counts a stream until it is dropped: in the metric of open streams, for its house and for its client.
pub(crate) struct OpenStream {
    metrics: Metrics,
    _client: Option<Slot>,
    _house: Permit,
}

impl OpenStream {
    pub(crate) fn new(state: &AppState, house: Option<HouseId>, request: &Parts) -> Result<Self, Problem> {
        let client = state.clients.open_stream(&request.extensions, &request.headers)?;
        let member = Member::All;
        let counted = state.pools.streams.try_enter(Tenant { house, member }, 1);
        let full = |_| Problem::new(Code::OVERLOADED, "too many streams; poll instead");
        let counted = counted.map_err(full)?;
        state.metrics.streams.inc();
        Ok(Self {
            metrics: state.metrics.clone(),
            _client: client,
            _house: counted,
        })
    }
}

impl Drop for OpenStream {
    fn drop(&mut self) {
        self.metrics.streams.dec();
    }
}
