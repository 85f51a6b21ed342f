//! `GET /admin/scrub` reports the passes over this node's stored files, and `POST /admin/scrub` starts one (ADR 0097).
//!
//! A pass changes no replicated state, so it needs no leader and has no audit record.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use raft_node::scrub::ScrubStatus;
use serde::{Deserialize, Serialize};

use super::Admin;

/// One kind of file in the responses. Counts and findings are those of the running pass, or else of the last one.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ScrubView {
    pub kind: String,
    pub is_running: bool,
    /// When the last complete pass ended, in ms since 1970.
    pub finished_at_ms: Option<u64>,
    pub files: u64,
    pub bytes: u64,
    pub repaired: Vec<String>,
    /// Files that could not be checked or repaired, with the reasons.
    pub unrepaired: BTreeMap<String, String>,
    /// Why the pass was given up.
    pub error: Option<String>,
}

pub(super) async fn show(State(admin): State<Arc<Admin>>) -> Json<Vec<ScrubView>> {
    Json(admin.scrubber.status().into_iter().map(view).collect())
}

/// Answers at once. The pass has ended when no kind is running.
pub(super) async fn start(State(admin): State<Arc<Admin>>) -> Json<Vec<ScrubView>> {
    admin.scrubber.request_pass();
    show(State(admin)).await
}

fn view(status: ScrubStatus) -> ScrubView {
    let progress = status.progress;
    ScrubView {
        kind: status.kind.name().to_owned(),
        is_running: status.is_running,
        finished_at_ms: progress.finished_ms,
        files: progress.files,
        bytes: progress.bytes,
        repaired: progress.repaired,
        unrepaired: progress.unrepaired,
        error: progress.error,
    }
}
