//! A private listener for the process that takes a scheduled backup, which has no operator's certificate (ADR 0109).
//!
//! It exists for one backup, has only the routes of a backup, and answers only requests with that backup's token.

use std::io;
use std::sync::Arc;

use api_types::problem::Problem;
use axum::Router;
use axum::extract::{Request, State};
use axum::http::{StatusCode, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use futures::future::BoxFuture;
use sha2::{Digest, Sha256};
use tokio::net::TcpListener;

use super::backup::{self, Backups};
use super::{Admin, staff, status};

/// Serves until the future is dropped.
pub fn serve(admin: Arc<Admin>, listener: TcpListener, token: &str) -> BoxFuture<'static, io::Result<()>> {
    // Hashes are compared, so the time of a comparison reveals nothing about the token.
    let expected: [u8; 32] = Sha256::digest(format!("Bearer {token}")).into();
    let routes = backup::ROUTES.iter();
    let router = routes
        .fold(Router::new(), |router, route| {
            router.route(route.path, (route.handler)())
        })
        .with_state(Backups::new(admin.clone()))
        .route("/admin/erased", get(staff::erased))
        .route("/admin/status", get(status::status))
        .with_state(admin)
        .layer(from_fn_with_state(expected, authenticate));
    Box::pin(axum::serve(listener, router).into_future())
}

async fn authenticate(State(expected): State<[u8; 32]>, request: Request, next: Next) -> Response {
    let given = request.headers().get(header::AUTHORIZATION);
    if given.is_none_or(|given| Sha256::digest(given.as_bytes())[..] != expected) {
        return StatusCode::UNAUTHORIZED.into_response();
    }
    let mut response = next.run(request).await;
    match Problem::take_from(&mut response) {
        Some(problem) => problem.render("scheduled-backup"),
        None => response,
    }
}
