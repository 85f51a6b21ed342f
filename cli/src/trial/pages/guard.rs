//! Checks of the trial's requests.
//!
//! Every request that reaches the trial can sign in as its organizer. The listener is on loopback, but other websites
//! could use the visitor's browser: by sending a form, or by pointing their own name at this machine (DNS rebinding).

use std::net::IpAddr;
use std::sync::Arc;

use api_types::problem::{Code, Problem};
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::uri::Authority;
use http::{StatusCode, header};
use web::shop::redirect;
use web::shop::visitor::same_origin::is_same_origin;

use crate::trial::shared::{Progress, Trial};

pub const WELCOME: &str = "/try";

/// Beginnings of the paths that answer while the samples are created.
const ALWAYS_SERVED: [&str; 4] = ["/assets/", "/livez", "/readyz", "/webhooks/"];

/// Accepts any port, because a tunnel or a container can forward another one.
pub async fn require_loopback_host(request: Request, next: Next) -> Response {
    let host = request.headers().get(header::HOST);
    let authority = host.and_then(|host| Authority::try_from(host.as_bytes()).ok());
    if authority.is_some_and(|authority| is_loopback(authority.host())) {
        return next.run(request).await;
    }
    let reason = "The trial answers only at 127.0.0.1 and localhost.\n";
    (StatusCode::MISDIRECTED_REQUEST, reason).into_response()
}

fn is_loopback(host: &str) -> bool {
    let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
    host.eq_ignore_ascii_case("localhost") || address.is_ok_and(|address| address.is_loopback())
}

pub async fn require_same_origin(request: Request, next: Next) -> Response {
    if is_same_origin(request.headers(), None) {
        return next.run(request).await;
    }
    let reason = "The trial accepts this form only from its own pages.\n";
    (StatusCode::FORBIDDEN, reason).into_response()
}

/// Adds the samples to the request's extensions. Until they are complete the node's clock is in the past, so browsers
/// are sent to the welcome page, which shows the progress.
pub async fn require_samples(State(trial): State<Arc<Trial>>, mut request: Request, next: Next) -> Response {
    let path = request.uri().path();
    if ALWAYS_SERVED.iter().any(|start| path.starts_with(start)) {
        return next.run(request).await;
    }
    let reason = match trial.progress() {
        Progress::Ready(samples) => {
            request.extensions_mut().insert(samples);
            return next.run(request).await;
        }
        Progress::Selling { .. } => "the trial is still creating its samples",
        Progress::Failed(_) => "the trial could not create its samples",
    };
    let accepted = request.headers().get(header::ACCEPT);
    if accepted.is_some_and(|types| types.as_bytes().starts_with(b"text/html")) {
        redirect(WELCOME)
    } else {
        Problem::new(Code::NOT_READY, reason).render(path)
    }
}
