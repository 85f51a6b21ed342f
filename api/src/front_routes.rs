//! The routes on a front node (ADR 0100). It answers those of [`crate::sale`] from its views, keeps the public answers
//! of a few that many visitors call, and forwards all others.
//!
//! ```text
//! request ─► of a buyer, for a sale's route? ── no ───────────────────────────────────► core node
//!               └─ yes ─► guard ─► handler ─► needs a replica, or an event without a view? ─┘
//! ```
//!
//! A handler reports `NO_REPLICA` or `EVENT_UNKNOWN` before it has changed anything, or after a change that can be
//! repeated.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use axum::body::Body;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::routing::MethodRouter;
use base::identity::key::PREFIX;
use base::identity::{Caller, Role};
use tokio::time::Instant;

use crate::auth::access::Access;
use crate::auth::bearer;
use crate::endpoint::Endpoint;
use crate::event_stream::accepts_events;
use crate::front::Front;
use crate::front::recent_writes::changes_views;
use crate::guard::Guard;
use crate::{AppState, extract};

impl AppState {
    /// Returns the answer of a core node.
    ///
    /// # Panics
    /// If this node is no front.
    pub async fn forward(&self, request: Request) -> Response {
        let id = self.request_id(request.headers());
        let forwarded = self.try_forward(request).await;
        forwarded.unwrap_or_else(|problem| problem.render(&id))
    }

    /// As [`Self::forward`], for callers that render the error themselves.
    pub async fn try_forward(&self, request: Request) -> Result<Response, Problem> {
        let client = self.clients.apparent(request.extensions(), request.headers());
        let (front, is_write) = (self.front(), changes_views(&request));
        let response = front.cores.forward(request, client).await;
        if is_write {
            front.writes.record(Instant::now());
        }
        response
    }

    fn front(&self) -> &Front {
        self.front.as_ref().expect("only a front node forwards")
    }

    fn sender_at_front(&self, request: &Request) -> SenderAtFront {
        let Ok(token) = bearer(request.headers()) else {
            return SenderAtFront::Unverified;
        };
        if token.starts_with(PREFIX) {
            return SenderAtFront::KnownToCores;
        }
        match self.caller(request.headers()) {
            Ok(caller) if caller.role == Role::Buyer => self
                .unless_signed_out(caller)
                .map_or(SenderAtFront::Unverified, SenderAtFront::Buyer),
            Ok(_) => SenderAtFront::KnownToCores,
            Err(_) => SenderAtFront::Unverified,
        }
    }
}

enum SenderAtFront {
    Buyer(Caller),
    /// API keys and the sessions of staff are in the state.
    KnownToCores,
    /// The guard refuses the request.
    Unverified,
}

/// A route that a front answers with the response of a core node.
pub(crate) fn forwarded(state: &AppState, handler: MethodRouter<AppState>) -> MethodRouter<AppState> {
    let forward = |State(state): State<AppState>, request, _: Next| async move { state.forward(request).await };
    handler.layer(from_fn_with_state(state.clone(), forward))
}

/// A route of the sale or a cached one, with its guard.
pub(crate) fn from_views(guard: Arc<Guard>, handler: MethodRouter<AppState>) -> MethodRouter<AppState> {
    let run = |State(guard): State<Arc<Guard>>, request, next: Next| async move { answer(&guard, request, next).await };
    handler.layer(from_fn_with_state(guard, run))
}

/// As [`Guard::answer`], on a front.
pub(crate) async fn answer(guard: &Guard, request: Request, endpoint: impl Endpoint) -> Response {
    let has_roles = matches!(guard.access, Access::Roles(_));
    let buyer = match has_roles.then(|| guard.state.sender_at_front(&request)) {
        Some(SenderAtFront::KnownToCores) => return Box::pin(guard.state.forward(request)).await,
        Some(SenderAtFront::Buyer(buyer)) => Some(buyer),
        Some(SenderAtFront::Unverified) | None => None,
    };
    guard.answer(request, buyer, OrForward { guard, endpoint }).await
}

/// An endpoint whose requests go to a core node if the views cannot answer them.
struct OrForward<'a, E> {
    guard: &'a Guard,
    endpoint: E,
}

impl<E: Endpoint> Endpoint for OrForward<'_, E> {
    async fn call(self, request: Request) -> Result<Response, Problem> {
        let Self { guard, endpoint } = self;
        let (state, front) = (&guard.state, guard.state.front());
        if !guard.has_method(request.method()) {
            return endpoint.call(request).await;
        }
        if guard.is_cached {
            let forward = |request| state.try_forward(request);
            return Box::pin(state.public_cache.get(request, forward)).await;
        }
        let (is_read, is_write) = (request.method().is_safe(), changes_views(&request));
        // A stream would stay at the core node.
        if is_read && !accepts_events(request.headers()) && front.writes.claim_read(Instant::now()) {
            return Box::pin(state.try_forward(request)).await;
        }
        let (parts, body) = request.into_parts();
        let body = if is_read {
            bytes::Bytes::new()
        } else {
            extract::body(&parts, body).await?
        };
        let copy = Request::from_parts(parts.clone(), Body::from(body.clone()));
        let problem = match endpoint.call(copy).await {
            Ok(response) => {
                if is_write {
                    front.writes.record(Instant::now());
                }
                return Ok(response);
            }
            Err(problem) => problem,
        };
        let is_for_core = match problem.code() {
            Code::NO_REPLICA | Code::EVENT_UNKNOWN => true,
            Code::NOT_ADMITTED_YET => front.writes.claim_read(Instant::now()),
            _ => false,
        };
        if is_for_core {
            Box::pin(state.try_forward(Request::from_parts(parts, Body::from(body)))).await
        } else {
            Err(problem)
        }
    }
}
