//! The middleware around every route: request id, load shedding, access check, admission of the body, error documents,
//! panics, metrics, tracing.
//!
//! Under overload, requests are refused in a fixed order (P9): browsing first, then polling, joining and
//! reserving. Payments and refunds are never shed. Webhooks have a limit of their own, because they are sent without
//! proof of identity: half-sent ones must not take the place of buyers' requests. Health probes are always answered.

use std::panic::AssertUnwindSafe;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use api_types::problem::{Code, Problem, disk_full};
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use base::auth::{ChosenHouse, RequestId};
use base::clients::request_rates::sender_of;
use base::clients::{Budget, Sender};
use base::config::domains::Domain;
use base::identity::{Caller, Role};
use base::load_class::LoadClass;
use base::metrics::{Answer, Kind, RouteSeries};
use base::pools::Permit;
use catalogue::Catalogue;
use catalogue::backend::read_catalogue;
use futures::FutureExt;
use http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use people::HouseId;
use tokio::time::Instant;
use trace::{Span, SpanOutcome, TraceContext};

use crate::auth::access::Access;
use crate::auth::{bearer, chosen_house};
use crate::bodies::{self, BodyRule};
use crate::closed::WhileClosed;
use crate::domains::{DomainRule, absent_route};
use crate::endpoint::Endpoint;
use crate::route::Route;
use crate::sale::QUEUE_DOCUMENT;
use crate::scope::Scope;
use crate::{AppState, extract, request_id};

const TRACEPARENT: HeaderName = HeaderName::from_static("traceparent");

/// The checks of one route.
pub struct Guard {
    pub state: AppState,
    /// The route's label in metrics, logs and traces.
    pub route: &'static str,
    method: Method,
    class: LoadClass,
    pub access: Access,
    pub is_cached: bool,
    scope: Option<Scope>,
    domain: DomainRule,
    while_closed: WhileClosed,
    /// `None` for [`BodyRule::SMALL`].
    body: Option<BodyRule>,
    series: RouteSeries,
}

/// A request between its checks and its response.
struct Running<'a> {
    id: HeaderValue,
    started: Instant,
    span: Option<Box<Span>>,
    budget: Option<Budget>,
    /// The house whose domain the request names.
    house: Option<HouseId>,
    staff: Option<Box<StaffRequest>>,
    _counted: RunningRequest<'a>,
}

/// A request of a member, a key or a scanner, which counts towards the shares of their house.
struct StaffRequest {
    state: AppState,
    _counted: Option<Permit>,
}

/// Counts a request until it is dropped.
struct RunningRequest<'a>(&'a AtomicUsize);

impl Drop for RunningRequest<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

impl Guard {
    pub(crate) fn of(state: &AppState, route: &Route) -> Arc<Self> {
        Arc::new(Self {
            method: route.method.clone(),
            access: route.access,
            is_cached: route.is_cached,
            scope: Scope::of(route.scope, route.path),
            domain: route.domain,
            while_closed: WhileClosed::of(route),
            body: route.body.right.map(|_| route.body),
            ..Self::public(state, route.name, route.class)
        })
    }

    /// The guard of a route that is not in the route table.
    pub(crate) fn public(state: &AppState, route: &'static str, class: LoadClass) -> Self {
        Self {
            state: state.clone(),
            route,
            method: Method::GET,
            class,
            access: Access::Public,
            is_cached: false,
            scope: None,
            domain: match class {
                LoadClass::Probe => DomainRule::Shared,
                _ => DomainRule::Absent,
            },
            while_closed: WhileClosed::All,
            body: None,
            series: RouteSeries::default(),
        }
    }

    /// Checks a request, lets `endpoint` answer it, and completes the response. `buyer`: the sender, if the request's
    /// token has been verified already.
    pub(crate) async fn answer(
        &self,
        mut request: Request,
        buyer: Option<Caller>,
        endpoint: impl Endpoint,
    ) -> Response {
        let (mut running, others) = self.begin(request.headers());
        if let Err(problem) = self.check(&mut request, buyer, others, &mut running) {
            return self.finish(running, Err(problem));
        }
        let trace = running.span.as_deref().map(Span::context);
        let answered = {
            // Pinned here, so that the wrappers hold a pointer and not copies of it.
            let handled = pin!(async {
                let state = running.staff.as_ref().map_or(&self.state, |it| &it.state);
                if let Some(house) = running.house
                    && self.has_method(request.method())
                {
                    let id = self.domain.id_in(&request)?;
                    if !Box::pin(self.check_house(house, &id)).await? {
                        return Box::pin(state.try_forward(request)).await;
                    }
                }
                let _memory = if request.method().is_safe() || bodies::is_uncounted(&request) {
                    None
                } else {
                    Box::pin(self.admit_body(&mut request)).await?
                };
                let has_archives = !self.state.is_front();
                match self.scope.filter(|_| has_archives && self.has_method(request.method())) {
                    Some(scope) => scope.run(state, request, endpoint).await,
                    None => endpoint.call(request).await,
                }
            });
            let handled = AssertUnwindSafe(trace::within(trace, handled));
            handled.catch_unwind().await
        };
        let answered = answered.unwrap_or_else(|_| Err(self.report_panic(&running)));
        self.finish(running, answered)
    }

