//! Data for debug bundles that operators do not see otherwise: a node's settings, its process, the files in
//! its data directory and the last lines of its log.
//!
//! Secret settings are left out, and everything else passes through [`Redactor`].

mod facts;
mod redaction;

use std::sync::Arc;

use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Json, Router};

pub use self::facts::{FactsView, FileView, FilesView, ProcessView};
use self::redaction::Redactor;
pub use self::redaction::redact_credentials;
use super::access::{Route, read, router as checked_router};
use super::{Admin, problem};
use crate::config::Config;
use crate::recent_log::RECENT;

pub struct Debug {
    config: Config,
    redactor: Redactor,
}

pub(super) const ROUTES: &[Route<Arc<Debug>>] = &[
    read("/admin/debug/facts", || get(facts)),
    read("/admin/debug/log", || get(log)),
];

pub(super) fn router(admin: &Admin) -> Router {
    let config = admin.config.clone();
    let redactor = Redactor::new(&config);
    checked_router(ROUTES, &admin.api).with_state(Arc::new(Debug { config, redactor }))
}

async fn facts(State(debug): State<Arc<Debug>>) -> Response {
    // Listing the data directory may take long.
    let facts = tokio::task::spawn_blocking(move || FactsView::read(&debug.config, &debug.redactor));
    match facts.await {
        Ok(facts) => Json(facts).into_response(),
        Err(error) => {
            let (status, detail) = (StatusCode::INTERNAL_SERVER_ERROR, error.to_string());
            problem(status, "FACTS_UNREADABLE", detail)
        }
    }
}

async fn log(State(debug): State<Arc<Debug>>) -> Response {
    let (lines, dropped) = RECENT.all();
    let mut text = format!("({dropped} earlier lines were dropped)\n");
    for line in lines {
        text.push_str(&debug.redactor.redact(&line));
        text.push('\n');
    }
    ([(header::CONTENT_TYPE, "text/plain; charset=utf-8")], text).into_response()
}
