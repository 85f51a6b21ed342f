//! The middleware around every route: request id, load shedding, access check, error documents, panics,
//! metrics, tracing.
//!
//! Under overload, requests are refused in a fixed order (P9): browsing first, then polling, joining and
//! reserving. Payments and refunds are never shed. Webhooks have a limit of their own, because they are sent without
//! proof of identity: half-sent ones must not take the place of buyers' requests. Health probes are always answered.

use std::panic::AssertUnwindSafe;
use std::sync::atomic::{AtomicUsize, Ordering};

use api_types::problem::{Code, Problem, disk_full};
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use futures::FutureExt;
use http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use services::auth::{Caller, RequestId, Role};
use services::clients::request_rates::sender_of;
use services::clients::{Budget, Sender};
use services::load_class::LoadClass;
use services::metrics::{Answer, Kind};
use tokio::time::Instant;
use trace::{Span, SpanOutcome, TraceContext};

use crate::auth::access::Access;
use crate::auth::bearer;
use crate::clients::limit::Slot;
use crate::request_id::HEADER;
use crate::sale::QUEUE_DOCUMENT;
use crate::scope::Scope;
use crate::{AppState, extract};

/// What the middleware has to know of a route. It is cloned for every request, so it owns no heap memory.
#[derive(Clone)]
pub struct Guard {
    pub state: AppState,
    /// The route's label in metrics, logs and traces.
    pub route: &'static str,
    pub method: Method,
    pub class: LoadClass,
    pub access: Access,
    pub(crate) scope: Option<Scope>,
}

/// Counts a request until it is dropped.
struct RunningRequest<'a>(&'a AtomicUsize);

impl Drop for RunningRequest<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

impl Guard {
    /// The counter of running requests to which the route belongs, and their limit.
    fn limit(&self) -> (&AtomicUsize, usize) {
        let limits = &self.state.config.limits;
        match self.class {
            LoadClass::Webhook => (&*self.state.webhooks, limits.webhooks_max),
            _ => (&*self.state.requests, limits.requests_max),
        }
    }

    /// Everything that can refuse a request before its handler runs. The slot counts the request for its client.
    fn check(
        &self,
        request: &mut Request,
        running: usize,
        id: &str,
        started: Instant,
    ) -> Result<(Option<Slot>, Option<Budget>), Problem> {
        self.check_load(running)?;
        let client = match self.class {
            LoadClass::Probe => None,
            _ => {
                let clients = &self.state.clients;
                clients.begin_request(request.extensions(), request.headers())?
            }
        };
        if self.class.is_new_demand() && !self.state.backend.has_disk_space() {
            return Err(disk_full());
        }
        self.check_access(request, id)?;
        let budget = self.count_request(request, started)?;
        if request.method() == Method::POST {
            extract::idempotency_key(request.headers())?;
        }
        Ok((client, budget))
    }

    /// Whether the request asks for the queue document of a live event. That of an archived one would load its file.
    fn is_poll(&self, request: &Request) -> bool {
        let is_live = |scope: Scope| scope.names_live_event(&self.state, request.uri().path());
        self.route == QUEUE_DOCUMENT && self.scope.is_some_and(is_live)
    }

    /// Counts the request towards its sender's budget.
    fn count_request(
        &self,
        request: &Request,
        started: Instant,
    ) -> Result<Option<Budget>, Problem> {
        let identified = match (request.extensions().get::<Caller>(), self.access) {
            (Some(caller), _) => Some(sender_of(caller)),
            (None, Access::DevelopmentOnly) => return Ok(None),
            // The polls of a crowd behind one network must not use up the budget with which its people sign in.
            (None, Access::Public) if self.is_poll(request) => return Ok(None),
            // The handler verifies the token. A forged one has a budget of refusals.
            (None, Access::QueueToken) => {
                let token = bearer(request.headers()).ok();
                token.map(|token| Sender::Person(token_number(token)))
            }
            (None, _) => None,
        };
        let state = &self.state;
        let now_us = started.duration_since(state.started).as_micros() as u64;
        let sent = (request.extensions(), request.headers());
        state
            .clients
            .count_request(identified, self.class, sent, now_us)
    }

    fn check_load(&self, running: usize) -> Result<(), Problem> {
        let Some((kind, percent)) = self.class.shed_at() else {
            return Ok(());
        };
        if running < self.limit().1 * percent / 100 {
            return Ok(());
        }
        self.state.metrics.shed.get_or_create(&Kind { kind }).inc();
        let detail = "this node is busy; try again shortly";
        Err(Problem::new(Code::OVERLOADED, detail))
    }

