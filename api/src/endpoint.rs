//! The part of a route that runs inside its guard.

use api_types::problem::Problem;
use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;

/// A handler with its extractors. The guard renders its problems, because only the guard has the request's id.
pub(crate) trait Endpoint: Send {
    fn call(self, request: Request) -> impl Future<Output = Result<Response, Problem>> + Send;
}

/// The inner layers of a route in axum's router.
impl Endpoint for Next {
    async fn call(self, request: Request) -> Result<Response, Problem> {
        let mut response = self.run(request).await;
        Problem::take_from(&mut response).map_or(Ok(response), Err)
    }
}
