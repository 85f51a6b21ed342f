//! Calls the busiest routes without axum's router, which clones and boxes several services for each request.
//!
//! Guard, extractors and handlers are those of the router. Only requests in their usual form are taken, so the router
//! still answers other methods, escaped paths and malformed ids.
//!
//! `api/tests/direct_routes.rs` compares both ways. Cheaper layers within axum would keep its matching and boxing, and
//! an own HTTP parser would gain little: hyper takes less than a tenth of a reservation.

use std::convert::Infallible;
use std::mem::take;
use std::sync::Arc;

use api_types::problem::Problem;
use axum::extract::{FromRequest, FromRequestParts, Request};
use axum::response::Response;
use catalogue::text;
use futures::FutureExt;
use futures::future::BoxFuture;
use http::Method;
use http::request::Parts;
use tower::{Layer, ServiceExt, service_fn};
use tower_http::cors::CorsLayer;

use super::{QUEUE_DOCUMENT, holds, queue};
use crate::endpoint::Endpoint;
use crate::extract::PathText;
use crate::guard::Guard;
use crate::{AppState, State, cors, front_routes, table};

const ID: &str = "{id}";
/// Index of [`ID`] among the segments of a path.
const ID_SEGMENT: usize = 4;

/// The routes that do not need the router.
pub struct DirectRoutes {
    routes: Vec<DirectRoute>,
    cors: Option<CorsLayer>,
}

struct DirectRoute {
    method: Method,
    /// The path up to its id, or all of it.
    prefix: String,
    /// The path after its id; `None` if it has none.
    suffix: Option<String>,
    guard: Arc<Guard>,
    start: Start,
}

type Start = fn(Arc<Guard>, Request) -> BoxFuture<'static, Response>;

impl DirectRoutes {
    pub fn new(state: &AppState) -> Self {
        let routes = table::all().filter_map(|route| {
            let start: Start = match route.name {
                "reserve" => start::<Reserve>,
                "order_cancel" => start::<Cancel>,
                "queue_join" => start::<Join>,
                "queue_status" => start::<Status>,
                QUEUE_DOCUMENT => start::<Document>,
                _ => return None,
            };
            let mut parts = route.path.split(ID).map(str::to_owned);
            Some(DirectRoute {
                method: route.method.clone(),
                prefix: parts.next()?,
                suffix: parts.next(),
                guard: Guard::of(state, route),
                start,
            })
        });
        Self {
            routes: routes.collect(),
            cors: cors::layer(&state.config.allowed_origins),
        }
    }

    /// Takes a request out of `request` and starts to answer it. `None` leaves the request to the router.
    pub fn take(&self, request: &mut Request) -> Option<BoxFuture<'static, Response>> {
        let route = self.routes.iter().find(|route| route.matches(request))?;
        let (guard, start, request) = (route.guard.clone(), route.start, take(request));
        let Some(cors) = &self.cors else {
            return Some(start(guard, request));
        };
        let answer = move |request| start(guard.clone(), request).map(Ok::<_, Infallible>);
        let answered = cors.layer(service_fn(answer)).oneshot(request);
        Some(answered.map(|Ok(response)| response).boxed())
    }
}

impl DirectRoute {
    fn matches(&self, request: &Request) -> bool {
        let rest = request.uri().path().strip_prefix(&*self.prefix);
        let Some(rest) = rest.filter(|_| *request.method() == self.method) else {
            return false;
        };
        match &self.suffix {
            Some(suffix) => rest.strip_suffix(&**suffix).and_then(text::parse_id).is_some(),
            None => rest.is_empty(),
        }
    }
}

/// Extracts the arguments of a handler in the order of its parameters, as axum does, and calls it.
trait Handler: Default + Send + 'static {
    fn call(live: &AppState, request: Request) -> impl Future<Output = Result<Response, Problem>> + Send;
}

/// A handler with the live state.
struct Bound<'a, H>(&'a AppState, H);

impl<H: Handler> Endpoint for Bound<'_, H> {
    fn call(self, request: Request) -> impl Future<Output = Result<Response, Problem>> + Send {
        H::call(self.0, request)
    }
}

/// Each handler and role has a future of its own, so that none is larger than it needs to be.
fn start<H: Handler>(guard: Arc<Guard>, request: Request) -> BoxFuture<'static, Response> {
    if guard.state.is_front() {
        Box::pin(async move { front_routes::answer(&guard, request, Bound(&guard.state, H::default())).await })
    } else {
        Box::pin(async move { guard.answer(request, None, Bound(&guard.state, H::default())).await })
    }
}

async fn extract<T>(parts: &mut Parts, live: &AppState) -> Result<T, Problem>
where
    T: FromRequestParts<AppState, Rejection = Problem>,
{
    T::from_request_parts(parts, live).await
}

/// [`DirectRoute::matches`] has checked that it needs no decoding.
fn id_in_path(parts: &Parts) -> PathText {
    let id = parts.uri.path().split('/').nth(ID_SEGMENT);
    PathText(id.unwrap_or_default().to_owned())
}

#[derive(Default)]
struct Reserve;

impl Handler for Reserve {
    async fn call(live: &AppState, request: Request) -> Result<Response, Problem> {
        let (mut parts, body) = request.into_parts();
        let state = State::of(&parts, live);
        let caller = extract(&mut parts, live).await?;
        let key = extract(&mut parts, live).await?;
        let json = holds::ReserveBody::from_request(Request::from_parts(parts, body), live).await?;
        holds::reserve(state, caller, key, json).await
    }
}

#[derive(Default)]
struct Cancel;

impl Handler for Cancel {
    async fn call(live: &AppState, request: Request) -> Result<Response, Problem> {
        let (mut parts, _) = request.into_parts();
        let caller = extract(&mut parts, live).await?;
        holds::order_cancel(State::of(&parts, live), caller, id_in_path(&parts)).await
    }
}

#[derive(Default)]
struct Join;

impl Handler for Join {
    async fn call(live: &AppState, request: Request) -> Result<Response, Problem> {
        let (mut parts, _) = request.into_parts();
        let caller = extract(&mut parts, live).await?;
        let query = extract(&mut parts, live).await?;
        queue::queue_join(State::of(&parts, live), caller, parts.headers, query).await
    }
}

#[derive(Default)]
struct Status;

impl Handler for Status {
    async fn call(live: &AppState, request: Request) -> Result<Response, Problem> {
        let (parts, _) = request.into_parts();
        queue::queue_status(State::of(&parts, live), parts.headers).await
    }
}

#[derive(Default)]
struct Document;

impl Handler for Document {
    async fn call(live: &AppState, request: Request) -> Result<Response, Problem> {
        let (parts, _) = request.into_parts();
        queue::queue_document(State::of(&parts, live), id_in_path(&parts)).await
    }
}
