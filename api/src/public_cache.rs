//! Cache of responses that are the same for all clients, such as pictures (ADR 0100).
//!
//! Invariants: a stored response depends only on its key, because its request has lost all cookies, tokens and
//! preferences. One request at a time fetches a key. A body counts towards the memory until its last client has
//! received it, and equal large bodies count once, so that clients who do not read cannot fill the memory with copies
//! of one picture.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use api_types::problem::{Code, Problem};
use axum::body::{HttpBody, to_bytes};
use axum::extract::Request;
use axum::response::Response;
use base::config::domains::Domain;
use bytes::Bytes;
use http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use people::HouseId;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{Instant, timeout};

use crate::clients::identifying_headers;
use crate::{extract, gzip, request_id};

const CACHE_BYTES_MAX: usize = 64 << 20;
/// The list of 10,000 events has about 5 MB.
const RESPONSE_BYTES_MAX: usize = 16 << 20;
/// What a key counts besides its text and its body.
const SLOT_BYTES: usize = 4 << 10;
/// Smaller bodies fit into a socket's buffer, so a client cannot keep them.
const LARGE_BYTES_MIN: usize = 64 << 10;
/// A response with at least this `max-age` is a file: it can be deleted, but it does not change.
const FILE_MAX_AGE_S_MIN: u64 = 86_400;
const FILE_LIFETIME_S: u64 = 300;
const OTHER_LIFETIME_S: u64 = 1;
/// How long a request waits for those that fetch its key.
const WAIT_MAX: Duration = Duration::from_secs(5);

pub struct PublicCache {
    /// In bytes.
    memory: Arc<Semaphore>,
    /// With the time of their last use.
    slots: Mutex<BTreeMap<Key, (Instant, Arc<Slot>)>>,
    large_bodies: Mutex<Vec<Weak<CountedBody>>>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    /// The house of the [`Domain`] in the request's extensions.
    house: Option<HouseId>,
    /// Path and query.
    target: String,
    /// `None` without `Accept-Encoding`, which leaves the choice to the route.
    accepts_gzip: Option<bool>,
}

struct Slot {
    stored: Mutex<Option<Stored>>,
    fetching: tokio::sync::Mutex<()>,
    _memory: OwnedSemaphorePermit,
}

struct Stored {
    until: Instant,
    headers: HeaderMap,
    body: Bytes,
}

struct CountedBody {
    bytes: Bytes,
    _memory: OwnedSemaphorePermit,
}

struct SharedBody(Arc<CountedBody>);

impl AsRef<[u8]> for SharedBody {
    fn as_ref(&self) -> &[u8] {
        &self.0.bytes
    }
}

impl Default for PublicCache {
    fn default() -> Self {
        Self {
            memory: Arc::new(Semaphore::new(CACHE_BYTES_MAX)),
            slots: Mutex::default(),
            large_bodies: Mutex::default(),
        }
    }
}

impl PublicCache {
    /// The stored response to a GET or HEAD, or else that of `fetch`, which is stored if it has the status 200 and is
    /// `public`. Only for routes that ignore who asks, and in which language.
    ///
    /// # Errors
    /// Those of `fetch`; `OVERLOADED` if other requests for the same key take too long; `NOT_READY` if the body breaks
    /// off.
    pub async fn get<F: Future<Output = Result<Response, Problem>>>(
        &self,
        request: Request,
        fetch: impl FnOnce(Request) -> F,
    ) -> Result<Response, Problem> {
        let is_read = matches!(*request.method(), Method::GET | Method::HEAD);
        let Some(slot) = is_read.then(|| self.slot(Key::of(&request))).flatten() else {
            return fetch(request).await;
        };
        if let Some(response) = slot.fresh() {
            return Ok(response);
        }
        let slow = |_| Problem::new(Code::OVERLOADED, "this node is busy; try again shortly");
        let _fetching = timeout(WAIT_MAX, slot.fetching.lock()).await.map_err(slow)?;
        if let Some(response) = slot.fresh() {
            return Ok(response);
        }
        *lock(&slot.stored) = None;
        self.store(&slot, fetch(anonymous(request)).await?).await
    }

    /// `None` without memory.
    fn slot(&self, key: Key) -> Option<Arc<Slot>> {
        let mut slots = lock(&self.slots);
        if let Some((used, slot)) = slots.get_mut(&key) {
            *used = Instant::now();
            return Some(slot.clone());
        }
        let slot = Arc::new(Slot {
            stored: Mutex::default(),
            fetching: tokio::sync::Mutex::default(),
            _memory: self.reserve(&mut slots, SLOT_BYTES + key.target.len())?,
        });
        slots.insert(key, (Instant::now(), slot.clone()));
        Some(slot)
    }

