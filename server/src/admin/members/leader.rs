//! `POST /admin/move-leader`: transfers the leadership of one group to another voter.

use std::sync::Arc;

use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::CatalogueCommand;
use serde::Deserialize;

use super::change::{ChangeOptions, change_observed, observe};
use crate::admin::access::Identity;
use crate::admin::commit::commit;
use crate::admin::{Admin, problem};
use crate::membership::{ClusterObservation, READINESS_LIMITS};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(in crate::admin) struct MoveLeaderRequest {
    group: u32,
    /// Node that is to lead the group.
    to: u64,
}

pub(in crate::admin) async fn move_leader(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<ChangeOptions>,
    Json(request): Json<MoveLeaderRequest>,
) -> Response {
    let MoveLeaderRequest { group, to } = request;
    let entry = identity.audit_entry("leader.move", format!("group {group} to node {to}"));
    let not_moved = |detail| problem(StatusCode::CONFLICT, "LEADER_NOT_MOVED", detail);
    let response = |done: bool| Json(serde_json::json!({ "group": group, "leader": to, "done": done })).into_response();
    if options.dry_run || !options.anyway {
        let observed = match observe(&admin).await {
            Ok(observed) => observed,
            Err(response) => return response,
        };
        if let Err(detail) = check_target(&observed, group, to) {
            return not_moved(detail);
        }
        if options.dry_run {
            return response(false);
        }
        // Otherwise the placement reconciler would return the leadership to the preferred leader.
        if let Some(command) = prefer_leader(&observed, group, to) {
            let options = ChangeOptions {
                anyway: true,
                ..options
            };
            let changed = change_observed(&admin, &observed, &entry, &command, options).await;
            if !changed.status().is_success() {
                return changed;
            }
        }
    }
    // The transfer itself is in no log. If the placement was changed, the audit log has this entry already
    // and keeps one.
    if let Err(error) = commit(&admin, &entry, &CatalogueCommand::AddAuditEntry).await {
        return error.response(|rejection| not_moved(rejection.to_string()));
    }
    match admin.node.transfer_leadership(group, to).await {
        Ok(()) => response(true),
        Err(error) => not_moved(error.to_string()),
    }
}

/// Checks that a node can lead a group now; the reason if it cannot.
fn check_target(observed: &ClusterObservation, group: u32, node: u64) -> Result<(), String> {
    let Some(seen) = observed.groups.get(&group) else {
        let last = observed.shards;
        return Err(format!("there is no group {group}; groups are 0 to {last}"));
    };
    let Some(seen) = seen else {
        return Err(format!("no leader of group {group} answers; wait for one"));
    };
    let voters = seen.voters();
    if !voters.contains(&node) {
        return Err(format!(
            "node {node} is not a voter of group {group}; its voters are {voters:?}"
        ));
    }
    if seen.is_ready(node, READINESS_LIMITS) {
        Ok(())
    } else {
        Err(format!(
            "node {node} has not answered recently or lacks {} entries; wait until it has caught up",
            seen.lag(node)
        ))
    }
}

/// The command that makes `node` the group's preferred leader; `None` if the placement prefers no other node.
fn prefer_leader(observed: &ClusterObservation, group: u32, node: u64) -> Option<CatalogueCommand> {
    let placement = observed.registry.placement();
    let desired = placement.groups.get(&group)?;
    let prefers_other = desired.leader.is_some_and(|leader| leader != node);
    if !prefers_other || !desired.voters.contains(&node) {
        return None;
    }
    let mut groups = placement.groups.clone();
    groups.entry(group).or_default().leader = Some(node);
    Some(CatalogueCommand::SetPlacement {
        expected: placement.version,
        replication: placement.replication,
        groups: groups.into_iter().collect(),
    })
}