    /// Also returns the number of other requests that run.
    fn begin(&self, headers: &HeaderMap) -> (Running<'_>, usize) {
        let (counter, _) = self.limit();
        let others = counter.fetch_add(1, Ordering::Relaxed);
        let running = Running {
            _counted: RunningRequest(counter),
            started: Instant::now(),
            id: self.state.request_ids.of(headers),
            span: self.begin_span(headers).map(Box::new),
            budget: None,
            house: None,
            staff: None,
        };
        (running, others)
    }

    /// The counter of running requests to which the route belongs, and their limit.
    fn limit(&self) -> (&AtomicUsize, usize) {
        let limits = &self.state.config.limits;
        match self.class {
            LoadClass::Webhook => (&*self.state.webhooks, limits.webhooks_max),
            _ => (&*self.state.requests, limits.requests_max),
        }
    }

    /// Everything that can refuse a request before its handler runs.
    fn check(
        &self,
        request: &mut Request,
        buyer: Option<Caller>,
        others: usize,
        running: &mut Running<'_>,
    ) -> Result<(), Problem> {
        self.check_load(others)?;
        if self.class.is_new_demand() && !self.state.backend.has_disk_space() {
            return Err(disk_full());
        }
        running.house = self.check_domain(request)?;
        self.check_access(request, buyer, &running.id)?;
        let is_closed = || read_catalogue(&*self.state.backend, Catalogue::is_closed);
        self.while_closed.check(request.extensions().get(), is_closed)?;
        let budget = self.count_request(request, running.started)?;
        if request.method() == Method::POST {
            extract::idempotency_key(request.headers())?;
        }
        running.staff = self.begin_for_staff(request)?;
        if let Some(rule) = self.body {
            request.extensions_mut().insert(rule);
        }
        running.budget = budget;
        Ok(())
    }

    /// Returns the house whose domain a request names, and adds the [`Domain`] to the request's extensions.
    fn check_domain(&self, request: &mut Request) -> Result<Option<HouseId>, Problem> {
        let Some(domain) = self.state.domain(request.headers()) else {
            return Ok(None);
        };
        if self.domain == DomainRule::Absent {
            return Err(absent_route());
        }
        request.extensions_mut().insert::<Arc<Domain>>(domain.clone());
        Ok(Some(domain.house))
    }

    /// `false` if a front has to leave the request to a core node. Its cache has only what a core node has checked.
    async fn check_house(&self, house: HouseId, id: &str) -> Result<bool, Problem> {
        match self.domain.check(&self.state, house, id).await {
            Err(problem) if problem.code() == Code::NO_REPLICA && self.state.is_front() => Ok(self.is_cached),
            checked => checked.map(|()| true),
        }
    }

    /// Gives the handler of a request of staff a state with their tenant.
    fn begin_for_staff(&self, request: &mut Request) -> Result<Option<Box<StaffRequest>>, Problem> {
        let sender = sender(request).filter(|(caller, _)| caller.role != Role::Buyer);
        let Some((caller, chosen)) = sender else {
            return Ok(None);
        };
        let live = self.state.core()?;
        let tenant = live.tenant_of(&caller, chosen);
        let _counted = match self.class {
            LoadClass::Pay => None,
            _ => Some(live.pools.staff_requests.try_enter(tenant, 1)?),
        };
        let state = self.state.with_context(live.for_tenant(tenant));
        request.extensions_mut().insert(state.clone());
        Ok(Some(Box::new(StaffRequest { state, _counted })))
    }

    async fn admit_body(&self, request: &mut Request) -> Result<Option<Box<Permit>>, Problem> {
        if !self.has_method(request.method()) {
            return Ok(None);
        }
        let (rule, sender) = (self.body.unwrap_or(BodyRule::SMALL), sender(request));
        let uri = request.uri().clone();
        let event_id = self.scope.map_or("", |scope| scope.event_id(uri.path()));
        let admitted = self.state.admit_body(request, rule, sender, event_id);
        Ok(admitted.await?.map(Box::new))
    }

    /// Whether the request asks for the queue document of a live event. That of an archived one would load its file.
    fn is_poll(&self, request: &Request) -> bool {
        let is_live = |scope: Scope| scope.names_live_event(&self.state, request.uri().path());
        self.route == QUEUE_DOCUMENT && self.scope.is_some_and(is_live)
    }

