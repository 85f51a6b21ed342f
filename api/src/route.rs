//! A row of the route table, and the rules that its properties have to satisfy together.

use api_types::problem::Problem;
use axum::Json;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodFilter, MethodRouter, on};
use back_office::body_rights::BodyRight;
use base::load_class::LoadClass;
use futures::future::BoxFuture;
use http::{Method, StatusCode};
use serde::Serialize;

use crate::AppState;
use crate::arguments::Arguments;
use crate::auth::access::Access;
use crate::bodies::BodyRule;
use crate::domains::DomainRule;
use crate::scope::EventScope;

/// A route of the public HTTP API.
#[derive(Clone)]
pub struct Route {
    /// Label in metrics, logs and traces, and `operationId` in the OpenAPI document. Unique.
    pub name: &'static str,
    /// `GET` routes answer `HEAD` as well.
    pub method: Method,
    /// With parameters in braces: `/api/v1/events/{id}`.
    pub path: &'static str,
    pub class: LoadClass,
    pub access: Access,
    /// The manual's text about the right that a member of a house needs; the service enforces it. Empty if organizers
    /// have no access.
    pub member_right: &'static str,
    pub scope: EventScope,
    pub domain: DomainRule,
    pub key: KeyRule,
    pub body: BodyRule,
    /// Whether its body is a file, and not JSON.
    pub has_file: bool,
    /// A front answers it from its cache of the core nodes' responses (ADR 0100).
    pub is_cached: bool,
    pub(crate) handler: Handler,
}

/// How a route recognizes a repeated `Idempotency-Key` (ADR 0085).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyRule {
    /// [`crate::idempotency::run`] binds the key to its first request. For a `POST` with which a signed-in caller
    /// changes something.
    Bound,
    /// The route's own log entries recognize a repetition. For a running sale and the doors, which must not wait for
    /// the system group.
    Ledger,
    /// For all other routes.
    Unbound,
}

#[derive(Clone, Copy)]
pub(crate) enum Handler {
    /// All of these have the same type, so axum's generic code is compiled once for them.
    Generated(fn(Arguments, Body) -> BoxFuture<'static, Result<Response, Problem>>),
    /// An axum handler of [`crate::sale`].
    Sale(fn(MethodFilter) -> MethodRouter<AppState>),
}

impl Route {
    /// Evaluated by the compiler for each row.
    pub(crate) const fn checked(self) -> Self {
        let has_roles = matches!(self.access, Access::Roles(_));
        let is_signed_in_post = matches!(self.method, Method::POST) && has_roles;
        match self.key {
            KeyRule::Bound | KeyRule::Ledger => assert!(
                is_signed_in_post,
                "only a POST of a signed-in caller has a key: use `key: Unbound`"
            ),
            KeyRule::Unbound => assert!(
                !is_signed_in_post || matches!(self.class, LoadClass::Browse | LoadClass::Poll),
                "a POST with which a signed-in caller changes something needs `key: Bound`"
            ),
        }
        assert!(
            self.access.admits_organizers() != self.member_right.is_empty(),
            "`access` is followed by the members' right if, and only if, it admits organizers"
        );
        assert!(
            has_roles || self.body.right.is_none(),
            "a large body needs a signed-in caller, whose right is checked before it is read"
        );
        assert!(
            !matches!(self.body.right, Some(BodyRight::Event(_))) || matches!(self.scope, EventScope::Event),
            "the right `Event` of a body needs `scope: Event`; use `AnyEvent`"
        );
        assert!(
            !self.is_cached || matches!((&self.method, self.access), (&Method::GET, Access::Public)),
            "only a GET with `access: Public` can be `cached`"
        );
        assert!(
            self.domain.fits(self.path),
            "`domain` is `Absent`, or names the event, order or ticket if, and only if, the path has its id"
        );
        self
    }

    /// The route's handler, without middleware.
    pub(crate) fn method_router(&self) -> MethodRouter<AppState> {
        let method = MethodFilter::try_from(self.method.clone()).expect("a standard method");
        match self.handler {
            Handler::Sale(handler) => handler(method),
            Handler::Generated(handler) => on(
                method,
                move |State(live): State<AppState>, request: Request| async move {
                    let (parts, body) = request.into_parts();
                    handler(Arguments::new(parts, &live).await, body).await
                },
            ),
        }
    }
}

pub(crate) fn json_response<T: Serialize>(status: u16, answer: T) -> Response {
    with_status(status, Json(answer).into_response())
}

pub(crate) fn empty_response(status: u16, answer: ()) -> Response {
    with_status(status, answer.into_response())
}

fn with_status(status: u16, response: Response) -> Response {
    // An answer that cannot be serialized keeps its status 500.
    if !response.status().is_success() {
        return response;
    }
    let status = StatusCode::from_u16(status).expect("rows have valid statuses");
    (status, response).into_response()
}
