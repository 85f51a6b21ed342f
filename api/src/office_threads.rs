//! The threads for the pages of the back office, and for the requests of members, keys and scanners.
//!
//! Their work grows with a hall, an event's orders or a typed text. It runs here by default, so no handler can delay a
//! buyer. Work that scans a whole event also takes a turn in one of [`base::pools`], so that it does not delay other
//! houses.

use std::future::poll_fn;
use std::sync::{Arc, OnceLock};

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use base::identity::{Caller, Role};
use futures::FutureExt;
use tokio::runtime::Handle;

/// Clones share their threads. Until a listener has provided some, requests run in the task of their caller.
#[derive(Clone, Default)]
pub struct OfficeThreads(Arc<OnceLock<Handle>>);

impl OfficeThreads {
    /// # Panics
    /// If it is called twice.
    pub fn provide(&self, runtime: Handle) {
        let is_first = self.0.set(runtime).is_ok();
        assert!(is_first, "a node opens its listeners once");
    }

    /// Runs the inner layers of a request on these threads. Dropping the future cancels them, and their panic continues
    /// in the caller.
    pub async fn answer(&self, request: Request, next: Next) -> Response {
        let mut answer = next.run(request).boxed();
        let Some(office) = self.0.get() else {
            return answer.await;
        };
        let listener = Handle::current();
        let answer = poll_fn(move |cx| {
            // A request can open a connection or start a task that buyers use too. These have to stay on the listener's
            // threads.
            let _entered = listener.enter();
            answer.poll_unpin(cx)
        });
        let (task, response) = trace::within(trace::current(), answer).remote_handle();
        drop(office.spawn(task));
        response.await
    }
}

/// The middleware. It runs inside the guard, which has authenticated the caller and counted the request.
pub(crate) async fn run(State(threads): State<OfficeThreads>, request: Request, next: Next) -> Response {
    let caller = request.extensions().get::<Caller>();
    if caller.is_some_and(|caller| caller.role != Role::Buyer) {
        threads.answer(request, next).await
    } else {
        next.run(request).await
    }
}
