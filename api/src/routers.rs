//! The routers of the listeners: the rows of the route table, each inside its middleware.

use std::sync::Arc;

use api_types::problem::Problem;
use axum::Router;
use axum::middleware::from_fn_with_state;
use axum::routing::MethodRouter;
use base::identity::Role;
use base::load_class::LoadClass;

use crate::auth::access::Access;
use crate::guard::Guard;
use crate::route::{Handler, KeyRule, Route};
use crate::{AppState, cors, front_routes, guard, idempotency, office_threads, openapi, table};

const METRICS: &str = "metrics";

/// All routes, probes included, except the metrics.
pub fn routes() -> Vec<Route> {
    let routes = table::all().filter(|route| route.name != METRICS);
    routes.cloned().collect()
}

/// Health probes. The operators' listener serves them as well.
fn probes() -> impl Iterator<Item = &'static Route> {
    table::all().filter(|route| route.class == LoadClass::Probe)
}

/// The public HTTP API with its documentation at `/docs` and `/openapi.json`.
pub fn router(state: AppState) -> Router {
    let served = || {
        table::all()
            .filter(|route| state.config.dev || route.access != Access::DevelopmentOnly)
            .filter(|route| state.config.public_metrics || route.name != METRICS)
    };
    let undocumented = |name| {
        let guard = Arc::new(Guard::public(&state, name, LoadClass::Browse));
        from_fn_with_state(guard, guard::run)
    };
    let router = guarded(&state, served());
    let docs = openapi::router(served().map(|route| route.name).collect());
    let unknown = axum::routing::any(guard::unknown).layer(undocumented("unknown"));
    let router = router
        .merge(docs.layer(undocumented("docs")))
        .fallback_service(unknown.with_state(state.clone()))
        .with_state(state.clone());
    cors::allow(router, &state.config.allowed_origins)
}

/// For connections and requests above a limit of the listener: answers health probes, and everything else with
/// `refusal`.
pub fn refusing_router(state: AppState, refusal: Problem) -> Router {
    let router = guarded(&state, probes());
    let guard = Arc::new(Guard::public(&state, "refused", LoadClass::Probe));
    let refuse = axum::routing::any(move || std::future::ready(refusal)).layer(from_fn_with_state(guard, guard::run));
    let router = router.fallback_service(refuse).with_state(state.clone());
    cors::allow(router, &state.config.allowed_origins)
}

/// Probes and metrics for the operators' listener.
pub fn admin_router(state: AppState) -> Router {
    let metrics = table::all().find(|route| route.name == METRICS);
    let metrics = Route {
        class: LoadClass::NeverShed,
        ..metrics.expect("the table has this row").clone()
    };
    let router = guarded(&state, probes()).merge(guarded(&state, [&metrics]));
    router.with_state(state)
}

fn guarded<'a>(state: &AppState, routes: impl IntoIterator<Item = &'a Route>) -> Router<AppState> {
    routes.into_iter().fold(Router::new(), |router, route| {
        router.route(route.path, with_middleware(state, route))
    })
}

fn with_middleware(state: &AppState, route: &Route) -> MethodRouter<AppState> {
    let (guard, handler) = (Guard::of(state, route), route.method_router());
    let is_about_node = route.class == LoadClass::Probe || route.name == METRICS;
    if state.is_front() && !is_about_node {
        return if route.is_cached || matches!(route.handler, Handler::Sale(_)) {
            front_routes::from_views(guard, handler)
        } else {
            front_routes::forwarded(state, handler)
        };
    }
    let handler = match route.key {
        KeyRule::Bound => handler.layer(from_fn_with_state(state.clone(), idempotency::run)),
        KeyRule::Ledger | KeyRule::Unbound => handler,
    };
    let threads = state.office_threads.clone();
    let handler = if needs_office_threads(route) {
        handler.layer(from_fn_with_state(threads, office_threads::run))
    } else {
        handler
    };
    handler.layer(from_fn_with_state(guard, guard::run))
}

/// Whether a route needs [`office_threads::run`]. Payments and scans do not wait for the back office.
fn needs_office_threads(route: &Route) -> bool {
    let admits_staff = matches!(route.access, Access::Roles(roles) if roles.iter().any(|it| *it != Role::Buyer));
    admits_staff && route.class != LoadClass::Pay && route.key != KeyRule::Ledger
}
