//! Handler of the feed: pages, long polls and server-sent events.
//!
//! Long polls and streams wait in the body of the response. So they count as streams, and not as running requests,
//! whose limit buyers need. Errors have a status only before that; a later one ends the response, and the client's next
//! request reports it.

use std::convert::Infallible;
use std::time::Duration;

use after_sale::feed::{Cursor, Follower, Reader};
use api_types::feed::{FactPage, FactsQuery};
use api_types::problem::{Code, Problem};
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use base::auth::ChosenHouse;
use base::identity::Caller;
use bytes::Bytes;
use futures::stream::{once, unfold};
use http::request::Parts;
use http::{HeaderMap, header};
use ledger::ShardId;
use serde_json::json;
use tokio::time::timeout;

use crate::event_stream::{KEEP_ALIVE_INTERVAL, OpenStream, accepts_events, event_stream};
use crate::{CoreState, download};

pub async fn feed_read(
    state: &CoreState,
    caller: Caller,
    chosen: ChosenHouse,
    mut query: FactsQuery,
    request: &Parts,
) -> Result<Response, Problem> {
    let is_stream = accepts_events(&request.headers);
    if let Some(id) = request.headers.get("last-event-id").filter(|_| is_stream) {
        query.cursor = Some(String::from_utf8_lossy(id.as_bytes()).into_owned());
    }
    let mut reader = Reader::open(state, &caller, chosen, query).await?;
    let from = reader.cursor().clone();
    let page = reader.next_page().await?;
    let is_due = !page.facts.is_empty() || page.has_more || reader.wait().is_zero();
    if is_due && !is_stream {
        return Ok((download::PRIVATE, axum::Json(page)).into_response());
    }
    let waiting = Waiting::new(state.clone(), &caller, request, reader)?;
    Ok(if is_stream {
        waiting.stream(frames(from, &page))
    } else {
        waiting.long_poll()
    })
}

/// A request that waits for facts.
struct Waiting {
    state: CoreState,
    /// They have the credentials, which are checked again and again.
    headers: HeaderMap,
    reader: Reader,
    _counted: (OpenStream, Follower),
}

impl Waiting {
    fn new(state: CoreState, caller: &Caller, request: &Parts, reader: Reader) -> Result<Self, Problem> {
        let follower = state.app.feed_followers.add(caller)?;
        Ok(Self {
            _counted: (OpenStream::new(&state.app, state.tenant.house, request)?, follower),
            state,
            headers: request.headers.clone(),
            reader,
        })
    }

    /// A page with facts, or an empty one after `time`.
    async fn next_page(&mut self, time: Duration) -> Result<FactPage, Problem> {
        let (state, headers) = (&self.state, &self.headers);
        let facts = self.reader.next_facts(|| state.app.present_caller(headers));
        let waited = timeout(time, facts).await;
        waited.unwrap_or_else(|_| Ok(self.empty_page(false)))
    }

    fn empty_page(&self, has_more: bool) -> FactPage {
        FactPage {
            facts: Vec::new(),
            next: self.reader.cursor().to_string(),
            has_more,
        }
    }

    fn long_poll(mut self) -> Response {
        let body = once(async move {
            let (backend, time) = (self.state.backend.clone(), self.reader.wait());
            let page = tokio::select! {
                biased;
                () = backend.stopping() => Err(Problem::new(Code::NOT_READY, "the node is stopping")),
                page = self.next_page(time) => page,
            };
            // The client asks again at once, and gets the error with its status.
            let page = page.unwrap_or_else(|_| self.empty_page(true));
            Ok::<_, Infallible>(json!(page).to_string())
        });
        let kind = [(header::CONTENT_TYPE, "application/json")];
        (download::PRIVATE, kind, Body::from_stream(body)).into_response()
    }

    fn stream(self, first: Bytes) -> Response {
        let backend = self.state.backend.clone();
        let later = unfold(self, |mut waiting| async move {
            let from = waiting.reader.cursor().clone();
            let page = waiting.next_page(KEEP_ALIVE_INTERVAL).await.ok()?;
            Some((frames(from, &page), waiting))
        });
        event_stream(backend.clone(), first, later)
    }
}

/// A server-sent event for each fact of the page after `cursor`. The last frame has no data: it keeps the connection
/// alive, and moves the client's cursor past the facts that were skipped.
fn frames(mut cursor: Cursor, page: &FactPage) -> Bytes {
    let mut frames = String::new();
    for fact in &page.facts {
        cursor.pass(ShardId(fact.shard), fact.number);
        frames.push_str(&format!("id: {cursor}\ndata: {}\n\n", json!(fact)));
    }
    frames.push_str(&format!("id: {}\n\n", page.next));
    frames.into()
}
