//! The routes of a listener: the busiest ones of a sale are called directly, and all others through a router.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use api::bodies::FromFront;
use api::clients::{Exceeded, Slot};
use api::{AppState, DirectRoutes};
use api_types::problem::{Code, Problem};
use axum::Router;
use axum::extract::Request;
use axum::http::{HeaderName, StatusCode};
use axum::response::{IntoResponse, Response};
use futures::future::{BoxFuture, ready};
use futures::{FutureExt, StreamExt};
use sha2::{Digest, Sha256};
use tokio::time::Instant;
use tower::ServiceExt;

use crate::machines::Replicas;
use crate::version::Raise;

/// A proxy sends it if it can repeat the request at another node.
const IF_READY: HeaderName = HeaderName::from_static("usher-if-ready");
/// Marks the refusal of such a request, of which nothing was carried out.
const NOT_READY: HeaderName = HeaderName::from_static("usher-not-ready");
/// The answer is the cluster's mark, so that a restored node can tell whether the old shop has the public address.
pub(crate) const CLUSTER_PROBE: &str = "/livez?cluster";
/// For this time a check of the readiness is used again.
const READINESS_KEPT_MS: u64 = 100;
const DISCARD_TIMEOUT: Duration = Duration::from_secs(2);

/// Returns the answer to a request that must reach no route.
pub(crate) type Guard = Arc<dyn Fn(&Request) -> Option<Response> + Send + Sync>;

/// Cheap to clone.
#[derive(Clone)]
pub(crate) struct Routes {
    pub(crate) router: Router,
    pub(crate) guard: Option<Guard>,
    public: Option<Arc<Public>>,
}

struct Public {
    /// The answer to [`CLUSTER_PROBE`].
    cluster: String,
    direct: DirectRoutes,
    /// Refuses the requests of a client that has too many running.
    client_is_full: Router,
    api: AppState,
    /// `None` on a front.
    member: Option<(Arc<Replicas>, Arc<Raise>)>,
    started: Instant,
    /// Since `started`.
    next_check_ms: AtomicU64,
    is_ready: AtomicBool,
}

impl From<Router> for Routes {
    fn from(router: Router) -> Self {
        Self {
            router,
            guard: None,
            public: None,
        }
    }
}

impl Routes {
    /// The routes for buyers and organizers.
    pub(crate) fn public(api: &AppState, router: Router, member: Option<(Arc<Replicas>, Arc<Raise>)>) -> Self {
        Self {
            router,
            guard: None,
            public: Some(Arc::new(Public {
                cluster: cluster_mark(&api.config.cluster, &api.config.present_cluster),
                direct: DirectRoutes::new(api),
                client_is_full: api::refusing_router(api.clone(), Exceeded.into()),
                api: api.clone(),
                member,
                started: Instant::now(),
                next_check_ms: AtomicU64::new(0),
                is_ready: AtomicBool::new(false),
            })),
        }
    }

    pub(crate) fn answer(&self, mut request: Request) -> BoxFuture<'static, Response> {
        if let Some(refusal) = self.guard.as_ref().and_then(|guard| guard(&request)) {
            return ready(refusal).boxed();
        }
        let Some(public) = &self.public else {
            return route(&self.router, request);
        };
        // Removed, so that a front does not forward it.
        if request.headers_mut().remove(IF_READY).is_some() && !public.is_ready() {
            let refusal = public.not_ready(&request);
            return discard_body(request).map(|()| refusal).boxed();
        }
        if let Some(refusal) = public.refusal(&request) {
            return ready(refusal).boxed();
        }
        let target = request.uri().path_and_query();
        if target.is_some_and(|it| it.as_str() == CLUSTER_PROBE) {
            return ready(public.cluster.clone().into_response()).boxed();
        }
        if is_probe(&request) {
            return route(&self.router, request);
        }
        let Ok(slot) = public.count_for_client(&request) else {
            return route(&public.client_is_full, request);
        };
        let direct = public.direct.take(&mut request);
        let response = direct.unwrap_or_else(|| route(&self.router, request));
        match slot {
            Some(slot) => response.inspect(move |_| drop(slot)).boxed(),
            None => response,
        }
    }

    /// For callers that have no listener.
    pub(crate) fn into_router(self) -> Router {
        Router::new().fallback(move |request: Request| self.answer(request))
    }
}

impl Public {
    /// Counts a request from a proxy, for a page or the API, before its body is read. A front has counted those that it
    /// forwards.
    fn count_for_client(&self, request: &Request) -> Result<Option<Slot>, Exceeded> {
        let (extensions, headers) = (request.extensions(), request.headers());
        if extensions.get::<FromFront>().is_some() {
            Ok(None)
        } else {
            self.api.clients.begin_request(extensions, headers)
        }
    }

    fn is_ready(&self) -> bool {
        let now_ms = self.started.elapsed().as_millis() as u64;
        if now_ms >= self.next_check_ms.load(Ordering::Relaxed) {
            self.is_ready.store(self.api.backend.ready().is_ok(), Ordering::Relaxed);
            self.next_check_ms.store(now_ms + READINESS_KEPT_MS, Ordering::Relaxed);
        }
        self.is_ready.load(Ordering::Relaxed)
    }

    /// With a status of its own, because nginx chooses by status, and must not repeat what was refused for overload.
    fn not_ready(&self, request: &Request) -> Response {
        let code = Code::new(StatusCode::BAD_GATEWAY, "NOT_READY", "Not ready");
        let problem = Problem::new(code, "this node is not ready: send the request to another one");
        let mut response = problem.render(&self.api.request_id(request.headers()));
        response.headers_mut().insert(NOT_READY, 1.into());
        response
    }

    /// Refuses requests while old data waits for its raise, and while the system group's state is rebuilt, when every
    /// event and every key would seem to be unknown.
    fn refusal(&self, request: &Request) -> Option<Response> {
        let (replicas, raise) = self.member.as_ref()?;
        let detail = if replicas.catalogue.is_discarded() {
            "this node is rebuilding its state"
        } else {
            raise.pending()?;
            "this node is upgrading its data; /readyz tells what it waits for"
        };
        (!is_probe(request))
            .then(|| Problem::new(Code::NOT_READY, detail).render(&self.api.request_id(request.headers())))
    }
}

/// Hashes of the ids of a cluster's origin and of the cluster itself, with a dot between them.
pub(crate) fn cluster_mark(origin: &str, present: &str) -> String {
    let hash = |id| catalogue::text::hex(&Sha256::digest(id)[..8]);
    format!("{}.{}", hash(origin), hash(present))
}

fn route(router: &Router, request: Request) -> BoxFuture<'static, Response> {
    let routed = router.clone().oneshot(request);
    routed.map(|Ok(response)| response).boxed()
}

fn is_probe(request: &Request) -> bool {
    ["/livez", "/readyz"].contains(&request.uri().path())
}

/// A proxy that cannot finish sending a request does not read the answer, and cannot repeat the request.
async fn discard_body(request: Request) {
    let mut body = request.into_body().into_data_stream();
    let reading = async { while let Some(Ok(_)) = body.next().await {} };
    if tokio::time::timeout(DISCARD_TIMEOUT, reading).await.is_err() {
        tracing::debug!("the body of a refused request was not read to its end");
    }
}
