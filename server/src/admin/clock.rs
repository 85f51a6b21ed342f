//! `POST /admin/reset-clock`: sets the clocks of groups to the time on which their voters agree (ADR 0002).

use std::sync::Arc;

use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::{CatalogueCommand, CatalogueRejection};
use serde::{Deserialize, Serialize};

use super::access::Identity;
use super::commit::{COMMIT_TIMEOUT, commit};
use super::{Admin, problem};
use crate::machines::reset_clock_command;
use crate::version::shard_waits;

/// A group's clock that differs by more than this from the nodes' clocks is reported as wrong. The alarm
/// `UsherLedgerClockWrong` has the same limit.
pub(super) const GROUP_CLOCK_OFFSET_MS_MAX: u64 = 10_000;

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct ResetOptions {
    /// All groups, if absent.
    group: Option<u32>,
    /// Only reports the clocks.
    dry_run: bool,
}

/// A group in the response of `POST /admin/reset-clock`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct ClockResetView {
    pub group: u32,
    /// By how much its clock was ahead of the nodes' clocks before the request.
    pub was_ahead_ms: i64,
    /// Whether its clock is wrong after the request. It stays so while no majority of the voters agrees on a time.
    pub is_wrong: bool,
}

pub(super) async fn reset(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<ResetOptions>,
) -> Response {
    let mut groups = admin.node.groups();
    groups.retain(|group| options.group.is_none_or(|wanted| wanted == *group));
    if groups.is_empty() {
        let detail = format!("group: must be 0 to {}", admin.shards());
        return problem(StatusCode::NOT_FOUND, "GROUP_UNKNOWN", detail);
    }
    let refused = |why: CatalogueRejection| problem(StatusCode::CONFLICT, "REFUSED", why.to_string());
    if !options.dry_run {
        // An added shard would refuse the command after its leader's stamps have gone back.
        if let Some(shard) = groups.iter().find(|it| !admin.raise.has_reached(**it)) {
            return problem(StatusCode::SERVICE_UNAVAILABLE, "NOT_READY", shard_waits(*shard));
        }
        let entry = identity.audit_entry("clock.reset", format!("groups {groups:?}"));
        if let Err(error) = commit(&admin, &entry, &CatalogueCommand::AddAuditEntry).await {
            return error.response(refused);
        }
    }
    let ahead_ms = |group| admin.node.clock_ahead_ms(group).unwrap_or_default();
    let mut views = Vec::new();
    for group in groups {
        let was_ahead_ms = ahead_ms(group);
        if !options.dry_run
            && let Err(error) = reset_group(&admin, group).await
        {
            let detail = format!("group {group}: {error}; repeating the request is safe");
            return problem(StatusCode::SERVICE_UNAVAILABLE, "NOT_COMMITTED", detail);
        }
        views.push(ClockResetView {
            group,
            was_ahead_ms,
            is_wrong: ahead_ms(group).unsigned_abs() > GROUP_CLOCK_OFFSET_MS_MAX,
        });
    }
    Json(views).into_response()
}

/// Returns when this node's replica has applied the command.
async fn reset_group(admin: &Admin, group: u32) -> Result<(), String> {
    let client = admin.node.client();
    let proposed = client.propose(group, reset_clock_command(group), COMMIT_TIMEOUT);
    let committed = proposed.await.map_err(|error| error.to_string())?;
    let applied = client.wait_applied(group, committed.index, COMMIT_TIMEOUT);
    applied.await.map(drop).map_err(|error| error.to_string())
}