    /// Authenticates the caller where the access rule asks for a role, and leaves the caller to the handler's
    /// extractors.
    fn check_access(&self, request: &mut Request, id: &str) -> Result<(), Problem> {
        let Access::Roles(roles) = self.access else {
            return Ok(());
        };
        if !self.has_method(request.method()) {
            return Ok(());
        }
        let caller = self.state.present_caller(request.headers())?;
        if !roles.contains(&caller.role) {
            let names: Vec<_> = roles.iter().map(|role| role.name()).collect();
            let detail = format!("this needs the role {}", names.join(" or "));
            return Err(Problem::new(Code::FORBIDDEN, detail));
        }
        request.extensions_mut().insert(caller);
        // Only what other roles do is written to the audit log.
        if caller.role != Role::Buyer {
            request.extensions_mut().insert(RequestId(id.to_owned()));
        }
        Ok(())
    }

    /// The router answers a method that the route does not have with status 405.
    pub(crate) fn has_method(&self, method: &Method) -> bool {
        *method == self.method || (method == Method::HEAD && self.method == Method::GET)
    }

    /// Runs the handler, in the archive if the request names an archived event.
    async fn handle(&self, request: Request, next: Next) -> Response {
        let has_archives = !self.state.is_front();
        match self
            .scope
            .filter(|_| has_archives && self.has_method(request.method()))
        {
            Some(scope) => {
                let scoped = Box::pin(scope.run(&self.state, request, next));
                scoped.await.into_response()
            }
            None => next.run(request).await,
        }
    }

    /// Continues the caller's trace (header `traceparent`, W3C Trace Context).
    fn begin_span(&self, headers: &HeaderMap) -> Option<Span> {
        let cause = TraceContext::parse(headers.get("traceparent")?.to_str().ok()?)?;
        let now_ms = self.state.backend.now().0;
        let salt = self.state.request_ids.next();
        Some(Span::begin(cause, self.route, salt, now_ms))
    }
}

/// The middleware.
pub async fn run(State(guard): State<Guard>, mut request: Request, next: Next) -> Response {
    let (state, route) = (&guard.state, guard.route);
    let started = Instant::now();
    let id = state.request_ids.of(request.headers());
    let (counter, _) = guard.limit();
    let running = counter.fetch_add(1, Ordering::Relaxed);
    let _running = RunningRequest(counter);
    let span = guard.begin_span(request.headers());
    let trace = span.as_ref().map(Span::context);
    let mut budget = None;
    let answered = match guard.check(&mut request, running, &id, started) {
        Ok((_client, counted)) => {
            budget = counted;
            AssertUnwindSafe(trace::within(trace, guard.handle(request, next)))
                .catch_unwind()
                .await
                .unwrap_or_else(|_| {
                    state.metrics.panics.inc();
                    tracing::error!(request = id, route, "a handler panicked");
                    Problem::new(Code::INTERNAL, "the request failed").into_response()
                })
        }
        Err(problem) => problem.into_response(),
    };
    let mut response = render_problem(state, answered, &id);
    if let Ok(value) = HeaderValue::from_str(&id) {
        // A forwarded request has the id that the core node has logged.
        response.headers_mut().entry(HEADER).or_insert(value);
    }
    if let Some(budget) = budget {
        response.headers_mut().extend(budget.headers());
    }
    let status = response.status().as_u16();
    let answer = Answer { route, status };
    state.metrics.answers.get_or_create(&answer).inc();
    let took = started.elapsed();
    state.metrics.observe_duration(route, took);
    let trace = trace.map(|trace| trace.id());
    tracing::debug!(request = id, trace, route, status, "answered");
    if let Some(span) = span {
        let done = SpanOutcome {
            status,
            failed: status >= 500,
            ..SpanOutcome::default()
        };
        span.end(took, done);
    }
    response
}

/// Tells queue tokens apart. Their last bytes are a signature, which has no pattern.
fn token_number(token: &str) -> u128 {
    let end = token.as_bytes().iter().rev().take(16);
    end.fold(0, |number, byte| number << 8 | u128::from(*byte))
}

/// Writes the document of a refusal: the handler's, or the router's own status 405.
fn render_problem(state: &AppState, mut response: Response, id: &str) -> Response {
    let wrong_method = response.status() == StatusCode::METHOD_NOT_ALLOWED;
    let problem = Problem::take_from(&mut response).or_else(|| {
        wrong_method.then(|| Problem::new(Code::METHOD_NOT_ALLOWED, "see the Allow header"))
    });
    let Some(problem) = problem else {
        return response;
    };
    let kind = problem.code().error;
    let refusals = &state.metrics.refusals;
    refusals.get_or_create(&Kind { kind }).inc();
    let mut rendered = problem.render(id);
    if let Some(allow) = response.headers_mut().remove(header::ALLOW) {
        rendered.headers_mut().insert(header::ALLOW, allow);
    }
    rendered
}

/// Answers paths that have no route.
pub async fn unknown() -> Problem {
    Problem::new(Code::NOT_FOUND, "see /openapi.json")
}