    /// Drops the less recently used half of the slots until there is room. `None` if running requests have all of it.
    fn reserve(&self, slots: &mut BTreeMap<Key, (Instant, Arc<Slot>)>, bytes: usize) -> Option<OwnedSemaphorePermit> {
        let bytes = u32::try_from(bytes).ok()?;
        loop {
            if let Ok(memory) = self.memory.clone().try_acquire_many_owned(bytes) {
                return Some(memory);
            }
            let mut uses: Vec<Instant> = slots.values().map(|(used, _)| *used).collect();
            let middle = uses.len().checked_sub(1)? / 2;
            let (_, median, _) = uses.select_nth_unstable(middle);
            slots.retain(|_, (used, _)| *used > *median);
        }
    }

    /// A response that cannot be stored is passed on unread.
    async fn store(&self, slot: &Slot, response: Response) -> Result<Response, Problem> {
        let Some((lifetime, length)) = lifetime(&response).zip(length(&response)) else {
            return Ok(response);
        };
        let Some(memory) = self.reserve(&mut lock(&self.slots), length) else {
            return Ok(response);
        };
        let (parts, body) = response.into_parts();
        let broken = |_| Problem::new(Code::NOT_READY, "the answer was incomplete; try again");
        // A copy, because a buffer can be larger than its content.
        let bytes = Bytes::copy_from_slice(&to_bytes(body, length).await.map_err(broken)?);
        let body = self.share(CountedBody { bytes, _memory: memory });
        let mut headers = parts.headers.clone();
        // These describe the request that has fetched it.
        headers.remove(request_id::HEADER);
        headers.remove("ratelimit");
        headers.remove("ratelimit-policy");
        *lock(&slot.stored) = Some(Stored {
            until: Instant::now() + lifetime,
            headers,
            body: body.clone(),
        });
        Ok(Response::from_parts(parts, body.into()))
    }

    /// An equal body that is in memory already, or else this one.
    fn share(&self, body: CountedBody) -> Bytes {
        let mut body = Arc::new(body);
        if body.bytes.len() >= LARGE_BYTES_MIN {
            let mut known = lock(&self.large_bodies);
            known.retain(|it| it.strong_count() > 0);
            let mut alive = known.iter().filter_map(Weak::upgrade);
            match alive.find(|it| it.bytes == body.bytes) {
                Some(equal) => body = equal,
                None => known.push(Arc::downgrade(&body)),
            }
        }
        Bytes::from_owner(SharedBody(body))
    }
}

impl Key {
    fn of(request: &Request) -> Self {
        let (target, headers) = (request.uri().path_and_query(), request.headers());
        let has_preference = headers.contains_key(header::ACCEPT_ENCODING);
        Self {
            house: request.extensions().get::<Arc<Domain>>().map(|domain| domain.house),
            target: target.map_or("", |target| target.as_str()).to_owned(),
            accepts_gzip: has_preference.then(|| gzip::is_accepted(headers)),
        }
    }
}

impl Slot {
    fn fresh(&self) -> Option<Response> {
        let stored = lock(&self.stored);
        let stored = stored.as_ref().filter(|it| Instant::now() < it.until)?;
        let mut response = Response::new(stored.body.clone().into());
        *response.headers_mut() = stored.headers.clone();
        Some(response)
    }
}

/// A GET with only the key of a request, and the headers that limits and logs need.
fn anonymous(mut request: Request) -> Request {
    let Key {
        house, accepts_gzip, ..
    } = Key::of(&request);
    let mut headers = identifying_headers(request.headers());
    if let Some(host) = house.and(request.headers().get(header::HOST)) {
        headers.insert(header::HOST, host.clone());
    }
    if let Some(accepts_gzip) = accepts_gzip {
        let coding = if accepts_gzip { "gzip" } else { "identity" };
        headers.insert(header::ACCEPT_ENCODING, HeaderValue::from_static(coding));
    }
    *request.headers_mut() = headers;
    *request.method_mut() = Method::GET;
    request
}

/// `None` if a response must not be stored.
fn lifetime(response: &Response) -> Option<Duration> {
    let headers = response.headers();
    let caching = headers.get(header::CACHE_CONTROL)?.to_str().ok()?;
    let max_age_s = caching.strip_prefix("public, max-age=")?.split(',').next();
    let seconds = match max_age_s?.parse().ok()? {
        FILE_MAX_AGE_S_MIN.. => FILE_LIFETIME_S,
        max_age_s => OTHER_LIFETIME_S.min(max_age_s),
    };
    let is_shared = response.status() == StatusCode::OK && !headers.contains_key(header::SET_COOKIE);
    is_shared.then(|| Duration::from_secs(seconds))
}

/// `None` for a stream, and for a body that is too large.
fn length(response: &Response) -> Option<usize> {
    let known = response.body().size_hint().exact();
    let length = known.or_else(|| extract::announced_length(response.headers()))?;
    let length = usize::try_from(length).ok();
    length.filter(|length| *length <= RESPONSE_BYTES_MAX)
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
