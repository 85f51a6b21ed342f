//! Health probes and metrics.

use api_types::problem::{Code, Problem, ProblemBody};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::header;

use crate::AppState;

/// Answers as long as the process runs.
#[utoipa::path(get, path = "/livez", tag = "operations", responses((status = 200, body = String)))]
pub async fn livez() -> &'static str {
    "ok\n"
}

/// Whether this node can serve buyers now. If not, the member `missing` names the reasons.
#[utoipa::path(get, path = "/readyz", tag = "operations",
    responses((status = 200, body = String), (status = 503, body = ProblemBody)))]
pub async fn readyz(State(state): State<AppState>) -> Result<&'static str, Problem> {
    let ready = || Ok::<_, Problem>(state.backend.ready().err().unwrap_or_default().into());
    let missing = state.readiness.get((), state.backend.now(), ready)?;
    if missing.is_empty() {
        return Ok("ok\n");
    }
    let details: Vec<&str> = missing.iter().map(|one| one.detail.as_str()).collect();
    let named: Vec<&str> = missing.iter().map(|one| one.what).collect();
    Err(Problem::new(Code::NOT_READY, details.join("; ")).with("missing", named))
}

/// Metrics in the OpenMetrics format. At the operators' listener, and at this one with the setting `public_metrics`.
#[utoipa::path(get, path = "/metrics", tag = "operations",
    responses((status = 200, content((String = "application/openmetrics-text"), (String = "text/plain")))))]
pub async fn metrics(State(state): State<AppState>) -> Response {
    let content_type = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    let headers = [(header::CONTENT_TYPE, content_type)];
    (headers, state.metrics.render()).into_response()
}
