//! The routes of a listener: the busiest ones of a sale are called directly, and all others through a router.

use std::sync::Arc;

use api::{AppState, DirectRoutes};
use api_types::problem::{Code, Problem};
use axum::Router;
use axum::extract::Request;
use axum::response::Response;
use futures::FutureExt;
use futures::future::{BoxFuture, ready};
use tower::ServiceExt;
use web::shop::ShopConfig;

use crate::machines::Replicas;

/// Cheap to clone.
#[derive(Clone)]
pub(crate) struct Routes {
    pub(crate) router: Router,
    public: Option<Arc<Public>>,
}

struct Public {
    direct: DirectRoutes,
    api: AppState,
    /// `None` on a front.
    replicas: Option<Arc<Replicas>>,
}

impl From<Router> for Routes {
    fn from(router: Router) -> Self {
        Self {
            router,
            public: None,
        }
    }
}

impl Routes {
    /// The HTTP API for buyers and organizers, and the shop's pages.
    pub(crate) fn public(
        api: &AppState,
        shop: ShopConfig,
        replicas: Option<Arc<Replicas>>,
    ) -> Self {
        Self {
            router: web::router(api.clone(), shop),
            public: Some(Arc::new(Public {
                direct: DirectRoutes::new(api),
                api: api.clone(),
                replicas,
            })),
        }
    }

    pub(crate) fn answer(&self, mut request: Request) -> BoxFuture<'static, Response> {
        if let Some(public) = &self.public {
            if let Some(refusal) = public.refusal(&request) {
                return ready(refusal).boxed();
            }
            if let Some(response) = public.direct.take(&mut request) {
                return response;
            }
        }
        let routed = self.router.clone().oneshot(request);
        routed.map(|Ok(response)| response).boxed()
    }

    /// For callers that have no listener.
    pub(crate) fn into_router(self) -> Router {
        Router::new().fallback(move |request: Request| self.answer(request))
    }
}

impl Public {
    /// Refuses requests while the system group's state is rebuilt after a panic. Otherwise every event and every
    /// key would seem to be unknown.
    fn refusal(&self, request: &Request) -> Option<Response> {
        let is_rebuilding = self.replicas.as_ref()?.catalogue.is_discarded();
        (is_rebuilding && !["/livez", "/readyz"].contains(&request.uri().path())).then(|| {
            let problem = Problem::new(Code::NOT_READY, "this node is rebuilding its state");
            problem.render(&self.api.request_id(request.headers()))
        })
    }
}
