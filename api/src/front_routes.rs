//! The routes on a front node (ADR 0100). It answers those of [`crate::sale`] from its views, and forwards all others.
//!
//! ```text
//! request ─► of a buyer, for a sale's route? ── no ───────────────────────────────────► core node
//!               └─ yes ─► guard ─► handler ─► needs a replica, or an event without a view? ─┘
//! ```
//!
//! A handler reports `NO_REPLICA` or `EVENT_UNKNOWN` before it has changed anything, or after a change that can be repeated.

use api_types::problem::{Code, Problem};
use axum::body::Body;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use services::auth::Role;
use services::auth::key::PREFIX;
use services::input::BODY_BYTES_MAX;
use tokio::time::Instant;
use utoipa_axum::router::{UtoipaMethodRouter, UtoipaMethodRouterExt};

use crate::auth::access::Access;
use crate::auth::bearer;
use crate::event_stream::accepts_events;
use crate::front::{EventList, Front};
use crate::guard::{self, Guard};
use crate::sale::{EVENTS_LIST, list_response};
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
        let client = self
            .clients
            .apparent(request.extensions(), request.headers());
        let (front, is_write) = (self.front(), !request.method().is_safe());
        let response = front.cores.forward(request, client).await;
        if is_write {
            front.writes.record(Instant::now());
        }
        response
    }

    fn front(&self) -> &Front {
        self.front.as_ref().expect("only a front node forwards")
    }

    /// Whether a front can authenticate the sender, or refuse them. Keys and the sessions of staff are in the state.
    fn is_checked_by_token(&self, request: &Request) -> bool {
        let Ok(token) = bearer(request.headers()) else {
            return true;
        };
        let is_staff = || {
            let caller = self.identities.verify(token, self.backend.now());
            caller.is_ok_and(|caller| caller.role != Role::Buyer)
        };
        !token.starts_with(PREFIX) && !is_staff()
    }
}

/// A route that a front answers with the response of a core node.
pub(crate) fn forwarded(
    state: &AppState,
    handler: UtoipaMethodRouter<AppState>,
) -> UtoipaMethodRouter<AppState> {
    let forward = |State(state): State<AppState>, request, _: Next| async move {
        state.forward(request).await
    };
    handler.layer(from_fn_with_state(state.clone(), forward))
}

/// A route of the sale, with its guard.
pub(crate) fn from_views(
    guard: Guard,
    handler: UtoipaMethodRouter<AppState>,
) -> UtoipaMethodRouter<AppState> {
    handler
        .layer(from_fn_with_state(guard.clone(), answer_or_forward))
        .layer(from_fn_with_state(guard, admit))
}

async fn admit(State(guard): State<Guard>, request: Request, next: Next) -> Response {
    match matches!(guard.access, Access::Roles(_)) && !guard.state.is_checked_by_token(&request) {
        true => Box::pin(guard.state.forward(request)).await,
        false => guard::run(State(guard), request, next).await,
    }
}

async fn answer_or_forward(
    State(guard): State<Guard>,
    request: Request,
    next: Next,
) -> Result<Response, Problem> {
    let (state, front) = (&guard.state, guard.state.front());
    if !guard.has_method(request.method()) {
        return Ok(next.run(request).await);
    }
    let is_read = request.method().is_safe();
    // A stream would stay at the core node.
    if is_read && !accepts_events(request.headers()) && front.writes.claim_read(Instant::now()) {
        return Box::pin(state.try_forward(request)).await;
    }
    if guard.route == EVENTS_LIST {
        let forward = |request| Box::pin(state.try_forward(request));
        let list = front
            .event_lists
            .get(request, state.config.limits.deadline, forward);
        return Ok(match Box::pin(list).await? {
            EventList::Json(list) => list_response(list),
            EventList::Refused(response) => response,
        });
    }
    let (parts, body) = request.into_parts();
    let body = match is_read {
        true => bytes::Bytes::new(),
        false => extract::bytes(&parts.headers, body, BODY_BYTES_MAX).await?,
    };
    let copy = Request::from_parts(parts.clone(), Body::from(body.clone()));
    let mut response = next.run(copy).await;
    let Some(problem) = Problem::take_from(&mut response) else {
        if !is_read {
            front.writes.record(Instant::now());
        }
        return Ok(response);
    };
    let is_for_core = match problem.code() {
        Code::NO_REPLICA | Code::EVENT_UNKNOWN => true,
        Code::NOT_ADMITTED_YET => front.writes.claim_read(Instant::now()),
        _ => false,
    };
    match is_for_core {
        true => Box::pin(state.try_forward(Request::from_parts(parts, Body::from(body)))).await,
        false => Ok(problem.into_response()),
    }
}
