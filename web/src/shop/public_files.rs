//! Files that are the same for all visitors, and that a node draws or a front fetches (ADR 0100).

use api::AppState;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;

/// Middleware that answers from the node's cache. It is outside the compression, so files are kept compressed.
pub async fn cache(State(state): State<AppState>, request: Request, next: Next) -> Response {
    // With a query, a hall's picture shows the seats of one buyer.
    if request.uri().query().is_some() {
        return next.run(request).await;
    }
    let id = state.request_id(request.headers());
    let fetch = |request| async move { Ok(next.run(request).await) };
    let answered = state.public_cache.get(request, fetch).await;
    answered.unwrap_or_else(|problem| problem.render(&id))
}
