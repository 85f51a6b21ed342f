//! Health probes and metrics.

use api_types::problem::{Code, Problem};
use axum::response::{IntoResponse, Response};
use http::header;

use crate::AppState;

pub async fn livez(_: &AppState) -> Result<&'static str, Problem> {
    Ok("ok\n")
}

pub async fn readyz(state: &AppState) -> Result<&'static str, Problem> {
    let ready = || Ok::<_, Problem>(state.backend.ready().err().unwrap_or_default().into());
    let missing = state.readiness.get((), state.backend.now(), ready)?;
    if missing.is_empty() {
        return Ok("ok\n");
    }
    let details: Vec<&str> = missing.iter().map(|one| one.detail.as_str()).collect();
    let named: Vec<&str> = missing.iter().map(|one| one.what).collect();
    Err(Problem::new(Code::NOT_READY, details.join("; ")).with("missing", named))
}

pub async fn metrics(state: &AppState) -> Result<Response, Problem> {
    let content_type = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    let headers = [(header::CONTENT_TYPE, content_type)];
    Ok((headers, state.metrics.render()).into_response())
}