    /// Counts the request towards its sender's budget.
    fn count_request(&self, request: &Request, started: Instant) -> Result<Option<Budget>, Problem> {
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
        let (extensions, headers) = (request.extensions(), request.headers());
        state
            .clients
            .count_request(identified, self.class, extensions, headers, now_us)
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
    fn check_access(&self, request: &mut Request, buyer: Option<Caller>, id: &HeaderValue) -> Result<(), Problem> {
        let Access::Roles(roles) = self.access else {
            return Ok(());
        };
        if !self.has_method(request.method()) {
            return Ok(());
        }
        let caller = buyer.map_or_else(|| self.state.present_caller(request.headers()), Ok)?;
        if !roles.contains(&caller.role) {
            let names: Vec<_> = roles.iter().map(|role| role.name()).collect();
            let detail = format!("this needs the role {}", names.join(" or "));
            return Err(Problem::new(Code::FORBIDDEN, detail));
        }
        request.extensions_mut().insert(caller);
        // Only what other roles do is written to the audit log.
        if caller.role != Role::Buyer {
            let id = RequestId(request_id::text(id).to_owned());
            request.extensions_mut().insert(id);
        }
        Ok(())
    }

    /// The router answers a method that the route does not have with status 405.
    pub(crate) fn has_method(&self, method: &Method) -> bool {
        *method == self.method || (method == Method::HEAD && self.method == Method::GET)
    }

    /// Continues the caller's trace (header `traceparent`, W3C Trace Context).
    fn begin_span(&self, headers: &HeaderMap) -> Option<Span> {
        let cause = TraceContext::parse(headers.get(TRACEPARENT)?.to_str().ok()?)?;
        let now_ms = self.state.backend.now().0;
        let salt = self.state.request_ids.next();
        Some(Span::begin(cause, self.route, salt, now_ms))
    }

    fn report_panic(&self, running: &Running<'_>) -> Problem {
        let (request, route) = (request_id::text(&running.id), self.route);
        self.state.metrics.panics.inc();
        tracing::error!(request, route, "a handler panicked");
        Problem::new(Code::INTERNAL, "the request failed")
    }

    /// Renders a problem, adds the common headers, and records the answer.
    fn finish(&self, running: Running<'_>, answered: Result<Response, Problem>) -> Response {
        let (state, route) = (&self.state, self.route);
        let mut response = render_problem(state, answered, &running.id);
        let (status, took) = (response.status().as_u16(), running.started.elapsed());
        let answer = Answer { route, status };
        state.metrics.record_answer(&self.series, answer, took);
        tracing::debug!(
            request = request_id::text(&running.id),
            trace = running.span.as_ref().map(|span| span.context().id()),
            route,
            status,
            "answered"
        );
        if let Some(span) = running.span {
            let done = SpanOutcome {
                status,
                failed: status >= 500,
                ..SpanOutcome::default()
            };
            span.end(took, done);
        }
        let headers = response.headers_mut();
        // A forwarded request has the id that the core node has logged, and the budget that is left there.
        headers.entry(request_id::HEADER).or_insert(running.id);
        for (name, value) in running.budget.iter().flat_map(Budget::headers) {
            headers.entry(name).or_insert(value);
        }
        response
    }
}

/// The guard as a middleware of axum's router.
pub async fn run(State(guard): State<Arc<Guard>>, request: Request, next: Next) -> Response {
    guard.answer(request, None, next).await
}

/// The authenticated caller, with the house that they have chosen. Handlers that need the house refuse a malformed one.
fn sender(request: &Request) -> Option<(Caller, ChosenHouse)> {
    let caller = *request.extensions().get::<Caller>()?;
    let chosen = match caller.role {
        Role::Buyer => None,
        _ => chosen_house(request.headers()).ok(),
    };
    Some((caller, chosen.unwrap_or(ChosenHouse(None))))
}

/// Tells queue tokens apart. Their last bytes are a signature, which has no pattern.
fn token_number(token: &str) -> u128 {
    let end = token.as_bytes().iter().rev().take(16);
    end.fold(0, |number, byte| number << 8 | u128::from(*byte))
}

/// Writes the document of a refusal: the handler's, or the router's own status 405.
fn render_problem(state: &AppState, answered: Result<Response, Problem>, id: &HeaderValue) -> Response {
    let (problem, allow) = match answered {
        Ok(mut response) if response.status() == StatusCode::METHOD_NOT_ALLOWED => (
            Problem::new(Code::METHOD_NOT_ALLOWED, "see the Allow header"),
            response.headers_mut().remove(header::ALLOW),
        ),
        Ok(response) => return response,
        Err(problem) => (problem, None),
    };
    let kind = problem.code().error;
    let refusals = &state.metrics.refusals;
    refusals.get_or_create(&Kind { kind }).inc();
    let now = || state.backend.now();
    state.incidents.count_refusal(problem.code(), now);
    let mut rendered = problem.render(request_id::text(id));
    if let Some(allow) = allow {
        rendered.headers_mut().insert(header::ALLOW, allow);
    }
    rendered
}

/// Answers paths that have no route.
pub async fn unknown() -> Problem {
    Problem::new(Code::NOT_FOUND, "see /openapi.json")
}
