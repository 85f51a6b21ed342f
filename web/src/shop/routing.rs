//! Route table of pages, and the signature of their handlers.
//!
//! A handler is an `async fn` that takes `&Visitor` and up to three extractors, and returns a [`PageResult`]. The extractors run in
//! the order of the parameters, after the checks of the visitor's middleware.
//!
//! Handlers are boxed before axum gets them. Otherwise its services and futures would be compiled once for each handler.

use std::sync::Arc;

use axum::Router;
use axum::extract::{FromRequest, Request};
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodFilter, on};
use futures::future::BoxFuture;

use super::Shop;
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

type Endpoint = Arc<dyn Fn(Request) -> BoxFuture<'static, PageResult> + Send + Sync>;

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

#[derive(Default)]
pub struct Pages {
    router: Router<Shop>,
    /// Of the latest route.
    path: String,
}

impl Pages {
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

    /// Answers POST at a path without a page.
    pub fn post<A, M>(self, path: &str, act: impl for<'a> Handler<'a, A>) -> Self
    where
        A: FromRequest<(), M> + Send + 'static,
    {
        self.route(path, MethodFilter::POST, endpoint(Arc::new(act)))
    }

    pub fn merge(self, other: Self) -> Self {
        Self {
            router: self.router.merge(other.router),
            path: other.path,
        }
    }

    /// The routes need the visitor's middleware around them.
    pub(crate) fn into_router(self) -> Router<Shop> {
        self.router
    }

    fn route(self, path: &str, method: MethodFilter, endpoint: Endpoint) -> Self {
        let handler = on(method, move |request: Request| endpoint(request));
        Self {
            router: self.router.route(path, handler),
            path: path.to_owned(),
        }
    }
}
