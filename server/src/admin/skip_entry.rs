//! `POST /admin/skip-entry`: makes a halted group go on without the entry that panics (ADR 0077).

use std::sync::Arc;
use std::time::Duration;

use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::CatalogueCommand;
use raft_node::{AdminError, ReadError, Skip};
use serde::{Deserialize, Serialize};

use super::access::Identity;
use super::commit::{COMMIT_TIMEOUT, commit};
use super::{Admin, problem};

const POLL_INTERVAL: Duration = Duration::from_millis(10);

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SkipRequest {
    pub group: u32,
    /// Index of the entry at which the group has halted.
    pub entry: u64,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct SkipView {
    /// Index of the entry after which the group goes on; `None` after a dry run.
    pub marker: Option<u64>,
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct SkipOptions {
    /// Only reports whether the entry can be skipped.
    dry_run: bool,
    /// Skips an entry that may have been acknowledged.
    accept_loss: bool,
}

pub(super) async fn skip(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<SkipOptions>,
    Json(SkipRequest { group, entry }): Json<SkipRequest>,
) -> Response {
    if !admin.node.groups().contains(&group) {
        let detail = "group: must be one of this node's groups".to_owned();
        return problem(StatusCode::NOT_FOUND, "GROUP_UNKNOWN", detail);
    }
    let client = admin.node.client();
    let SkipOptions { dry_run, accept_loss } = options;
    let skipped = client.skip_entry(group, entry, Skip { dry_run, accept_loss }, COMMIT_TIMEOUT);
    let marker = match skipped.await {
        Ok(marker) => marker,
        Err(AdminError::Refused(detail)) => {
            return problem(StatusCode::CONFLICT, "ENTRY_NOT_SKIPPED", detail);
        }
        Err(error) => {
            let detail = format!("{error}; repeating the request is safe");
            return problem(StatusCode::SERVICE_UNAVAILABLE, "NOT_COMMITTED", detail);
        }
    };
    if let Some(marker) = marker {
        // Afterwards, because the halted group may be the one with the audit log.
        let resumed = async {
            let is_halted = Err(ReadError::Halted);
            while client.wait_applied(group, marker, COMMIT_TIMEOUT).await == is_halted {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
        };
        // After a timeout, the commit below fails if the system group is still halted here.
        let _ = tokio::time::timeout(COMMIT_TIMEOUT, resumed).await;
        let loss = if accept_loss { ", accepting a loss" } else { "" };
        let about = format!("entries {entry} to {marker} of group {group}{loss}");
        let audit_entry = identity.audit_entry("entry.skip", about);
        let noted = commit(&admin, &audit_entry, &CatalogueCommand::AddAuditEntry).await;
        if noted.is_err() {
            tracing::warn!(group, entry, "the audit log may lack the skipped entry");
        }
    }
    Json(SkipView { marker }).into_response()
}
