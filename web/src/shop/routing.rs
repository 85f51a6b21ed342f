//! Route table of pages, and the signature of their handlers.
//!
//! A handler is an `async fn` that takes `&Visitor` and up to three extractors, and returns a [`PageResult`]. The
//! extractors run in the order of the parameters, after the checks of the visitor's middleware.
//!
//! Handlers are boxed before axum gets them. Otherwise its services and futures would be compiled once for each
//! handler.

use std::sync::Arc;

use axum::Router;
use axum::extract::{FromRequest, Request};
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodFilter, on};
use futures::future::BoxFuture;

use super::Shop;
use super::edits::{self, Endpoint};
use super::visitor::{Failure, Visitor};

pub type PageResult = Result<Response, Failure>;

/// A handler whose extractors are the tuple `Arguments`.
#[diagnostic::on_unimplemented(
    note = "a handler is `async fn(&Visitor, up to three extractors) -> PageResult`, and its future is `Send`"
)]
pub trait Handler<'a, Arguments>: Send + Sync + 'static {
    fn answer(&self, visitor: &'a Visitor, arguments: Arguments) -> BoxFuture<'a, PageResult>;
}

macro_rules! impl_handler {
    ($($name:ident: $kind:ident),*) => {
        impl<'a, F, R, $($kind),*> Handler<'a, ($($kind,)*)> for F
        where
            F: Fn(&'a Visitor, $($kind),*) -> R + Send + Sync + 'static,
            R: Future<Output = PageResult> + Send + 'a,
        {
            fn answer(&self, visitor: &'a Visitor, ($($name,)*): ($($kind,)*)) -> BoxFuture<'a, PageResult> {
                Box::pin(self(visitor, $($name),*))
            }
        }
    };
}

impl_handler!();
impl_handler!(first: A);
impl_handler!(first: A, second: B);
impl_handler!(first: A, second: B, third: C);

/// Compiled once for each tuple of extractors.
fn endpoint<A, M>(handler: Arc<dyn for<'a> Handler<'a, A>>) -> Endpoint
where
    A: FromRequest<(), M> + Send + 'static,
{
    Arc::new(move |request| {
        let handler = handler.clone();
        Box::pin(async move {
            let visitor = Visitor::of(request.extensions())?;
            let arguments = match A::from_request(request, &()).await {
                Ok(arguments) => arguments,
                Err(rejection) => return Ok(rejection.into_response()),
            };
            handler.answer(&visitor, arguments).await
        })
    })
}

/// The paths of routes, with parameters in braces, by the domains at which they answer (ADR 0141).
#[derive(Default)]
pub(crate) struct DomainPaths {
    pub(crate) at_all_domains: Vec<String>,
    pub(crate) at_operator_domain: Vec<String>,
}

pub struct Pages {
    router: Router<Shop>,
    paths: DomainPaths,
    /// Whether the routes that are added next also answer at the domains of houses.
    is_at_all_domains: bool,
    /// The path of the latest route.
    path: String,
}

impl Pages {
    /// Begins a table of pages that also answer at the domains of houses.
    pub fn at_all_domains() -> Self {
        Self {
            is_at_all_domains: true,
            ..Self::at_operator_domain()
        }
    }

    /// Begins a table of pages that do not exist at the domains of houses.
    pub fn at_operator_domain() -> Self {
        Self {
            router: Router::new(),
            paths: DomainPaths::default(),
            is_at_all_domains: false,
            path: String::new(),
        }
    }

    /// Answers GET and HEAD.
    pub fn page<A, M>(self, path: &str, show: impl for<'a> Handler<'a, A>) -> Self
    where
        A: FromRequest<(), M> + Send + 'static,
    {
        self.route(path, MethodFilter::GET, endpoint(Arc::new(show)))
    }

    /// Answers POST at the path of the preceding page.
    pub fn form<A, M>(self, act: impl for<'a> Handler<'a, A>) -> Self
    where
        A: FromRequest<(), M> + Send + 'static,
    {
        let path = self.path.clone();
        self.post(&path, act)
    }

    /// A page with a form that edits stored values, and saves only what its user has changed.
    pub fn edit<A, M, B, N>(
        self,
        path: &str,
        show: impl for<'a> Handler<'a, A>,
        save: impl for<'a> Handler<'a, B>,
    ) -> Self
    where
        A: FromRequest<(), M> + Send + 'static,
        B: FromRequest<(), N> + Send + 'static,
    {
        let (show, save) = edits::endpoints(endpoint(Arc::new(show)), endpoint(Arc::new(save)));
        self.route(path, MethodFilter::GET, show)
            .route(path, MethodFilter::POST, save)
    }

    /// Answers POST at a path without a page.
    pub fn post<A, M>(self, path: &str, act: impl for<'a> Handler<'a, A>) -> Self
    where
        A: FromRequest<(), M> + Send + 'static,
    {
        self.route(path, MethodFilter::POST, endpoint(Arc::new(act)))
    }

    /// Each page keeps the domains of the table to which it was added.
    pub fn merge(mut self, other: Self) -> Self {
        self.paths.at_all_domains.extend(other.paths.at_all_domains);
        self.paths.at_operator_domain.extend(other.paths.at_operator_domain);
        Self {
            router: self.router.merge(other.router),
            path: other.path,
            ..self
        }
    }

    /// The routes need the visitor's middleware around them.
    pub(crate) fn into_parts(self) -> (Router<Shop>, DomainPaths) {
        (self.router, self.paths)
    }

    fn route(mut self, path: &str, method: MethodFilter, endpoint: Endpoint) -> Self {
        if self.is_at_all_domains {
            self.paths.at_all_domains.push(path.to_owned());
        } else {
            self.paths.at_operator_domain.push(path.to_owned());
        }
        let handler = on(method, move |request: Request| endpoint(request));
        Self {
            router: self.router.route(path, handler),
            path: path.to_owned(),
            ..self
        }
    }
}
