//! A front's cache of the list of events. It has views of few events, so core nodes make the list.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use api_types::problem::{Code, Problem};
use axum::body::to_bytes;
use axum::extract::Request;
use axum::response::Response;
use bytes::Bytes;
use http::{Method, StatusCode};
use tokio::time::Instant;

const KEPT_FOR: Duration = Duration::from_secs(1);
const QUERIES_MAX: usize = 64;
const LIST_BYTES_MAX: usize = 64 << 20;

/// Locked while a core node is asked, so that the requests that arrive meanwhile share its answer.
type Slot = tokio::sync::Mutex<Option<(Instant, Bytes)>>;

pub(crate) enum EventList {
    Json(Bytes),
    /// The core node's answer.
    Refused(Response),
}

/// The lists by their query string.
#[derive(Default)]
pub(crate) struct EventLists(Mutex<BTreeMap<String, Arc<Slot>>>);

impl EventLists {
    /// `forward` gets the answer of a core node.
    pub(crate) async fn get<F: Future<Output = Result<Response, Problem>>>(
        &self,
        mut request: Request,
        deadline: Duration,
        forward: impl FnOnce(Request) -> F,
    ) -> Result<EventList, Problem> {
        let slot = self.slot(request.uri().query().unwrap_or_default());
        let shared = tokio::time::timeout(deadline, slot.lock()).await;
        let slow = |_| Problem::new(Code::OVERLOADED, "the list of events is not available now");
        let mut known = shared.map_err(slow)?;
        if let Some((at, list)) = &*known
            && at.elapsed() < KEPT_FOR
        {
            return Ok(EventList::Json(list.clone()));
        }
        *request.method_mut() = Method::GET;
        let response = forward(request).await?;
        if response.status() != StatusCode::OK {
            return Ok(EventList::Refused(response));
        }
        let list = to_bytes(response.into_body(), LIST_BYTES_MAX).await;
        let list = list.map_err(|error| Problem::new(Code::NOT_READY, error.to_string()))?;
        *known = Some((Instant::now(), list.clone()));
        Ok(EventList::Json(list))
    }

    fn slot(&self, query: &str) -> Arc<Slot> {
        let mut slots = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if slots.len() >= QUERIES_MAX && !slots.contains_key(query) {
            slots.clear();
        }
        slots.entry(query.to_owned()).or_default().clone()
    }
}
